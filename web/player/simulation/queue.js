/**
 * The queue of a run: scheduled events, by millisecond. Within a millisecond, they stay in the
 * order in which they were added.
 *
 * @import { Due } from "../types.js"
 */

/** A queue. Entries after the time `latest` are not distinguished. */
export class EventQueue {
  /** @type {Map<number, Due[]>} */
  #due = new Map();
  #latest;
  #soonest = 0;
  #size = 0;

  /** @param {number} latest */
  constructor(latest) {
    this.#latest = latest;
  }

  /** @param {Due} entry */
  add(entry) {
    const { at } = entry;
    const others = this.#due.get(at);
    if (others) others.push(entry);
    else this.#due.set(at, [entry]);

    this.#soonest = Math.min(this.#soonest, at);
    this.#size += 1;
  }

  /** @param {Due} entry */
  remove(entry) {
    const { at } = entry;
    const all = this.#due.get(at);
    if (!all?.includes(entry)) return;
    const left = all.filter((other) => other !== entry);
    if (left.length) this.#due.set(at, left);
    else this.#due.delete(at);
    this.#size -= 1;
  }

  /**
   * The first entry. Undefined if the queue is empty.
   * @returns {Due | undefined}
   */
  first() {
    if (!this.#size) return undefined;
    while (this.#soonest <= this.#latest && !this.#due.has(this.#soonest)) this.#soonest += 1;
    const later = /** @type {Due} */ ({ at: Infinity });
    return (this.#due.get(this.#soonest) || [later])[0];
  }
}
