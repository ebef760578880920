/**
 * Sets up an exercise: first the few things that every one needs, and afterwards all of its keys.
 *
 * @import { Tool } from "./story_tab.js"
 * @import { ExerciseChoices, FormKey } from "../api.js"
 * @import { Editor } from "./types.js"
 */
import { make } from "../make.js";
import { makeKeyControl } from "./form.js";
import { IN_STUDIO } from "./server.js";
import { button, hint, labelled, section, select, toast, toggle } from "./widgets.js";

/** The keys that a scene loses when it becomes an exercise. */
const REPLACED_KEYS = [
  "story", "demo", "find", "guess", "dare", "never", "waits", "endings", "reveal", "switches",
  "numbers", "buttons", "values",
];

/** For each kind of question: its key, its name, and the label of its field. */
const KINDS = [
  ["can", "Which of these can still happen?", "For which of them can this become true?"],
  ["value", "What value belongs here?", "The value to fill in"],
  ["occur", "Can this state occur at all?", "The value to compare"],
];

/** The keys that each kind of question cannot have. @type {Record<string, string[]>} */
const UNUSED_KEYS = {
  can: ["value", "once", "occur", "change"],
  value: ["can", "occur", "change", "because"],
  occur: ["can", "value", "once", "for", "after", "label"],
};

/** @type {ExerciseChoices} */
const NO_CHOICES = { roles: [], actions: [] };

/** @param {string} name */
const inWords = (name) => name.replaceAll("_", " ");

/**
 * The sentence that follows the question, because students cannot answer without knowing it.
 * @param {Record<string, string>} form
 */
function assumptionOf({ kind, stopped, tells }) {
  const actions = kind === "can" && tells ? stopped.split(" ").filter(Boolean) : [];
  const names = new Intl.ListFormat("en", { type: "disjunction" }).format(actions.map(inWords));
  return names && `Assume no further ${names}.`;
}

/**
 * Turns a scene into an exercise, in one step that can be undone. A slide that already tells
 * something is copied first.
 * @type {(editor: Editor, form: Record<string, string>) => Promise<boolean>}
 */
async function createExercise(editor, form) {
  const { deck, drafts } = editor;
  const original = deck.selected;
  const { actions } = deck.current?.exercise ?? NO_CHOICES;
  const stopped = form.kind === "can" ? form.stopped.split(" ").filter(Boolean) : [];
  const allowed = actions.map(([name]) => name).filter((name) => !stopped.includes(name));
  const entries = [
    ["ask", `${form.question} ${assumptionOf(form)}`.trim()],
    form.kind === "occur" ? ["change", form.change] : ["for", form.for],
    [form.kind, form.typed],
    // It is pointless to ask for whom something can become true if it is so for all.
    ["given", form.kind === "can" && `${form.for ? `some ${form.for}: ` : ""}not (${form.typed})`],
    ["steps", Number(form.steps)],
    ["after", stopped.length ? allowed : null],
  ].filter(([, value]) => value);
  const replaced = REPLACED_KEYS.filter((name) => deck.sceneKey(name)?.value);
  if (deck.sceneKey("drive")?.value === "network") replaced.push("drive");

  const group = drafts.openGroup();
  if (replaced.length && !(await deck.changeSlide("copy", { group }))) return false;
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
  if (!isDone && replaced.length) await returnToForm(editor, original, options);
  // The slide's question and its answer, the headline, were about the story. So was the caption of
  // a copy, which would end up on exam sheets.
  const { cells } = deck.find(options.key) ?? {};
  const texts = {
    ...(cells?.question && { question: "", headline: "" }),
    ...(replaced.length && { title: "Exercise", headline: "", subtitle: "" }),
  };
  for (const [column, text] of isDone ? Object.entries(texts) : []) {
    const before = cells?.[column] ?? "";
    if (before !== text) await deck.edit(() => ({ do: "set_cell", column, before, text }), options);
  }
  return isDone;
}

