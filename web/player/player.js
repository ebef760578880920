/**
 * Starts the player of a slide, and keeps the page in step with its run.
 *
 * A slide arrives as a finished page, with a still picture and with its scene as JSON: a protocol,
 * the actors that run it, and usually a story. The reader can then change the run in many ways,
 * with clicks, keys, links or the other window of a talk, and many things on the page show it. To
 * keep these from disagreeing, data flows in one direction:
 *
 *     input → Run → PageState → picture, games, controls, story text, panels
 *              ↕
 *            Source
 *
 * The source is the boundary between the protocol and the page. Behind it, source/ and simulation/
 * run rules, try clicks and compose sentences. In front of it, playback/ keeps the reader's place,
 * and the rest draws what the events carry. ../eslint.config.js lists the few exceptions.
 *
 * For example, when the reader clicks a client in the picture:
 *
 * 1. input.js calls `run.click({ what: "act", actor: 0 })`.
 * 2. If the story's next step is that click, playback/run.js plays it. Otherwise it adds the click
 *    to the run, and the source computes what follows. The run then reports the change.
 * 3. `Page.draw` derives a state, which includes the sentence "Client asks.", and each part of the
 *    page draws itself from that.
 * 4. ../slide/clock.js lets time pass, and draws each frame until the run comes to rest.
 *
 * Drawing never changes the clicks or the time. What the parts know, they keep in values: classes
 * and attributes are written for the style sheets and for screen readers.
 *
 * Read on in playback/run.js for what a run is, and in state.js for what the page is drawn from.
 * ../slide/page_run.js describes what this player has in common with the one for baked slides.
 * Features that few slides need are bundled separately, and arrive here as `parts`; see parts.js.
 *
 * @import { RunLinks } from "../slide/page_run.js"
 * @import { PageState } from "./state.js"
 * @import { Parts, Scene } from "./types.js"
 *
 * @typedef {object} Context what each part of the page is started with
 * @property {Scene} scene
 * @property {Run} run
 * @property {RunLinks} links
 * @property {Parts} parts
 * @property {() => void} redraw to be called after a change that the run knows nothing of
 */
import { find } from "../shared/make.js";
import { pressKept } from "../reader/keys.js";
import { start } from "../reader/start.js";
import { startSummary } from "../reader/summary.js";
import { startTabs } from "../reader/tabs.js";
import { isReadInOneFile } from "../reader/talk.js";
import { addressKeeper } from "../slide/address.js";
import { clockOf } from "../slide/clock.js";
import { Controls } from "./controls/controls.js";
import { Games } from "./games/games.js";
import { followLinks, share } from "../slide/links.js";
import { Panels } from "./panels/panels.js";
import { Picture } from "./picture.js";
import { Run } from "./playback/run.js";
import { linksOf } from "./run_links.js";
import { prepare } from "./simulation/scene.js";
import { simulatedSource } from "./source/simulated.js";
import { deriveState } from "./state.js";
import { StoryText } from "./story_text.js";

/** Starts the page, once it has loaded and every part has registered. @param {Parts} parts */
export function startPage(parts) {
  addEventListener("DOMContentLoaded", () => {
    start();
    startPlayer(parts);
    // Keys that were pressed while the page was loading can take effect now.
    pressKept();
  });
}

/** @param {Parts} parts */
function startPlayer(parts) {
  const scene = prepare(JSON.parse(find("#scene").textContent));
  // The window of a single file would open the last run that it has heard of, in place of the
  // student's saved moves. Outside a talk, it has no other use for it.
  const isShared = !scene.homework || !isReadInOneFile();
  const redraw = () => page.draw();
  const run = new Run(simulatedSource(scene), ({ isNews }) => {
    redraw();
    updateAddress();
    wakeClock();
    if (isNews && isShared) share(run, links);
  });
  const links = linksOf(scene, run);
  const page = new Page({ scene, run, links, parts, redraw });
  const updateAddress = addressKeeper(() => page.homeworkAddress() || links.address());
  const wakeClock = clockOf(run, redraw);

  // These may draw or change the run at once, so everything above has to exist.
  startTabs(redraw, startSummary);
  followLinks(run, links, !scene.homework);
  redraw();
}

/** The parts of the page, and the order in which they are drawn. */
class Page {
  #context;
  #picture;
  #panels;
  #games;
  #controls;
  #text;
  /** The `stepKey` of the last state that was drawn in full. */
  #drawnStep = "";

  /** @param {Context} context */
  constructor(context) {
    this.#context = context;
    this.#picture = new Picture(context);
    this.#panels = new Panels(context);
    this.#games = new Games(context);
    this.#controls = new Controls(context, this.#games, this.#panels);
    // The text keeps a copy of the caption, so it comes after homework, which rewrites that.
    this.#text = new StoryText(context, this.#controls.belowSentence());
  }

  /** Draws the page at the reader's place in the run. */
  draw() {
    const state = this.#currentState();

    // The picture measures itself, so the panels have to take their room first.
    this.#panels.place();
    this.#picture.drawFrame(state);
    this.#panels.drawFrame(state);
    this.#games.drawFrame();

    // Most frames only move messages, and drawing the rest would force a new layout of the page.
    if (state.stepKey === this.#drawnStep) this.#panels.drawRule(state);
    else this.#drawStep(state);
  }

  /** A link to hand in, which takes the place of an ordinary link to the run, or else "". */
  homeworkAddress() {
    return this.#games.address();
  }

  #currentState() {
    const view = this.#picture.view();
    return deriveState(this.#context.run, {
      ...view,
      ...this.#panels.focus(view.knower),
      game: this.#games.judge(),
      hasInstructions: this.#text.givesInstructions(),
    });
  }

  /** Draws all that stays the same until the next event or sentence. @param {PageState} state */
  #drawStep(state) {
    this.#drawnStep = state.stepKey;

    // The forward button depends on whether the slide's question is answered, so games come first.
    this.#games.drawStep(state);
    this.#controls.drawStep(state);
    this.#picture.drawStep(state);
    this.#text.drawStep(state, { hasBlame: this.#picture.hasBlame() });
    this.#panels.drawStep(state);

    // The rest measures the page, so it comes after everything that takes room.
    this.#panels.drawRule(state);
    this.#picture.scrollToStep(state);
  }
}
