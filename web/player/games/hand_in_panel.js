/** Shows the link that a student hands in, with a button that copies it. */
import { fill, word } from "../../shared/words.js";
import { make } from "../../shared/make.js";
import { panel } from "../../reader/panels.js";

/** @type {(link: string, id: string, length: string, isGoalReached: boolean) => void} */
export function showHandInPanel(link, id, length, isGoalReached) {
  const outcome = isGoalReached ? `✓ ${word("goal_reached")}` : `✕ ${word("goal_not_reached")}`;
  const linkField = make("textarea", { readonly: "", rows: "4", "aria-label": word("link") }, link);
  linkField.onfocus = () => linkField.select();

  const dialog = panel(
    word("hand_in"),
    make("p", {}, `${outcome} (${length})`),
    make("p", {}, fill(word("send_link"), { id })),
    linkField,
    makeCopyButton(linkField),
  );
  dialog.className = "hand-in";
}

/** @param {HTMLTextAreaElement} linkField */
function makeCopyButton(linkField) {
  const button = make("button", { class: "copy", "aria-live": "polite" }, word("copy_link"));
  button.onclick = () => {
    linkField.select();
    // Unlike the Clipboard API, this also works on sites without HTTPS, and in frames.
    if (document.execCommand("copy")) button.textContent = `✓ ${word("link_copied")}`;
    button.focus();
  };
  return button;
}
