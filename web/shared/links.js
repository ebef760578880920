/** Reads addresses, whose form depends on the host. */

/** @param {string} address */
function folderOf(address) {
  try {
    return new URL(address, document.baseURI).pathname.replace(/[^/]*$/, "");
  } catch {
    // A viewer may show a file under `blob:` or `data:`, which have no folders.
    return "/";
  }
}

/** The folder of this deck. */
export const FOLDER = folderOf("");

/** Names this deck. Several decks of one file each can be in the same folder. */
export const nameDeck = () =>
  (location.protocol === "about:" ? document.baseURI.split("#")[0] : FOLDER);

/** The folder of its course, or else its own. */
export const COURSE = folderOf(document.body.dataset.front ?? "");

/**
 * The page of this deck to which a link leads, with its fragment, or else an empty text. Some hosts
 * rewrite `3.html` to `/raft/3`, in lower case.
 * @param {HTMLAnchorElement} link
 */
export function pageOfLink(link) {
  const href = link.getAttribute("href") ?? "";
  if (/^[\w-]+\.html/.test(href)) return href;
  const { origin, pathname, hash } = link;
  const path = pathname.toLowerCase().replace(/(\/index)?(\.html)?$/, "");
  const folder = FOLDER.toLowerCase();
  if (origin !== location.origin || !`${path}/`.startsWith(folder)) return "";
  const name = path.slice(folder.length) || "index";
  return /^[\w-]+$/.test(name) ? `${name}.html${hash}` : "";
}

/** Whether the page comes from a server, and is neither on the disk nor in a sandbox. */
export const isHosted = self.origin.startsWith("http");

/**
 * Whether a frame has the browser's error page, because the host has forbidden the frame or has not
 * answered. On the disk and in a sandbox, no page can look into another, and nothing is forbidden.
 * Firefox and WebKit may leave the frame blank instead, which loading.js marks as failed.
 * @param {HTMLIFrameElement} frame
 */
export const isRefused = (frame) =>
  isHosted && (!frame.contentDocument || "failed" in frame.dataset);

/** The page of the next slide, or else an empty text. */
export function nextPage() {
  /** @type {HTMLAnchorElement | null} */
  const link = document.querySelector("nav a[rel=next][href]");
  return link ? pageOfLink(link) : "";
}
