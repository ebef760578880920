/** Starts the service worker, and fills its cache so that the studio works without a network. */

/** The files that the page loads. The service worker caches whatever comes from the network. */
const FILES = [
  "main.js", "loader.js", "worker.js", "synod.wasm.xz", "lessons.tar.xz", "edit.js", "code.js",
];

const workers = navigator.serviceWorker;
/** False on the first visit and after a forced reload: the files then bypass the cache. */
const wasControlled = Boolean(workers?.controller);

/** Starts the service worker, and waits until it handles the requests of this page. */
export async function startService() {
  if (!workers) {
    throw new Error("This browser shows no lessons here. Private windows and pages without https " +
      "often cannot; try another window or browser.");
  }

  try {
    const registration = await workers.register("service.js");
    if (!workers.controller) await takeControl(registration);
  } catch (cause) {
    if (workers.controller) return;
    throw new Error("The browser cannot store the part of the studio that shows lessons. If the " +
      "disk is full, free some space, and load this page again. You can still save copies of " +
      "your lessons.", { cause });
  }
}

/** Waits until a worker has claimed this page. @param {ServiceWorkerRegistration} registration */
function takeControl({ active, waiting, installing }) {
  return new Promise((resolve, reject) => {
    workers.addEventListener("controllerchange", resolve, { once: true });
    // A new worker claims the page as soon as it is active. An older one has to be asked.
    if (active) return active.postMessage("claim");

    const worker = installing ?? waiting;
    worker?.addEventListener("statechange", () => {
      if (worker.state === "redundant") reject(new Error("The service worker was not installed"));
    });
  });
}

/** Loads the files that the cache lacks. The next visit tries again for those that fail. */
export async function fillCache() {
  if (!workers?.controller) return;
  for (const name of [location.pathname, ...FILES]) {
    const isCurrent = wasControlled && await caches.match(name).catch(() => undefined);
    if (!isCurrent) await fetch(name).catch(() => {});
  }
}
