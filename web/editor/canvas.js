/**
 * The middle of the editor: the slide, with fields on top of its title and its text. They belong to
 * the editor's page, so they keep their cursor while the slide is loaded anew. A field is invisible
 * until it has the focus, or a text that the slide does not show yet.
 *
 * @import { Deck } from "./deck.js"
 * @import { SlideFrame } from "./frame.js"
 * @import { BoundField, Inputs } from "./inputs.js"
 * @import { Target } from "./types.js"
 */
import { make } from "../make.js";
import { findSameLetter } from "./caret.js";
import { NEW_TITLE } from "./deck.js";

export const SLIDE_WIDTH = 1280;
const SLIDE_HEIGHT = 720;
/** Where the fields are while there is no page to measure: left, top, width, height, font size. */
const DEFAULTS = { title: [48, 37, 1184, 44, 37], text: [48, 100, 1184, 560, 32] };
/** The place for the title that a slide does not have: the margin above its text. */
const UNTITLED = [40, 4, 160, 28, 21];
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
];

export class Canvas {
  element = make("div", { class: "canvas" });
  /** The typefaces of the slide. Without them, a field would break its lines elsewhere. */
  #fonts = document.head.appendChild(make("style", {}));
  /** The slide in its own coordinates. */
  sheet = make("div", { class: "sheet" });
  #note = make("p", { class: "sheet-note" });
  /** The slide that has just been added, and is laid out for the text that it is about to get. */
  #fresh = 0;
  /** Whether a tool of the panel has the place of the text. */
  isLent = false;

