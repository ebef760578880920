/**
 * Finds out who can be clicked, and where that leads: to the next step of the story, or to a run of
 * the reader's own.
 *
 * @import { Act, Actor, Click, Happening, Moment, Run, Scene, Story } from "../types.js"
 * @import { Timeline } from "../types.js"
 *
 * @typedef {[what: Act, ...about: number[]]} Move a click without its time
 * @typedef {{ seed: number, clicks: Click[], played: Timeline }} PlayedRun
 *
 * @typedef {object} Offers
 * @property {Act[][]} acts what a click can do to each actor
 * @property {Actor} [lead] the actor to click next
 * @property {Actor[]} [optional] the actors that can act, although the run does not wait for that
 */
import { raw, same } from "../simulation/evaluate.js";
import { canAct, doable, momentOfClick, onlyAsksAgain } from "../simulation/offers.js";
import { endOf, eventsOf } from "../simulation/story_timing.js";
import { clickOptions, playRun } from "../simulation/timeline.js";
import { conclusionAt } from "./conclusion.js";
import { changedRegisters } from "./milestones.js";

/**
 * The time between two moves where readers deliver messages; the same as in
 * crates/generator/src/scene/run/dare.rs.
 */
export const MOVE_MS = 1000;
/**
 * How much of a run is simulated in one task, in events and messages, so that the page stays
 * responsive.
 */
export const WORK_MAX = 2000;
/** A run that needs more clicks than this to reach its end counts as endless. */
const CLICKS_TO_END_MAX = 40;
/** If more actors can act, only the lead has a ▶; see `templates/style/shapes.css`. */
const SIGNS_MAX = 2;

/** Whether a click lets an actor act, unlike a fault. @param {Act} what */
export const isAction = (what) => what === "act" || what === "do";

/**
 * Adds moves to the clicks of a run at the time `now`, and drops all that come later. If an actor
 * can only act once a message on its way has arrived, the click waits for that.
 * @type {(scene: Scene, run: PlayedRun, now: number, moves: Move[]) => Click[]}
 */
export function addMoves(scene, { seed, clicks, played }, now, moves) {
  const isInStory = now > 0 && clicks[0]?.[1] === "leave" && now < clicks[0][0];
  /** @type {Click[]} */
  const before = isInStory ? [[now, "leave", clicks[0][2]]] : clicks.filter(([at]) => at <= now);
  /** @type {(time: number) => Click[]} */
  const at = (time) => [...before, ...moves.map((move) => /** @type {Click} */ ([time, ...move]))];
  if (scene.drive === "network") return at((Math.floor(now / MOVE_MS) + 1) * MOVE_MS);

  // A click comes after the moment that is shown, so that it is possible to go back to that.
  const [[what, id], other] = moves;
  const me = scene.actors[id];
  const isAtOnce = other || !isAction(what) || clickOptions(scene, played.at(now), me).length;
  if (isAtOnce) return at(now + 1);

  const { latencyMs, travelMs } = scene.constants;
  const unclicked = playRun(scene, seed, before, now + 2 * (latencyMs[1] + travelMs));
  const arrival = unclicked.events.find((it) => it.at > now && it.me === me &&
    Number(it.envelope?.left) <= now && canAct(scene, unclicked.at(it.at), me));
  return at((arrival?.at ?? now) + 1);
}

/**
 * What some events do, as text. Neither their order counts, nor a message that only starts waiting.
 * @type {(events: Happening[]) => string[]}
 */
function effectsOf(events) {
  const effects = events.flatMap(({ what, me, rule, locals = [], lost }) => {
    if (rule !== undefined) return `${me.id} ${rule} ${locals.map(raw).join(" ")}`;
    return what === "deliver" && !lost ? [] : `${me.id} ${what}`;
  });
  const registers = events.at(-1)?.world.actors.flatMap((it) => it.registers.map(raw)) ?? [];
  return [...effects.sort(), ...registers];
}

/**
 * The number of beats after `beat` that together do exactly what these moves would do by
 * themselves. It is 0 if the story does anything else, because that would be a choice.
 * @type {(scene: Scene, story: Story, run: PlayedRun, beat: number, moves: Move[]) => number}
 */
export function countMatchingBeats(scene, story, run, beat, moves) {
  const nBeats = story[2].length;
  if (beat >= nBeats || scene.drive === "network") return 0;
  const now = endOf(story, beat);
  run.played.advance(endOf(story, nBeats));
  // A click must not have to wait for a remark.
  if (!eventsOf(story, run.played, beat + 1).length) return 0;

  const alone = playRun(scene, 0, addMoves(scene, run, now, moves), now);
  alone.advance(Infinity, WORK_MAX);
  if (!alone.rests || alone.cut || alone.idle.length) return 0;

  const effects = effectsOf(alone.events.slice(run.played.at(now).past.length));
  const told = [];
  for (let last = beat + 1; last <= nBeats; last += 1) {
    told.push(...eventsOf(story, run.played, last));
    if (same(effects, effectsOf(told))) return last - beat;
  }
  return 0;
}

