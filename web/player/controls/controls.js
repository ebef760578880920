/**
 * Starts and draws all that the reader drives a run with: the picture, keys, buttons and scrubber.
 *
 * @import { Games } from "../games/games.js"
 * @import { Panels } from "../panels/panels.js"
 * @import { Step } from "../playback/steps.js"
 * @import { Context } from "../player.js"
 * @import { PageState } from "../state.js"
 * @import { Run } from "../types.js"
 */
import { find } from "../../shared/make.js";
import { word } from "../../shared/words.js";
import { plainText, writtenSentence } from "../caption.js";
import { startCommands } from "../../slide/commands.js";
import { PictureInput } from "../input.js";
import { closeMenu } from "../menu.js";
import { ForwardButton } from "../../slide/controls/forward_button.js";
import { pauseOffScreen } from "../../slide/controls/off_screen.js";
import { RunButtons } from "../../slide/controls/run_buttons.js";
import { scrubberOf } from "../../slide/controls/scrubber.js";

export class Controls {
  #context;
  #drawScrubber;
  #runButtons;
  #forwardButton;
  /** Draws the buttons that the author of the scene has added, if there are any. */
  #drawSceneButtons;

  /** @param {Context} context @param {Games} games @param {Panels} panels */
  constructor(context, games, panels) {
    const { scene, run, links, parts } = context;
    this.#context = context;
    this.#drawScrubber = scrubberOf(run);
    this.#runButtons = new RunButtons(run);
    this.#forwardButton = new ForwardButton(run, {
      askedAt: scene.ask ?? 0,
      question: () => games.question(),
      sentenceOf: (step) => sentenceOfStep(run, /** @type {Step} */ (step)),
      closeMenu,
      showSolution: () => games.next(),
    });
    this.#drawSceneButtons = parts.startButtons?.(scene, run);

    new PictureInput(scene, run, (actor) => games.explainIdle(actor)).listenOn(find("main"));
    const { canReset } = this.#runButtons;
    startCommands(run, links, { canReset, isRuleOpen: () => panels.isRuleOpen() });
    pauseOffScreen(run);
  }

  /** The element with the buttons that appear beside the sentence. */
  belowSentence() {
    return this.#runButtons.offers;
  }

  /** @param {PageState} state */
  drawStep({ game, hasBegun, hasInstructions, line }) {
    const { scene, run } = this.#context;
    const isHomework = !!scene.homework;

    this.#drawScrubber();
    const isLost = game.remarks.length > 0;
    this.#runButtons.draw({ isLost, offersLink: isHomework || run.isWon() });
    this.#forwardButton.draw({
      hasBegun,
      awaitsClick: () => isHomework || (line.asks.awaitsClick && (run.isOwn() || hasInstructions)),
      isUnsolved: game.isUnsolved,
    });
    this.#drawSceneButtons?.();
  }
}

/** @type {(run: Run, step: Step) => string | undefined} */
function sentenceOfStep(run, { beat, sentences }) {
  if (!beat) return sentences[0].words;

  const story = run.story();
  if (!story || run.isWhole()) return writtenSentence(beat)?.textContent;
  // The speaker must not read out a sentence that the audience will not get.
  const sentence = run.told() && plainText(run.narrateBeat(story, beat));
  return sentence || word("example_changed");
}
