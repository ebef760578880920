/**
 * Turns a document into Markdown. Blocks that have not changed keep their source, byte for byte.
 *
 * Empty paragraphs and list items are left out: they only exist while somebody is typing, and an
 * empty `-` below a line would make that line a heading.
 *
 * @import { Node } from "prosemirror-model"
 * @import { ParsedBlock, ParsedText } from "./parse.js"
 */
import { escapeLineStart } from "./escape.js";
import { isList, nodes } from "./schema.js";
import { createFence, serializeInline } from "./serialize_inline.js";

/** @type {Record<string, string>} */
const COLUMN_RULES = { "": "---", left: ":--", center: ":-:", right: "--:" };

/**
 * @param {Node} doc
 * @param {ParsedText} [original] The text from which the document was made.
 */
export function serialize(doc, original) {
  if (original?.doc.eq(doc)) return original.text;
  if (doc.type === nodes.line) return serializeInline(doc.child(0), "<br>");

  const blocks = original?.blocks ?? [];
  let output = "";
  /** @type {{ node: Node, index: number } | undefined} */
  let previous;
  for (const node of doc.children) {
    const index = findUnchanged(blocks, node, (previous?.index ?? -1) + 1);
    const markdown = index < 0 ? writeBlock(node) : blocks[index].source;
    if (!markdown) continue;

    const keepsGap = previous ? index > 0 && previous.index === index - 1 : index === 0;
    if (keepsGap) output += blocks[index].gap;
    // An empty line would make one loose list of two tight ones.
    else if (previous) output += isList(node) && previous.node.sameMarkup(node) ? "\n" : "\n\n";
    output += markdown;
    previous = { node, index };
  }

  const keepsTail = blocks.length > 0 && previous?.index === blocks.length - 1;
  return keepsTail ? output + original?.tail : output;
}

/**
 * Returns the index of the block whose source can stand for `node`, or -1. Nodes are compared by
 * value, so that a change which is undone leaves no trace.
 *
 * @param {ParsedBlock[]} blocks @param {Node} node @param {number} expected
 */
function findUnchanged(blocks, node, expected) {
  const index = blocks[expected]?.node.eq(node)
    ? expected
    : blocks.findIndex((block) => block.node.eq(node));

  // Code without a closing fence would swallow a block that is added after it.
  const isUnclosed = node.type === nodes.code_block
    && !/\n\s*(```|~~~)[`~\s]*$/.test(blocks[index]?.source ?? "");
  return isUnclosed ? -1 : index;
}

/**
 * @param {Node} node
 * @returns {string}
 */
function writeBlock(node) {
  switch (node.type) {
    case nodes.paragraph: {
      const lines = serializeInline(node, "\n").split("\n");
      return lines.map((line) => escapeLineStart(line.trim())).join("\n");
    }
    case nodes.bullet_list:
    case nodes.ordered_list:
      return writeList(node);
    case nodes.blockquote: {
      const text = node.children.map(writeBlock).filter(Boolean).join("\n\n");
      return text && text.split("\n").map((line) => (line ? `> ${line}` : ">")).join("\n");
    }
    case nodes.code_block: {
      const fence = createFence(node.textContent, 3);
      return `${fence}${node.attrs.language}\n${node.textContent}\n${fence}`;
    }
    case nodes.table:
      return writeTable(node);
    case nodes.column_break:
      return node.attrs.marker;
    default:
      return node.textContent;
  }
}

/** @param {Node} list */
function writeList(list) {
  const { isLoose, start } = list.attrs;
  const items = list.children.map((item) => writeItem(item, isLoose)).filter(Boolean);
  return items.map((item, index) => {
    const marker = list.type === nodes.ordered_list ? `${start + index}. ` : "- ";
    return marker + item.replace(/\n(?=.)/g, `\n${" ".repeat(marker.length)}`);
  }).join(isLoose ? "\n\n" : "\n");
}

/** @param {Node} item @param {boolean} isLoose */
function writeItem(item, isLoose) {
  let output = "";
  for (const child of item.children) {
    const markdown = writeBlock(child);
    // These blocks would continue the line above them.
    const needsGap = child.type === nodes.paragraph || (child.attrs.start ?? 1) !== 1;
    if (markdown && output) output += isLoose || needsGap ? "\n\n" : "\n";
    output += markdown;
  }
  return output;
}

/** @param {Node} table */
function writeTable(table) {
  const rows = table.children.map((row) =>
    row.children.map((cell) => serializeInline(cell.child(0), "<br>").replaceAll("|", "\\|")));
  rows.splice(1, 0, table.child(0).children.map((cell) => COLUMN_RULES[cell.attrs.align] ?? "---"));
  return rows.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}
