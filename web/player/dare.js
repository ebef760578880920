/**
 * Dares the reader, who decides which message arrives next, to do something: counts the moves, and
 * shows how it is done.
 *
 * @import { Click, Dare, Run, Scene } from "./types.js"
 */
import { DO } from "../reader/actions.js";
import { counted, fill, word } from "../words.js";
import { find, findAll, make } from "../make.js";
import { say } from "../reader/say.js";
import { HEAR, tellTalk } from "../reader/talk.js";
import { readingMs } from "./playback/pace.js";
import { isOfNumbers, oneChanged } from "./simulation/strike.js";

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
    run.strike([...scene.lacks, label]);
  };
  return button;
}

/** How many moves two runs begin with alike. @type {(one: Click[], other: Click[]) => number} */
function countCommonMoves(one, other) {
  let common = 0;
  while (one[common] && other[common] && isSame(one[common], other[common])) common += 1;
  return common;
}

/**
 * Takes back the moves that differ from a solution, or else makes its next one, if there is any.
 * @type {(run: Run, moves: Click[], way: Click[], isAtOnce?: boolean) => "back" | "on" | undefined}
 */
function moveTowards(run, moves, way, isAtOnce) {
  const common = countCommonMoves(moves, way);
  const isBack = common < moves.length;
  if (!isBack && common === way.length) return undefined;
  run.replay(isAtOnce ? way : way.slice(0, isBack ? common : common + 1));
  if (isBack) say(word("moves_taken_back"));
  return isBack ? "back" : "on";
}

/** @type {(place: HTMLElement, moves: number, least: string, isDone: boolean) => void} */
function drawCount(place, moves, least, isDone) {
  const [count, share] = findAll("p, button", place);
  count.replaceChildren(
    `${isDone ? "✓ " : ""}${counted(word("moves"), moves)} `, make("small", {}, least));
  place.classList.toggle("done", isDone);
  share.hidden = !isDone;
}

/**
 * Says that a dare cannot be won, and offers the lines without which it might be.
 * @type {(scene: Scene, run: Run, states: number, areAll: boolean) => Node[]}
 */
function sayInVain(scene, run, states, areAll) {
  const tried = counted(word(areAll ? "tried_all" : "tried_some"), states, {
    states: states.toLocaleString(document.documentElement.lang),
  });
  const labels = run.isWhole() ? scene.switches.map(([label]) => label) : [];
  const present = linesAmong(labels, scene.lacks);
  const others = present.flatMap((label) => [new Text(" "), leaveOut(scene, run, label)]);
  const never = find(".dare template").content.cloneNode(true);
  return [never, new Text(" "), make("small", {}, tried), ...others];
}

/**
 * Starts the game, and returns two functions. The first updates the number of moves, and returns
 * what the page says instead of the last event, whether the reader has been told that it cannot be
 * done, and whether the answer is yet to be seen. The second is for Next: it shows the answer in
 * that case, and returns whether it did. `explain` says if a position is a dead end.
 * @type {(scene: Scene, run: Run, draw: () => void,
 *   explain?: (moves: Click[], way?: Click[] | null) => Node[])
 *   => [draw?: () => [Node[], isInVain: boolean, isUnsolved: boolean], solve?: () => boolean]}
 */
export function dareOf(scene, run, draw, explain) {
  const place = find(".dare");
  if (!place) return [];

  let hasGivenUp = false;
  let isUnsolved = true;
  let timer = 0;
  /** The clicks of the solution that is playing, as far as it has got. */
  let playing = "";

  const made = () => run.clicks.filter(([at]) => at <= run.now);
  // Any other move ends the playback, and so do Back, Undo and Reset.
  const isPlaying = () => playing === `[${made()}]`;

  /**
   * Makes the next move of a shortest run, beginning where the reader left it, and perhaps more.
   * @type {(goesOn: boolean, isAtOnce?: boolean) => void}
   */
  const show = (goesOn, isAtOnce) => {
    clearTimeout(timer);
    playing = "";

    const known = knownOf(scene, run);
    // Several lines have changed, and no build searches all combinations.
    if (!known) {
      isUnsolved = false;
      return say(word("not_searched"));
    }
    const [way] = known;
    if (!way) {
      tellTalk({ guess: 1 });
      return HEAR.guess(1);
    }

    const direction = moveTowards(run, made(), way, isAtOnce);
    if ((direction === "back" || goesOn && direction) && !run.isWon()) {
      playing = `[${made()}]`;
      const ms = readingMs(run.sentence()?.words ?? "") / run.speed;
      timer = setTimeout(() => isPlaying() && show(goesOn), ms);
    }
  };

  const solve = () => {
    if (!isUnsolved) return false;
    const isAtOnce = isPlaying();
    show(true, isAtOnce);
    // Whatever the solution did, the way on must be open now.
    if (isAtOnce) isUnsolved = false;
    return true;
  };

  Object.assign(DO, { hint: () => show(false), show: () => show(true) });
  // Giving up is a dare's only guess. As such, it reaches both windows of a talk.
  HEAR.guess = (guess) => {
    hasGivenUp = guess > 0;
    draw();
  };

  // A reader who makes a move of their own takes over.
  find("svg.stage")?.addEventListener("click", () => clearTimeout(timer), true);

  /** @type {() => [Node[], boolean, boolean]} */
  const update = () => {
    const [moves, done] = [made(), run.isWon()];
    const [way, states, areAll] = knownOf(scene, run) || [];
    drawCount(place, moves.length, leastOf(scene, run, way?.length), done);
    if (!moves.length) hasGivenUp &&= !way;

    const isInVain = way === null && !done && (hasGivenUp || moves.length >= PATIENCE);
    if (done || isInVain) isUnsolved = false;
    if (!isInVain) return [explain?.(moves, way) || [], false, isUnsolved];

    return [sayInVain(scene, run, Number(states), !!areAll), true, false];
  };
  return [update, solve];
}
