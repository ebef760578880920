/**
 * Keeps track of the lines of the protocol that the reader has struck out.
 *
 * @import { Scene } from "../types.js"
 */
import { strike } from "../simulation/scene.js";

export class Strikes {
  #scene;
  #without;
  #onChange;

  /** @param {Scene} scene @param {() => void} onChange */
  constructor(scene, onChange) {
    this.#scene = scene;
    this.#without = scene.lacks;
    this.#onChange = onChange;
  }

  /** The labels of the lines that are struck out, and of any other numbers that were chosen. */
  get without() {
    return this.#without;
  }

  /** Whether the protocol has exactly the lines that it has when the slide opens. */
  isWhole() {
    return `${this.#without}` === `${this.#scene.lacks}`;
  }

  /**
   * Changes the scene's protocol. That outdates every timeline, so the caller must load a new run.
   * @param {string[]} without
   */
  apply(without) {
    if (`${without}` === `${this.#without}`) return;
    strike(this.#scene, without);
    this.#without = this.#scene.without;
    this.#onChange();
  }
}
