/**
 * Follows the texts that are known only by their position, such as the sentences of a story and
 * the answers to a question, while their list changes.
 *
 * @import { TextField } from "../shared/api.js"
 * @import { Draft, Target } from "./types.js"
 *
 * @typedef {Pick<TextField, "label" | "source">} Text
 * @typedef {(target: Target) => Target | undefined} Follow returns where the text of a target is
 *   now: the same object if it has stayed, and nothing if it is gone
 */

/** In a translation, the original follows the label. @param {string} label */
const labelOf = (label) => label.split(": ")[0];
/** The same for all texts of a list. @param {string} label */
const listOf = (label) => labelOf(label).replace(/ \d+$/, "");

/** What a text is recognized by. Typing a translation does not change it. @param {Text} text */
export const wordsOf = ({ label, source }) => label.slice(labelOf(label).length) || source;

/** @type {<T extends Text>(texts: T[], label: string) => T[]} */
const withLabel = (texts, label) =>
  texts.filter((text) => text.label === label || text.label.startsWith(`${label}: `));

/** @type {(texts: Text[], label: string) => Text[]} */
const inListOf = (texts, label) => texts.filter((text) => listOf(text.label) === listOf(label));

/**
 * Finds the text that a target edits. For a key of a sentence, that is the sentence.
 * @type {<T extends Text>(texts: T[], target: Target) => T | undefined}
 */
export function findText(texts, target) {
  if (target.kind === "field") return withLabel(texts, target.label)[target.nth];
  if (target.kind !== "key" || target.path[2] !== "story") return undefined;
  return withLabel(texts, `sentence ${Number(target.path[3]) + 1}`)[0];
}

/** @type {(target: Target, texts: Text[], text: Text) => Target} */
function pointAt(target, texts, text) {
  if (findText(texts, target) === text) return target;
  if (target.kind === "key") {
    const path = [...target.path];
    path[3] = `${Number(labelOf(text.label).split(" ").pop()) - 1}`;
    return { ...target, path };
  }
  if (target.kind !== "field") return target;
  const label = target.label === labelOf(target.label) ? labelOf(text.label) : text.label;
  return { ...target, label, nth: withLabel(texts, label).indexOf(text) };
}

/**
 * Returns how targets have moved between two versions of a slide's texts.
 * @type {(old: Text[], now: Text[]) => Follow}
 */
export const compareTexts = (old, now) => (target) => {
  const text = findText(old, target);
  if (!text) return target;
  const [before, after] = [old, now].map((texts) => inListOf(texts, text.label));
  // While a deck has errors, the server leaves lists out.
  if (!after.length) return target;
  const moved = after[matchItems(before.map(wordsOf), after.map(wordsOf))[before.indexOf(text)]];
  return moved && pointAt(target, now, moved);
};

/** Whether a numbered text has moved or is gone. @type {(old: Text[], now: Text[]) => boolean} */
export const hasMoves = (old, now) =>
  old.some(({ label }) => {
    /** @type {Target} */
    const target = { kind: "field", slide: 0, label: labelOf(label), nth: 0 };
    return listOf(label) !== target.label && compareTexts(old, now)(target) !== target;
  });

/** Adds the lists that only `old` has, so that they can be compared when they return. */
export const withMissingLists = (/** @type {Text[]} */ old, /** @type {Text[]} */ now) =>
  [...now, ...old.filter(({ label }) => !inListOf(now, label).length)];

/**
 * Finds the place of a draft from an earlier page, which has only the words of its own text.
 * @type {(draft: Pick<Draft, "target" | "before" | "words">, texts: Text[]) => Target}
 */
export function findByWords({ target, before, words }, texts) {
  // Drafts of earlier versions have no `words`.
  words ??= target.kind === "field" ? before : undefined;
  if (!words) return target;
  const inPlace = findText(texts, target);
  if (inPlace && wordsOf(inPlace) === words) return target;
  const label = target.kind === "field" ? target.label : "sentence";
  const same = inListOf(texts, label).filter((text) => wordsOf(text) === words);
  return same.length === 1 ? pointAt(target, texts, same[0]) : target;
}

/**
 * Returns the new index of each old item, or -1 if it is gone.
 * @type {(old: string[], now: string[]) => number[]}
 */
export function matchItems(old, now) {
  const matches = old.map(() => -1);
  const [nBefore, nAfter] = countEqualEnds(old, now);
  for (const index of old.keys()) {
    if (index < nBefore) matches[index] = index;
    if (index >= old.length - nAfter) matches[index] = index + now.length - old.length;
  }
  const listGone = () => [...old.keys()].filter((index) => matches[index] < 0);
  const listAdded = () => [...now.keys()].filter((index) => !matches.includes(index));

  // An item that was moved or edited has kept at least half of its letters.
  const pairs = listGone().flatMap((from) => listAdded().map((to) => {
    const [start, end] = countEqualEnds(old[from], now[to]);
    const lengths = [old[from].length, now[to].length];
    const isAlike = 2 * (start + end) >= Math.min(...lengths);
    return { from, to, share: isAlike ? (start + end) / Math.max(...lengths, 1) : 0 };
  }));
  for (const { from, to, share } of pairs.sort((one, other) => other.share - one.share)) {
    if (share && matches[from] < 0 && !matches.includes(to)) matches[from] = to;
  }

  // One that was rewritten is still in its place: between the same neighbours.
  for (const from of listGone()) {
    const to = from ? matches[from - 1] + 1 : 0;
    const isInPlace = (!from || to > 0) && listGone().length === listAdded().length;
    if (isInPlace && listAdded().includes(to)) matches[from] = to;
  }
  return matches;
}

/**
 * How many items or letters are equal at the start, and how many of the others at the end.
 * @type {(one: string | string[], other: string | string[]) => [number, number]}
 */
export function countEqualEnds(one, other) {
  const shorter = Math.min(one.length, other.length);
  let [start, end] = [0, 0];
  while (start < shorter && one[start] === other[start]) start += 1;
  while (start + end < shorter && one.at(-1 - end) === other.at(-1 - end)) end += 1;
  return [start, end];
}
