/** The slides of the deck, their numbers and their pages. */
import { fill, word } from "../shared/words.js";

/**
 * Parses the states of a deck's slides, in order: `0-2,7,10-30/10` is 0, 1, 2, 7, 10, 20 and 30.
 * @param {string} written
 */
export const statesOf = (written) =>
  written.split(",").flatMap((range) => {
    const [first, last = first, step = 1] = range.split(/\D/).map(Number);
    return Array.from({ length: (last - first) / step + 1 }, (_, nth) => first + nth * step);
  });

/**
 * Parses the names of a deck's pages, in order. `+2` stands for two that have none.
 * @type {(written?: string) => (string | undefined)[] | undefined}
 */
export const namesOf = (written) =>
  written?.split(" ").flatMap((name) => (name[0] === "+" ? [...Array(+name)] : name));

/** The states of this page's deck. */
export const states = () => statesOf(/** @type {string} */ (document.body.dataset.states));

/**
 * The numbers of the first and the last slide. Readers see positions, which are not always states.
 * @param {number[]} states
 */
export function endsOf(states) {
  const first = Math.min(states[0], 1);
  return { first, last: first + states.length - 1 };
}

/**
 * The number of the slide that somebody asks for. If no slide has that number, it may be the one in
 * the table, which notes and texts may mention.
 * @type {(states: number[], asked: number) => number}
 */
export function numberOf(states, asked) {
  const { first, last } = endsOf(states);
  const nth = states.indexOf(asked);
  return nth < 0 || (first <= asked && asked <= last) ? asked : first + nth;
}

/**
 * The page of the slide with this number. Some are called by the name of their scene or their
 * title.
 * @type {(states: number[], number: number) => string}
 */
export function pageOf(states, number) {
  const nth = number - endsOf(states).first;
  const names = namesOf(globalThis.document?.body?.dataset.pages);
  return nth ? `${names?.[nth] ?? states[nth]}.html` : "index.html";
}

/**
 * The reason why a slide cannot be visited; empty if it exists.
 * @type {(states: number[], number: number) => string}
 */
export function isMissing(states, number) {
  const { first, last } = endsOf(states);
  if (first <= number && number <= last) return "";
  return fill(word("no_slide"), { n: number, first, last });
}
