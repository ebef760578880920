/**
 * The list of all texts of a slide, including those that the page does not show: notes, and
 * everything that is still empty.
 *
 * @import { FieldWithDraft as Text, Group } from "../api.js"
 * @import { Answer } from "./types.js"
 * @typedef {(text: Text, typed: string) => Promise<Answer<"set_text">>} Save
 */
import { make } from "../make.js";
import { saveOnChange } from "./drafts.js";

/** The heading of each part of the list, in their order. @type {Record<Group, string>} */
const HEADINGS = {
  slide: "This slide",
  story: "Story",
  picture: "Picture",
  protocol: "Protocol",
  deck: "All slides",
};

/**
 * Makes the list.
 * @param {Text[]} texts
 * @param {Save} save
 */
export function listOf(texts, save) {
  const list = make("div", { class: "list", role: "region", "aria-label": "All texts" });
  for (const [group, name] of Object.entries(HEADINGS)) {
    const these = texts.filter((text) => text.group === group);
    if (!these.length) continue;
    const part = make("details", {}, make("summary", {}, name));
    part.open = group === "slide";
    part.append(...these.map((text) => row(text, save)));
    list.append(part);
  }
  return list;
}

/** @type {(text: Text, save: Save) => HTMLElement} */
function row(text, save) {
  const field = make("textarea", { rows: "1" });
  field.value = text.draft?.text ?? text.written;
  const keep = saveOnChange(field, async (typed) => {
    const isSaved = !(await save(text, typed)).error;
    if (isSaved) text.written = typed;
    return isSaved;
  });
  field.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    keep();
  });
  return make("label", {}, text.called, text.draft ? " (draft, not saved)" : "", field);
}
