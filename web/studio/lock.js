/** Makes sure that only one tab at a time writes or removes a lesson. */

/** The folder of a lesson's pages. @param {string} id */
export const lessonAddress = (id) => new URL(`deck/${id}/`, location.href);

/** The name of the channel and the lock for news about a lesson. @param {string} id */
export const liveName = (id) => `synod-live ${lessonAddress(id).pathname}`;

/**
 * Takes a lock until `released` settles. Returns false at once if somebody else has it.
 * @type {(name: string, released: Promise<unknown>) => Promise<boolean>}
 */
const tryLock = (name, released) =>
  new Promise((resolve, reject) => {
    const hold = (/** @type {Lock?} */ lock) => {
      resolve(!!lock);
      return lock && released;
    };
    // Firefox rejects the request when the page closes.
    navigator.locks.request(name, { ifAvailable: true }, hold).catch(reject);
  });

/**
 * Locks a lesson, at most until the page is left, and returns the function that unlocks it. Throws
 * if another tab has it open.
 * @type {(id: string) => Promise<() => void>}
 */
export async function lockLesson(id) {
  let unlock = () => {};
  const released = new Promise((resolve) => (unlock = () => resolve(undefined)));
  // A page that the browser keeps for Back would keep its locks, too.
  addEventListener("pagehide", unlock, { once: true });
  if (!(await tryLock(`synod-studio ${id}`, released))) {
    throw new Error("This lesson is open in another tab. Continue there, or close it first.");
  }
  // A page that gets the second lock asks a server for news, and there is none. A presenter window
  // that has stayed open may hold it already, which does no harm.
  await tryLock(liveName(id), released);
  return unlock;
}
