/**
 * Scrolls a slide in front of an audience, who can read only what the speaker's keys bring into
 * view. The windows of a talk differ in size, so they share positions as fractions.
 */
import { boxOf, find } from "../shared/make.js";

/** A key scrolls by this part of a box, so that the last lines stay in view. */
const STEP = 0.75;
/** This many hidden pixels are only the space below a last line. */
const SLACK = 3;
/** How long a box may keep moving after the wheel or the finger, in milliseconds. */
const GLIDE_MS = 500;

/** The page, and the summary. */
const boxes = () => [document.scrollingElement, find("#more.summary")];

/** @param {Element} box */
const rangeOf = (box) => box.scrollHeight - box.clientHeight;

/** How far each box is scrolled, from 0 to 1; null for one that does not scroll. */
export const scrollPositions = () =>
  boxes().map((box) => (box && rangeOf(box) > SLACK ? box.scrollTop / rangeOf(box) : null));

/** Scrolls as far as the other window. @param {(number | null)[]} positions */
export function scrollToPositions(positions) {
  boxes().forEach((box, nth) => {
    const position = positions[nth];
    if (box && typeof position === "number") box.scrollTop = position * rangeOf(box);
  });
}

/**
 * Reports scrolling with the wheel or a finger. Each window does all other scrolling by itself.
 * @param {() => void} report
 */
export function watchScrolling(report) {
  let moved = -Infinity;
  for (const type of ["wheel", "touchmove"]) {
    addEventListener(type, () => (moved = performance.now()), { passive: true });
  }
  addEventListener("scroll", () => performance.now() - moved < GLIDE_MS && report(), true);
}

/**
 * Scrolls a box by a step, and returns whether it has moved.
 * @type {(box: Element | null, direction: number) => boolean}
 */
function step(box, direction) {
  if (!box) return false;
  const before = box.scrollTop;
  box.scrollTop += direction * STEP * box.clientHeight;
  return Math.abs(box.scrollTop - before) > SLACK;
}

/** Shows more of the slide, and returns whether there was more. */
export function scrollDown() {
  // During a run, the picture follows its steps, and a caption has been read before.
  if (find(".under.running")) return false;
  // Points that are not revealed yet take room, but only the next one has to be in view.
  const ends = [find("main"), find("[data-points] .later")];
  const goesOn = ends.every((end) => !end || boxOf(end).bottom > innerHeight + SLACK);
  return goesOn && step(document.scrollingElement, 1);
}

/** Shows what has been scrolled away, and returns whether there was any. */
export const scrollUp = () => !find(".under.running") && step(document.scrollingElement, -1);
