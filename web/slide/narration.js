/**
 * The text below the picture: first the caption, and then the sentence of each step. A long caption
 * stays below the sentence, and of a short one only the instruction does.
 *
 * Nothing here sizes the text: `pictured.css` gives it a box.
 */
import { boxOf, find, findAll, make } from "../shared/make.js";
import { fitTextBox, staysInView } from "../reader/text_box.js";

export class Narration {
  #band = find(".under");
  #box = find(".said");
  #status = find("[role=status]");
  #caption = [...this.#status.childNodes];
  /** Whether the deck has turned its stories off. */
  isWithoutStories = this.#band.matches("[data-keeps]");
  #isLong = Number(this.#status.dataset.length) > 1;
  /** A long caption always stays, and so does any in a deck without stories. */
  #isKept = this.#band.matches(".long");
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

    // Buttons and verdicts must not scroll with the text.
    const outcome = make("div", { class: "outcome" }, ...findAll(".under > .judged"), offers);
    const controls = findAll(".said > :is(.guess, .buttons), .said ~ *");
    const row = make("div", { class: "button-row" }, ...controls, outcome);
    this.#band.append(row);
    this.#band.classList.add("narrates");

    // Buttons and verdicts come and go, and take their room from the box.
    const fit = () => {
      this.#makeRoomFor(row);
      if (this.#band.matches(".running")) this.#scrollToSentence();
    };
    // Browsers report an error if an observer resizes the picture, which is observed too.
    new ResizeObserver(() => requestAnimationFrame(fit)).observe(row);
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
    this.#band.classList.add("running");

    const made = status.cloneNode();
    made.append(...sentence);
    if (made.isEqualNode(status)) return;
    status.replaceChildren(...made.childNodes);
    status.toggleAttribute("data-signed", status.textContent.startsWith("✕"));
    this.#scrollToSentence();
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

  /**
   * Firefox and Safari ignore the band's `min-height: min-content`, so a second line of buttons
   * would be behind the controls.
   * @param {HTMLElement} row
   */
  #makeRoomFor(row) {
    const { style } = this.#band;
    style.minHeight = "";
    const [buttons, band] = [row, this.#band].map(boxOf);
    if (buttons.bottom <= band.bottom + 1) return;
    const more = parseFloat(getComputedStyle(this.#box).marginBottom);
    style.minHeight = `calc(${buttons.bottom - band.top - more}px + var(--more, 0px))`;
  }

  /** Shows the sentence. Beside a picture, the headline goes if the buttons would cover its end. */
  #scrollToSentence() {
    this.#box.scrollTop = 0;
    const end = fitTextBox();
    const { top, bottom } = boxOf(this.#status);
    const by = Math.min(Math.max(0, bottom - end), top);
    // In a game whose text does not stay in view, nothing may move under the reader's finger.
    if (Math.abs(by) > 1 && staysInView()) scrollBy(0, by);
    if (this.#band.matches(".ended")) this.#uncoverPicture();
  }

  /** Scrolls the headline away if an ending hides actors, which the reader may have to tap. */
  #uncoverPicture() {
    const [picture, band] = [find("svg.stage"), this.#band].map(boxOf);
    const isBelow = band.left < picture.right && picture.left < band.right;
    const actors = findAll("main > .stage [data-actor]").map(boxOf);
    // Beside the text, more can go, as far as the crashed actors that wait for a repair.
    const crashed = isBelow ? [] : findAll("main > .stage .dead").map(boxOf);
    const hidden = isBelow
      ? Math.min(picture.bottom - band.top, ...actors.map(({ top }) => top))
      : Math.max(...crashed.map(({ bottom }) => bottom)) - boxOf(find(".controls")).top;
    if (hidden > 1) scrollBy(0, Math.ceil(hidden));
  }
}
