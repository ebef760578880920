/**
 * Keys that are pressed while one page replaces another. The new page handles them, so that no key
 * is lost however quickly somebody presses them.
 *
 * @import { Key } from "./keyboard.js"
 */
import { markBusy } from "./busy.js";
import { stored } from "./stored.js";

const NAME = "synod-pressed";
/**
 * How long a key waits for the next page, in milliseconds. A slow network may take many seconds,
 * but nothing tells a page that loading was cancelled, so there has to be an end.
 */
const WAIT_MS = 20_000;
/** The keys that were kept, each with its time. @type {() => (Key & { at: number })[]} */
const kept = () => JSON.parse(stored(NAME) || "[]");
/** When this page began to open another one. */
let left = -Infinity;

/** Says that another page is about to replace this one. */
export function leave() {
  left = performance.now();
  markBusy("leaving", true);
  takeKept();
}

/** Says that the page that was being opened will not come, and neither will its keys. */
export function cancelLeaving() {
  left = -Infinity;
  markBusy("leaving", false);
  takeKept();
}

/** Whether another page is about to replace this one. */
export const isLeaving = () => performance.now() - left < WAIT_MS;

/**
 * Keeps a key for the next page, or for this one if it has not started yet.
 * @param {Key & Partial<Pick<KeyboardEvent, "repeat" | "ctrlKey" | "metaKey" | "altKey">>} event
 */
export function keep({ key, code, shiftKey, repeat, ctrlKey, metaKey, altKey }) {
  // A key that is held down would go on after it is released.
  if (repeat || ctrlKey || metaKey || altKey) return;
  // This key stops the browser from loading.
  if (key === "Escape") return cancelLeaving();
  stored(NAME, JSON.stringify([...kept(), { key, code, shiftKey, at: Date.now() }]));
}

/** Returns the keys that were kept, and forgets them. */
export function takeKept() {
  const all = kept();
  stored(NAME, "[]");
  return all.filter(({ at }) => !(Date.now() - at > WAIT_MS));
}
