/** Remembers the student's ID, and refuses moves until there is one. */
import { word } from "../../shared/words.js";
import { COURSE } from "../../shared/links.js";
import { find } from "../../shared/make.js";
import { say } from "../../reader/say.js";
import { stored } from "../../shared/stored.js";

/** Returns the ID that was last saved in this browser, or else "". */
export const loadOwnId = () =>
  stored(`synod-student ${COURSE}`, undefined, "localStorage") ??
  // Format 1 names no course.
  stored("synod-student", undefined, "localStorage") ??
  "";

/** Saves the ID of whoever works in this browser. @param {string} id */
export function saveOwnId(id) {
  stored(`synod-student ${COURSE}`, id, "localStorage");
}

/**
 * Keeps a student without an ID from making moves, because these would be for another version.
 * @type {(idField: HTMLInputElement, hasId: () => boolean) => void}
 */
export function requireId(idField, hasId) {
  for (const type of ["click", "keydown"]) {
    // The capture phase comes before the player's own listeners.
    find("main").addEventListener(type, (/** @type {Event} */ event) => {
      if (hasId() || !isMoveOrHandIn(event)) return;

      event.stopImmediatePropagation();
      event.preventDefault();
      say(word("enter_id"));
      idField.focus();
    }, true);
  }
}

/** @param {Event & { key?: string }} event */
function isMoveOrHandIn({ type, key, target }) {
  const isPress = type === "click" || key === "Enter" || key === " ";
  const controls = "svg.stage, .queue-list, .buttons, [data-do=handIn]";
  return isPress && !!(/** @type {Element} */ (target).closest(controls));
}
