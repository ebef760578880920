/**
 * Finds out whether clicking an actor gets a run any further, by trying it.
 *
 * A token that is passed round a ring leads on until it would be back where it began. A sender that
 * counts its retries never repeats a state, so an action also wears out. That is only a guess: a
 * clock may have to tick many times before a write commits. So a run does not end before a search
 * has looked further.
 *
 * @import { Actor, Happening, Move, Scene, Timeline } from "../types.js"
 * @import { PlayedRun } from "../playback/source.js"
 */
import { WORK_MAX } from "../playback/source.js";
import { attempt } from "../simulation/evaluate.js";
import { isAction } from "../simulation/moves.js";
import { activitiesOf } from "../simulation/offers.js";
import { changedRegisters } from "../simulation/subject.js";
import { hashWorld, playRun } from "../simulation/timeline.js";
import { isBeginning, isByHand } from "../simulation/world.js";
import { moveFor } from "./clicks.js";
import { conclusionAt } from "./conclusion.js";

/** How often an actor is led to an action with the very same sentence, and to one action at all. */
const [SAME_SENTENCES_MAX, SAME_ACTIONS_MAX] = [8, 12];
/** An action by hand is a choice that no protocol needs to repeat, so it wears out sooner. */
const BY_HAND_WEAR = 2;
/** How many moves the search tries. The page waits for it. */
const SEARCHED_MOVES_MAX = 50;

/** @type {WeakMap<Timeline, Map<Actor, boolean>>} */
const ANSWERS = new WeakMap();

/**
 * Plays one more move at the end of a run.
 * @type {(scene: Scene, run: PlayedRun, move: Move) => PlayedRun}
 */
export function extendRun(scene, run, move) {
  const at = run.played.now + 1;
  const clicks = [...run.clicks, { ...move, at }];
  const played = playRun(scene, run.seed, clicks, at, run.played);
  played.advance(Infinity, WORK_MAX);
  return { seed: run.seed, clicks, played };
}

/**
 * Whether a click on an actor at the end of a run leads to something new. That is assumed as long
 * as the end is unknown.
 * @type {(scene: Scene, run: PlayedRun, me: Actor) => boolean}
 */
export function leadsOn(scene, run, me) {
  const { played } = run;
  if (!played.rests || played.stopped) return true;

  const answers = ANSWERS.get(played) ?? new Map();
  ANSWERS.set(played, answers);
  if (!answers.has(me)) answers.set(me, attempt(() => hasNewMove(scene, run, me), () => true));
  return answers.get(me);
}

/** @type {(scene: Scene, run: PlayedRun, me: Actor) => boolean} */
function hasNewMove(scene, run, me) {
  const moment = run.played.at(Infinity);
  const { all, obvious } = activitiesOf(scene, moment, me);
  const clicked = listClickedEvents(run);
  const seen = new Set([...clicked.map(({ before }) => before), moment.world].map(hashActors));

  // Checking the claims would take most of the time.
  const unchecked = { ...scene, claims: [], steps: [] };
  return (obvious ? [obvious] : all).some((activity) => {
    if (activity !== "handle" && isBeginning(me.rules[activity.rule].trigger)) return false;
    const { played } = extendRun(unchecked, run, moveFor(scene, moment, me, activity));
    const event = played.events[moment.past.length];
    if (!event || played.stopped) return true;

    const same = clicked.filter((other) => other.me === me && other.rule === event.rule);
    const nAlike = same.filter(({ said }) => said === event.said).length;
    const isChosen = activity !== "handle" && isByHand(me.rules[activity.rule].trigger);
    const wear = isChosen ? BY_HAND_WEAR : 1;
    const isWornOut = wear * same.length >= SAME_ACTIONS_MAX || wear * nAlike >= SAME_SENTENCES_MAX;
    // A client's read changes nothing, and yet is worth seeing once.
    const isFirstExchange = me.outside && !same.length && event.sent.length > 0;
    // The way back to a menu leads on, if that has an action which the reader has not tried.
    const next = activitiesOf(scene, played.at(Infinity), me);
    const opensChoice = !!obvious && !next.obvious && next.all.some((choice) =>
      choice !== "handle" && !clicked.some((it) => it.me === me && it.rule === choice.rule));
    const isNew = isFirstExchange || opensChoice || !seen.has(hashActors(played.world));
    return isNew && (activity === "handle" || !isWornOut);
  });
}

/**
 * Whether any series of actions at the end of a run brings news: a verdict, a judge's last word, or
 * a change by a rule that its actor has not run before. Undefined if there are too many to try.
 * @type {(scene: Scene, start: PlayedRun) => boolean | undefined}
 */
export function canBringNews(scene, start) {
  const { events, verdict } = start.played;
  /** @param {Happening} event */
  const isNews = (event) => event.rule !== undefined && changedRegisters(event).length > 0 &&
    !events.some(({ me, rule }) => me === event.me && rule === event.rule);
  const visible = scene.actors.filter(({ role }) => !scene.hidden.includes(role));

  // A map also iterates over the entries that are added meanwhile, so this is breadth-first.
  const reached = new Map([[hashActors(start.played.world), start]]);
  let nTried = 0;
  for (const run of reached.values()) {
    const moment = run.played.at(Infinity);
    const moves = visible.flatMap((me) =>
      activitiesOf(scene, moment, me).all.map((activity) => moveFor(scene, moment, me, activity)));
    for (const move of moves) {
      nTried += 1;
      if (nTried > SEARCHED_MOVES_MAX) return undefined;
      const next = extendRun(scene, run, move);
      const end = next.played.at(Infinity);
      if (next.played.verdict?.at !== verdict?.at || conclusionAt(scene, end)?.isFinal) return true;
      if (end.past.slice(moment.past.length).some(isNews)) return true;
      const state = hashActors(end.world);
      if (!reached.has(state)) reached.set(state, next);
    }
  }
  return false;
}

/** @param {Happening["world"]} world */
const hashActors = (world) => hashWorld({ world, flying: new Set() }, false);

/**
 * What the reader has let actors do since the last fault, after which old moves have new effects.
 * @type {(run: PlayedRun) => Happening[]}
 */
function listClickedEvents({ clicks, played }) {
  const actions = clicks.slice(clicks.findLastIndex(({ what }) => !isAction(what)) + 1);
  return actions.flatMap((click) => played.events.find(({ at, what, me }) =>
    at === click.at && me.id === click.actor && (what === "do" || what === "handle")) ?? []);
}
