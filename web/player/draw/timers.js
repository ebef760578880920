/**
 * Finds out how much is left of the timers of actors.
 *
 * @import { Actor, Due, Moment, Scene, Timeline } from "../types.js"
 * @import { Shown } from "../../slide/draw/layout.js"
 */
import { isTimed } from "../simulation/world.js";
import { timerBarsOf } from "../../slide/draw/timer_bars.js";

/**
 * The remaining part of each actor's timer at a moment, from 1 down to 0. If an actor has several
 * timers, the one that ends first counts.
 * @param {Pick<Scene, "constants">} scene
 * @param {Pick<Timeline, "events" | "pending">} run
 * @param {Pick<Moment, "past">} moment
 * @param {number} now
 * @returns {Map<Actor, number>}
 */
export function waitsOf({ constants }, run, { past }, now) {
  const { waits, isTold } = past.at(-1)?.pending || run.pending;
  /** @type {Pick<Due, "at" | "begun" | "me">[]} */
  let due = [...waits].sort((a, b) => a.at - b.at);
  // There are no timers while a story is told, so we derive them from the steps of the story that a
  // timer would trigger.
  if (isTold) {
    due = run.events
      .slice(past.length)
      .filter(({ what, me, rule = -1 }) => what === "do" && isTimed(me.rules[rule].trigger))
      .map(({ at, me }) => ({ at, begun: at - constants.waitMs, me }));
  }

  const left = new Map();
  for (const { at, begun, me } of due) {
    if (begun <= now && at > now && !left.has(me)) left.set(me, (at - now) / (at - begun));
  }

  return left;
}

/**
 * Returns a function that draws the timers at a moment of a run, or only that of `knower`.
 * @param {Scene} scene
 * @param {Element[]} figures the figure of each actor
 * @returns {(run: Timeline, moment: Moment, now: number, layout: Shown, knower?: Actor) => void}
 */
export function timersOf(scene, figures) {
  const drawBars = timerBarsOf(figures);
  return (run, moment, now, layout, knower) => {
    const left = waitsOf(scene, run, moment, now);
    drawBars((id) => (knower && id !== knower.id ? undefined : left.get(scene.actors[id])), layout);
  };
}
