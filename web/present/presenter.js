/**
 * The presenter's window: the current slide, the next one, notes, clock and pace.
 *
 * @import { Key } from "../shared/keyboard.js"
 * @import { Wanted } from "./agreement.js"
 */
import { pageOfLink } from "../shared/links.js";
import { find, findAll, make } from "../shared/make.js";
import { word } from "../shared/words.js";
import { BLANK, presenterOf } from "./agreement.js";
import { hearSlide, keepSlide, showSlide, tellSlide, WINDOW } from "../shared/framed.js";
import { isVisible, markFailure, stopLoading } from "../shared/loading.js";
import { isModifier, keyName, releaseFocus } from "../shared/keyboard.js";
import { knownToken, newToken, stored } from "../shared/stored.js";
import { addressOf, DECK, load, nameFrame, onFailure, showStarted } from "./frame.js";
import { relayInk } from "./ink.js";
import { asTime, paceOf, stepsTo } from "./pace.js";


/**
 * The clock of the talk, which survives a reload: the time that has passed, and when the clock was
 * last started.
 */
function clockOf() {
  let passed = Number(stored("synod-passed"));
  const kept = stored("synod-began");
  let began = kept ? Number(kept) : null;

  return {
    isOn: () => began !== null,
    spent: () => passed + (began === null ? 0 : Date.now() - began),
    toggle() {
      if (began === null) began = Date.now();
      else {
        passed += Date.now() - began;
        began = null;
      }
    },
    /** The talk begins with its first step. A clock that has been paused stays so. */
    startOnce() {
      if (began === null && !passed) began = Date.now();
    },
    zero() {
      passed = 0;
      if (began !== null) began = Date.now();
    },
    write() {
      stored("synod-passed", passed);
      stored("synod-began", began ?? "");
    },
  };
}

/**
 * Shows the hour, the clock of the talk, and how it compares with the plan.
 * @param {ReturnType<typeof clockOf>} clock
 * @param {number} nth the index of the slide
 * @param {number} beat
 */
function drawTimes(clock, nth, beat) {
  const { pages } = DECK;
  const minutes = find("#minutes").value;

  clock.write();
  stored("synod-minutes", minutes);

  const spent = clock.spent();
  const hour = new Date().toLocaleTimeString([], { hour: "2-digit", minute: "2-digit" });
  find("#clock").textContent = hour;
  find("#timer").textContent = asTime(spent);
  find("[data-do=clock]").textContent = clock.isOn() ? word("pause") : word("start");

  const [steps, all] = [stepsTo(pages, nth, beat), stepsTo(pages, pages.length)];
  find("#pace").textContent = paceOf(spent, Number(minutes), steps, all);
}

/** Shows the notes of a slide, which are in a template of the page. @param {number} nth */
function drawNotes(nth) {
  const notes = find("#notes");
  const note = findAll("template.note")[nth];
  notes.textContent = DECK.pages[nth]?.notes ?? (DECK.hasNotes ? "" : notes.dataset.none);
  notes.scrollTop = 0;
  find(".desk").classList.toggle("without-notes", !DECK.pages.some((page) => page.notes));

  if (!note?.content.hasChildNodes()) return;
  notes.replaceChildren(make("div", { class: "caption" }, note.content.cloneNode(true)));
}

/**
 * Shows what belongs to a slide: the next one, its notes, and its position in the deck.
 * @param {number} nth
 */
function drawPage(nth) {
  const [page, next] = [DECK.pages[nth], DECK.pages[nth + 1]];
  if (next) load(find("#next"), next.name);
  find(".next").classList.toggle("last", !next);
  drawNotes(nth);
  find("#place").textContent = page?.place ?? "";
}

/**
 * Whether the browser or the focused control needs the key. None gets Page Up, Page Down, ← or →,
 * which clickers send.
 * @type {(target: Element, name: string) => boolean}
 */
