/** Lets readers start the run of a cover, whose actors may be hidden. */
import { find, make } from "../../shared/make.js";
import { word } from "../../shared/words.js";

/**
 * Adds a button, and makes the whole picture one, for as long as that shows its poster.
 * @type {(showsPoster: () => boolean, startRun: () => void) => void}
 */
export function addStartButton(showsPoster, startRun) {
  /** @param {Event} event */
  const start = (event) => {
    const isPress = !(event instanceof KeyboardEvent) || /^(Enter| )$/.test(event.key);
    if (!showsPoster() || !isPress) return;

    event.stopPropagation();
    event.preventDefault();
    startRun();
  };

  const button = make("button", { class: "start" }, word("play"));
  button.addEventListener("click", start);
  find(".controls").prepend(button);
  for (const type of ["click", "keydown"]) find("svg.stage").addEventListener(type, start, true);
}
