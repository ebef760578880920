/**
 * Finds out which texts of the deck the page shows, and where.
 *
 * @import { FieldWithDraft as Text } from "../api.js"
 */

/** Texts are the same if only their spaces differ. @param {string | null} text */
const key = (text) => `${text}`.replace(/\s+/g, "").toLowerCase();

/** The words in a piece of HTML. @param {string} html */
function wordsIn(html) {
  const holder = document.createElement("template");
  holder.innerHTML = html;
  return key(holder.content.textContent);
}

/** A pattern for a text in which values in braces stand for anything. @param {string} text */
function pattern(text) {
  const parts = text.split(/\{[^}]*\}/);
  if (parts.length < 2 || !parts.some((part) => part.length > 2)) return undefined;
  const written = parts.map((part) => part.replace(/[\\^$.*+?()[\]{}|/]/g, "\\$&"));
  return new RegExp(`^${written.join(".+")}$`);
}

/**
 * An element with `display: contents`, such as a caption, has no box of its own to check.
 * @type {(element: Element) => boolean}
 */
function isVisible(element) {
  const parent = getComputedStyle(element).display === "contents" && element.parentElement;
  return parent ? isVisible(parent) : !!element.checkVisibility?.({ visibilityProperty: true });
}

/**
 * A word or a paragraph of a caption may equal another text, but a click on it means the caption.
 * @type {(element: Element, shown: Map<Element, Text>) => boolean}
 */
const isPartOfCaption = (element, shown) =>
  !!element.closest(".caption") && [...shown.keys()].some((outer) => outer.contains(element));

/** Where the page says what happens. */
const SAID = "[role=status], .judged";

/**
 * The elements that show a text of the deck, in the order of the page.
 * @type {(texts: Text[]) => Map<Element, Text>}
 */
export function shownTexts(texts) {
  /** @type {Map<string, Text[]>} */
  const known = new Map();
  /** @type {[RegExp, Text][]} */
  const patterns = [];

  for (const text of texts) {
    for (const words of text.rendered.map(wordsIn).filter(Boolean)) {
      known.set(words, [...known.get(words) || [], text]);
      const filled = pattern(words);
      if (filled) patterns.push([filled, text]);
    }
  }

  // A story may say the same twice.
  const beat = Number(document.querySelector("main")?.dataset.beat);
  /** @type {Map<Element, Text>} */
  const shown = new Map();
  for (const element of document.querySelectorAll("main *, .footer")) {
    const words = key(element.textContent);
    const isWhole = [...element.children].every((child) => key(child.textContent) !== words);
    if (!words || !isWhole || !isVisible(element) || isPartOfCaption(element, shown)) continue;
    const same = known.get(words) || [];
    const text = same.find((it) => it.beat === beat) || same[0] ||
      element.closest(SAID) && patterns.find(([filled]) => filled.test(words))?.[1];
    if (text) shown.set(element, text);
  }
  const caption = document.querySelector(".said .caption:empty");
  const empty = texts.find(({ spot, rendered }) =>
    spot.in === "cell" && spot.column === "subtitle" && !rendered[0]);
  if (caption && empty) shown.set(caption, empty);
  for (const badge of document.querySelectorAll(".badge")) {
    const text = nameOf(badge, texts);
    if (text && badge.checkVisibility?.()) shown.set(badge, text);
  }
  return shown;
}

/** The name of the actor with this badge. @type {(badge: Element, texts: Text[]) => Text?} */
function nameOf(badge, texts) {
  const actor = /** @type {SVGElement | null} */ (badge.closest("[data-actor]"))?.dataset.actor;
  /** @param {Text} text */
  const isIt = ({ spot }) => spot.in === "actor" && `${spot.role} ${spot.number}` === actor;
  return texts.find(isIt) || null;
}
