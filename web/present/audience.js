/**
 * The audience's window, which shows only the slide.
 *
 * @import { Shown, Wanted } from "./agreement.js"
 */
import { find, findAll } from "../shared/make.js";
import { changeAddress } from "../shared/address.js";
import { keepAwake } from "../shared/awake.js";
import { audienceOf } from "./agreement.js";
import {
  hasKeys, hearSlide, keepSlide, showSlide, takeKeys, tellSlide, WINDOW,
} from "../shared/framed.js";
import { isModifier } from "../shared/keyboard.js";
import { markFailure } from "../shared/loading.js";
import { keepCurtain, keptCurtain, knownToken, newToken, stored } from "../shared/stored.js";
import { DECK, isPage, nameFrame, onFailure, pageNamed, showStarted } from "./frame.js";
import { relayInk } from "./ink.js";

/** One tab may show several decks, one after the other. */
const RUNS_KEY = `synod-shown ${location.pathname}`;

const BUTTONS_VISIBLE_MS = 2000;

function toggleFullScreen() {
  if (document.fullscreenElement) document.exitFullscreen();
  else document.documentElement.requestFullscreen?.().catch(() => {});
}

/**
 * Makes a key or a click lift the curtain. All other keys go to the slide.
 * @param {() => boolean} lift returns whether there was a curtain
 */
function listen(lift) {
  addEventListener("keydown", (event) => {
    const { key, code, shiftKey, ctrlKey, metaKey, altKey, repeat, target } = event;
    const element = /** @type {Partial<Element>} */ (target);
    const isOwned = element.closest?.("button") && /^( |Enter|Tab)$/.test(key);
    if (ctrlKey || metaKey || altKey || isModifier(event) || isOwned || lift()) return;
    markFailure(false);
    // A key that is held down would go on after it is released.
    if (!(repeat && hasKeys())) tellSlide({ key: { key, code, shiftKey } });
  });
  addEventListener("pointerdown", lift);
}

/**
 * Passes a change on to the slide, or shows another one.
 * @param {Shown} now
 * @param {Wanted} wanted
 * @param {boolean} isTalk
 * @param {(now: Shown) => void} tellRun
 */
function updateSlide(now, wanted, isTalk, tellRun) {
  // Notices are for the speaker, who may have only this window.
  markFailure(now.hasFailed && !isTalk);
  if (wanted.key) return tellSlide({ key: wanted.key });

  document.documentElement.dataset.curtain = now.curtain;
  keepCurtain(now.curtain);
  // A slide that is still loading would lose the keys.
  (now.curtain || wanted.name ? window : WINDOW.frame.contentWindow)?.focus();

  if (wanted.name) {
    const address = `#${now.name}`;
    const how = history.state?.isSpare ? "replaceState" : "pushState";
    if (!location.hash.startsWith(address)) changeAddress(how, null, address);
    document.title = pageNamed(now.name)?.title || document.title;
    nameFrame(DECK.shared && !isTalk ? "synod-talk-reader" : "synod-talk");
    showSlide(now.name);
  } else if (wanted.simulates) showSlide(now.name, true);
  else if (wanted.run !== undefined) tellRun(now);
  else if (wanted.tab) tellSlide({ tab: wanted.tab });
  else if (wanted.tool !== undefined) tellSlide({ tool: wanted.tool });
  else if (wanted.view !== undefined) tellSlide({ view: wanted.view });
  else if (wanted.guess !== undefined) tellSlide({ guess: wanted.guess });
}

let hiding = 0;

/** Shows the buttons of this window for a moment. */
function showButtons() {
  const buttons = find(".stand");
  buttons?.classList.add("awake");
  clearTimeout(hiding);
  hiding = setTimeout(() => buttons?.classList.remove("awake"), BUTTONS_VISIBLE_MS);
}

/** @param {Record<string, () => void>} does */
function watchButtons(does) {
  for (const button of findAll(".stand button")) {
    button.addEventListener("click", (/** @type {MouseEvent} */ { detail }) => {
      does[button.dataset.do]();
      // After a click, the keys of a clicker are still meant for the slide.
      if (detail) WINDOW.frame.contentWindow?.focus();
    });
  }
}

/**
 * Makes the window return to its slide when another one does not load. Returns a function to call
 * with each change, and when a slide has started.
 * @param {Pick<ReturnType<typeof audienceOf>, "shown" | "restore">} audience
 */
