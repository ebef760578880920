/**
 * The buttons of a run: those in the bar and the menu, and those that appear beside the sentence
 * once the reader has a run of their own.
 *
 * @import { Run, Scene } from "./types.js"
 */
import { find, findAll, make } from "../make.js";
import { DO } from "../reader/actions.js";
import { fill, word } from "../words.js";

/** @param {string} name */
const control = (name) => find(`[data-do=${name}]`);

/** @type {(name: string, text: string, does: () => void) => HTMLButtonElement} */
function makeButton(name, text, does) {
  const button = make("button", { "data-offer": name }, text);
  button.onclick = () => {
    // The button goes, and the keyboard has to go on from somewhere.
    find("main").focus({ preventScroll: true });
    does();
  };
  return button;
}

/**
 * Returns a function that updates the buttons, given whether a game is lost.
 * @type {(scene: Scene, run: Run, aside: HTMLElement) => (isLost: boolean) => void}
 */
export function controlsOf(scene, run, aside) {
  const retry = makeButton("retry", word("retry"), () => DO.reset());
  const explain = makeButton("explain", word("explain_run"), () => run.explain());
  const resume = makeButton("resume", word("your_run"), () => run.turn(run.branches.length - 1));
  const language = find(".controls").lang;
  const offers = make("div", { class: "offers", lang: language }, retry, explain, resume);
  aside.append(offers);

  return (isLost) => {
    const isOwn = run.isOwn();
    // What has played by itself is worth explaining, even if another click could follow.
    const hasPlayed = scene.drive === "auto" && run.isOver() && !run.steps.at(-2)?.beat &&
      run.steps.length > 1;
    const isFinished = isOwn && (run.hasEnded() || isLost || hasPlayed);
    // A game that is won offers its link instead.
    retry.hidden = !isFinished || !!control("reset")?.disabled || !!scene.homework || run.isWon();
    explain.hidden = !isFinished;
    const earlier = run.branches.at(-1);
    // An ending offers at most two things. Earlier runs are also in the list of steps.
    const isWanted = isOwn ? earlier?.isReplaced && !isFinished : earlier && !earlier.leadsToBeat;
    resume.hidden = !isWanted;
    resume.textContent = isOwn ? word("previous_run") : word("your_run");
    offers.hidden = !find("button:not([hidden])", offers);

    const play = control("play");
    play.textContent = run.plays ? word("pause") : word("play");
    // There may be nothing to play before the first click.
    play.disabled = !isOwn && !run.story() && run.following() === undefined;
    play.dataset.plays = `${run.plays}`;

    control("speed").textContent = fill(word("speed"), { speed: run.speed });
    const hasClicked = isOwn && run.clicks.length > 0;
    for (const it of findAll("[data-do=undo], [data-do=seed]")) it.disabled = !hasClicked;

    find(".branches").replaceChildren(...run.branches.map((_, nth) => {
      const button = make("button", {}, fill(word("run"), { n: nth + 1 }));
      button.onclick = () => run.turn(nth);
      return button;
    }));
  };
}
