/**
 * The list of all texts of a slide, including those that the page does not show: notes, and
 * everything that is still empty.
 *
 * @import { EditError, FieldWithDraft as Text, Group } from "../api.js"
 * @import { Answer } from "./types.js"
 * @typedef {(text: Text, before: string, typed: string) => Promise<Answer<"set_text">>} Save
 */
import { make } from "../make.js";
import { saveOnChange } from "./drafts.js";
import { explainError } from "./field.js";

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
    part.open = group === "slide" || these.some((text) => text.draft);
    part.append(...these.map((text) => row(text, save)));
    list.append(part);
  }
  return list;
}

/** @type {(text: Text, save: Save) => HTMLElement} */
function row(text, save) {
  const field = make("textarea", { rows: "1" });
  field.value = text.draft?.text ?? text.written;
  // A draft was typed over an older version, and must not silently replace a newer one.
  let before = text.draft?.before ?? text.written;
  const note = make("div", { class: "note", role: "alert" });

  const keep = saveOnChange(field, async (typed) => {
    const { error } = await save(text, before, typed);
    if (!error) text.written = before = typed;
    showError(error);
    return !error;
  });
  const retry = (version = before) => {
    before = version;
    keep(true);
  };
  /** Saving the other version changes no file, and ends the draft. @param {string} theirs */
  const takeTheirs = (theirs) => {
    field.value = theirs;
    retry(theirs);
  };
  /** @param {EditError} [error] */
  const showError = (error) => {
    note.hidden = !error;
    note.replaceChildren(...error ? explainError(error, field, retry, takeTheirs) : []);
  };
  showError(text.draft?.error);
  // Leaving the field would save it again, and replace the button in the middle of the click.
  note.addEventListener("mousedown", (event) => {
    if (event.target instanceof HTMLButtonElement) event.preventDefault();
  });

  field.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    keep(!note.hidden);
  });
  return make("div", {}, make("label", {}, text.called, field), note);
}
