/**
 * The pages of the deck, and the frames that show them. Thanks to the frames, full screen survives
 * a change of page.
 */
import { changeAddress } from "../shared/address.js";
import { inSimulator, WINDOW } from "../shared/framed.js";
import { isHosted } from "../shared/links.js";
import { loadAhead, loadFrame, showFrame } from "../shared/loading.js";
import { find } from "../shared/make.js";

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

/** @type {(name: string, simulates?: boolean) => string} */
export const addressOf = (name, simulates) => (simulates ? inSimulator(name) : name);

/**
 * Shows a page in a frame, if it belongs to the deck.
 * @type {(frame: HTMLIFrameElement, name: string, simulates?: boolean) => void}
 */
export function load(frame, name, simulates) {
  if (!isPage(name)) return;
  const html = htmlOf(name);
  if (html) frame.srcdoc = html;
  else frame.contentWindow?.location.replace(addressOf(name, simulates));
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

/** Whether slides come over the network, which may fail. Otherwise one frame shows them all. */
const isRemote = isHosted && !DECK.shared;

/** Shows the slide that has started, and loads the one after it. @param {{ next: string }} said */
export function showStarted({ next }) {
  if (!isRemote) return;
  showFrame();
  // The empty frame of the template is replaced, too.
  if (WINDOW.frame.id !== "slide") find("#slide")?.remove();
  WINDOW.frame.id = "slide";
  loadAhead(next);
}

/**
 * Calls `recover` when a slide does not load, unless the host forbids frames.
 * @param {() => void} recover
 */
export function onFailure(recover) {
  WINDOW.fail = (isForbidden) => {
    if (isForbidden) find("#unframed")?.removeAttribute("hidden");
    else recover();
  };
}

Object.assign(WINDOW, {
  frame: find("#slide"),
  /** @type {typeof WINDOW.load} */
  load(name, simulates) {
    if (!isRemote) load(WINDOW.frame, name, simulates);
    else if (isPage(name)) loadFrame(addressOf(name, simulates));
  },
  /** @type {typeof WINDOW.addFrame} */
  addFrame(src) {
    const model = find("#slide");
    const frame = Object.assign(model.cloneNode(), { src, className: "" });
    for (const name of ["id", "data-loaded", "data-failed"]) frame.removeAttribute(name);
    return model.parentNode.appendChild(frame);
  },
  isPage,
});
