/**
 * The buttons below the picture. Each does several things at the same moment, as far as they are
 * possible.
 *
 * @import { AimedClick } from "../shared/api.js"
 * @import { Envelope, Moment, Move, Run, Scene } from "./types.js"
 */
import { findAll } from "../shared/make.js";
import { chosen } from "./simulation/evaluate.js";
import { actorOf, hasId, idOf, isAction } from "./simulation/moves.js";
import { canAct } from "./simulation/offers.js";
import { heldIn, playRun } from "./simulation/timeline.js";
import { CHANGES, enabled, nextActivity } from "./simulation/world.js";

/**
 * The moves of a button at a moment, in the order in which they are written.
 * @type {(scene: Scene, moment: Moment, nth: number) => Move[]}
 */
export function movesOfButton(scene, moment, nth) {
  const fixed = scene.buttons[nth];
  /** @type {Move[]} */
  const moves = [];
  let nTaken = 0;
  for (const click of scene.aimed?.[nth] ?? []) {
    moves.push(...fixed.slice(nTaken, click.place));
    nTaken = click.place;
    moves.push(...aim(scene, moment, click, moves));
  }
  return [...moves, ...fixed.slice(nTaken)];
}

/**
 * The state right after some moves, with the messages that they send. It takes a run of its own,
 * which gets copies of the messages because it schedules them anew.
 * @type {(scene: Scene, moment: Moment, moves: Move[]) => Pick<Moment, "world" | "flying">}
 */
function stateAfter(scene, moment, moves) {
  if (!moves.length) return moment;
  const begun = [...moment.flying].map((it) => ({ ...it, due: undefined }));
  const clicks = moves.map((move) => ({ ...move, at: 0 }));
  return playRun({ ...scene, opening: moment.world, begun }, 0, clicks, 0);
}

/** @param {string} text */
const withHyphens = (text) => text.replaceAll("−", "-");

/** @type {(scene: Scene, moment: Moment, click: AimedClick, earlier: Move[]) => Move[]} */
function aim(scene, moment, click, earlier) {
  if ("parameter" in click) {
    const { actor, rule, parameter } = click;
    // The only actor of a role may be written without its number.
    const meant = [withHyphens(parameter), `${parameter} 1`];
    const { world } = stateAfter(scene, moment, earlier);
    const choice = enabled(scene, world, scene.actors[actor]).find((it) => it.rule === rule &&
      meant.includes(withHyphens(chosen(scene, it.locals?.[0] ?? null, "written"))));
    return choice ? [{ what: "do", actor, rule, choice: choice.nth || undefined }] : [];
  }

  const what = /** @type {Move["what"]} */ (click.fault);
  if ("word" in click) {
    const { world } = moment;
    const holders = scene.actors.filter(({ id }) =>
      world.actors[id].registers.includes(click.word) && CHANGES[what]?.(world.actors[id]));
    // A leader that is cut off may not know that it has been replaced.
    const connected = holders.filter(({ id }) => !world.actors[id].apart);
    return (connected.length ? connected : holders).map(({ id }) => ({ what, actor: id }));
  }

  const held = what === "hold" ? [...heldIn(moment.past)] : [];
  const taken = [
    ...held.flatMap((it) => (it ? idOf(it) : [])),
    ...earlier.flatMap((move) => (move.what === what && move.message) || []),
  ];
  const flying = [...stateAfter(scene, moment, earlier).flying];
  /** @param {Envelope} one */
  const wouldOvertake = (one) => click.fault === "deliver" && scene.order &&
    one !== flying.find(({ from, to }) => from === one.from && to === one.to);
  const oldest = flying.find((it) =>
    isSelected(scene, click, it) && !wouldOvertake(it) && !taken.some((id) => hasId(it, id)));
  if (!oldest) return [];

  const move = { what, message: idOf(oldest) };
  // As in a story, the receiver also handles a message that would wait for a click.
  const worldAfter = () => stateAfter(scene, moment, [...earlier, move]).world;
  const waits = click.fault === "deliver" && scene.drive === "step" &&
    nextActivity(scene, worldAfter(), oldest.to, () => false);
  return waits ? [move, { what: "act", actor: oldest.to.id }] : [move];
}

/**
 * Whether a click means this message, like `MessageFilter` in crates/core/story/src/lib.rs.
 * @type {(scene: Scene, click: Extract<AimedClick, { from: any }>, envelope: Envelope) => boolean}
 */
function isSelected(scene, { from, to, name, values }, envelope) {
  // Only whole arguments match: `2` selects `2, x`, but not `21`.
  const written = envelope.carries.map((value) => `${chosen(scene, value, "written")}, `).join("");
  return from.includes(envelope.from.id) && to.includes(envelope.to.id) &&
    (name ?? envelope.name) === envelope.name &&
    (!values || withHyphens(written).startsWith(withHyphens(`${values}, `)));
}

/**
 * Whether a move does anything at a moment. A fault has found its target already.
 * @type {(scene: Scene, moment: Moment, move: Move) => boolean}
 */
export function isPossible(scene, moment, move) {
  if (!isAction(move.what)) return true;
  const me = actorOf(scene, move);
  if (move.what === "act") return canAct(scene, moment, me);
  return enabled(scene, moment.world, me).some(({ rule }) => rule === move.rule);
}

/**
 * Starts them, and returns a function that marks those that can do nothing.
 * @type {(scene: Scene, run: Run) => () => void}
 */
export function startButtons(scene, run) {
  /** @param {number} nth */
  const movesOf = (nth) => {
    const moves = movesOfButton(scene, run.shownMoment(), nth);
    const mayWait = moves.length && isAction(moves[0].what);
    return mayWait ? movesOfButton(scene, run.momentOfAction(), nth) : moves;
  };
  const buttons = findAll(".buttons button");
  buttons.forEach((button, nth) => {
    button.hidden = false;
    button.onclick = () => movesOf(nth).length && run.make(...movesOf(nth));
  });
  return () => buttons.forEach((button, nth) => {
    const works = movesOf(nth).some((move) => isPossible(scene, run.momentOfAction(), move));
    button.setAttribute("aria-disabled", !works);
  });
}
