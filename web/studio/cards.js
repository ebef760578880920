/** The cards of the built-in lessons on the first screen. */
import { make } from "../shared/make.js";

/** The name by which the program knows a lesson that has only a cover. */
export const EMPTY_LESSON = "empty";

/**
 * Makes a card with room for a picture.
 * @type {(title: string, open: () => void) => HTMLElement}
 */
export function makeCard(title, open) {
  const button = make("button", { type: "button" }, make("span", {}), make("b", {}, title));
  button.addEventListener("click", open);
  return make("li", {}, button);
}

/** @type {(card: HTMLElement, src: string) => void} */
export function showPicture(card, src) {
  card.querySelector("span")?.replaceChildren(make("img", { src, alt: "" }));
}
