/**
 * The shortcuts of the editor. Each needs Ctrl or Cmd, or is a function key: letters are for
 * typing.
 *
 * @import { Editor } from "./types.js"
 */
import { toast } from "./widgets.js";

/** The parts between which F6 moves. */
const REGIONS = [
  ".toolbar button",
  ".thumbnail[aria-current=true]",
  ".overlay.title [role=textbox]",
  ".notes [role=textbox]",
  "[role=tab][aria-selected=true]",
];

/** @param {Editor} editor */
export function startKeys(editor) {
  addEventListener("keydown", (event) => onKey(editor, event), true);
  editor.frame.addEventListener("key", (passed) => {
    const event = /** @type {CustomEvent<KeyboardEvent>} */ (passed).detail;
    onKey(editor, event);
    // The slide has shortcuts of its own. Only those that play it are left.
    const isControl = /** @type {Element} */ (event.target).closest("button, [role=button], input");
    const isLetter = event.key.length === 1 && !(event.key === " " && isControl);
    if (!isLetter && !/^(Home|End)$/.test(event.key)) return;
    event.stopPropagation();
    if (event.key === " ") event.preventDefault();
  });
  // The menu of a browser or a touch keyboard sends no key.
  addEventListener(
    "beforeinput",
    (event) => {
      const way = { historyUndo: "undo", historyRedo: "redo" }[event.inputType];
      if (way && editor.inputs.focused) revert(editor, /** @type {any} */ (way), event);
    },
    true,
  );
}

/** The letter of a key, or on other alphabets that of its place. @param {KeyboardEvent} event */
const letterOf = ({ key, code }) =>
  (/^[a-z]$/i.test(key) || key.length > 1 ? key : code.replace(/^Key/, "")).toLowerCase();

/** @type {(editor: Editor, event: KeyboardEvent) => void} */
function onKey(editor, event) {
  if (event.isComposing || document.querySelector("dialog[open]")) return;
  if (event.key === "F6") return moveToRegion(event);
  // On many keyboards, Ctrl and Alt together type a character.
  if ((!event.ctrlKey && !event.metaKey) || event.altKey) return;

  const letter = letterOf(event);
  if (letter === "z") return revert(editor, event.shiftKey ? "redo" : "undo", event);
  if (letter === "y") return revert(editor, "redo", event);
  if (letter === "m") editor.canvas.addSlide();
  else if (letter === "s") {
    editor.deck.flush();
    toast("Changes are saved as you type.");
  } else return;
  event.preventDefault();
  event.stopPropagation();
}

/**
 * The deck has one history. A text that it has refused is not part of that, and is undone in its
 * field. A refused setting is put back.
 * @type {(editor: Editor, way: "undo" | "redo", event: Event) => void}
 */
function revert({ deck, drafts, inputs }, way, event) {
  const element = /** @type {Element} */ (event.target);
  if (element.closest?.("[data-own-undo], .cm-editor, .text-popover")) return;
  event.preventDefault();
  event.stopPropagation();

  const { focused } = inputs;
  const target = focused?.target();
  const setting = way === "undo" && !target && drafts.refusedSetting;
  if (setting) return drafts.discard(setting);
  const draft = target && drafts.find(target);
  const isLocal = draft && (draft.error || draft.target.kind === "local" || !deck.isOnline);
  if (!isLocal) deck.revert(way);
  else if (!focused?.field[way]()) toast(`There is nothing to ${way} in this draft.`);
}

/** @param {KeyboardEvent} event */
function moveToRegion(event) {
  event.preventDefault();
  const parts = [".toolbar", ".strip", ".canvas", ".notes", ".panel"];
  const index = parts.findIndex((part) => document.activeElement?.closest(part));
  // A page of a PDF has no fields, so there the canvas is skipped.
  for (const distance of [1, 2]) {
    const selector = REGIONS.at((index + (event.shiftKey ? -distance : distance)) % REGIONS.length);
    const next = /** @type {HTMLElement?} */ (document.querySelector(`${selector}`));
    if (!next?.closest("[hidden]")) return next?.focus();
  }
}
