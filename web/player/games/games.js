/**
 * Starts and draws what a slide challenges the reader with: a question to guess at, and either a
 * dare or homework. Most pages have none of their code, so this also answers for their absence.
 *
 * @import { Context } from "../player.js"
 * @import { PageState } from "../state.js"
 * @import { Actor } from "../types.js"
 *
 * @typedef {object} Game a dare or homework
 * @property {() => GameStatus} [judge]
 * @property {() => void} draw
 * @property {() => boolean} next handles the forward button, and returns whether it has
 * @property {() => string} [address]
 *
 * @typedef {object} GameStatus
 * @property {Node[]} remarks say that the game is lost, in the place of the narrator's sentence
 * @property {boolean} isInVain whether the reader has been told that it cannot be won at all
 * @property {boolean} isUnsolved whether the reader has yet to see the answer
 */
import { find } from "../../shared/make.js";
import { NO_QUESTION } from "../../slide/question.js";

/** @type {GameStatus} */
const NO_STATUS = { remarks: [], isInVain: false, isUnsolved: false };
export class Games {
  #run;
  #guess;
  /** @type {Game | undefined} */
  #game;
  #explainIdle;

  /** @param {Context} context */
  constructor({ scene, run, parts, redraw }) {
    this.#run = run;
    const { startGuess, DareGame, homeworkOf, explainerOf } = parts;
    // Both a question and a dare listen for the guesses of a talk. The dare is later, and wins.
    this.#guess = startGuess?.(scene, run);
    if (scene.homework) this.#game = homeworkOf?.(scene, run);
    else if (DareGame && find(".dare")) this.#game = new DareGame(scene, run, redraw);
    this.#explainIdle = explainerOf?.(scene, run);
  }

  /** Finds out where the reader's moves have led. */
  judge() {
    return this.#game?.judge?.() ?? NO_STATUS;
  }

  /** The state of the slide's question. A guess changes it without a change of the run. */
  question() {
    return this.#guess?.question() ?? NO_QUESTION;
  }

  /** Shows more of a solution. Returns false if there is nothing to show. */
  next() {
    return !!this.#game?.next();
  }

  /** Names the guard that keeps an actor from acting, or returns "". @param {Actor} actor */
  explainIdle(actor) {
    return this.#explainIdle?.(actor) ?? "";
  }

  /** The fragment that homework puts into the page's address, or "". */
  address() {
    return this.#game?.address?.() ?? "";
  }

  drawFrame() {
    this.#game?.draw();
  }

  /** @param {PageState} state */
  drawStep({ game }) {
    const run = this.#run;
    this.#guess?.draw({ isDareOver: game.isInVain || !!run.verdict(), isChanged: !run.isWhole() });
  }
}
