/**
 * Joins what screen readers say about an actor into its accessible name.
 *
 * Users of voice control say what they see, so the name begins with the visible text, without a
 * break. What that leaves unsaid follows in parentheses. In a table, whose cards have no labels,
 * that is `A2, 1, add 10 (acceptor, promised 1, voted for add 10)`.
 *
 * @typedef {object} Clause one fact about an actor
 * @property {string} [visible] what its card shows
 * @property {string} [spoken] the whole fact in words
 */

/**
 * Joins those texts that are not empty.
 * @type {(texts: (string | false | undefined)[], separator?: string) => string}
 */
export const join = (texts, separator = " ") => texts.filter(Boolean).join(separator);

/** @param {Clause[]} clauses */
export function joinName(clauses) {
  const unsaid = join(clauses.map(({ visible, spoken }) => spoken !== visible && spoken), ", ");
  return join([join(clauses.map(({ visible }) => visible), ", "), unsaid && `(${unsaid})`]);
}
