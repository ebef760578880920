/**
 * Sets up an exercise: first the few things that every one needs, and afterwards all of its keys.
 *
 * @import { Tool } from "./story_tab.js"
 * @import { FormKey, RoleChoices } from "../shared/api.js"
 * @import { ExerciseDraft, Kind } from "./exercise_draft.js"
 * @import { Editor, Target } from "./types.js"
 *
 * @typedef {[value: string, label: string]} Choice
 */
import { make } from "../shared/make.js";
import { createExercise } from "./create_exercise.js";
import {
  choicesOf, describeAssumption, inWords, parseDraft, serializeDraft,
} from "./exercise_draft.js";
import { makeKeyControl } from "./form.js";
import { IN_STUDIO } from "./server.js";
import { button, hint, labelled, section, select, toast, toggle } from "./widgets.js";

/** For each kind of question: its name, and the label of the field for its expression. */
const KINDS = {
  can: {
    name: "Which of these can still happen?",
    label: "For which of them can this become true?",
  },
  value: { name: "What value belongs here?", label: "The value to fill in" },
  occur: { name: "Can this state occur at all?", label: "The value to compare" },
};

/** The keys that each kind of question cannot have. @type {Record<string, string[]>} */
const UNUSED_KEYS = {
  can: ["value", "once", "occur", "change"],
  value: ["can", "occur", "change", "because"],
  occur: ["can", "value", "once", "for", "after", "label"],
};

/** @type {(editor: Editor, finish: () => void) => Tool} */
export function startExercise(editor, finish) {
  const { element } = new ExerciseForm(editor, finish);
  return { element, stop() {} };
}

