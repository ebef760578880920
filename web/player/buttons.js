/**
 * The buttons below the picture. Each does several things at the same moment, as far as they are
 * possible.
 *
 * @import { AimedClick } from "../api.js"
 * @import { Moment, Move, Run, Scene } from "./types.js"
 */
import { findAll } from "../make.js";
import { chosen } from "./simulation/evaluate.js";
import { hasId, idOf, isAction } from "./simulation/moves.js";
import { heldIn } from "./simulation/timeline.js";
import { CHANGES, enabled } from "./simulation/world.js";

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

/** @type {(scene: Scene, moment: Moment, click: AimedClick, earlier: Move[]) => Move[]} */
function aim(scene, moment, click, earlier) {
  const { world } = moment;
  if ("parameter" in click) {
    const { actor, rule, parameter } = click;
    // The only actor of a role may be written without its number.
    const meant = [parameter.replaceAll("−", "-"), `${parameter} 1`];
    /** @param {string} text */
    const isMeant = (text) => meant.includes(text.replaceAll("−", "-"));
    const choice = enabled(scene, world, scene.actors[actor])
      .find((it) => it.rule === rule && isMeant(chosen(scene, it.locals?.[0] ?? null, "written")));
    return choice ? [{ what: "do", actor, rule, choice: choice.nth || undefined }] : [];
  }

  const what = /** @type {Move["what"]} */ (click.fault);
  if ("word" in click) {
    const holders = scene.actors.filter(({ id }) =>
      world.actors[id].registers.includes(click.word) && CHANGES[what]?.(world.actors[id]));
    // A leader that is cut off may not know that it has been replaced.
    const connected = holders.filter(({ id }) => !world.actors[id].apart);
    return (connected.length ? connected : holders).map(({ id }) => ({ what, actor: id }));
  }

  const { from, to } = click;
  const held = heldIn(what === "hold" ? moment.past : []);
  const oldest = [...moment.flying].find((it) =>
    it.from.id === from && it.to.id === to && !held.has(it) &&
    !earlier.some((move) => move.what === what && move.message && hasId(it, move.message)));
  if (oldest) return [{ what, message: idOf(oldest) }];

  // The same button may be about to send the message.
  const maySend = earlier.some((move) => isAction(move.what) && move.actor === from);
  return maySend ? [{ what, message: { from, to, nth: world.actors[from].carried[to] || 0 } }] : [];
}

/**
 * Starts them, and returns a function that marks those that have nothing to aim at.
 * @type {(scene: Scene, run: Run) => () => void}
 */
export function startButtons(scene, run) {
  /** @param {number} nth */
  const movesOf = (nth) => movesOfButton(scene, run.shownMoment(), nth);
  const buttons = findAll(".buttons button");
  buttons.forEach((button, nth) => {
    button.hidden = false;
    button.onclick = () => movesOf(nth).length && run.make(...movesOf(nth));
  });
  return () =>
    buttons.forEach((it, nth) => it.setAttribute("aria-disabled", !movesOf(nth).length));
}
