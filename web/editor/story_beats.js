/**
 * The list of a story's sentences, in which they are edited, added, moved and removed.
 *
 * @import { StoryBeat } from "../shared/api.js"
 * @import { BoundField } from "./inputs.js"
 * @import { Editor, Target } from "./types.js"
 */
import { make } from "../shared/make.js";
import { makeKeyControl } from "./form.js";
import { parseSetting } from "./problem_entry.js";
import { listBuildProblems, toSentence } from "./problems.js";
import { button, toast } from "./widgets.js";

/** @type {StoryBeat} */
const NEW_BEAT = { say: "…", does: [], until: [], changes: [], is_unchecked: false, happens: [] };

/** The controls for the keys of a sentence. Its own field follows it by itself. */
const INPUTS = "input, textarea, select";

/**
 * New sentences that the server does not have yet.
 * @type {Set<{ slide: number, index: number, item: HTMLElement }>}
 */
const pendingBeats = new Set();

export const countPendingBeats = () => pendingBeats.size;

/** @type {(slide: number, index: number) => Target} */
const targetOf = (slide, index) =>
  ({ kind: "field", slide, label: `sentence ${index + 1}`, nth: 0 });

/** The `2` of `scene.vote.story.2.arrows`. @param {string[]} path */
const sentenceOf = (path) => path.at(3);

/** Whether a key belongs to a single sentence. @param {string[]} path */
export const isOfSentence = (path) => sentenceOf(path) !== undefined;

/** @type {(editor: Editor, story: StoryBeat[]) => HTMLElement} */
export function drawBeats(editor, story) {
  const { focused } = editor.inputs;
  const items = story.map((_, index) => drawBeat(editor, story, index));
  for (const { slide, index, item } of pendingBeats) {
    if (slide === editor.deck.selected) items.splice(index, 0, item);
  }
  const list = make("ol", { class: "beats" }, ...items);
  // A field loses the focus when it moves to the new list.
  if (focused && list.contains(focused.box)) queueMicrotask(() => focused.field.focus());
  return list;
}

/** Marks the sentence that the slide shows. @type {(editor: Editor, parent: Element) => void} */
export function markCurrentBeat({ frame }, parent) {
  const items = parent.querySelectorAll(".beats > li");
  items.forEach((item, index) => item.classList.toggle("current", index + 1 === frame.beat));
}

/**
 * Keeps the cursor in its sentence, and the slide at it, when sentences have moved. Call it before
 * the list is drawn anew.
 * @type {(editor: Editor, parent: Element, follow: import("./moved_texts.js").Follow) => void}
 */
export function followTypedBeat(editor, parent, follow) {
  const input = /** @type {HTMLInputElement} */ (document.activeElement);
  const listItems = () => [...parent.querySelectorAll(".beats > li")];
  const listInputs = (/** @type {Element} */ item) => [...item.querySelectorAll(INPUTS)];
  const index = listItems().findIndex((item) => listInputs(item).includes(input));
  if (index < 0 || pendingBeats.size) return;

  const target = targetOf(editor.deck.selected, index);
  const moved = follow(target);
  if (moved === target) return;
  if (moved?.kind !== "field") return input.blur();

  const to = Number(moved.label.split(" ")[1]) - 1;
  const nth = listInputs(listItems()[index]).indexOf(input);
  const { selectionStart, selectionEnd } = input;
  queueMicrotask(() => {
    const item = listItems()[to];
    // Only the current sentence shows all its keys.
    item?.classList.add("current");
    const next = /** @type {HTMLInputElement | undefined} */ (item && listInputs(item)[nth]);
    next?.focus();
    if (typeof selectionStart === "number") next?.setSelectionRange(selectionStart, selectionEnd);
  });
}

/** The hints about sentences of the selected slide. @param {Editor} editor */
export function listAdvice(editor) {
  const scene = editor.deck.slide?.scene;
  return listBuildProblems(editor)
    .filter((problem) => problem.is_warning && parseSetting(problem).scene === scene)
    .map(({ sentence, message }) => ({ sentence, message }));
}

/** A question is about one moment, so choosing another takes the earlier choice back first. */
export function untickOtherMoments(/** @type {any} */ { target, currentTarget }) {
  const ticked = ':is([data-key="story.ask"], [data-key="story.preview"]) :checked';
  const boxes = [...currentTarget.querySelectorAll(ticked)];
  if (!boxes.includes(target)) return;
  for (const box of boxes) {
    if (box === target) continue;
    // A click would also select its sentence.
    box.checked = false;
    box.dispatchEvent(new Event("change"));
  }
}

