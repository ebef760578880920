/**
 * Turns the edits that another program has overwritten into entries of the list of problems.
 *
 * @import { ChangeKind, MarkedText, OfferedChange } from "../shared/api.js"
 * @import { Entry } from "./problem_entry.js"
 * @import { Editor } from "./types.js"
 *
 * @typedef {{ summary: string, texts: MarkedText[] }} Change
 */
import { make } from "../shared/make.js";

/** @type {Record<ChangeKind, string>} */
const EDITS = {
  edit: "You edited",
  add: "You added",
  move: "You moved",
  delete: "You deleted",
  hide: "You hid or deleted",
};

/** @type {(editor: Editor) => Entry[]} */
export function describeOffers(editor) {
  const { deck } = editor;
  return (deck.outline?.overwritten ?? []).map(({ id, file, changes }) => ({
    message: `Another program has saved \`${file}\` without these changes of yours:`,
    changes: changes.map((change) => ({ summary: summarize(editor, change), texts: change.texts })),
    note: "Putting them back keeps all newer words. If both have changed the same words, " +
      "you get both versions, with a slash between them.",
    fixes: [
      { label: "Put it back", run: () => deck.edit(() => ({ do: "restore_overwritten", id })) },
      { label: "Leave it out", run: () => deck.edit(() => ({ do: "discard_overwritten", id })) },
    ],
  }));
}

/** @type {(editor: Editor, change: OfferedChange) => string} */
function summarize({ deck }, { kind, slide, row }) {
  if (slide === null) return "";
  // The row may also be one of a table of translations.
  const { number } = deck.slides.find((other) =>
    other.row === row && other.name.startsWith(slide)) ?? {};
  return `${EDITS[kind]} ${number ? `slide ${number}, ` : ""}“${slide}”`;
}

/** @param {Change[]} changes */
export function drawOfferedChanges(changes) {
  const items = changes.map(({ summary, texts }) =>
    make("li", {}, summary, ...texts.map(drawText)));
  return make("ul", { class: "changes" }, ...items);
}

/** @param {MarkedText} marked */
function drawText({ text, marks }) {
  const quote = make("blockquote", {});
  let position = 0;
  for (const { start, end, is_added } of marks) {
    quote.append(text.slice(position, start));
    quote.append(make(is_added ? "ins" : "del", {}, text.slice(start, end)));
    position = end;
  }
  quote.append(text.slice(position));
  return quote;
}
