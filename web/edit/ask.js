/**
 * Asks `synod watch` or the studio to read and to write the files of the deck.
 *
 * @import { Answer, Live } from "./types.js"
 */

/**
 * The maximum size of a request that outlives its page, in bytes. Browsers reject such requests
 * when those in flight have more than 64 KiB together.
 */
const KEEPALIVE_MAX = 16_000;

/**
 * Sends a question. Whatever goes wrong is an answer, too, so that no text gets lost.
 * @type {(live: Live, question: object) => Promise<Answer>}
 */
export async function ask({ server, token }, question) {
  const body = JSON.stringify(question);
  const request = {
    method: "POST",
    headers: { "X-Synod-Token": token },
    body,
    // Firefox gives such requests to no service worker, and the studio has one.
    keepalive: !navigator.serviceWorker?.controller && new Blob([body]).size <= KEEPALIVE_MAX,
  };
  try {
    const response = await fetch(new URL(".edit", server), request);
    return response.ok ? await response.json() : { cannot: await response.text() };
  } catch {
    return { cannot: "synod watch does not answer. Start it again, and save once more." };
  }
}
