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
    if (!this.#keys.has(selected)) [this.#keys, this.#anchor] = [new Set([selected]), selected];
    return this.staying.filter(({ key }) => this.#keys.has(key));
  }

  /**
   * Selects a slide: with Shift all up to it, and with Ctrl in addition to the others.
   * @type {(key: number, held?: Partial<Pick<MouseEvent, "shiftKey" | "ctrlKey" | "metaKey">>)
   *   => void}
   */
  choose(key, { shiftKey, ctrlKey, metaKey } = {}) {
    const [all, old] = [this.staying, this.slides].map((slides) => slides.map((it) => it.key));
    let keys = [key];
    if (shiftKey) {
      const ends = [this.#anchor, key].map((it) => Math.max(0, all.indexOf(it)));
      keys = all.slice(Math.min(...ends), Math.max(...ends) + 1);
    } else if (ctrlKey || metaKey) {
      const others = old.filter((it) => it !== key);
      keys = others.length && others.length < old.length ? others : [...others, key];
    }
    if (!shiftKey) this.#anchor = key;
    this.#set(keys, keys.includes(key) ? key : keys[0]);
  }

  chooseAll() {
    this.#set(this.staying.map(({ key }) => key), this.#deck.selected);
  }

  /** @type {(keys: number[], edited: number) => void} */
  #set(keys, edited) {
    this.#keys = new Set(keys);
    this.#deck.select(edited);
    this.#deck.changed();
  }

  /** Moves them above or below another slide. @type {(target: number, isBelow: boolean) => void} */
  moveTo(target, isBelow) {
    const [deck, drafts] = [this.#deck, this.#drafts];
    const keys = this.slides.map(({ key }) => key);
    if (keys.includes(target)) return;
    const group = drafts.openGroup();
    keys.forEach((key, nth) => {
      /** @type {(from: number, others: Slide[]) => number} */
      const place = (from, others) => {
        const index = others.findIndex((it) => it.key === (nth ? keys[nth - 1] : target));
        return index < 0 ? from : index + Number(isBelow || nth > 0);
      };
      deck.moveSlide(key, place, group);
    });
  }

  /** @param {boolean} hide */
  setHidden(hide) {
    const [deck, drafts] = [this.#deck, this.#drafts];
    const group = drafts.openGroup();
    for (const { key } of this.slides) deck.changeSlide({ hide }, { key, group });
  }

  /**
   * Deletes slides, and says what has gone.
   * @type {(slides: Slide[], what: string) => Promise<void>}
   */
  async remove(slides, what) {
    const [deck, drafts] = [this.#deck, this.#drafts];
    const { staying } = this;
    const index = staying.findIndex(({ key }) => key === slides[0]?.key);
    if (index < 0) return;
    const others = staying.filter(({ key }) => !slides.some((it) => it.key === key));
    const neighbour = others[index] ?? others.at(-1);
    if (!neighbour) return toast("A lesson needs at least one slide.");

    const group = slides.length > 1 ? drafts.openGroup() : undefined;
    /** Returns the slides that were refused. @param {Slide[]} some */
    const removeEach = async (some) => {
      const results = some.map(({ key }) => deck.changeSlide("remove", { key, group }));
      const areRemoved = await Promise.all(results);
      return some.filter((_, nth) => !areRemoved[nth]);
    };
    const first = removeEach(slides.toReversed());
    // The next key is meant for the next slide, however long the server takes.
    for (const { key } of slides) this.leaving.add(key);
    this.choose(neighbour.key);

    // A slide cannot go while another links to it, but that one may have gone since.
    let [count, left] = [slides.length, await first];
    while (left.length && left.length < count) {
      [count, left] = [left.length, await removeEach(left)];
    }
    for (const { key } of slides) this.leaving.delete(key);
    deck.changed();
    if (left.length === slides.length) return;
    const part = left.length ? `${slides.length - left.length} of ${what}` : what;
    toast(`Deleted ${part}.`, button("Undo", () => deck.revert("undo")));
  }
}
