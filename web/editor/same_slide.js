/**
 * Recognizes a slide by its cells. The server follows slides by their identifiers, but one that has
 * been started again knows none of them.
 *
 * @typedef {{ cells: Partial<Record<string, string>> }} Row
 */

/** @type {(one: Row, other: Row) => boolean} */
export const haveSameCells = (one, other) =>
  JSON.stringify(one.cells) === JSON.stringify(other.cells);

/** The words of a slide, each after the name of its column. @param {Row} slide */
const listWords = ({ cells }) =>
  new Set(Object.entries(cells).flatMap(([column, text = ""]) =>
    (text.toLowerCase().match(/\p{L}[\p{L}\p{N}]*/gu) ?? []).map((word) => `${column} ${word}`)));

/** @param {Row} slide */
const headingOf = ({ cells }) => cells.headline || cells.title;

/**
 * Returns the slide that `old` has become: one with the same cells, or else the closest of those
 * that have its heading or half of the shorter one's words.
 * @type {<T extends Row>(slides: T[], old: Row) => T | undefined}
 */
export function findSimilarSlide(slides, old) {
  const same = slides.find((slide) => haveSameCells(slide, old));
  if (same) return same;

  const oldWords = listWords(old);
  const candidates = slides.flatMap((slide) => {
    const words = listWords(slide);
    const nShared = [...words].filter((word) => oldWords.has(word)).length;
    const hasHeading = !!headingOf(old) && headingOf(slide) === headingOf(old);
    const hasWords = nShared > 0 && 2 * nShared >= Math.min(words.size, oldWords.size);
    return hasHeading || hasWords ? [{ slide, nShared }] : [];
  });
  const [best, second] = candidates.sort((one, other) => other.nShared - one.nShared);
  return best?.nShared === second?.nShared ? undefined : best.slide;
}

/**
 * Returns the old slide for each new one that has one. Only after a restart may their cells differ.
 * @type {<Old extends Row, New extends Row>(old: Old[], now: New[], isRestart: boolean)
 *   => Map<New, Old>}
 */
export function matchSlides(old, now, isRestart) {
  const matches = new Map();
  let unmatched = old;
  /** @param {(free: typeof now, slide: typeof old[0]) => typeof now[0] | undefined} find */
  const matchBy = (find) => {
    unmatched = unmatched.filter((slide) => {
      const found = find(now.filter((other) => !matches.has(other)), slide);
      if (found) matches.set(found, slide);
      return !found;
    });
  };

  matchBy((free, slide) => free.find((other) => haveSameCells(other, slide)));
  if (!isRestart) return matches;
  matchBy(findSimilarSlide);
  // A server that was killed may have saved a rewritten slide without answering.
  if (old.length === now.length) {
    matchBy((free, slide) => free.find((other) => other === now[old.indexOf(slide)]));
  }
  return matches;
}
