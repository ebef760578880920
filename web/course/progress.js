/**
 * Shows how far the reader has come, and what to try again: on the front page, on a cover and on
 * the last slide. It follows the script of the page, and changes nothing if there is no progress.
 */
import { find, findAll, make } from "../make.js";
import { isRead, progressKey, readProgress } from "../reader/progress.js";
import { guesses, keepGuess } from "../reader/score.js";
import { fill, word } from "../words.js";

/**
 * Returns what the reader has done in the deck of an element. Slides that it no longer has are
 * left out.
 * @param {HTMLElement} place
 */
function readDeck(place) {
  const { folder = "", pages: names = "", first } = place.dataset;
  const path = new URL(folder || "./", location.href).pathname;
  const { at, time, seen, wrong } = readProgress(path);
  const [pages, known] = [names.split(" "), new Set(seen)];
  const share = pages.filter((it) => known.has(it)).length / pages.length;
  /** @param {string} page */
  const numberOf = (page) => pages.indexOf(page) + Number(first);
  /** @type {(page: string, label?: string) => HTMLElement} */
  const linkToRetry = (page, label = `${numberOf(page)}`) => {
    const link = make("a", { href: folder + page }, wrong[page]);
    // The slide would open with the wrong guess already chosen.
    link.onclick = () => keepGuess(`${numberOf(page)}`, 0, false, path);
    return make("li", {}, make("b", {}, label), link);
  };
  return {
    place, path, time, share,
    // A look at the summary does not finish a lesson.
    isFinished: known.has(pages[pages.length - 1]) && share >= 0.75,
    next: pages.includes(at) ? { href: folder + at, n: numberOf(at) } : undefined,
    /** @param {string} [label] what stands before each link, instead of its slide's number */
    listAgain: (label) => pages.filter((it) => it in wrong).map((it) => linkToRetry(it, label)),
  };
}

/** @typedef {ReturnType<typeof readDeck>} Deck */

/** @param {Deck[]} decks */
function makeClearButton(decks) {
  const button = make("button", {}, word("clear_progress"));
  button.onclick = () => {
    if (!confirm(word("clear_progress_asked"))) return;
    for (const { path } of decks) localStorage.removeItem(progressKey(path));
    showProgress();
    find("main").focus();
  };
  return button;
}

/** @param {HTMLElement[]} again */
function listToTryAgain(again) {
  const list = make("ul", {}, ...again);
  const title = make("summary", {}, fill(word("try_again"), { n: again.length }));
  const isShort = again.length <= 3 && !find(".slide.pictured");
  return again.length ? [make("details", isShort ? { open: "" } : {}, title, list)] : [];
}

/** @param {Deck} deck */
function describeState({ isFinished, next }) {
  if (isFinished) return [make("p", { class: "finished" }, `✓ ${word("finished")}`)];
  if (!next) return [];
  return [make("a", { class: "continue", href: next.href }, fill(word("continue_at"), next))];
}

/** Offers the lesson that was read last, and all to try again. @param {Deck[]} decks */
function showOnFrontPage(decks) {
  const begun = decks.filter((it) => it.next).sort((one, other) => other.time - one.time);
  const latest = begun.find((it) => !it.isFinished);
  const links = latest ? describeState(latest) : [];
  const titleOf = (/** @type {Deck} */ { place }) => find("h2 a", place.closest("li") ?? place);
  const lesson = latest ? [make("span", {}, titleOf(latest).textContent)] : [];
  const again = decks.flatMap((it) => it.listAgain(titleOf(it).textContent));
  const clear = decks.some((it) => it.share) ? [makeClearButton(decks)] : [];
  find(".resume")?.replaceChildren(...links, ...lesson, ...clear, ...listToTryAgain(again));
  for (const { place, share, next } of decks) {
    const card = place.closest("li");
    card?.classList.toggle("begun", !!next);
    card?.style.setProperty("--share", `${share}`);
  }
}

function showProgress() {
  const decks = isRead ? findAll(".progress").map(readDeck) : [];
  const [isFront, isCover] = [find(".front"), find(".cover")];
  for (const deck of decks) {
    const state = isFront || isCover ? describeState(deck) : [];
    const clear = isCover && deck.next ? [makeClearButton(decks)] : [];
    deck.place.replaceChildren(...state, ...listToTryAgain(deck.listAgain()), ...clear);
  }
  if (isFront) showOnFrontPage(decks);
}

/** Says on the last slide how many guesses of this visit were right. */
function showScore() {
  const place = find(".score");
  const all = Object.values(guesses());
  if (!place || !all.length) return;

  const right = all.filter(([, isRight]) => isRight).length;
  place.textContent = fill(word("guessed"), { right, all: all.length });
  place.hidden = false;
}

showScore();
showProgress();
// The browser may show this page again as it was, after the reader has gone on elsewhere.
addEventListener("pageshow", ({ persisted }) => persisted && showProgress());
addEventListener("storage", ({ key }) => key?.startsWith(progressKey("")) && showProgress());
