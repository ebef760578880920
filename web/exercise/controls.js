/**
 * The controls with which readers answer a variant: actors and buttons to pick, or fields to fill
 * in. Once the answer has been checked, they show it, and a click asks for a reason.
 *
 * @import { Overlay } from "./overlay.js"
 * @import { Part, Variant } from "./variant.js"
 *
 * @typedef {object} Answers
 * @property {string[]} given what the reader has answered for each part; empty for nothing
 * @property {boolean} isChecked
 * @property {number} focus the part whose reason is shown
 * @property {(part: number) => boolean} isMissed
 * @property {(part: number) => void} explain
 * @property {(part: number, answer: string) => void} give
 * @property {() => void} check
 *
 * @typedef {[controls: HTMLElement[], update: () => void]} Controls
 */
import { find, findAll, make } from "../shared/make.js";
import { word } from "../shared/words.js";
import { findBlank } from "./overlay.js";
import { copyOf, isRight } from "./variant.js";

/**
 * Marks a button as the right answer, as a wrong pick, or as one that the reader has missed.
 * @type {(button: HTMLElement, isPicked: boolean, isTrue?: boolean, isMissed?: boolean) => void}
 */
function markButton(button, isPicked, isTrue, isMissed) {
  const mark = isMissed ? "missed" : isTrue ? "right" : isTrue === false && isPicked ? "wrong" : "";
  const said = isTrue ? word("right_answer") : word("wrong_guess");
  button.ariaPressed = `${isPicked}`;
  button.dataset.mark = mark;
  find("small", button).textContent = mark && (isMissed ? word("exercise_missed") : said);
}

/** @param {(Node | string)[]} label */
const makeButton = (label) =>
  make("button", {}, make("span", {}, ...label), make("small", { class: "unseen" }));

/** @param {Element} element */
function middleOf(element) {
  const { x, width } = element.getBoundingClientRect();
  return x + width / 2;
}

/** The card of an actor, or its row of a grid in each layout. @param {SVGElement} actor */
const rowsOf = (actor) => findAll(".boxed", actor)
  .concat(findAll(`main > figure > .stage [data-row="${actor.dataset.actor}"]`));

/** @type {(variant: Variant, answers: Answers, overlay: Overlay) => Controls} */
function makeOptions({ parts }, answers, overlay) {
  const options = parts.map((part, nth) => {
    const button = makeButton(copyOf(part.label));
    button.onclick = () => {
      if (answers.isChecked) return answers.explain(nth);
      answers.give(nth, answers.given[nth] === "yes" ? "" : "yes");
    };
    const actor = part.actor && find(`main > figure > .stage [data-actor="${part.actor}"]`);
    const sign = make("span", { class: "sign", "aria-hidden": "true" });
    if (actor) {
      actor.onclick = sign.onclick = button.onclick;
      button.onfocus = button.onblur = ({ type }) =>
        sign.classList.toggle("focused", type === "focus");
      button.dataset.pinned = "";
      overlay.pin(sign, () => {
        // Where the style sheet hides the buttons, there is room beside the actor's row.
        const row = button.getBoundingClientRect().width <= 1 &&
          rowsOf(actor).find((it) => it.getBoundingClientRect().width);
        const shape = find(".badge .shape", actor) ?? actor;
        // It is on the outside, where no messages arrive.
        const isLeft = row &&
          row.getBoundingClientRect().right < middleOf(find("main > figure > .stage"));
        sign.dataset.side = row ? (isLeft ? "left" : "right") : "";
        return row || shape;
      });
    }

    const update = () => {
      const isPicked = answers.given[nth] === "yes";
      const isTrue = answers.isChecked ? part.solution === "yes" : undefined;
      markButton(button, isPicked, isTrue, answers.isMissed(nth));
      const isFocused = answers.isChecked && answers.focus === nth;
      button.classList.toggle("focused", isFocused);
      sign.dataset.mark = button.dataset.mark || (isPicked ? "picked" : "");
      if (!actor) return;
      actor.dataset.option = sign.dataset.mark;
      actor.classList.toggle("leads", isFocused);
    };
    return { button, update };
  });
  return [options.map((it) => it.button), () => options.forEach((it) => it.update())];
}

