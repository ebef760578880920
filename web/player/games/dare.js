/**
 * Dares the reader, who decides which message arrives next, to do something: counts the moves, and
 * shows how it is done.
 *
 * @import { Dare, Run, Scene } from "../types.js"
 * @import { GameStatus } from "./games.js"
 */
import { DO } from "../../reader/actions.js";
import { counted, fill, word } from "../../shared/words.js";
import { find, findAll, make } from "../../shared/make.js";
import { say } from "../../reader/say.js";
import { HEAR, tellTalk } from "../../reader/talk.js";
import { deadEndsOf } from "./dead_end.js";
import { readingMs } from "../playback/pace.js";
import { clicksKey, isSameMove } from "../simulation/moves.js";
import { isOfNumbers, oneChanged } from "../simulation/strike.js";

/** After this many moves in vain, the page says that it cannot be done. */
const PATIENCE = 12;

/** A dare on its page. It is a `Game`. */
export class DareGame {
  #scene;
  #run;
  #element = find(".dare");
  #findDeadEnd;
  #hasGivenUp = false;
  /** Whether the reader has yet to see a solution, or to learn that there is none. */
  #isUnsolved = true;
  /** Waits to make the next move of the solution. */
  #timer = 0;
  /** The clicks of the solution that is playing, as far as it has got. @type {string?} */
  #playing = null;

  /** @param {Scene} scene @param {Run} run @param {() => void} redraw */
  constructor(scene, run, redraw) {
    this.#scene = scene;
    this.#run = run;
    this.#findDeadEnd = scene.dare ? deadEndsOf(scene, run) : undefined;

    DO.hint = () => this.#show("one move");
    DO.show = () => this.#show("move by move");
    // Giving up is a dare's only guess. As such, it reaches both windows of a talk.
    HEAR.guess = (guess) => {
      this.#hasGivenUp = guess > 0;
      redraw();
    };
    // A reader who makes a move of their own takes over.
    find("svg.stage")?.addEventListener("click", () => clearTimeout(this.#timer), true);
  }

  /** Judges the moves so far. Once the dare is settled, it stays so. @returns {GameStatus} */
  judge() {
    const moves = this.#run.clicksSoFar();
    const isWon = this.#run.isWon();
    const known = this.#known();
    if (!moves.length && known?.solution) this.#hasGivenUp = false;

    const hasTriedEnough = this.#hasGivenUp || moves.length >= PATIENCE;
    const isInVain = !!known && !known.solution && !isWon && hasTriedEnough;
    if (isWon || isInVain) this.#isUnsolved = false;

    const remarks = isInVain ? this.#sayInVain(known) : this.#findDeadEnd?.(moves, known?.solution);
    return { remarks: remarks ?? [], isInVain, isUnsolved: this.#isUnsolved };
  }

  /** Shows the number of moves. */
  draw() {
    const isWon = this.#run.isWon();
    const moves = counted(word("moves"), this.#run.clicksSoFar().length);
    const [count, share] = findAll("p, button", this.#element);
    count.replaceChildren(`${isWon ? "✓ " : ""}${moves} `, make("small", {}, this.#sayLeast()));
    this.#element.classList.toggle("done", isWon);
    share.hidden = !isWon;
  }

  /** Plays the solution, or skips to its end. Returns false if the reader has seen it. */
  next() {
    if (!this.#isUnsolved) return false;
    if (this.#isPlaying()) {
      this.#show("at once");
      // Whatever the solution did, the way on must be open now.
      this.#isUnsolved = false;
    } else this.#show("move by move");
    return true;
  }

  /** What is known about the protocol as it is now: as the slide opened, or with one change. */
  #known() {
    const run = this.#run;
    return run.isWhole() ? this.#scene.dare : oneChanged(this.#scene, run.without)?.dare;
  }

  /** Any other move ends the playback, and so do Back, Undo and Reset. */
  #isPlaying() {
    return this.#playing === clicksKey(this.#run.clicksSoFar());
  }

  /**
   * Shows a shortest solution. The reader's moves are first taken back as far as they differ.
   * @param {"one move" | "move by move" | "at once"} pace
   */
  #show(pace) {
    const run = this.#run;
    clearTimeout(this.#timer);
    this.#playing = null;

    const known = this.#known();
    // Several lines have changed, and no build searches all combinations.
    if (!known) {
      this.#isUnsolved = false;
      return say(word("not_searched"));
    }
    const { solution } = known;
    if (!solution) {
      tellTalk({ guess: 1 });
      return HEAR.guess(1);
    }

    const moves = run.clicksSoFar();
    let nCommon = 0;
    while (isSameMove(moves[nCommon], solution[nCommon])) nCommon += 1;
    const goesBack = nCommon < moves.length;
    if (!goesBack && nCommon === solution.length) return;

    run.replay(pace === "at once" ? solution : solution.slice(0, goesBack ? nCommon : nCommon + 1));
    if (goesBack) say(word("moves_taken_back"));
    if (run.isWon() || (pace === "one move" && !goesBack)) return;

    this.#playing = clicksKey(run.clicksSoFar());
    const ms = readingMs(run.sentence()?.words ?? "") / run.speed;
    this.#timer = setTimeout(() => this.#isPlaying() && this.#show(pace), ms);
  }

  /** Says how many moves are needed, and which lines are struck out for that. */
  #sayLeast() {
    const n = this.#known()?.solution?.length;
    if (!n) return "";
    const labels = this.#linesAmong(this.#run.without).join(", ");
    if (labels) return fill(word("possible_without"), { n, labels });
    return fill(word("possible_in"), { n });
  }

  /**
   * Says that the dare cannot be won, and offers the lines without which it might be.
   * @type {(known: Dare) => Node[]}
   */
  #sayInVain({ nStates, isComplete }) {
    const tried = counted(word(isComplete ? "tried_all" : "tried_some"), nStates, {
      states: nStates.toLocaleString(document.documentElement.lang),
    });
    const labels = this.#run.isWhole() ? this.#scene.switches.map(({ label }) => label) : [];
    const others = this.#linesAmong(labels).flatMap((it) => [new Text(" "), this.#leaveOut(it)]);
    const never = find("template", this.#element).content.cloneNode(true);
    return [never, new Text(" "), make("small", {}, tried), ...others];
  }

  /** A button that starts the game again without one more line. @param {string} label */
  #leaveOut(label) {
    const button = make("button", { class: "out" }, fill(word("leave_out"), { label }));
    button.onclick = () => {
      this.#run.reset();
      this.#run.strike([...this.#scene.lacks, label]);
    };
    return button;
  }

  /**
   * The labels that stand for lines and not for numbers, without those that the scene lacks anyway.
   * @param {string[]} labels
   */
  #linesAmong(labels) {
    return labels.filter((label) => !isOfNumbers(label) && !this.#scene.lacks.includes(label));
  }
}
