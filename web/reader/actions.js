/** The actions of keys and controls, and their descriptions in the help. */
import { word } from "../shared/words.js";

/**
 * The actions by name, for `data-do` attributes and the key table. Each module adds its own.
 * @type {Record<string, () => void>}
 */
export const DO = {};

/**
 * What the key of an action does, where that differs from its control: a tab's key also closes it.
 * @type {Record<string, () => void>}
 */
export const DO_BY_KEY = {};

/** Whether the page is written from right to left, so that the next slide is on the left. */
export const isRightToLeft = globalThis.document?.dir === "rtl";
/** The arrow keys that lead on and back. */
export const [ON, BACK] = isRightToLeft ? ["ArrowLeft", "ArrowRight"] : ["ArrowRight", "ArrowLeft"];

/**
 * All keys of a slide, in the order of the help: the action, the keys, and the description.
 * @type {[does: string, keys: string, words: string][]}
 */
export const KEYS = [
  ["next", `${ON} ArrowDown PageDown Space N`, word("key_next")],
  ["prev", `${BACK} ArrowUp PageUp Shift+Space`, word("key_prev")],
  ["skip", ">", word("key_skip")],
  ["first", "Home", word("key_first")],
  ["last", "End", word("key_last")],
  ["goto", "G", word("key_goto")],
  ["reset", "R", word("key_reset")],
  ["explore", "X", word("key_explore")],
  ["overview", "O", word("key_overview")],
  ["fullscreen", "F", word("key_fullscreen")],
  ["presenter", "S", word("key_presenter")],
  ["black", "B .", word("key_black")],
  ["white", "W", word("key_white")],
  ["pointer", "M", word("pointer")],
  ["pen", "I", word("pen")],
  ["erase", "U", word("erase")],
  ["help", "?", word("key_help")],
];

/** The action of the key with this name, if any. @type {(name: string) => string | undefined} */
export const actionOf = (name) => KEYS.find(([, keys]) => keys.split(" ").includes(name))?.[0];
