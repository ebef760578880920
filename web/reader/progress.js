/**
 * Records in the reader's browser which slides they have seen, and which questions they got wrong.
 * Nothing is sent anywhere. `web/course/progress.js` shows it.
 *
 * A slide is stored as its page and its key, `4.html 9c1f3a`, because pages may be named by their
 * position. Format 1 has no keys, and formats 1 and 2 have no variants.
 *
 * @typedef {object} Progress
 * @property {string} at the slide that was seen last
 * @property {number} time when that was
 * @property {string[]} seen all slides that were seen
 * @property {Record<string, string | [question: string, variant: number]>} wrong the question on
 *   each slide to try again, and for an exercise the number of its variant
 * @property {boolean} [hasEnded] whether a slide was seen that was the last at the time
 */
import { FOLDER } from "../shared/links.js";
import { find } from "../shared/make.js";
import { stored } from "../shared/stored.js";

/** Set by the search for the slide that it leads to. */
export const LOOKUP_KEY = "synod-lookup";

/** @param {string} folder */
export const progressKey = (folder) => `synod-progress ${folder}`;

/** Whether somebody reads this page, and not an audience, an author or another page. */
export const isRead = window.name === "synod-above" || parent === window;

/** The progress in a deck. What cannot be read counts as none. @param {string} folder */
export function readProgress(folder) {
  /** @type {Progress} */
  const none = { at: "", time: 0, seen: [], wrong: {} };
  try {
    const { at, time, seen, wrong, hasEnded } =
      JSON.parse(`${stored(progressKey(folder), undefined, "localStorage")}`);
    return { at: `${at}`, time: +time, seen: seen.map(String), wrong: { ...wrong }, hasEnded };
  } catch {
    return none;
  }
}

/** @type {(change: (progress: Progress) => void, folder?: string) => void} */
export function changeProgress(change, folder = FOLDER) {
  if (!isRead) return;
  const progress = readProgress(folder);
  change(progress);
  stored(progressKey(folder), JSON.stringify(progress), "localStorage");
}

/** A deck's own template may give no key. @type {(page: string, key?: string) => string} */
export const nameSlide = (page, key) => (key ? `${page} ${key}` : page);

const ownKey = () => find("main").dataset.key;

/** @type {(page: string, isLast: boolean) => void} */
export const recordVisit = (page, isLast) => changeProgress((progress) => {
  const at = nameSlide(page, ownKey());
  if (!progress.seen.includes(at)) progress.seen.push(at);
  if (isLast) progress.hasEnded = true;
  // A question that the slide no longer has could never be put right.
  if (!find(".guess, .exercise")) delete progress.wrong[at];
  // Neither a return to the cover nor looking something up is a place to continue from.
  const isLookup = stored(LOOKUP_KEY);
  stored(LOOKUP_KEY, "");
  if (page !== "index.html" && !isLookup) Object.assign(progress, { at, time: Date.now() });
});

/** @type {(page: string, isRight: boolean, variant?: number) => void} */
export const recordAnswer = (page, isRight, variant) => changeProgress(({ wrong }) => {
  const key = ownKey();
  for (const slide in wrong) {
    if (slide === page || slide.endsWith(` ${key}`)) delete wrong[slide];
  }
  const [question] = document.title.split(" · ");
  if (!isRight) wrong[nameSlide(page, key)] = variant ? [question, variant] : question;
});
