/** Keeps the display on while slides are presented, where the browser can do that. */

let isWanted = false;
/** @type {Promise<WakeLockSentinel> | undefined} */
let lock;

/** Browsers forget this whenever the page is hidden. */
function ask() {
  if (!isWanted || document.visibilityState !== "visible") return;
  lock = navigator.wakeLock?.request("screen");
  lock?.catch(() => {});
}

/** Keeps the display on, or lets it go dark again. @type {(is: boolean) => void} */
export function keepAwake(is) {
  if (isWanted === is) return;
  isWanted = is;
  if (is) ask();
  else lock?.then((given) => given.release()).catch(() => {});
}

globalThis.addEventListener?.("visibilitychange", ask);
