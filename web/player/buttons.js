/**
 * The buttons below the picture. Each does several things at the same moment, as far as they are
 * possible.
 *
 * @import { Run, Scene } from "./types.js"
 */
import { findAll } from "../make.js";
import { doable } from "./simulation/offers.js";
import { clickOptions } from "./simulation/timeline.js";

/** @type {(scene: Scene, run: Run) => void} */
export function startButtons(scene, run) {
  findAll(".buttons button").forEach((button, nth) => {
    button.hidden = false;
    button.onclick = () => {
      for (const [, what, ...about] of scene.buttons[nth]) {
        const moment = run.played.at(run.now);
        const [id, rule, chosen = 0] = about;
        const me = scene.actors[id];
        const can = what === "do"
          ? clickOptions(scene, moment, me).some((choice) =>
            choice !== "handle" && choice.rule === rule && choice.nth === chosen)
          : about.length > 1 || doable(scene, moment, me).includes(what);
        if (can) run.click(what, ...about);
      }
    };
  });
}
