/** Compares the progress of a talk with the time. */
import { counted, word } from "../shared/words.js";

/** Formats a duration in milliseconds as `12:03`. @type {(ms: number) => string} */
export function asTime(ms) {
  const parts = [Math.floor(ms / 60000), Math.floor(ms / 1000) % 60];
  return parts.map((part) => String(part).padStart(2, "0")).join(":");
}

/**
 * The number of steps from the start of the talk to a beat of the nth page. Each page begins with
 * its caption.
 * @type {(pages: { beats: number }[], nth: number, beat?: number) => number}
 */
export const stepsTo = (pages, nth, beat = 0) =>
  pages.slice(0, Math.max(0, nth)).reduce((sum, { beats }) => sum + 1 + beats, beat);

/**
 * Describes the pace of a talk of `minutes` minutes, after `steps` of `all` steps.
 * @type {(spentMs: number, minutes: number, steps: number, all: number) => string}
 */
export function paceOf(spentMs, minutes, steps, all) {
  if (!(minutes > 0)) return "";
  const due = (minutes * 60000 * steps) / all;
  const late = Math.round((spentMs - due) / 60000);
  if (!late) return word("on_time");
  return late > 0 ? counted(word("behind"), late) : counted(word("ahead"), -late);
}
