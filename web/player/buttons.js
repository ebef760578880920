/**
 * The buttons below the picture. Each does several things at the same moment, as far as they are
 * possible.
 *
 * @import { Move, Run, Scene } from "./types.js"
 */
import { findAll } from "../make.js";
import { CHANGES } from "./simulation/world.js";

/**
 * Starts them, and returns a function that marks those that have nobody to aim at.
 * @type {(scene: Scene, run: Run) => () => void}
 */
export function startButtons(scene, run) {
  /** @type {(nth: number) => Move[]} */
  const movesOf = (nth) => {
    const { actors } = run.shownMoment().world;
    const aimed = (scene.aimed?.[nth] ?? []).flatMap(({ fault, word }) => {
      const holders = scene.actors
        .filter(({ id }) => actors[id].registers.includes(word) && CHANGES[fault]?.(actors[id]));
      // A leader that is cut off may not know that it has been replaced.
      const connected = holders.filter(({ id }) => !actors[id].apart);
      return (connected.length ? connected : holders)
        .map(({ id }) => ({ what: fault, actor: id }));
    });
    return [...scene.buttons[nth], ...aimed];
  };
  const buttons = findAll(".buttons button");
  buttons.forEach((button, nth) => {
    button.hidden = false;
    button.onclick = () => movesOf(nth).length && run.make(...movesOf(nth));
  });
  return () =>
    buttons.forEach((it, nth) => it.setAttribute("aria-disabled", !movesOf(nth).length));
}
