/**
 * The question of a slide, and the answers from which readers choose before or during the story.
 * At its end, the headline takes the place of the question, and the right answer is marked.
 *
 * @import { Run, Scene, Story } from "../types.js"
 * @import { Question } from "./games.js"
 */
import { find, findAll, make } from "../../make.js";
import { word } from "../../words.js";
import { markWaiting } from "../../reader/go.js";
import { recordAnswer } from "../../reader/progress.js";
import { say } from "../../reader/say.js";
import { guesses, keepGuess } from "../../reader/score.js";
import { HEAR, hereName, hereNumber, tellTalk } from "../../reader/talk.js";
import { conclusionAt } from "../playback/conclusion.js";
import { raw } from "../simulation/evaluate.js";
import { endOf, telling } from "../simulation/story_timing.js";
import { playRun } from "../simulation/timeline.js";

/**
 * Whether the reader's run has the same result as the story, so that it answers the question.
 * @type {(scene: Scene, run: Run, story: Story) => boolean}
 */
function endsLikeStory(scene, run, story) {
  const told = playRun(scene, 0, telling(scene), endOf(story, Infinity));
  const { verdict } = run.played;
  if (told.verdict || verdict) {
    return !!told.verdict && !!verdict && told.verdict.claim === verdict.claim;
  }

  const [one, other] = [told.at(Infinity), run.played.at(run.now)].map((moment) => {
    const conclusion = conclusionAt(scene, moment);
    const values = moment.world.actors.map(({ registers }) => registers.map(raw));
    return conclusion?.isFinal ? conclusion.index : JSON.stringify(values);
  });
  return one === other;
}

const isSpeaker = () => window.name === "synod-talk-presenter";

/** Whether an audience sees the slide. */
const isForClass = () => isSpeaker() || !!find(":root:is([data-talk], [data-full])");

export class Guess {
  #scene;
  #run;
  /** The headline, if it begins as a question. */
  #heading = find("h1.asks");
  #group = find(".guess");
  /** @type {{ button: HTMLElement, isRight: boolean, mark?: "right" | "wrong" | "" }[]} */
  #answers =
    findAll(".guess button").map((button) => ({ button, isRight: button.matches("[data-right]") }));
  #section = find("header .section")?.textContent;
  #isDare = !!find(".dare");
  #hasTeaser = !!find("#teaser");
  #slide = `${hereNumber()}`;
  /** The beat at whose end the question is asked. */
  #askedAt;
  /** The number of the reader's answer, from 1. It is 0 without one. */
  #chosen;
  #hidesAnswers = false;
  /** Whether the headline has taken the place of the question. */
  #isAnswered = false;

  /** @param {Scene} scene @param {Run} run */
  constructor(scene, run) {
    this.#scene = scene;
    this.#run = run;
    this.#askedAt = scene.ask ?? 0;
    const [chosen] = guesses()[this.#slide] || [0];
    this.#chosen = chosen;

    const heading = this.#heading;
    if (heading) this.#group?.setAttribute("data-question", heading.children[0].textContent);
    // Until the story has reached its question, the headline is the name of the section.
    if (this.#askedAt && this.#section) {
      heading?.append(make("span", { class: "topic" }, this.#section));
    }

    this.#answers.forEach(({ button, isRight }, index) => {
      // Only the speaker sees the right answer before the end.
      button.classList.toggle("known", isSpeaker() && isRight);
      button.addEventListener("click", () => this.#press(index + 1));
    });
    HEAR.guess = (number) => this.#answers.length && number >= 0 && this.#choose(Number(number));
  }

  /** @returns {Question} */
  question() {
    return {
      isInHeadline: !!this.#heading,
      isAnswered: this.#isAnswered,
      hasGuess: !!this.#answers[this.#chosen - 1],
      offered: this.#hidesAnswers ? [] : this.#answers,
    };
  }

  /** Updates the answers and the headline. `isInVain` is the status of the slide's dare. */
  draw({ isInVain = false } = {}) {
    const run = this.#run;
    const askedAt = this.#askedAt;
    const hasEnded = this.#isDare ? isInVain || !!run.verdict() : this.#knowsEndOfStory();

    // While a run plays, the answers would only distract from it.
    const beat = run.beat() - Number(run.isMoving && run.beat() === askedAt);
    // A run that branches off before the question may never get to the situation that it describes.
    const isEarly = (run.isOwn() ? run.navigation.beatsBeforeBranch() : beat) < askedAt;
    const isRunning = run.isOwn() ? isEarly || !run.hasEnded() : beat !== askedAt;
    // The headline answers a reader who has not guessed. A class has voted by hand.
    const isSkipped = !this.#chosen && !!this.#heading && !isForClass();
    this.#hidesAnswers = hasEnded ? isSkipped : isRunning;
    // With other lines or numbers, the headline may be false.
    this.#isAnswered = hasEnded && run.isWhole();

    this.#heading?.classList.toggle("early", !!this.#section && isEarly && !hasEnded);
    this.#heading?.classList.toggle("answered", this.#isAnswered);
    this.#group?.classList.toggle("waiting", this.#hidesAnswers);
    this.#drawAnswers();
  }

  #drawAnswers() {
    this.#answers.forEach((answer, index) => {
      const { button, isRight } = answer;
      const isChosen = index + 1 === this.#chosen;
      button.ariaPressed = `${isChosen}`;

      const isMarked = this.#showsRightAnswer() && (isRight || isChosen);
      const mark = !isMarked ? "" : isRight ? "right" : "wrong";
      if (mark === answer.mark) return;
      button.dataset.mark = answer.mark = mark;
      // This is for those who do not see the sign.
      find("small", button).textContent = mark && word(isRight ? "right_answer" : "wrong_guess");
    });
  }

  #showsRightAnswer() {
    return this.#isAnswered && !this.#hidesAnswers && this.#answers.some(({ isRight }) => isRight);
  }

  /** A reader who leaves the story after its end still knows how it ends. */
  #knowsEndOfStory() {
    const run = this.#run;
    const [story] = this.#scene.stories;
    if (!story) return false;
    if (!run.isOwn()) return run.beat() === run.steps.length && !run.isMoving;
    const hasHeardAll = run.steps.some(({ beat }) => beat === story.beats.length);
    // With a teaser, it takes the story to justify the headline.
    const isEnough = run.isStorySeen || !this.#hasTeaser;
    return hasHeardAll || (isEnough && run.hasEnded() && endsLikeStory(this.#scene, run, story));
  }

  /** Chooses an answer, or takes it back. @param {number} number */
  #press(number) {
    this.#choose(number === this.#chosen ? 0 : number);
    tellTalk({ guess: this.#chosen });
    say(this.#chosen && !isForClass() && !this.#showsRightAnswer() ? word("guess_noted") : "");
  }

  /** @param {number} number */
  #choose(number) {
    this.#chosen = number;
    const isRight = !!this.#answers[number - 1]?.isRight;
    keepGuess(this.#slide, number, isRight);
    // Picking the answer that is already marked as right is not a guess.
    if (number && !this.#showsRightAnswer()) recordAnswer(hereName(), isRight);
    this.draw();
    if (number) markWaiting(false);
  }
}
