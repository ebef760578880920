/**
 * Keeps this page open in full screen and when keys turn the slides, and shows the other slides in
 * a frame above it.
 *
 * If the browser replaced the page, it would leave full screen, and discard all keys until the new
 * page is painted; no script ever sees those. A frame avoids both, even from the disk, where pages
 * cannot read each other. The address names the slide that is shown, so it can be copied,
 * bookmarked and reloaded. On the disk, no page can take the address of another, so there it is
 * `1.html#5.html`, which first/above.js opens.
 *
 * @import { Asked, Shown } from "../shared/framed.js"
 */
import { find, findAll, make } from "../shared/make.js";
import { changeAddress } from "../shared/address.js";
import { keepAwake } from "../shared/awake.js";
import { markBusy } from "../shared/busy.js";
import {
  hasKeys, hearSlide, inSimulator, showSlide, takeKeys, tellSlide, WINDOW,
} from "../shared/framed.js";
import { isRefused } from "../shared/links.js";
import { isLeaving, keep, leave } from "../shared/pressed.js";
import { root } from "../shared/root.js";
import { stored } from "../shared/stored.js";
import { word } from "../shared/words.js";
import { drawMark, setTool, tool } from "./ink.js";
import { isFull, markFull, watchFull } from "./quiet.js";
import { dropCurtain, liftCurtain, toggleFullscreen } from "./screen.js";
import { hereName, hereNumber, present } from "./talk.js";

/** The slide above this page; its name is empty while there is none. @type {Shown} */
let shown = { name: "", run: "", speed: 1, tab: "", view: 0, guess: -1 };
/** The run of that slide, as it is in its address. */
let hash = "";
/** What the page says about itself: its name, and the position in its deck and story. */
let own = { name: "", title: "", data: /** @type {DOMStringMap} */ ({}) };

/** Whether there is a slide above this page. */
export const isStaying = () => !!shown.name;

/** Set for the rest of the visit once a frame has failed, so that only one key has to wait. */
const NO_FRAMES = "synod-no-frames";

/**
 * Whether a page should be shown above this one.
 * @param {string} page
 */
export function shouldStay(page) {
  if (document.fullscreenElement) return true;

  const areSlides = hereNumber() >= 0 && !page.startsWith("overview.html");
  // A host may have blocked the style, which has the rules for frames.
  const hasStyle = !!getComputedStyle(root).getPropertyValue("--frames");
  // Under `synod watch`, only a page of its own can be edited.
  const isWatched = !!find("script[data-build]");
  return areSlides && hasStyle && !isWatched && parent === window && !stored(NO_FRAMES);
}

/** @param {"pushState" | "replaceState"} how */
function writeAddress(how) {
  const isOnDisk = location.protocol === "file:";
  const { name, simulates } = shown;
  const state = { ...(how === "replaceState" && history.state), name, simulates };
  changeAddress(how, state, `${isOnDisk ? "#" : ""}${name}${hash}`);
}

/** The part of the page that says which slide is shown. */
const main = () => find("main");

/**
 * Adds a frame with a page. The frame before it stays visible until this one is ready.
 * @type {typeof WINDOW.load}
 */
function load(page, simulates) {
  const frame = make("iframe", {
    name: "synod-above",
    class: "above",
    title: word("slide"),
    allow: "fullscreen; clipboard-write",
    src: simulates ? inSimulator(page, hash, shown.view) : page + hash,
  });

  // The simulator's file may count as loaded before the slide that replaces it has started.
  const patience = () => (simulates && !isRefused(frame) ? 8000 : 1000);
  // A host can forbid frames. Then the frame has loaded, but there is no slide in it.
  frame.onload = () => setTimeout(() => {
    if (!frame.isConnected || frame.matches(".ready")) return;
    stored(NO_FRAMES, "yes");
    replaceBy(frame.src);
  }, patience());

  WINDOW.frame = frame;
  document.body.append(frame);
}

/**
 * Lets the browser go to another page, which gets the keys that no slide has handled yet.
 * @param {string} to
 */
function replaceBy(to) {
  leave();
  takeKeys().forEach(keep);
  location.href = to;
}