/**
 * The actor that the story lets act next after a time.
 * @type {(scene: Scene, story: Story, time: number) => Actor | undefined}
 */
export const nextInStory = ({ actors }, [clicks], time) =>
  actors[clicks.find(([at, what]) => at > time && isAction(what))?.[2] ?? -1];

/**
 * Of the actors that can act, the one that has the latest news. Clicking it follows one chain of
 * messages to its end, instead of starting others.
 * @type {(ready: Actor[], moment: Moment) => Actor | undefined}
 */
function findLead(ready, { past, world, flying }) {
  const times = ready.map((me) => {
    const messages = [...world.actors[me.id].inbox, ...flying].filter(({ to }) => to === me);
    const news = past.findLast((it) => it.me === me && it.envelope && changedRegisters(it).length);
    return Math.max(news?.envelope?.left ?? 0, ...messages.map((it) => it.left));
  });
  const latest = Math.max(...times);
  return latest > 0 ? ready[times.indexOf(latest)] : undefined;
}

/**
 * What a click can do to each actor, and the actor to click next. While a beat plays, actors can do
 * what they can at its end, the time `soon`.
 * @type {(scene: Scene, run: Run, soon?: number) => Offers}
 */
export function offersOf(scene, run, soon) {
  const [moment, preview] = [run.shownMoment(), run.preview()];
  const later = soon && run.played.at(soon);
  const story = run.isOwn() || scene.scripted ? undefined : run.story();
  const time = preview?.now ?? run.steps[run.position() - 1]?.end ?? 0;
  const next = story && nextInStory(scene, story, time);

  // An error or a limit of the simulation ends a run for good.
  const end = run.played.stopped || run.played.cut;
  const isClosed = run.isWon() || (end && !end.isRound && run.now >= end.at);
  const acts = scene.actors.map((me) => {
    if (isClosed || (scene.guided && me !== next)) return [];
    const all = doable(scene, momentOfClick(scene, moment, me), me);
    if (!later) return all;
    const [first] = doable(scene, momentOfClick(scene, later, me), me);
    return [...(first === "act" ? [first] : []), ...all.filter((it) => it !== "act")];
  });

  // A reader who has had their own run is only asked to watch the story.
  if (run.runBeforeStory()) return { acts, optional: scene.actors };

  const optional = scene.actors.filter((me) => me !== next && onlyAsksAgain(scene, moment, me));
  const ready = scene.actors.filter(({ id }) => isAction(acts[id][0]));
  if (next && ready.includes(next) && !preview) return { acts, optional, lead: next };
  const isOpen = scene.drive === "step" && !run.hasEnded();
  return { acts, optional, lead: isOpen ? findLead(ready, moment) : undefined };
}

/**
 * The first actor with a ▶ once a run rests, unless the reader would have to choose its action.
 * @type {(scene: Scene, moment: Moment) => Actor | undefined}
 */
function findSigned(scene, moment) {
  const ready = scene.actors.filter((me) =>
    !scene.scripted && isAction(doable(scene, moment, me)[0]) && !onlyAsksAgain(scene, moment, me));
  const lead = scene.drive === "step" ? findLead(ready, moment) : undefined;
  const signed = lead ?? (ready.length <= SIGNS_MAX ? ready[0] : undefined);
  return signed && doable(scene, moment, signed)[0] === "act" ? signed : undefined;
}

/**
 * The actor whose click a run waits for, if following the ▶ from there comes to an end.
 * @type {(scene: Scene, run: PlayedRun) => Actor | undefined}
 */
export function findAwaitedClick(scene, run) {
  if (scene.drive === "network" || scene.dare || scene.homework) return undefined;
  let { clicks, played } = run;
  let first;

  for (let nClicks = 0; nClicks <= CLICKS_TO_END_MAX && played.rests && !played.cut; nClicks += 1) {
    const moment = played.at(Infinity);
    const isDecided = played.stopped || played.verdict?.at !== run.played.verdict?.at;
    const next = !isDecided && !conclusionAt(scene, moment)?.isFinal && findSigned(scene, moment);
    if (!next) return first;

    first ??= next;
    const at = played.now + 1;
    clicks = [...clicks, [at, "act", next.id]];
    played = playRun(scene, run.seed, clicks, at, played);
    played.advance(Infinity, WORK_MAX);
  }
  return undefined;
}
