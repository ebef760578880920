/**
 * Draws the entries that a row has lost during the current beat, each within its cell. One that is
 * overwritten stands before its successor like any old value, as in "x→y". Others are struck out.
 *
 * @import { Cell, Entries } from "./rows.js"
 */
import { shape } from "../../../slide/draw/shape.js";
import { isOverflowing, labelOf, readNumber, rectOf, selectAll, updateAttribute } from "./svg.js";

/** Where each half of the line across a cell begins and ends, from its centre, in cell sizes. */
const STRIKE_FROM = 0.26;
const STRIKE_TO = 0.45;

/** @param {Element} rowGroup */
export function clearLostEntries(rowGroup) {
  for (const element of selectAll(rowGroup, ".was, .overwritten")) element.remove();
}

/** @type {(rowGroup: Element, entries: Entries, earlier: Entries, firstIndex: number) => void} */
export function drawLostEntries(rowGroup, entries, earlier, firstIndex) {
  selectAll(rowGroup, ".entry").forEach((box, position) => {
    const offset = firstIndex + position - 1;
    const entry = earlier[offset];
    const successor = entries[offset];
    if (!entry || isSameEntry(entry, successor) || hasMoved(entry, entries, earlier)) return;

    if (successor) drawOverwritten(box, entry);
    else rowGroup.append(drawRemoved(box, entry));
  });
}

/**
 * An entry that has become final may be written in another way, such as y instead of 1:y.
 * @type {(entry: Cell, successor: Cell | undefined) => boolean}
 */
function isSameEntry(entry, successor) {
  const hasSameValue = `:${entry.text}`.endsWith(`:${successor?.text}`);
  const hasSameFill = !!entry.fill && entry.fill === successor?.fill;
  return hasSameValue || hasSameFill;
}

/**
 * Whether an entry is now in a cell in which it was not before.
 * @type {(entry: Cell, entries: Entries, earlier: Entries) => boolean}
 */
const hasMoved = ({ text }, entries, earlier) =>
  entries.some((entry, offset) => entry?.text === text && earlier[offset]?.text !== text);

/**
 * Cells of two lines show no pairs such as 1:y, so a lost entry has only its first line there.
 * @type {(box: Element, entry: Cell) => string}
 */
const textIn = (box, { text, lines }) => (lines && box.querySelector(".detail") ? lines[0] : text);

/**
 * Writes an entry before its successor. In a narrow cell, a pair loses its number, and what still
 * does not fit is left out.
 * @type {(box: Element, entry: Cell) => void}
 */
function drawOverwritten(box, entry) {
  const label = labelOf(box);
  if (label.hasAttribute("textLength") || box.matches(".earlier")) return;

  for (const text of [textIn(box, entry), entry.lines?.[0], entry.text]) {
    if (!text || text === label.textContent) continue;

    const old = shape("tspan", { class: "overwritten", "font-weight": 400 }, `${text}→`);
    label.prepend(old);
    if (!isOverflowing(box)) return;
    old.remove();
  }
}

/** @type {(box: Element, entry: Cell) => Element} */
function drawRemoved(box, entry) {
  const [width, height, rx] = ["width", "height", "rx"].map((key) => readNumber(rectOf(box), key));
  const background = shape("rect", { x: -width / 2, y: -height / 2, width, height, rx });
  const label = shape("text", { dy: ".35em" }, textIn(box, entry));

  // The line leaves out the middle, where it would make a short text look like another letter.
  /** @param {number} share */
  const along = (share) => `${share * width} ${-share * height}`;
  const halves = [-1, 1].map((sign) => `M${along(sign * STRIKE_FROM)}L${along(sign * STRIKE_TO)}`);
  const strike = shape("path", { d: halves.join("") });

  const x = readNumber(labelOf(box), "x");
  const group = shape("g", { class: "was", transform: `translate(${x} 0)` });
  updateAttribute(group, "data-fill", entry.fill);
  group.append(background, strike, label);
  return group;
}
