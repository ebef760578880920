/**
 * Everything that an author sees besides the page: a bar that says what has been written, and what
 * stands on top of the page. The page's own style does not reach it.
 *
 * @import { EditError, HistoryStatus } from "../api.js"
 * @import { Live } from "./types.js"
 */
import { describeError } from "../errors.js";
import { make } from "../make.js";
import { stored } from "../stored.js";
import { createAsk } from "./ask.js";
import { DESK, PAGE } from "./style.js";

/** Whether this tab edits. */
const EDITS = "synod-edits";
/** What the bar says after the page has been loaded again. */
const SAID = "synod-edits-said";

/** A style that the policy of the page allows. @param {string} text */
function sheet(text) {
  const made = new CSSStyleSheet();
  made.replaceSync(text);
  return made;
}

/**
 * An element whose contents have a style of their own. Keys that are pressed there mean nothing to
 * the page.
 * @type {(style: string, id?: string) => { host: HTMLElement, root: ShadowRoot }}
 */
export function island(style, id = "") {
  const host = make("div", { id });
  const root = host.attachShadow({ mode: "open" });
  root.adoptedStyleSheets = [sheet(style)];
  host.addEventListener("keydown", (event) => event.stopPropagation());
  return { host, root };
}

/** @type {(words: string, does: () => void, title?: string) => HTMLButtonElement} */
export function button(words, does, title) {
  const made = make("button", { type: "button" }, words);
  if (title) Object.assign(made, { title, ariaLabel: title });
  made.addEventListener("click", does);
  return made;
}

export class Desk {
  /** Called when nobody edits the page any more. */
  ended = () => {};
  /** Takes a letter that is typed outside of all texts. @param {string} letter */
  onLetter = (letter) => {
    if (letter.toLowerCase() === "e") this.end();
  };

  /**
   * @param {Live} live
   * @param {string} words what the bar says first
   * @param {...HTMLButtonElement} buttons
   */
  constructor(live, words, ...buttons) {
    this.live = live;
    this.ask = createAsk(live);
    const { host, root } = island(DESK, "synod-edit");
    this.host = host;
    this.root = root;
    this.style = sheet(PAGE);

    this.said = make("p", { role: "status" }, stored(SAID) || words);
    stored(SAID, "");
    this.undo = button("Undo", async () => this.take(await this.ask({ do: "undo" })));
    this.undo.hidden = true;
    const about = { class: "bar", role: "region", "aria-label": "Edit" };
    this.root.append(make("div", about, this.said, this.undo, ...buttons));

    document.body.append(this.host);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, this.style];
    document.addEventListener("keydown", this.onKey, true);
    stored(EDITS, "1");
  }

  /**
   * Takes over what the server says about a change.
   * @param {{ type: string, history?: HistoryStatus, saved?: string, undone?: string,
   *   redone?: string, error?: EditError }} answer
   */
  take({ history, saved, undone, redone, error }) {
    if (history) this.undo.hidden = !history.undo;
    const done = saved && `Saved in ${saved}` || undone && `Undone in ${undone}` ||
      redone && `Redone in ${redone}`;
    const words = done || error && describeError(error);
    if (words) this.said.textContent = words;
    this.said.classList.toggle("wrong", !done && !!words);
    if (words) stored(SAID, done || "");
  }

  end() {
    stored(EDITS, "");
    document.removeEventListener("keydown", this.onKey, true);
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((it) => it !== this.style);
    this.host.remove();
    this.ended();
    this.live.ended();
  }

  /** Letters belong to texts while somebody edits. @param {KeyboardEvent} event */
  onKey = (event) => {
    const target = /** @type {Element} */ (event.composedPath()[0]);
    const isText = target.closest?.("input, textarea, select, [contenteditable]");
    const key = (event.ctrlKey || event.metaKey) && event.key.toLowerCase();
    if (!isText && (key === "z" && event.shiftKey || key === "y" && event.ctrlKey)) {
      event.preventDefault();
      this.ask({ do: "redo" }).then((answer) => this.take(answer));
    }
    if (isText || event.key.length > 1 || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === " ") return;
    event.stopPropagation();
    this.onLetter(event.key);
  };
}
