/**
 * Defines the documents of a text field. They can hold only what Synod's Markdown can express.
 *
 * @import { Attrs, Node, NodeSpec } from "prosemirror-model"
 */
import { Schema } from "prosemirror-model";
import { parseCodeOptions } from "./options.js";

/** @typedef {"line" | "block" | "notes"} Format */

/** The link targets outside the deck that Synod allows. */
export const EXTERNAL_URL = /^(https?:\/\/|mailto:)\S/i;

/** The kinds of boxes, as in `crates/core/markup/src/markdown/markers.rs`. */
export const BOX_KINDS = ["note", "tip", "important", "warning", "caution"];

export const schema = new Schema({
  nodes: {
    doc: { content: "(block | top | columns)+" },
    // The document of a field with a single line.
    line: { content: "paragraph" },
    paragraph: {
      group: "block",
      content: "inline*",
      parseDOM: [{ tag: "p" }],
      toDOM: () => ["p", 0],
    },
    heading: {
      group: "block",
      content: "inline*",
      defining: true,
      parseDOM: [{ tag: "h1, h2, h3, h4, h5, h6" }],
      toDOM: () => ["h2", 0],
    },
    pause: {
      group: "block",
      parseDOM: [{ tag: "hr.text-pause" }],
      toDOM: () => ["hr", { "class": "text-pause", "aria-label": "Pause" }],
    },
    bullet_list: {
      group: "block",
      content: "list_item+",
      attrs: { isLoose: { default: false } },
      parseDOM: [{ tag: "ul" }],
      toDOM: () => ["ul", 0],
    },
    ordered_list: {
      group: "block",
      content: "list_item+",
      attrs: { isLoose: { default: false }, start: { default: 1 } },
      parseDOM: [{
        tag: "ol",
        getAttrs: (dom) => ({ start: Math.abs(Number(dom.getAttribute("start"))) || 1 }),
      }],
      toDOM: (node) => ["ol", { start: node.attrs.start }, 0],
    },
    list_item: {
      content: "paragraph block*",
      defining: true,
      parseDOM: [{ tag: "li" }],
      toDOM: () => ["li", 0],
    },
    blockquote: {
      group: "block",
      content: "block+",
      defining: true,
      parseDOM: [{ tag: "blockquote" }],
      toDOM: () => ["blockquote", 0],
    },
    code_block: {
      group: "block",
      content: "text*",
      marks: "",
      code: true,
      defining: true,
      attrs: { language: { default: "" } },
      parseDOM: [{
        tag: "pre",
        preserveWhitespace: "full",
        getAttrs: (dom) => ({ language: dom.dataset.language ?? "" }),
      }],
      toDOM({ attrs }) {
        const { language, lines } = parseCodeOptions(attrs.language);
        const parts = [language, lines && `lines ${lines.replaceAll("|", " → ")}`];
        const label = parts.filter(Boolean).join(" · ");
        const data = { "data-language": attrs.language, "data-label": label };
        return ["pre", { ...data, spellcheck: "false" }, 0];
      },
    },
    // Markdown that the editor does not understand, and saves as it is typed.
    source_block: {
      group: "top",
      content: "text*",
      marks: "",
      code: true,
      defining: true,
      parseDOM: [{ tag: "pre.text-source", preserveWhitespace: "full", priority: 60 }],
      toDOM: () => ["pre", { class: "text-source", spellcheck: "false" }, 0],
    },
    box: {
      group: "top",
      content: "box_title block+",
      defining: true,
      attrs: { kind: { default: "note" } },
      parseDOM: [{
        tag: "blockquote[data-box]",
        priority: 60,
        getAttrs: ({ dataset }) => BOX_KINDS.includes(`${dataset.box}`) && { kind: dataset.box },
      }],
      toDOM: (node) => ["blockquote", { "data-box": node.attrs.kind }, 0],
    },
    box_title: {
      content: "inline*",
      parseDOM: [{ tag: "p.box-title", priority: 60, context: "box/" }],
      toDOM: () => ["p", { class: "box-title" }, 0],
    },
    columns: {
      content: "column column+",
      isolating: true,
      selectable: false,
      // The source of the markers before, between and after the columns, until those change.
      attrs: { markers: { default: null } },
      parseDOM: [{ tag: "div.text-columns" }],
      toDOM: () => ["div", { class: "text-columns" }, 0],
    },
    column: {
      content: "(block | top)+",
      isolating: true,
      selectable: false,
      attrs: { width: { default: 0 } },
      parseDOM: [{
        tag: "div.text-column",
        getAttrs: (dom) => ({ width: parseInt(dom.style.flexBasis) || 0 }),
      }],
      toDOM: ({ attrs: { width } }) =>
        ["div", { class: "text-column", style: width ? `flex: 0 1 ${width}%` : null }, 0],
    },
    // It is never in a document, but stands for the edge of a column in a list of blocks.
    column_marker: { attrs: { marker: {} } },
    // In Markdown, the first row is always the header, so header cells need no type of their own.
    table: {
      group: "top",
      content: "table_row+",
      tableRole: "table",
      isolating: true,
      parseDOM: [{ tag: "table" }],
      toDOM: () => ["table", ["tbody", 0]],
    },
    table_row: {
      content: "table_cell+",
      tableRole: "row",
      parseDOM: [{ tag: "tr" }],
      toDOM: () => ["tr", 0],
    },
    table_cell: {
      content: "paragraph",
      tableRole: "cell",
      isolating: true,
      attrs: {
        align: { default: "" },
        colspan: { default: 1 },
        rowspan: { default: 1 },
        colwidth: { default: null },
      },
      parseDOM: [{ tag: "td, th", getAttrs: (dom) => ({ align: dom.dataset.align ?? "" }) }],
      toDOM: (node) => ["td", { "data-align": node.attrs.align }, 0],
    },
    text: { group: "inline" },
    hard_break: {
      group: "inline",
      inline: true,
      selectable: false,
      linebreakReplacement: true,
      leafText: () => "\n",
      parseDOM: [{ tag: "br" }],
      toDOM: () => ["br"],
    },
    formula: defineAtom("formula", { latex: "", delimiter: "$" }, "latex"),
    image: {
      ...defineAtom(
        "image", { name: "", description: "", caption: "", side: "", width: "" }, "description"),
      draggable: true,
    },
  },
  marks: {
    link: {
      attrs: { href: {}, title: { default: "" } },
      inclusive: false,
      parseDOM: [{
        tag: "a[href]",
        getAttrs: (dom) => ({ href: dom.getAttribute("href") }),
      }],
      toDOM: (mark) => ["a", { href: mark.attrs.href, title: mark.attrs.href }, 0],
    },
    role: {
      attrs: { name: {} },
      parseDOM: [{ tag: "span[data-role-name]", getAttrs: (dom) => ({ name: dom.className }) }],
      toDOM: (mark) => ["span", { class: mark.attrs.name, "data-role-name": "" }, 0],
    },
    small: { parseDOM: [{ tag: "small" }], toDOM: () => ["small", 0] },
    mark: { parseDOM: [{ tag: "mark" }], toDOM: () => ["mark", 0] },
    strong: {
      parseDOM: [
        { tag: "b, strong" },
        { style: "font-weight", getAttrs: (value) => /^(bold|[6-9]\d\d)/.test(value) && null },
        { style: "font-weight=normal", clearMark: (mark) => mark.type.name === "strong" },
        { style: "font-weight=400", clearMark: (mark) => mark.type.name === "strong" },
      ],
      toDOM: () => ["strong", 0],
    },
    em: { parseDOM: [{ tag: "i, em" }, { style: "font-style=italic" }], toDOM: () => ["em", 0] },
    s: { parseDOM: [{ tag: "s, del" }], toDOM: () => ["s", 0] },
    u: { parseDOM: [{ tag: "u" }], toDOM: () => ["u", 0] },
    sub: { parseDOM: [{ tag: "sub" }, { style: "vertical-align=sub" }], toDOM: () => ["sub", 0] },
    sup: { parseDOM: [{ tag: "sup" }, { style: "vertical-align=super" }], toDOM: () => ["sup", 0] },
    code: { code: true, parseDOM: [{ tag: "code, tt, kbd" }], toDOM: () => ["code", 0] },
    // Like `source_block`, but within a line.
    source: {
      code: true,
      inclusive: false,
      parseDOM: [{ tag: "span.text-source" }],
      toDOM: () => ["span", { class: "text-source", spellcheck: "false" }, 0],
    },
  },
});

export const { nodes, marks } = schema;

/** @param {Node} node */
export function isList(node) {
  return node.type === nodes.bullet_list || node.type === nodes.ordered_list;
}

/**
 * Defines an inline node that is edited in a popover. Its HTML has each attribute as `data-…`, so
 * that it survives the clipboard.
 *
 * @param {string} name
 * @param {Attrs} defaults
 * @param {string} label The attribute that is displayed.
 * @returns {NodeSpec}
 */
function defineAtom(name, defaults, label) {
  const keys = Object.keys(defaults);
  return {
    group: "inline",
    inline: true,
    atom: true,
    attrs: Object.fromEntries(keys.map((key) => [key, { default: defaults[key] }])),
    parseDOM: [{
      tag: `span.text-${name}`,
      getAttrs: (dom) =>
        Object.fromEntries(keys.map((key) => [key, dom.dataset[key] ?? defaults[key]])),
    }],
    toDOM(node) {
      const attributes = Object.fromEntries(keys.map((key) => [`data-${key}`, node.attrs[key]]));
      return ["span", { class: `text-${name}`, ...attributes }, node.attrs[label]];
    },
  };
}