/** @type {(variant: Variant, answers: Answers) => Controls} */
function makeYesAndNo({ parts: [{ solution }] }, answers) {
  const values = ["yes", "no"];
  const buttons = [word("exercise_yes"), word("exercise_no")].map((label, nth) => {
    const button = makeButton([label]);
    button.onclick = () => {
      if (answers.isChecked) return;
      answers.give(0, values[nth]);
      answers.check();
    };
    return button;
  });
  const update = () => buttons.forEach((button, nth) => {
    const isTrue = answers.isChecked ? solution === values[nth] : undefined;
    markButton(button, answers.given[0] === values[nth], isTrue);
  });
  return [buttons, update];
}

/** @type {(part: Part, width: number) => HTMLInputElement | HTMLSelectElement} */
function makeField({ label, blank }, width) {
  const name = `${label.textContent} ${blank}`.trim() || word("answer");
  const choices = findAll(".exercise datalist option").map((it) => new Option(it.textContent));
  if (choices.length) {
    return make("select", { "aria-label": name }, new Option("?", ""), ...choices);
  }
  const field = make("input", { "aria-label": name, autocomplete: "off", placeholder: "?" });
  field.style.width = `${Math.max(width, 2) * 0.55 + 1}em`;
  return field;
}

/** @type {(variant: Variant, answers: Answers, overlay: Overlay) => Controls} */
function makeFields({ parts }, answers, overlay) {
  // All are equally wide, so that none gives its answer away.
  const width = Math.max(...parts.map((part) => part.solution.length));
  /** @type {HTMLElement[]} */
  const below = [];
  const fields = parts.map((part, nth) => {
    const field = makeField(part, width);
    const shown = make("button", {});
    shown.onclick = () => answers.explain(nth);
    // A text field also reports a change when it is removed, and then another variant is shown.
    const type = field instanceof HTMLSelectElement ? "change" : "input";
    field.addEventListener(type, () => answers.give(nth, field.value));
    field.onkeydown = (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== "Enter") return;
      event.preventDefault();
      const empty = fields.find((it) => !it.field.value);
      if (empty && field.value) empty.field.focus();
      else answers.check();
    };

    const box = make("span", { class: "blank" }, field, shown);
    if (part.blank && findBlank(part.blank)) overlay.pin(box, () => findBlank(part.blank));
    else below.push(make("span", { class: "field" }, ...copyOf(part.label), box));

    const update = () => {
      const given = answers.given[nth];
      if (field.value !== given) field.value = given;
      field.hidden = answers.isChecked;
      shown.hidden = !answers.isChecked;
      if (!answers.isChecked) return;
      const isWrong = !!given && !isRight(part, given);
      const isMissed = answers.isMissed(nth);
      shown.dataset.mark = isMissed ? "missed" : isWrong ? "wrong" : "right";
      shown.classList.toggle("focused", answers.focus === nth);
      const mistake = isMissed ? `; ${word("exercise_missed")}`
        : isWrong ? `; ${word("wrong_guess")}: ${given}` : "";
      shown.ariaLabel = `${field.ariaLabel}: ${part.solution}${mistake}`;
      shown.replaceChildren(...(isWrong ? [make("s", {}, given)] : []), part.solution);
    };
    return { field, update };
  });
  return [below, () => fields.forEach((it) => it.update())];
}

/**
 * Makes the controls for a variant whose picture is in the page. Returns those that go below it.
 * @type {(variant: Variant, answers: Answers, overlay: Overlay) => Controls}
 */
export const makeControls = (variant, answers, overlay) =>
  ({ options: makeOptions, "yes-no": makeYesAndNo, values: makeFields })[variant.kind](
    variant, answers, overlay);
