/** Moves what was typed onto a text that an undo has changed at the same time. */

/**
 * The one stretch in which two texts differ.
 * @type {(before: string, after: string) => { from: number, to: number, insert: string }}
 */
function findChange(before, after) {
  const shorter = Math.min(before.length, after.length);
  let [prefix, suffix] = [0, 0];
  while (prefix < shorter && before[prefix] === after[prefix]) prefix += 1;
  while (prefix + suffix < shorter && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix += 1;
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
