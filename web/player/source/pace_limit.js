/**
 * Turns the messages and timers of a moment into the highest pace at which it may be played.
 * ../playback/pace.js slows down further where a sentence has yet to be read.
 *
 * @import { Due, Scene, Timeline } from "../types.js"
 */
import { FAST_PACE } from "../playback/pace.js";
import { cutOffEndpoint } from "../simulation/world.js";

/** The shortest wait that counts as a long timeout, in milliseconds. */
const LONG_TIMEOUT_MS = 2000;
/** The pace of a run that waits for a long timeout while messages travel. */
const BRISK_PACE = 2;

/**
 * The most milliseconds of a run that may pass in a real one. No message is faster than in a story.
 * Random timeouts must be long compared with such messages, and may take several rounds to break a
 * tie. So a run that `mayHurry` speeds up while these are the only timers, apart from those of
 * actors that are cut off.
 * @type {(scene: Scene, played: Timeline, now: number, mayHurry: boolean) => number}
 */
export function paceAt({ constants }, played, now, mayHurry) {
  const { past, world, flying } = played.at(now);
  const { waits } = past.at(-1)?.pending ?? played.pending;
  const timers = waits.filter(({ me }) => !world.actors[me.id].apart);
  const arriving = [...flying].filter(({ from, to }) =>
    world.actors[to.id].alive && !cutOffEndpoint(world, from, to));

  const isWaiting = mayHurry && timers.length && timers.every(isLongTimeout);
  const most = !isWaiting ? 1 : arriving.length ? BRISK_PACE : FAST_PACE;
  // Heartbeats that get lost anyway must not hold up the wait.
  const messages = isWaiting ? arriving : [...flying];
  // The floor keeps a message that a story has cut short from bringing the run to a halt.
  const least = Math.min(constants.latencyMs.least, constants.travelMs);
  return messages.reduce((pace, { left, arrives }) =>
    Math.min(pace, Math.max(least, arrives - left) / constants.travelMs), most);
}

/** Whether a timer was set to a long, random time. @param {Due} timer */
function isLongTimeout({ me, about: rule }) {
  const { least, most } = me.rules[rule].trigger.Action?.after ?? {};
  return typeof least === "number" && least >= LONG_TIMEOUT_MS && most !== least;
}
