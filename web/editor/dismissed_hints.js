/**
 * Remembers which hints of the build the author has dismissed in this browser.
 *
 * @import { Problem } from "../shared/api.js"
 * @import { Editor } from "./types.js"
 */
import { stored } from "../shared/stored.js";

const STORAGE_KEY = "synod-dismissed-hints";

/** The identifiers of the hints, one on each line. */
let dismissed = stored(STORAGE_KEY, undefined, "localStorage") ?? "";

/** @param {Problem} problem */
export const isDismissed = (problem) => problem.is_warning && dismissed.includes(idOfHint(problem));

/** @type {(editor: Editor, hint: Problem) => void} */
export function dismiss({ deck }, hint) {
  dismissed += `${idOfHint(hint)}\n`;
  stored(STORAGE_KEY, dismissed, "localStorage");
  deck.changed();
}

/** Lines move while a lesson is edited, so they do not identify a hint. @param {Problem} hint */
const idOfHint = ({ file, setting, message }) => JSON.stringify([file, setting, message]);
