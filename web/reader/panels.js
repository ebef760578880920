/** Dialogs, which are created when they open. */
import { make } from "../shared/make.js";
import { word } from "../shared/words.js";
import { KEYS } from "./actions.js";
import { numberOf, states } from "./deck.js";
import { jump } from "./go.js";
import { hereNumber } from "./talk.js";

/**
 * Opens a dialog with this title and body. It is removed when it closes.
 * @type {(title: string, ...body: ((Node | string))[]) => HTMLDialogElement}
 */
export function panel(title, ...body) {
  const close = make("button", { "data-do": "close" }, word("close"));
  const { language } = /** @type {any} */ (globalThis).words;
  const about = { "aria-label": title, lang: language };
  const dialog = make("dialog", about, make("h2", {}, title), ...body, close);

  dialog.addEventListener("close", () => dialog.remove());
  dialog.addEventListener("click", ({ target }) => {
    // The click may hit a part of a button.
    if (target === dialog || /** @type {Element} */ (target).closest("[data-do=close]")) {
      dialog.close();
    }
  });

  document.body.append(dialog);
  dialog.showModal();
  // The focused element may be far down, so we scroll back to the top.
  dialog.scrollTop = 0;
  return dialog;
}

/** Lists the keys. */
export function help() {
  /** @type {Record<string, string>} */
  const signs = { ArrowRight: "→", ArrowLeft: "←", ArrowUp: "↑", ArrowDown: "↓" };
  const rows = KEYS.map(([, keys, words]) => {
    const kbd = keys.split(" ").flatMap((key) => [" ", make("kbd", {}, signs[key] || key)]);
    return make("tr", {}, make("th", { scope: "row" }, words), make("td", {}, ...kbd.slice(1)));
  });

  panel(word("keys"), make("table", {}, ...rows));
}

/** Asks for the number of a slide and goes there. */
export function askWhere() {
  const input = make("input", { inputmode: "numeric" });
  const alert = make("p", { role: "alert" });
  const field = make("p", {}, make("label", {}, word("number"), " ", input));
  const dialog = panel(word("go_to_slide"), field, alert);

  input.focus();
  input.addEventListener("keydown", (event) => {
    if (event.key !== "Enter") return;
    const digits = input.value.trim();
    if (!/^\d{1,7}$/.test(digits)) alert.textContent = word("type_a_number");
    else if (numberOf(states(), Number(digits)) !== hereNumber()) {
      alert.textContent = jump(Number(digits));
    } else {
      // The reader is where they want to be. The key must not press what gets the focus now.
      event.preventDefault();
      dialog.close();
    }
  });
}
