/**
 * How fast a run plays. This changes only when readers see a moment, never the run.
 *
 * @import { Due, Scene, Timeline } from "../types.js"
 * @import { Playhead } from "./playhead.js"
 *
 * @typedef {object} Reading
 * @property {number} place the time of the run that decides which sentence is shown
 * @property {number} readMs for how long that sentence has been shown
 */
import { cutOffEndpoint } from "../simulation/world.js";

/** How long it takes to read a word, and the shortest time for a sentence, in milliseconds. */
const [WORD_MS, SENTENCE_MS_MIN] = [200, 1500];
/** The shortest wait that counts as a long timeout, in milliseconds. */
const LONG_TIMEOUT_MS = 2000;
/** The pace of a run in which little happens: while messages travel, and while none does. */
const [BRISK, FAST] = [2, 4];
/** How long a run keeps its normal pace after a click, in its own milliseconds. */
const AFTER_CLICK_MS = 2000;
/** With reduced motion, the shortest time for which a state is shown, in milliseconds. */
const LEAP_MS = 1200;

/** @param {string} words */
export const countWords = (words) => words.split(/\s+/).length;

/**
 * How long a sentence has to be shown, in milliseconds. Chinese and Japanese have no spaces, so
 * each of their characters counts as a word.
 * @param {string} words
 */
export const readingMs = (words) =>
  Math.max(SENTENCE_MS_MIN, WORD_MS * countWords(words.replace(/[\u3040-\u9fff]/g, "x ")));

/** Whether a timer was set to a long, random time. @param {Due} timer */
function isLongTimeout({ me, about: rule }) {
  const { least, most } = me.rules[rule].trigger.Action?.after ?? {};
  return typeof least === "number" && least >= LONG_TIMEOUT_MS && most !== least;
}

/**
 * The most milliseconds of a run that may pass in a real one. No message is faster than in a story.
 * Random timeouts must be long compared with such messages, and may take several rounds to break a
 * tie. So a run that `mayHurry` speeds up while these are the only timers, apart from those of
 * actors that are cut off.
 * @type {(scene: Scene, played: Timeline, now: number, mayHurry: boolean) => number}
 */
function paceAt({ constants }, played, now, mayHurry) {
  const { past, world, flying } = played.at(now);
  const { waits } = past.at(-1)?.pending ?? played.pending;
  const timers = waits.filter(({ me }) => !world.actors[me.id].apart);
  const arriving = [...flying].filter(({ from, to }) =>
    world.actors[to.id].alive && !cutOffEndpoint(world, from, to));

  const isWaiting = mayHurry && timers.length && timers.every(isLongTimeout);
  const most = !isWaiting ? 1 : arriving.length ? BRISK : FAST;
  // Heartbeats that get lost anyway must not hold up the wait.
  const messages = isWaiting ? arriving : [...flying];
  // The floor keeps a message that a story has cut short from bringing the run to a halt.
  const least = Math.min(constants.latencyMs.least, constants.travelMs);
  return messages.reduce((pace, { left, arrives }) =>
    Math.min(pace, Math.max(least, arrives - left) / constants.travelMs), most);
}

/** When the next sentence begins. @type {(playhead: Playhead, place: number) => number} */
const nextSentenceAt = ({ recording: { steps } }, place) =>
  steps.flatMap(({ sentences }) => sentences).find(({ at }) => at > place)?.at ?? Infinity;

/**
 * The time of a run after `ms` more of real time. A story has the time for reading in its schedule.
 * The reader's run slows down instead, so that each sentence is read before it goes.
 * @type {(scene: Scene, playhead: Playhead, reading: Reading, ms: number) => number}
 */
export function moveAhead(scene, playhead, { place, readMs }, ms) {
  const { now, recording: { clicks, played } } = playhead;
  if (playhead.phase === "story") return now + ms;

  const sentence = playhead.sentence();
  const following = nextSentenceAt(playhead, place);
  const unreadMs = sentence ? readingMs(sentence.words) - readMs : 0;
  const slowed = unreadMs > 0 ? (following - now) / unreadMs : Infinity;

  const clickedAt = clicks.findLast(({ at }) => at <= now)?.at ?? 0;
  const pace = sentence?.kind === "summary" ? FAST
    : paceAt(scene, played, now, now >= clickedAt + AFTER_CLICK_MS);
  // However long a frame takes, it skips no sentence.
  return Math.min(now + Math.min(pace, slowed) * ms, following);
}

/**
 * The same with reduced motion: the run stays where it is until its sentence has been read, and
 * then leaps to the next one.
 * @type {(scene: Scene, playhead: Playhead, reading: Reading, ms: number) => number}
 */
export function leapAhead(scene, playhead, { place, readMs }, ms) {
  const { now, recording: { steps } } = playhead;
  if (playhead.phase === "story") {
    const step = steps[playhead.position() - 1];
    if (step && now < step.end) return step.end;
    const isRead = !step || readMs + ms >= step.end - step.start;
    return isRead ? steps[playhead.position()]?.end ?? Infinity : now;
  }

  const [sentence, following] = [playhead.sentence(), nextSentenceAt(playhead, place)];
  const waitMs = sentence && following < Infinity ? readingMs(sentence.words) : LEAP_MS;
  if (readMs + ms < waitMs) return now;
  // A run without an end must not use up its time in one leap.
  return scene.endless ? Math.min(following, now + ms) : following;
}
