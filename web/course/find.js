/**
 * Finds the slides and the sentences that match a query. It knows nothing of the page.
 *
 * @import { Word } from "./terms.js"
 *
 * @typedef {[fragment: string, text: string, terms: string[]]} WirePassage
 * @typedef {[page: string, number: number, passages: WirePassage[]]} WireSlide as
 *   crates/core/generator/src/page/course/search.rs writes it; the first passage is the heading
 * @typedef {{ folder: string, title: string, read: string, slides: WireSlide[] }} Deck
 *
 * @typedef {{ deck: string, url: string, readUrl: string, number: number, heading: string,
 *   passages: Passage[] }} Slide
 * @typedef {{ id: number, slide: Slide, fragment: string, text: string, terms: string[],
 *   isHeading: boolean }} Passage
 * @typedef {{ passage: Passage, terms: string[], score: number }} Match
 * @typedef {{ slide: Slide, passages: Passage[], words: Set<string>, isFirstUse: boolean }} Result
 *   `words` are the terms that have matched
 */
import MiniSearch from "minisearch";
import { findWords, termsOf } from "./terms.js";

/** The start of a question that only asks for a term. */
const ASKS_FOR_TERM = /^what(’s|'s| is| are) (an? |the )?/i;
/** A sign that can be a part of a term, unlike a hyphen or a question mark. */
const SIGN = /[\p{S}#(*/]/u;
const QUERY_WORDS_MAX = 24;
/** A longer query is a question, and no term that a slide could introduce. */
const TERM_WORDS_MAX = 3;
const JOINED_LETTERS_MAX = 20;
const PASSAGES_PER_SLIDE = 2;
/** With fewer slides that have all words, those that have only some are listed, too. */
const SLIDES_MIN = 5;
/** Of these, only those that score at least this share of the best. */
const SCORE_SHARE_MIN = 0.35;
/** A word of at most this many letters in more than this share of passages, such as "the", is
 * ignored. That needs no list for each language. */
const [FILLER_LETTERS_MAX, FILLER_SHARE_MIN] = [3, 0.03];

/** The positions of a word's spelling and of its stem among its terms. */
const [SPELLING, STEM] = [0, 1];

/** One term for each word, with spaces around. @type {(text: string, kind: number) => string} */
const phraseOf = (text, kind) => ` ${findWords(text).map((it) => it.terms[kind]).join(" ")} `;

/** @type {(phrase: string) => (match: Match) => boolean} */
const hasPhrase = (phrase) => (match) => phraseOf(match.passage.text, SPELLING).includes(phrase);

/** @type {(text: string) => (match: Match) => boolean} */
const hasText = (text) => (match) =>
  match.passage.text.toLowerCase().includes(text.toLowerCase().replace(/\?$/, ""));

/**
 * Returns the passage that introduces a term: the first that emphasizes it, or else the first
 * headline with it, or else its first use. A sentence that is always shown comes before *More*. If
 * a deck is named after the term, other decks only refer to it.
 * @type {(found: Passage[], term: string) => Passage | undefined}
 */
function findIntroduction(found, term) {
  const spaced = (/** @type {string} */ text) => phraseOf(text, STEM);
  const phrase = spaced(term);
  const all = found.filter((it) => spaced(it.text).includes(phrase)).sort((a, b) => a.id - b.id);
  const inOwnDeck = all.filter((it) => spaced(it.slide.deck).startsWith(phrase));
  const uses = inOwnDeck.length ? inOwnDeck : all;
  const emphasized = uses.filter((it) => it.terms.map(spaced).includes(phrase));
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
    tokenize: (text) => findWords(text).flatMap((it) => it.terms),
    processTerm: (term) => term,
    searchOptions: {
      boost: { terms: 0.5, context: 0.4 },
      boostDocument: (id) => weightOf(passages[id]),
      tokenize: (terms) => terms.split(" "),
      combineWith: "AND",
    },
  });
  index.addAll(passages.map(({ id, text, terms, slide }) =>
    ({ id, text, terms: terms.join(" "), context: `${slide.deck} ${slide.heading}` })));
  return index;
}

/**
 * Groups passages by their slides, in the order in which these first occur.
 * @type {(matches: Match[], introduction?: Passage) => Result[]}
 */
