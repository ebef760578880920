/** Talks to `synod watch` or to the studio, and waits for them while they are away. */
import { markBusy } from "../shared/busy.js";
import { rejection } from "../shared/errors.js";

/** The folder of the deck's pages. */
export const SERVER = new URL("./", location.href);
/** Tells this deck from all others that this browser has edited. */
export const DECK_KEY = `${SERVER.pathname}${document.body.dataset.deck}`;
/** Whether the editor is inside the studio's page. */
export const IN_STUDIO = !document.body.dataset.deck;

/** Whether the deck has scripts of its own, which run in other tabs at the same address. */
export const HAS_OWN_SCRIPTS = document.body.dataset.ownScripts === "true";

const RETRY_MS = 1000;
let { token = "" } = document.body.dataset;

/** The address of a page as the editor shows it. @param {string} path */
export const previewOf = (path) => new URL(`.preview/${path}`, SERVER).href;

let nTransfers = 0;

/**
 * Marks the page as busy during a transfer. Returns nothing if that fails.
 * @template T @param {Promise<T>} transfer
 */
async function track(transfer) {
  nTransfers += 1;
  markBusy("request", true);
  const result = await transfer.catch(() => undefined);
  nTransfers -= 1;
  markBusy("request", nTransfers > 0);
  return result;
}

/** @type {(path: string, body: string) => Promise<Response | undefined>} */
export function post(path, body) {
  const headers = { "X-Synod-Token": token };
  return track(fetch(new URL(path, SERVER), { method: "POST", headers, body }));
}

/** Gets the token of a server that was started again. Returns false if only a reload can. */
async function renewToken() {
  const response = await fetch(new URL(".editor", SERVER)).catch(() => undefined);
  if (response?.status === 403) return false;
  const page = new DOMParser().parseFromString((await response?.text()) ?? "", "text/html");
  // Another deck may have got the same port.
  if (page.body.dataset.deck === document.body.dataset.deck) token = `${page.body.dataset.token}`;
  return true;
}

/**
 * Sends a request until the server answers.
 * @param {object} request
 * @param {(event: "offline" | "online" | "restarted" | "stale") => void} report
 * @returns {Promise<any>}
 */
export async function send(request, report) {
  for (;;) {
    const used = token;
    const response = await post(".edit", JSON.stringify(request));
    const text = response && (await track(response.text()));
    if (response && text !== undefined && ![403, 404, 503].includes(response.status)) {
      report("online");
      return response.ok ? JSON.parse(text) : rejection(text);
    }
    if (response?.status === 403 && !(await renewToken())) report("stale");
    if (token !== used) {
      report("restarted");
      return { type: "restarted" };
    }
    report("offline");
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}
