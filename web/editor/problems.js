/**
 * The one list of what is wrong: refused drafts and actions, and the errors and warnings of the
 * build. Each entry names its slide, and has the buttons that fix it.
 *
 * @import { SearchStatus } from "../shared/api.js"
 * @import { Entry } from "./problem_entry.js"
 * @import { Draft, Editor, Repair } from "./types.js"
 */
import { make } from "../shared/make.js";
import { isDismissed } from "./dismissed_hints.js";
import { describeDraft } from "./draft_problems.js";
import { describeOffers, drawOfferedChanges } from "./offers.js";
import { deduplicate, describeProblem } from "./problem_entry.js";
import { IN_STUDIO } from "./server.js";
import { nameOf } from "./strip.js";
import { button, hint, openDialog, redrawer } from "./widgets.js";

/** Half a formula is not worth a message while its author is still typing. */
const QUIET_MS = 900;
/** From this number of states on, the author is told why a search may never end. */
const LONG_SEARCH_STATES = 500_000;

/** The errors of the last build, and its hints that are not dismissed. @param {Editor} editor */
export const listBuildProblems = ({ deck }) =>
  (deck.status?.problems ?? []).filter((problem) => !isDismissed(problem));

/** @type {(editor: Editor) => Entry[]} */
export function listProblems(editor) {
  const entries = [...describeLostConnection(editor), ...describeFailedAction(editor)];

  for (const draft of editor.drafts.all) {
    // The code would jump if its errors went away at each key.
    const isCode = draft.target.kind === "file";
    if (isCode || isSettled(draft)) entries.push(...describeDraft(editor, draft));
  }

  for (const problem of deduplicate(listBuildProblems(editor))) {
    entries.push(describeProblem(editor, problem, (repair) => repairLesson(editor, repair)));
  }
  return [...entries, ...describeOffers(editor)];
}

/**
 * Makes a list that shows some of the problems, for as long as it is in the page.
 * @type {(editor: Editor, isShown: (entry: Entry) => boolean, onFix?: () => void) => HTMLElement}
 */
export function makeProblemList(editor, isShown, onFix) {
  const list = make("ul", { class: "problems", "aria-live": "polite" });
  const redraw = redrawer(list);
  return editor.inputs.watch(list, () => {
    const entries = listProblems(editor).filter(isShown);
    const signature = entries.map((entry) => ({ ...entry, slide: entry.slide?.key }));
    redraw([signature, editor.deck.selected], () =>
      entries.map((entry) => drawEntry(editor, entry, onFix)),
    );
  });
}

/** Shows refused drafts once their author pauses. @param {Editor} editor */
export function startProblems(editor) {
  const { deck, drafts } = editor;

  let timer = 0;
  deck.follow(() => {
    const isHeldBack = drafts.all.some((draft) => draft.error && !isSettled(draft));
    clearTimeout(timer);
    if (isHeldBack) timer = setTimeout(() => deck.changed(), QUIET_MS);
  });
}

/** @param {Editor} editor */
export function openProblems(editor) {
  const search = makeSearchStatus(editor);
  const list = makeProblemList(editor, () => true, () => dialog.close());
  const dialog = openDialog("Problems", search, list);
}

/** A message as a sentence, with its names set as code. @param {string} text */
export function toSentence(text) {
  const sentence = text
    .trim()
    .replace(/^[a-z]/, (letter) => letter.toUpperCase())
    .replace(/[;,]$/, "")
    .replace(/[^.?!:]$/, "$&.");
  return sentence.split("`").map((part, nth) => (nth % 2 ? make("code", {}, part) : part));
}

/** Whether the author has paused typing. @param {Draft} draft */
const isSettled = ({ typedAt }) => Date.now() - typedAt >= QUIET_MS;

/** @type {(editor: Editor) => Entry[]} */
function describeLostConnection({ deck }) {
  if (deck.isOnline) return [];
  const remedy = IN_STUDIO ? "Reload this page." : "Start it again, and everything is saved.";
  const note = "You can go on typing: your text is kept in this browser.";
  return [{ message: "Synod is not running.", remedy, note, from: deck.selected, fixes: [] }];
}

