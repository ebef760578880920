/**
 * The question of a slide, and the answers from which readers choose before or during the story.
 * At its end, the headline takes the place of the question, and the right answer is marked.
 *
 * @import { Run, Scene, Story } from "./types.js"
 */
import { find, findAll, make } from "../make.js";
import { word } from "../words.js";
import { markWaiting } from "../reader/go.js";
import { recordAnswer } from "../reader/progress.js";
import { say } from "../reader/say.js";
import { guesses, keepGuess } from "../reader/score.js";
import { HEAR, hereName, hereNumber, tellTalk } from "../reader/talk.js";
import { conclusionAt } from "./playback/conclusion.js";
import { raw } from "./simulation/evaluate.js";
import { endOf, telling } from "./simulation/story_timing.js";
import { playRun } from "./simulation/timeline.js";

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

/**
 * Whether the question is answered. A reader who leaves the story after its end still knows how it
 * ends. What readers were dared to do ends when they have done it, or know that it cannot be done.
 * @type {(scene: Scene, run: Run, isInVain: boolean) => boolean}
 */
function hasEnded(scene, run, isInVain) {
  if (find(".dare")) return isInVain || !!run.verdict();

  const [story] = scene.stories;
  if (!story) return false;
  if (!run.isOwn()) return run.beat() === run.steps.length && !run.moves;
  const hasHeardAll = run.steps.some(({ beat }) => beat === story[2].length);
  // With a teaser, it takes the story to justify the headline.
  const isEnough = run.isStorySeen || !find("#teaser");
  return hasHeardAll || (isEnough && run.hasEnded() && endsLikeStory(scene, run, story));
}

/** Whether an audience sees the slide. */
const isForClass = () =>
  window.name === "synod-talk-presenter" || !!find(":root:is([data-talk], [data-full])");

/**
 * Writes an answer's sign, and what it means for those who do not see it.
 * @param {HTMLElement} answer
 * @param {string} mark `right`, `wrong` or nothing
 */
function mark(answer, mark) {
  if (answer.dataset.mark === mark) return;
  answer.dataset.mark = mark;
  const meaning = find("small", answer);
  meaning.textContent = mark && word(mark === "right" ? "right_answer" : "wrong_guess");
}

/**
 * Starts the answers of the page. The returned function updates them and the headline.
 * @type {(scene: Scene, run: Run) => (isInVain?: boolean) => void}
 */
export function guessOf(scene, run) {
  const heading = find("h1.asks");
  const answers = findAll(".guess button");

  if (heading) find(".guess")?.setAttribute("data-question", heading.children[0].textContent);

  // Until the story has reached its question, the headline is the name of the section.
  const [ask, section] = [scene.ask ?? 0, find("header .section")?.textContent];
  if (ask && section) heading?.append(make("span", { class: "topic" }, section));

  const slide = `${hereNumber()}`;
  let [chosen] = guesses()[slide] || [0];

  // Only the speaker sees the right answer before the end.
  const isSpeaker = window.name === "synod-talk-presenter";
  for (const answer of answers) {
    answer.classList.toggle("known", isSpeaker && answer.matches("[data-right]"));
  }

  /** @param {number} answer */
  const choose = (answer) => {
    chosen = answer;
    const isRight = !!answers[chosen - 1]?.matches("[data-right]");
    keepGuess(slide, chosen, isRight);
    // Picking the answer that is already marked as right is not a guess.
    if (chosen && !find("[data-mark=right]")) recordAnswer(hereName(), isRight);
    draw();
    if (chosen) markWaiting(false);
  };

  const draw = (isInVain = false) => {
    const ended = hasEnded(scene, run, isInVain);

    // While a run plays, the answers would only distract from it.
    const beat = run.beat() - Number(run.moves && run.beat() === ask);
    // A run that branches off before the question may never get to the situation that it describes.
    const isEarly = (run.isOwn() ? run.beatsBeforeBranch() : beat) < ask;
    const isRunning = run.isOwn() ? isEarly || !run.hasEnded() : beat !== ask;
    heading?.classList.toggle("early", !!section && isEarly && !ended);
    // The headline answers a reader who has not guessed. A class has voted by hand.
    const isSkipped = !chosen && !!heading && !isForClass();
    find(".guess")?.classList.toggle("waiting", ended ? isSkipped : isRunning);

    // With other lines or numbers, the headline may be false.
    heading?.classList.toggle("answered", ended && run.isWhole());

    answers.forEach((answer, nth) => {
      const isChosen = nth + 1 === chosen;
      answer.ariaPressed = `${isChosen}`;
      const isRight = answer.matches("[data-right]");
      const isKnown = ended && !isSkipped && run.isWhole() && !!find(".guess [data-right]");
      mark(answer, !isKnown ? "" : isRight ? "right" : isChosen ? "wrong" : "");
    });
  };

  answers.forEach((answer, nth) => {
    answer.addEventListener("click", () => {
      choose(nth + 1 === chosen ? 0 : nth + 1);
      tellTalk({ guess: chosen });
      say(chosen && !isForClass() && !find("[data-mark=right]") ? word("guess_noted") : "");
    });
  });

  HEAR.guess = (answer) => answers.length && answer >= 0 && choose(Number(answer));
  return draw;
}
