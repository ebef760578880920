/**
 * The buttons below the picture. Each does several things at the same moment, as far as they are
 * possible.
 *
 * @import { Run, Scene } from "./types.js"
 */
import { findAll } from "../make.js";

/** @type {(scene: Scene, run: Run) => void} */
export function startButtons(scene, run) {
  findAll(".buttons button").forEach((button, nth) => {
    button.hidden = false;
    button.onclick = () => run.click(...scene.buttons[nth].map(([, ...move]) => move));
  });
}
