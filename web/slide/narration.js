/**
 * The text in the panel: first a short caption or an instruction, and then the sentence of each
 * step. Nothing here sizes or scrolls: `pictured.css` gives the text its room.
 */
import { boxOf, find, findAll, make } from "../shared/make.js";

export class Narration {
  #band = find(".under");
  #status = find("[role=status]");
  #caption = [...this.#status.childNodes];
  /** Whether the deck has turned its stories off. */
  isWithoutStories = this.#band.matches("[data-keeps]");
  /** A caption that stays below the panel. */
  #lasting = find(".lasting > .caption")?.parentElement;
  /** Whether the caption may ask the reader for a click. */
  givesInstructions = !!this.#lasting || !!find("small", this.#status);
  /** What the caption says to do. It stays while the run waits for that. */
  #instruction = make("div", { class: "instruction", hidden: "" }, ...this.#copyInstruction());

  /** @param {HTMLElement} offers the buttons that appear once the reader has a run of their own */
  constructor(offers) {
    this.#instruction.style.opacity = getComputedStyle(this.#lasting ?? this.#status).opacity;
    this.#status.after(this.#instruction);
    this.#showInstruction(!!this.#lasting);
    find(".outcome", this.#band).append(offers);
    this.#band.classList.add("narrates");
  }

  #copyInstruction() {
    const last = this.#lasting && find("[data-instructs] > :last-child > small:last-child");
    if (this.#lasting) return last ? [last.cloneNode(true)] : [];

    const copy = this.#status.cloneNode(true);
    const lines = findAll("small", copy);
    // The rest introduces the story, if there is one, and may be false of any other run.
    return lines.length || find("#told") ? lines : [...copy.childNodes];
  }

  /**
   * It gives way to a sentence that needs all the room, or the picture would move.
   * @param {boolean} isOn
   */
  #showInstruction(isOn) {
    this.#instruction.hidden = true;
    if (!isOn || !this.#instruction.firstChild) return;
    const { height } = boxOf(this.#band);
    this.#instruction.hidden = false;
    this.#instruction.hidden = !!this.#status.firstChild && boxOf(this.#band).height > height + 1;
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
    this.#showInstruction(!!this.#lasting);
  }

  /**
   * Shows a sentence. Screen readers read the same one only once. While the caption's instruction
   * `isPending`, it stays below it.
   * @type {(sentence: (string | Node)[], isPending?: boolean) => void}
   */
  tell(sentence, isPending) {
    const status = this.#status;
    this.#band.classList.add("running");
    const made = status.cloneNode();
    made.append(...sentence);
    if (!made.isEqualNode(status)) {
      status.replaceChildren(...made.childNodes);
      status.toggleAttribute("data-signed", status.textContent.startsWith("✕"));
    }
    this.#showInstruction(!!isPending);
  }

  /**
   * Shows only a note about the player, because the caption explains the run.
   * Only screen readers get the words, because they cannot follow the picture.
   * @type {(words: string, note?: string) => void}
   */
  announce(words, note) {
    const unseen = make("span", { class: "unseen" }, `${words} `);
    this.tell(note ? [unseen, make("small", {}, note)] : [unseen], true);
  }
}
