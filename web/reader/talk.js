/** Connects a slide with the window of a talk. */
import { nextPage, pageOfLink } from "../shared/links.js";
import { find, findAll } from "../shared/make.js";
import { press, releaseFocus } from "../shared/keyboard.js";
import { HOME, isHome } from "../shared/origin.js";
import { root } from "../shared/root.js";
import { knownToken, newToken } from "../shared/stored.js";
import { DO } from "./actions.js";
import { pageOf, states } from "./deck.js";
import { markFull } from "./quiet.js";
import { scrollPositions, scrollToPositions, watchScrolling } from "./scroll.js";

/** Whether the slide is above another page, which stays open; see stay.js. */
export const isAbove = window.name === "synod-above";
/**
 * Whether the slide is inside the window of a talk or above another page, which then controls
 * navigation and the address.
 */
export const inTalk = isAbove || /^synod-(talk|preview)/.test(window.name);

/** Whether somebody reads the slide in a deck of one file, outside a talk. */
export const isReadInOneFile = () => window.name === "synod-talk-reader";

/** Whether the slide is in one of the two windows of a talk. */
const isInTalkWindow = /^synod-talk(-presenter)?$/.test(window.name);
/** Whether a speaker shows the slide, in two windows or in full screen. */
export const hasAudience = () => isInTalkWindow || "full" in root.dataset;

/** The number of this slide; NaN on a page that is not a slide. */
export const hereNumber = () => Number(find("main")?.dataset.slide ?? NaN);

/** The name of this page. */
export function hereName() {
  const number = hereNumber();
  return number >= 0 ? pageOf(states(), number) : "overview.html";
}

/**
 * Sends a message to the window of the talk, if there is one. Returns whether there is.
 * @param {Record<string, any>} message
 */
export function tellTalk(message) {
  if (inTalk) parent.postMessage({ here: hereName(), ...message }, HOME);
  return inTalk;
}

/** Lets the other window of the talk scroll as far as this one. */
export const shareScrolling = () => tellTalk({ do: "scrolled", scroll: scrollPositions() });

/**
 * Opens the presenter's window, and shows this slide in a window that can stay in full screen. The
 * two recognize each other by a token in session storage, which a window inherits from the one that
 * opens it.
 * @param {string} [name] the slide
 * @param {string} [run]
 */
export function present(name = hereName(), run = location.hash) {
  if (!knownToken()) newToken();
  open("present.html#presenter", "synod-presenter", "popup,width=1280,height=800");
  // A slide at its beginning states that explicitly, because the window may remember a different
  // run of it.
  location.href = `present.html#${name}${run || "#run=0//0"}`;
}

/**
 * Handlers for messages from the window of the talk, such as a key that was pressed there. The
 * player adds more.
 * @type {Record<string, (said: any) => void>}
 */
export const HEAR = {
  key: press,
  full: markFull,
  scroll: scrollToPositions,
};

/** Listens to the window of the talk. */
export function listenToTalk() {
  if (!inTalk) return;

  // A talk is limited to this deck and its language, so links to others are disabled.
  const links = isAbove ? [] : findAll('a[href^="../"], a[href^="/"], a[hreflang]');
  const out = links.filter((link) => link.hreflang || !pageOfLink(link));
  for (const way of out) way.removeAttribute("href");

  addEventListener("message", (event) => {
    const { source, data } = event;
    // Any website could show this page in a frame with the same name as that of a talk.
    if (source !== parent || !isHome(event)) return;

    try {
      for (const what in data) HEAR[what]?.(data[what]);
    } finally {
      // Marks of the pen do not wait for each other.
      if (!data.mark) tellTalk({ heard: true });
    }
  });

  if (isInTalkWindow) {
    watchScrolling(shareScrolling);
    addEventListener("click", releaseFocus);
  }

  addEventListener("mousemove", ({ movementX }) => movementX && tellTalk({ do: "mouse" }));
  // The audience's window has no buttons. In a picture that plays, clicks mean something else.
  find("[data-talk] .plain main")?.addEventListener("click", (/** @type {any} */ { target }) => {
    // The SVG is the layer on which the pen draws.
    const isOwned = target.closest("a, #explore, main > svg") || `${getSelection()}`;
    if (!isOwned) tellTalk({ press: { key: "PageDown" } });
  });
  for (const what of ["fullscreen", "presenter", "black", "white"]) {
    DO[what] = () => tellTalk({ do: what });
  }

  const { slide } = find("main").dataset;
  tellTalk({ ready: true, next: nextPage(), ...(isAbove && { title: document.title, slide }) });
}
