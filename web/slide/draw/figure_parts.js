/** What both players add to the figure of an actor, and do to it. */
import { boxOf, find, findAll } from "../../shared/make.js";
import { setData, shape } from "./shape.js";

/** @type {(actor: { written: string }) => SVGElement} */
export const figureOf = ({ written }) => find(`main > figure > .stage [data-actor="${written}"]`);

/**
 * Adds the ▶, which the style sheet shows when it applies. A ring alone does not say that it is for
 * clicking.
 * @param {Element} figure
 */
export function addPlaySign(figure) {
  // A badge has the radius 30.
  const sign = shape("g", { class: "go", transform: "translate(22 19)" });
  sign.append(shape("circle", { r: 10.5 }), shape("path", { d: "M-3-5v10l8.5-5z" }));
  find(".badge", figure).append(sign);
}

/**
 * Turns an element into a button that does `what`, or into a plain image if there is nothing to do.
 * @type {(element: SVGElement | HTMLElement, what: string | undefined, label: string) => void}
 */
export function markClickable(element, what, label) {
  element.setAttribute("aria-label", label);
  element.setAttribute("role", what ? "button" : "img");
  setData(element, "click", what);

  // An element that has the focus stays focusable. Otherwise the next key would go to the page.
  if (what || document.activeElement === element) element.tabIndex = what ? 0 : -1;
  else element.removeAttribute("tabindex");
}

/**
 * Lets the new colour of a shape rise in it, if an event has brought that: a copy in the `old`
 * colour lies on top, and the style sheet wipes it away.
 * @type {(figure: SVGElement, old: string | undefined, isByEvent: boolean) => void}
 */
export function animateFill(figure, old, isByEvent) {
  const { fill } = figure.dataset;
  if (fill === old && isByEvent) return;

  find(".drains", figure)?.remove();
  const isFilling = !!fill && isByEvent;
  figure.classList.toggle("filling", isFilling);
  if (!isFilling) return;

  const original = find(".shape", figure);
  const copy = original.cloneNode(true);
  copy.classList.add("drains");
  setData(copy, "fill", old);
  copy.addEventListener("animationend", () => copy.remove());
  original.after(copy);
}

/**
 * Compresses texts that are too wide for their cards, and tells each chip the length of its text.
 * All texts are written before any is measured, because measuring after a change forces a new
 * layout of the page.
 * @param {Element[]} labels
 */
export function fit(labels) {
  const texts = labels.flatMap((label) =>
    findAll(":scope > :is(text:only-child, .chip + text)", label));
  for (const text of texts) {
    text.removeAttribute("textLength");
    text.previousElementSibling?.removeAttribute("style");
  }
  const lengths = texts.map((text) => text.getComputedTextLength());

  // Each text may become as wide as its chip, or the part of its card beside or below its name.
  const rooms = texts.map((text, nth) => {
    const chip = text.previousElementSibling;
    if (chip) {
      const room = chip.getBBox().width * 0.94;
      return lengths[nth] > room && room;
    }

    const label = text.parentNode;
    const panel = label.parentElement?.querySelector(".panel");
    const [name, card] = [label.previousElementSibling, panel]
      .map(boxOf);

    const { left, right, top, bottom } = boxOf(text);
    const isBeside = (top + bottom) / 2 < name.bottom;
    const from = isBeside ? name.right + 4 : card.left + 4;
    return left < from && from < right && (lengths[nth] * (right - from)) / (right - left);
  });

  texts.forEach((text, nth) => {
    text.previousElementSibling?.style.setProperty("--length", `${rooms[nth] || lengths[nth]}px`);
    if (!rooms[nth]) return;
    text.setAttribute("textLength", `${rooms[nth]}`);
    text.setAttribute("lengthAdjust", "spacingAndGlyphs");
  });
}
