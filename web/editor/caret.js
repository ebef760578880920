/** Finds the place in a field that corresponds to a point in the text of a slide. */

/** @param {string | null} text */
const lettersOf = (text) => `${text}`.replace(/[^\p{L}\p{N}]/gu, "");

/**
 * Returns the node and the offset in `field` behind as many letters as the slide has in front of
 * the point. Returns nothing if the two differ up to there, as after a formula.
 * @type {(page: Document, x: number, y: number, field: Element) => [Node, number] | undefined}
 */
export function findSameLetter(page, x, y, field) {
  const caret = page.caretRangeFromPoint?.(x, y);
  const status = page.querySelector("[role=status]");
  if (!caret || !status?.contains(caret.startContainer)) return undefined;
  const before = page.createRange();
  before.setStart(status, 0);
  before.setEnd(caret.startContainer, caret.startOffset);
  let rest = lettersOf(`${before}`);
  // Punctuation is not compared, because the slide has other quotation marks and dashes.
  const inNode = `${caret.startContainer.textContent}`.slice(0, caret.startOffset);
  const nSigns = /[^\p{L}\p{N}]*$/u.exec(inNode)?.[0].length ?? 0;
  const isAtStart = !lettersOf(inNode);

  const walker = document.createTreeWalker(field, NodeFilter.SHOW_TEXT);
  for (let node; (node = walker.nextNode());) {
    if (node.parentElement?.closest(".text-image, .text-diagram")) continue;
    const text = `${node.textContent}`;
    const letters = lettersOf(text);
    if (rest.length > letters.length || (isAtStart && rest)) {
      if (!rest.startsWith(letters)) return undefined;
      rest = rest.slice(letters.length);
    } else {
      let offset = 0;
      while (lettersOf(text.slice(0, offset)).length < rest.length) offset += 1;
      return letters.startsWith(rest) ? [node, Math.min(offset + nSigns, text.length)] : undefined;
    }
  }
  return undefined;
}
