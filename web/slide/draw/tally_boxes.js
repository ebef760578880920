/**
 * Shows progress at its owner: a dot for each promise or vote that an actor needs, filled for each
 * that it has. A tally takes the place of the actor's tab.
 *
 * @typedef {Pick<import("../../shared/api.js").PlayerLayout, "actors" | "tagLetter">} Shown
 * @typedef {{ label: string, count: number, needed: number }} Tally
 */
import { move, setData, shape } from "./shape.js";

/** The height of a tab, its padding at each side and the radius of a dot, in font sizes. */
const [TAB_HEIGHT, TAB_PADDING, DOT_RADIUS] = [1.2, 0.45, 0.34];

/**
 * Returns the offset that centres it.
 * @type {(group: Element, tally: Tally, letter: number) => number}
 */
function drawTally(group, { label, count, needed }, letter) {
  const place = { x: -0.15 * letter, dy: ".35em" };
  const text = /** @type {SVGTextElement} */ (shape("text", place, label));
  const dots = Array.from({ length: needed }, (_, nth) => shape("circle", {
    cx: (nth + 0.5) * letter, r: DOT_RADIUS * letter, class: nth < count ? "filled" : "",
  }));
  group.setAttribute("aria-label", `${label} ${count}/${needed}`);
  group.append(text, ...dots);

  const left = place.x - text.getComputedTextLength() - TAB_PADDING * letter;
  const [width, height] = [(needed + TAB_PADDING / 2) * letter - left, TAB_HEIGHT * letter];
  group.prepend(shape("rect", { x: left, y: -height / 2, width, height, rx: height / 2 }));
  return -left - width / 2;
}

/**
 * Returns a function that draws the tallies into `layer`, given that of each actor by its id.
 * @type {(layer: Element, figures: SVGElement[])
 *   => (tallyOf: (id: number) => Tally | undefined, layout: Shown) => void}
 */
export function tallyBoxesOf(layer, figures) {
  /** @type {{ key?: string, layout?: Shown }[]} */
  const drawn = [];
  const groups = figures.map(() => shape("g", { class: "tally", role: "img" }));
  layer.append(...groups);

  return (tallyOf, layout) => groups.forEach((group, id) => {
    const place = layout.actors[id].tally;
    const tally = place && tallyOf(id);
    const key = tally ? `${tally.label} ${tally.count}` : "";
    setData(group, "fill", figures[id].dataset.fill);
    if (drawn[id]?.key === key && drawn[id].layout === layout) return;

    drawn[id] = { key, layout };
    figures[id].classList.toggle("has-tally", !!tally);
    group.replaceChildren();
    group.setAttribute("display", tally ? "inline" : "none");
    if (!tally) return;

    group.setAttribute("font-size", `${layout.tagLetter}`);
    move(group, place.x + drawTally(group, tally, layout.tagLetter), place.y);
  });
}
