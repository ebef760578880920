/**
 * The panel on the right, which shows one tab at a time.
 *
 * @import { Editor } from "./types.js"
 *
 * @typedef {object} Tab
 * @property {HTMLElement} element
 * @property {() => void} draw called after every change while the tab is open
 * @property {(view: string) => void} [open] shows a part of it
 * @property {() => void} [close] called when another tab or another slide is selected
 */
import { make } from "../shared/make.js";
import { stored } from "../shared/stored.js";
import { protocolFile } from "./deck.js";
import { makePictureTab } from "./picture_tab.js";
import { makeProtocolTab } from "./protocol_tab.js";
import { makeSlideTab } from "./slide_tab.js";
import { makeStoryTab } from "./story_tab.js";
import { button } from "./widgets.js";

export class Panel {
  #body = make("div", { role: "tabpanel", id: "tab" });
  #name = "";

  /** @param {Editor} editor */
  constructor(editor) {
    this.deck = editor.deck;
    /** @type {Record<string, Tab>} */
    this.tabs = {
      Slide: makeSlideTab(editor),
      Story: makeStoryTab(editor),
      Picture: makePictureTab(editor),
      Protocol: makeProtocolTab(editor),
    };
    const names = Object.keys(this.tabs);
    this.buttons = names.map((name) =>
      button(name, () => this.open(name), { role: "tab", "aria-controls": "tab" }),
    );
    const list = make("div", { role: "tablist" }, ...this.buttons);
    list.addEventListener("keydown", ({ key }) => {
      const step = { ArrowRight: 1, ArrowLeft: -1 }[key];
      if (!step) return;
      const index = (names.indexOf(this.#name) + step + names.length) % names.length;
      this.open(names[index]);
      this.buttons[index].focus();
    });
    // All tabs stay in the page, so that their fields keep following the deck.
    this.#body.append(...Object.values(this.tabs).map(({ element }) => element));
    this.element = make("aside", { class: "panel", "aria-label": "Settings" }, list, this.#body);

    let { selected } = this.deck;
    this.open(stored("synod-editor-tab") || "Slide");
    this.deck.addEventListener("change", () => {
      if (selected !== (selected = this.deck.selected)) this.tabs[this.#name].close?.();
      this.tabs[this.#name].draw();
    });
  }

  /** @type {(name: string, view?: string) => void} */
  open(name, view) {
    const old = this.#name;
    this.#name = name;
    if (name !== old) this.tabs[old]?.close?.();
    stored("synod-editor-tab", name);
    document.body.dataset.tab = name;
    this.#body.setAttribute("aria-label", name);
    for (const control of this.buttons) {
      const isOpen = control.textContent === name;
      control.setAttribute("aria-selected", `${isOpen}`);
      control.tabIndex = isOpen ? 0 : -1;
      this.tabs[`${control.textContent}`].element.hidden = !isOpen;
    }
    if (view) this.tabs[name].open?.(view);
    this.deck.changed();
    this.tabs[name].draw();
  }

  /** Whether it shows the text of this file. @param {string | null} [file] */
  shows(file) {
    const protocol = this.deck.slide?.protocol;
    return this.#name === "Protocol" && !!protocol && file === protocolFile(protocol);
  }
}
