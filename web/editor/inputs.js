/**
 * Connects fields with the places that they edit: typing becomes a draft, and changes from
 * elsewhere appear in the field.
 *
 * @import { Deck } from "./deck.js"
 * @import { Drafts } from "./drafts.js"
 * @import { Target } from "./types.js"
 *
 * @typedef {object} BoundField
 * @property {TextField} field
 * @property {HTMLElement} box the element around it
 * @property {() => Target | undefined} target
 * @property {() => void} sync
 * @property {(place: Target) => void} moveTo follows its text to another place, with its cursor
 */
import { make } from "../shared/make.js";
import { idOf } from "./drafts.js";
import { TextField } from "./text/index.js";
import { toast } from "./widgets.js";

export class Inputs {
  /** @type {Set<BoundField>} */
  #fields = new Set();
  /** @type {Map<Element, () => void>} */
  #watchers = new Map();
  /** @type {Map<string, Promise<string | undefined>>} */
  #images = new Map();
  /** Takes the files that are pasted or dropped. @type {(files: File[]) => void} */
  onFiles = () => {};
  onSelection = () => {};

  /** @param {Deck} deck @param {Drafts} drafts */
  constructor(deck, drafts) {
    this.deck = deck;
    this.drafts = drafts;
    deck.addEventListener("change", () => this.sync());
    // The next keys were meant for that slide, and must not reach the one that takes its place.
    deck.addEventListener("slidegone", () => this.focused?.field.element.blur());
    deck.followTexts(({ follow }) => this.#followTexts(follow));
  }

  /**
   * Keeps the field in which the author is typing with its text. If that is gone, the next keys
   * must not reach its neighbour.
   * @param {import("./moved_texts.js").Follow} follow
   */
  #followTexts(follow) {
    const { focused } = this;
    const target = focused?.target();
    if (!focused || !target) return;
    const moved = follow(target);
    if (!moved) focused.field.element.blur();
    else if (moved !== target) focused.moveTo(moved);
  }

  sync() {
    for (const bound of this.#fields) {
      if (bound.box.isConnected) bound.sync();
      // A field that has just been made is put into the page right after.
      else
        queueMicrotask(() => {
          if (!bound.box.isConnected && this.#fields.delete(bound)) bound.field.destroy();
        });
    }
    for (const [element, update] of this.#watchers) {
      if (element.isConnected) update();
      else queueMicrotask(() => element.isConnected || this.#watchers.delete(element));
    }
  }

  /** The rich text field that has the focus. */
  get focused() {
    return [...this.#fields].find(({ field }) => field.hasFocus());
  }

  /** @param {string} label */
  findField(label) {
    const fields = [...this.#fields].map(({ field }) => field);
    return fields.find(({ element }) => element.getAttribute("aria-label") === label);
  }

  /**
   * Calls `update` now, and after each change for as long as `element` is in the page.
   * @template {Element} T @param {T} element @param {() => void} update
   */
  watch(element, update) {
    this.#watchers.set(element, update);
    update();
    return element;
  }

  /**
   * Makes a field for Markdown. With a function, its place may change, as when another slide is
   * selected.
   * @param {Target | (() => Target | undefined)} target
   * @param {{ format: "line" | "block" | "notes", label: string, placeholder?: string,
   *   onEnter?: () => void }} options
   * @returns {BoundField}
   */
  rich(target, options) {
    const box = make("div", { class: "rich", "data-format": options.format });
    /** @type {Target | undefined} */
    let bound;
    let shown = "";
    const field = new TextField(box, {
      ...options,
      onChange: (text) => {
        shown = text;
        if (bound) this.drafts.write(bound, text);
      },
      onSelection: () => this.onSelection(),
      onFiles: (files) => this.onFiles(files),
      onNotice: toast,
      loadImage: (name) => this.#loadImage(name),
      loadDiagram: async (file) => (await this.deck.ask({ do: "image", file })).diagram,
    });
    const sync = () => {
      const next = typeof target === "function" ? target() : target;
      const reset = !next || !bound || idOf(next) !== idOf(bound);
      const text = next ? this.drafts.read(next) : "";
      if ((!next && !bound) || (!reset && text === shown)) return;
      [bound, shown] = [next, text];
      field.setText(text, { reset, movesCursor: this.deck.isShowingRevert });
    };
    /** @param {Target} place */
    const moveTo = (place) => {
      bound = place;
      if (typeof target !== "function") target = place;
    };
    const made = { field, box, target: () => bound, sync, moveTo };
    this.#fields.add(made);
    sync();
    return made;
  }

  /**
   * Returns the box of a field in a list that is being drawn anew. The one in which the author is
   * typing stays, with its cursor and a space at its end.
   * @type {(target: Target, options: Parameters<Inputs["rich"]>[1]) => HTMLElement}
   */
  listItem(target, options) {
    const { focused } = this;
    const typedIn = !focused?.box.closest(".canvas") && focused?.target();
    const isTypedIn = focused && typedIn && idOf(typedIn) === idOf(target);
    if (!isTypedIn) return this.rich(target, options).box;

    focused.field.element.setAttribute("aria-label", options.label);
    // A field loses the focus when it moves to the new list.
    queueMicrotask(() => focused.field.focus());
    return focused.box;
  }

  /**
   * Makes a field for a text without markup.
   * @param {Target} target
   * @param {HTMLInputElement | HTMLTextAreaElement} [input]
   */
  plain(target, input = make("input", { type: "text" })) {
    input.addEventListener("input", () => this.drafts.write(target, input.value));
    return this.watch(input, () => {
      const text = this.drafts.read(target);
      if (input.value !== text) input.value = text;
    });
  }

  /** @param {string} file */
  #loadImage(file) {
    const url =
      this.#images.get(file) ??
      this.deck.ask({ do: "image", file }).then(({ url }) => {
        if (!url) this.#images.delete(file);
        return url ?? undefined;
      });
    this.#images.set(file, url);
    return url;
  }
}
