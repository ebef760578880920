/**
 * The band of text below the picture: first the caption, and then the sentence of each step with
 * the instruction below it.
 *
 * The band keeps the height that it has when the slide opens, so nothing in it can move the
 * picture. A text that needs more room gets smaller, and then scrolls.
 *
 * @typedef {object} Surroundings what the band has to know about the rest of the page
 * @property {() => string} arrangementKey changes when a panel takes more or less room
 * @property {() => import("./games/question.js").Question} question
 */
import { boxOf, find, findAll, make } from "../make.js";

/** The smallest size of a sentence and of an instruction, as parts of their normal sizes. */
const [SENTENCE_SCALE_MIN, INSTRUCTION_SCALE_MIN] = [0.64, 0.9];
/** No text gets smaller than this, in pixels. */
const FONT_PX_MIN = 14;
/** The height of a line of a caption on a phone, with its margins, in pixels. */
const LINE_PX = 32;

/**
 * Makes the text of an element smaller until it fits.
 * @type {(element: HTMLElement, scaleMin: number) => void}
 */
function shrinkToFit(element, scaleMin) {
  const overflows = () => element.scrollHeight > element.clientHeight + 2;
  element.style.fontSize = "";
  element.classList.remove("scrolls");
  const normal = parseFloat(getComputedStyle(element).fontSize);
  const least = Math.max(FONT_PX_MIN, scaleMin * normal);
  for (let size = normal - 1; size >= least && overflows(); size -= 1) {
    element.style.fontSize = `${size}px`;
  }

  // What scrolls has to be within reach of the keyboard.
  const scrolls = overflows();
  element.classList.toggle("scrolls", scrolls);
  if (scrolls) element.tabIndex = 0;
  else element.removeAttribute("tabindex");
}

export class Narration {
  /** The row below the sentence, for the instruction and for buttons. */
  aside = make("div", { class: "aside" });
  #band = find(".under");
  #bar = find(".controls");
  #status = find("[role=status]");
  #caption = [...this.#status.childNodes];
  #length = this.#status.dataset.length;
  #isLong = Number(this.#length) > 1;
  /** Whether the deck has turned its stories off. */
  isWithoutStories = this.#band.matches("[data-keeps]");
  /** A long caption always stays, and so does any in a deck without stories. */
  #isKept = this.#isLong || this.isWithoutStories;
  /** Whether the caption has a line of its own that says what to do. */
  #hasInstruction = !this.#isKept && !!find("small", this.#status);
  /** Whether the caption may ask the reader for a click. */
  givesInstructions = this.#isLong || !!find("small", this.#status);
  #instruction = make("div", { class: "instruction" });
  /** A copy of the band as it is when the slide opens. @type {HTMLElement} */
  #opening;
  /** The arrangement of the page for which the band was last measured. */
  #measured = "";
  /** The words of the ending that the band last showed, if any. */
  #ending = "";
  /** The words of the sentence. Undefined while the caption is shown. @type {string | undefined} */
  #sentence;
  #hasEnded = false;
  /** Whether the band has been given a fixed height. */
  #isSteady = false;
  /** The letters of the answers that are behind or below the controls. */
  #answersBelow = "";
  #surroundings;

