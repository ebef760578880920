/**
 * Turns plain text into Markdown that means the same. A character is escaped only where it could be
 * markup, so that the files stay readable.
 */
import { BOX_START, BULLETS, COLUMN_MARKER, ENVIRONMENT_START, PAUSE } from "./tokenize.js";

/**
 * What the rest of the paragraph makes ambiguous.
 *
 * @typedef {{ dollars: boolean, tildes: boolean, brackets: boolean, equals: boolean }} Hazards
 */

const WORD_CHARACTER = /[\p{L}\p{N}]/u;
/** Synod makes a link of such a URL, and there a backslash would not be an escape. */
const BARE_URL = /(?<=^|[\s(])https?:\/\/(?!\S*(?:&#?\w+;|\W==\S))[^\s<>`|*$\\[\]]+(?=\s|$)/;
/** Synod refuses these as signs of notes. Here, their author sees them on the slide. */
const NOTES_MARKERS = new RegExp([
  /(?<=(?:speaker|presenter|teacher|instructor|lecturer|private).{0,3}notes? ?(?:\([^:]*)?):/,
  /(?<=^(?:exclude|hide|disabled)):(?= true)|:(?=:: notes)|%(?=%)/,
  /\{(?=\.(?:notes|hidden|content-hidden)|visibility=)/,
].map(({ source }) => source).join("|"));
const SIGNS = /(?<=https?):(?=\/\/)|(?<!=)=(?==)|[\\`*_~$<&[\]]/;
const CANDIDATES = new RegExp(`${BARE_URL.source}|${NOTES_MARKERS.source}|${SIGNS.source}`, "gi");

/**
 * @param {string} text The text of a paragraph, without code and formulas.
 * @param {boolean} hasFormula
 * @returns {Hazards}
 */
export function findHazards(text, hasFormula) {
  return {
    // A dollar sign before a digit cannot end a formula.
    dollars: hasFormula || /\$[^]*\$(?!\d)|\$\$/.test(text),
    tildes: /~[^]*~/.test(text),
    brackets: /\][(:]/.test(text),
    equals: /==[^]*==/.test(text),
  };
}

/**
 * @param {string} text
 * @param {Hazards} hazards
 * @param {boolean} isLabel Whether the text is between the brackets of a link or an image.
 */
export function escapeText(text, hazards, isLabel) {
  return text.replace(CANDIDATES, (found, /** @type {number} */ index) => {
    const [before, rest] = [text[index - 1] ?? "", text.slice(index + 1)];
    const after = rest[0] ?? "";
    const isSpaced = before === " " && after === " ";
    const escapeIf = (/** @type {boolean} */ isMarkup) => (isMarkup ? `\\${found}` : found);

    switch (found) {
      // Synod reads `\(…\)` and `\[…\]` as formulas, even after another backslash.
      case "\\":
        return /[()[\]]/.test(after) ? toEntity(found)
          : escapeIf(!/[\p{L}\p{N}]/u.test(after) || /^(p|pdfpc)?note ?[{[<]/.test(rest));
      case "]":
        return isLabel ? toEntity(found) : found;
      case "[":
        return escapeIf(isLabel || hazards.brackets || after === "^");
      // Synod replaces `<br>` before it looks at backslashes.
      case "<":
        return rest.startsWith("br") ? "&lt;" : escapeIf(/^([a-z/!?]|\S+@|$)/i.test(rest));
      case "&":
        return escapeIf(/^#?\w+;/.test(rest));
      case "*":
        return escapeIf(!isSpaced);
      case "_":
        return escapeIf(!isSpaced && !(WORD_CHARACTER.test(before) && WORD_CHARACTER.test(after)));
      case "~":
        return escapeIf(hazards.tildes);
      case "=":
        return escapeIf(hazards.equals && !(before === " " && rest.startsWith("= ")));
      case "$":
        return escapeIf(hazards.dollars);
      case "`":
      case "%":
      case "{":
        return escapeIf(true);
      // The URL has markup in it or before it, so it must not become a link.
      // A colon can also end a label of notes.
      case ":":
        return escapeIf(!isLabel);
      default:
        return found;
    }
  });
}

/**
 * Keeps a line of Markdown from beginning a list, a heading or another block.
 *
 * @param {string} line
 */
export function escapeLineStart(line) {
  if (BULLETS.includes(line[0]) && /^.\s/.test(line)) return toEntity(line[0]) + line.slice(1);
  const isMarker = /^(#{1,6}(\s|$)|>|[-+*](\s|$)|=+$|:::|\?\?\?$|% (?!of )|\^ )/.test(line)
    || [COLUMN_MARKER, PAUSE, BOX_START, ENVIRONMENT_START].some((start) => start.test(line));
  const isRule = /^[-|:\s]+$/.test(line) && line.includes("-");
  return isMarker || isRule ? `\\${line}` : line.replace(/^(\d{1,9})([.)](\s|$))/, "$1\\$2");
}

/** @param {string} character */
export function toEntity(character) {
  return `&#${character.codePointAt(0)};`;
}

/**
 * Removes the control characters that a deck cannot contain. PowerPoint's soft line break (U+000B)
 * and other line separators become newlines.
 *
 * @param {string} text
 */
export function removeControlCharacters(text) {
  return text
    .replace(/\r\n?|[\v\f\u0085\u2028\u2029]/g, "\n")
    .replace(/(?![\n\t])[\p{Cc}\ufeff]/gu, "");
}
