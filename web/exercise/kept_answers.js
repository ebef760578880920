/**
 * Remembers a reader's work on one exercise until the tab is closed, like their guesses and runs:
 * where they were, and for each variant their last answer and the one that it has replaced.
 *
 * @typedef {string[]} Answer a text for each part of a variant; empty for nothing
 */
import { nameDeck } from "../shared/links.js";
import { stored } from "../shared/stored.js";
import { isRead } from "../reader/progress.js";
import { hereName, isReadInOneFile } from "../reader/talk.js";

/** @type {(one: Answer, other: Answer) => boolean} */
const isSame = (one, other) => JSON.stringify(one) === JSON.stringify(other);

export class KeptAnswers {
  #key = `synod-answers ${nameDeck()}${hereName()}`;
  /** An audience and an author get the exercise without anybody's answers. */
  #isStored = isRead || isReadInOneFile();
  /**
   * This is all that there is if nothing is stored.
   * @type {{ place: string, lastAnswered: number, answers: Record<number, Answer[]> }}
   */
  #kept = { place: "", lastAnswered: 0, answers: {} };

  /** The fragment of the address after the reader's last action, or "". */
  place() {
    return this.#read().place;
  }

  /**
   * The reader's last answer other than the one shown: to this variant, or, while that is empty,
   * to the one that they have worked on before.
   * @type {(variant: number, shown: Answer) => { variant: number, given: Answer } | undefined}
   */
  findOther(variant, shown) {
    const { answers, lastAnswered } = this.#read();
    const given = answers[variant]?.find((other) => other.some(Boolean) && !isSame(other, shown));
    if (given) return { variant, given };

    const canGoBack = !shown.some(Boolean) && variant !== lastAnswered;
    return canGoBack ? this.findOther(lastAnswered, []) : undefined;
  }

  /** @param {string} place */
  savePlace(place) {
    this.#read().place = place;
    this.#write();
  }

  /**
   * Saves an answer, which replaces the one that the reader has edited to get it, if any.
   * @type {(variant: number, given: Answer, edited?: Answer) => void}
   */
  saveAnswer(variant, given, edited = []) {
    const kept = this.#read();
    const others = (kept.answers[variant] ?? [])
      .filter((answer) => !isSame(answer, edited) && !isSame(answer, given));
    kept.answers[variant] = [given, ...others.slice(0, 1)];
    kept.lastAnswered = variant;
    this.#write();
  }

  /**
   * Saves the answer in an address, if that displaces nothing.
   * @type {(variant: number, given: Answer) => void}
   */
  addAnswer(variant, given) {
    if (given.some(Boolean) && !this.#read().answers[variant]) this.saveAnswer(variant, given);
  }

  /** The same slide may have been shown in a frame above this page in the meantime. */
  #read() {
    const json = this.#isStored && stored(this.#key);
    if (json) this.#kept = JSON.parse(json);
    return this.#kept;
  }

  #write() {
    if (this.#isStored) stored(this.#key, JSON.stringify(this.#kept));
  }
}
