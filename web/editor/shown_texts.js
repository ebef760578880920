/**
 * Finds out which texts of the deck the page shows, and where.
 *
 * @import { TextField as Text } from "../shared/api.js"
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

/** The parts of a page whose texts have no field of their own. */
const SHOWN = "svg.stage text, [role=status], .judged, .guess button";
/** Where the page says what happens. */
const SAID = "[role=status], .judged";

/**
 * The elements that show a text of the deck, in the order of the page.
 * @type {(page: Document, texts: Text[]) => Map<Element, Text>}
 */
export function shownTexts(page, texts) {
  /** @type {Map<string, Text[]>} */
  const known = new Map();
  /** @type {[RegExp, Text][]} */
  const patterns = [];
  /** @type {Map<string, Text>} */
  const headings = new Map();

  for (const text of texts) {
    for (const words of text.rendered.map(wordsIn).filter(Boolean)) {
      known.set(words, [...(known.get(words) || []), text]);
      const filled = pattern(words);
      if (filled) patterns.push([filled, text]);
    }
    // Of a label such as `holds v{version}`, the first words stand by themselves.
    for (const html of text.rendered) {
      const [, heading] = /^([^{]*)\s[^\s{]*\{/.exec(html) ?? [];
      if (heading) headings.set(wordsIn(heading), text);
    }
  }

  /** @type {Map<Element, Text>} */
  const shown = new Map();
  for (const element of page.querySelectorAll(SHOWN)) {
    const words = key(element.textContent);
    if (!words || element.querySelector(".caption")) continue;
    const same = known.get(words) || [];
    const text = same[0] || (element.closest(SAID)
      ? patterns.find(([filled]) => filled.test(words))?.[1] : headings.get(words));
    if (text) shown.set(element, text);
  }
  return shown;
}