/**
 * Removes the copy that was made for a refused exercise, and shows the reason beside the form.
 * @type {(editor: Editor, original: number, copy: { key: number, group: string }) => Promise<void>}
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

/** The choices for a key of `exercise`. @type {(editor: Editor, name: string) => string[]} */
function listOptions({ deck }, name) {
  const { control } = deck.sceneKey("exercise") ?? {};
  const field = control?.kind === "fields" && control.fields.find(([key]) => key === name)?.[1];
  return field && "options" in field ? field.options : [];
}

/**
 * The controls that depend on the kind of question. `set` saves a field of the form.
 * @type {(editor: Editor, form: Record<string, string>,
 *   set: (name: string) => (value: string) => void, typed: HTMLInputElement) => HTMLElement[]}
 */
function drawDetails(editor, form, set, typed) {
  const { roles, actions } = editor.deck.current?.exercise ?? NO_CHOICES;
  const [kind, , label] = KINDS.find(([key]) => key === form.kind) ?? KINDS[0];
  const role = roles.find(({ members }) => members === form.for);
  const named = (/** @type {string} */ key) =>
    listOptions(editor, key).map((it) => /** @type {[string, string]} */ ([it, inWords(it)]));
  const offered = { can: role?.conditions, value: role?.values, occur: named("occur") }[kind] ?? [];

  const isOffered = offered.some(([code]) => code === form.typed);
  const choice = select([["", "Choose…"], ...offered], isOffered ? form.typed : "", (code) => {
    typed.value = code;
    set("typed")(code);
  });
  /** @type {HTMLElement[]} */
  const asked = offered.length
    ? [labelled(label, choice), labelled("Or write it as in the protocol", typed)]
    : [labelled(label, typed)];
  if (kind === "occur") {
    const lines = select([["", "None"], ...named("change")], form.change ?? "", set("change"));
    return [labelled("The line that a faulty protocol gets wrong", lines), ...asked];
  }

  const example = role ?? roles.at(-1);
  if (example) {
    const [[code]] = example.values;
    const actor = `${example.name}(1)`;
    const value = role ? `${code} for the value of each` : code.replace("one", actor);
    asked.push(hint(`For example, write ${value}. The first ${example.name} is ${actor}.`));
  }

  /** @type {[string, string][]} */
  const members = roles.map(({ members, name }) => [members, inWords(name)]);
  const each = select([...members, ["", "Nobody in particular"]], form.for, set("for"));
  const stops = actions.map(([name]) =>
    toggle("checkbox", inWords(name), form.stopped.split(" ").includes(name), (isOn) => {
      const others = form.stopped.split(" ").filter((it) => it && it !== name);
      set("stopped")([...others, ...(isOn ? [name] : [])].join(" "));
      quoteAssumption();
    }));
  const assumption = make("span", {});
  const quoteAssumption = () => {
    const text = assumptionOf({ ...form, tells: "yes" });
    assumption.textContent = `End the question with “${text}”`;
    tells.style.display = text ? "" : "none";
  };
  const tells =
    toggle("checkbox", assumption, !!form.tells, (isOn) => set("tells")(isOn ? "yes" : ""));
  quoteAssumption();
  const legend = make("legend", {}, "After the question, these no longer happen");
  const limits =
    kind === "can" && stops.length ? [make("fieldset", {}, legend, ...stops), tells] : [];
  return [labelled("Ask about each", each), ...asked, ...limits];
}

