/**
 * The editor: one page that stays loaded, with the slide inside it. `synod watch` and the studio
 * serve it; published pages have none of it.
 *
 * @import { Editor } from "./types.js"
 */
import "../shared/older.js";
import diagramStyle from "../../templates/style/mermaid.css";
import { make } from "../shared/make.js";
import { stored } from "../shared/stored.js";
import { Canvas } from "./canvas.js";
import { Deck } from "./deck.js";
import { Drafts } from "./drafts.js";
import editorStyle from "./editor.css";
import { SlideFrame } from "./frame.js";
import { startImages } from "./images.js";
import { Inputs } from "./inputs.js";
import { startKeys } from "./keys.js";
import { startLabels } from "./labels.js";
import { Panel } from "./panel.js";
import { makeProblemList, startProblems } from "./problems.js";
import { makeStrip } from "./strip.js";
import textStyle from "./text/text.css";
import { makeToolbar } from "./toolbar.js";
import { announceReverts } from "./undo_notice.js";
import { Selection } from "./selection.js";
import { hint } from "./widgets.js";

/** The address names the slide: `#intro.html`, or `#de/intro.html` in a translation. */
const [, LANGUAGE = "", PAGE] = /^#?(?:([^/]*)\/)?(.*)/.exec(decodeURI(location.hash)) ?? [];

async function start() {
  document.head.append(make("style", {}, diagramStyle, textStyle, editorStyle));
  const deck = new Deck(LANGUAGE);
  const drafts = new Drafts(deck);
  await deck.load();
  const first = deck.slides.find(({ page }) => page === PAGE) ?? deck.slides[Number(PAGE) - 1];
  if (first) deck.select(first.key);
  await drafts.restore();

  const inputs = new Inputs(deck, drafts);
  const frame = new SlideFrame(deck);
  const canvas = new Canvas(deck, frame, inputs);
  /** @type {Editor} */
  const editor = {
    deck,
    drafts,
    inputs,
    frame,
    canvas,
    selection: new Selection(deck, drafts),
    open: (tab, view) => panel.open(tab, view),
  };
  const panel = new Panel(editor);

  // The protocol's tab shows what concerns its text.
  const problems = makeProblemList(
    editor,
    ({ isWarning, slide, from, file }) =>
      !isWarning &&
      !panel.shows(file) &&
      (from === deck.selected || !slide || slide === deck.slide),
  );
  const middle = make("main", {}, canvas.element, problems, makeNotes(editor));
  document.body.prepend(makeToolbar(editor), makeStrip(editor), middle, panel.element);
  if (!deck.slides.length) middle.prepend(hint("The table of slides cannot be read."));

  startKeys(editor);
  announceReverts(editor);
  startImages(editor);
  startLabels(editor);
  startProblems(editor);
  keepPlace(editor);
  deck.changed();
  keepFocus(editor);
}

/** @param {Editor} editor */
function makeNotes({ deck, inputs }) {
  const { box } = inputs.rich(
    () => deck.slide && { kind: "cell", slide: deck.selected, column: "notes" },
    { format: "notes", label: "Speaker notes", placeholder: "Notes that only you see" },
  );
  return make("section", { class: "notes" }, make("h2", {}, "Speaker notes"), box);
}

/** Makes sure that a reload returns to the same slide, and loses nothing. @param {Editor} editor */
function keepPlace({ deck, drafts }) {
  let [address, problems] = ["", ""];
  deck.follow(() => {
    const { slide, status, outline } = deck;
    const place = slide && (slide.page ?? deck.slides.indexOf(slide) + 1);
    const next = `#${[deck.language, place].filter(Boolean).join("/")}`;
    if (next !== address) {
      history.replaceState(null, "", (address = next));
      if (parent !== window) parent.postMessage({ place: address }, location.origin);
    }
    // What another edit has changed may be just what a refused draft was waiting for.
    const state = JSON.stringify([status?.pages, status?.errors, outline?.settings.macros]);
    if (problems !== (problems = state)) queueMicrotask(() => drafts.retryRefused());
  });

  addEventListener("beforeunload", (event) => {
    deck.flush();
    if (!drafts.isStored) event.preventDefault();
  });
  addEventListener("hashchange", () => location.reload());
  // A program that keeps a lock on a file says nothing when it lets go.
  addEventListener("focus", () => drafts.retryRefused());
  deck.addEventListener("stale", () => {
    const isQuiet = drafts.all.every(({ typedAt }) => Date.now() - typedAt > 2000);
    if (isQuiet && drafts.isStored) location.reload();
  });
}

/** After a reload, typing goes on in the same field. @param {Editor} editor */
function keepFocus({ inputs }) {
  const name = "synod-editor-focus";
  const label = stored(name);
  if (label) inputs.findField(label)?.focus("end");
  addEventListener("pagehide", () =>
    stored(name, inputs.focused?.field.element.getAttribute("aria-label") ?? ""),
  );
}

start();
