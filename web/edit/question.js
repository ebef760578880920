/**
 * Asks readers about a run: an author types a question and its answers, and ticks the right one.
 *
 * @import { Pointer } from "./pointer.js"
 */
import { make } from "../make.js";
import { button } from "./desk.js";

/** The maximum number of answers. */
const ANSWERS = 4;
/** The maximum number of reasons that are offered. */
const REASONS = 3;

/**
 * Makes the form, and a function that finds out anew what makes the right answer right.
 * @param {Pointer} pointer
 */
export function questionAbout(pointer) {
  const { desk, live } = pointer;
  const question = make("textarea", { rows: "2", "aria-label": "Question",
    placeholder: "What will happen?" });

  const answers = Array.from({ length: ANSWERS }, (_, nth) => {
    const tick = make("input", { type: "radio", name: "right", "aria-label": "This one is right" });
    const text = make("input", { type: "text", "aria-label": `Answer ${nth + 1}`,
      placeholder: nth < 2 ? `Answer ${nth + 1}` : "Another answer" });
    tick.checked = !nth;
    return { tick, text, row: make("div", { class: "answer" }, tick, text) };
  });

  const right = () => answers.findIndex(({ tick }) => tick.checked);

  const why = make("fieldset", {});
  const explain = async () => {
    const readings = await pointer.readings(answers[right()].text.value);
    const reasons = readings.slice(0, REASONS).map((it) => [it.description, it.expression]);
    const conditions = [...reasons,
      ["My question is about an idea, not about this run", ""]];
    why.replaceChildren(make("p", {}, "The ticked answer is right because"),
      ...conditions.map(([words, when], nth) => {
        const input = make("input", { type: "radio", name: "when", value: when });
        input.checked = !nth;
        return make("label", {}, input, " ", words);
      }));
  };

  for (const { tick, text } of answers) {
    tick.addEventListener("change", explain);
    text.addEventListener("change", explain);
  }

  const ask = button("Ask this", async () => {
    const chosen = /** @type {HTMLInputElement} */ (why.querySelector(":checked"));
    const typed = answers.filter(({ text }) => text.value.trim());
    desk.take(await desk.ask({
      do: "set_question",
      page: live.page,
      run: await pointer.run(),
      question: question.value.trim(),
      answers: typed.map(({ text }) => text.value.trim()),
      right: typed.indexOf(answers[right()]),
      when: chosen.value,
    }));
  });
  ask.className = "main";

  const form = make("div", {}, question, ...answers.map(({ row }) => row), why, ask);
  return { form, explain };
}
