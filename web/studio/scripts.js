/**
 * Keeps the scripts that fit only this version of the program. They are needed long after the page
 * has loaded, and by then the website may have a newer studio.
 *
 * The content security policy allows no script from a blob, so the service worker asks the page for
 * them, as it does for the pages of a lesson.
 */

/** Stands for the id of a lesson in addresses that only this page answers. */
export const VISIT_ID = `visit-${Math.random().toString(36).slice(2)}`;

/** The text of each script, by its path in a lesson. @type {Map<string, Promise<string>>} */
const scripts = new Map();

/** Downloads a script for the rest of this visit. @param {string} name */
export function pinScript(name) {
  const text = fetch(name).then((response) => response.ok ? response.text() : "");
  scripts.set(`.${name}`, text.catch(() => ""));
}

/** Returns the response for a path in a lesson, if it is such a script. @param {string} path */
export async function respondWithScript(path) {
  const text = await scripts.get(path);
  return text ? { status: 200, type: "text/javascript", text } : undefined;
}

/** Returns the address from which to start the program's worker. */
export const workerAddress = () =>
  navigator.serviceWorker?.controller ? `deck/${VISIT_ID}/.worker.js` : "worker.js";
