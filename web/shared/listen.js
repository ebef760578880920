/**
 * Follows the builds of a deck that is being edited.
 *
 * @import { LiveStatus } from "./api.js"
 */

/**
 * Calls `take` with the status of the deck at `server`, now and after each build. One tab listens
 * and informs the others, because browsers limit the number of connections to a server. In the
 * studio, its own page does that.
 * @type {(server: URL, take: (status: LiveStatus) => void, isInStudio?: boolean) => void}
 */
export function listenToBuilds(server, take, isInStudio = false) {
  // Other decks may have the same server, but not the same folder.
  const name = `synod-live ${server.pathname}`;
  const channel = new BroadcastChannel(name);
  /** Only the tab that listens answers, because the others may be behind. @type {LiveStatus?} */
  let heard = null;
  channel.onmessage = ({ data }) => {
    if (data !== "ask") take(data);
    else if (heard) channel.postMessage(heard);
  };

  const listen = () => new Promise(() => {
    new EventSource(new URL(".live", server)).onmessage = ({ data }) => {
      const status = heard = JSON.parse(data);
      channel.postMessage(status);
      take(status);
    };
  });
  channel.postMessage("ask");
  // The studio's editor would get the lock just when its lesson closes. It would then ask a server
  // that does not exist, and make the next tab take the lesson for open.
  if (isInStudio) return;
  // Firefox rejects the request when the page closes.
  if (navigator.locks) navigator.locks.request(name, listen).catch(() => {});
  else listen();
}