  /** @param {Deck} deck @param {SlideFrame} frame @param {Inputs} inputs */
  constructor(deck, frame, inputs) {
    this.deck = deck;
    this.frame = frame;
    this.inputs = inputs;
    /** @type {BoundField} */
    this.title = inputs.rich(() => this.#keep(this.title, this.#titleTarget()), {
      format: "line",
      label: "Title",
      placeholder: "Title",
      onEnter: () => this.text.field.focus("end"),
    });
    /** @type {BoundField} */
    this.text = inputs.rich(() => this.#keep(this.text, this.#textTarget()), {
      format: "block",
      label: "Text",
    });
    this.title.box.classList.add("overlay", "title");
    this.text.box.classList.add("overlay", "text");
    this.sheet.append(this.title.box, this.text.box, frame.element, this.#note);
    this.element.append(make("div", { class: "paper" }, this.sheet));

    new ResizeObserver(
      ([
        {
          contentRect: { width, height },
        },
      ]) => {
        const scale = Math.min(width / SLIDE_WIDTH, height / SLIDE_HEIGHT);
        this.element.style.setProperty("--scale", `${scale}`);
      },
    ).observe(this.element);
    for (const name of ["focusin", "focusout"]) {
      this.sheet.addEventListener(name, () => setTimeout(() => this.draw()));
    }
    this.text.box.addEventListener("mousedown", (event) => this.#pointAtLetter(event), true);
    frame.addEventListener("press", (event) => {
      const { target } = /** @type {CustomEvent} */ (event).detail;
      // Images are changed where they are written, and so is a text that there is room for.
      if (target.closest(".plain main") && !target.closest(".controls") && !this.isPdfPage)
        this.text.field.focus("end");
      if (target.matches(".plain main img") && !this.isPdfPage) {
        // The settings appear beside the image in the field, which must be in its place first.
        this.draw();
        this.text.field.editImage(target.alt);
      }
    });
    frame.addEventListener("update", () => this.draw());
    deck.follow(() => this.draw());
  }

  /** Adds a slide, and puts the cursor in its title. */
  addSlide() {
    this.deck.addSlide();
    this.#fresh = this.deck.selected;
    this.title.field.focus("all");
  }

  get isCover() {
    const { slide, slides } = this.deck;
    // A title that is being typed anew is empty for a moment.
    const target = this.title?.target();
    const isTyped =
      target?.kind === "cell" && target.slide === slide?.key && this.title.field.hasFocus();
    return (
      !!slide && slide === slides.find(({ hidden }) => !hidden) && !slide.cells.title && !isTyped
    );
  }

  /** Whether the slide is a page of a PDF. It has no fields, because they would cover it. */
  get isPdfPage() {
    const page = this.frame.document;
    // Only the page tells it from another drawing that fills the slide.
    if (page) return !!page.querySelector(".pdf-page");
    return ONLY_A_PAGE.test(this.deck.slide?.cells.subtitle ?? "");
  }

  /**
   * A field stays with its text while it has the focus, even if the slide shows another one now.
   * @type {(bound: BoundField | undefined, next: Target | undefined) => Target | undefined}
   */
  #keep(bound, next) {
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
    const column = asks ? "question" : slide.cells.headline ? "headline" : "title";
    return { kind: "cell", slide: slide.key, column };
  }

  /** @returns {Target | undefined} */
  #textTarget() {
    const {
      deck: { slide, current },
      frame,
    } = this;
    if (!slide || this.isLent || this.isPdfPage) return undefined;
    if (this.isCover) return { kind: "setting", key: "description" };
    const { beat } = frame;
    const sentence = current?.texts.find((text) => text.beat === beat);
    if (sentence) return { kind: "field", slide: slide.key, label: sentence.called, nth: 0 };
    // During a run, the protocol speaks there.
    const status = slide.scene ? frame.document?.querySelector("[role=status]") : undefined;
    const hasBegun = frame.document?.querySelector(".stage.begun, main[data-answered=true]");
    const isRunning = status && !status.querySelector(".caption") && hasBegun;
    return isRunning ? undefined : { kind: "cell", slide: slide.key, column: "subtitle" };
  }

  draw() {
    const {
      deck: { slide },
      title,
      text,
    } = this;
    const page = slide?.page ? this.frame.document : undefined;
    title.sync();
    text.sync();
    this.#note.textContent = slide?.hidden ? "This slide is hidden. Readers do not see it." : "";
    if (this.#fresh !== slide?.key) this.#fresh = 0;
    // Without a text, a title stands in the middle of the slide. The first one stays there.
    const expectsText = this.#fresh || text.field.hasFocus() || slide?.cells.title === NEW_TITLE;
    if (expectsText && !slide?.cells.subtitle && !page?.body.matches(".text-cover"))
      page?.body.classList.remove("opens");

    if (page) this.#copyTheme(page);
    const heading = page?.querySelector("main > h1");
    const body = page?.querySelector(this.isCover ? ".lead" : "[role=status]");
    this.#placeTitle(heading);
    this.#place(text, body, DEFAULTS.text);

    text.field.setPlaceholder(
      this.isCover
        ? "What the lesson is about"
        : slide?.scene
          ? "Add a sentence"
          : "Add text, or drop an image",
    );
    const hasImages = !!page?.querySelector(".plain :is(.images, .backdrop)");
    text.box.classList.toggle("beside", hasImages);
    if (!heading || !body || !page?.body.matches(".plain")) return;
    if (hasImages) return this.#placeBesideImages(page);
    // The text has all the room below the title, and its field starts where it does.
    const start = body.getBoundingClientRect().top;
    const top = Math.min(start, heading.getBoundingClientRect().bottom + 20);
    const bottom = page.querySelector(".controls")?.getBoundingClientRect().top ?? SLIDE_HEIGHT;
    const { left, width } = heading.getBoundingClientRect();
    Object.assign(text.box.style, {
      left: `${left}px`,
      top: `${top}px`,
      width: `${width}px`,
      maxHeight: "",
      minHeight: "",
      paddingTop: slide?.cells.subtitle ? `${start - top}px` : "",
      height: `${Math.min(bottom, SLIDE_HEIGHT) - top}px`,
    });
    if (!slide?.cells.subtitle) text.box.style.fontSize = `${DEFAULTS.text[4]}px`;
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

    const [left, top, width, height, fontSize] = UNTITLED.map((length) => `${length}px`);
    Object.assign(box.style, { left, top, fontSize, minHeight: height, lineHeight: height });
    box.style.width = field.hasFocus() ? `${DEFAULTS.title[2]}px` : width;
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
    const [left, , width] = isAlone ? DEFAULTS.text : [room.left, 0, room.width];
    let top = parseFloat(style.top);
    // Above the text on a filled slide, the field has a line with the image.
    if (isAlone) top = isFilled ? Math.min(600, top - 40) : 600;
    Object.assign(style, {
      left: `${left}px`,
      width: `${width}px`,
      top: `${top}px`,
      maxHeight: `${SLIDE_HEIGHT - top - 8}px`,
    });
  }

  /**
   * An invisible field can wrap its lines differently from the slide. So a click into it puts the
   * cursor at the letter that the slide shows there.
   * @param {MouseEvent} event
   */
  #pointAtLetter(event) {
    const [page, { box, field }] = [this.frame.document, this.text];
    if (box.classList.contains("shown") || !page || event.button) return;
    const { left, top, width } = this.sheet.getBoundingClientRect();
    const [x, y] = [event.clientX - left, event.clientY - top].map(
      (it) => (it * SLIDE_WIDTH) / width,
    );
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
    const rules = [...page.styleSheets].flatMap((it) => [...it.cssRules]);
    const faces = rules.filter((it) => it.constructor.name === "CSSFontFaceRule");
    const css = faces.map((it) => it.cssText).join("");
    if (this.#fonts.textContent !== css) this.#fonts.textContent = css;
  }

  /**
   * Puts a field on top of an element of the slide, in its font.
   * @type {(bound: BoundField, element: Element | null | undefined, fallback: number[]) => void}
   */
  #place({ box, field, target }, element, fallback) {
    const place = target();
    const isBehind =
      !element ||
      (!!place && !!this.inputs.drafts.find(place)) ||
      (box.classList.contains("shown") && (this.frame.isLoading || this.deck.nEdits > 0));
    box.hidden = !place;
    box.classList.toggle("shown", field.hasFocus() || isBehind);

    const rect = element?.getBoundingClientRect();
    const [left, top, width, height] = rect ? [rect.x, rect.y, rect.width, rect.height] : fallback;
    const style = element && getComputedStyle(element);
    for (const name of COPIED_STYLES)
      box.style.setProperty(name, style?.getPropertyValue(name) ?? "");
    // A text without letters, such as an empty table, has no size on the slide.
    if (!style || parseFloat(style.fontSize) < 12) {
      box.style.lineHeight = "";
      box.style.fontSize = `${fallback[4]}px`;
    }
    Object.assign(box.style, {
      left: `${left}px`,
      top: `${top}px`,
      width: `${width}px`,
      height: "",
      minHeight: `${height}px`,
      maxHeight: `${SLIDE_HEIGHT - top - 8}px`,
    });
  }
}
