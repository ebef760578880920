/**
 * The middle of the editor: the slide, with fields on top of its title and its text. They belong to
 * the editor's page, so they keep their cursor while the slide is loaded anew. A field is invisible
 * until it has the focus, or a text that the slide does not show yet.
 *
 * @import { Deck } from "./deck.js"
 * @import { SlideFrame } from "./frame.js"
 * @import { BoundField, Inputs } from "./inputs.js"
 * @import { Target } from "./types.js"
 *
 * @typedef {Record<"left" | "top" | "width" | "height" | "fontSize", number>} FieldLayout
 *   in pixels of the slide, like all lengths here
 */
import { make } from "../shared/make.js";
import { findSameLetter } from "./caret.js";
import { NEW_TITLE } from "./deck.js";
import { findText } from "./moved_texts.js";

export const SLIDE_WIDTH = 1280;
const SLIDE_HEIGHT = 720;
/** Where the fields are while there is no page to measure. */
const DEFAULTS = {
  title: { left: 48, top: 37, width: 1184, height: 44, fontSize: 37 },
  text: { left: 48, top: 100, width: 1184, height: 560, fontSize: 32 },
};
/** The place for the title that a slide does not have: the margin above its text. */
const UNTITLED = { left: 40, top: 4, width: 160, height: 28, fontSize: 21 };
/** The largest gap between the title and the field for the text. */
const TITLE_GAP_MAX = 20;
/** A growing field stays this far from the lower edge of the slide. */
const BOTTOM_MARGIN = 8;
/** Where the band for the text begins if images leave it no column. */
const BAND_TOP = 600;
/** The height of the line that stands for an image in a field. */
const IMAGE_LINE_HEIGHT = 40;
/** A smaller font is not copied from the slide. */
const FONT_SIZE_MIN = 12;
/** The text of a slide that has been imported from a PDF. */
export const ONLY_A_PAGE = /^\s*!\[fill:[^\n]*\]\([^\n]*\.svg>?\)\s*$/;
const COPIED_STYLES = [
  "font-family",
  "font-size",
  "font-weight",
  "line-height",
  "letter-spacing",
  "color",
  "text-align",
  "direction",
  "padding-top",
  "--spacing",
];
const COPIED_COLOURS = [
  "--paper",
  "--ink",
  "--muted",
  "--line",
  "--quiet",
  "--surface",
  "--client",
  "--learner",
  "--acceptor",
  "--proposer",
  "--server",
  "--replica",
  "--house",
  "--on-accent",
  "--alarm",
  "--value-yellow",
];

export class Canvas {
  element = make("div", { class: "canvas" });
  /** The typefaces of the slide. Without them, a field would break its lines elsewhere. */
  #fonts = document.head.appendChild(make("style", {}));
  /** The slide in its own coordinates. */
  sheet = make("div", { class: "sheet" });
  #note = make("p", { class: "sheet-note" });
  /** The slide that has just been added, and is laid out for the text that it is about to get. */
  #addedKey = 0;
  /** Whether a tool of the panel has the place of the text. */
  isLent = false;