function groupBySlide(matches, introduction) {
  /** @type {Map<Slide, Result>} */
  const results = new Map();
  for (const { passage, terms } of matches) {
    const { slide } = passage;
    const isFirstUse = slide === introduction?.slide;
    const result = results.get(slide) ?? { slide, passages: [], words: new Set(), isFirstUse };
    results.set(slide, result);
    for (const term of terms) result.words.add(term);
    const isRepeated = result.passages
      .some(({ text }) => text.includes(passage.text) || passage.text.includes(text));
    if (result.passages.length < PASSAGES_PER_SLIDE && !isRepeated) result.passages.push(passage);
  }
  return [...results.values()];
}

/**
 * Indexes the decks, and returns the search. It gives one result for each slide: first those with
 * the words as they are typed, then with other endings, and then with words that only begin so.
 * @type {(decks: Deck[]) => (query: string) => Result[]}
 */
export function searchOf(decks) {
  const passages = listPassages(decks);
  const index = buildIndex(passages);
  /**
   * The heading of its slide helps a passage to match, but is not enough by itself.
   * @type {(terms: string[], options?: import("minisearch").SearchOptions) => Match[]}
   */
  const match = (terms, options) => index.search(terms.join(" "), options)
    .filter((it) => Object.values(it.match).some((fields) => fields.includes("text")))
    .map(({ id, terms, score }) => ({ passage: passages[id], terms, score }));
  /** @param {Word} word */
  const isFiller = ({ plain, terms }) => plain.length <= FILLER_LETTERS_MAX &&
    match([terms[STEM]]).length > Math.max(SLIDES_MIN, FILLER_SHARE_MIN * passages.length);

  /** Allows for a typo, and for missing words. @type {(stems: string[]) => Match[]} */
  const matchLoosely = (stems) => {
    // In a short word, one other letter makes another word, and not a typo.
    const fuzzy = (/** @type {string} */ stem) => stem.length > 5 && !match([stem]).length && 1;
    return match(stems, { fuzzy, combineWith: "OR" });
  };

  /** Finds “time out” for “timeout”. @type {(plain: string) => Match[]} */
  const matchApart = (plain) => [...plain.slice(0, JOINED_LETTERS_MAX)].flatMap((_, at) => {
    const parts = [plain.slice(0, at), plain.slice(at)].map((it) => termsOf(it)[SPELLING]);
    return match(parts).filter(hasPhrase(` ${parts.join(" ")} `));
  });

  return (query) => {
    const asked = query.replace(ASKS_FOR_TERM, "");
    const typed = findWords(asked).slice(0, QUERY_WORDS_MAX);
    if (!typed.length) return [];
    const words = typed.every(isFiller) ? typed : typed.filter((it) => !isFiller(it));
    const [spellings, stems] = [SPELLING, STEM].map((kind) => words.map((it) => it.terms[kind]));
    const isTerm = typed.length <= TERM_WORDS_MAX;

    const isPhrase = hasPhrase(phraseOf(asked, SPELLING));
    const together = termsOf(typed.map((it) => it.plain).join(""))[SPELLING];
    const [exact, related] = [match(spellings), match(stems)];
    // Only the signs tell “C++” from “C#”.
    const signed = SIGN.test(asked) ? exact.filter(hasText(asked)) : [];
    const plain = typed.length > 1 ? [...exact.filter(isPhrase), ...match([together])] : exact;
    const best = signed.length ? signed : plain;
    // The last word may not be typed to its end yet. An unknown word may be an abbreviation.
    const begun = match(spellings, {
      prefix: (term, nth) =>
        (nth === words.length - 1 && term.length > 2) || !match([stems[nth]]).length,
    });
    const matches = [...best, ...(isTerm ? exact : []), ...related, ...begun];
    if (!matches.length && typed.length === 1) matches.push(...matchApart(typed[0].plain));

    const uses = (signed.length ? signed : related).map((it) => it.passage);
    const first = isTerm ? findIntroduction(uses, asked) : undefined;
    const introduction = related.find((it) => it.passage === first);
    if (introduction) {
      const isExact = best.some((it) => it.passage.slide === first?.slide);
      matches.splice(best.length && !isExact ? 1 : 0, 0, introduction);
    }

    const slides = new Set(matches.map((it) => it.passage.slide));
    // Words that stand together on just one slide may do so by chance.
    const loose = (slides.size < (first ? 2 : SLIDES_MIN) ? matchLoosely(stems) : [])
      .filter((it) => !slides.has(it.passage.slide));
    const close = loose.filter(({ score }) => score >= SCORE_SHARE_MIN * loose[0].score);
    return groupBySlide([...matches, ...close], first);
  };
}
