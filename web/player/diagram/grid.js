/**
 * Updates a grid of lists from a moment of a run. crates/core/draw/src/diagram/grid/ draws
 * it, and crates/core/scene/src/diagram/grid/ reads the same rows.
 *
 * The number of cells is fixed, and longer lists scroll through them. A position counts the cells
 * from 0; an index counts the entries of a list from 1.
 *
 * @import { World } from "../types.js"
 * @import { Cell, Entries, Grid, Row, Settings } from "./grid/rows.js"
 * @import { StartDiagram } from "./types.js"
 *
 * @typedef {object} View what all rows of a frame have in common
 * @property {number} firstIndex the index of the first cell
 * @property {boolean} isAnimated whether new entries are shown arriving
 * @property {World} [before] the world at the start of the current beat, if a story is told
 * @property {Row[]} blamedRows the rows whose disagreement breaks a claim
 * @property {number} conflictIndex the index at which they disagree, or 0
 */
import { clearLostEntries, drawLostEntries } from "./grid/lost_entries.js";
import {
  describeRow, findConflict, findFirstIndex, readColumn, readEntries, readRows,
} from "./grid/rows.js";
import { fitLabels, selectAll, setVisible, updateAttribute, writeBox } from "./grid/svg.js";

/** @type {Cell} */
const VACANT = { kind: "vacant", text: "" };
/** The longest step of a run that counts as playing, not as a jump, in milliseconds. */
const STEP_MS_MAX = 500;

Object.assign(globalThis, { startDiagram });

/** @type {StartDiagram} */
function startDiagram(scene, tools) {
  /** @type {unknown[]} */
  let previousInputs = [];
  let previousTime = 0;
  let previousFirstIndex = 1;

  return ({ group, moment: { world }, now, knower, before, differing = [] }) => {
    const isPlaying = now > previousTime && now - previousTime <= STEP_MS_MAX;
    previousTime = now;

    const inputs = [group, world, knower, before, differing.length];
    if (inputs.every((input, nth) => input === previousInputs[nth])) return;
    previousInputs = inputs;

    const grid = { scene, tools, settings: /** @type {Settings} */ (scene.diagram) };
    const rows = readRows(grid, world, knower);
    const headings = selectAll(group, ".index");
    const firstIndex = findFirstIndex(rows, headings.length);
    drawHeadings(group, headings, firstIndex);

    // When the lists scroll by one cell, every text changes, but nothing has arrived there.
    const isAnimated = isPlaying && firstIndex === previousFirstIndex;
    previousFirstIndex = firstIndex;

    const blamedRows = rows.filter(({ actor }) => differing.includes(actor));
    const conflictIndex = findConflict(blamedRows);
    const view = { firstIndex, isAnimated, before, blamedRows, conflictIndex };
    const changedBoxes = selectAll(group, ".grid-row")
      .flatMap((rowGroup, nth) => drawRow(grid, rowGroup, rows[nth], view));
    fitLabels(changedBoxes);
  };
}

/** @type {(group: Element, headings: Element[], firstIndex: number) => void} */
function drawHeadings(group, headings, firstIndex) {
  const [head] = selectAll(group, ".grid-head");
  const prefix = head.getAttribute("data-prefix");
  headings.forEach((heading, position) => {
    const index = firstIndex + position;
    heading.textContent = isSummaryCell(position, firstIndex) ? "…" : `${prefix}${index}`;
  });
}

/**
 * Draws a row, and returns the boxes whose text has changed.
 * @type {(grid: Grid, rowGroup: Element, row: Row, view: View) => Element[]}
 */
function drawRow(grid, rowGroup, row, view) {
  const { actor, state, isKnown, entries } = row;
  rowGroup.classList.toggle("dead", isKnown && !state.alive);
  rowGroup.classList.toggle("unknown", !isKnown);
  updateAttribute(rowGroup, "aria-label", describeRow(grid, row));

  clearLostEntries(rowGroup);
  const changedBoxes = [];
  for (const [column, box] of selectAll(rowGroup, ".column").entries()) {
    const { text, fill } = readColumn(grid, row, column);
    if (writeBox(box, text, fill)) changedBoxes.push(box);
  }
  const cellBoxes = selectAll(rowGroup, ".entry");
  for (const [position, box] of cellBoxes.entries()) {
    const cell = cellAt(entries, position, view.firstIndex);
    if (drawCell(box, cell, view.isAnimated)) changedBoxes.push(box);
    drawPointers(box, row, position, view.firstIndex);
  }

  const earlierEntries = view.before && state.alive ? readEntries(grid, view.before, actor) : [];
  drawLostEntries(rowGroup, entries, earlierEntries, view.firstIndex);

  const isBlamed = view.blamedRows.includes(row);
  for (const [position, box] of cellBoxes.entries()) {
    box.classList.toggle("blamed", isBlamed && view.firstIndex + position === view.conflictIndex);
  }
  return changedBoxes;
}

/**
 * Once the lists have scrolled, the first cell counts the entries that are hidden.
 * @type {(position: number, firstIndex: number) => boolean}
 */
const isSummaryCell = (position, firstIndex) => position === 0 && firstIndex > 1;

/** @type {(entries: Entries, position: number, firstIndex: number) => Cell} */
function cellAt(entries, position, firstIndex) {
  if (isSummaryCell(position, firstIndex)) {
    const nHidden = Math.min(entries.length, firstIndex);
    return { kind: "earlier", text: nHidden ? `+${nHidden}` : "" };
  }
  return entries[firstIndex + position - 1] ?? VACANT;
}

/**
 * Draws a cell, and returns whether its text has changed.
 * @type {(box: Element, cell: Cell, isAnimated: boolean) => boolean}
 */
function drawCell(box, { kind, text, lines, fill }, isAnimated) {
  const [mainLine, detailLine] = lines ?? [text, ""];
  const detail = box.querySelector(".detail");
  const hasChanged = writeBox(box, detail ? mainLine : text, fill);
  if (detail && detail.textContent !== detailLine) detail.textContent = detailLine;

  if (hasChanged || !box.classList.contains(kind)) {
    const isArriving = isAnimated && hasChanged && text;
    box.setAttribute("class", `entry ${kind}${isArriving ? " arriving" : ""}`);
  }
  return hasChanged;
}

/**
 * Each cell has a mark for every pointer. Shows those that point at it.
 * @type {(box: Element, row: Row, position: number, firstIndex: number) => void}
 */
function drawPointers(box, { pointedAt }, position, firstIndex) {
  const isSummary = isSummaryCell(position, firstIndex);
  selectAll(box, ".pointer").forEach((mark, pointer) => {
    setVisible(mark, !isSummary && pointedAt[pointer].includes(firstIndex + position));
  });
}
