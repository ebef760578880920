/**
 * Starts and draws all that stands beside the picture: the rule, the source with its switches, the
 * numbers, the list and the diagram of events, the table of values, and the verdicts and endings.
 *
 * @import { Context } from "../player.js"
 * @import { PageState } from "../state.js"
 * @import { Actor } from "../types.js"
 */
import { find } from "../../shared/make.js";
import { chosen, showsRule } from "../../reader/tabs.js";
import { listingOf } from "../listing.js";
import { show } from "../simulation/evaluate.js";
import { EventPanels } from "../steps.js";
import { drawJudges } from "./judges.js";
import { RuleView } from "./rule_view.js";

export class Panels {
  #context;
  #rule;
  #events;
  #drawListing;
  #drawValues;
  #drawSwitches;
  #drawNumbers;

  /** @param {Context} context */
  constructor(context) {
    const { scene, run, parts, redraw } = context;
    this.#context = context;
    // A scripted scene has no rules.
    this.#rule = find("#rules") ? new RuleView(scene, run, redraw) : undefined;
    this.#events = new EventPanels(scene, run, redraw);
    this.#drawListing = listingOf(scene);
    this.#drawValues = parts.valuesOf?.(scene);
    // Some of the switches are in the rule view, so that has to exist.
    this.#drawSwitches = parts.switchesOf?.(scene, run);
    this.#drawNumbers = parts.numbersOf?.(scene, run);
  }

  isRuleOpen() {
    return !!this.#rule?.isOpen();
  }

  /** What is open, and what the picture should point out for it. @param {Actor} [knower] */
  focus(knower) {
    return {
      tab: showsRule() ? "rule" : chosen(),
      isRuleOpen: this.isRuleOpen(),
      reason: this.#rule?.reason(knower),
      subject: this.#rule?.event(knower),
    };
  }

  /** Takes room for the rule view, or gives it back to the picture. */
  place() {
    this.#rule?.place();
  }

  /** @param {PageState} state */
  drawFrame({ moment, knower, stopReason }) {
    this.#drawValues?.(moment, knower);
    this.#events.draw(stopReason);
  }

  /** @param {PageState} state */
  drawStep({ line, moment, knower, hasBegun }) {
    const { scene, run, parts } = this.#context;
    const event = run.verdict()?.event ?? line.event ?? run.latestEvent(knower);
    this.#drawListing(event, run.without);
    this.#drawSwitches?.();
    this.#drawNumbers?.();

    drawJudges(moment, run.played.isBrokenAt(run.now));
    if (hasBegun && run.isOver() && !run.canGoOn()) {
      parts.markEnding?.(scene, moment.world, run.played.verdict?.sign ?? "");
    }
    // This is the value that readers were asked to guess.
    if (scene.reveal) {
      const { actor, register } = scene.reveal;
      find("[data-do=phase]").textContent = show(moment.world.actors[actor].registers[register]);
    }
  }

  /** @param {PageState} state */
  drawRule({ knower }) {
    this.#rule?.draw(knower);
  }
}
