/**
 * Asks readers about the story: an author types a question and its answers, ticks the right one,
 * and chooses what makes it right. The form is a draft until it is sent.
 *
 * @import { Tool } from "./story_tab.js"
 * @import { Editor } from "./types.js"
 *
 * @typedef {{ question: string, answers: string[], right: number }} Form
 */
import { make } from "../shared/make.js";
import { backButton } from "./moment.js";
import { Pointing } from "./pointing.js";
import { button, hint, labelled, section, toast, toggle } from "./widgets.js";

const ANSWERS_MAX = 4;
const REASONS_MAX = 3;

/**
 * Reads the question that a slide has.
 * @type {(editor: Editor) => Form}
 */
function readQuestion({ deck }) {
  const tables = /** @type {[string, string][][]} */ (deck.sceneKey("guess")?.value ?? []);
  return {
    question: deck.slide?.cells.question ?? "",
    answers: tables.map((entries) => Object.fromEntries(entries).say),
    right: Math.max(
      0,
      tables.findIndex((entries) => entries.length > 1),
    ),
  };
}

/** @type {(editor: Editor, finish: () => void) => Tool} */
export function startQuestion(editor, finish) {
  const { deck, drafts, frame } = editor;
  const target = /** @type {const} */ ({ kind: "local", slide: deck.selected, name: "question" });
  /** @type {Form} */
  const form = JSON.parse(drafts.read(target) || "null") ?? readQuestion(editor);
  const hasRun = ["story", "demo", "find"].some((name) => deck.sceneKey(name)?.value);
  if (hasRun) frame.goToBeat(99);

  const reasons = makeReasons(editor, form);
  const store = () => drafts.write(target, JSON.stringify(form));

  const save = () => {
    const typed = Array.from(form.answers, (it) => it?.trim() ?? "");
    if (!form.question.trim() || !typed[form.right] || typed.filter(Boolean).length < 2) {
      return toast("Type a question and at least two answers, and tick the right one.");
    }
    const request = {
      question: form.question.trim(),
      answers: typed.filter(Boolean),
      when: reasons.chosen(),
      right: typed.slice(0, form.right).filter(Boolean).length,
      // Another run would replace the story.
      run: hasRun ? "" : frame.run,
    };
    const then = () => {
      frame.nextRun = "";
      frame.goToBeat(0);
      finish();
      drafts.discard(target);
    };
    deck.edit(({ page }) => ({ do: "set_question", page: `${page}`, ...request }), { then });
  };

  const question = makeInput("Question", form.question, (it) => (form.question = it), store);
  question.placeholder = "What will happen?";
  const element = section(
    "Ask a question",
    hint(
      hasRun
        ? "The question replaces the title until the story has ended. Synod shuffles the answers."
        : "First play the run that answers it. That run becomes the story of this slide.",
    ),
    labelled("Question", question),
    make(
      "fieldset",
      {},
      make("legend", {}, "Answers: tick the right one"),
      ...makeAnswers(form, store, reasons.explain),
    ),
    reasons.element,
    hint("For other reasons, click values in the picture."),
    reasons.pointing.element,
    make("p", { class: "actions" }, button("Ask this", save, { class: "main" })),
  );
  element.prepend(backButton(finish));
  setTimeout(() => question.focus());
  reasons.explain();
  return { element, stop: () => reasons.pointing.stop() };
}

/**
 * Offers conditions that make the ticked answer right.
 * @param {Editor} editor
 * @param {Form} form
 */
function makeReasons(editor, form) {
  const { deck, frame } = editor;
  const reasons = make("fieldset", {});
  let [when, offered, turn] = ["", "", 0];
  const explain = async () => {
    const own = ++turn;
    const { conditions = [] } = await deck.ask({
      do: "conditions",
      page: `${deck.slide?.page}`,
      run: frame.run,
      purpose: "answer",
      values: pointing.values,
      at_rest: false,
      answer: form.answers[form.right] ?? "",
    });
    const options = conditions.slice(0, REASONS_MAX).map((it) => [it.description, it.expression]);
    options.push(["I say so: the question is about an idea", ""]);
    if (own !== turn || offered === (offered = `${options}`)) return;
    when = options[0][1];
    reasons.replaceChildren(
      make("legend", {}, "The ticked answer is right because, at the end,"),
      ...options.map(([label, condition]) =>
        toggle("radio", label, condition === when, () => (when = condition), "when"),
      ),
    );
  };
  const pointing = new Pointing(editor, explain);
  return { element: reasons, pointing, explain, chosen: () => when };
}

/** @type {(form: Form, store: () => void, explain: () => void) => HTMLElement[]} */
function makeAnswers(form, store, explain) {
  return Array.from({ length: ANSWERS_MAX }, (_, index) => {
    const text = makeInput(
      `Answer ${index + 1}`,
      form.answers[index] ?? "",
      (it) => (form.answers[index] = it),
      store,
    );
    text.placeholder = index < 2 ? `Answer ${index + 1}` : "Another answer (optional)";
    text.addEventListener("change", () => index === form.right && explain());
    const tick = make("input", {
      type: "radio",
      name: "right",
      "aria-label": `Answer ${index + 1} is right`,
    });
    tick.checked = index === form.right;
    tick.addEventListener("change", () => {
      form.right = index;
      store();
      explain();
    });
    return make("div", { class: "entry" }, tick, text);
  });
}

/**
 * @type {(label: string, text: string, set: (text: string) => void, store: () => void) =>
 *   HTMLInputElement}
 */
function makeInput(label, text, set, store) {
  const made = make("input", {
    type: "text",
    "aria-label": label,
    value: text,
    "data-own-undo": "",
  });
  made.addEventListener("input", () => {
    set(made.value);
    store();
  });
  return made;
}