  /** @param {Surroundings} surroundings */
  constructor(surroundings) {
    this.#surroundings = surroundings;
    const status = this.#status;
    const copy = status.cloneNode(true);
    this.#instruction.append(...(this.#hasInstruction ? findAll("small", copy) : copy.childNodes));
    this.#instruction.style.opacity = getComputedStyle(status).opacity;
    this.aside.append(this.#instruction, ...findAll(".said > :is(.score, .progress)"));
    status.after(this.aside);
    this.#band.classList.add("narrates");
    this.#band.classList.toggle("long", this.#isLong);
    this.#opening = this.#band.cloneNode(true);

    const fitAgain = () => {
      this.#measured = "";
      this.fit();
    };
    addEventListener("resize", fitAgain);
    document.fonts.addEventListener("loadingdone", fitAgain);
    addEventListener("scroll", () => this.#markAnswersBelow());
    this.#bar.addEventListener("click", (/** @type {Event} */ { target }) => {
      if (target !== this.#bar || !this.#answersBelow) return;
      find(".guess").scrollIntoView({ block: "center" });
    });
  }

  /**
   * Tells the style sheet what the text is about.
   * @param {{ told: boolean, ended: boolean, known?: boolean, won?: boolean }} classes
   */
  classify(classes) {
    this.#hasEnded = classes.ended;
    for (const [name, isOn] of Object.entries(classes)) this.#band.classList.toggle(name, isOn);
  }

  /** Shows the caption in the place of a sentence. */
  showCaption() {
    const status = this.#status;
    if (this.#sentence !== undefined) status.replaceChildren(...this.#caption);
    this.#sentence = undefined;
    status.dataset.length = this.#length;
    status.removeAttribute("data-signed");
    this.#band.classList.remove("running");
  }

  /**
   * Shows a sentence. Screen readers read the same one only once. While the caption `isPending`, it
   * stays below it; in a story, only its instruction does.
   * @type {(sentence: (string | Node)[], how?: { isPending?: boolean, isStory?: boolean }) => void}
   */
  tell(sentence, { isPending, isStory } = {}) {
    const status = this.#status;
    const stays = this.#isKept || (isPending && (this.#hasInstruction || !isStory));
    this.#instruction.hidden = !stays;
    this.#band.classList.add("running");

    const made = status.cloneNode();
    made.append(...sentence);
    this.#sentence = `${made.textContent}`;
    if (made.isEqualNode(status)) return;
    status.replaceChildren(...made.childNodes);
    status.toggleAttribute("data-signed", this.#sentence.startsWith("✕"));
    status.dataset.length = "1";
  }

  /**
   * Leaves the band to the caption and to a note about the player. Only screen readers get the
   * words, because they cannot follow the picture.
   * @type {(words: string, note?: string) => void}
   */
  announce(words, note) {
    const parts = [make("span", { class: "unseen" }, `${words} `)];
    // A long caption has a row of its own. A short one opens in the place of the sentence.
    const keepsPlace = !this.#isLong && !note;
    if (keepsPlace) parts.push(...this.#caption.map((node) => node.cloneNode(true)));
    if (note) parts.push(make("small", {}, note));
    this.tell(parts, { isPending: true });
    this.#instruction.hidden = keepsPlace;
  }

  /** Fits the texts into the band. This comes after everything else that writes into it. */
  fit() {
    const band = this.#band;
    const isRunning = this.#sentence !== undefined;
    const key = isRunning ? this.#surroundings.arrangementKey() : "";
    if (key !== this.#measured || !isRunning) {
      this.#isSteady = false;
      band.classList.remove("steady");
      band.style.height = "";
      this.#status.style.fontSize = "";
      if (isRunning) this.#keepHeight();
      else this.#opening = band.cloneNode(true);
    }
    this.#measured = key;

    if (this.#isSteady) {
      // A long caption is the lesson, so it scrolls rather than become small print.
      shrinkToFit(this.#instruction, this.#isLong ? 1 : INSTRUCTION_SCALE_MIN);
      shrinkToFit(this.#status, SENTENCE_SCALE_MIN);
    } else this.#status.removeAttribute("tabindex");
    this.#measureOverhang();
    this.#uncoverPicture();
    this.#markAnswersBelow();
  }

  /** Names the answers that are behind or below the controls. A tap there scrolls to them. */
  #markAnswersBelow() {
    const bar = this.#bar;
    const { offered } = this.#surroundings.question();
    const visible = offered.filter(({ button }) => button.offsetHeight);
    this.#answersBelow = visible.flatMap(({ button, mark }, nth) => {
      const { top, height } = boxOf(button);
      const isBelow = top + height / 2 > boxOf(bar).top;
      return isBelow && !mark ? ["ABCDEFGHIJ"[nth]] : [];
    }).join(" ");
    if (this.#answersBelow) bar.dataset.below = this.#answersBelow;
    else delete bar.dataset.below;
  }

  /** Scrolls the headline away if a new ending covers actors, which the reader may have to tap. */
  #uncoverPicture() {
    const before = this.#ending;
    this.#ending = this.#isSteady && this.#hasEnded ? this.#sentence ?? "" : "";
    if (!this.#ending || this.#ending === before) return;

    const picture = boxOf(find("svg.stage"));
    // The ending lies over a long caption, of which a line should remain.
    const textTop = this.#isLong ? boxOf(this.#status).top - LINE_PX : boxOf(this.#band).top;
    if (picture.bottom - textTop > 1 && picture.top > 0) scrollBy(0, Math.floor(picture.top));
  }

  /** Tells the style sheet how much of the band a phone may leave below its controls. */
  #measureOverhang() {
    const band = this.#band;
    const [text, picture, bar] = [band, find("svg.stage"), this.#bar]
      .map(boxOf);
    const bottomOf = (/** @type {Element} */ part) => boxOf(part).bottom;
    const needed = [this.#status, ...findAll(".buttons", band)].map(bottomOf);
    // The buttons after an ending stay in view only if the whole picture can, too.
    const offers = findAll(".offers", band).filter((it) => it.offsetHeight).map(bottomOf)
      .filter((bottom) => picture.height + bottom - text.top <= bar.top);
    const overhang = text.bottom - Math.max(...needed, ...offers);
    band.style.setProperty("--overhang", `${Math.max(0, overhang)}px`);
  }

  /** Gives the band the height that it would have at the opening, in the page as it is now. */
  #keepHeight() {
    const [band, opening] = [this.#band, this.#opening];
    band.before(opening);
    band.style.display = "none";
    const [text, picture] = [opening, find("svg.stage")].map(boxOf);
    opening.remove();
    band.style.display = "";

    // Beside the picture, it can be as high as it likes.
    if (!text.height || text.left >= picture.right || text.right <= picture.left) return;
    band.style.height = `${text.height}px`;
    this.#isSteady = true;
    band.classList.add("steady");
  }
}
