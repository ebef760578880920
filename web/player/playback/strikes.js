/**
 * Keeps track of the lines of the protocol that the reader has struck out.
 *
 * @import { Source } from "./source.js"
 */

export class Strikes {
  #source;
  #without;
  #onChange;

  /** @param {Source} source @param {() => void} onChange */
  constructor(source, onChange) {
    this.#source = source;
    this.#without = source.scene.lacks;
    this.#onChange = onChange;
  }

  /** The labels of the lines that are struck out, and of any other numbers that were chosen. */
  get without() {
    return this.#without;
  }

  /** Whether the protocol has exactly the lines that it has when the slide opens. */
  isWhole() {
    return `${this.#without}` === `${this.#source.scene.lacks}`;
  }

  /**
   * Changes the scene's protocol. That outdates every timeline, so the caller must load a new run.
   * @param {string[]} without
   */
  apply(without) {
    if (`${without}` === `${this.#without}`) return;
    this.#without = this.#source.strike(without);
    this.#onChange();
  }
}
