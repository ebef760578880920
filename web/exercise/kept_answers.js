/**
 * Remembers a reader's work on one exercise until the tab is closed, like their guesses and runs:
 * where they were, and their answers to all variants, the newest first.
 *
 * An answer is the fragment of an address that shows it, and "" is none.
 */
import { nameDeck } from "../shared/links.js";
import { stored } from "../shared/stored.js";
import { isRead } from "../reader/progress.js";
import { hereName, isReadInOneFile } from "../reader/talk.js";

const ANSWERS_MAX = 50;

export class KeptAnswers {
  #key = `synod-exercise ${nameDeck()}${hereName()}`;
  /** An audience and an author get the exercise without anybody's answers. */
  #isStored = isRead || isReadInOneFile();
  /**
   * This is all that there is if nothing is stored.
   * @type {{ place: string, answers: string[] }}
   */
  #kept = { place: "", answers: [] };

  /** The fragment of the address after the reader's last action, or "". */
  place() {
    return this.#read().place;
  }

  /** The answer before the one shown, or else the newest other one. @param {string} shown */
  findEarlier(shown) {
    const answers = [...new Set(this.#read().answers)];
    return answers[answers.indexOf(shown) + 1] ?? answers.find((other) => other !== shown);
  }

  /** @param {string} place */
  savePlace(place) {
    this.#read().place = place;
    this.#write();
  }

  /**
   * Saves an answer as the newest, instead of the one that the reader has edited to get it, if any.
   * An equal, earlier answer stays, because the reader may only be typing past it.
   * @type {(answer: string, edited?: string) => void}
   */
  saveAnswer(answer, edited = "") {
    const kept = this.#read();
    const index = kept.answers.indexOf(edited);
    const others = new Set(kept.answers.filter((_, nth) => nth !== index));
    kept.answers = [answer, ...others].filter(Boolean).slice(0, ANSWERS_MAX);
    this.#write();
  }

  /** Saves the answer in an address, if that displaces nothing. @param {string} answer */
  addAnswer(answer) {
    const { answers } = this.#read();
    if (!answer || answers.includes(answer) || answers.length >= ANSWERS_MAX) return;
    answers.push(answer);
    this.#write();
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
