/**
 * Keeps sequence diagrams readable where they cannot scroll. A diagram is drawn in strips, of which
 * the first has the participants, so every page can begin with that one.
 */
import { find, findAll, make } from "../shared/make.js";
import { copySheet } from "./sheets.js";

/** A diagram continues on another sheet before it is drawn smaller. At 1, letters have 16 px. */
const SCALE_LEAST = 0.95;
/** The scale of a diagram that continues. */
const SCALE_CONTINUED = 1.15;
/** Before its width makes a diagram smaller than this, it gets the layout for narrow windows. */
const WIDE_SCALE_LEAST = 0.7;
/** The width of a text on upright paper, which a script cannot measure. */
const PAPER_WIDTH = 620;

/** Both layouts of each diagram. @type {(inside: Element) => HTMLElement[]} */
const layoutsIn = (inside) => findAll(".mermaid :is(.for-wide, .for-narrow)", inside);
/** @type {(layout: Element) => SVGSVGElement[]} */
const stripsOf = (layout) => findAll(":scope > svg", layout);
/** The width and the height in the units of the drawing. @param {Element} layout */
const widthOf = (layout) => find("svg", layout).viewBox.baseVal.width;
/** @param {SVGSVGElement[]} strips */
const heightOf = (strips) => strips.reduce((sum, { viewBox }) => sum + viewBox.baseVal.height, 0);

/**
 * Shows the narrow layout of diagrams that are too wide. Returns whether there are any.
 * @param {Element} inside
 */
export function narrowDiagrams(inside, widthMost = Infinity) {
  const tooWide = findAll(".mermaid .for-wide", inside).filter((wide) => wide.offsetWidth
    && Math.min(wide.parentElement.clientWidth, widthMost) < WIDE_SCALE_LEAST * widthOf(wide));
  for (const wide of tooWide) {
    wide.style.display = "none";
    find(".for-narrow", wide.parentElement).style.display = "block";
  }
  return tooWide.length > 0;
}

/** Continues long diagrams on copies of their arranged sheet. @param {HTMLElement} sheet */
export function continueDiagrams(sheet) {
  const diagrams = layoutsIn(sheet).map(splitDiagram);
  const count = Math.max(...diagrams.map((pages) => pages.length));
  let last = sheet;
  for (let page = 1; page < count; page += 1) {
    const next = copySheet(last);
    // Screen readers have had all messages on the first sheet.
    for (const list of findAll(".mermaid .unseen", next)) list.remove();
    layoutsIn(next).forEach((layout, index) => {
      const rows = diagrams[index][page];
      if (rows) layout.replaceChildren(stripsOf(layout)[0], ...rows);
    });
    last.after(next);
    last = next;
  }
}

/** Lets the browser break diagrams between pages, as tables with a header. */
export function flowDiagrams(/** @type {Element} */ inside) {
  narrowDiagrams(inside, PAPER_WIDTH);
  for (const layout of layoutsIn(inside)) {
    const [participants, ...rows] = stripsOf(layout);
    const [header, ...groups] = [[participants], ...groupRows(rows)].map((strips) =>
      make("div", {}, ...strips));
    for (const group of [header, ...groups]) group.style.breakInside = "avoid";
    header.style.display = "table-header-group";
    const table = make("div", {}, header, make("div", {}, ...groups));
    table.style.cssText = "display:table;width:100%";
    layout.replaceChildren(table);
    layout.style.width = `min(100%, ${widthOf(layout)}px)`;
  }
}

/**
 * Enlarges a diagram that its height has made too small, and leaves it the rows that fit into the
 * same height. Returns the rows of each page, or nothing if it stays as it is.
 * @param {HTMLElement} layout
 */
function splitDiagram(layout) {
  const { offsetWidth, offsetHeight: room, parentElement } = layout;
  const [participants, ...rows] = stripsOf(layout);
  const [width, above] = [widthOf(layout), heightOf([participants])];
  if (!room || offsetWidth >= SCALE_LEAST * width) return [];

  const groups = groupRows(rows);
  const highest = above + Math.max(0, ...groups.map(heightOf));
  const widest = Number(parentElement?.clientWidth);
  const scale = Math.min(SCALE_CONTINUED, widest / width, room / highest);
  // Slightly larger letters are not worth another page.
  if (scale * width < 1.1 * offsetWidth) return [];

  // The lowest pages that are no more in number are filled evenly.
  let height = room / scale - above;
  const count = fillPages(groups, height).length;
  while (height > 0 && fillPages(groups, height - 10).length === count) height -= 10;
  const pages = fillPages(groups, height);

  Object.assign(layout.style, { width: `${scale * width}px`, height: `${room}px` });
  layout.replaceChildren(participants, ...pages[0]);
  return pages;
}

/** Keeps the top and the bottom of a frame with a row in it. @param {SVGSVGElement[]} rows */
function groupRows(rows) {
  /** @type {SVGSVGElement[][]} */
  const groups = [];
  rows.forEach((row, index) => {
    const isJoined = index && (find(".keyword", rows[index - 1]) || !find("text, .shaft", row));
    if (isJoined) groups[groups.length - 1].push(row);
    else groups.push([row]);
  });
  return groups;
}

/** @type {(groups: SVGSVGElement[][], height: number) => SVGSVGElement[][]} */
function fillPages(groups, height) {
  /** @type {SVGSVGElement[][]} */
  const pages = [];
  for (const group of groups) {
    const page = pages[pages.length - 1];
    if (page && heightOf(page) + heightOf(group) <= height) page.push(...group);
    else pages.push([...group]);
  }
  return pages;
}