/** @type {(editor: Editor) => Entry[]} */
function describeFailedAction(editor) {
  const { deck } = editor;
  if (!deck.failure) return [];

  const { error, retry } = deck.failure;
  const problems = error.kind === "rejected" ? deduplicate(error.problems) : [];
  const entries = problems.map((problem) => describeProblem(editor, problem, retry));
  if (!entries.length) entries.push({ message: "This has just changed. Try again.", fixes: [] });

  for (const entry of entries) {
    entry.from = deck.selected;
    entry.note = "Nothing was changed.";
    entry.fixes.push({ label: "Never mind", run: () => forgetFailure(editor) });
  }
  return entries;
}

/** @param {Editor} editor */
function forgetFailure({ deck }) {
  deck.failure = undefined;
  deck.changed();
}

/** Repairs what is already saved. @type {(editor: Editor, repair: Repair) => Promise<boolean>} */
function repairLesson({ deck }, { remove = [], accept = [] }) {
  const [scene] = accept;
  if (scene) return deck.edit(() => ({ do: "accept_story", scene }));
  return deck.edit(() => ({ do: "set_keys", keys: remove.map((path) => [path, null]) }));
}

/**
 * Only the dialog passes `onFix`, which closes it before a button acts.
 * @type {(editor: Editor, entry: Entry, onFix?: () => void) => HTMLElement}
 */
function drawEntry(editor, entry, onFix) {
  const { deck } = editor;
  const { slide, message, remedy, note, quote, details, fixes } = entry;
  const isInDialog = !!onFix;
  /** @param {() => unknown} run */
  const closeAnd = (run) => {
    onFix?.();
    run();
  };

  const item = make("li", { class: entry.isWarning ? "problem warning" : "problem" });
  if (slide && (isInDialog || slide !== deck.slide)) {
    const name = `Slide ${slide.number ?? "–"}: ${nameOf(editor, slide)}`;
    const goToSlide = () => deck.select(slide.key);
    item.append(button(name, () => closeAnd(goToSlide), { class: "link" }));
  }

  item.append(make("p", { class: "message" }, ...toSentence(message)));
  if (quote !== undefined) item.append(make("pre", {}, quote));
  if (entry.changes) item.append(drawOfferedChanges(entry.changes, entry.choices));
  if (remedy) item.append(make("p", { class: "remedy" }, ...toSentence(remedy)));
  if (note) item.append(hint(note));

  const actions = item.appendChild(make("p", { class: "actions" }));
  for (const { label, run } of fixes) {
    actions.append(button(label, () => closeAnd(run), { class: "outlined" }));
  }
  if (details && isInDialog) {
    item.append(make("details", {}, make("summary", {}, "Details"), make("pre", {}, details)));
  }
  return item;
}

/** Says how far the search is, beside a button that stops or starts it. @param {Editor} editor */
function makeSearchStatus(editor) {
  const { deck, inputs } = editor;
  const stopOrStart = () => deck.ask({ do: "search", is_on: deck.status?.search.is !== "running" });
  const toggle = button("", () => deck.enqueue(stopOrStart), { class: "outlined" });
  const text = make("span", {});
  return inputs.watch(make("p", { class: "search" }, text, toggle), () => {
    const status = deck.status?.search ?? { is: "done" };
    toggle.hidden = status.is === "done";
    toggle.textContent = status.is === "running" ? "Stop" : "Check again";
    text.textContent = describeSearch(editor, status);
  });
}

/** @type {(editor: Editor, status: SearchStatus) => string} */
function describeSearch(editor, status) {
  if (status.is === "stopped") return "The search was stopped.";
  if (status.is === "done") {
    const isFine = !listProblems(editor).length;
    return isFine ? "Synod has checked your slides, and found nothing wrong." : "";
  }

  const { subject, states } = status;
  if (!states) return "Synod is searching all runs of your protocols. You can go on working.";
  const progress = `Synod has searched ${states.toLocaleString("en")} states of ${subject}.`;
  if (states < LONG_SEARCH_STATES) return progress;
  return `${progress} A search never ends if an action can be ` +
    "repeated for ever. Give such an action a line with “when”, or use fewer actors.";
}
