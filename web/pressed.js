/**
 * Keys that are pressed while one page replaces another. The new page handles them, so that no key
 * is lost however quickly somebody presses them.
 *
 * @import { Key } from "./keyboard.js"
 */
import { stored } from "./stored.js";

const NAME = "synod-pressed";
/** The keys that were kept. @type {() => Key[]} */
const kept = () => JSON.parse(stored(NAME) || "[]");
/**
 * How long this page collects keys for the next one, in milliseconds. A slow network may take
 * seconds, but nothing tells a page that loading was cancelled, so there has to be an end.
 */
const LEAVING_MS = 5000;
/** When this page began to open another one. */
let left = -Infinity;

/** Says that another page is about to replace this one. */
export function leave() {
  left = performance.now();
  takeKept();
}

/** Whether another page is about to replace this one. */
export const isLeaving = () => performance.now() - left < LEAVING_MS;

// The browser may show this page again later, as it was.
addEventListener("pageshow", () => (left = -Infinity));

/**
 * Keeps a key for the next page, or for this one if it has not started yet.
 * @param {Key & Partial<Pick<KeyboardEvent, "repeat" | "ctrlKey" | "metaKey" | "altKey">>} event
 */
export function keep({ key, code, shiftKey, repeat, ctrlKey, metaKey, altKey }) {
  // A key that is held down would go on after it is released.
  if (repeat || ctrlKey || metaKey || altKey) return;
  stored(NAME, JSON.stringify([...kept(), { key, code, shiftKey }]));
}

/** Returns the keys that were kept, and forgets them. */
export function takeKept() {
  const all = kept();
  stored(NAME, "[]");
  return all;
}
