/**
 * Turns the elements that contain text into paragraphs and runs.
 *
 * @import { Paragraph, Run } from "./types.js"
 */
import { findAll, make } from "../shared/make.js";
import { colourOf, frameOf, lengthOf, linkOf } from "./measure.js";

/** What stands in a line of text, but is no text. */
export const OBJECTS = "img, .sized, .logo, math";
const BLOCKS = "p, div, ul, ol, li, h2, pre, table, blockquote, figure, math[display=block]";
/** The width of a no-break space in Arial, as a part of the font size. */
const SPACE_WIDTH = 0.278;

/** @param {Node} node */
export const isBlock = (node) => node instanceof Element && node.matches(BLOCKS);

/** Gives every line of text an element of its own, and every box its sign as a letter. */
export function prepareTexts() {
  for (const block of findAll(":is(.caption, .caption :is(p, div, li, blockquote))")) {
    const children = [...block.childNodes];
    // A line in PowerPoint is never as high as an image, so the next one needs a box of its own.
    const hasImage = block.querySelector(":scope > .sized");
    const endsLine = (/** @type {Node} */ child) =>
      isBlock(child) || hasImage && child.nodeName === "BR";
    if (!children.some(endsLine)) continue;
    let line = null;
    for (const child of children) {
      if (endsLine(child)) line = null;
      else if (line) line.append(child);
      else if (child.textContent.trim() || child instanceof Element && !child.matches("br")) {
        line = block.insertBefore(make("div", {}), child);
        line.append(child);
      }
    }
    if (hasImage) for (const lineBreak of findAll(":scope > br", block)) lineBreak.remove();
  }

  // Tab stops would differ in PowerPoint.
  for (const node of findAll("pre, pre *").flatMap((element) => [...element.childNodes])) {
    if (node instanceof Text) node.data = node.data.replace(/\t/g, "    ");
  }

  for (const first of findAll("[data-box] > :first-child:not(.box-title, pre, table)")) {
    const sign = getComputedStyle(first).getPropertyValue("--sign").replace(/["\s]/g, "");
    const [line = first] = paragraphsIn(first);
    line.prepend(make("b", { class: "box-sign" }, `\u00a0${sign}\u00a0`), "\u00a0\u00a0");
  }
}

/** The innermost blocks of an element. @type {(block: Element) => Element[]} */
export const paragraphsIn = (block) =>
  [...block.children].some(isBlock) ? [...block.children].flatMap(paragraphsIn) : [block];

/** The style of an element in a block. @type {(inner: Element, block: Element) => Run} */
export function styleOf(inner, block) {
  const style = getComputedStyle(inner);
  let [highlight, lines] = [/** @type {number[] | undefined} */ (undefined), ""];
  for (let around = inner; around !== block; around = around.parentElement ?? block) {
    const { backgroundColor, textDecorationLine } = getComputedStyle(around);
    highlight ??= colourOf(backgroundColor);
    lines += textDecorationLine;
  }
  lines += style.textDecorationLine;

  const script = inner.closest("sub, sup");
  const styles = Object.entries({
    bold: Number(style.fontWeight) >= 600,
    italic: style.fontStyle !== "normal",
    underline: lines.includes("underline"),
    strike: lines.includes("line-through"),
    sub: script?.matches("sub"),
    sup: script?.matches("sup"),
    code: style.fontFamily.includes("monospace"),
    math: inner.closest(".formula"),
  }).flatMap(([name, isSet]) => (isSet ? [name] : []));
  // PowerPoint makes indices smaller by itself.
  const size = lengthOf(script?.parentElement ?? inner, "font-size");
  return { text: "", size, colour: colourOf(style.color), highlight, styles, link: linkOf(inner) };
}

/** The runs of a node in a block. @type {(node: Node, block: Element) => Run[]} */
function runsOf(node, block) {
  const around = node.parentElement ?? block;
  if (!(node instanceof Element)) {
    const text = node instanceof Text ? node.data : "";
    const shown = around.closest("pre") ? text : text.replace(/[ \t\n]+/g, " ");
    return [{ ...styleOf(around, block), text: shown }];
  }
  if (getComputedStyle(node).display === "none") return [];
  if (node.matches("br")) return [{ ...styleOf(around, block), text: "\n" }];
  if (node.matches(OBJECTS)) {
    // Text cannot contain an image, so it leaves a gap for one.
    const run = styleOf(around, block);
    const count = frameOf(node)[2] / (SPACE_WIDTH * (run.size ?? 1));
    return [{ ...run, text: "\u00a0".repeat(Math.round(count)) }];
  }
  return [...node.childNodes].flatMap((child) => runsOf(child, block));
}

/** Removes the spaces that a browser does not show, and a last line break. @param {Run[]} runs */
function collapseSpaces(runs) {
  let before = "\n";
  for (const run of runs) {
    if (/[ \n]$/.test(before)) run.text = run.text.replace(/^ /, "");
    before = run.text || before;
  }
  for (const run of [...runs].reverse()) {
    run.text = run.text.replace(/[ \n]+$/, "");
    if (run.text) break;
  }
}

/** The text of a block without blocks in it. @type {(block: Element) => Paragraph} */
export function paragraphOf(block) {
  const style = getComputedStyle(block);
  const runs = [...block.childNodes].flatMap((node) => runsOf(node, block));
  if (!block.matches("pre")) collapseSpaces(runs);

  const rtl = style.direction === "rtl";
  const [start, end] = rtl ? ["right", "left"] : ["left", "right"];
  const align = { start, end, left: "left", right: "right", center: "center" }[style.textAlign];
  const leading = parseFloat(style.lineHeight) / parseFloat(style.fontSize) || 0;
  return { runs: runs.filter((run) => run.text), align, rtl, leading };
}

/** Whether a paragraph shows anything. @param {Paragraph} paragraph */
export const hasText = ({ runs }) => runs.some((run) => run.text.trim());

/** The lines of a block of code, each as a paragraph. @type {(code: Element) => Paragraph[]} */
export function linesOf(code) {
  const { runs, ...style } = paragraphOf(code);
  /** @type {Run[][]} */
  const lines = [[]];
  for (const run of runs) {
    run.text.split("\n").forEach((text, index) => {
      if (index) lines.push([]);
      lines[lines.length - 1].push({ ...run, text });
    });
  }
  if (!lines[lines.length - 1].some((run) => run.text)) lines.pop();
  return lines.map((line) => ({ ...style, runs: line }));
}

/**
 * The place of a paragraph in its list. `starts` has the first number of each list in its text box.
 * @type {(block: Element, starts: Map<Element, number>) => Partial<Paragraph>}
 */
export function listStyleOf(block, starts) {
  const item = block.closest("li");
  const list = item?.parentElement;
  if (!item || !list) return {};
  let level = 0;
  for (let outer = list.closest("li"); outer; outer = outer.parentElement?.closest("li") ?? null) {
    level += 1;
  }
  // On the level of the items, a paragraph without a number would start the count anew.
  if (paragraphsIn(item)[0] !== block) return { level: level + 1 };

  const size = lengthOf(block, "font-size");
  const colour = item.closest(".arranged") ? colourOf(getComputedStyle(item, "::marker").color)
    : undefined;
  if (!(list instanceof HTMLOListElement)) {
    return { level, bullet: { hanging: 0.85 * size, colour } };
  }
  const start = starts.get(list) ?? list.start + [...list.children].indexOf(item);
  starts.set(list, start);
  return { level, bullet: { hanging: 1.3 * size, start, colour } };
}

/** The speaker's notes, in the size and colour of PowerPoint's own. @param {Element} notes */
export function notesOf(notes) {
  const starts = new Map();
  // A diagram also has its messages as a list. The labels of its drawings would run together.
  for (const drawing of findAll(".mermaid > [aria-hidden]", notes)) drawing.remove();
  const paragraphs = paragraphsIn(notes).flatMap((block) => {
    if (block.matches("pre")) return linesOf(block);
    if (!block.matches("table")) return [{ ...paragraphOf(block), ...listStyleOf(block, starts) }];
    return findAll("tr", block).map((row) => {
      const text = [...row.cells].map((cell) => cell.textContent).join("\t");
      return { runs: [{ text, styles: [] }] };
    });
  });
  return paragraphs.filter(hasText).map((/** @type {Paragraph} */ paragraph) => ({
    ...paragraph,
    runs: paragraph.runs.map(({ text, styles, link }) => ({ text, styles, link })),
    leading: 0,
    before: 6,
    margin: paragraph.bullet ? 24 * ((paragraph.level ?? 0) + 1) : 0,
    bullet: paragraph.bullet && { ...paragraph.bullet, hanging: 24 },
  }));
}
