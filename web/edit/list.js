/**
 * The list of all texts of a slide, including those that the page does not show: notes, and
 * everything that is still empty.
 *
 * @import { Answer, Text } from "./types.js"
 */
import { make } from "../make.js";
import { saveOnChange } from "./drafts.js";

/**
 * What the parts of the list are called, and which texts are in each.
 * @type {[string, RegExp][]}
 */
const PARTS = [
  ["This slide", /^(title|headline|question|text|more|notes)(:|$)/],
  ["Story", /^(sentence|answer|if nobody)/],
  ["Picture", /^(name|what .* (says|holds)|message|the picture|title of the box|how runs)/],
  ["Protocol", /^(protocol|register|value)/],
  ["All slides", /^/],
];

/**
 * Makes the list.
 * @param {Text[]} texts
 * @param {(text: Text, typed: string) => Promise<Answer>} save
 */
export function listOf(texts, save) {
  const list = make("div", { class: "list", role: "region", "aria-label": "All texts" });
  const rest = new Set(texts);
  for (const [name, isIn] of PARTS) {
    const these = [...rest].filter((text) => isIn.test(text.called));
    these.forEach((text) => rest.delete(text));
    if (!these.length) continue;
    const part = make("details", {}, make("summary", {}, name));
    part.open = name === "This slide";
    part.append(...these.map((text) => row(text, save)));
    list.append(part);
  }
  return list;
}

/** @type {(text: Text, save: (text: Text, typed: string) => Promise<Answer>) => HTMLElement} */
function row(text, save) {
  const field = make("textarea", { rows: "1" });
  field.value = text.written;
  const keep = saveOnChange(field, async (typed) => {
    const isSaved = (await save(text, typed)).saved !== undefined;
    if (isSaved) text.written = typed;
    return isSaved;
  });
  field.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    keep();
  });
  return make("label", {}, text.called, field);
}
