/**
 * Scrolls a slide in front of an audience, who can read only what the speaker's keys bring into
 * view. The windows of a talk differ in size, so they share positions as fractions.
 */
import { boxOf, find, findAll } from "../shared/make.js";

/** A key scrolls by this part of a box, so that the last lines stay in view. */
const STEP = 0.75;
/** The part of the window that stays free around highlighted lines. */
const MARGIN = 0.1;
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
  // The next step brings the lines that it highlights into view, and must not be passed.
  const code = find("[data-goes~=next]");
  const line = code && findAll(".marked", code).at(code.matches("[data-goes~=prev]") ? -1 : 0);
  if (code && !line) return false;
  // Points that are not revealed yet take room, but only the next one has to be in view.
  const ends = [line ?? find("main"), find("[data-points] .later")];
  const goesOn = ends.every((end) => !end || boxOf(end).bottom > innerHeight + SLACK);
  return goesOn && step(document.scrollingElement, 1);
}

/** Shows what has been scrolled away, and returns whether there was any. */
export const scrollUp = () =>
  !find(".under.running, [data-goes~=prev]") && step(document.scrollingElement, -1);

/** Scrolls the page until all lines are in view, or else the first. @param {Element[]} lines */
export function bringIntoView(lines) {
  if (!lines.length) return;
  const [{ top }, { bottom }] = [boxOf(lines[0]), boxOf(lines[lines.length - 1])];
  // The controls lie over the lower edge.
  const margin = MARGIN * innerHeight;
  if (top >= 0 && bottom <= innerHeight - margin) return;
  scrollBy(0, top - Math.max(margin, (innerHeight - bottom + top) / 2));
}
