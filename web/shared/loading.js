/**
 * Loads each slide into a frame of its own, which replaces the visible one only once the slide has
 * started. So a request that fails leaves the last slide in its place.
 *
 * The next slide is loaded ahead, and first/ahead.js keeps it from starting. A plain request would
 * not do: many hosts allow no caching, and Chromium has a separate cache for frames.
 */
import { WINDOW } from "./framed.js";
import { isHosted, isRefused } from "./links.js";
import { find, make } from "./make.js";
import { word } from "./words.js";

const POLL_MS = 100;
/** How long a frame may be blank before that is worth a look. */
const BLANK_MS = 1500;

/** @type {HTMLIFrameElement | undefined} */
let visible;
/** @type {HTMLIFrameElement | undefined} */
let loading;
/** @type {HTMLIFrameElement | undefined} */
let ahead;
/** Whether a slide has started in a frame, which proves that the host allows frames. */
let hasWorked = false;
/** Whether the host has a policy against frames or requests. */
let hasPolicy = false;

addEventListener("securitypolicyviolation", ({ effectiveDirective }) => {
  hasPolicy ||= /^(frame|connect)-src/.test(effectiveDirective);
  if (!effectiveDirective.startsWith("frame-src")) return;
  for (const frame of [loading, ahead]) frame?.setAttribute("data-failed", "");
});

/** @type {(frame: HTMLIFrameElement | undefined, address: string) => boolean} */
const has = (frame, address) => frame?.getAttribute("src") === address;

/** Whether the visible frame has this page. @param {string} address */
export const isVisible = (address) => has(visible, address);

/** @param {string} address */
function addFrame(address) {
  const frame = WINDOW.addFrame(address);
  frame.onload = () => (frame.dataset.loaded = "");
  return frame;
}

/** Whether a frame has a page that waits to be started. @param {HTMLIFrameElement} frame */
const isHeld = (frame) => !!frame.contentDocument?.querySelector("[data-held]");

/** Loads the slide that will probably be next. @param {string} [address] */
export function loadAhead(address) {
  if (!isHosted || has(ahead, `${address}`)) return;
  ahead?.remove();
  ahead = address && WINDOW.isPage(address) ? addFrame(address) : undefined;
  ahead?.setAttribute("data-ahead", "");
}

/** Takes the frame that was loaded ahead, if it has this page or may still get it. */
function takeAhead(/** @type {string} */ address) {
  const frame = ahead;
  if (!frame || !has(frame, address)) return;
  ahead = undefined;
  frame.removeAttribute("data-ahead");
  if (isHeld(frame)) frame.contentWindow?.dispatchEvent(new Event("DOMContentLoaded"));
  else if (isRefused(frame) || "loaded" in frame.dataset) return void frame.remove();
  return frame;
}

/** Whether the host answers, or has a policy that does not let us ask. @param {string} address */
const isAnswered = (address) =>
  fetch(address, { cache: "no-store" }).then(({ ok }) => ok, () => hasPolicy);

/**
 * After a failed request, WebKit leaves a frame blank and has no event. A slow host has that effect
 * too, so the frame has failed only if it is still blank after a later request has ended.
 * @type {(frame: HTMLIFrameElement, address: string) => Promise<void>}
 */
async function markIfItStaysBlank(frame, address) {
  const isBlankLater = async () => {
    await new Promise((resolve) => setTimeout(resolve, BLANK_MS));
    return frame.contentDocument?.URL === "about:blank" && !hasPolicy;
  };
  if (!(await isBlankLater())) return;
  await isAnswered(address);
  if (await isBlankLater()) frame.dataset.failed = "";
}

/**
 * Loads a slide. If it does not start, this calls `WINDOW.fail`.
 * @type {(address: string, isRetry?: boolean) => void}
 */
export function loadFrame(address, isRetry) {
  loading?.remove();
  const frame = (WINDOW.frame = loading = takeAhead(address) ?? addFrame(address));
  if (isHosted) markIfItStaysBlank(frame, address);
  // The simulator's file may count as loaded before the slide that replaces it has started.
  let patience = address.startsWith("deck.html") ? 8000 : 1000;

  // Not every browser has an event for a frame with an error page.
  const poll = setInterval(async () => {
    if ("loaded" in frame.dataset) patience -= POLL_MS;
    const isEmpty = isRefused(frame);
    if (frame === loading && patience > 0 && !isEmpty) return;
    clearInterval(poll);
    // A forbidden frame looks like a failed request, but fails again though the host answers.
    const isSuspect = frame === loading && isEmpty && !hasWorked && (await isAnswered(address));
    if (frame !== loading) return;
    if (isSuspect && !isRetry) return loadFrame(address, true);
    stopLoading();
    WINDOW.fail(isSuspect || !isHosted, frame.src);
  }, POLL_MS);
}

/** Gives up the slide that is loading. */
export function stopLoading() {
  loading?.remove();
  loading = undefined;
  WINDOW.frame = visible ?? WINDOW.frame;
}

/** Lets the frame whose slide has started replace the visible one. */
export function showFrame() {
  if (!loading) return;
  visible?.remove();
  [visible, loading, hasWorked] = [loading, undefined, true];
  visible.classList.add("ready");
}

/** Leaves no slide in this window. */
export function removeFrames() {
  stopLoading();
  visible?.remove();
  visible = undefined;
}

/** Shows or removes the notice that a slide did not load. @param {boolean} [hasFailed] */
export function markFailure(hasFailed) {
  const notice = find(".unloaded");
  if (!hasFailed) notice?.remove();
  else if (!notice) {
    document.body.append(make("p", { class: "unloaded", role: "alert" }, word("not_loaded")));
  }
}
