/**
 * The service worker of the studio: caches the studio for offline use, and gets the pages of a
 * lesson from the tab in which it is open.
 */
const CACHE = "synod-studio";
/** The path of the studio's folder. */
const SCOPE = new URL(registration.scope).pathname;
/** The names under which web servers offer the page of the studio. */
const PAGE_NAMES = ["", "index.html", "index"];
/** The folder of a version. What is in it never changes. */
const VERSIONED = /^v-[0-9a-f]{16}\//;

addEventListener("install", () => skipWaiting());
addEventListener("activate", (event) => event.waitUntil(clients.claim()));
addEventListener("message", (event) => {
  // After a forced reload, the page has no service worker until it asks for one.
  if (event.data === "claim") event.waitUntil(clients.claim());
  else event.waitUntil(cacheVersion(event.data).catch(() => {}));
});

addEventListener("fetch", (event) => {
  const name = nameInScope(event.request.url);
  if (name === undefined) return;

  const [, id, path] = name.match(/^deck\/([^/]*)\/(.*)/) ?? [];
  if (id) event.respondWith(ask(id, path, event.request));
  else if (event.request.method !== "GET") return;
  else if (PAGE_NAMES.includes(name)) event.respondWith(getPage(event.request));
  else if (VERSIONED.test(name)) event.respondWith(getFile(registration.scope + name));
});

/** The path of an address inside the studio's folder, if it is there. @param {string} address */
function nameInScope(address) {
  const url = new URL(address);
  const isInside = url.origin === location.origin && url.pathname.startsWith(SCOPE);
  return isInside ? url.pathname.slice(SCOPE.length) : undefined;
}

/** The open tabs of the studio. */
async function findTabs() {
  const all = await clients.matchAll({ type: "window", includeUncontrolled: true });
  return all.filter(({ url }) => PAGE_NAMES.includes(nameInScope(url)));
}

/** @param {string} address */
const findCached = (address) => caches.match(address, { cacheName: CACHE }).catch(() => undefined);

/**
 * The website's page, or else the cached one. The browser's own copy may name a version that the
 * website no longer has.
 * @param {Request} request
 */
async function getPage({ url }) {
  const response = await fetch(url, { cache: "no-cache", redirect: "manual" }).catch(() => {});
  return response ?? await findCached(registration.scope) ?? Response.error();
}

/** A file from the cache, or else from the website. @param {string} address */
async function getFile(address) {
  const cached = await findCached(address);
  if (cached) return cached;

  const response = await fetch(address).catch(() => Response.error());
  // Some websites answer with a page of their own if a file is missing.
  if (response.ok && !response.headers.get("content-type")?.startsWith("text/html")) {
    const copy = response.clone();
    // Without room for a copy, the studio still works while there is a network.
    await caches.open(CACHE).then((cache) => cache.put(address, copy)).catch(() => {});
  }
  return response;
}

/**
 * Makes a version the one that opens without a network, and removes the others. Its page comes
 * last, so that the cached page always has all its files.
 * @param {{ version: string, files: string[] }} message
 */
async function cacheVersion({ version, files }) {
  for (const address of files) {
    if (!await findCached(address)) await getFile(address);
    if (!await findCached(address)) return;
  }
  const page = await fetch(`${registration.scope}index.html`, { cache: "no-cache" });
  const html = await page.text();
  if (!page.ok || !html.includes(version)) return;
  const cache = await caches.open(CACHE);
  // A browser refuses a response that was redirected, as some websites do with `index.html`.
  const headers = { "content-type": "text/html; charset=utf-8" };
  await cache.put(registration.scope, new Response(html, { headers }));

  // Another tab may still run an older version.
  if ((await findTabs()).length > 1) return;
  for (const { url } of await cache.keys()) {
    const name = nameInScope(url) ?? "";
    if (VERSIONED.test(name) && !name.startsWith(version)) await cache.delete(url);
  }
}

/**
 * Asks the tabs of the studio. The one with this lesson answers.
 * @param {string} id @param {string} path @param {Request} request
 */
async function ask(id, path, request) {
  const isQuestion = request.method === "POST";
  const { search } = new URL(request.url);
  const question = { id, path, query: search, body: isQuestion ? await request.text() : undefined };

  // Other pages of the website would never answer.
  const answers = (await findTabs()).map((tab) => new Promise((resolve, reject) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => data ? resolve(data) : reject();
    tab.postMessage(question, [port2]);
  }));

  const answer = await Promise.any(answers).catch(() => undefined);
  // The studio has no stream of builds, and this status tells a page not to ask again.
  if (path === ".live") return new Response(null, { status: 204 });

  const { status, type, text, name = "" } = answer ?? closed(id, isQuestion);
  const headers = {
    "content-type": `${type}; charset=utf-8`,
    "cache-control": "no-store",
    "x-synod-name": encodeURIComponent(name),
  };
  return new Response(text, { status, headers });
}

/** The answer for a lesson that no tab has open. @param {string} id @param {boolean} isQuestion */
function closed(id, isQuestion) {
  const words = "This lesson is not open any more.";
  if (isQuestion) return { status: 404, type: "text/plain", text: words };

  const text = `<!doctype html><html lang="en"><title>Synod</title>
    <meta name="viewport" content="width=device-width">
    <meta name="color-scheme" content="light dark">
    <p style="font: 1.1rem system-ui; margin: 3rem">${words}
    <a target="_top" href="${SCOPE}index.html#${encodeURIComponent(id)}/">Open it again</a>`;
  return { status: 404, type: "text/html", text };
}
