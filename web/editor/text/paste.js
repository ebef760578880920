/**
 * Turns what is pasted or dropped into content that fits a field.
 *
 * @import { Node } from "prosemirror-model"
 * @import { Format } from "./schema.js"
 */
import { DOMParser, Fragment, Slice } from "prosemirror-model";
import { removeControlCharacters } from "./escape.js";
import { parse, parseInline } from "./parse.js";
import { cleanHtml } from "./paste_html.js";
import { marks, nodes, schema } from "./schema.js";

/**
 * @param {DataTransfer} transfer
 * @returns {{ text: string, content: Fragment, files: File[], notices: Set<string> }}
 */
export function readTransfer(transfer) {
  const text = removeControlCharacters(transfer.getData("text/plain"));
  const html = transfer.getData("text/html");
  const cleaned = html ? cleanHtml(html) : undefined;
  const files = [...transfer.files];

  // Office adds a picture of the text, but file managers and browsers add the name of the picture.
  const isName = (/** @type {string} */ line) =>
    /^(https?|file|data|blob):\S+$/.test(line) || files.some(({ name }) => line.endsWith(name));
  const hasText = text.split("\n").some((line) => line.trim() && !isName(line.trim()));
  if (files.length > 0 && !hasText) {
    return { text: "", content: Fragment.empty, files, notices: new Set() };
  }
  if (!cleaned) return { text, content: parsePlainText(text), files: [], notices: new Set() };

  const code = text && readFromCodeEditor(transfer, cleaned.body, text);
  if (code) return { text, content: code, files: [], notices: new Set() };

  const { content } = DOMParser.fromSchema(schema).parse(cleaned.body);
  const blocks = content.content.filter((block) =>
    block.type !== nodes.paragraph || block.textContent.trim()
      || block.children.some(({ type }) => type === nodes.formula));
  const isPlain = blocks.every((block) => block.type === nodes.paragraph
    && block.children.every((child) => child.marks.length === 0 && child.type !== nodes.formula));
  // The plain text has the wrong letters for symbols.
  const hasSameLetters = cleaned.body.textContent?.replace(/\s/g, "") === text.replace(/\s/g, "");
  const hasList = hasSameLetters && /^\s*([-*•]|\d+\.)\s/m.test(text);
  const pasted = isPlain && hasList && text ? parsePlainText(text) : Fragment.from(blocks);
  return { text, content: pasted, files: cleaned.files, notices: cleaned.notices };
}

/**
 * Code editors copy one element in a fixed font, which keeps its spaces. VS Code also names the
 * language.
 *
 * @param {DataTransfer} transfer @param {HTMLElement} body @param {string} text
 */
function readFromCodeEditor(transfer, body, text) {
  const style = /** @type {HTMLElement?} */ (body.querySelector(":scope > div:only-child"))?.style;
  if (style?.whiteSpace !== "pre") return undefined;
  const mode = /"mode":"([\w+#-]+)"/.exec(transfer.getData("vscode-editor-data"))?.[1] ?? "";
  const isCode = mode || /mono|consolas|courier|menlo/i.test(style.fontFamily);
  if (!isCode || /^(markdown|mdx|plaintext|quarto|tsv)$/.test(mode)) return parsePlainText(text);

  const code = text.trimEnd();
  if (!code) return undefined;
  const language = mode.replace("shellscript", "bash").replace(/react$/, "");
  return Fragment.from(text.includes("\n")
    ? nodes.code_block.create({ language }, schema.text(code))
    : nodes.paragraph.create(null, schema.text(code, [marks.code.create()])));
}

/**
 * Reads cells that are separated by tabs as a table, and anything else as Markdown.
 *
 * @param {string} text
 */
export function parsePlainText(text) {
  const table = parseCells(text);
  if (table) return Fragment.from(table);

  // Markdown drops the spaces around a few words, but in the middle of a sentence they matter.
  const [, before = "", after = ""] = /^( *)[^\n]*?( *)$/.exec(text) ?? [];
  const blocks = parse(text, "block").doc.children.flatMap(replaceSource);
  if (blocks.length !== 1 || blocks[0].type !== nodes.paragraph) return Fragment.from(blocks);
  const content = [...createText(before), ...blocks[0].children, ...createText(after)];
  return Fragment.from(nodes.paragraph.create(null, content));
}

