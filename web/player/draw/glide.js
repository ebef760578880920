/**
 * Moves elements of the picture, and lets them glide to a new place instead of jumping there.
 *
 * @typedef {object} Place
 * @property {number} x
 * @property {number} y
 * @property {[right: number, down: number]} from how far away the element began to glide
 * @property {number} scale
 * @property {number} since when it began
 */
import { markBusy } from "../../busy.js";
import { move } from "./shape.js";

/** How long an element glides, in milliseconds. */
export const GLIDE_MS = 200;

/** Where an element is at this time. @type {(place: Place, time: number) => [number, number]} */
function at({ x, y, from, since }, time) {
  const left = Math.min(1, Math.max(0, 1 - (time - since) / GLIDE_MS)) ** 2;
  return [x + from[0] * left, y + from[1] * left];
}

export class Glider {
  /** @type {WeakMap<Element, Place>} */
  #places = new WeakMap();
  /** @type {Set<Element>} */
  #gliding = new Set();

  /** @type {(element: Element, x: number, y: number, glides: boolean, scale?: number) => void} */
  move(element, x, y, glides, scale = 1) {
    const time = performance.now();
    const before = this.#places.get(element);

    /** @type {Place} */
    let place = { x, y, scale, from: [0, 0], since: 0 };
    if (before && glides) {
      const [left, top] = at(before, time);
      place = { x, y, scale, from: [left - x, top - y], since: time };
      if (!this.#gliding.size) requestAnimationFrame(() => this.#draw());
      this.#gliding.add(element);
      markBusy("glide", true);
    } else if (before && this.#gliding.has(element)) place = { ...before, x, y, scale };

    this.#places.set(element, place);
    move(element, ...at(place, time), place.scale);
  }

  #draw() {
    const time = performance.now();
    for (const element of this.#gliding) {
      const place = /** @type {Place} */ (this.#places.get(element));
      move(element, ...at(place, time), place.scale);
      if (time - place.since >= GLIDE_MS) this.#gliding.delete(element);
    }
    markBusy("glide", this.#gliding.size > 0);
    if (this.#gliding.size) requestAnimationFrame(() => this.#draw());
  }
}
