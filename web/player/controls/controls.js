/**
 * Starts and draws all that the reader drives a run with: the picture, keys, buttons and scrubber.
 *
 * @import { Games } from "../games/games.js"
 * @import { Panels } from "../panels/panels.js"
 * @import { Context } from "../player.js"
 * @import { PageState } from "../state.js"
 */
import { find } from "../../make.js";
import { startCommands } from "../commands.js";
import { hintOf } from "../hint.js";
import { PictureInput } from "../input.js";
import { ForwardButton } from "./forward_button.js";
import { pauseOffScreen } from "./off_screen.js";
import { RunButtons } from "./run_buttons.js";
import { scrubberOf } from "./scrubber.js";

export class Controls {
  #drawHint = hintOf();
  #drawScrubber;
  #runButtons;
  #forwardButton;
  /** Draws the buttons that the author of the scene has added, if there are any. */
  #drawSceneButtons;

  /** @param {Context} context @param {Games} games @param {Panels} panels */
  constructor({ scene, run, parts }, games, panels) {
    this.#drawScrubber = scrubberOf(run);
    this.#runButtons = new RunButtons(scene, run);
    this.#forwardButton = new ForwardButton(scene, run, games);
    this.#drawSceneButtons = parts.startButtons?.(scene, run);

    new PictureInput(scene, run, (actor) => games.explainIdle(actor)).listenOn(find("main"));
    const { canReset } = this.#runButtons;
    startCommands(scene, run, { canReset, isRuleOpen: () => panels.isRuleOpen() });
    pauseOffScreen(run);
  }

  /** The element with the buttons that appear beside the sentence. */
  besideSentence() {
    return this.#runButtons.offers;
  }

  /** @param {PageState} state */
  drawStep(state) {
    this.#drawScrubber();
    this.#runButtons.draw(state);
    this.#drawHint(state.hasBegun);
    this.#forwardButton.draw(state);
    this.#drawSceneButtons?.();
  }
}
