/**
 * Shows how far the reader has come, and what to try again: on the front page, on a cover and on
 * the last slide. It follows the script of the page, and changes nothing if there is no progress.
 */
import { COURSE, FOLDER } from "../shared/links.js";
import { find, findAll, make } from "../shared/make.js";
import {
  changeProgress, isRead, nameSlide, progressKey, readProgress,
} from "../reader/progress.js";
import { guesses, keepGuess } from "../reader/score.js";
import { stored } from "../shared/stored.js";
import { fill, word } from "../shared/words.js";
import { forgetReader } from "./forget.js";
import { followMovedSlides } from "./moved_slides.js";

/**
 * Returns what the reader has done in the deck of an element. Slides that it no longer has are
 * left out.
 * @param {HTMLElement} place
 */
function readDeck(place) {
  const { folder = "", pages: names = "", keys = "", first } = place.dataset;
  const path = new URL(folder || "./", location.href).pathname;
  const [pages, slideKeys] = [names.split(" "), keys.split(" ")];
  const slides = pages.map((page, nth) => nameSlide(page, slideKeys[nth]));
  const kept = readProgress(path);
  const progress = followMovedSlides(kept, slides);
  // A slide by itself cannot tell which of the earlier names are its own.
  const hasMoved = JSON.stringify(progress) !== JSON.stringify(kept);
  if (hasMoved) changeProgress((it) => Object.assign(it, progress), path);

  const { at, time, seen, wrong, hasEnded } = progress;
  const known = new Set(seen);
  const share = slides.filter((it) => known.has(it)).length / slides.length;
  /** @param {string} slide */
  const locate = (slide) =>
    ({ href: folder + pages[slides.indexOf(slide)], n: slides.indexOf(slide) + Number(first) });
  /** @type {(slide: string, label?: string) => HTMLElement} */
  const linkToRetry = (slide, label) => {
    const { href, n } = locate(slide);
    const [question, variant] = [wrong[slide]].flat();
    const link = make("a", { href: variant ? `${href}#variant=${variant}` : href }, `${question}`);
    // The slide would open with the wrong guess already chosen.
    link.onclick = () => keepGuess(`${n}`, undefined, path);
    return make("li", {}, make("b", {}, label ?? `${n}`), link);
  };
  return {
    place, path, time, share,
    // A look at the summary does not finish a lesson.
    isFinished: (hasEnded || known.has(slides[slides.length - 1])) && share >= 0.75,
    next: slides.includes(at) ? locate(at) : undefined,
    /** @param {string} [label] what stands before each link, instead of its slide's number */
    listAgain: (label) => slides.filter((it) => it in wrong).map((it) => linkToRetry(it, label)),
  };
}

/** @typedef {ReturnType<typeof readDeck>} Deck */

/** @param {Deck[]} decks */
function makeClearButton(decks) {
  const button = make("button", {}, word("clear_progress"));
  button.onclick = () => {
    // The student ID belongs to the whole course, and no homework opens without it.
    const isLesson = !find(".front") && COURSE !== FOLDER;
    if (!confirm(isLesson ? word("clear_lesson_asked") : word("clear_progress_asked"))) return;
    // A lesson's folder holds only its translations. That of a single deck may hold anything.
    const translations = findAll("a[hreflang]").map((it) => it.pathname.replace(/[^/]*$/, ""));
    forgetReader((folder) => translations.includes(folder) || decks.some(({ path }) =>
      (find(".front") ? folder.startsWith(path) : folder === path)), isLesson);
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
  const hasId = isRead && stored(`synod-student ${COURSE}`, undefined, "localStorage");
  const clear = hasId || decks.some((it) => it.share) ? [makeClearButton(decks)] : [];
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
