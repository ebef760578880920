/**
 * Turns the registers of actors into the rows of a grid. It knows nothing of the page.
 *
 * An index counts the entries of a list from 1, as the headings of the grid do.
 *
 * @import { Actor, Held, Scene, World } from "../../types.js"
 * @import { Tools } from "../types.js"
 *
 * @typedef {object} Settings registers are given by their indices in the role
 * @property {number} role
 * @property {number} list
 * @property {number | null} field the position in a record of the field that colours it
 * @property {[register: number, name: string] | null} solid says which entries are final: it holds
 *   their number, or a list of the values that replace them. Without it, all are final
 * @property {number[]} columns
 * @property {number | null} coloured the column that has the colours of the entries
 * @property {[register: number, name: string][]} pointers
 * @property {string} title
 * @property {string | null} numberName that of the first field, if entries may be pairs
 * @property {string[]} fills the colours of the numbers from 1 on
 *
 * @typedef {{ scene: Scene, settings: Settings, tools: Tools }} Grid
 *
 * @typedef {object} Cell
 * @property {"final" | "provisional" | "vacant" | "earlier"} kind
 * @property {string} text
 * @property {[main: string, detail: string]} [lines] the text for a cell that has two lines
 * @property {string} [fill]
 *
 * @typedef {(Cell | undefined)[]} Entries a list, which may have holes
 *
 * @typedef {object} Row
 * @property {Actor} actor
 * @property {Held} state
 * @property {boolean} isKnown false while the grid shows only what another actor knows
 * @property {Entries} entries
 * @property {number[][]} pointedAt for each pointer, the indices at which it points
 */

/** What the grid shows for `none`. */
const DASH = "–";
/** Marks the parts of a text that cannot be computed. */
const MISSING_MARK = "\0";

/**
 * Reads one row for each actor of the grid's role.
 * @param {Grid} grid
 * @param {World} world
 * @param {Actor} [knower] the actor whose view is shown, if the others are hidden
 * @returns {Row[]}
 */
export function readRows(grid, world, knower) {
  const { scene, settings } = grid;
  const actors = scene.actors.filter(({ role }) => role === settings.role);
  const knownActors = actors.filter((actor) => !knower || actor === knower);

  return actors.map((actor) => {
    const isKnown = knownActors.includes(actor);
    const entries = isKnown ? readEntries(grid, world, actor) : [];
    const pointedAt = settings.pointers
      .map(([register]) => readPointer(grid, world, knownActors, register, actor));
    return { actor, state: world.actors[actor.id], isKnown, entries, pointedAt };
  });
}

/** @type {(grid: Grid, world: World, actor: Actor) => Entries} */
export function readEntries(grid, world, actor) {
  const { list, solid } = grid.settings;
  const state = world.actors[actor.id];
  const values = readList(actor, state, list);

  let nFinal = Infinity;
  let replacements = [];
  if (solid) {
    const [register] = solid;
    const value = state.registers[register];
    nFinal = typeof value === "number" ? value : 0;
    replacements = readList(actor, state, register);
  }

  const length = Math.max(values.length, replacements.length);
  return Array.from({ length }, (_, offset) => {
    const kind = offset < nFinal ? "final" : "provisional";
    return toCell(grid, replacements[offset], "final") ?? toCell(grid, values[offset], kind);
  });
}

/**
 * Reads one of the registers that are shown beside the list.
 * @type {(grid: Grid, row: Row, column: number) => { text: string, fill?: string }}
 */
export function readColumn(grid, row, column) {
  if (!row.isKnown) return { text: "" };

  const { settings, tools } = grid;
  const register = settings.columns[column];
  const value = row.state.registers[register];
  const text = formatRegister(grid, row, register);
  const isColoured = column === settings.coloured && typeof value === "number";
  const fill = isColoured ? fillOfNumber(settings, value) : tools.palette.fillOfText(text);
  return { text, fill };
}

/**
 * Returns the index of the first cell. Long lists scroll, so that their end stays visible.
 * @type {(rows: Row[], nCells: number) => number}
 */
export function findFirstIndex(rows, nCells) {
  const longest = Math.max(...rows.map(({ entries }) => entries.length));
  const pointedAt = rows.flatMap((row) => row.pointedAt.flat());

  // A pointer past the end gets a vacant cell, if there is one to spare.
  const hasExtraCell = nCells > 2 && pointedAt.some((index) => index > longest);
  const lastIndex = hasExtraCell ? longest + 1 : longest;
  return 1 + Math.max(0, lastIndex - nCells);
}

/**
 * Returns the first index at which the first two rows have different entries, or 0.
 * @param {Row[]} rows
 */
