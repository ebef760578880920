/**
 * A text that is being changed where it stands, in its own size.
 *
 * @import { EditError, FieldWithDraft } from "../api.js"
 * @import { Answer } from "./types.js"
 */
import { describeProblem } from "../errors.js";
import { make } from "../make.js";
import { button } from "./desk.js";
import { trackDraft } from "./drafts.js";

/** The properties that a field takes over from the text below it. */
const LOOK = ["font", "letter-spacing", "color", "text-align", "text-transform", "direction"];
/** The minimum width of a field, in pixels. */
const WIDTH_MIN = 140;

/**
 * Puts a field over the element whose text it changes.
 * @type {(field: HTMLElement, over: Element) => void}
 */
export function place(field, over) {
  const box = over.getBoundingClientRect();
  const style = getComputedStyle(over);
  for (const name of LOOK) field.style.setProperty(name, style.getPropertyValue(name));
  if (over instanceof SVGElement) {
    // Letters of a picture are as large as the picture makes them.
    const size = Math.max(14, box.height * 0.8);
    field.style.font = `${style.fontWeight} ${size}px/1.2 ${style.fontFamily}`;
    field.style.color = style.fill;
  }

  const block = over.closest("h1, .under, header, section, main") || over;
  const room = block.getBoundingClientRect().right - box.left;
  const isInPicture = over instanceof SVGElement || over.closest("button");
  const width = isInPicture ? box.width + 60 : room;
  const left = Math.max(8, Math.min(box.left, innerWidth - WIDTH_MIN - 16));
  field.style.left = `${left}px`;
  field.style.top = `${Math.max(8, box.top)}px`;
  field.style.width = `${Math.min(Math.max(width, WIDTH_MIN), innerWidth - left - 16)}px`;
}

/**
 * The place in a text as written that follows as many letters as a place in the text as shown.
 * Signs of Markdown are not shown.
 * @type {(written: string, shown: string, letters: number) => number}
 */
export function placeIn(written, shown, letters) {
  let at = 0;
  for (const letter of shown.replace(/\s+/g, "").slice(0, letters)) {
    const next = written.indexOf(letter, at);
    if (next >= 0) at = next + 1;
  }
  return at;
}

/**
 * Returns the contents of a note that says why a text has not been saved, and offers what to do.
 * @param {EditError} error
 * @param {HTMLTextAreaElement} field
 * @param {(before?: string) => void} retry saves again, over the version `before` if there is one
 * @param {(theirs: string) => void} takeTheirs gives up the text after a conflict
 */
export function explainError(error, field, retry, takeTheirs) {
  const problems = error.kind === "rejected" ? error.problems : [];
  const lines = problems.map(describeProblem);
  const fixes = problems.flatMap(({ replacement }) => replacement ?? []);
  const offers = fixes.flatMap(({ word, candidates }) => candidates.map((candidate) =>
    button(`Write “${candidate}”`, () => {
      field.value = field.value.replace(word, candidate);
      retry();
    })));
  if (error.kind === "conflict") {
    const { current } = error;
    lines.push(`In the meantime, this text has been changed elsewhere. It is now:\n${current}`);
    offers.push(button("Keep mine", () => retry(current)),
      button("Take the other one", () => takeTheirs(current)));
  }
  // A problem outside of the deck, such as a locked file, may go away by itself.
  if (problems.some(({ file }) => !file)) offers.push(button("Try again", () => retry()));
  return [...lines.map((line) => make("p", {}, line)), make("div", {}, ...offers)];
}

export class Field {
  isOpen = true;
  /** The last request to save the text. @type {Promise<Answer<"set_text">> | undefined} */
  saving;

  /**
   * Opens a field over an element, with the draft of its text if there is one.
   * @param {ShadowRoot} desk where fields stand
   * @param {Element} over
   * @param {FieldWithDraft} text
   * @param {(before: string, typed: string) => Promise<Answer<"set_text">>} save
   * @param {(way: number) => void} closed called at the end, with 1 or -1 if the author goes on to
   *   the next or to the previous text
   */
  constructor(desk, over, text, save, closed) {
    this.over = over;
    this.before = text.draft?.before ?? text.written;
    this.save = save;
    this.closed = closed;
    this.field = make("textarea", { class: "field", "aria-label": text.called, rows: "1" });
    this.field.value = text.draft?.text ?? text.written;
    this.note = make("div", { class: "note", role: "alert", hidden: "" });
    desk.append(this.field, this.note);
    place(this.field, over);
    over.setAttribute("data-typed", "");

    this.field.addEventListener("input", () => this.grow());
    this.field.addEventListener("keydown", (event) => this.press(event));
    // Whoever looks at another window comes back to the open field.
    this.field.addEventListener("blur", () => {
      if (document.hasFocus() && this.note.hidden) this.keep();
    });
    trackDraft(this.field, {
      isUnsaved: () => this.field.value !== this.before && this.field.ariaBusy !== "true",
      save: () => this.keep().then(() => this.saving),
    });
    this.grow();
    this.field.focus();
    if (text.draft) this.tell(text.draft.error);
  }

  /** Puts the cursor behind some letters of the text. @param {number} [letters] by default, all */
  point(letters = Infinity) {
    const { value } = this.field;
    const at = placeIn(value, `${this.over.textContent}`, letters);
    const cursor = letters === Infinity ? value.length : at;
    this.field.setSelectionRange(cursor, cursor);
  }

  /** Makes room for what has been typed. */
  grow() {
    this.field.style.height = "0";
    this.field.style.height = `${this.field.scrollHeight}px`;
    const { bottom, left } = this.field.getBoundingClientRect();
    this.note.style.left = `${left}px`;
    this.note.style.top = `${Math.min(bottom + 12, innerHeight - this.note.offsetHeight - 8)}px`;
  }

  /** @param {KeyboardEvent} event */
  press(event) {
    if (event.isComposing || event.key === "Enter" && event.shiftKey) return;
    /** @type {Record<string, () => void>} */
    const keys = {
      Enter: () => this.keep(),
      Escape: () => this.close(),
      Tab: () => this.keep(event.shiftKey ? -1 : 1),
    };
    if (!keys[event.key]) return;
    event.preventDefault();
    keys[event.key]();
  }

  /** Saves the text, and closes the field if that was possible. */
  async keep(way = 0) {
    const { value } = this.field;
    if (!this.isOpen || this.field.ariaBusy === "true") return;
    if (value === this.before) {
      this.close(way);
      return;
    }
    this.field.ariaBusy = "true";
    this.saving = this.save(this.before, value);
    const answer = await this.saving;
    this.field.ariaBusy = "false";
    if (answer.error) this.tell(answer.error);
    else this.close(way);
  }

  close(way = 0) {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.over.removeAttribute("data-typed");
    this.field.remove();
    this.note.remove();
    this.closed(way);
  }

  /** Says why the text has not been saved, and offers what to do. @param {EditError} error */
  tell(error) {
    this.note.replaceChildren(...explainError(error, this.field, (before = this.before) => {
      this.before = before;
      this.keep();
    }, () => this.close()));
    this.note.hidden = false;
    this.grow();
    this.field.focus();
  }
}
