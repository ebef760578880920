/**
 * Turns what the narrator says into the nodes below the picture.
 *
 * @import { Run, Scene, World } from "./types.js"
 * @import { Said } from "./source/narrator.js"
 */
import { fill, word } from "../shared/words.js";
import { find, make } from "../shared/make.js";
import { AS_WRITTEN } from "./playback/source.js";

/** The author's sentence of a beat. @param {number} beat */
export const writtenSentence = (beat) => find("#told")?.children[beat - 1];

/** The words of a line, with any sentence that they quote. @type {(said: Said) => string} */
export function plainText({ words, quotes }) {
  if (!quotes) return words;
  return fill(words, { sentence: writtenSentence(quotes)?.textContent.trim() ?? "" });
}

/**
 * All that stands below the picture, for scripts that play slides without a browser.
 * @type {(run: Run) => string}
 */
export function wordsOf(run) {
  const line = run.narrate();
  return `${plainText(line)} ${line.note ?? ""}`.trim();
}

/** @type {(scene: Scene, said: Said, world: World) => (string | Node)[]} */
export function renderLine(scene, said, world) {
  const { words, quotes, note, event } = said;
  const written = quotes && words === AS_WRITTEN && writtenSentence(quotes);
  if (written) return [...written.cloneNode(true).childNodes];
  const parts = decorate(scene, plainText(said), listHeldWords(event?.world ?? world));
  return [...parts, ...(note ? [" ", make("small", {}, note)] : [])];
}

/** The words in all registers, as readers see them. @type {(world: World) => string[]} */
function listHeldWords({ actors }) {
  /** @type {(value: unknown) => string[]} */
  const wordsIn = (value) => {
    if (Array.isArray(value)) return value.flatMap(wordsIn);
    return typeof value === "string" ? [value.replaceAll("_", " ")] : [];
  };
  const held = actors.flatMap(({ registers }) => wordsIn(registers));
  return held.map((text) => word("register_values")?.[text] ?? text);
}

/**
 * Colours the sign and the values in a sentence of the protocol, as they are in those of a story.
 * A value that is not `held`, such as `paid`, may be meant as an ordinary word.
 * @type {(scene: Scene, words: string, held: string[]) => (string | Node)[]}
 */
function decorate({ palette, actors }, words, held) {
  // A shorter value, such as `a` or `no`, may just as well be an ordinary word.
  const isValue = (/** @type {string} */ text) =>
    /^\p{L}.{2}/u.test(text) && held.includes(text) && actors.every(({ name }) => name !== text);
  const fills = new Map(palette?.words.filter(({ text }) => isValue(text))
    .map(({ text, fill }) => [text.toLowerCase(), fill]));
  const values = [...fills.keys()].map((it) => it.replace(/[^\p{L}\d ]/gu, "."));
  const pattern = new RegExp(`(^[✓✕]|\\b(?:${values.join("|") || "[]"})\\b)`, "iu");
  const parts = words.split(pattern).map((part, nth) => {
    const fill = fills.get(part.toLowerCase());
    if (nth % 2 && fill) return make("strong", { "data-fill": fill }, part);
    return nth % 2 && /[✓✕]/.test(part) ? make("b", { "data-sign": part }, part) : part;
  });
  return parts.filter(Boolean);
}
