/**
 * The buttons of a run: those below the picture, and those that appear once the reader has a run of
 * their own.
 *
 * @import { Run, Scene } from "./types.js"
 */
import { find, findAll, make } from "../make.js";
import { DO } from "../reader/actions.js";
import { fill, word } from "../words.js";

/** Matches if the row of controls has room for more buttons. */
const isRoomy = matchMedia("(min-width: 70rem) and (min-height: 30.01rem)");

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
  const story = makeButton("story", word("play_story"), () => run.tell());
  const resume = makeButton("resume", word("your_run"), () => run.turn(run.branches.length - 1));
  const language = find(".controls").lang;
  const offers = make("div", { class: "offers", lang: language }, retry, explain, story, resume);

  // The link to the next lesson needs the same room, and a deck's own template may have none.
  const gap = !find(".onward") && find(".controls .gap");
  const place = () => (isRoomy.matches && gap ? gap.after(offers) : aside.append(offers));
  isRoomy.addEventListener("change", place);
  place();

  return (isLost) => {
    const isOwn = run.isOwn();
    // What has played by itself is worth explaining, even if another click could follow.
    const hasPlayed = scene.drive === "auto" && run.isOver() && !run.steps.at(-2)?.beat &&
      run.steps.length > 1;
    const isFinished = isOwn && (run.hasEnded() || isLost || hasPlayed);
    retry.hidden = !isFinished || !!control("reset")?.disabled || !!scene.homework;
    explain.hidden = !isFinished;
    story.hidden = !isOwn || !scene.stories[0];
    const earlier = run.branches.at(-1);
    resume.hidden = !earlier || (isOwn && !earlier.isReplaced);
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
