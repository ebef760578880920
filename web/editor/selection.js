/**
 * The slides that are selected together, and what can be done with all of them at once. The one
 * that is edited is always among them.
 *
 * @import { Editor, Slide } from "./types.js"
 */
import { button, toast } from "./widgets.js";

export class Selection {
  /** The keys of the slides whose removal is on its way to the server. @type {Set<number>} */
  leaving = new Set();
  #deck;
  #drafts;
  /** @type {Set<number>} */
  #keys = new Set();
  /** The key of the slide from which a range begins. */
  #anchor = 0;

  /** @param {Editor["deck"]} deck @param {Editor["drafts"]} drafts */
  constructor(deck, drafts) {
    this.#deck = deck;
    this.#drafts = drafts;
  }

  /** The slides of the deck, without those that are being removed. */
  get staying() {
    return this.#deck.slides.filter(({ key }) => !this.leaving.has(key));
  }

  /** The selected slides, in order. Going to another slide by other means ends a selection. */
  get slides() {
    const { selected } = this.#deck;
    if (!this.#keys.has(selected)) {
      this.#keys = new Set([selected]);
      this.#anchor = selected;
    }
    return this.staying.filter(({ key }) => this.#keys.has(key));
  }

  /**
   * Selects a slide: with Shift all up to it, and with Ctrl in addition to the others.
   * @type {(key: number, held?: Partial<Pick<MouseEvent, "shiftKey" | "ctrlKey" | "metaKey">>)
   *   => void}
   */
  choose(key, { shiftKey, ctrlKey, metaKey } = {}) {
    // Reading the selection also resets an outdated anchor, so it comes first.
    const selected = keysOf(this.slides);
    let keys = [key];
    if (shiftKey) keys = keysBetween(keysOf(this.staying), this.#anchor, key);
    else if (ctrlKey || metaKey) keys = toggleKey(selected, key);

    if (!shiftKey) this.#anchor = key;
    this.#set(keys, keys.includes(key) ? key : keys[0]);
  }

  chooseAll() {
    this.#set(keysOf(this.staying), this.#deck.selected);
  }

  /** Moves them above or below another slide. @type {(target: number, isBelow: boolean) => void} */
  moveTo(target, isBelow) {
    const keys = keysOf(this.slides);
    if (keys.includes(target)) return;

    // The first slide goes beside the target, and each further one below the one before it.
    const group = this.#drafts.openGroup();
    for (const [nth, key] of keys.entries()) {
      const place = nth === 0 ? placeBeside(target, isBelow) : placeBeside(keys[nth - 1], true);
      this.#deck.moveSlide(key, place, group);
    }
  }

  /** @param {boolean} hide */
  setHidden(hide) {
    const group = this.#drafts.openGroup();
    for (const { key } of this.slides) this.#deck.changeSlide({ hide }, { key, group });
  }

  /**
   * Deletes slides, and says what has gone.
   * @type {(slides: Slide[], what: string) => Promise<void>}
   */
  async remove(slides, what) {
    const { staying } = this;
    const index = staying.findIndex(({ key }) => key === slides[0]?.key);
    if (index < 0) return;
    const others = staying.filter(({ key }) => !slides.some((slide) => slide.key === key));
    const neighbour = others[index] ?? others.at(-1);
    if (!neighbour) return toast("A lesson needs at least one slide.");

    const edited = this.#deck.selected;
    const group = slides.length > 1 ? this.#drafts.openGroup() : undefined;
    const firstAttempt = this.#removeEach(slides.toReversed(), group);
    // The next key is meant for the next slide, however long the server takes.
    for (const { key } of slides) this.leaving.add(key);
    this.choose(neighbour.key);

    // A slide cannot go while another links to it, but that one may have gone since.
    let nTried = slides.length;
    let refused = await firstAttempt;
    while (refused.length && refused.length < nTried) {
      nTried = refused.length;
      refused = await this.#removeEach(refused, group);
    }
    for (const { key } of slides) this.leaving.delete(key);
    // Trying again must not delete the neighbour. An author who has gone on is not called back.
    if (refused.length && this.#deck.selected === neighbour.key) this.#restore(refused, edited);
    this.#deck.changed();

    const nRemoved = slides.length - refused.length;
    if (!nRemoved) return;
    const part = refused.length ? `${nRemoved} of ${what}` : what;
    toast(`Deleted ${part}.`, button("Undo", () => this.#deck.revert("undo")));
  }

  /** @type {(keys: number[], edited: number) => void} */
  #set(keys, edited) {
    this.#keys = new Set(keys);
    this.#deck.select(edited);
    this.#deck.changed();
  }

  /** Selects slides again. @type {(refused: Slide[], edited: number) => void} */
  #restore(refused, edited) {
    const keys = keysOf(refused).filter((key) => this.#deck.find(key));
    if (!keys.length) return;

    // Going to another slide forgets why an action was refused.
    const { failure } = this.#deck;
    this.#anchor = keys.includes(edited) ? edited : keys[0];
    this.#set(keys, this.#anchor);
    this.#deck.failure = failure;
  }

  /** Returns the refused slides. @type {(slides: Slide[], group?: string) => Promise<Slide[]>} */
  async #removeEach(slides, group) {
    const results = slides.map(({ key }) => this.#deck.changeSlide("remove", { key, group }));
    const areRemoved = await Promise.all(results);
    return slides.filter((_, nth) => !areRemoved[nth]);
  }
}

/** @param {Slide[]} slides */
const keysOf = (slides) => slides.map(({ key }) => key);

/**
 * The range between two keys, including both. A key that is gone counts as the first one.
 * @type {(keys: number[], from: number, to: number) => number[]}
 */
function keysBetween(keys, from, to) {
  const ends = [from, to].map((key) => Math.max(0, keys.indexOf(key)));
  return keys.slice(Math.min(...ends), Math.max(...ends) + 1);
}

/** Adds or removes a key, but keeps the only one. @param {number[]} keys @param {number} key */
function toggleKey(keys, key) {
  if (!keys.includes(key)) return [...keys, key];
  return keys.length > 1 ? keys.filter((other) => other !== key) : keys;
}

/**
 * Returns a function that finds the new index of a slide. If its neighbour is gone, it stays.
 * @type {(neighbour: number, isBelow: boolean) => (from: number, others: Slide[]) => number}
 */
function placeBeside(neighbour, isBelow) {
  return (from, others) => {
    const index = keysOf(others).indexOf(neighbour);
    if (index < 0) return from;
    return isBelow ? index + 1 : index;
  };
}