/** Opens the form, or the step that has to come before it. @param {Editor} editor */
export function openExercise({ deck, open }) {
  const isReady = deck.slide?.protocol && !deck.sceneKey("exercise")?.value;
  open("Story", isReady ? "exercise" : undefined);
  if (!deck.slide?.protocol) toast("Add an animation first, then choose “Make it an exercise”.");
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

/** The form for a new exercise. It stores each change as a draft. */
class ExerciseForm {
  #editor;
  #finish;
  /** Where the draft is stored. @type {Target} */
  #target;
  #draft;
  /** The controls that depend on the kind of question and on the role. */
  #details = make("div", {});

  /** @param {Editor} editor @param {() => void} finish */
  constructor(editor, finish) {
    this.#editor = editor;
    this.#finish = finish;
    this.#target = { kind: "local", slide: editor.deck.selected, name: "exercise" };
    this.#draft = parseDraft(editor.drafts.read(this.#target), choicesOf(editor));
    this.#redrawDetails();

    const steps = this.#drawInput("steps", { type: "number", min: "0" });
    const submit = button("Make the exercise", () => this.#submit(), { class: "main" });
    const cancel = button("Cancel", () => this.#close(), { class: "outlined" });
    this.element = section(
      "Make it an exercise",
      hint("Synod makes variants of your question and proves each answer. Explanations come next."),
      hint("If this slide has a story, the exercise goes on a copy of it."),
      labelled("Kind of question", this.#drawKinds()),
      labelled("Question", this.#drawInput("question", { placeholder: "e.g. Who can be next?" })),
      this.#details,
      labelled("Random steps before it is asked", steps),
      make("p", { class: "actions" }, submit, cancel),
    );
  }

  /** @param {Partial<ExerciseDraft>} changes */
  #update(changes) {
    Object.assign(this.#draft, changes);
    this.#editor.drafts.write(this.#target, serializeDraft(this.#draft));
  }

  async #submit() {
    const empty = [...this.element.querySelectorAll("input")].find((input) => !input.value.trim());
    if (empty) empty.focus();
    else if (await createExercise(this.#editor, this.#draft)) this.#close();
  }

  #close() {
    this.#editor.drafts.discard(this.#target);
    this.#finish();
  }

  /**
   * @param {"question" | "expression" | "steps"} field
   * @param {Record<string, string>} attributes
   */
  #drawInput(field, attributes = {}) {
    const value = this.#draft[field] ?? "";
    const input = make("input", { ...attributes, value, "data-own-undo": "" });
    input.oninput = () => this.#update({ [field]: input.value });
    return input;
  }

  #drawKinds() {
    /** @type {Choice[]} */
    const choices = Object.entries(KINDS).map(([kind, { name }]) => [kind, name]);
    return select(choices, this.#draft.kind, (kind) => {
      this.#update({ kind: /** @type {Kind} */ (kind) });
      this.#redrawDetails();
    });
  }

  #redrawDetails() {
    const isAboutState = this.#draft.kind === "occur";
    const controls = isAboutState ? this.#drawStateQuestion() : this.#drawActorQuestion();
    this.#details.replaceChildren(...controls);
  }

  #drawStateQuestion() {
    const lines = select(
      [["", "None"], ...listChoices(this.#editor, "change")],
      this.#draft.faultyLine ?? "",
      (faultyLine) => this.#update({ faultyLine }),
    );
    return [
      labelled("The line that a faulty protocol gets wrong", lines),
      ...this.#drawExpression(listChoices(this.#editor, "occur")),
    ];
  }

  #drawActorQuestion() {
    const { roles, actions } = choicesOf(this.#editor);
    const { kind } = this.#draft;
    const role = roles.find(({ members }) => members === this.#draft.members);
    const suggestions = kind === "can" ? role?.conditions : role?.values;
    const controls = [
      labelled("Ask about each", this.#drawRoles(roles)),
      ...this.#drawExpression(suggestions ?? []),
    ];

    const example = role ?? roles.at(-1);
    if (example) controls.push(drawExample(example, example === role));
    if (kind === "can" && actions.length) {
      controls.push(...this.#drawStoppedActions(actions.map(([name]) => name)));
    }
    return controls;
  }

  /** @param {RoleChoices[]} roles */
  #drawRoles(roles) {
    /** @type {Choice[]} */
    const choices = roles.map(({ members, name }) => [members, inWords(name)]);
    return select([...choices, ["", "Nobody in particular"]], this.#draft.members, (members) => {
      this.#update({ members });
      // Redrawing replaces this menu, so the new one takes over the focus.
      this.#redrawDetails();
      this.#details.querySelector("select")?.focus();
    });
  }

  /** The field for the expression, below a menu that fills it in. @param {Choice[]} suggestions */
  #drawExpression(suggestions) {
    const { kind, expression = "" } = this.#draft;
    const { label } = KINDS[kind];
    const input = this.#drawInput("expression");
    if (!suggestions.length) return [labelled(label, input)];

    const selected = suggestions.some(([code]) => code === expression) ? expression : "";
    const menu = select([["", "Choose…"], ...suggestions], selected, (code) => {
      input.value = code;
      this.#update({ expression: code });
    });
    return [labelled(label, menu), labelled("Or write it as in the protocol", input)];
  }

  /** A checkbox for each action, and one for the resulting assumption. @param {string[]} actions */
  #drawStoppedActions(actions) {
    const draft = this.#draft;
    const quote = make("span", {});
    const assumptionBox = toggle("checkbox", quote, draft.statesAssumption, (isOn) =>
      this.#update({ statesAssumption: isOn }));
    const quoteAssumption = () => {
      const assumption = describeAssumption(draft.stoppedActions);
      quote.textContent = `End the question with “${assumption}”`;
      assumptionBox.style.display = assumption ? "" : "none";
    };
    quoteAssumption();

    const actionBoxes = actions.map((action) =>
      toggle("checkbox", inWords(action), draft.stoppedActions.includes(action), (isOn) => {
        const others = draft.stoppedActions.filter((other) => other !== action);
        this.#update({ stoppedActions: isOn ? [...others, action] : others });
        quoteAssumption();
      }));
    const legend = make("legend", {}, "After the question, these no longer happen");
    return [make("fieldset", {}, legend, ...actionBoxes), assumptionBox];
  }
}

/**
 * Shows how to write the first value of a role. In its code, `one` stands for each member.
 * @type {(role: RoleChoices, isAskedOfEach: boolean) => HTMLElement}
 */
function drawExample({ name, values }, isAskedOfEach) {
  const [code] = values[0];
  const actor = `${name}(1)`;
  const value = isAskedOfEach ? `${code} for the value of each` : code.replace("one", actor);
  return hint(`For example, write ${value}. The first ${name} is ${actor}.`);
}

/** The choices for a key of `exercise`. @type {(editor: Editor, key: string) => Choice[]} */
function listChoices({ deck }, key) {
  const control = deck.sceneKey("exercise")?.control;
  if (control?.kind !== "fields") return [];
  const [, field] = control.fields.find(([name]) => name === key) ?? [];
  if (!field || !("options" in field)) return [];
  return field.options.map((option) => [option, inWords(option)]);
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
