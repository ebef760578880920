/**
 * Writes and reads the link that a student hands in.
 * crates/core/scene/src/homework/hand_in.rs describes its format, and grades it.
 */

/** FNV-1a of the UTF-8 bytes. @param {string} text */
const hash = (text) => new TextEncoder().encode(text)
  .reduce((sum, byte) => Math.imul(sum ^ byte, 0x01000193) >>> 0, 0x811c9dc5);

/** @param {string} text */
const checksumOf = (text) => hash(text).toString(16).padStart(8, "0");

/** @param {string} name */
const encodeName = (name) => [...new TextEncoder().encode(name)].map((byte) => {
  const letter = String.fromCharCode(byte);
  return /[a-z\d.-]/i.test(letter) ? letter : `_${byte.toString(16).padStart(2, "0")}`;
}).join("");

/** However students type their ID, they get the same version. @param {string} typed */
export const normalizeId = (typed) =>
  typed.normalize("NFKC").trim().replace(/\s+/g, " ").toLowerCase();

/**
 * Whether two IDs differ only in accents, spaces or a missing email domain, which grading ignores.
 * @type {(one: string, other: string) => boolean}
 */
export function isSameStudent(one, other) {
  const ignored = one.includes("@") && other.includes("@") ? /\s/g : /\s|@.*/g;
  const [left, right] = [one, other].map((id) => id.replace(ignored, ""));
  return !left.localeCompare(right, "en", { sensitivity: "base" });
}

/** Which of a task's versions a student gets. @type {(id: string, count: number) => number} */
export const versionIndex = (id, count) => (hash(id) >>> 8) % count;

/** The moves in the fragment of an ordinary link, without their times. @param {string} run */
export const movesOf = (run) => run.split("/")[1]?.match(/[a-z][\d-]+/g) ?? [];

/**
 * Returns the fragment to hand in. `run` is that of an ordinary link to the same moves.
 * @type {(task: string, id: string, run: string, fingerprint: string) => string}
 */
export function writeHandIn(task, id, run, fingerprint) {
  const moves = movesOf(run).join(".");
  const text = [1, encodeName(task), encodeName(id), moves, fingerprint].join("/");
  return `#homework=${text}/${checksumOf(text)}`;
}

/**
 * Reads such a fragment. Its run is that of an ordinary link, with one move every `moveMs`.
 * Undefined if it is damaged.
 * @type {(fragment: string, moveMs: number)
 *   => { id: string, run: string, fingerprint: string } | undefined}
 */
export function readHandIn(fragment, moveMs) {
  const [, text, id, moves, fingerprint, checksum] =
    /#homework=(1\/[^/]*\/([^/]*)\/([^/]*)\/([^/]*))\/(\w{8})/.exec(fragment) ?? [];
  if (!text || checksum !== checksumOf(text)) return undefined;
  const clicks = moves.split(".").filter(Boolean).map((it, nth) => (nth + 1) * moveMs + it);
  const run = `#run=0/${clicks.join(".")}/${clicks.length * moveMs}_2`;
  // Unlike `decodeURIComponent`, this never throws.
  const decoded = new URLSearchParams(`id=${id.replaceAll("_", "%")}`).get("id");
  return { id: `${decoded}`, run, fingerprint };
}
