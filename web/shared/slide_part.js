/** Asks which part of the pages of a PDF is the slide, as `--slide` says on the command line. */
import { make } from "./make.js";

/**
 * Returns the name of the chosen part, or nothing if the dialog is closed.
 * @param {string} name the name of the file
 * @param {{ doubtful: string, parts: string[] }} question `Reply::Question` of `crates/import/pdf`
 * @param {(title: string, ...content: HTMLElement[]) => HTMLDialogElement} openDialog
 * @returns {Promise<string>}
 */
export function askForSlidePart(name, { doubtful, parts }, openDialog) {
  const buttons = parts.map((part) => {
    const label = part === "whole" ? "The whole page" : `The ${part} half`;
    const button = make("button", { type: "button" }, label);
    button.addEventListener("click", () => dialog.close(part));
    return button;
  });
  const text = `“${name}” may have the speaker's notes on ${doubtful}. The part that you choose ` +
    "is published, and the text of the rest becomes notes.";
  const actions = make("p", { class: "actions" }, ...buttons);
  const dialog = openDialog("Which part is the slide?", make("p", {}, text), actions);
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => resolve(dialog.returnValue));
  });
}