/** @type {(editor: Editor, finish: () => void) => Tool} */
export function startExercise(editor, finish) {
  const { deck, drafts } = editor;
  const target = /** @type {const} */ ({ kind: "local", slide: deck.selected, name: "exercise" });
  const { roles, actions } = deck.current?.exercise ?? NO_CHOICES;
  // While new requests can still be made, almost anything can happen in the end.
  const requests = actions.flatMap(([name, isByHand]) => (isByHand ? name : []));
  const askable = roles.filter(({ conditions }) => conditions.length);
  const role = askable.findLast((it) => it.has_several) ?? askable.at(-1) ?? roles.at(-1);
  const blank = { kind: "can", steps: "6", tells: "yes", for: role?.members ?? "" };
  /** @type {Record<string, string>} */
  const form = { ...blank, stopped: requests.join(" "), ...JSON.parse(drafts.read(target) || "0") };
  // A draft may name a role that the slide no longer has.
  if (form.for && !roles.some(({ members }) => members === form.for)) form.for = blank.for;

  /** @type {(name: string) => (value: string) => void} */
  const set = (name) => (value) => {
    form[name] = value;
    drafts.write(target, JSON.stringify(form));
    if (name !== "kind" && name !== "for") return;
    redrawDetails();
    if (name === "for") details.querySelector("select")?.focus();
  };
  /** @type {(name: string, attributes: Record<string, string>) => HTMLInputElement} */
  const field = (name, attributes) => {
    const input = make("input", { ...attributes, value: form[name] ?? "", "data-own-undo": "" });
    input.oninput = () => set(name)(input.value);
    return input;
  };

  const details = make("div", {});
  const redrawDetails = () =>
    details.replaceChildren(...drawDetails(editor, form, set, field("typed", {})));
  redrawDetails();

  const close = () => {
    drafts.discard(target);
    finish();
  };
  const create = async () => {
    const empty = [...element.querySelectorAll("input")].find((it) => !it.value.trim());
    if (empty) empty.focus();
    else if (await createExercise(editor, form)) close();
  };
  const kinds = select(KINDS.map(([key, name]) => [key, name]), form.kind, set("kind"));
  const element = section(
    "Make it an exercise",
    hint("Synod makes variants of your question and proves each answer. Explanations come next."),
    hint("If this slide has a story, the exercise goes on a copy of it."),
    labelled("Kind of question", kinds),
    labelled("Question", field("question", { placeholder: "e.g. Who can be next?" })),
    details,
    labelled("Random steps before it is asked", field("steps", { type: "number", min: "0" })),
    make(
      "p",
      { class: "actions" },
      button("Make the exercise", create, { class: "main" }),
      button("Cancel", close, { class: "outlined" }),
    ),
  );
  return { element, stop() {} };
}

/** Opens the form, or the step that has to come before it. @param {Editor} editor */
export function openExercise({ deck, open }) {
  const isReady = deck.slide?.protocol && !deck.sceneKey("exercise")?.value;
  open("Story", isReady ? "exercise" : undefined);
  if (!deck.slide?.protocol) toast("Add an animation first, then choose “Make it an exercise”.");
}

/** Leaves out the fields for other kinds of question. @type {(key: FormKey) => FormKey} */
function withoutOtherKinds(key) {
  const used = new Map(/** @type {{ entries?: [string, unknown][] }} */ (key.value)?.entries);
  const kind = Object.keys(UNUSED_KEYS).find((name) => used.has(name));
  if (!kind || key.control.kind !== "fields") return key;
  const unused = UNUSED_KEYS[kind].filter((name) => !used.has(name));
  const fields = key.control.fields.filter(([name]) => !unused.includes(name));
  return { ...key, control: { kind: "fields", fields } };
}

/** @param {Editor} editor */
export function drawExercise(editor) {
  const { deck } = editor;
  const key = deck.sceneKey("exercise");
  const remove = () =>
    deck.edit(({ scene }) => ({
      do: "set_keys",
      keys: [[["scene", `${scene}`, "exercise"], null]],
    }));
  return section(
    "Exercise",
    hint("Try it on the slide, and use the caption to state the rules."),
    hint("In a reason, {one} stands for the actor that it is about."),
    ...(IN_STUDIO ? [] : [hint("Export has exam sheets with new variants, and an answer key.")]),
    ...(key ? [makeKeyControl(editor, withoutOtherKinds(key))] : []),
    button("Remove the exercise", remove, { class: "outlined" }),
  );
}