export function findConflict([row, otherRow]) {
  if (!otherRow) return 0;
  return 1 + row.entries.findIndex((entry, offset) => {
    const otherEntry = otherRow.entries[offset];
    return entry && otherEntry && entry.text !== otherEntry.text;
  });
}

/**
 * Returns what screen readers say about a row, with all its entries.
 * @type {(grid: Grid, row: Row) => string}
 */
export function describeRow({ settings, tools }, { actor, state, isKnown, entries, pointedAt }) {
  if (!isKnown) return actor.short;

  const list = entries.map((entry) => entry?.text ?? DASH).join(", ");
  const phrases = [`${actor.short}, ${settings.title} ${list || DASH}`];
  if (settings.solid) {
    const [register, name] = settings.solid;
    phrases.push(`${name} ${tools.show(state.registers[register])}`);
  }
  settings.pointers.forEach(([, name], pointer) => {
    for (const index of pointedAt[pointer]) phrases.push(`${name} ${index}`);
  });
  return phrases.join("; ");
}

/** @type {(actor: Actor, state: Held, register: number) => any[]} */
function readList(actor, { alive, registers }, register) {
  const value = registers[register];
  if (!Array.isArray(value)) return [];

  // A run resets registers at the restart, but what is not durable is gone with the crash.
  return alive || actor.registers[register].durable ? value : [];
}

/**
 * Returns the indices at which a register points in the row of an actor. A table points into the
 * rows of others, and a number into that of its holder.
 * @type {(grid: Grid, world: World, known: Actor[], register: number, actor: Actor) => number[]}
 */
function readPointer({ settings }, world, known, register, actor) {
  /** @type {(holder: Actor, index: number) => any} */
  const read = (holder, index) => world.actors[holder.id].registers[index];
  const holders = known.filter((holder) => world.actors[holder.id].alive &&
    [read(holder, register)].flat().some((index) => index !== null));

  // The pointers of two leaders would look alike, so only those of the highest term are shown.
  /** @param {Actor} holder */
  const termOf = (holder) => Number(read(holder, settings.columns[settings.coloured ?? -1])) || 0;
  const highestTerm = Math.max(...holders.map(termOf));

  const indices = new Set();
  for (const holder of holders) {
    const value = read(holder, register);
    const isTable = Array.isArray(value);
    if (isTable && termOf(holder) < highestTerm) continue;
    if (isTable && holder !== actor) indices.add(value[actor.number - 1]);
    if (!isTable && holder === actor) indices.add(value);
  }
  return [...indices].filter((index) => index > 0).sort((a, b) => a - b);
}

/** @type {(grid: Grid, value: any, kind: Cell["kind"]) => Cell | undefined} */
function toCell(grid, value, kind) {
  if (value === undefined || value === null) return undefined;

  const fill = fillOfEntry(grid, value);
  return { kind, text: formatValue(grid.tools, value), lines: formatPair(grid, value), fill };
}

/** @type {(grid: Grid, value: any) => string | undefined} */
function fillOfEntry({ settings, tools }, value) {
  const { field } = settings;
  const hasField = value.isRecord && field !== null && field < value.length;
  const key = hasField ? value[field] : value;

  const textFill = tools.palette.fillOfText(formatValue(tools, key));
  const number = key?.number ?? key;
  return typeof number === "number" ? fillOfNumber(settings, number) : textFill;
}

/** @type {(settings: Settings, number: number) => string | undefined} */
const fillOfNumber = ({ fills }, number) => fills[(number - 1) % fills.length];

/**
 * Writes a pair such as 1:y in two lines: "y" and "term 1".
 * @type {(grid: Grid, value: any) => Cell["lines"]}
 */
function formatPair({ settings, tools }, value) {
  if (!value.isRecord || !settings.numberName) return undefined;

  const [number, content] = value;
  if (typeof number !== "number") return undefined;
  return [formatValue(tools, content), `${settings.numberName} ${number}`];
}

/**
 * Writes a register with the protocol's own text for it, if there is one.
 * @type {(grid: Grid, row: Row, register: number) => string}
 */
function formatRegister({ scene, tools }, { actor, state: { registers } }, register) {
  const template = actor.registers[register].shown?.value ?? [];
  if (!template.length) return formatValue(tools, registers[register]);

  const text = tools.text(template, { scene, me: actor, registers, locals: [] }, MISSING_MARK);
  return text.includes(MISSING_MARK) ? DASH : replaceNone(text);
}

/** @type {(tools: Tools, value: any) => string} */
const formatValue = ({ show }, value) => value?.short ?? replaceNone(show(value));

/** @param {string} text */
const replaceNone = (text) =>
  text.split(", ").map((part) => (part === "none" ? DASH : part)).join(", ");
