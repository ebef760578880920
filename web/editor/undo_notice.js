/**
 * Says what Undo or Redo has changed, and shows it if it is out of sight.
 *
 * @import { Editor } from "./types.js"
 */
import { toast } from "./widgets.js";

/** What the labels of the history mean to an author. @type {[RegExp, string][]} */
const SUBJECTS = [
  [/^protocols\/(.*)\.protocol.*/, "the protocol “$1”"],
  [/.*column subtitle$/, "the text of this slide"],
  [/.*column more$/, "“More” on this slide"],
  [/.*column (\w+)$/, "the $1 of this slide"],
  [/^(scenes\.toml|scene\.).*/, "the picture or the story of this slide"],
  [/.*\.(tsv|csv|xls[xm]|ods)$/, "the slides"],
  [/.*\.(avif|gif|jpe?g|png|svg|webp)$/, "the images"],
  [/^(deck\.toml.*|[\w.-]+(, [\w.-]+)*)$/, "the settings of the deck"],
];

/** @param {Editor} editor */
export function announceReverts(editor) {
  editor.deck.addEventListener("revert", (event) => {
    const { way, label } = /** @type {CustomEvent} */ (event).detail;
    const [pattern, words] = SUBJECTS.find(([pattern]) => pattern.test(label)) ?? [/$/, ""];
    const isInCode = document.activeElement?.closest(".cm-editor");
    if (label.startsWith("protocols/") && !isInCode) editor.open("Protocol");
    // The slide shows no more of a story than a few dots.
    const tab = document.querySelector("[role=tab][aria-selected=true]")?.textContent;
    if (/^scene/.test(label) && tab !== "Picture") editor.open("Story");
    toast(`${way === "undo" ? "Undid" : "Redid"} a change to ${label.replace(pattern, words)}.`);
  });
}
