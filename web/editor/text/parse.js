/**
 * Turns Markdown into a document, and records the source of each top-level block.
 *
 * @import { Token } from "markdown-it"
 * @import { Attrs, Mark, Node, NodeType } from "prosemirror-model"
 * @import { Format } from "./schema.js"
 */
import { nestColumns } from "./columns.js";
import { parseImageOptions, parseWidth } from "./options.js";
import { marks, nodes, schema } from "./schema.js";
import { tokenizeBlocks, tokenizeInline } from "./tokenize.js";

/**
 * @typedef {object} ParsedBlock
 * @property {Node} node
 * @property {string} source
 * @property {string} gap The text between the previous block and this one.
 *
 * @typedef {object} ParsedText
 * @property {string} text
 * @property {Node} doc
 * @property {ParsedBlock[]} blocks Columns are not among them, but their markers and blocks are.
 * @property {string} tail The text after the last block.
 */

const LITERAL_SIGN = /^ *(([-*+]|\d+[.)]) +)?(>=|>[$€£¥.−-]?\d|>>> |# of )|^ *\+ [$€£¥.−-]?\d/m;
const COMPARISONS = /^(> [$€£¥.−-]?(?!\d+[.)] )\d.*\s*)+$|^ *([-*+]|\d+[.)]) +> [$€£¥.−-]?\d/;
const WINDOWS_PATH = /(\b[A-Z]:|(?<!\\)\\[A-Za-z]{2,})\\[.*_]|(?<!\S)\\\\\w{2,}\\[\w*]/;
const INDENTED_LIKE_CODE = /[:{([)] *\n {2}|\n( {4}|\t)/;
const DATE_AT_START = /^ *(([-*+]|\d+[.)]) +)?(?!1\. 1\. \D)\d\d?\. \d\d?\.(\s|$)/m;
const IMAGE_WITH_SPACE =
  /(?<![\\`])!\[[^\]\n]*\]\([^<"\s)]+ [^"\n]*\.(avif|gif|jpe?g|png|svg|webp)/i;
const FORMULA_LIKE_LINK = /\]\(\w+\)[\p{L}\p{N}]|[\p{L}\p{N}]\[[^\]]*\]\(\w+\)/u;
const MONTH = /^(jan|feb|mär|march|apr|ma[iy]\b|ju[nl]|aug|sep|o[ck]t|nov|dez|decem)/i;

/** The mark of each HTML tag that Synod allows, except for `<span>`. */
const TAG_MARKS = new Map([
  ["b", marks.strong], ["strong", marks.strong], ["i", marks.em], ["em", marks.em],
  ["s", marks.s], ["del", marks.s], ["u", marks.u], ["sub", marks.sub], ["sup", marks.sup],
  ["mark", marks.mark], ["small", marks.small],
]);

/**
 * @param {string} text
 * @param {Format} format
 * @returns {ParsedText}
 */
export function parse(text, format) {
  if (format === "line") {
    const paragraph = nodes.paragraph.create(null, parseInline(text.replace(/\r?\n/g, " ")));
    return { text, doc: nodes.line.create(null, paragraph), blocks: [], tail: "" };
  }

  const lineStarts = [0, ...[...text.matchAll(/\r\n?|\n/g)].map((m) => m.index + m[0].length)];
  /** @type {ParsedBlock[]} */
  const flat = [];
  let done = 0;
  const hasProsAndCons = /^[+=] /m.test(text) && /^[-–—−] /m.test(text);
  const mayHaveFootnote = text.match(/^\* /gm)?.length === 1;
  for (const tokens of splitTopLevel(tokenizeBlocks(text))) {
    const [first, end] = tokens[0].map ?? [0, 0];
    const start = lineStarts[first];
    const source = text.slice(start, lineStarts[end]).replace(/[\r\n]\s*$/, "");
    const isTyped = isShownAsTyped(source, tokens) || (hasProsAndCons && /^[-+] /m.test(source))
      || (mayHaveFootnote && /^\* /m.test(source));
    const node = (isTyped ? undefined : buildBlock(tokens))
      ?? nodes.source_block.create(null, createText(source.replace(/\r\n?/g, "\n")));

    flat.push({ node, source, gap: text.slice(done, start) });
    done = start + source.length;
  }

  const { content, blocks } = nestColumns(flat);
  if (content.length === 0) content.push(nodes.paragraph.create());
  return { text, doc: nodes.doc.create(null, content), blocks, tail: text.slice(done) };
}

/** @param {string} text */
export function parseInline(text) {
  return buildInline(tokenizeInline(text));
}

/**
 * Whether a slide keeps a sign, a number or a file name of this block that Markdown would not; see
 * `crates/core/markup/src/markdown/as_typed.rs`. Rich text would lose it when it is saved.
 *
 * @param {string} source @param {Token[]} tokens
 */
function isShownAsTyped(source, tokens) {
  if (tokens[0].type === "fence") return false;
  const patterns = [
    LITERAL_SIGN, COMPARISONS, WINDOWS_PATH, DATE_AT_START, IMAGE_WITH_SPACE, FORMULA_LIKE_LINK,
  ];
  if (tokens[0].type === "paragraph_open") patterns.push(INDENTED_LIKE_CODE);
  return patterns.some((pattern) => pattern.test(source))
    || hasOwnNumbers(tokens) || hasOwnNesting(source, tokens) || hasOwnCells(source, tokens);
}

/**
 * Whether a table has a bar that ends no cell, or a line that is no row.
 * @param {string} source @param {Token[]} tokens
 */
function hasOwnCells(source, tokens) {
  if (tokens[0].type !== "table_open") return false;
  const nColumns = tokens.filter(({ type }) => type === "th_open").length;
  return source.split("\n").some((line) => !/(?<!\\)\|/.test(line)
    || line.trim().replace(/^\||\|$/g, "").split(/(?<!\\)\|/).length > nColumns);
}

/**
 * Whether an item is indented enough to be nested on a slide, but not in Markdown.
 * @param {string} source @param {Token[]} tokens
 */
function hasOwnNesting(source, tokens) {
  const lines = source.split(/\r\n?|\n/);
  const first = tokens[0].map?.[0] ?? 0;
  let above = { level: 1, column: 0 };
  return tokens.some(({ type, level, map }) => {
    if (type !== "list_item_open" || !map) return false;
    const column = (lines[map[0] - first] ?? "").search(/[^ ]|$/);
    const isFlattened = column >= above.column + 2 && level <= above.level;
    above = { level, column };
    return isFlattened;
  });
}

/** Whether a list would get other numbers if its items were counted. @param {Token[]} tokens */
function hasOwnNumbers(tokens) {
  /** The number of the last item at each level. @type {Map<number, number>} */
  const lastNumbers = new Map();
  return tokens.some(({ type, level, info }, index) => {
    if (type === "ordered_list_open") lastNumbers.delete(level + 1);
    if (type !== "list_item_open" || !info) return false;

    const [number, last] = [Number(info), lastNumbers.get(level)];
    lastNumbers.set(level, number);
    const isAutomatic = number === last && number <= 1 && !MONTH.test(tokens[index + 2]?.content);
    return last !== undefined && number !== last + 1 && !isAutomatic;
  });
}

/** @param {Token[]} tokens */
function splitTopLevel(tokens) {
  /** @type {Token[][]} */
  const groups = [];
  for (const token of tokens) {
    if (token.level === 0 && token.nesting >= 0) groups.push([]);
    groups[groups.length - 1].push(token);
  }
  return groups;
}

/**
 * Builds a top-level block. Returns `undefined` if the schema cannot express a part of it.
 *
 * @param {Token[]} tokens
 */
function buildBlock(tokens) {
  /** @type {{ type: NodeType, attrs: Attrs, content: Node[] }[]} */
  const stack = [{ type: nodes.doc, attrs: {}, content: [] }];

  for (const token of tokens) {
    const top = stack[stack.length - 1];
    const name = token.type.replace(/_(open|close)$/, "");
    if (name === "thead" || name === "tbody") continue;

    if (token.nesting > 0) {
      const type = { tr: nodes.table_row, th: nodes.table_cell, td: nodes.table_cell }[name]
        ?? nodes[name];
      // A line of `=` or `-` below a text is an error in a deck.
      if (!type || (type === nodes.heading && token.markup[0] !== "#")) return undefined;
      // markdown-it hides the paragraphs of tight lists.
      if (name === "paragraph" && top.type === nodes.list_item && !token.hidden) {
        Object.assign(stack[stack.length - 2].attrs, { isLoose: true });
      }
      const align = String(token.attrGet("style") ?? "").replace("text-align:", "");
      const start = Number(token.attrGet("start") ?? 1);
      stack.push({ type, attrs: { align, start, kind: token.info }, content: [] });
    } else if (token.nesting < 0) {
      stack.pop();
      const node = top.type.createAndFill(top.attrs, top.content);
      if (!node) return undefined;
      stack[stack.length - 1].content.push(node);
    } else if (name === "inline") {
      const content = buildInline(token.children ?? []);
      // This defines a footnote or a link.
      if (/^\[[^\]]+\]:/m.test(token.content)) return undefined;
      const isCell = top.type === nodes.table_cell;
      top.content.push(...(isCell ? [nodes.paragraph.create(null, content)] : content));
    } else if (name === "fence") {
      const code = createText(token.content.replace(/\n$/, ""));
      top.content.push(nodes.code_block.create({ language: token.info.trim() }, code));
    } else if (name === "pause") {
      top.content.push(nodes.pause.create());
    } else if (name === "environment") {
      const formula = nodes.formula.create({ latex: token.content, delimiter: "$$" });
      top.content.push(nodes.paragraph.create(null, formula));
    } else {
      return undefined;
    }
  }
  return stack[0].content[0];
}

/** @param {Token[]} tokens */
function buildInline(tokens) {
  const tags = pairTags(tokens);
  /** @type {Mark[]} */
  const open = [];
  /** @type {Node[]} */
  const content = [];

  for (const [index, token] of tokens.entries()) {
    const mark = tags.get(token) ?? (token.nesting > 0 ? createMark(token) : undefined);
    if (mark && !token.content.startsWith("</")) {
      open.push(mark);
    } else if (mark || token.nesting < 0) {
      const type = mark?.type ?? TAG_MARKS.get(token.tag) ?? marks.link;
      open.splice(open.findLastIndex((other) => other.type === type), 1);
    } else {
      const leaf = token.type === "image"
        ? createImage(token, tokens[index + 1])
        : createLeaf(token);
      if (leaf) content.push(leaf.mark(open.reduce((set, one) => one.addToSet(set), leaf.marks)));
    }
  }
  return content;
}

/**
 * Returns the mark of each allowed HTML tag that has a partner.
 *
 * @param {Token[]} tokens
 */
function pairTags(tokens) {
  /** @type {Map<Token, Mark>} */
  const pairs = new Map();
  /** @type {{ name: string, token: Token, mark: Mark | undefined }[]} */
  const open = [];

  for (const token of tokens.filter(({ type }) => type === "html_inline")) {
    const [, slash, name] = /^<(\/?)(\w+)/.exec(token.content) ?? [];
    if (name !== "span" && !TAG_MARKS.has(name)) continue;

    if (!slash) {
      const role = /^<span class=(['"])([^'"<>]+)\1>$/.exec(token.content)?.[2];
      const plain = token.content === `<${name}>` ? TAG_MARKS.get(name)?.create() : undefined;
      open.push({ name, token, mark: role ? marks.role.create({ name: role }) : plain });
    } else if (open.at(-1)?.name === name) {
      const start = open.pop();
      if (start?.mark) pairs.set(start.token, start.mark).set(token, start.mark);
    }
  }
  return pairs;
}

/** @param {Token} token */
function createMark(token) {
  return TAG_MARKS.get(token.tag)?.create()
    ?? marks.link.create({ href: token.attrGet("href"), title: token.attrGet("title") ?? "" });
}

/** @param {Token} token */
function createLeaf(token) {
  switch (token.type) {
    case "softbreak":
    case "hardbreak":
      return nodes.hard_break.create();
    case "code_inline":
      return createText(token.content, marks.code.create());
    case "formula":
      return nodes.formula.create({ latex: token.content, delimiter: token.markup });
    case "html_inline":
    case "footnote":
      if (/^<br( ?\/)?>$/.test(token.content)) return nodes.hard_break.create();
      return createText(token.content, marks.source.create());
    default:
      return createText(token.content);
  }
}

/**
 * @param {Token} token
 * @param {Token | undefined} next If it begins with Pandoc's `{width=40%}`, that is taken from it.
 */
function createImage(token, next) {
  const alt = (token.children ?? []).map((child) => child.content).join("");
  const options = parseImageOptions(alt);
  const [attribute = "", width = ""] = /^\{width="?([^"}]*)"?\}/.exec(next?.content ?? "") ?? [];
  if (next?.type === "text" && parseWidth(width)) {
    options.width = parseWidth(width);
    next.content = next.content.slice(attribute.length);
  }
  const caption = token.attrGet("title") ?? "";
  return nodes.image.create({ name: token.attrGet("src"), caption, ...options });
}

/** @param {string} text @param {Mark} [mark] */
function createText(text, mark) {
  return text ? schema.text(text, mark && [mark]) : undefined;
}