/**
 * Returns a slice whose first and last paragraphs merge with the text around the cursor.
 *
 * @param {Fragment} content
 */
export function toSlice(content) {
  const depth = (/** @type {Node | null} */ node) => (node?.type === nodes.paragraph ? 1 : 0);
  return new Slice(content, depth(content.firstChild), depth(content.lastChild));
}

/**
 * Turns blocks into one paragraph.
 *
 * @param {Fragment} content
 * @param {Node} separator
 */
export function flatten(content, separator) {
  /** @type {Node[]} */
  const pieces = [];
  content.descendants((node) => {
    if (node.isTextblock && node.childCount > 0 && pieces.length > 0) pieces.push(separator);
    if (node.type === nodes.hard_break || node.isInline && !node.isText) pieces.push(node);
    for (const [index, line] of node.text?.split("\n").entries() ?? []) {
      if (index > 0) pieces.push(separator);
      if (line) pieces.push(schema.text(line, node.marks));
    }
  });
  return Fragment.from(nodes.paragraph.create(null, pieces));
}

/**
 * Replaces the images that a field cannot show with their descriptions.
 *
 * @param {Fragment} content @param {Format} format @param {Set<string>} notices
 * @returns {Fragment}
 */
export function replaceImages(content, format, notices) {
  return Fragment.from(content.content.flatMap((node) => {
    if (node.isText) return [node];
    if (node.type !== nodes.image) return [node.copy(replaceImages(node.content, format, notices))];

    const { name, description } = node.attrs;
    if (/^https?:/i.test(name)) {
      notices.add("An image from the web became a link. To show it, save it and drop it here.");
      return [schema.text(description || "image", [marks.link.create({ href: name })])];
    }
    if (format === "block") return [node];
    notices.add("Titles and notes cannot have images.");
    return createText(description);
  }));
}

/** @param {string} text */
function parseCells(text) {
  /** @type {string[][]} */
  const rows = [[]];
  // Spreadsheets quote the cells that have a line break.
  const cells = /(?:"((?:[^"]|"")*\n(?:[^"]|"")*)"|([^\t\n]*))([\t\n])/g;
  for (const [, quoted, plain, end] of text.replace(/\n*$/, "\n").matchAll(cells)) {
    rows[rows.length - 1].push(quoted?.replaceAll('""', '"') ?? plain);
    if (end === "\n") rows.push([]);
  }
  rows.pop();

  // Tabs also indent lines, and follow the bullets of a list.
  const isGrid = rows[0].length > 1 && rows.every((row) => row.length === rows[0].length);
  const isList = rows.every(([first]) => /^\s*([^\p{L}\p{N}]|o|\w{1,2}[.)])?$/u.test(first));
  if (!isGrid || isList) return undefined;
  return nodes.table.create(null, rows.map((row) => nodes.table_row.create(null,
    row.map((cell) => nodes.table_cell.create(null, createParagraph(cell.trim()))))));
}

/**
 * Pasted text must not break the deck, so HTML and other unknown markup becomes ordinary text.
 *
 * @param {Node} node
 * @returns {Node[]}
 */
function replaceSource(node) {
  if (node.isText) {
    return [node.text?.startsWith("<") ? node.mark(marks.source.removeFromSet(node.marks)) : node];
  }
  if (node.type !== nodes.source_block) {
    return [node.copy(Fragment.from(node.children.flatMap(replaceSource)))];
  }

  const source = node.textContent;
  if (source.startsWith("[^")) return [node];
  if (/^[-*_ ]+$/.test(source)) return [];
  const heading = /^(.*)\n[-=]+$/.exec(source);
  if (!heading) return [createParagraph(source)];
  return [nodes.heading.create(null, parseInline(heading[1]).flatMap(replaceSource))];
}

/** @param {string} text */
function createParagraph(text) {
  const lineBreak = nodes.hard_break.create();
  const lines = text.split("\n").flatMap((line) => [lineBreak, ...createText(line)]);
  return nodes.paragraph.create(null, lines.slice(1));
}

/** @param {string} text */
function createText(text) {
  return text ? [schema.text(text)] : [];
}
