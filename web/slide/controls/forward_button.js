/**
 * Connects the two buttons that turn slides with the run, which they step through first.
 *
 * @import { Question } from "../question.js"
 * @import { PageRun, PageStep } from "../page_run.js"
 *
 * @typedef {object} Guide what the buttons have to ask the player
 * @property {number} askedAt the beat that asks the slide's question, or 0
 * @property {() => Question} question
 * @property {(step: PageStep) => string | undefined} sentenceOf what a later step will say
 * @property {() => boolean} [closeMenu] returns whether one was open
 * @property {() => boolean} [showSolution] returns whether a game had more of that to show
 *
 * @typedef {object} Waiting what the slide waits for
 * @property {boolean} hasBegun whether the reader has left the opening
 * @property {() => boolean} awaitsClick whether it has asked for a click, and has yet to get it
 * @property {boolean} [isUnsolved] whether the reader has yet to see the answer of a game
 */
import { find } from "../../shared/make.js";
import { markWaiting, markWay, SUMMARY, WITHIN } from "../../reader/go.js";
import { tellTalk } from "../../reader/talk.js";
import { word } from "../../shared/words.js";
import { findForward } from "./forward.js";

/**
 * For how long after an ending a click is still meant for *Skip to the end*, in milliseconds. That
 * covers a double click, and the time that it takes to notice the new label.
 */
const LATE_CLICK_MS = 800;

export class ForwardButton {
  #run;
  #guide;
  /** The author's words for going on to the story. @type {string | undefined} */
  #teaser = find("#teaser")?.content.textContent.trim();
  /** Whether the story is a run that a search has found, which readers can easily miss. */
  #isFound = !!find("main[data-found]");
  #isCover = !!find("body.cover");
  /** In a deck that has turned stories off, only a click on the picture begins a run. */
  #mayBegin = !this.#isCover && !find(".under[data-keeps]");
  /** When the button has ceased to offer *Skip to the end*. While it does, that is `Infinity`. */
  #skipEndedAt = -Infinity;

  /** @param {PageRun} run @param {Guide} guide */
  constructor(run, guide) {
    this.#run = run;
    this.#guide = guide;

    // A stray click may have opened a menu, and a clicker has no other keys.
    WITHIN.prev = () => guide.closeMenu?.() || run.navigation.back();
    WITHIN.next = (click) => this.#isLateSkip(click) || this.#press();
  }

  /** @param {Waiting} waiting */
  draw({ hasBegun, awaitsClick, isUnsolved }) {
    const label = this.#label();
    const skips = label === word("skip_to_end");
    this.#skipEndedAt = skips ? Infinity : Math.min(this.#skipEndedAt, performance.now());

    this.#tellPresenter(isUnsolved ? word("show_me") : label);
    markWay("next", isUnsolved || !!label, label);
    markWaiting(isUnsolved || this.#waitsForReader(awaitsClick));
    markWay("prev", hasBegun || !!this.#run.navigation.runBeforeStory());
  }

  /**
   * Whether a pointer has aimed at *Skip to the end*, and the run has ended meanwhile. Its click
   * must not lead away from the result. Keys aim at no label, so they always lead on.
   * @param {MouseEvent} [click]
   */
  #isLateSkip(click) {
    return !!click?.detail && this.#run.hasEnded() &&
      performance.now() - this.#skipEndedAt < LATE_CLICK_MS;
  }

  /** Returns false if the slide has nothing more to show, and should be turned. */
  #press() {
    this.#guide.closeMenu?.();
    if (this.#isAboutToAskOrAnswer()) {
      this.#run.navigation.toBeat(this.#run.beat());
      return true;
    }

    const forward = this.#forward();
    forward?.go();
    return !!forward || !!this.#guide.showSolution?.();
  }

  #forward() {
    // A run on a cover has no sentences, so it must not hold up the talk.
    if (this.#run.isOwn() && this.#isCover) return undefined;

    const { isAsked, isAnswered } = this.#guide.question();
    // A reader who has broken a claim has found the bug without help.
    const hasMissedIt = this.#isFound && !this.#run.verdict?.();
    const hasMoreToSay = !!this.#teaser || hasMissedIt || (isAsked && !isAnswered);
    return findForward(this.#run, hasMoreToSay, this.#mayBegin);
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
   * Whether the step that plays asks the slide's question or answers it. A quick reader must
   * skip neither, so the button then only completes the step.
   */
  #isAboutToAskOrAnswer() {
    const run = this.#run;
    const answeredAt = this.#guide.question().isAsked && run.steps.length;
    return run.isMoving && run.beat() > 0 && [this.#guide.askedAt, answeredAt].includes(run.beat());
  }

  /**
   * Whether the slide has asked for a click or an answer, and has yet to get it.
   * @param {Waiting["awaitsClick"]} awaitsClick
   */
  #waitsForReader(awaitsClick) {
    if (this.#run.isMoving || this.#run.isFinished()) return false;

    const { offered, hasGuess } = this.#guide.question();
    return offered.length ? !hasGuess : awaitsClick();
  }

  /**
   * Tells the presenter's window the position in the story, and the sentence that Next leads to.
   * @param {string} [label] what it shows if there is no further step
   */
  #tellPresenter(label) {
    const run = this.#run;
    const step = run.navigation.upcoming();
    const next = step ? this.#guide.sentenceOf(step) : label ?? SUMMARY.label();
    const beat = run.steps.slice(0, run.position()).filter((it) => it.beat).length;
    tellTalk({ do: "told", beat, next });
  }
}
