/** Reads the sign with which a sentence begins, such as the ✕ in "✕ Acceptor 2 refuses." */

/** The sign of a text that is known to have one, such as a verdict. @param {string} words */
export const leadingSign = (words) => words.charAt(0);

/** @param {string} words */
export const saysSuccess = (words) => words.startsWith("✓");

/** @param {string} words */
export const saysFailure = (words) => words.startsWith("✕");
