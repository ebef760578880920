/**
 * Moves what was typed onto a text that an undo or another program has changed at the same time.
 *
 * @import { EditError } from "../shared/api.js"
 * @import { Draft } from "./types.js"
 */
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

/**
 * Returns the changes with which a draft can be sent again, or nothing if its author has to choose.
 * `text` has just been refused, and `sent` was in the request before that.
 * @type {(draft: Draft, requests: { text: string, sent?: string },
 *   conflict: Extract<EditError, { kind: "conflict" }>) => Partial<Draft> | undefined}
 */
export function resolveConflict(draft, { text, sent }, conflict) {
  const { current, merged, merged_with_other, needs_choice } = conflict;
  // The other version is the author's own if an undo was under way, or a response was missed.
  if (draft.shownAtUndo !== undefined) {
    return { before: current, text: rebase(draft.shownAtUndo, draft.text, current) };
  }
  if (current.trim() === sent?.trim()) return { before: current };
  if (needs_choice && draft.choice?.current !== current) return undefined;
  const chosen = draft.choice?.isOwn === false ? merged_with_other : merged;
  if (chosen === null) return undefined;
  // If more has been typed since, the server has to merge that, too.
  return draft.text === text ? { before: current, text: chosen, choice: undefined } : {};
}
