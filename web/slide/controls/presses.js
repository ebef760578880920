/**
 * Turns clicks on the picture, and the keys that do the same, into *presses* of its elements.
 */
import { find } from "../../shared/make.js";

/**
 * @param {HTMLElement | SVGElement} container the picture, or an element around it
 * @param {(target: Element, nClicks: number) => void} press `nClicks` counts clicks in quick
 *   succession. It is 0 if no pointer was involved.
 */
export function listenForPresses(container, press) {
  container.addEventListener("click", (event) => {
    const { target, detail: nClicks } = /** @type {MouseEvent & { target: Element }} */ (event);

    // If the pointer left the focus on an actor, the next key would draw a frame around it.
    if (nClicks) find("svg.stage:focus, svg.stage :focus")?.blur();
    press(target, nClicks);
  });

  container.addEventListener("keydown", (event) => {
    const { target, key } = /** @type {KeyboardEvent & { target: Element }} */ (event);
    const isPress = key === "Enter" || key === " ";
    if (!isPress || !target.closest("svg.stage")) return;

    event.preventDefault();
    press(target, 0);
  });
}