function isOwned(target, name) {
  if (/^(Tab|Shift|CapsLock|NumLock)$/.test(name)) return true;
  if (target.matches("#minutes")) return /^(\d|Backspace|Delete|Home|End|Unidentified)$/.test(name);
  if (target.matches("button, summary")) return name === "Enter" || name === "Space";
  if (target.matches("a[href]") && name === "Enter") return true;
  return !!target.closest("#notes") && /^(ArrowUp|ArrowDown|Home|End)$/.test(name);
}

/**
 * Handles the buttons and the keys. Keys that this window has no use for go to the slide.
 * @type {(does: Record<string, (said?: any) => void>, press: (key: Key) => void) => void}
 */
function listen(does, press) {
  // A link to another slide leads the audience there, too.
  find("#notes").addEventListener("click", (/** @type {MouseEvent} */ event) => {
    /** @type {HTMLAnchorElement | null} */
    const link = /** @type {Element} */ (event.target).closest("a[href]:not([target])");
    if (!link) return;
    event.preventDefault();
    does.visit(pageOfLink(link));
  });

  for (const button of findAll(".desk button")) {
    const { dataset } = button;
    button.addEventListener("click", () => does[`${dataset.do}`]());
  }

  addEventListener("click", releaseFocus);

  addEventListener("keydown", (event) => {
    const target = /** @type {HTMLElement} */ (event.target);
    const name = keyName(event);
    const { ctrlKey, metaKey, altKey } = event;
    if (ctrlKey || metaKey || altKey || isModifier(event) || isOwned(target, name)) return;
    event.preventDefault();
    // From now on, digits are the number of a slide.
    if (target.matches("#minutes")) target.blur();

    const { key, code, shiftKey } = event;
    if (/^[.B]$/.test(name)) does.black();
    else if (name === "W") does.white();
    else if (/^[?G]$/.test(name)) {
      // These open a dialog, which is for the speaker.
      WINDOW.frame.contentWindow?.focus();
      tellSlide({ key: { key, code, shiftKey } });
    } else press({ key, code, shiftKey });
  });
}

/** Scales the frames of the slides to their boxes. */
function fitFrames() {
  const fit = new ResizeObserver((entries) => {
    for (const { target, contentRect } of entries) {
      const scale = `scale(${contentRect.width / 1280})`;
      for (const page of findAll("iframe", target)) page.style.transform = scale;
    }
  });
  findAll(".fit").forEach((box) => fit.observe(box));
}

/** Marks the buttons of the curtain and the tool that are in use. @param {Wanted} now */
function markButtons({ curtain, tool }) {
  for (const button of findAll(".desk [aria-pressed]")) {
    button.ariaPressed = [curtain, tool].includes(button.dataset.do);
  }
}

/**
 * What happens when a slide has started, and what it and the buttons do with pointer and pen.
 * @param {ReturnType<typeof relayInk>} ink
 * @param {{ tool: string, hasFailed: boolean }} shown
 * @param {(what: Wanted) => void} want
 */
const slideActions = (ink, shown, want) => ({
  ready(/** @type {{ next: string }} */ said) {
    showStarted(said);
    markFailure(shown.hasFailed);
    ink.restore();
  },
  ink: ink.share,
  tool: (/** @type {Wanted} */ { tool }) => want({ tool }),
  pointer: () => want({ tool: shown.tool === "pointer" ? "" : "pointer" }),
  pen: () => want({ tool: shown.tool === "pen" ? "" : "pen" }),
  erase: ink.erase,
});

/** @param {ReturnType<typeof clockOf>} clock @param {() => void} draw */
const clockActions = (clock, draw) => ({
  clock() {
    clock.toggle();
    draw();
  },
  zero() {
    clock.zero();
    draw();
  },
});

