/**
 * The pages of the deck, and the frames that show them. Thanks to the frames, full screen survives
 * a change of page.
 */
import { changeAddress } from "../shared/address.js";
import { inSimulator, WINDOW } from "../shared/framed.js";
import { isRefused } from "../shared/links.js";

/**
 * @typedef {object} DeckPage
 * @property {string} name
 * @property {string} title
 * @property {string} heading
 * @property {string} place its position in the deck: `3 / 23`
 * @property {number} beats the number of beats in its story
 * @property {string} [notes]
 * @property {(string | number)[]} [html] if the deck is a single document, its HTML as texts and
 *   indexes into `shared`
 *
 * @typedef {object} Deck
 * @property {DeckPage[]} pages every slide, in order
 * @property {(string | number)[]} [overview]
 * @property {(string | { after: string })[]} [shared] an image is the first URL after this text
 *   in the style sheet
 * @property {boolean} hasNotes
 */

/** @type {Deck} */
export const DECK = JSON.parse(String(document.getElementById("deck")?.textContent));

/** The page called `name`; undefined if the deck has none. @param {string} name */
export const pageNamed = (name) => DECK.pages.find((page) => page.name === name);

/** @param {string} name */
export const isPage = (name) => !!pageNamed(name) || name === "overview.html";

/**
 * Names the frame with the current slide. From the name, a slide knows which window it is in.
 * @param {string} name
 */
export function nameFrame(name) {
  const { frame } = WINDOW;
  if (frame.name === name) return;
  frame.name = name;
  // Browsers only read the name when a frame is inserted into the page.
  frame.parentNode?.append(frame);
}

/** @type {string | undefined} */
let css;

/** A part that pages share, which the document stores only once. @param {number} index */
function sharedPart(index) {
  const part = DECK.shared?.[index];
  if (typeof part !== "object") return part;
  css ??= String(document.querySelector("style")?.textContent);
  const start = css.indexOf("url(", css.indexOf(part.after)) + "url(".length;
  return css.slice(start, css.indexOf(")", start));
}

/** The HTML of a page; empty unless the deck is a single document. @param {string} name */
function htmlOf(name) {
  const page = pageNamed(name);
  const parts = page ? page.html : DECK.overview;
  const html = parts?.map((part) => (typeof part === "number" ? sharedPart(part) : part));
  return html?.join("") ?? "";
}

/**
 * Shows a page in a frame, if it belongs to the deck.
 * @type {(frame: HTMLIFrameElement, name: string, simulates?: boolean) => void}
 */
export function load(frame, name, simulates) {
  if (!isPage(name)) return;
  const html = htmlOf(name);
  if (html) frame.srcdoc = html;
  else frame.contentWindow?.location.replace(simulates ? inSimulator(name) : name);
}

/** Whether this is the single document, in the frame where another window shows its slide. */
export const isInPlaceOfSlide =
  !!DECK.shared && parent !== window && /^synod-(above|talk)/.test(window.name);

/**
 * Replaces this document with the slide in its address, which then talks to the window around it
 * like any other. On the disk, that window could not read the slide out of this file.
 */
export function becomeSlide() {
  const [, name = "", run = ""] = /^#([\w-]+\.html)(.*)/.exec(location.hash) || [];
  const html = htmlOf(pageNamed(name) ? name : DECK.pages[0].name);
  // The slide would take a page's name in its address for a request to go there.
  changeAddress("replaceState", null, run || "#");
  document.open();
  document.write(html);
  document.close();
}

document.getElementById("slide")?.addEventListener("load", () => {
  document.getElementById("unframed")?.toggleAttribute("hidden", !isRefused(WINDOW.frame));
});

Object.assign(WINDOW, {
  frame: document.getElementById("slide"),
  /** @type {typeof WINDOW.load} */
  load: (name, simulates) => load(WINDOW.frame, name, simulates),
  isPage,
});
