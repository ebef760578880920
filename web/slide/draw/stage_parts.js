/** What both players do to the picture as a whole. */
import { find } from "../../shared/make.js";
import { updateOutlines } from "./emphasis.js";

/** The classes of a picture that contains something; `templates/style/shapes.css` says why. */
const CONTENT_CLASSES = {
  annotated: ".trail, .callout, .set, .blame > *",
  "has-trail": ".trail",
  "has-arrival": ".trail[data-course=arrived]",
  "has-refusal": ".trail.refusal",
  "has-verdict": ".verdict",
  "frames-blame": ".layer .blamed",
  "many-ready": ".ready ~ .ready ~ .ready",
};

/** Tells the style sheets what the picture contains. @param {SVGSVGElement} svg */
export function classify(svg) {
  for (const [name, selector] of Object.entries(CONTENT_CLASSES)) {
    svg.classList.toggle(name, !!find(selector, svg));
  }
  updateOutlines(svg);
}

/**
 * Calls `measureAgain` whenever the picture may have another layout: when a phone is rotated, a
 * panel opens, or a frame is displayed.
 * @type {(svg: SVGSVGElement, measureAgain: () => void) => void}
 */
export function watchSize(svg, measureAgain) {
  const observer = new ResizeObserver(() => {
    const height = svg.clientHeight;
    measureAgain();
    if (svg.clientHeight === height) return;
    // The list of waiting messages has come or gone. An observer must not see its own effect.
    observer.unobserve(svg);
    requestAnimationFrame(() => observer.observe(svg));
  });
  observer.observe(svg);
  document.fonts.addEventListener("loadingdone", measureAgain);
}