/** @type {(editor: Editor, story: StoryBeat[], index: number) => HTMLElement} */
function drawBeat(editor, story, index) {
  const { say, happens, changes } = story[index];
  const item = make("li", {}, drawSentence(editor, say, index));
  item.append(make("small", {}, happens.join(" ") || "Nothing happens."));
  if (changes.length) {
    item.append(make("small", { class: "checked" }, `Checked: ${changes.join("; ")}`));
  }
  for (const { sentence, message } of listAdvice(editor)) {
    if (sentence === index) item.append(make("small", { class: "advice" }, ...toSentence(message)));
  }
  for (const key of editor.deck.current?.form ?? []) {
    if (sentenceOf(key.path) === `${index}`) item.append(makeKeyControl(editor, key));
  }
  item.append(drawBeatTools(editor, story, index));

  item.addEventListener("click", () => showBeat(editor, index));
  item.addEventListener("focusin", ({ target }) => {
    // The current sentence is taller, so a pressed button would move away before its click.
    // `:active` would miss it in Firefox, which moves the focus first.
    const isPressedButton = /** @type {Element} */ (target).matches("button:hover");
    if (!isPressedButton) showBeat(editor, index);
  });
  return item;
}

/** @type {(editor: Editor, index: number) => void} */
function showBeat({ frame }, index) {
  if (frame.beat !== index + 1) frame.goToBeat(index + 1);
}

/** @type {(editor: Editor, text: string, index: number) => HTMLElement} */
function drawSentence({ deck, inputs }, text, index) {
  const format = text.includes("\n") ? "block" : "line";
  const label = `Sentence ${index + 1}`;
  return inputs.listItem(targetOf(deck.selected, index), { format, label });
}

/** @type {(editor: Editor, story: StoryBeat[], index: number) => HTMLElement} */
function drawBeatTools(editor, story, index) {
  /** @param {number} to */
  const move = (to) => rearrange(editor, story, (beats) => {
    const moved = beats.splice(index, 1);
    beats.splice(to, 0, ...moved);
  });
  const add = () => addBeat(editor, story, index + 1, tools);
  const remove = () => rearrange(editor, story, (beats) => beats.splice(index, 1));

  const tools = make("div", { class: "beat-tools" });
  if (index > 0) tools.append(button("↑", () => move(index - 1), { title: "Earlier" }));
  if (story[index + 1]) tools.append(button("↓", () => move(index + 1), { title: "Later" }));
  tools.append(button("+", add, { title: "New sentence after this one" }));
  tools.append(button("✕", remove, { title: "Remove this sentence, and what happens during it" }));
  return tools;
}

/**
 * Adds a sentence below these tools. The next keys are meant for it, so it has a field before the
 * server has it. If it is refused, what has been typed stays as a draft.
 * @type {(editor: Editor, story: StoryBeat[], index: number, tools: Element) => void}
 */
function addBeat(editor, story, index, tools) {
  const { deck, inputs } = editor;
  const isAdded = rearrange(editor, story, (beats) => beats.splice(index, 0, NEW_BEAT));
  if (!isAdded) return;

  // Its number still belongs to the next sentence.
  const slide = deck.selected;
  /** @type {Target} */
  const provisional = { kind: "field", slide, label: "new sentence", nth: Date.now() };
  const bound = inputs.rich(provisional, { format: "line", label: `Sentence ${index + 1}` });
  const pending = { slide, index, item: make("li", {}, bound.box) };
  pendingBeats.add(pending);
  tools.closest("li")?.after(pending.item);
  bound.field.focus();

  deck.enqueueEdit(async () => {
    if (await isAdded) await connectField(editor, bound, slide, index);
    else pending.item.remove();
    pendingBeats.delete(pending);
  });
}

/**
 * Lets the field of a new sentence edit that sentence, now that it exists.
 * @type {(editor: Editor, bound: BoundField, key: number, index: number) => Promise<void>}
 */
async function connectField({ deck, drafts }, bound, key, index) {
  const slide = deck.find(key);
  const provisional = bound.target();
  if (!slide || !provisional) return;
  const details = deck.current?.key === key ? deck.current : await deck.fetchDetails(slide);

  const draft = drafts.find(provisional);
  bound.moveTo(targetOf(key, index));
  if (draft) return drafts.move(draft, targetOf(key, index), details);

  // The first letter replaces the dots.
  bound.sync();
  if (bound.field.hasFocus()) bound.field.focus("all");
}

/**
 * Returns nothing if the story cannot be changed now.
 * @type {(editor: Editor, story: StoryBeat[], change: (beats: StoryBeat[]) => unknown)
 *   => Promise<boolean> | undefined}
 */
function rearrange(editor, story, change) {
  const { deck } = editor;
  // Among equal sentences, a draft could lose its own.
  if (hasRefusedDraft(editor)) {
    toast("First correct or discard the sentence that could not be saved.");
    return undefined;
  }
  return deck.edit(({ page }) => {
    const before = deck.current?.story ?? story;
    const after = [...before];
    change(after);
    return { do: "set_story", page: `${page}`, before, story: after };
  });
}

/** Whether a text or a callout of the selected slide could not be saved. @param {Editor} editor */
function hasRefusedDraft({ deck, drafts }) {
  return drafts.all.some(({ target, error }) => {
    if (!error || !("slide" in target) || target.slide !== deck.selected) return false;
    return target.kind === "field" || (target.kind === "key" && isOfSentence(target.path));
  });
}
