/**
 * Finds out who can be clicked, and where that leads: to the next step of the story, or to a run of
 * the reader's own.
 *
 * @import { Act, Actor, Click, Happening, Moment, Run, Scene, Story } from "../types.js"
 * @import { Timeline } from "../types.js"
 *
 * @typedef {[what: Act, ...about: number[]]} Move a click without its time
 */
import { raw, same } from "../simulation/evaluate.js";
import { canAct, doable, momentOfClick } from "../simulation/offers.js";
import { endOf, eventsOf } from "../simulation/story_timing.js";
import { clickOptions, playRun } from "../simulation/timeline.js";
import { changedRegisters } from "./milestones.js";

/**
 * The time between two moves where readers deliver messages; the same as in
 * crates/generator/src/run/dare.rs.
 */
export const MOVE_MS = 1000;
/**
 * How much of a run is simulated in one task, in events and messages, so that the page stays
 * responsive.
 */
export const WORK_MAX = 2000;

/** Whether a click lets an actor act, unlike a fault. @param {Act} what */
export const isAction = (what) => what === "act" || what === "do";

/**
 * Adds moves to the clicks of a run at the time `now`, and drops all that come later. If an actor
 * can only act once a message on its way has arrived, the click waits for that.
 * @type {(scene: Scene, run: { seed: number, clicks: Click[], played: Timeline }, now: number,
 *   moves: Move[]) => Click[]}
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
 * Whether the beat after `beat` does exactly what these moves would do by themselves.
 * @type {(scene: Scene, story: Story, run: { seed: number, clicks: Click[], played: Timeline },
 *   beat: number, moves: Move[]) => boolean}
 */
export function isNextBeat(scene, story, run, beat, moves) {
  if (beat >= story[2].length || scene.drive === "network") return false;
  const now = endOf(story, beat);
  run.played.advance(endOf(story, beat + 1));

  const clicks = addMoves(scene, run, now, moves);
  const alone = playRun(scene, 0, clicks, 0);
  alone.advance(now);
  alone.advance(Infinity, WORK_MAX);
  if (!alone.rests || alone.cut || alone.idle.length) return false;

  const own = alone.events.slice(run.played.at(now).past.length);
  return same(effectsOf(own), effectsOf(eventsOf(story, run.played, beat + 1)));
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
 * @type {(scene: Scene, run: Run, soon?: number) => { acts: Act[][], lead: Actor | undefined }}
 */
export function offersOf(scene, run, soon) {
  const [moment, preview] = [run.shownMoment(), run.preview()];
  const later = soon && run.played.at(soon);
  const story = run.isOwn() ? undefined : run.story();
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

  const ready = scene.actors.filter(({ id }) => isAction(acts[id][0]));
  if (next && ready.includes(next) && !preview) return { acts, lead: next };
  const isOpen = scene.drive === "step" && !run.hasEnded();
  return { acts, lead: isOpen ? findLead(ready, moment) : undefined };
}
