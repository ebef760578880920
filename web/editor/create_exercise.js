/**
 * Turns the form for a new exercise into edits of the lesson.
 *
 * @import { ExerciseDraft } from "./exercise_draft.js"
 * @import { Editor } from "./types.js"
 *
 * @typedef {{ key: number, group: string }} EditOptions the slide to edit, and the step of undo
 */
import { choicesOf, describeAssumption } from "./exercise_draft.js";

/** The keys that a scene loses when it becomes an exercise. */
const REPLACED_KEYS = [
  "story", "demo", "find", "guess", "dare", "never", "waits", "endings", "reveal", "switches",
  "numbers", "buttons", "values",
];

/**
 * Turns a scene into an exercise, in one step that can be undone. A slide that already tells
 * something is copied first.
 * @type {(editor: Editor, draft: ExerciseDraft) => Promise<boolean>}
 */
export async function createExercise(editor, draft) {
  const { deck, drafts } = editor;
  const original = deck.selected;
  const entries = listEntries(editor, draft);
  const replaced = REPLACED_KEYS.filter((name) => deck.sceneKey(name)?.value);
  if (deck.sceneKey("drive")?.value === "network") replaced.push("drive");

  const group = drafts.openGroup();
  const needsCopy = replaced.length > 0;
  if (needsCopy && !(await deck.changeSlide("copy", { group }))) return false;

  const options = { key: deck.selected, group };
  const isDone = await deck.edit(
    ({ scene }) => ({
      do: "set_keys",
      keys: [...replaced, "exercise"].map((name) => [
        ["scene", `${scene}`, name],
        name === "exercise" ? { entries } : null,
      ]),
    }),
    options,
  );

  if (isDone) await resetTexts(editor, options, needsCopy);
  else if (needsCopy) await returnToForm(editor, original, options);
  return isDone;
}

/**
 * The keys of the table `exercise` with their values, except for those that are empty or zero.
 * @type {(editor: Editor, draft: ExerciseDraft) => [key: string, value: unknown][]}
 */
function listEntries(editor, draft) {
  const { kind, members, expression } = draft;
  const stopped = kind === "can" ? draft.stoppedActions : [];
  const assumption = draft.statesAssumption ? describeAssumption(stopped) : "";

  /** @type {Record<string, unknown>} */
  const table = { ask: `${draft.question} ${assumption}`.trim() };
  if (kind === "occur") table.change = draft.faultyLine;
  else table.for = members;
  table[kind] = expression;
  if (kind === "can") {
    // It is pointless to ask for whom something can become true if it is so for all.
    const quantifier = members ? `some ${members}: ` : "";
    table.given = `${quantifier}not (${expression})`;
  }
  table.steps = Number(draft.steps);
  if (stopped.length) {
    const actions = choicesOf(editor).actions.map(([name]) => name);
    table.after = actions.filter((name) => !stopped.includes(name));
  }
  return Object.entries(table).filter(([, value]) => value);
}

/**
 * The slide's question and its answer, the headline, were about the story. So was the caption of a
 * copy, which would end up on exam sheets.
 * @type {(editor: Editor, options: EditOptions, isCopy: boolean) => Promise<void>}
 */
async function resetTexts({ deck }, options, isCopy) {
  const cells = deck.find(options.key)?.cells;
  /** @type {Record<string, string>} */
  const texts = {};
  if (cells?.question) Object.assign(texts, { question: "", headline: "" });
  if (isCopy) Object.assign(texts, { title: "Exercise", headline: "", subtitle: "" });

  for (const [column, text] of Object.entries(texts)) {
    const before = cells?.[column] ?? "";
    if (before !== text) await deck.edit(() => ({ do: "set_cell", column, before, text }), options);
  }
}

/**
 * Removes the copy that was made for a refused exercise, and shows the reason beside the form.
 * @type {(editor: Editor, original: number, copy: EditOptions) => Promise<void>}
 */
async function returnToForm({ deck, open }, original, copy) {
  const { failure } = deck;
  deck.select(original);
  await deck.changeSlide("remove", copy);
  // The form needs the details of the slide, which are next in the queue.
  await deck.enqueue(async () => {});
  deck.failure = failure;
  open("Story", "exercise");
}