/** Offers to open the audience's window. @param {ReturnType<typeof presenterOf>} audience */
function drawAbsence({ isThere, isAlone }) {
  const notice = find(".desk .gone");
  if (notice.hidden === isThere()) return;
  notice.hidden = isThere();
  // The windows recognize each other only through their storage.
  const isBlocked = stored("synod-storage", 1) === null;
  const reason = isAlone() ? word("no_audience") : word("window_gone");
  notice.firstChild.textContent = `${isBlocked ? word("cookies_blocked") : reason} `;
  find("button", notice).hidden = isBlocked;
  find("button", notice).textContent = isAlone() ? word("open_audience") : word("open_again");
}

/**
 * Returns a function that shows the audience's slide. The audience has it already, so a failed
 * request is repeated without a key.
 * @param {Wanted & { name: string }} shown
 */
function slideOpener(shown) {
  let retry = 0;

  const open = () => {
    clearTimeout(retry);
    // The audience has returned to the slide that is still here.
    if (shown.hasFailed && isVisible(addressOf(shown.name, shown.simulates))) {
      stopLoading();
      keepSlide();
    } else showSlide(shown.name, shown.simulates);
  };

  onFailure(() => {
    markFailure(true);
    retry = setTimeout(open, 1000);
  });
  return open;
}

/** Starts by showing what the audience sees. */
export function startPresenter() {
  // In a talk, only the presenter's slide has controls.
  nameFrame("synod-talk-presenter");
  const shown = { ...BLANK, nth: 0, beat: 0, hasFailed: false };
  const openSlide = slideOpener(shown);
  const ink = relayInk(() => shown, (message) => send(message));

  /** @param {Wanted} now */
  const show = (now) => {
    const isNew = now.name !== shown.name;
    if (shown.name && (isNew || now.run?.startsWith("#play"))) clock.startOnce();
    const { simulates = false } = now;
    const loads = isNew || simulates !== shown.simulates;
    if (loads || now.hasFailed !== shown.hasFailed) markFailure(now.hasFailed);
    Object.assign(shown, now, { simulates });
    if (loads) openSlide();
    markButtons(now);
    ink.update();
    if (!isNew) {
      if (now.tab) tellSlide({ tab: now.tab });
      tellSlide({ view: now.view, guess: now.guess, tool: now.tool });
      return tellRun(now);
    }

    shown.nth = DECK.pages.findIndex(({ name }) => name === now.name);
    does.told({ beat: 0, next: "" });
    drawPage(shown.nth);
    pass();
  };

  const clock = clockOf();
  find("#minutes").value = stored("synod-minutes") || "";
  const pass = () => {
    drawTimes(clock, shown.nth, shown.beat);
    drawAbsence(audience);
    // Without an audience's window, we still show the deck.
    if (!audience.isThere() && !shown.name) show({ ...shown, name: DECK.pages[0].name });
  };

  const audience = presenterOf(knownToken(), show, newToken, ink.receive);
  const { want, reopen, send } = audience;
  const press = (/** @type {Key} */ key) => want({ key });
  const curtain = (/** @type {string} */ to) => want({ curtain: shown.curtain === to ? "" : to });

  /** @type {Record<string, (said?: any) => void>} */
  const does = {
    ...slideActions(ink, shown, want),
    /** The slide reports its position in the story, and the next sentence. */
    told({ beat, next }) {
      shown.beat = beat;
      find("#ahead").textContent =
        next || DECK.pages[shown.nth + 1]?.heading || find(".next p").textContent;
    },
    scrolled: ({ scroll }) => send({ scroll }),
    visit: (page) => want({ name: page.split("#")[0], run: "" }),
    back: () => press({ key: "PageUp", shiftKey: false }),
    next: () => press({ key: "PageDown", shiftKey: false }),
    black: () => curtain("black"),
    white: () => curtain("white"),
    open: () => reopen(shown.name || DECK.pages[0].name, shown.run),
    ...clockActions(clock, pass),
  };

  const tellRun = hearSlide(() => shown, want, does);
  listen(does, press);
  setInterval(pass, 500);
  pass();
  fitFrames();
}
