/** Finds the ways to break the label of a message into lines. */

/**
 * A line may break at a space, or before a Chinese or Japanese character, if at least three
 * characters are left for the next one.
 */
const BREAK_OPPORTUNITY = / (?=...)|(?!^)(?=[\u3041-\u9fff]..)/g;
/** The first letter is from a script such as Hebrew or Arabic. */
const STARTS_RIGHT_TO_LEFT = /^\P{L}*[\u0590-\u08ff]/u;
const RIGHT_TO_LEFT_MARK = "\u200f";

/**
 * Returns the lines for each way to write a text: in one line, and in two if it can break.
 * @type {(text: string) => string[][]}
 */
export function listWrappings(text) {
  const breaks = [...text.matchAll(BREAK_OPPORTUNITY)].map(({ index }) => index);
  const [bestBreak] = breaks.sort((a, b) => breakCost(text, a) - breakCost(text, b));
  if (!bestBreak) return [[text]];

  // The second line may begin with a foreign word, and has to keep the direction of the first.
  const directionMark = STARTS_RIGHT_TO_LEFT.test(text) ? RIGHT_TO_LEFT_MARK : "";
  return [[text], [text.slice(0, bestBreak), directionMark + text.slice(bestBreak).trimStart()]];
}

/**
 * The best break is after a colon, or else near the middle.
 * @type {(text: string, index: number) => number}
 */
function breakCost(text, index) {
  const imbalance = Math.abs(2 * index - text.length);
  const colonBonus = text[index - 1] === ":" ? text.length : 0;
  return imbalance - colonBonus;
}