function recoverFromFailures({ shown, restore }) {
  /** The slide that is visible. @type {Shown | undefined} */
  let last;

  onFailure(() => {
    if (!last) {
      markFailure(true);
      return void setTimeout(() => last || showSlide(shown.name, shown.simulates), 1000);
    }
    keepSlide();
    // The next slide takes over the entry in the history that this one has made.
    changeAddress("replaceState", { isSpare: true }, `#${last.name}`);
    document.title = pageNamed(last.name)?.title || document.title;
    restore(last);
  });

  return (hasStarted = false) => {
    if (hasStarted) markFailure(false);
    const isSame = last?.name === shown.name && last.simulates === shown.simulates;
    if (hasStarted || isSame) last = { ...shown };
  };
}

/**
 * Follows the browser's Back and Forward.
 * @param {Pick<ReturnType<typeof audienceOf>, "shown" | "change">} audience
 * @param {Record<string, string>} runs the last run of each slide
 */
function watchHistory({ shown, change }, runs) {
  addEventListener("popstate", () => {
    const [, name = ""] = location.hash.match(/^#([\w.-]+)/) || [];
    if (!isPage(name) || name === shown.name) return;
    // The keys that still wait were meant for the slide that the reader has turned away from.
    takeKeys();
    change({ name, run: runs[name] || "" });
  });
}

/** Starts by showing the slide and run in an address. @type {(hash: string) => void} */
export function startAudience(hash) {
  const [, name = "", view, run] = hash.match(/^#?([\w.-]*)(?:#view=(\d+))?(#.*)?$/) || [];
  const ink = relayInk(() => shown, (message) => send(message));

  /** @type {Record<string, (said?: any) => void>} */
  const does = {
    ready(said) {
      showStarted(said);
      remember(true);
      // Keys pressed in the audience's window go to the slide.
      WINDOW.frame.contentWindow?.focus();
      ink.restore();
    },
    ink: ink.share,
    scrolled: ({ scroll }) => send({ scroll }),
    // Notices are for the speaker, who may have only this window.
    notice: ({ sentence }) => (isTalk() ? send : tellSlide)({ notice: sentence }),
    tool: ({ tool }) => change({ tool }),
    pointer: () => change({ tool: shown.tool === "pointer" ? "" : "pointer" }),
    pen: () => change({ tool: shown.tool === "pen" ? "" : "pen" }),
    erase: ink.erase,
    // A reader of a single file has the controls of its slides instead.
    mouse: () => !shown.tool && (!DECK.shared || isTalk()) && showButtons(),
    fullscreen: toggleFullScreen,
    presenter: () => open("#presenter", "synod-presenter", "popup,width=1280,height=800"),
    black: () => change({ curtain: "black" }),
    white: () => change({ curtain: "white" }),
    link(link) {
      changeAddress("replaceState", null, `#${shown.name}${link}`);
      navigator.clipboard?.writeText(location.href).catch(() => {});
    },
  };

  /**
   * The last run shown on each slide. The window continues there after a reload, or when the
   * browser goes back.
   * @type {Record<string, string>}
   */
  const runs = JSON.parse(stored(RUNS_KEY) || "{}");

  /** @type {(now: Shown, wanted: Wanted) => void} */
  const show = (now, wanted) => {
    runs[now.name] = now.run;
    stored(RUNS_KEY, JSON.stringify(runs));
    remember();
    ink.update();
    updateSlide(now, wanted, isTalk(), tellRun);
  };

  const audience = audienceOf(knownToken() || newToken(), show, ink.receive);
  const { shown, change, isTalk, send } = audience;
  const remember = recoverFromFailures(audience);
  const tellRun = hearSlide(() => shown, change, does);

  // The first key only lifts the curtain.
  listen(() => {
    if (!shown.curtain) return false;
    change({ curtain: "" });
    return true;
  });

  watchButtons(does);

  watchHistory(audience, runs);
  // In full screen, the browser keeps Escape to itself.
  document.addEventListener("fullscreenchange", () => {
    if (!document.fullscreenElement && shown.tool) change({ tool: "" });
  });
  keepAwake(true);

  const first = isPage(name) ? name : DECK.pages[0].name;
  // Homework reads a link that was handed in from the address.
  const handedIn = run?.startsWith("#homework=") ? run : "";
  changeAddress("replaceState", null, `#${first}${handedIn}`);
  // A reader who has been forwarded from a baked slide keeps the guess that the page has stored.
  const guess = DECK.shared && run ? -1 : 0;
  const curtain = keptCurtain();
  change({ name: first, run: handedIn ? "" : run || runs[first] || "", guess, curtain });
  if (view) change({ view: Number(view) });
}
