/** Chooses the sizes of the texts and images on the sheets of a slide, so that they fit. */
import { foldRule } from "../shared/fold_rule.js";
import { find, findAll } from "../shared/make.js";
import { narrowDiagrams } from "../paper/diagrams.js";
import { arrange } from "../reader/arrange.js";

/** How high the text below a picture may be before it shrinks, and before the picture does. */
const BELOW_PICTURE = 108;
/** The font sizes below which a headline rather wraps, and a picture rather shrinks. */
const [HEADLINE_LEAST, SENTENCE_LEAST] = [28, 23];
/** How high a text below a picture may get at all. */
const BELOW_PICTURE_MOST = 300;
const SMALLEST = 10;

/** @param {Element} element */
const sizeOf = (element) => parseFloat(getComputedStyle(element).fontSize);

/**
 * Gives texts the largest common size at which all of them fit, but at least `least`.
 * @type {(texts: HTMLElement[], least: number, fits: (text: HTMLElement) => boolean) => void}
 */
function shrink(texts, least, fits) {
  if (!texts.length) return;
  for (let size = Math.floor(sizeOf(texts[0])); size >= least && !texts.every(fits); size -= 1) {
    for (const text of texts) text.style.fontSize = `${size}px`;
  }
}

/** @type {(height: number) => (text: HTMLElement) => boolean} */
const fitsIn = (height) => (text) =>
  text.offsetHeight <= height && text.scrollWidth <= text.clientWidth + 1;

/** The room below the headline. @param {HTMLElement} sheet */
function roomOn(sheet) {
  const title = find("h1", sheet);
  const above = title.offsetTop + title.offsetHeight;
  const gap = parseFloat(getComputedStyle(title).marginBottom);
  const edge = parseFloat(getComputedStyle(sheet).paddingBottom);
  return { width: sheet.clientWidth - 2 * edge, height: sheet.clientHeight - above - gap - edge };
}

/** @param {HTMLElement} slide */
export function fitSlide(slide) {
  const sheet = find(".sheet", slide);
  const titles = findAll("h1", slide);
  const captions = findAll(".sheet > .caption", slide);
  if (sheet.matches(".cover, .opening")) {
    // The band behind the title of a cover is wider than the title, on purpose.
    const hasBand = sheet.matches(".text-cover");
    shrink(titles, SMALLEST, hasBand ? (title) => title.offsetHeight <= 320 : fitsIn(290));
    shrink(captions, SMALLEST, fitsIn(hasBand ? 260 : 310));
    return;
  }

  const line = 1.3 * sizeOf(titles[0]);
  if (!sheet.matches(".filled")) shrink(titles, HEADLINE_LEAST, fitsIn(Math.max(line, 46)));
  if (sheet.matches(".arranged")) {
    for (const caption of captions) {
      const side = caption.parentElement;
      arrange(side, caption, () => roomOn(side));
      if (narrowDiagrams(side)) arrange(side, caption, () => roomOn(side));
    }
    return;
  }

  // A question and its answer get the same room, so that the picture stays where it is.
  const height = Math.max(...titles.map((title) => title.offsetHeight));
  for (const title of titles) title.style.height = `${height}px`;
  for (const texts of [captions.slice(0, 1), captions.slice(1)]) {
    shrink(texts, SENTENCE_LEAST, fitsIn(BELOW_PICTURE));
    shrink(texts, SMALLEST, fitsIn(BELOW_PICTURE_MOST));
  }
  findAll(".rule", slide).forEach(foldRule);
}
