/**
 * Records in the reader's browser which slides they have seen, and which questions they got wrong.
 * Nothing is sent anywhere. `web/course/progress.js` shows it.
 *
 * @typedef {object} Progress
 * @property {string} at the page of the slide that was seen last
 * @property {number} time when that was
 * @property {string[]} seen the pages of all slides that were seen
 * @property {Record<string, string>} wrong the question on each page to try again
 */
import { stored } from "../stored.js";

/** The folder of this page. Each deck has its own progress. */
export const FOLDER = location.pathname.replace(/[^/]*$/, "");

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
    const { at, time, seen, wrong } =
      JSON.parse(`${stored(progressKey(folder), undefined, "localStorage")}`);
    return { at: `${at}`, time: +time, seen: [...seen], wrong: { ...wrong } };
  } catch {
    return none;
  }
}

/** @type {(change: (progress: Progress) => void) => void} */
export function changeProgress(change) {
  if (!isRead) return;
  const progress = readProgress(FOLDER);
  change(progress);
  stored(progressKey(FOLDER), JSON.stringify(progress), "localStorage");
}

/** @param {string} page */
export const recordVisit = (page) => changeProgress((progress) => {
  if (!progress.seen.includes(page)) progress.seen.push(page);
  // Neither a return to the cover nor looking something up is a place to continue from.
  const isLookup = stored(LOOKUP_KEY);
  stored(LOOKUP_KEY, "");
  if (page !== "index.html" && !isLookup) Object.assign(progress, { at: page, time: Date.now() });
});

/** @type {(page: string, isRight: boolean) => void} */
export const recordAnswer = (page, isRight) => changeProgress(({ wrong }) => {
  if (isRight) delete wrong[page];
  else [wrong[page]] = document.title.split(" · ");
});
