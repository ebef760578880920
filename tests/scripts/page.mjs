/**
 * Stands in for a page, so that modules that write on one can be tested without a browser. `BADGES`
 * are the elements beside the picture, and `TOLD` has the sentences of its story.
 */
const nothing = () => undefined;

/** @type {any[]} */
export const BADGES = [];

/** @type {{ children: any[] }} */
export const TOLD = { children: [] };

/** An element that keeps its text. */
export const element = () => ({
  textContent: "",
  attributes: {},
  append(...all) {
    this.textContent = all.join("");
  },
  setAttribute(name, value) {
    this.attributes[name] = value;
  },
  toString() {
    return this.textContent;
  },
});

/** A piece of text. */
class Words {
  constructor(words) {
    this.words = words;
  }

  toString() {
    return this.words;
  }
}

Object.assign(globalThis, {
  self: { origin: "null" },
  window: { name: "" },
  parent: {},
  location: { href: "", pathname: "", search: "", hash: "" },
  addEventListener: nothing,
  matchMedia: () => ({ matches: false }),
  Text: Words,
  document: {
    createElement: element,
    querySelector: (selector) => (selector === "#told" ? TOLD : undefined),
    querySelectorAll: () => BADGES,
    documentElement: { dataset: {} },
  },
});