  /** @param {Deck} deck @param {SlideFrame} frame @param {Inputs} inputs */
  constructor(deck, frame, inputs) {
    this.deck = deck;
    this.frame = frame;
    this.inputs = inputs;
    /** @type {BoundField} */
    this.title = inputs.rich(() => this.#keepTarget(this.title, this.#titleTarget()), {
      format: "line",
      label: "Title",
      placeholder: "Title",
      onEnter: () => this.text.field.focus("end"),
    });
    /** @type {BoundField} */
    this.text = inputs.rich(() => this.#keepTarget(this.text, this.#textTarget()), {
      format: "block",
      label: "Text",
    });
    this.title.box.classList.add("overlay", "title");
    this.text.box.classList.add("overlay", "text");
    this.sheet.append(this.title.box, this.text.box, frame.element, this.#note);
    this.element.append(make("div", { class: "paper" }, this.sheet));

    deck.followTexts(({ key, texts, hasMoves }) => {
      const target = hasMoves && key === deck.selected && this.text.target();
      const beat = target && this.text.field.hasFocus() && findText(texts, target)?.beat;
      if (beat && beat !== frame.beat) frame.goToBeat(beat);
    });
    new ResizeObserver(([entry]) => this.#scaleToFit(entry.contentRect)).observe(this.element);
    for (const name of ["focusin", "focusout"]) {
      this.sheet.addEventListener(name, () => setTimeout(() => this.draw()));
    }
    this.text.box.addEventListener("mousedown", (event) => this.#pointAtLetter(event), true);
    frame.addEventListener("press", (event) => {
      this.#editPressed(/** @type {CustomEvent} */ (event).detail.target);
    });
    frame.addEventListener("update", () => this.draw());
    deck.follow(() => this.draw());
  }

  /** Adds a slide, and puts the cursor in its title. */
  addSlide() {
    this.deck.addSlide();
    this.#addedKey = this.deck.selected;
    this.title.field.focus("all");
  }

  get isCover() {
    const { slide, slides } = this.deck;
    // A title that is being typed anew is empty for a moment.
    const target = this.title?.target();
    const isTyped =
      target?.kind === "cell" && target.slide === slide?.key && this.title.field.hasFocus();
    const firstShown = slides.find(({ hidden }) => !hidden);
    return !!slide && slide === firstShown && !slide.cells.title && !isTyped;
  }

  /** Whether the slide is a page of a PDF. It has no fields, because they would cover it. */
  get isPdfPage() {
    const page = this.frame.document;
    // Only the page tells it from another drawing that fills the slide.
    if (page) return !!page.querySelector(".pdf-page");
    return ONLY_A_PAGE.test(this.deck.slide?.cells.subtitle ?? "");
  }

  draw() {
    const { title, text } = this;
    const { slide } = this.deck;
    const page = slide?.page ? this.frame.document : undefined;
    title.sync();
    text.sync();
    this.#note.textContent = slide?.hidden ? "This slide is hidden. Readers do not see it." : "";
    if (this.#addedKey !== slide?.key) this.#addedKey = 0;
    if (page) {
      this.#makeRoomForText(page);
      this.#copyTheme(page);
    }

    const heading = page?.querySelector("main > h1");
    const caption = text.target()?.kind === "cell" && page?.querySelector(".lasting > .caption");
    const lasting = caption ? caption.parentElement : undefined;
    const body = lasting ?? page?.querySelector(this.isCover ? ".lead" : "[role=status]");
    this.#placeTitle(heading);
    this.#place(text, body, DEFAULTS.text);
    const controls = page?.querySelector(".controls");
    if (lasting && controls) this.#endAbove(controls);
    text.field.setPlaceholder(this.#textPlaceholder());

    const diagramHeight = page?.querySelector("main .mermaid")?.clientHeight || SLIDE_HEIGHT / 2;
    text.box.style.setProperty("--room", `${diagramHeight - IMAGE_LINE_HEIGHT}px`);

    const hasImages = !!page?.querySelector(".plain :is(.images, .backdrop)");
    text.box.classList.toggle("beside", hasImages);
    if (!heading || !body || !page?.body.matches(".plain")) return;
    if (hasImages) this.#placeBesideImages(page);
    else this.#placeBelowTitle(page, heading, body);
  }

  /** @param {DOMRectReadOnly} room */
  #scaleToFit({ width, height }) {
    const scale = Math.min(width / SLIDE_WIDTH, height / SLIDE_HEIGHT);
    this.element.style.setProperty("--scale", `${scale}`);
  }

  /** Text and images of a plain slide are edited in the text's field. @param {Element} pressed */
  #editPressed(pressed) {
    if (this.isPdfPage) return;
    if (pressed.closest(".plain main") && !pressed.closest(".controls")) {
      this.text.field.focus("end");
    }
    if (pressed.matches(".plain main img")) {
      // The settings appear beside the image in the field, which must be in its place first.
      this.draw();
      this.text.field.editImage(/** @type {HTMLImageElement} */ (pressed).alt);
    }
  }

  /**
   * A field stays with its text while it has the focus, even if the slide shows another one now.
   * @type {(bound: BoundField | undefined, next: Target | undefined) => Target | undefined}
   */
  #keepTarget(bound, next) {
    const old = bound?.target();
    const isSameSlide = old && "slide" in old && old.slide === this.deck.selected;
    return isSameSlide && bound?.field.hasFocus() ? old : next;
  }

  /** @returns {Target | undefined} */
  #titleTarget() {
    const { slide } = this.deck;
    if (!slide || this.isPdfPage) return undefined;
    if (this.isCover) return { kind: "setting", key: "title" };
    const asks = slide.cells.question && this.frame.document?.querySelector(".asks:not(.answered)");
    let column = "title";
    if (asks) column = "question";
    else if (slide.cells.headline) column = "headline";
    return { kind: "cell", slide: slide.key, column };
  }

  /** @returns {Target | undefined} */
  #textTarget() {
    const { frame } = this;
    const { slide, current } = this.deck;
    if (!slide || this.isLent || this.isPdfPage) return undefined;
    if (this.isCover) return { kind: "setting", key: "description" };

    const { beat } = frame;
    const sentence = current?.texts.find((text) => text.beat === beat);
    if (sentence) return { kind: "field", slide: slide.key, label: sentence.label, nth: 0 };

    // During a run, the protocol speaks there.
    const status = slide.scene ? frame.document?.querySelector("[role=status]") : undefined;
    const hasBegun = frame.document?.querySelector(".stage.begun, main[data-answered=true]");
    const isRunning = status && !status.querySelector(".caption") && hasBegun;
    return isRunning ? undefined : { kind: "cell", slide: slide.key, column: "subtitle" };
  }

  /**
   * Without a text, a title stands in the middle of the slide. It moves up when a text is expected,
   * except on the cover.
   * @param {Document} page
   */
  #makeRoomForText({ body }) {
    const cells = this.deck.slide?.cells;
    const expectsText = this.#addedKey || this.text.field.hasFocus() || cells?.title === NEW_TITLE;
    if (expectsText && !cells?.subtitle && !body.matches(".text-cover")) {
      body.classList.remove("opens");
    }
  }

  #textPlaceholder() {
    if (this.isCover) return "What the lesson is about";
    return this.deck.slide?.scene ? "Add a sentence" : "Add text, or drop an image";
  }

  /**
   * A caption may go on below the slide. Its field takes no clicks from the controls, until it is
   * being edited.
   * @param {Element} controls
   */
  #endAbove(controls) {
    const { style, classList } = this.text.box;
    const room = controls.getBoundingClientRect().top - parseFloat(style.top);
    style.minHeight = `${Math.min(parseFloat(style.minHeight), room)}px`;
    if (!classList.contains("shown")) style.maxHeight = `${room}px`;
  }

  /**
   * The text has all the room below the title, and its field starts where it does.
   * @type {(page: Document, heading: Element, body: Element) => void}
   */
  #placeBelowTitle(page, heading, body) {
    const { style } = this.text.box;
    const hasText = !!this.deck.slide?.cells.subtitle;
    const title = heading.getBoundingClientRect();
    const textTop = body.getBoundingClientRect().top;
    const top = Math.min(textTop, title.bottom + TITLE_GAP_MAX);
    const bottom = page.querySelector(".controls")?.getBoundingClientRect().top ?? SLIDE_HEIGHT;
    Object.assign(style, {
      left: `${title.left}px`,
      top: `${top}px`,
      width: `${title.width}px`,
      maxHeight: "",
      minHeight: "",
      paddingTop: hasText ? `${textTop - top}px` : "",
      height: `${Math.min(bottom, SLIDE_HEIGHT) - top}px`,
    });
    if (!hasText) style.fontSize = `${DEFAULTS.text.fontSize}px`;
  }

  /** @param {Element | null | undefined} heading */
  #placeTitle(heading) {
    const { box, field } = this.title;
    const isUntitled = !!heading?.matches(".untitled");
    this.#place(this.title, heading, DEFAULTS.title);
    // The field hides the title with the colour behind it, which on a cover is not the paper's.
    const band = heading?.matches(".text-cover h1") ? getComputedStyle(heading) : undefined;
    box.style.setProperty("--paper", band?.backgroundColor ?? "");
    box.style.setProperty("--accent", band?.color ?? "");
    box.classList.toggle("untitled", isUntitled);
    field.setPlaceholder(isUntitled ? "Add a title" : "Title");
    if (!isUntitled) return;

    const { width } = field.hasFocus() ? DEFAULTS.title : UNTITLED;
    Object.assign(box.style, {
      left: `${UNTITLED.left}px`,
      top: `${UNTITLED.top}px`,
      fontSize: `${UNTITLED.fontSize}px`,
      minHeight: `${UNTITLED.height}px`,
      lineHeight: `${UNTITLED.height}px`,
      width: `${width}px`,
    });
  }

  /**
   * The text has the column that the images leave, or else a band above the controls.
   * @param {Document} page
   */
  #placeBesideImages(page) {
    const { style } = this.text.box;
    const room = /** @type {Element} */ (page.querySelector(".under")).getBoundingClientRect();
    const isFilled = !page.querySelector(".images");
    const isAlone = isFilled || page.querySelector("main")?.dataset.room === "alone";
    const { left, width } = isAlone ? DEFAULTS.text : room;

    let top = parseFloat(style.top);
    // Above the text on a filled slide, the field has a line with the image.
    if (isFilled) top = Math.min(BAND_TOP, top - IMAGE_LINE_HEIGHT);
    else if (isAlone) top = BAND_TOP;
    Object.assign(style, {
      left: `${left}px`,
      width: `${width}px`,
      top: `${top}px`,
      maxHeight: `${SLIDE_HEIGHT - top - BOTTOM_MARGIN}px`,
    });
  }

  /**
   * An invisible field can wrap its lines differently from the slide. So a click into it puts the
   * cursor at the letter that the slide shows there.
   * @param {MouseEvent} event
   */
  #pointAtLetter(event) {
    const page = this.frame.document;
    const { box, field } = this.text;
    if (box.classList.contains("shown") || !page || event.button) return;

    const { left, top, width } = this.sheet.getBoundingClientRect();
    const x = ((event.clientX - left) * SLIDE_WIDTH) / width;
    const y = ((event.clientY - top) * SLIDE_WIDTH) / width;
    const offset = findSameLetter(page, x, y, field.element);
    if (!offset) return;
    event.preventDefault();
    field.focus();
    getSelection()?.collapse(...offset);
  }

  /** Gives the fields the colours and typefaces of a slide. @param {Document} page */
  #copyTheme(page) {
    const root = getComputedStyle(page.documentElement);
    for (const name of COPIED_COLOURS) {
      this.sheet.style.setProperty(name, root.getPropertyValue(name));
    }
    const rules = [...page.styleSheets].flatMap((sheet) => [...sheet.cssRules]);
    const faces = rules.filter((rule) => rule.constructor.name === "CSSFontFaceRule");
    const css = faces.map((rule) => rule.cssText).join("");
    if (this.#fonts.textContent !== css) this.#fonts.textContent = css;
  }

  /**
   * Puts a field on top of an element of the slide, in its font.
   * @type {(bound: BoundField, element: Element | null | undefined, fallback: FieldLayout) => void}
   */
  #place({ box, field, target }, element, fallback) {
    const place = target();
    const hasDraft = !!place && !!this.inputs.drafts.find(place);
    const isUpdating = this.frame.isLoading || this.deck.nEdits > 0;
    const isSlideOutdated = !element || hasDraft || (box.classList.contains("shown") && isUpdating);
    box.hidden = !place;
    box.classList.toggle("shown", field.hasFocus() || isSlideOutdated);

    const { left, top, width, height } = element?.getBoundingClientRect() ?? fallback;
    const style = element && getComputedStyle(element);
    for (const name of COPIED_STYLES) {
      box.style.setProperty(name, style?.getPropertyValue(name) ?? "");
    }
    // A text without letters, such as an empty table, has no size on the slide.
    if (!style || parseFloat(style.fontSize) < FONT_SIZE_MIN) {
      box.style.lineHeight = "";
      box.style.fontSize = `${fallback.fontSize}px`;
    }
    Object.assign(box.style, {
      left: `${left}px`,
      top: `${top}px`,
      width: `${width}px`,
      height: "",
      minHeight: `${height}px`,
      maxHeight: `${SLIDE_HEIGHT - top - BOTTOM_MARGIN}px`,
    });
  }
}
