/**
 * Connects the two buttons that turn slides with the run, which they step through first.
 *
 * @import { Games } from "../games/games.js"
 * @import { PageState } from "../state.js"
 * @import { Run, Scene } from "../types.js"
 */
import { find } from "../../make.js";
import { markWaiting, markWay, SUMMARY, WITHIN } from "../../reader/go.js";
import { tellTalk } from "../../reader/talk.js";
import { word } from "../../words.js";
import { plainText, writtenSentence } from "../caption.js";
import { closeMenu } from "../menu.js";
import { findForward } from "../playback/forward.js";
import { narrateBeat } from "../playback/narrator.js";

export class ForwardButton {
  #scene;
  #run;
  #games;
  /** The author's words for going on to the story. @type {string | undefined} */
  #teaser = find("#teaser")?.content.textContent.trim();
  #isCover = !!find("body.cover");

  /** @param {Scene} scene @param {Run} run @param {Games} games */
  constructor(scene, run, games) {
    this.#scene = scene;
    this.#run = run;
    this.#games = games;
    // A stray click may have opened a menu, and a clicker has no other keys.
    WITHIN.prev = () => closeMenu() || run.navigation.back();
    WITHIN.next = () => this.#press();
  }

  /** @param {PageState} state */
  draw(state) {
    const { isUnsolved } = state.game;
    const label = this.#label();
    this.#tellPresenter(isUnsolved ? word("show_me") : label);
    markWay("next", isUnsolved || !!label, label);
    markWaiting(isUnsolved || this.#waitsForReader(state));
    markWay("prev", state.hasBegun || !!this.#run.navigation.runBeforeStory());
  }

  /** Returns false if the slide has nothing more to show, and should be turned. */
  #press() {
    closeMenu();
    if (this.#isAboutToAskOrAnswer()) {
      this.#run.navigation.toBeat(this.#run.beat());
      return true;
    }
    const forward = this.#forward();
    forward?.go();
    return !!forward || this.#games.next();
  }

  #forward() {
    // A run on a cover has no sentences, so it must not hold up the talk.
    if (this.#run.isOwn() && this.#isCover) return undefined;
    const { isInHeadline, isAnswered } = this.#games.question();
    const hasMoreToSay = !!this.#teaser || (isInHeadline && !isAnswered);
    return findForward(this.#scene, this.#run, hasMoreToSay);
  }

  /** The words on the button. Undefined if the run has nothing more to show. */
  #label() {
    if (this.#isAboutToAskOrAnswer()) return word("continue_run");
    const forward = this.#forward();
    if (forward?.to === "end") return word("skip_to_end");
    if (forward?.to !== "story") return forward && word("continue_run");
    if (this.#run.navigation.beatsBeforeBranch() > 1) return word("resume_story");
    return this.#teaser || word("play_story");
  }

  /**
   * Whether the step that plays ends with the slide's question or its answer. A quick reader must
   * skip neither, so the button then only completes the step.
   */
  #isAboutToAskOrAnswer() {
    const run = this.#run;
    return run.isMoving && !!run.told() && this.#games.question().isInHeadline
      && [this.#scene.ask, run.steps.length].includes(run.beat());
  }

  /**
   * Whether the slide has asked for a click or an answer, and has yet to get it.
   * @param {PageState} state
   */
  #waitsForReader({ line, hasInstructions }) {
    const run = this.#run;
    if (run.isMoving || run.isFinished()) return false;
    const { offered, hasGuess } = this.#games.question();
    if (offered.length) return !hasGuess;
    if (this.#scene.homework) return true;
    return line.asks.awaitsClick && (run.isOwn() || hasInstructions);
  }

  /**
   * Tells the presenter's window the position in the story, and the sentence that Next leads to.
   * @param {string} [label] what it shows if there is no further step
   */
  #tellPresenter(label) {
    const run = this.#run;
    const step = run.navigation.upcoming();
    const story = run.story();
    let next = step?.beat ? writtenSentence(step.beat)?.textContent : step?.sentences[0].words;
    if (step?.beat && story && !run.isWhole()) {
      // The speaker must not read out a sentence that the audience will not get.
      const sentence = run.told() && plainText(narrateBeat(this.#scene, run, story, step.beat));
      next = sentence || word("example_changed");
    }
    if (!step) next = label ?? SUMMARY.label();
    const beat = run.steps.slice(0, run.position()).filter((it) => it.beat).length;
    tellTalk({ do: "told", beat, next });
  }
}
