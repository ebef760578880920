/**
 * Turns the markers of columns into nested nodes, and back. The rules are those of
 * `crates/core/markup/src/caption/blocks.rs`.
 *
 * @import { Node } from "prosemirror-model"
 * @import { ParsedBlock } from "./parse.js"
 */
import { nodes } from "./schema.js";
import { COLUMN_MARKER } from "./tokenize.js";

/**
 * Matches columns in the letters of `classify`: Pandoc's, two with a single marker between them, or
 * several that each begin with one.
 */
const COLUMNS = /W(Cb*x){2,}x|(?<=^|e|xx)[box]*c[box]*(e|$)|(c[box]*){2,}(e|$)/g;

/**
 * Returns the children of the document, and its blocks with each run of markers as one of them.
 *
 * @param {ParsedBlock[]} flat
 */
export function nestColumns(flat) {
  const kinds = flat.map(classify).join("");
  /** @type {Node[]} */
  const content = [];
  /** @type {ParsedBlock[]} */
  const blocks = [];
  let done = 0;
  const copyUpTo = (/** @type {number} */ end) => {
    blocks.push(...flat.slice(done, end));
    content.push(...flat.slice(done, end).map(({ node }) => node));
  };

  for (const { 0: match, index } of kinds.matchAll(COLUMNS)) {
    copyUpTo(index);
    done = index + match.length;
    content.push(buildColumns(flat.slice(index, done), match, blocks));
  }
  copyUpTo(flat.length);
  return { content, blocks };
}

/**
 * Returns the blocks of a document in the order in which they are written, with markers in the
 * place of columns.
 *
 * @param {Node} doc
 * @param {(node: Node) => boolean} isWritten
 */
export function flattenColumns(doc, isWritten) {
  const children = doc.children.filter((node) => node.type === nodes.columns || isWritten(node));
  return children.flatMap((node, index) => {
    if (node.type !== nodes.columns) return [node];
    const { markers } = node.attrs;
    const isAsParsed = markers?.length === node.childCount + 1;
    const follows = index > 0 && children[index - 1].type !== nodes.columns;

    const parts = node.children.flatMap((column, nth) => {
      const width = column.attrs.width ? ` ${column.attrs.width}%` : "";
      const usual = `::${nth === 0 ? "left" : "right"}${width}::`;
      // Without its marker, the first column would take in the text above it.
      const marker = isAsParsed && (markers[nth] || !follows) ? markers[nth] : usual;
      return [createMarker(marker), ...column.children];
    });
    const end = (isAsParsed && markers.at(-1)) || (children[index + 1] ? "::bottom::" : "");
    return [...parts, createMarker(end)];
  });
}

/**
 * Returns `c` for the start of a column, `e` for `::bottom::`, and `b` for an ordinary block.
 * Pandoc's lines are `W` around columns, `C` for a column, `o` for another block, and `x` for an
 * end.
 *
 * @param {ParsedBlock} block
 */
function classify({ node, source }) {
  const line = node.type === nodes.source_block ? source.trim() : "";
  if (COLUMN_MARKER.test(line)) return line === "::bottom::" ? "e" : "c";
  if (!line.startsWith(":::")) return "b";
  if (/^[: ]+$/.test(line)) return "x";
  const words = line.toLowerCase().replace(/"[^"]*"|'[^']*'/g, "").match(/[^: {}]+/g) ?? [""];
  const hasClass = (/** @type {string} */ name) => words[0] === name || words.includes(`.${name}`);
  if (hasClass("columns")) return "W";
  return hasClass("column") ? "C" : "o";
}

/**
 * @param {ParsedBlock[]} parts
 * @param {string} kinds A letter for each of them.
 * @param {ParsedBlock[]} blocks Receives the blocks and markers.
 */
function buildColumns(parts, kinds, blocks) {
  const pattern = kinds[0] === "W" ? /([Wx]C|xx$)/ : /(c|e)/;
  const hasFirstMarker = kinds[0] === "W" || kinds.split("c").length > 2;
  const markers = hasFirstMarker ? [] : [""];
  /** @type {Node[]} */
  const columns = [];
  let done = 0;

  // The runs of blocks and of markers alternate.
  for (const [nth, run] of kinds.split(pattern).entries()) {
    const own = parts.slice(done, (done += run.length));
    if (nth % 2 === 1) {
      const source = own.map((part, index) => (index ? part.gap : "") + part.source).join("");
      markers.push(source);
      blocks.push({ node: createMarker(source), source, gap: own[0].gap });
    } else if (markers.length > 0 && !(done === parts.length && /(e|xx)$/.test(kinds) && !run)) {
      const percent = Number(/(\d+)(\.\d+)?%/.exec(markers[markers.length - 1])?.[1] ?? 0);
      const content = own.length > 0 ? own.map(({ node }) => node) : nodes.paragraph.create();
      columns.push(nodes.column.create({ width: percent < 100 ? percent : 0 }, content));
      blocks.push(...own);
    }
  }
  if (markers.length === columns.length) markers.push("");
  return nodes.columns.create({ markers }, columns);
}

/** @param {string} marker */
function createMarker(marker) {
  return nodes.column_marker.create({ marker });
}
