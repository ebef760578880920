/**
 * Marks the present in the panels under *Explore*: the list of steps, the listing and the diagram.
 * A time before 0 stands for the opening, where everything is still to come.
 *
 * @typedef {{ at: number, y: number }} Row the height of a moment in the diagram
 */
import { boxOf, find, findAll } from "../../shared/make.js";
import { bring, chosen } from "../../reader/tabs.js";
import { shape } from "../draw/shape.js";

/**
 * Marks the present in the list, given the time of each of its items.
 * @type {(items: { at: number }[], now: number) => void}
 */
export function markSteps(items, now) {
  const nth = items.findLastIndex(({ at }) => at <= now);
  const elements = findAll(".story li:not(.cut)");
  elements.forEach((element, position) => {
    element.ariaCurrent = position === nth ? "step" : null;
    element.classList.toggle("future", now >= 0 && position > nth);
  });
  if (elements[nth]) bring(find("#steps"), elements[nth]);
}

/**
 * Highlights the rule that has run in the listing, and no other.
 * @param {number} [position] its index among the rules of the listing
 */
export function markListing(position) {
  findAll(".listing > div").forEach((rule, index) => {
    rule.classList.toggle("lit", index === position);
    if (index === position && chosen() === "code") bring(find("#code"), rule);
  });
}

/** The future begins this far below a moment, so that it does not cover that moment's number. */
const NUMBER_ROOM = 7;

export class DiagramMarker {
  /** @type {Row[]} */
  rows = [];
  #lanes = find("svg.lanes");
  #panel = this.#lanes.closest("section");
  /** Covers the part of the diagram that is still to come. */
  #future = shape("rect", { class: "future", x: -9, width: 9e3, height: 9e5 });

  /** @param {(time: number) => void} go called when the reader clicks a moment */
  constructor(go) {
    this.#panel.onclick = (/** @type {MouseEvent} */ { clientX, clientY }) => {
      if (!this.rows.length) return;
      const home = this.#lanes.getScreenCTM().inverse();
      const { y } = new DOMPoint(clientX, clientY).matrixTransform(home);
      go([...this.rows].sort((a, b) => Math.abs(a.y - y) - Math.abs(b.y - y))[0].at);
    };
  }

  /** @param {number} now */
  mark(now) {
    const [rows, lanes, panel] = [this.rows, this.#lanes, this.#panel];
    if (!rows.length) return;
    const nth = rows.findLastIndex(({ at }) => at <= now);
    const { at, y } = rows[nth] ?? { at: 0, y: 0 };
    const { at: next, y: to } = rows[nth + 1] ?? { at, y };
    const here = next > at ? y + ((to - y) * (now - at)) / (next - at) : y;
    this.#future.setAttribute("y", `${now < 0 ? 9e5 : Math.round(here) + NUMBER_ROOM}`);
    if (!this.#future.isConnected) lanes.append(this.#future);

    const { top, height } = boxOf(lanes);
    const { top: from, height: room } = boxOf(panel);
    const place = top - from + (here * height) / lanes.viewBox.baseVal.height;
    if (now >= 0 && (place < 60 || place > room - 40)) panel.scrollTop += place - room / 2;
    if (now >= 0 && panel.scrollWidth > panel.clientWidth) this.#showLane(here);
  }

  /**
   * Scrolls sideways to the latest number.
   * @param {number} here the height of the present
   */
  #showLane(here) {
    const number = findAll("svg.lanes .mark")
      .findLast((one) => Number(one.getAttribute("y")) <= here + NUMBER_ROOM);
    if (!number) return;
    const { left, width } = boxOf(this.#panel);
    const place = boxOf(number).left - left;
    if (place < 0 || place > width - 40) this.#panel.scrollLeft += place - width / 2;
  }
}
