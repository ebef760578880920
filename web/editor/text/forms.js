/**
 * Describes the popovers for links, formulas and images, and turns their values into transactions.
 * The positions in a form are valid only until the document changes.
 *
 * @import { Mark, Node } from "prosemirror-model"
 * @import { EditorState, Transaction } from "prosemirror-state"
 * @import { PopoverField } from "./popover.js"
 */
import { NodeSelection, TextSelection } from "prosemirror-state";
import { EXTERNAL_URL, marks, nodes } from "./schema.js";

/**
 * @typedef {object} Form
 * @property {string} title
 * @property {PopoverField[]} fields
 * @property {(tr: Transaction, values: Record<string, string>) => Transaction} apply
 * @property {(tr: Transaction) => Transaction} remove
 */

/**
 * @param {EditorState} state
 * @returns {Form}
 */
export function createLinkForm(state) {
  const link = findLink(state);
  const { from, to } = link ?? state.selection;
  const text = state.doc.textBetween(from, to, " ");
  return {
    title: "Link",
    fields: [
      { name: "href", label: "Web address or slide", value: link?.mark.attrs.href ?? "" },
      { name: "text", label: "Text", value: text },
    ],
    apply(tr, values) {
      const label = values.text || values.href;
      let end = to;
      if (label && label !== text.trim()) {
        end = tr.insertText(label, from, to).mapping.map(to);
      }
      if (!values.href) return tr.removeMark(from, end, marks.link);

      tr.addMark(from, end, marks.link.create({ ...link?.mark.attrs, href: toUrl(values.href) }));
      return tr.setSelection(TextSelection.near(tr.doc.resolve(end), -1));
    },
    remove: (tr) => tr.removeMark(from, to, marks.link),
  };
}

/**
 * Edits the selected formula, or makes one of the selected text.
 *
 * @param {EditorState} state
 * @returns {Form}
 */
export function createFormulaForm(state) {
  const { from, to } = state.selection;
  const node = getSelectedNode(state);
  const formula = node?.type === nodes.formula ? node : undefined;
  const latex = formula?.attrs.latex ?? state.doc.textBetween(from, to, " ");
  const choices = { $: "Within the line", $$: "On a line of its own" };
  const remove = (/** @type {Transaction} */ tr) => (formula ? tr.delete(from, to) : tr);
  return {
    title: "Formula",
    fields: [
      { name: "latex", label: "Formula in LaTeX", value: latex.replace(/\s*\n\s*/g, " ") },
      { name: "delimiter", label: "Position", value: formula?.attrs.delimiter ?? "$", choices },
    ],
    apply: (tr, values) =>
      values.latex ? tr.replaceSelectionWith(nodes.formula.create(values)) : remove(tr),
    remove,
  };
}

/**
 * @param {Node} image @param {number} position
 * @returns {Form}
 */
export function createImageForm({ attrs }, position) {
  const choices = { "": "Automatic", left: "Left of the text", right: "Right of the text" };
  return {
    title: "Image",
    fields: [
      { name: "description", label: "Description for screen readers", value: attrs.description },
      { name: "caption", label: "Caption", value: attrs.caption },
      { name: "side", label: "Position", value: attrs.side, choices },
    ],
    apply(tr, values) {
      tr.setNodeMarkup(position, null, { ...attrs, ...values });
      // If the image stayed selected, the next letter would replace it.
      return tr.setSelection(TextSelection.create(tr.doc, position + 1));
    },
    remove: (tr) => tr.delete(position, position + 1),
  };
}

/** @param {EditorState} state */
export function getSelectedNode({ selection }) {
  return selection instanceof NodeSelection ? selection.node : undefined;
}

/**
 * Returns the link that contains the selection.
 *
 * @param {EditorState} state
 */
export function findLink({ selection }) {
  /** @type {{ mark: Mark, from: number, to: number }[]} */
  const links = [];
  let from = selection.$from.start();
  for (const child of selection.$from.parent.children) {
    const mark = marks.link.isInSet(child.marks);
    const last = links.at(-1);
    const to = from + child.nodeSize;
    if (mark && last?.to === from && last.mark.eq(mark)) last.to = to;
    else if (mark) links.push({ mark, from, to });
    from = to;
  }
  return links.find((link) => link.from <= selection.from && selection.to <= link.to);
}

/**
 * Adds the scheme that people leave out. Names of slides, such as `16.html`, stay as they are.
 *
 * @param {string} address
 */
function toUrl(address) {
  if (EXTERNAL_URL.test(address)) return address.replaceAll(" ", "%20");
  if (/^[^\s/:]+@[^\s/]+$/.test(address)) return `mailto:${address}`;
  const isHost = /^([\w-]+\.)+(?!html\b)[a-z]{2,}([/?#:]|$)/i.test(address);
  return isHost ? `https://${address}` : address;
}
