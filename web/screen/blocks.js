/**
 * Turns the parts of a sheet into shapes. Paragraphs and lists that follow each other share one
 * text box, so that they can be edited together.
 *
 * @import { Line, Shape } from "./types.js"
 */
import { findAll } from "../shared/make.js";
import { measureDrawing } from "./drawing.js";
import { measureBackdrop, measureImage } from "./images.js";
import { colourOf, contentFrameOf, frameOf, insetsOf, lengthOf, union } from "./measure.js";
import { hasText, isBlock, linesOf, listStyleOf, paragraphOf, paragraphsIn } from "./text.js";

/** The blocks whose children stand side by side. */
const ROWS = ".columns, .images, .answers, figure, .sized, header, footer, .rule div > p, .steps,"
  + ".steps > div";
/** The blocks that cannot share a text box with their neighbours. */
const APART = `${ROWS}, table, pre, blockquote, math, img`;
/** Text boxes are this much wider than measured, since programs round the widths of letters. */
const SLACK = 3;

/** The border on one side. @type {(element: Element, side: string) => Line | undefined} */
function borderOf(element, side) {
  const style = getComputedStyle(element);
  const width = lengthOf(element, `border-${side}-width`);
  const colour = colourOf(style.getPropertyValue(`border-${side}-color`));
  return width && colour ? { width, colour } : undefined;
}

/** The background and the border of a block, if it has any. @param {Element} block */
function surfaceOf(block) {
  const style = getComputedStyle(block);
  const [fill, line] = [colourOf(style.backgroundColor), borderOf(block, "top")];
  // With a bar at its side, round corners would stick out.
  const rounded = block.matches("blockquote") ? 0 : lengthOf(block, "border-top-left-radius");
  return fill || line ? { fill, line, geometry: rounded ? { rounded } : undefined } : undefined;
}

/** The shapes behind the contents of a block. @type {(block: Element) => Shape[]} */
function measureBackground(block) {
  const frame = frameOf(block);
  const surface = surfaceOf(block);
  /** @type {Shape[]} */
  const shapes = surface ? [{ name: "Box", frame, ...surface }] : [];
  for (const side of block.matches("blockquote") ? ["left", "right"] : []) {
    const bar = borderOf(block, side);
    if (!bar) continue;
    const x = side === "left" ? frame[0] : frame[0] + frame[2] - bar.width;
    shapes.push({ name: "Bar", frame: [x, frame[1], bar.width, frame[3]], fill: bar.colour });
  }
  return shapes;
}

/** The band behind the title of a cover, or the line below that of a section. */
export function measureAccent(/** @type {HTMLElement} */ title) {
  const [left, top, width, height] = frameOf(title);
  const line = borderOf(title, "bottom");
  const fill = colourOf(getComputedStyle(title, "::before").backgroundColor);
  if (fill) return [{ name: "Band", frame: [0, 0, 2 * left + width, top + height], fill }];
  if (!line) return [];
  const frame = [left, top + height - line.width, width, line.width];
  return [{ name: "Line", frame, fill: line.colour }];
}

/** @type {(table: HTMLTableElement) => Shape} */
function measureTable(table) {
  /** @param {HTMLTableRowElement} row */
  const cellsOf = (row) => [...row.cells].sort((one, other) => one.offsetLeft - other.offsetLeft);
  const rows = [...table.rows].map((row) => ({
    height: frameOf(row)[3],
    line: borderOf(row.cells[0], "bottom"),
    cells: cellsOf(row).map((cell) => {
      const [left, top, right, bottom] = insetsOf(cell);
      const insets = [left, top - 1, right - SLACK, bottom - 1].map((it) => Math.max(it, 0));
      return { paragraphs: [paragraphOf(cell)], insets };
    }),
  }));
  const columns = cellsOf(table.rows[0]).map((cell) => frameOf(cell)[2]);
  return { name: "Table", frame: frameOf(table), table: { columns, header: !!table.tHead, rows } };
}

