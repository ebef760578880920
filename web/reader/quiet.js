/** Most controls are only visible while the mouse moves. In full screen, so is the pointer. */
import { root } from "../shared/root.js";

/** How long they stay visible, in milliseconds. */
const VISIBLE_MS = 2500;
/** Full screen by a key of the browser, such as F11. */
const byBrowser = matchMedia("(display-mode: fullscreen)");

/** Whether the page, or the browser, is in full screen. */
export const isFull = () => !!document.fullscreenElement || byBrowser.matches;

/** Calls `change` when full screen begins or ends. @type {(change: () => void) => void} */
export function watchFull(change) {
  document.addEventListener("fullscreenchange", change);
  byBrowser.addEventListener("change", change);
}

/** @param {boolean} is */
export const markFull = (is) => root.toggleAttribute("data-full", is);

/** Makes the controls quiet when the mouse rests. */
export function watchMouse() {
  let place = "";
  let waiting = 0;

  const rest = () => root.setAttribute("data-quiet", "");

  const wake = (/** @type {PointerEvent} */ { screenX, screenY }) => {
    // Browsers also send this event if something moves below the mouse.
    const here = `${screenX} ${screenY}`;
    const isMoving = place && here !== place;
    place = here;

    if (!isMoving) return;
    root.removeAttribute("data-quiet");
    clearTimeout(waiting);
    waiting = setTimeout(rest, VISIBLE_MS);
  };

  rest();
  addEventListener("pointermove", wake, { passive: true });
  addEventListener("pointerdown", wake, { passive: true });
}
