/**
 * The list of a story's sentences, in which they are edited, added, moved and removed.
 *
 * @import { StoryBeat } from "../api.js"
 * @import { Editor } from "./types.js"
 */
import { make } from "../make.js";
import { makeKeyControl } from "./form.js";
import { parseSetting } from "./problem_entry.js";
import { listBuildProblems, toSentence } from "./problems.js";
import { button, toast } from "./widgets.js";

/** @type {StoryBeat} */
const NEW_BEAT = { say: "…", does: [], until: [], changes: [], is_unchecked: false, happens: [] };

/** The index of a sentence that is being added. */
let focusAfterAdding = -1;

/** The `2` of `scene.vote.story.2.arrows`. @param {string[]} path */
const sentenceOf = (path) => path.at(3);

/** Whether a key belongs to a single sentence. @param {string[]} path */
export const isOfSentence = (path) => sentenceOf(path) !== undefined;

/** @type {(editor: Editor, story: StoryBeat[]) => HTMLElement} */
export function drawBeats(editor, story) {
  const items = story.map((_, index) => drawBeat(editor, story, index));
  return make("ol", { class: "beats" }, ...items);
}

/** Marks the sentence that the slide shows. @type {(editor: Editor, parent: Element) => void} */
export function markCurrentBeat({ frame }, parent) {
  const items = parent.querySelectorAll(".beats > li");
  items.forEach((item, index) => item.classList.toggle("current", index + 1 === frame.beat));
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
  const slide = deck.selected;
  const label = `sentence ${index + 1}`;
  const { box, field } = inputs.rich(() => ({ kind: "field", slide, label, nth: 0 }), {
    format: text.includes("\n") ? "block" : "line",
    label: `Sentence ${index + 1}`,
  });
  if (focusAfterAdding === index) {
    focusAfterAdding = -1;
    queueMicrotask(() => field.focus("all"));
  }
  return box;
}

/** @type {(editor: Editor, story: StoryBeat[], index: number) => HTMLElement} */
function drawBeatTools(editor, story, index) {
  /** @param {number} to */
  const move = (to) => rearrange(editor, story, (beats) => {
    const moved = beats.splice(index, 1);
    beats.splice(to, 0, ...moved);
  });
  const add = () => {
    focusAfterAdding = index + 1;
    rearrange(editor, story, (beats) => beats.splice(index + 1, 0, NEW_BEAT));
  };
  const remove = () => rearrange(editor, story, (beats) => beats.splice(index, 1));

  const tools = make("div", { class: "beat-tools" });
  if (index > 0) tools.append(button("↑", () => move(index - 1), { title: "Earlier" }));
  if (story[index + 1]) tools.append(button("↓", () => move(index + 1), { title: "Later" }));
  tools.append(button("+", add, { title: "New sentence after this one" }));
  tools.append(button("✕", remove, { title: "Remove this sentence, and what happens during it" }));
  return tools;
}

/** @type {(editor: Editor, story: StoryBeat[], change: (beats: StoryBeat[]) => unknown) => void} */
function rearrange(editor, story, change) {
  const { deck } = editor;
  // A draft knows its sentence only by its number.
  if (hasRefusedDraft(editor)) {
    return toast("First correct or discard the sentence that could not be saved.");
  }
  deck.edit(({ page }) => {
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
