/**
 * Draws the entries that a row has lost during the current beat, as chips that are struck out.
 *
 * @import { Rect } from "../../../api.js"
 * @import { Cell, Entries } from "./rows.js"
 *
 * @typedef {object} Chip
 * @property {Cell} entry the entry that is lost
 * @property {string} text
 * @property {number} fontSize
 * @property {boolean} hasSuccessor whether another entry has taken its cell
 */
import { shape } from "../../draw/shape.js";
import { labelOf, readNumber, rectOf, selectAll, updateAttribute } from "./svg.js";

/** The largest font size of a chip, as in `grid.css`. */
const FONT_SIZE_MAX = 30;
/** The estimated width of a character. An em is the font size. */
const CHARACTER_WIDTH_EM = 0.64;
/** The padding on both sides of a chip's text together. */
const PADDING_CHARACTERS = 1.5;
const CHIP_HEIGHT_EM = 1.3;
/** The extent of the line through a chip, in parts of the chip's size. */
const STRIKE_WIDTH = 0.8;
const STRIKE_HEIGHT = 0.7;

/** @type {(rowGroup: Element, entries: Entries, earlier: Entries, firstIndex: number) => void} */
export function drawLostEntries(rowGroup, entries, earlier, firstIndex) {
  for (const oldChip of selectAll(rowGroup, ".was")) oldChip.remove();

  selectAll(rowGroup, ".entry").forEach((box, position) => {
    const offset = firstIndex + position - 1;
    const entry = earlier[offset];
    const successor = entries[offset];
    if (!entry || isSameEntry(entry, successor) || hasMoved(entry, entries, earlier)) return;

    const chip = {
      entry,
      text: chipText(rowGroup, entry),
      fontSize: Math.min(FONT_SIZE_MAX, parseFloat(getComputedStyle(rowGroup).fontSize)),
      hasSuccessor: !!successor,
    };
    const area = placeChip(rowGroup, box, chip);
    if (area) rowGroup.append(drawChip(chip, area));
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
 * Cells of two lines show no pairs such as 1:y, so their chips have only the first line.
 * @type {(rowGroup: Element, entry: Cell) => string}
 */
function chipText(rowGroup, { text, lines }) {
  if (!lines || !rowGroup.querySelector(".detail")) return text;
  const [mainLine] = lines;
  return mainLine;
}

/**
 * Returns the centre and the size of a chip in its row, or undefined if there is no room.
 * @type {(rowGroup: Element, box: Element, chip: Chip) => Rect | undefined}
 */
function placeChip(rowGroup, box, { entry, text, fontSize, hasSuccessor }) {
  const rect = rectOf(box);
  const cellWidth = readNumber(rect, "width");
  const x = readNumber(labelOf(box), "x");
  // Without a successor, it has the whole cell.
  if (!hasSuccessor) return { x, y: 0, width: cellWidth, height: readNumber(rect, "height") };

  const width = CHARACTER_WIDTH_EM * (text.length + PADDING_CHARACTERS) * fontSize;
  const height = CHIP_HEIGHT_EM * fontSize;
  const gap = fontSize / 2;

  // The rows of a table are close together, so it stands beside its successor.
  const isTable = !!rowGroup.querySelector(".row-name");
  if (isTable) {
    const successorWidth = labelOf(box).getComputedTextLength();
    const shift = (successorWidth + width + gap) / 2;
    const reachesNextText = shift + (width + successorWidth) / 2 > cellWidth;
    return reachesNextText ? undefined : { x: x + shift, y: 0, width, height };
  }

  // It stands above a cell of one line. On the corner of a higher one, it avoids the heading.
  const cellTop = readNumber(rect, "y");
  if (text === entry.text) return { x, y: cellTop - gap, width, height };
  return { x: x + (width - cellWidth - gap) / 2, y: cellTop, width, height };
}

/** @type {(chip: Chip, area: Rect) => Element} */
function drawChip({ entry, text, fontSize, hasSuccessor }, { x, y, width, height }) {
  const background =
    shape("rect", { x: -width / 2, y: -height / 2, width, height, rx: fontSize / 3 });
  const label = shape("text", { dy: ".35em" }, text);

  // The line rises, because a level one would make a short text look like another letter.
  const dx = STRIKE_WIDTH * width;
  const dy = -STRIKE_HEIGHT * height;
  const strike = shape("path", { d: `M${-dx / 2} ${-dy / 2}l${dx} ${dy}` });

  const group = shape("g", { class: "was", transform: `translate(${x} ${y})` });
  group.toggleAttribute("data-above", hasSuccessor);
  updateAttribute(group, "data-fill", entry.fill);
  group.append(background, strike, label);
  return group;
}
