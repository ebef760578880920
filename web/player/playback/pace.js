/**
 * How fast a run plays. This changes only when readers see a moment, never the run.
 *
 * @import { Scene } from "../types.js"
 * @import { Playhead } from "./playhead.js"
 * @import { Source } from "./source.js"
 *
 * @typedef {object} Reading
 * @property {number} place the time of the run that decides which sentence is shown
 * @property {number} readMs for how long that sentence has been shown
 */
import { SENTENCE_MS_MIN, WORD_MS } from "../source/narrator_constants.js";

/** The pace of a run in which little happens, in its own milliseconds per real one. */
export const FAST_PACE = 4;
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

/** The same for a sentence and its note. @param {{ words: string, note?: string }} said */
const readingMsWithNote = ({ words, note }) => readingMs(note ? `${words} ${note}` : words);

/** When the next sentence begins. @type {(playhead: Playhead, place: number) => number} */
const nextSentenceAt = ({ recording: { steps } }, place) =>
  steps.flatMap(({ sentences }) => sentences).find(({ at }) => at > place)?.at ?? Infinity;

/**
 * The time of a run after `ms` more of real time. A story has the time for reading in its schedule.
 * The reader's run slows down instead, so that each sentence is read before it goes.
 * @type {(source: Source, playhead: Playhead, reading: Reading, ms: number) => number}
 */
export function moveAhead(source, playhead, { place, readMs }, ms) {
  const { now, recording: { clicks, played } } = playhead;
  if (playhead.phase === "story") return now + ms;

  const sentence = playhead.sentence();
  const following = nextSentenceAt(playhead, place);
  const unreadMs = sentence ? readingMsWithNote(sentence) - readMs : 0;
  const slowed = unreadMs > 0 ? (following - now) / unreadMs : Infinity;

  const clickedAt = clicks.findLast(({ at }) => at <= now)?.at ?? 0;
  const pace = sentence?.kind === "summary" ? FAST_PACE
    : source.paceAt(played, now, now >= clickedAt + AFTER_CLICK_MS);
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
  const waitMs = sentence && following < Infinity ? readingMsWithNote(sentence) : LEAP_MS;
  if (readMs + ms < waitMs) return now;
  // A run without an end must not use up its time in one leap.
  return scene.endless ? Math.min(following, now + ms) : following;
}
