/**
 * The text below the picture: first the caption, and then the sentence of each step. A long caption
 * stays above the sentence, and of a short one the instruction stays below it.
 *
 * Nothing here sizes the text: `pictured.css` gives it a box, which scrolls if it must.
 */
import { boxOf, find, findAll, make } from "../shared/make.js";
import { watchTextBox } from "../reader/text_box.js";

export class Narration {
  #band = find(".under");
  #box = find(".said");
  #status = find("[role=status]");
  #caption = [...this.#status.childNodes];
  /** Whether the deck has turned its stories off. */
  isWithoutStories = this.#band.matches("[data-keeps]");
  #isLong = Number(this.#status.dataset.length) > 1;
  /** A long caption always stays, and so does any in a deck without stories. */
  #isKept = this.#isLong || this.isWithoutStories;
  /** Whether the caption has a line of its own that says what to do. */
  #hasInstruction = !this.#isKept && !!find("small", this.#status);
  /** Otherwise it introduces the story, if there is one, and may be false of any other run. */
  #isInstruction = this.#hasInstruction || !find("#told");
  /** Whether the caption may ask the reader for a click. */
  givesInstructions = this.#isLong || !!find("small", this.#status);
  /** What remains of the caption during a run. */
  #instruction = make("div", { class: "instruction" });

  /** @param {HTMLElement} offers the buttons that appear once the reader has a run of their own */
  constructor(offers) {
    const status = this.#status;
    const copy = status.cloneNode(true);
    this.#instruction.append(...(this.#hasInstruction ? findAll("small", copy) : copy.childNodes));
    this.#instruction.style.opacity = getComputedStyle(status).opacity;
    status.after(this.#instruction);
    watchTextBox(this.#instruction);

    // Buttons and verdicts must not scroll with the text.
    const controls = findAll(".said > :is(.guess, .buttons), .said ~ *");
    const row = make("div", { class: "button-row" }, ...controls, offers);
    this.#band.append(row);
    // Browsers report an error if an observer resizes the picture, which is observed too.
    new ResizeObserver(() => requestAnimationFrame(() => this.#makeRoomFor(row))).observe(row);
    this.#band.classList.add("narrates");
    this.#band.classList.toggle("long", this.#isKept);

    // Buttons and verdicts come and go, and take their room from the box.
    const keepInView = () => this.#band.matches(".running") && this.#scrollToSentence();
    new ResizeObserver(keepInView).observe(this.#box);
  }

  /**
   * Tells the style sheet what the text is about.
   * @param {{ told: boolean, ended: boolean, known?: boolean, won?: boolean }} classes
   */
  classify(classes) {
    for (const [name, isOn] of Object.entries(classes)) this.#band.classList.toggle(name, isOn);
  }

  /** Shows the caption in the place of a sentence. */
  showCaption() {
    if (!this.#band.matches(".running")) return;
    this.#status.replaceChildren(...this.#caption);
    this.#status.removeAttribute("data-signed");
    this.#status.after(this.#instruction);
    this.#band.classList.remove("running");
    this.#box.scrollTop = 0;
  }

  /**
   * Shows a sentence. Screen readers read the same one only once. While the caption's instruction
   * `isPending`, it stays below it.
   * @type {(sentence: (string | Node)[], isPending?: boolean) => void}
   */
  tell(sentence, isPending) {
    const status = this.#status;
    const stays = this.#isKept || (isPending && this.#isInstruction);
    this.#instruction.hidden = !stays;
    if (!this.#band.matches(".running")) this.#begin();

    const made = status.cloneNode();
    made.append(...sentence);
    if (made.isEqualNode(status)) return;
    status.replaceChildren(...made.childNodes);
    status.toggleAttribute("data-signed", status.textContent.startsWith("✕"));
    this.#scrollToSentence();
    if (this.#band.matches(".ended")) this.#uncoverPicture();
  }

  /**
   * Leaves the box to the caption and to a note about the player. Only screen readers get the
   * words, because they cannot follow the picture.
   * @type {(words: string, note?: string) => void}
   */
  announce(words, note) {
    const unseen = make("span", { class: "unseen" }, `${words} `);
    this.tell(note ? [unseen, make("small", {}, note)] : [unseen]);
  }

  /** Puts the copy of a caption that stays in its place, scrolled as far as the reader had got. */
  #begin() {
    const { scrollTop } = this.#box;
    this.#band.classList.add("running");
    if (!this.#isKept) return;
    this.#status.before(this.#instruction);
    this.#instruction.scrollTop = scrollTop;
  }

  /**
   * Firefox and Safari ignore the band's `min-height: min-content`, so a second line of buttons
   * would be behind the controls.
   * @param {HTMLElement} row
   */
  #makeRoomFor(row) {
    const { style } = this.#band;
    style.minHeight = "";
    const [buttons, band] = [row, this.#band].map(boxOf);
    if (buttons.bottom > band.bottom + 1) style.minHeight = `${buttons.bottom - band.top}px`;
  }

  /** Scrolls the box as little as it takes to show the sentence, or else the beginning of that. */
  #scrollToSentence() {
    const [box, sentence] = [this.#box, this.#status].map(boxOf);
    const below = Math.max(0, Math.ceil(sentence.bottom - box.bottom));
    if (sentence.height) this.#box.scrollTop += Math.min(below, sentence.top - box.top);
  }

  /** Scrolls the headline away if an ending hides actors, which the reader may have to tap. */
  #uncoverPicture() {
    const [picture, band] = [find("svg.stage"), this.#band].map(boxOf);
    const isBelow = band.left < picture.right && picture.left < band.right;
    const hidden = Math.ceil(Math.min(picture.bottom - band.top, picture.top));
    if (isBelow && hidden > 1) scrollBy(0, hidden);
  }
}
