/** Reads a variant of an exercise from its template in the page, and judges answers. */
import { find, findAll } from "../shared/make.js";

/**
 * An option or a blank.
 * @typedef {object} Part
 * @property {Element} label
 * @property {Element} reason
 * @property {string} solution `yes`, `no`, or the value
 * @property {string} actor the actor that stands for it in the picture, if one does
 * @property {string} blank the text that stands in its place in the picture, if any
 * @property {number | undefined} run the index of the run that explains it
 *
 * @typedef {object} Variant
 * @property {"options" | "yes-no" | "values"} kind
 * @property {SVGSVGElement} picture
 * @property {string} described
 * @property {Element} ask
 * @property {Part[]} parts
 */

/**
 * The first variant has no picture of its own, because that is the picture of the slide.
 * @type {(template: HTMLTemplateElement, slidePicture: SVGSVGElement) => Variant}
 */
export function readVariant({ content, dataset }, slidePicture) {
  const parts = findAll("[data-solution]", content).map(({ children, dataset }) => ({
    label: children[0],
    reason: children[1],
    solution: dataset.solution,
    actor: dataset.who,
    blank: dataset.blank,
    run: dataset.run ? Number(dataset.run) : undefined,
  }));
  return {
    kind: /** @type {Variant["kind"]} */ (dataset.kind),
    picture: find("svg", content) ?? slidePicture,
    described: find("[data-described]", content).textContent,
    ask: find(".ask", content),
    parts,
  };
}

/** Replaces full-width, Arabic, Persian and Devanagari digits, and dashes. @param {string} text */
const toAscii = (text) => text.normalize("NFKC").toLowerCase().replace(/[−–]/g, "-")
  .replace(/[٠-٩۰-۹]/g, (digit) => `${digit.charCodeAt(0) % 16}`)
  .replace(/[०-९]/g, (digit) => `${digit.charCodeAt(0) % 16 - 6}`);

/** The numbers and words of a text: "[2,1, 0]" and "2.0 01 0" are the same. @param {string} text */
const tokensOf = (text) => `${text.match(/-?\d+(\.\d+)?|\p{L}+/gu)
  ?.map((token) => (/\d/.test(token) ? Number(token) : token))}`;

/** @type {(part: Part, answer: string) => boolean} */
export function isRight({ solution }, answer) {
  const [wanted, given] = [tokensOf(toAscii(solution)), toAscii(answer)];
  // Single digits need no separators: "210". A single number may have a decimal comma.
  if (/^\d(,\d)+$/.test(wanted) && `${given.match(/-?\d/g)}` === wanted) return true;
  return tokensOf(/^-?\d+$/.test(wanted) ? given.replace(/,(?=00?\s*$)/, ".") : given) === wanted;
}

/** Copies of the children of an element. @param {Element} element */
export const copyOf = (element) => [...element.cloneNode(true).childNodes];
