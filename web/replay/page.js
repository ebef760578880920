/**
 * Draws the page of a baked slide at the reader's place in the run.
 *
 * @import { RunLinks } from "../slide/page_run.js"
 * @import { DecodedFilm } from "./film.js"
 * @import { Parts } from "./parts.js"
 * @import { Run } from "./run.js"
 */
import { find, findAll } from "../shared/make.js";
import { startCommands } from "../slide/commands.js";
import { ForwardButton } from "../slide/controls/forward_button.js";
import { pauseOffScreen } from "../slide/controls/off_screen.js";
import { RunButtons } from "../slide/controls/run_buttons.js";
import { scrubberOf } from "../slide/controls/scrubber.js";
import { followerOf } from "../slide/follow.js";
import { NO_QUESTION } from "../slide/question.js";
import { Narration } from "../slide/narration.js";
import { markListing } from "../slide/panels/event_marks.js";
import { showsRule } from "../reader/tabs.js";
import { exploreOf } from "./explore.js";
import { shotAt } from "./film.js";
import { listenToPicture } from "./input.js";
import { Picture } from "./picture.js";
import { drawText, sentenceOf } from "./text.js";

export class Page {
  #run;
  #picture;
  #rule;
  #guess;
  #runButtons;
  #forwardButton;
  #narration;
  #drawCover;
  #drawScrubber;
  #drawExplore;
  #follow = followerOf((id) => this.#picture.figures[id]);

  /** @param {DecodedFilm} film @param {Run} run @param {RunLinks} links @param {Parts} parts */
  constructor(film, run, links, { painters, startCover, startGuess, RuleView }) {
    this.#run = run;
    this.#picture = new Picture(film, run, painters, () => this.#drawPicture());
    this.#rule = RuleView && new RuleView(film, run, () => this.draw());
    this.#guess = startGuess?.(film, run);
    this.#drawCover = startCover?.(film, run);
    this.#drawScrubber = scrubberOf(run);
    this.#drawExplore = exploreOf(film, run);

    const question = () => this.#guess?.question() ?? NO_QUESTION;
    this.#runButtons = new RunButtons(run);
    this.#forwardButton = new ForwardButton(run, {
      askedAt: film.ask,
      question,
      sentenceOf: ({ start, beat }) =>
        sentenceOf(beat ? undefined : shotAt(run.baked, start).line, beat)?.textContent,
    });
    this.#narration = new Narration(this.#runButtons.offers);

    listenToPicture(film, run, this.#picture.figures);
    startCommands(run, links, {
      canReset: this.#runButtons.canReset,
      isRuleOpen: () => this.#isRuleOpen(),
    });
    pauseOffScreen(run);
  }

  /** Draws everything. */
  draw() {
    const run = this.#run;
    const { view } = run.shot();
    const { events, rule } = run.line();
    const isRuleOpen = this.#isRuleOpen();
    find("main").dataset.beat = run.beat();

    // The picture measures itself, so the rule has to take its room first.
    this.#rule?.panel.place(isRuleOpen, !run.isOwn() && run.canPlay());
    this.#drawCover?.();
    this.#drawPicture();
    this.#drawControls();
    drawText(this.#narration, run);
    markListing(rule.listed);
    drawVerdicts(view);
    this.#drawExplore();

    // The rest measures the page.
    this.#rule?.draw(this.#picture.figures);
    this.#follow({ events, look: run.beat() ? view.focus.look : [], isRuleOpen });
  }

  /** Draws only what changes within a shot. */
  drawMotion() {
    this.#picture.drawMotion();
    this.#drawExplore();
  }

  #isRuleOpen() {
    return !!this.#rule && showsRule();
  }

  #drawPicture() {
    this.#picture.drawShot(this.#isRuleOpen() ? this.#run.line().rule.actors[0] : undefined);
    this.#picture.drawMotion();
  }

  #drawControls() {
    const run = this.#run;
    const hasBegun = run.position() > 0;

    // The forward button depends on whether the slide's question is answered, so that comes first.
    this.#guess?.draw();
    this.#drawScrubber();
    this.#runButtons.draw();
    this.#forwardButton.draw({ hasBegun, awaitsClick: () => this.#awaitsClick() });
  }

  /** Whether nothing goes on until the reader clicks an actor, and the slide has asked for that. */
  #awaitsClick() {
    const run = this.#run;
    const { ready, optional } = run.shot().view.signs;
    if (ready.length === optional.length || run.navigation.runBeforeStory()) return false;

    const followsCaption = !run.beat() || !!run.line().followsCaption;
    return run.isOwn() || (this.#narration.givesInstructions && followsCaption);
  }
}

/** @param {import("../shared/api.js").FilmView} view */
function drawVerdicts({ judged, reveal }) {
  findAll(".judged").forEach((element, nth) => {
    [element.dataset.holds, element.textContent] = judged[nth];
  });
  if (reveal) find("[data-do=phase]").textContent = reveal;
}
