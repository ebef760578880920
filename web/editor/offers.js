/**
 * Turns the edits that another program has overwritten into entries of the list of problems.
 *
 * @import { ChangeKind, Choice, MarkedText, Offer, OfferedChange } from "../shared/api.js"
 * @import { Entry } from "./problem_entry.js"
 * @import { Editor, Slide } from "./types.js"
 *
 * @typedef {{ summary: string, texts: MarkedText[] }} Change
 */
import { make } from "../shared/make.js";
import { stored } from "../shared/stored.js";
import { DECK_KEY } from "./server.js";
import { toast, toggle } from "./widgets.js";

const STORAGE_KEY = `synod-offers ${DECK_KEY}`;

/** What putting a change back does. @type {Record<ChangeKind, (slide: string) => string>} */
const SUMMARIES = {
  edit: (slide) => `Restore your text on ${slide}`,
  add: (slide) => `Bring back ${slide}`,
  move: (slide) => `Move ${slide} again`,
  delete: (slide) => `Delete ${slide} again`,
  hide: (slide) => `Hide ${slide}. A deleted slide with new words is only hidden`,
};

/**
 * The offers that an earlier Synod has left in the browser. Only their words are known.
 * @type {Offer[]}
 */
let storedOffers = Object.values(JSON.parse(stored(STORAGE_KEY, undefined, "localStorage") || "{}"))
  .flat();

/**
 * Whether the author takes the editor's version, by the JSON of a choice.
 * @type {Map<string, boolean>}
 */
const answers = new Map();

/** @type {(editor: Editor) => Entry[]} */
export function describeOffers(editor) {
  const offers = editor.deck.outline?.overwritten ?? [];
  return [
    ...offers.map((offer) => describeOffer(editor, offer)),
    ...storedOffers.map((offer) => describeStoredOffer(editor, offer)),
  ];
}

/** @type {(editor: Editor, offer: Offer) => Entry} */
function describeOffer({ deck }, { id, file, changes, choices }) {
  const putBack = async () => {
    const keeps_own = choices.flatMap((choice) => answers.get(JSON.stringify(choice)) ?? []);
    if (keeps_own.length < choices.length) return toast("Choose one of the two versions first.");
    // What has been typed in the meantime can lead to further choices.
    if (await deck.edit(() => ({ do: "restore_overwritten", id, keeps_own }))) answers.clear();
    else deck.refresh();
  };
  return {
    id,
    message: describeLoss(file, changes.length + choices.length),
    changes: changes.map((change) => summarize(deck.slides, change)),
    choices,
    note: "“Put it back” keeps the other changes of that program. “Leave it out” keeps the file " +
      "as it is now.",
    fixes: [
      { label: "Put it back", run: putBack },
      { label: "Leave it out", run: () => deck.edit(() => ({ do: "discard_overwritten", id })) },
    ],
  };
}

/** @type {(file: string, count: number) => string} */
const describeLoss = (file, count) =>
  `Another program has saved \`${file}\` without ${count} of your changes:`;

/** @type {(editor: Editor, offer: Offer) => Entry} */
function describeStoredOffer({ deck }, offer) {
  const dismiss = () => {
    storedOffers = storedOffers.filter((other) => other !== offer);
    stored(STORAGE_KEY, JSON.stringify({ forgotten: storedOffers }), "localStorage");
    deck.changed();
  };
  return {
    message: describeLoss(offer.file, offer.changes.length),
    changes: offer.changes.map((change) => summarize([], change)),
    note: "That was before an upgrade, so Synod cannot put them back. Copy what you need.",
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

/** @type {(changes: Change[], choices?: Choice[]) => HTMLElement} */
export function drawOfferedChanges(changes, choices = []) {
  const items = changes.map(({ summary, texts }) =>
    make("li", {}, summary, ...texts.map(drawText)));
  return make("ul", { class: "changes" }, ...choices.map(drawChoice), ...items);
}

/** @param {Choice} choice */
function drawChoice(choice) {
  const key = JSON.stringify(choice);
  // The list and the dialog can both show the same choice.
  const group = `choice-${Math.random()}`;
  /** @type {(label: string, isOwn: boolean, version: MarkedText) => HTMLElement} */
  const drawOption = (label, isOwn, version) => {
    const choose = () => answers.set(key, isOwn);
    const option = toggle("radio", label, answers.get(key) === isOwn, choose, group);
    const quote = drawText(version);
    if (!version.text) quote.append(make("em", {}, "no text"));
    option.append(quote);
    return option;
  };
  const place = choice.slide === null ? "" : ` on “${choice.slide}”`;
  const legend = make("legend", {}, `Its words differ from yours${place}. Choose a version:`);
  const own = drawOption("Mine", true, choice.own);
  const other = drawOption("The other", false, choice.other);
  return make("li", { class: "choice" }, make("fieldset", {}, legend, own, other));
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
