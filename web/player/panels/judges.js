/**
 * The verdicts on claims beside the picture.
 *
 * @import { Moment, Scene } from "../types.js"
 */
import { findAll } from "../../make.js";
import { judgementsAt } from "../simulation/verdict.js";

/**
 * Updates the verdicts beside the picture: whether each claim holds at this moment. Once a claim
 * `isBroken`, none gets a ✓, which would seem to contradict that.
 * @type {(scene: Scene, moment: Moment, isBroken?: boolean) => void}
 */
export function drawJudges(scene, moment, isBroken) {
  const all = judgementsAt(scene, moment);
  findAll(".judged").forEach((judged, nth) => {
    const { holds, words } = all[nth];
    judged.textContent = isBroken && holds ? "" : words;
    judged.setAttribute("data-holds", `${holds}`);
  });
}
