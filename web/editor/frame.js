/**
 * Shows the page of the selected slide. A new version loads behind the old one, so nothing
 * flickers,
 * and continues at the same moment of its run.
 *
 * Events: `load` when another page is shown, `update` when its run or its layout has moved on, and
 * `key` and `press` with the frame's own events, which listeners can stop.
 *
 * @import { Deck } from "./deck.js"
 */
import { markBusy } from "../shared/busy.js";
import { make } from "../shared/make.js";
import { previewOf } from "./server.js";

/** What a slide looks like while it is edited. */
const STYLE = `
html { overflow: hidden; }
.notice, .score, #menu :is(a, [data-do=presenter], [data-do=fullscreen], [data-do=link],
  [data-do=help], .tools, .for-readers) { display: none !important; }
[data-points] :is(li, [data-step], .mermaid g) { visibility: visible !important; }
/* An exercise shows its headline and its question, so that both can be edited. */
main > .question { display: none !important; }
main:has(> .question) :is(h1, .exercise > .ask) { position: static !important;
  width: auto !important; height: auto !important; clip-path: none !important; }
/* A caption is edited as a whole, with its instruction. */
.lasting small { display: inline-block !important; }
.under:not(.running) :is(.instruction, .hint) { visibility: hidden; }
[data-edits] { cursor: text; }
/* The name of a role may be behind the invisible area of its actor. */
.figure > .area { pointer-events: none; }
[data-edits]:hover { outline: 2px dashed var(--muted); outline-offset: 2px; }
[data-points-at] .value[data-register] { cursor: crosshair; pointer-events: bounding-box;
  outline: 2px dashed var(--muted); outline-offset: 3px; }
[data-points-at] .value[data-pointed] { outline: 4px solid var(--client); }
`;

/**
 * Adds a style in a way that the policy of a page allows.
 * @type {(page: Document, style: string) => void}
 */
export function addStyle(page, style) {
  const window = /** @type {Window & typeof globalThis} */ (page.defaultView);
  const sheet = new window.CSSStyleSheet();
  sheet.replaceSync(style);
  page.adoptedStyleSheets = [sheet];
}

export class SlideFrame extends EventTarget {
  element = make("div", { class: "frames" });
  /** Whether the slide is shown without its story, to record another. */
  isRecording = false;
  /** The run with which the next page opens, instead of the current one. @type {string?} */
  nextRun = null;
  /** @type {HTMLIFrameElement | undefined} */
  #shown;
  /** @type {HTMLIFrameElement | undefined} */
  #loading;
  #wanted = "";
  #shownKey = 0;

  /** @param {Deck} deck */
  constructor(deck) {
    super();
    this.deck = deck;
    deck.addEventListener("change", () => this.sync());
  }

