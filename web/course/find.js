/**
 * Finds the slides and the sentences that match a query. It knows nothing of the page.
 *
 * @typedef {[fragment: string, text: string, terms: string[]]} WirePassage
 * @typedef {[page: string, number: number, passages: WirePassage[]]} WireSlide as
 *   crates/generator/src/page/search.rs writes it; the first passage is the heading
 * @typedef {{ folder: string, title: string, read: string, slides: WireSlide[] }} Deck
 *
 * @typedef {{ deck: string, url: string, readUrl: string, number: number, heading: string,
 *   passages: Passage[] }} Slide
 * @typedef {{ id: number, slide: Slide, fragment: string, text: string, terms: string[],
 *   isHeading: boolean }} Passage
 * @typedef {{ slide: Slide, passages: Passage[], words: Set<string>, isFirstUse: boolean }} Result
 *   `words` are the stems that have matched
 */
import MiniSearch from "minisearch";

/** A letter of a script that has no spaces, which counts as a word. */
const UNSPACED = "[\\p{sc=Han}\\p{sc=Hira}\\p{sc=Kana}\\p{sc=Thai}]";
const WORD = new RegExp(`${UNSPACED}|(?:(?!${UNSPACED})[\\p{L}\\p{M}\\p{N}])+`, "gu");
/** Long words count as one if they begin alike, such as "linearizable" and "linearizability". */
const LONG_WORD = /^(\p{L}{7})\p{L}+$/u;
/** The start of a question that only asks for a term. */
const ASKS_FOR_TERM = /^what(’s|'s| is| are) (an? |the )?/i;
const QUERY_WORDS_MAX = 24;
/** A longer query is a question, and no term that a slide could introduce. */
const TERM_WORDS_MAX = 3;
const PASSAGES_PER_SLIDE = 2;
/** With fewer slides that have all words, those that have only some are listed, too. */
const SLIDES_MIN = 5;
/** Of these, only those that score at least this share of the best. */
const SCORE_SHARE_MIN = 0.35;
/** A word of at most this many letters in more than this share of passages, such as "the", is
 * ignored. That needs no list for each language. */
const [FILLER_LETTERS_MAX, FILLER_SHARE_MIN] = [3, 0.03];

/** @param {string} text */
export const findWords = (text) => [...text.matchAll(WORD)];

/**
 * Removes case, accents and common endings. Texts and queries get the same treatment, so a wrong
 * guess at an ending does no harm in another language.
 * @param {string} word
 */
export const stemOf = (word) => word.toLowerCase().normalize("NFKD").replace(/\p{Mn}/gu, "")
  .replace(/^(.{3,}?)(?:ies|ied|ing|ions?|ed|es|[esy])$/, "$1")
  .replace(/^(..+)(\p{L})\2$/u, "$1$2")
  .replace(LONG_WORD, "$1");

/** @param {string} text */
const stemsOf = (text) => findWords(text).map(([word]) => stemOf(word));

/**
 * Returns the passage that introduces a term: the first that emphasizes it, or else the first
 * headline with it, or else its first use. A sentence that is always shown comes before *More*. If
 * a deck is named after the term, other decks only refer to it.
 * @type {(found: Passage[], stems: string[]) => Passage | undefined}
 */
function findIntroduction(found, stems) {
  const phrase = ` ${stems.join(" ")} `;
  const spaced = (/** @type {string} */ text) => ` ${stemsOf(text).join(" ")} `;
  const all = found.filter((it) => spaced(it.text).includes(phrase)).sort((a, b) => a.id - b.id);
  const inOwnDeck = all.filter((it) => spaced(it.slide.deck).startsWith(phrase));
  const uses = inOwnDeck.length ? inOwnDeck : all;
  const emphasized = uses.filter((it) => it.terms.some((term) => spaced(term) === phrase));
  const isShown = (/** @type {Passage} */ it) => it.fragment !== "#more";
  return emphasized.find(isShown) ?? emphasized[0] ??
    uses.find((it) => it.isHeading) ?? uses.find(isShown) ?? uses[0];
}

/** @type {(decks: Deck[]) => Passage[]} */
function listPassages(decks) {
  let id = 0;
  return decks.flatMap((deck) => deck.slides.flatMap(([page, number, all]) => {
    const [url, readUrl] = [deck.folder + page, `${deck.folder}${deck.read}#s${number}`];
    /** @type {Slide} */
    const slide = { deck: deck.title, url, readUrl, number, heading: all[0][1], passages: [] };
    slide.passages = all.map(([fragment, text, terms], nth) =>
      ({ id: id++, slide, fragment, text, terms, isHeading: !nth }));
    return slide.passages;
  }));
}

/** @type {(passages: Passage[]) => MiniSearch} */
function buildIndex(passages) {
  /** @param {Passage} passage */
  const weightOf = ({ isHeading, fragment }) => (isHeading ? 1.2 : fragment === "#more" ? 0.75 : 1);
  const index = new MiniSearch({
    fields: ["text", "terms", "context"],
    tokenize: stemsOf,
    processTerm: (stem) => stem,
    searchOptions: {
      boost: { terms: 0.5, context: 0.4 },
      boostDocument: (id) => weightOf(passages[id]),
      // The last word may not be typed to its end yet.
      prefix: (stem, nth, all) => stem.length > 2 && nth === all.length - 1,
    },
  });
  index.addAll(passages.map(({ id, text, terms, slide }) =>
    ({ id, text, terms: terms.join(" "), context: `${slide.deck} ${slide.heading}` })));
  return index;
}

/**
 * Indexes the decks, and returns the search. It gives one result for each slide, the best first.
 * @type {(decks: Deck[]) => (query: string) => Result[]}
 */
export function searchOf(decks) {
  const passages = listPassages(decks);
  const index = buildIndex(passages);
  /** @param {string} word */
  const isFiller = (word) => word.length <= FILLER_LETTERS_MAX &&
    index.search(word, { prefix: false, fields: ["text"] }).length >
      Math.max(SLIDES_MIN, FILLER_SHARE_MIN * passages.length);

  return (query) => {
    const asked = query.replace(ASKS_FOR_TERM, "");
    const typed = findWords(asked).slice(0, QUERY_WORDS_MAX).map(([word]) => word);
    const words = (typed.every(isFiller) ? typed : typed.filter((it) => !isFiller(it))).join(" ");
    /** @type {Map<Slide, Result>} */
    const results = new Map();
    /** @type {(passage: Passage, words: string[], isFirstUse?: boolean) => void} */
    const add = (passage, words, isFirstUse = false) => {
      const { slide } = passage;
      const result = results.get(slide) ?? { slide, passages: [], words: new Set(), isFirstUse };
      results.set(slide, result);
      const isRepeated = result.passages
        .some(({ text }) => text.includes(passage.text) || passage.text.includes(text));
      if (result.passages.length >= PASSAGES_PER_SLIDE || isRepeated) return;
      result.passages.push(passage);
      for (const word of words) result.words.add(word);
    };
    // The heading of its slide helps a passage to match, but is not enough by itself.
    /** @param {import("minisearch").SearchOptions} options */
    const match = (options, text = words) => index.search(text, options)
      .filter((it) => Object.values(it.match).some((fields) => fields.includes("text")));

    const exact = match({ combineWith: "AND" });
    const stems = typed.map(stemOf);
    const first = stems.length <= TERM_WORDS_MAX &&
      findIntroduction(exact.map((it) => passages[it.id]), stems);
    if (first) add(first, stems, true);
    for (const it of exact) add(passages[it.id], it.terms);
    // In a short word, one other letter makes another word, and not a typo.
    const fuzzy = (/** @type {string} */ stem) => stem.length > 4 && !match({}, stem).length && 1;
    // Words that stand together on just one slide may do so by chance.
    const loose = (results.size < (first ? 2 : SLIDES_MIN) ? match({ fuzzy }) : [])
      .filter((it) => !results.has(passages[it.id].slide));
    const isClose = (/** @type {number} */ score) => score >= SCORE_SHARE_MIN * loose[0].score;
    for (const it of loose.filter(({ score }) => isClose(score))) add(passages[it.id], it.terms);
    return [...results.values()];
  };
}