/** @param {Asked} asked */
function change({ key, of, ...kept }) {
  if (key && isLeaving()) return keep(key);
  if (key) return liftCurtain() ? undefined : tellSlide({ key });
  if (of && of !== shown.name) return;

  shown = { ...shown, ...kept };
  if (!kept.name && !kept.simulates) return;
  // A guess, the view of one actor and the simulator belong to the slide that is left.
  if (kept.name) shown = { ...shown, view: 0, guess: -1, simulates: false, ...kept };
  hash = shown.run;
  writeAddress(shown.simulates ? "replaceState" : "pushState");
  showSlide(shown.name, shown.simulates);
}

/**
 * Shows a page of the deck above this one.
 * @type {(page: string, wanted?: Partial<Shown>) => void}
 */
export function stay(page, wanted) {
  const [name, run] = page.split("#");
  if (!isStaying()) {
    // The player writes its run into the address, so that the browser can go back to it.
    dispatchEvent(new Event("pagehide"));
    own = { name: hereName(), title: document.title, data: { ...main().dataset } };
    changeAddress("replaceState", { ...history.state, name: own.name, simulates: false });
  }

  for (const dialog of findAll("dialog")) dialog.close();
  change({ name, run: run ? `#${run}` : "", ...wanted });
}

/** Shows this page again. */
function uncover() {
  shown = { ...shown, name: "" };
  for (const frame of findAll(".above")) frame.remove();
  markBusy("slide", false);
  delete root.dataset.stays;
  document.title = own.title;
  Object.assign(main().dataset, own.data);
}

/**
 * Passes a key on to the slide above this page; returns whether there is one.
 * @param {KeyboardEvent} event
 */
export function passOn({ key, code, shiftKey, repeat }) {
  // A key that is held down would go on after it is released.
  if (isStaying() && !(repeat && hasKeys())) tellSlide({ key: { key, code, shiftKey } });
  return isStaying();
}

/**
 * Blanks the screen. The next key then comes to this page, which shows the slide again.
 * @param {string} colour
 */
function blank(colour) {
  WINDOW.frame.blur();
  dropCurtain(colour);
}

/** What a slide above this page can ask for. @type {Record<string, (said?: any) => void>} */
const DOES = {
  ready({ title, slide }) {
    for (const frame of findAll(".above")) {
      if (frame !== WINDOW.frame) frame.remove();
    }

    WINDOW.frame.classList.add("ready");
    root.dataset.stays = "";
    document.title = title;
    // Screen readers announce this when the frame gets the focus.
    WINDOW.frame.title = title;
    main().dataset.slide = slide;

    WINDOW.frame.contentWindow?.focus();
    tellSlide({ full: isFull(), tool });
    drawMark([]);
  },
  tool: (said) => setTool(said.tool),
  told: ({ beat }) => (main().dataset.beat = beat),
  moved(said) {
    hash = said.hash;
    writeAddress("replaceState");
  },
  homework() {
    // The mark that player/games/homework.js looks for belongs to the entry that has the address.
    const { state } = history;
    if (!state?.isOwnHomework) changeAddress("replaceState", { ...state, isOwnHomework: true });
  },
  follow: ({ page, to }) => (document.fullscreenElement && page ? stay(page) : replaceBy(to)),
  fullscreen: toggleFullscreen,
  presenter: () => present(shown.name, hash),
  black: () => blank("black"),
  white: () => blank("white"),
};

/** Listens to the slide above this page, and to the browser. */
export function startStaying() {
  WINDOW.load = load;
  WINDOW.isPage = (page) => /^[\w-]+\.html$/.test(page);
  hearSlide(() => shown, change, DOES);

  const changeScreen = () => {
    markFull(isFull());
    // In full screen, the browser keeps Escape to itself.
    if (!isFull()) setTool("");
    tellSlide({ full: isFull(), tool });
    keepAwake(isFull());
  };

  watchFull(changeScreen);
  // With a key of the browser such as F11, every page begins in full screen.
  changeScreen();

  addEventListener("popstate", ({ state }) => {
    if (!state?.name) return;
    const { name, simulates } = state;
    const isOwn = isStaying() && name === own.name && !simulates;
    if (!isOwn && name === (shown.name || hereName())) return;

    // The keys that still wait were meant for the slide that the reader has turned away from.
    takeKeys();
    if (isOwn) return uncover();

    [hash = ""] = /#(run|play|beat).*/.exec(location.hash) || [];
    shown = { ...shown, name, simulates, run: hash, view: 0, guess: -1 };
    showSlide(name, simulates);
  });
}
