/** Moves what was typed onto a text that an undo has changed at the same time. */
import { countEqualEnds } from "./moved_texts.js";

/**
 * The one stretch in which two texts differ.
 * @type {(before: string, after: string) => { from: number, to: number, insert: string }}
 */
function findChange(before, after) {
  const [prefix, suffix] = countEqualEnds(before, after);
  const insert = after.slice(prefix, after.length - suffix);
  return { from: prefix, to: before.length - suffix, insert };
}

/**
 * Applies the change from `before` to `typed` to `current`, which has also come from `before`.
 * @type {(before: string, typed: string, current: string) => string}
 */
export function rebase(before, typed, current) {
  const [own, other] = [findChange(before, typed), findChange(before, current)];
  /** @param {number} offset */
  const map = (offset) =>
    offset < other.from
      ? offset
      : other.from + other.insert.length + Math.max(0, offset - other.to);
  return current.slice(0, map(own.from)) + own.insert + current.slice(map(own.to));
}
