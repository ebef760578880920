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
  hasKeys, hearSlide, inSimulator, keepSlide, showSlide, takeKeys, tellSlide, WINDOW,
} from "../shared/framed.js";
import { nextPage } from "../shared/links.js";
import {
  loadAhead, loadFrame, markFailure, removeFrames, showFrame,
} from "../shared/loading.js";
import { isLeaving, keep, leave } from "../shared/pressed.js";
import { root } from "../shared/root.js";
import { stored } from "../shared/stored.js";
import { word } from "../shared/words.js";
import { endsOf, pageOf, states } from "./deck.js";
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
/** The slide to return to if the one that is loading fails. @type {Shown | undefined} */
let before;

/** Whether there is a slide above this page. */
export const isStaying = () => !!shown.name;

/** Set for the rest of the visit if the host forbids frames, so that only one key has to wait. */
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

/**
 * An entry of the history is spare if its slide did not load. The next slide then takes it.
 * @type {(how: "pushState" | "replaceState", isSpare?: boolean) => void}
 */
function writeAddress(how, isSpare) {
  const isOnDisk = location.protocol === "file:";
  const { name, simulates } = shown;
  const state = { ...(how === "replaceState" && history.state), name, simulates };
  if (isSpare !== undefined) state.isSpare = isSpare;
  changeAddress(how, state, `${isOnDisk ? "#" : ""}${name}${hash}`);
}

/** The part of the page that says which slide is shown. */
const main = () => find("main");

/** @type {typeof WINDOW.addFrame} */
const addFrame = (src) => document.body.appendChild(make("iframe", {
  name: "synod-above",
  class: "above",
  title: word("slide"),
  allow: "fullscreen; clipboard-write",
  src,
}));

/** Whether a page starts in a frame, unlike the handouts, for example. @param {string} page */
function isSlide(page) {
  const all = states();
  const { first } = endsOf(all);
  return page === "overview.html" || all.some((_, nth) => pageOf(all, first + nth) === page);
}

/**
 * Returns to the last slide. A page that can never start in a frame replaces this one.
 * @type {typeof WINDOW.fail}
 */
function fail(isForbidden, address) {
  const needsWindow = isForbidden || !isSlide(shown.name);
  if (isForbidden && isSlide(shown.name)) stored(NO_FRAMES, "yes");
  if (needsWindow) handOver();

  // Back may bring this page back as it is, so it has to work even if it is left.
  shown = before ?? shown;
  [hash, before] = [shown.run, undefined];
  keepSlide();
  if (!needsWindow) writeAddress("replaceState", true);
  if (shown.name === own.name && !find(".above.ready")) uncover();
  else WINDOW.frame.contentWindow?.focus();

  if (needsWindow) location.replace(address);
  else markFailure(true);
}

/** Prepares for another page, which gets the keys that no slide has handled yet. */
function handOver() {
  leave();
  takeKeys().forEach(keep);
}

/** Remembers the slide that is about to be left. @param {string} ownHash the run of this page */
function remember(ownHash) {
  markFailure(false);
  if (isStaying()) before ??= { ...shown, run: hash };
  else {
    own = { name: hereName(), title: document.title, data: { ...main().dataset } };
    before = { ...shown, name: own.name, run: ownHash, simulates: false };
  }
}

/** @param {Asked} asked */
function change({ key, of, ...kept }) {
  if (key && isLeaving()) return keep(key);
  if (key) markFailure(false);
  if (key) return liftCurtain() ? undefined : tellSlide({ key });
  if (of && of !== shown.name) return;

  const loads = kept.name || kept.simulates;
  if (loads) remember(location.hash);
  shown = { ...shown, ...kept };
  if (!loads) return;
  // A guess, the view of one actor and the simulator belong to the slide that is left.
  if (kept.name) shown = { ...shown, view: 0, guess: -1, simulates: false, ...kept };
  hash = shown.run;
  writeAddress(shown.simulates || history.state?.isSpare ? "replaceState" : "pushState", false);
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
    changeAddress("replaceState", { ...history.state, name: hereName(), simulates: false });
  }

  for (const dialog of findAll("dialog")) dialog.close();
  change({ name, run: run ? `#${run}` : "", ...wanted });
}

/** Shows this page again. */
function uncover() {
  shown = { ...shown, name: "" };
  before = undefined;
  removeFrames();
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
  markFailure(false);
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
  ready({ title, slide, next }) {
    before = undefined;
    showFrame();
    loadAhead(next);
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
  follow({ page, to }) {
    if (document.fullscreenElement && page) return stay(page);
    handOver();
    location.href = to;
  },
  fullscreen: toggleFullscreen,
  presenter: () => present(shown.name, hash),
  black: () => blank("black"),
  white: () => blank("white"),
};

/** Listens to the slide above this page, and to the browser. */
export function startStaying() {
  Object.assign(WINDOW, { addFrame, fail });
  WINDOW.load = (page, simulates) =>
    loadFrame(simulates ? inSimulator(page, hash, shown.view) : page + hash);
  WINDOW.isPage = (page) => /^[\w-]+\.html$/.test(page);
  hearSlide(() => shown, change, DOES);

  const changeScreen = () => {
    markFull(isFull());
    // In full screen, the browser keeps Escape to itself.
    if (!isFull()) setTool("");
    tellSlide({ full: isFull(), tool });
    keepAwake(isFull());
    if (isFull() && !isStaying() && parent === window) loadAhead(nextPage());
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
    remember("");
    if (isOwn) return uncover();

    // A student's own homework opens from the browser's storage, where it may have grown.
    const kept = state.isOwnHomework ? "" : location.hash;
    [hash = ""] = /#(run|play|beat|variant|homework).*/.exec(kept) || [];
    shown = { ...shown, name, simulates, run: hash, view: 0, guess: -1 };
    showSlide(name, simulates);
  });
}
