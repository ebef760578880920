/**
 * The service worker of the studio: caches the studio for offline use, and gets the pages of a
 * lesson from the tab in which it is open.
 */
const CACHE = "synod-studio";
/** The path of the studio's folder. */
const SCOPE = new URL(registration.scope).pathname;
/** The names under which web servers offer the page of the studio. */
const PAGE_NAMES = ["", "index.html", "index"];

addEventListener("install", () => skipWaiting());
addEventListener("activate", (event) => event.waitUntil(clients.claim()));
// After a forced reload, the page has no service worker until it asks for one.
addEventListener("message", (event) => event.waitUntil(clients.claim()));

addEventListener("fetch", (event) => {
  const name = nameInScope(event.request.url);
  if (name === undefined) return;

  const [, id, path] = name.match(/^deck\/([^/]*)\/(.*)/) ?? [];
  if (id) event.respondWith(ask(id, path, event.request));
  else if (event.request.method === "GET") event.respondWith(newest(event.request));
});

/** The path of an address inside the studio's folder, if it is there. @param {string} address */
function nameInScope(address) {
  const url = new URL(address);
  const isInside = url.origin === location.origin && url.pathname.startsWith(SCOPE);
  return isInside ? url.pathname.slice(SCOPE.length) : undefined;
}

/** What the network has, or what it had last. @param {Request} request */
async function newest(request) {
  const name = nameInScope(request.url);
  const key = registration.scope + (PAGE_NAMES.includes(name) ? "" : name);
  const response = await fetch(request).catch(() => undefined);
  if (!response) return await caches.match(key, { cacheName: CACHE }) ?? Response.error();

  // Without room for a copy, the studio still works while there is a network.
  if (response.ok) await store(key, response.clone()).catch(() => {});
  return response;
}

/** Caches a response. @param {string} key @param {Response} response */
async function store(key, response) {
  const cache = await caches.open(CACHE);
  try {
    await cache.put(key, response);
  } catch {
    // A copy of another version may not fit the other files any more.
    const old = await cache.match(key);
    const differs = (name) => old?.headers.get(name) !== response.headers.get(name);
    if (["etag", "last-modified"].some(differs)) await cache.delete(key);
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
  const all = await clients.matchAll({ type: "window", includeUncontrolled: true });
  const tabs = all.filter(({ url }) => PAGE_NAMES.includes(nameInScope(url)));
  const answers = tabs.map((tab) => new Promise((resolve, reject) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => data ? resolve(data) : reject();
    tab.postMessage(question, [port2]);
  }));

  const answer = await Promise.any(answers).catch(() => undefined);
  // A tab has the scripts that fit its program. If it could not get them, the studio's have to do.
  const [, script] = path.match(/^\.(\w+\.js)$/) ?? [];
  if (script && answer?.status !== 200) return newest(new Request(registration.scope + script));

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
