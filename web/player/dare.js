/**
 * Dares the reader, who decides which message arrives next, to do something: counts the moves, and
 * shows how it is done.
 *
 * @import { Click, Dare, Run, Scene } from "./types.js"
 */
import { DO } from "../reader/actions.js";
import { counted, fill, word } from "../words.js";
import { find, findAll, make } from "../make.js";
import { forgetHeight, say } from "../reader/say.js";
import { isOfNumbers, oneChanged } from "./simulation/strike.js";

/** The time between two moves that the page shows, in milliseconds. */
const MOVE_MS = 1000;
/** After this many moves in vain, the page says that it cannot be done. */
const PATIENCE = 12;

/** Whether two moves are the same. @type {(one: Click, other: Click) => boolean} */
const isSame = ([, ...one], [, ...other]) => `${one}` === `${other}`;

/**
 * What is known about the protocol as it is now: as the slide opened, or with one line changed.
 * @type {(scene: Scene, run: Run) => Dare | null | undefined}
 */
function knownOf(scene, run) {
  return run.isWhole() ? scene.dare : oneChanged(scene, run.without)?.[4];
}

/**
 * The labels that stand for lines and not for numbers, without those that the scene lacks anyway.
 * @type {(labels: string[], lacks: string[]) => string[]}
 */
const linesAmong = (labels, lacks) =>
  labels.filter((label) => !isOfNumbers(label) && !lacks.includes(label));

/**
 * Says how many moves are needed, and which lines are struck out for that.
 * @type {(scene: Scene, run: Run, n: number | undefined) => string}
 */
function leastOf({ lacks }, run, n) {
  if (!n) return "";
  const labels = linesAmong(run.without, lacks).join(", ");
  if (labels) return fill(word("possible_without"), { n, labels });
  return fill(word("possible_in"), { n });
}

/**
 * A button that starts the game again without one more line of the protocol.
 * @type {(scene: Scene, run: Run, label: string) => HTMLButtonElement}
 */
function leaveOut(scene, run, label) {
  const button = make("button", { class: "out" }, fill(word("leave_out"), { label }));
  button.onclick = () => {
    run.reset();
    forgetHeight();
    run.strike([...scene.lacks, label]);
  };
  return button;
}

/**
 * Starts the game. The returned function updates the number of moves, and returns what the page
 * says if it cannot be done and the reader has tried for long enough.
 * @type {(scene: Scene, run: Run, draw: () => void) => () => Node[]}
 */
export function dareOf(scene, run, draw) {
  const place = find(".dare");
  if (!place) return () => [];
  const [count, share] = findAll("p, button", place);
  const never = find("template", place);

  let hasGivenUp = false;
  let timer = 0;

  const isDone = () => !!run.played.verdict && run.now >= run.played.verdict.at;
  const made = () => run.clicks.filter(([at]) => at <= run.now);

  /**
   * Makes the next move of a shortest run, beginning where the reader left it, and perhaps more.
   * @param {boolean} goesOn
   */
  const show = (goesOn) => {
    clearTimeout(timer);

    const known = knownOf(scene, run);
    // Several lines have changed, and no build searches all combinations.
    if (!known) return say(word("not_searched"));
    const [way] = known;
    if (!way) {
      hasGivenUp = true;
      return draw();
    }

    const moves = made();
    let common = 0;
    while (moves[common] && way[common] && isSame(moves[common], way[common])) common += 1;

    const isBack = common < moves.length;
    if (!isBack && common === way.length) return undefined;
    run.replay(way.slice(0, isBack ? common : common + 1));
    if ((goesOn || isBack) && !isDone()) timer = setTimeout(() => show(goesOn), MOVE_MS);
    return undefined;
  };

  DO.hint = () => show(false);
  DO.show = () => show(true);
  // A reader who makes a move of their own takes over.
  find("svg.stage")?.addEventListener("click", () => clearTimeout(timer), true);

  return () => {
    const moves = made().length;
    const [way, states, areAll] = knownOf(scene, run) || [];

    const done = isDone();
    const least = leastOf(scene, run, way?.length);
    count.replaceChildren(
      `${done ? "✓ " : ""}${counted(word("moves"), moves)} `, make("small", {}, least));

    place.classList.toggle("done", done);
    share.hidden = !done;
    if (!moves) hasGivenUp &&= !way;

    const isInVain = way === null && !done && (hasGivenUp || moves >= PATIENCE);
    if (!isInVain) return [];

    const tried = counted(word(areAll ? "tried_all" : "tried_some"), Number(states), {
      states: Number(states).toLocaleString(document.documentElement.lang),
    });

    const labels = run.isWhole() ? scene.switches.map(([label]) => label) : [];
    const present = linesAmong(labels, scene.lacks);
    const others = present.flatMap((label) => [new Text(" "), leaveOut(scene, run, label)]);
    return [never.content.cloneNode(true), new Text(" "), make("small", {}, tried), ...others];
  };
}
