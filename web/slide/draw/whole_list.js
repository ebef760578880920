/**
 * Shows all entries of a list on demand: while the pointer is on the list, after a tap on it, or
 * while its actor has the focus. Screen readers always read the whole list.
 */
import { make } from "../../shared/make.js";

/**
 * Watches the lists of a picture. Returns a function that updates what is shown.
 * @param {SVGSVGElement} svg
 * @param {(label: Element) => string | undefined} wholeOf all entries as text, if some are hidden
 */
export function showWhole(svg, wholeOf) {
  const panel = make("div", { class: "whole", "aria-hidden": "true", hidden: "" });
  document.body.append(panel);

  /** @type {Element[]} */
  let shown = [];

  /** @param {Iterable<Element | null>} labels */
  const showAll = (labels) => {
    shown = /** @type {Element[]} */ ([...labels].filter((label) => label && wholeOf(label)));
    panel.hidden = !shown.length;
    if (!shown.length) return;

    panel.replaceChildren(...shown.map((label) => make("p", {}, `${wholeOf(label)}`)));
    const { left, right, top, bottom } = shown[0].getBoundingClientRect();

    const { offsetWidth: width, offsetHeight: height } = panel;
    const start = Math.min((left + right - width) / 2, innerWidth - width - 8);
    panel.style.left = `${Math.max(8, start)}px`;

    // The panel touches the list, so that the pointer can move onto it.
    panel.style.top = `${bottom + height < innerHeight ? bottom : top - height}px`;
  };

  /** @param {Event} event */
  const listAt = ({ target }) => /** @type {Element} */ (target).closest(".cells");
  svg.addEventListener("pointerover", (event) => {
    if (event.pointerType === "mouse") showAll([listAt(event)]);
  });

  for (const element of [svg, panel]) {
    element.addEventListener("pointerleave", (event) => {
      const { pointerType, relatedTarget } = /** @type {PointerEvent} */ (event);
      const isInPanel = panel.contains(/** @type {Node} */ (relatedTarget));
      if (pointerType === "mouse" && !isInPanel) showAll([]);
    });
  }

  /** @type {Element | null} */
  let tapped = null;
  addEventListener("pointerdown", (event) => {
    const isTap = event.pointerType !== "mouse" && svg.contains(/** @type {Node} */ (event.target));
    tapped = isTap ? listAt(event) : null;
    showAll([]);
  });

  // A tap on such a list shows it. To let the actor act, tap anything else on its card.
  svg.addEventListener("click", (event) => {
    if (!tapped || !wholeOf(tapped)) return;
    event.stopPropagation();
    showAll([tapped]);
  }, true);

  svg.addEventListener("focusin", ({ target }) => {
    const figure = /** @type {Element} */ (target);
    if (figure.matches(":focus-visible")) showAll(figure.querySelectorAll(".cells"));
  });

  svg.addEventListener("focusout", () => showAll([]));
  addEventListener("keydown", ({ key }) => key === "Escape" && showAll([]));

  return () => showAll(shown);
}
