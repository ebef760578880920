/**
 * Turns the edits that another program has overwritten into entries of the list of problems.
 *
 * @import { ChangeKind, MarkedText, Offer, OfferedChange } from "../shared/api.js"
 * @import { Entry } from "./problem_entry.js"
 * @import { Editor, Slide } from "./types.js"
 *
 * @typedef {{ summary: string, texts: MarkedText[] }} Change
 */
import { make } from "../shared/make.js";
import { stored } from "../shared/stored.js";
import { DECK_KEY } from "./server.js";

const STORAGE_KEY = `synod-offers ${DECK_KEY}`;

/** What putting a change back does. @type {Record<ChangeKind, (slide: string) => string>} */
const SUMMARIES = {
  edit: (slide) => `Restore your text on ${slide}`,
  add: (slide) => `Bring back ${slide}`,
  move: (slide) => `Move ${slide} again`,
  delete: (slide) => `Delete ${slide} again`,
  hide: (slide) => `Hide ${slide}, which you hid or deleted`,
};

/**
 * The server forgets its offers when it stops. So the browser keeps a copy of the `open` ones, and
 * goes on showing those that are `forgotten`.
 * @type {{ open: Offer[], forgotten: Offer[] }}
 */
const kept = JSON.parse(stored(STORAGE_KEY, undefined, "localStorage") ?? "null") ??
  { open: [], forgotten: [] };
const storeOffers = () => stored(STORAGE_KEY, JSON.stringify(kept), "localStorage");

/** @param {Editor} editor */
export function keepOffers({ deck }) {
  deck.follow(() => {
    if (!deck.outline || deck.outline.overwritten === kept.open) return;
    const { overwritten, history } = deck.outline;
    // An offer is about edits, so a server that has made none is a new one.
    if (!overwritten.length && !history.undo && !history.redo) kept.forgotten.push(...kept.open);
    kept.open = overwritten;
    storeOffers();
  });
}

/** @type {(editor: Editor) => Entry[]} */
export function describeOffers(editor) {
  const { deck } = editor;
  // A later save gives an offer a new id, but an entry that looks the same is not drawn again.
  /** @type {(file: string, action: "restore_overwritten" | "discard_overwritten") => unknown} */
  const answer = (file, action) =>
    deck.edit(() => ({ do: action, id: kept.open.find((it) => it.file === file)?.id ?? 0 }));
  const open = kept.open.map(({ file, changes }) => ({
    message: describeLoss({ file, changes }),
    changes: changes.map((change) => summarize(deck.slides, change)),
    note: "Putting them back keeps all newer words. If both have changed the same words, " +
      "you get both versions, with a slash between them.",
    fixes: [
      { label: "Put it back", run: () => answer(file, "restore_overwritten") },
      { label: "Leave it out", run: () => answer(file, "discard_overwritten") },
    ],
  }));
  return [...open, ...kept.forgotten.map((offer) => describeForgottenOffer(editor, offer))];
}

/** @param {Pick<Offer, "file" | "changes">} offer */
const describeLoss = ({ file, changes }) =>
  `Another program has saved \`${file}\` without ${changes.length} of your changes:`;

/** @type {(editor: Editor, offer: Offer) => Entry} */
function describeForgottenOffer({ deck }, offer) {
  const dismiss = () => {
    kept.forgotten = kept.forgotten.filter((other) => other !== offer);
    storeOffers();
    deck.changed();
  };
  return {
    message: describeLoss(offer),
    changes: offer.changes.map((change) => summarize([], change)),
    note: "Synod has been restarted since, and cannot put them back. Copy what you need.",
    fixes: [{ label: "Dismiss", run: dismiss }],
  };
}

/** @type {(slides: Slide[], change: OfferedChange) => Change} */
function summarize(slides, { kind, slide, row, texts }) {
  if (slide === null) return { summary: "", texts };
  // The row may also be one of a table of translations.
  const { number } = slides.find(({ row: at, name }) => at === row && name.startsWith(slide)) ?? {};
  return { summary: SUMMARIES[kind](`“${slide}”${number ? ` (slide ${number})` : ""}`), texts };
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
