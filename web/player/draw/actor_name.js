/**
 * Joins what screen readers say about an actor into its accessible name.
 *
 * Users of voice control say what they see, so the name must contain the visible text without a
 * break. Words that come in between are in parentheses. Voice control skips these, and screen
 * readers speak them like any others: `A2 (acceptor, promised) 1, (voted for) add 10`.
 *
 * @typedef {{ words: string, isVisible: boolean }} Phrase
 */

/** @type {(words: string) => Phrase} */
export const visible = (words) => ({ words, isVisible: true });
/** @type {(words: string) => Phrase} */
export const unseen = (words) => ({ words, isVisible: false });

/**
 * Joins clauses, each of which consists of phrases.
 * @param {Phrase[][]} clauses
 */
export function joinName(clauses) {
  const phrases = clauses.flatMap((clause) => clause
    .filter(({ words }) => words)
    .map((phrase, nth) => ({ ...phrase, gap: nth ? " " : ", " })));
  const last = phrases.findLastIndex(({ isVisible }) => isVisible);
  /** @param {number} nth */
  const isAside = (nth) => nth >= 0 && nth < last && !phrases[nth].isVisible;

  return phrases.map(({ words, gap }, nth) => {
    const open = isAside(nth) && !isAside(nth - 1) ? "(" : "";
    const close = isAside(nth) && !isAside(nth + 1) ? ")" : "";
    return `${nth ? gap : ""}${open}${words}${close}`;
  }).join("");
}
