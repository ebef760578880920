/**
 * Tells the reader of a dare why an actor cannot act, and when the dare can no longer be won.
 *
 * @import { Actor, Click, Run, Scene } from "../types.js"
 */
import { DO } from "../../reader/actions.js";
import { fill, word } from "../../shared/words.js";
import { findAll, make } from "../../shared/make.js";
import { listedRule, struckLines } from "../listing.js";
import { falseGuard, isDeadEnd } from "../simulation/dead_end.js";
import { attempt, spoken } from "../simulation/evaluate.js";
import { clicksKey } from "../simulation/moves.js";
import { doable } from "../simulation/offers.js";
import { capitalized } from "../simulation/story.js";

/** How many moves the search for a dead end may try after each click. */
const SEARCHED_MOVES_MAX = 1000;

/**
 * Says which guard keeps an actor from acting: in the words of the comment on its line, or else as
 * it is written. Empty if the actor can be clicked, or no guard is the reason.
 * @type {(scene: Scene, run: Run, me: Actor) => string}
 */
function whyBlocked(scene, run, me) {
  const moment = run.played.at(run.now);
  const found = !doable(scene, moment, me).length && falseGuard(scene, moment.world, me);
  if (!found) return "";

  const { rule, guard, values } = found;
  const copy = /** @type {Element} */ (listedRule(scene, me, rule).cloneNode(true));
  for (const absent of [...findAll("u", copy), ...struckLines(copy, run.without)]) absent.remove();
  const guards = findAll("p", copy).flatMap(({ textContent }) => {
    const [, code, comment] = textContent.match(/^[^#]*?\bwhen ([^#]*)#?(.*)/) ?? [];
    return code ? comment.trim() || fill(word("guard_is_false"), { guard: code.trim() }) : [];
  });

  // An action that is struck out has no lines left.
  const why = guards[guard] && (values ? `${guards[guard]} (${values})` : guards[guard]);
  return why ? capitalized(fill(word("cannot_act"), { who: me.name, why })) : "";
}

/**
 * Says that too many actors are down, that no move is left, or that none of them helps.
 * @type {(scene: Scene, run: Run, moves: Click[], way?: Click[] | null) => string}
 */
function whatIsGone(scene, run, moves, way) {
  const { world } = run.played.at(run.now);
  const down = scene.actors.filter(({ id }) =>
    !world.actors[id].alive && scene.opening.actors[id].alive);
  const crashes = way?.filter(({ what }) => what === "kill").length ?? 0;
  if (down.length > crashes) {
    const crashed = down.length > 1 ? word("have_crashed") : word("has_crashed");
    return capitalized(`${fill(crashed, { who: spoken(down) })}.`);
  }
  return isDeadEnd(scene, run.seed, moves, 0) ? word("no_move_left") : word("no_order_wins");
}

/**
 * What the page says if the dare can no longer be won after these moves. If it never could, every
 * state is a dead end, so the page keeps that to itself until no move is left.
 * @type {(scene: Scene, run: Run, moves: Click[], way?: Click[] | null) => Node[]}
 */
function deadEndOf(scene, run, moves, way) {
  const budget = way ? SEARCHED_MOVES_MAX : 0;
  if (!attempt(() => isDeadEnd(scene, run.seed, moves, budget), () => false)) return [];

  /** @type {(clicks: Click[], me: Actor) => boolean} */
  const actsIn = (clicks, me) =>
    clicks.some(({ what, actor }) => actor === me.id && /act|do/.test(what));
  const blocked = scene.actors
    .filter((me) => !actsIn(moves, me) && (!way || actsIn(way, me)))
    .map((me) => whyBlocked(scene, run, me))
    .find(Boolean);
  const why = blocked ?? whatIsGone(scene, run, moves, way);

  const undo = make("button", { class: "out" }, word("undo"));
  undo.onclick = DO.undo;
  return [new Text(`${word("dead_end")} ${why} `), undo];
}

/** @type {(scene: Scene, run: Run) => (me: Actor) => string} */
export const explainerOf = (scene, run) => (me) => whyBlocked(scene, run, me);

/**
 * Returns a function that says whether the reader's moves have led to a dead end, given a shortest
 * solution if there is one.
 * @type {(scene: Scene, run: Run) => (moves: Click[], way?: Click[] | null) => Node[]}
 */
export function deadEndsOf(scene, run) {
  let searched = "";
  /** @type {Node[]} */
  let words = [];
  return (moves, way) => {
    const position = `${run.seed} ${run.without} ${clicksKey(moves)}`;
    const isOpen = moves.length && !run.isWon() && !run.told() && !run.played.stopped;
    if (position !== searched) words = isOpen ? deadEndOf(scene, run, moves, way) : [];
    searched = position;
    return words;
  };
}
