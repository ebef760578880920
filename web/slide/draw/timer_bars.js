/**
 * Draws timers, which run down: a thin bar in a card with values, or an arc around a shape.
 *
 * @typedef {Pick<import("../../shared/api.js").PlayerLayout, "actors" | "tagLetter">} Shown
 */
import { find } from "../../shared/make.js";
import { shape } from "./shape.js";

/** The radius of a ring; that of a badge is 30. */
const RADIUS = 35;
/** The distance from a bar to the sides of its card, and to its upper border. */
const BAR_INSET = { x: 16, y: 3 };

/** Adds a timer to a figure. @param {Element} figure */
function addTimer(figure) {
  const timer = shape("g", { class: "timer" });
  const card = find(":scope > :is(.value, .full-name)", figure) && find(".boxed", figure);
  let track = shape("circle", { r: RADIUS, pathLength: 100 });
  if (card) {
    const { x, y, width } = card.getBBox();
    const d = `M${x + BAR_INSET.x} ${y + BAR_INSET.y}h${width - 2 * BAR_INSET.x}`;
    track = shape("path", { d, pathLength: 100 });
    card.after(timer);
  } else find(".badge", figure).prepend(timer);

  timer.append(track.cloneNode(), track);
  track.classList.add("left");
  return timer;
}

/**
 * Returns a function that draws the timers, given the remaining part of each actor's by its id.
 * @param {Element[]} figures the figure of each actor
 * @returns {(partOf: (id: number) => number | undefined, layout: Shown) => void}
 */
export function timerBarsOf(figures) {
  /** @type {(Element | undefined)[]} */
  const timers = [];
  /** @type {Shown | undefined} */
  let drawnLayout;

  return (partOf, layout) => {
    figures.forEach((figure, id) => {
      const part = partOf(id);
      if (part === undefined || layout !== drawnLayout) {
        timers[id]?.remove();
        timers[id] = undefined;
      }
      if (part === undefined) return;

      const timer = (timers[id] ??= addTimer(figure));
      timer.lastElementChild?.setAttribute("stroke-dasharray", `${(100 * part).toFixed(1)} 100`);
    });
    drawnLayout = layout;
  };
}