  /** The document of the selected slide, once it is there. */
  get document() {
    const isCurrent = this.#shownKey === this.deck.selected;
    return (isCurrent && this.#shown?.contentDocument) || undefined;
  }

  /** Whether a newer version is on its way. */
  get isLoading() {
    return !!this.#loading;
  }

  /** The number of the story's sentence that is shown; 0 for none. */
  get beat() {
    return Number(this.document?.querySelector("main")?.dataset.beat) || 0;
  }

  /** The current run, as the address of a page has it. */
  get run() {
    const window = this.document?.defaultView;
    // The page writes it there before it is left.
    window?.dispatchEvent(new Event("pagehide"));
    // Without any click, it writes nothing, although timers may have run.
    const time = this.document?.querySelector("svg.stage")?.getAttribute("data-time");
    return window?.location.hash || (Number(time) ? `#run=0//${time}` : "");
  }

  /** @param {number} beat */
  goToBeat(beat) {
    this.openRun(`#beat=${beat}`);
  }

  /** @param {string} run as the address of a page has it */
  openRun(run) {
    const window = this.document?.defaultView;
    const address = `${window?.location.href.split("#")[0]}${run}`;
    // A link would add an entry to the history of the browser.
    window?.history.replaceState(null, "", address);
    window?.dispatchEvent(new HashChangeEvent("hashchange", { newURL: address }));
  }

  /** Lets the run go on, or stops it. Returns whether it was going on. @param {boolean} plays */
  play(plays) {
    const control = /** @type {HTMLElement?} */ (this.document?.querySelector("[data-do=play]"));
    const wasPlaying = control?.dataset.plays === "true";
    if (wasPlaying !== plays) control?.click();
    return wasPlaying;
  }

  sync() {
    const { deck } = this;
    const [key, path] = [deck.selected, deck.pathOf(deck.slide)];
    const hash = deck.status?.pages[path];
    this.element.classList.toggle("stale", this.#shownKey !== key || !path);
    // A recording is about the version with which it began.
    const wanted = [key, path, this.isRecording || hash].join(" ");
    if (wanted === this.#wanted || !hash || deck.isRearranged) return;
    this.#wanted = wanted;

    // A run fits only the protocol that it was played with, but a story has its sentences.
    const run = this.nextRun ?? (this.beat ? `#beat=${this.beat}` : "");
    this.nextRun = null;
    this.#loading?.remove();
    const src = `${previewOf(path)}${this.isRecording ? "?record" : ""}${run}`;
    const frame = (this.#loading = make("iframe", { title: "Slide", class: "loading", src }));
    markBusy("slide", true);
    frame.addEventListener("load", () => this.#show(frame, key), { once: true });
    if (this.isRecording) this.#appendAfterBuild(frame);
    else this.element.append(frame);
  }

  /**
   * A recording keeps its page, so that page must have every edit so far. The server confirms an
   * edit before it builds, but answers the next request only afterwards.
   * @param {HTMLIFrameElement} frame
   */
  async #appendAfterBuild(frame) {
    const { deck } = this;
    deck.flush();
    await deck.enqueue(() => deck.ask({ do: "outline" }));
    if (this.#loading === frame) this.element.append(frame);
  }

  /** @type {(frame: HTMLIFrameElement, key: number) => void} */
  #show(frame, key) {
    const hadFocus = document.activeElement === this.#shown;
    this.#shown?.remove();
    [this.#shown, this.#loading, this.#shownKey] = [frame, undefined, key];
    frame.className = "";
    markBusy("slide", false);
    const page = frame.contentDocument;
    if (page?.querySelector("main")) this.#connect(page);
    if (hadFocus) frame.focus();
    this.sync();
    this.dispatchEvent(new Event("load"));
    this.dispatchEvent(new Event("update"));
  }

  /** @param {Document} page */
  #connect(page) {
    const window = /** @type {Window & typeof globalThis} */ (page.defaultView);
    addStyle(page, STYLE);

    const update = () => this.dispatchEvent(new Event("update"));
    const main = /** @type {HTMLElement} */ (page.querySelector("main"));
    new MutationObserver(update).observe(main, { attributeFilter: ["data-beat", "data-room"] });
    const status = /** @type {Element} */ (page.querySelector("[role=status]"));
    new MutationObserver(update).observe(status, { childList: true, subtree: true });
    new window.ResizeObserver(() => requestAnimationFrame(update)).observe(status);

    // The menu of an actor must not be covered by the fields on top of the slide.
    const markMenu = () =>
      this.element.classList.toggle("has-menu", !!page.querySelector("dialog[open]"));
    new MutationObserver(markMenu).observe(page.body, { attributeFilter: ["open"], subtree: true });
    window.addEventListener("close", markMenu, true);
    markMenu();

    /** @type {(name: string) => (event: Event) => void} */
    const pass = (name) => (detail) => this.dispatchEvent(new CustomEvent(name, { detail }));
    window.addEventListener("keydown", pass("key"), true);
    window.addEventListener("click", pass("press"), true);
    for (const name of ["dragover", "drop", "paste"]) window.addEventListener(name, pass(name));

    // This comes after the steps of a story, and before the page would leave.
    page.addEventListener("click", (event) => {
      const link = /** @type {Element} */ (event.target).closest("a[href]");
      if (!link || event.defaultPrevented) return;
      event.preventDefault();
      // Stepping through a story must not carry its author off to another slide.
      const slide = this.deck.slides.find(({ page }) => page === link.getAttribute("href"));
      const plays = this.deck.slide?.protocol || this.deck.sceneKey("story")?.value;
      if (slide && !plays) this.deck.select(slide.key);
    });
  }
}