/** A block that is one shape with its text, such as code. @type {(block: Element) => Shape[]} */
function measureSingle(block) {
  const isCode = block.matches("pre");
  const paragraphs = isCode ? linesOf(block) : [paragraphOf(block)];
  if (!paragraphs.some(hasText)) return [];

  const [frame, insets, surface] = [frameOf(block), insetsOf(block), surfaceOf(block)];
  const { align } = paragraphs[0];
  if (surface) {
    // PowerPoint keeps text away from round corners by itself.
    const corner = 0.29 * Math.min(surface.geometry?.rounded ?? 0, frame[3] / 2);
    insets.forEach((inset, side) => (insets[side] = Math.max(0, inset - corner)));
    insets[align === "right" ? 0 : 2] = 0;
  } else {
    // A block that is only as wide as its words must not wrap in a slightly wider font.
    const slack = block.matches("header > *, footer > *") ? 24 : SLACK;
    frame[0] -= { left: 0, center: slack / 2, right: slack }[align ?? "left"] ?? 0;
    frame[2] += slack;
  }
  // A hidden title lies above its slide, where the outline and screen readers still find it.
  if (block.matches(".untitled")) frame.splice(1, 3, -70, frame[2], 56);
  return [{ name: isCode ? "Code" : "Text", frame, ...surface, text: { paragraphs, insets } }];
}

/** One text box for paragraphs in a block. @type {(lines: Element[], block: Element) => Shape[]} */
function measureFlow(lines, block) {
  const shown = lines.filter((line) => hasText(paragraphOf(line)));
  if (!shown.length) return [];
  const [left, , width] = contentFrameOf(block);
  const [, top, , height] = union(shown.map(frameOf));
  const style = getComputedStyle(block);
  const gap = style.columnCount === "2" ? lengthOf(block, "column-gap") : undefined;
  const column = gap ? (width + gap) / 2 : Infinity;

  const starts = new Map();
  let bottom = top;
  const paragraphs = shown.map((line) => {
    const paragraph = paragraphOf(line);
    // A paragraph that continues in the next column has a rectangle in each.
    const parts = [...line.getClientRects()];
    const [x, y] = frameOf(line);
    const { x: cornerX, y: cornerY } = line.getBoundingClientRect();
    const [first, last] = [parts[0], parts[parts.length - 1]];
    const start = x + first.x - cornerX - left;
    const margin = (paragraph.rtl ? width - start - first.width : start) + 0.01;
    const before = y + first.y - cornerY - bottom;
    bottom = y + last.bottom - cornerY;
    return { ...paragraph, margin: margin % column, before, ...listStyleOf(line, starts) };
  });
  for (const { bullet, margin } of paragraphs) {
    if (bullet) bullet.hanging = Math.min(bullet.hanging, margin);
  }
  // A browser lets a long word stick out of a narrow column, where PowerPoint would break it.
  const excess = Math.max(...shown.map((line) => line.scrollWidth - line.clientWidth));
  const frame = [left, top, width + excess + SLACK, height + (gap ? 12 : 0)];
  return [{ name: "Text", frame, text: { paragraphs, gap } }];
}

/** The images in a line of text or in a table. @type {(line: Element) => Shape[]} */
const measureObjects = (line) =>
  findAll("img, .sized small", line).flatMap((object) =>
    object.matches("img") ? measureImage(object) : measureSingle(object));

/** The contents of a block, with as few text boxes as possible. @param {Element} block */
function measureContents(block) {
  /** @type {Shape[]} */
  const shapes = [];
  /** @type {Element[]} */
  let lines = [];
  const flush = () => {
    shapes.push(...measureFlow(lines, block), ...lines.flatMap(measureObjects));
    lines = [];
  };
  /** @param {Element} child */
  const visit = (child) => {
    if (!child.getClientRects().length) return;
    if (child.matches(APART) || child.querySelector(":scope > .sized")) {
      flush();
      shapes.push(...measureBlock(child));
    } else if (paragraphsIn(child)[0] === child) lines.push(child);
    else [...child.children].forEach(visit);
  };
  [...block.children].forEach(visit);
  flush();
  return shapes;
}

/** The shapes of a block, from back to front. @type {(block: Element) => Shape[]} */
export function measureBlock(block) {
  if (!block.getClientRects().length) return [];
  if (block.matches(".drawing, .mermaid")) return measureDrawing(block);
  if (block.matches(".backdrop")) return measureBackdrop(block);
  if (block instanceof HTMLImageElement) return measureImage(block);
  if (block instanceof HTMLTableElement) return [measureTable(block), ...measureObjects(block)];
  if (block.matches(ROWS)) {
    return [...measureBackground(block), ...[...block.children].flatMap(measureBlock)];
  }
  return [...block.children].some(isBlock)
    ? [...measureBackground(block), ...measureContents(block)]
    : [...measureSingle(block), ...measureObjects(block)];
}
