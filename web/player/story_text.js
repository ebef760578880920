/**
 * Turns the state of the page into the text below the picture: the caption, what the narrator says,
 * or a remark about a dare. ../slide/narration.js puts it into its box.
 *
 * @import { Line } from "./source/narrator.js"
 * @import { Context } from "./player.js"
 * @import { PageState } from "./state.js"
 */
import { find, make } from "../shared/make.js";
import { word } from "../shared/words.js";
import { plainText, renderLine, writtenSentence } from "./caption.js";
import { Narration } from "../slide/narration.js";
import { isGame } from "./simulation/offers.js";

/** What the style sheets call each outcome. */
const OUTCOME_SIGNS = { broken: "✕", reached: "●", won: "✓" };

export class StoryText {
  #scene;
  #run;
  #narration;
  #status = find("[role=status]");
  /** The headline and the protocol's own sentences stay, although a change may make them false. */
  #warning = make("p", { class: "altered" }, word("example_changed"));
  /** The line above the headline has room to spare for that, and the picture has none. */
  #beforeWarning = find("header > p") ?? this.#status;

  /**
   * @param {Context} context
   * @param {HTMLElement} buttons those that appear below the sentence
   */
  constructor({ scene, run }, buttons) {
    this.#scene = scene;
    this.#run = run;
    this.#narration = new Narration(buttons);
  }

  givesInstructions() {
    return this.#narration.givesInstructions;
  }

  /** @type {(state: PageState, picture: { hasBlame: boolean }) => void} */
  drawStep({ line, knower, game }, { hasBlame }) {
    const run = this.#run;
    const narration = this.#narration;
    const { dataset } = this.#status;
    const story = run.told();
    const won = line.outcome === "won";
    narration.classify({ told: !!story, ended: run.isFinished(), known: !!knower, won });
    if (run.isWhole()) this.#warning.remove();
    else this.#beforeWarning.after(this.#warning);

    dataset.end = line.outcome ? OUTCOME_SIGNS[line.outcome] : "";
    if (game.remarks.length) narration.tell(game.remarks);
    else if (line.kind === "opening") narration.showCaption();
    else if (this.#isSilent(line)) narration.announce(plainText(line), line.note);
    else {
      const nodes = renderLine(this.#scene, line, run.shownMoment().world);
      narration.tell(nodes, line.asks.followsCaption);
    }

    // The sentence that broke a claim stays above the later ones, while the picture has its marks.
    const mayHaveCause = hasBlame && story?.isAuthored && run.isWhole();
    const cause = mayHaveCause && writtenSentence(run.beat())?.getAttribute("data-cause");
    if (cause) dataset.cause = cause;
    else delete dataset.cause;
  }

  /**
   * Without stories, the author's caption explains the run. It cannot know how the run ends.
   * @param {Line} line
   */
  #isSilent({ kind }) {
    return this.#narration.isWithoutStories && !isGame(this.#scene) && this.#run.isOwn()
      && !["ending", "verdict", "view"].includes(kind);
  }
}
