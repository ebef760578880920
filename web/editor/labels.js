/**
 * Lets an author change the words in a picture by clicking them: labels, names, answers, and the
 * sentences of the protocol.
 *
 * @import { TextField } from "../shared/api.js"
 * @import { Editor } from "./types.js"
 */
import { find, make } from "../shared/make.js";
import { removedTarget } from "./drafts.js";
import { shownTexts } from "./shown_texts.js";
import { button, labelled, openDialog } from "./widgets.js";

/** @param {Editor} editor */
export function startLabels(editor) {
  const { deck, frame, canvas } = editor;
  /** @type {Map<Element, TextField>} */
  let shown = new Map();

  // The picture changes too often to keep marks on it, so they are found when the pointer comes.
  const mark = () => {
    for (const element of shown.keys()) element.removeAttribute("data-edits");
    const page = canvas.isLent ? undefined : frame.document;
    // Titles, captions and the sentences of a story have fields of their own.
    const texts = deck.current?.texts.filter(
      ({ location, beat, group }) => location.in !== "cell" && !beat && group !== "deck",
    );
    shown =
      page && texts && !page.querySelector("[data-points-at]")
        ? shownTexts(page, texts)
        : new Map();
    for (const element of shown.keys()) {
      // A click on a value is meant for its actor.
      if (!element.closest(".value")) element.setAttribute("data-edits", "");
    }
  };
  frame.addEventListener("load", () =>
    frame.document?.documentElement.addEventListener("pointerenter", mark),
  );

  frame.addEventListener("press", (event) => {
    const click = /** @type {CustomEvent<MouseEvent>} */ (event).detail;
    if (!click.isTrusted || !click.detail) return;
    // The question of an exercise has values in braces, so it is edited in the panel.
    if (/** @type {Element} */ (click.target).closest(".exercise > .ask")) {
      editor.open("Story");
      find("[data-key=exercise] input")?.focus();
      return;
    }
    mark();
    const element = /** @type {Element} */ (click.target).closest("[data-edits]");
    const text = element && shown.get(element);
    if (!text) return;
    click.preventDefault();
    click.stopPropagation();
    frame.play(false);
    openLabel(editor, text);
  });
}

/** @type {(editor: Editor, text: TextField) => void} */
function openLabel({ deck, drafts }, text) {
  const { label } = text;
  const nth = deck.current?.texts.filter((other) => other.label === label).indexOf(text) ?? 0;
  const slide = deck.selected;
  /** @type {import("./types.js").Target} */
  let target = { kind: "field", slide, label, nth };
  const closed = new AbortController();
  deck.followTexts(({ follow }) => {
    target = follow(target) ?? removedTarget(slide);
  }, closed.signal);
  const input = make("input", { type: "text", autofocus: "", "data-own-undo": "" });
  const shown = (input.value = drafts.read(target));
  // Half a name could be that of something else, so it is saved only at the end.
  const save = () => input.value !== shown && drafts.write(target, input.value);
  input.addEventListener("keydown", (event) => {
    if (event.key === "Enter" && !event.isComposing) dialog.close();
  });

  const name =
    label === "protocol" ? "Text in the protocol" : label[0].toUpperCase() + label.slice(1);
  const dialog = openDialog(
    "Change this text",
    labelled(name, input),
    make(
      "p",
      { class: "actions" },
      button("Done", () => dialog.close(), { class: "main" }),
    ),
  );
  dialog.classList.add("small");
  input.select();
  addEventListener("pagehide", save, { signal: closed.signal });
  dialog.addEventListener("close", () => {
    closed.abort();
    save();
  });
}
