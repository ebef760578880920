/**
 * The verdicts on claims beside the picture.
 *
 * @import { AnnotatedMoment } from "../types.js"
 */
import { findAll } from "../../shared/make.js";

/**
 * Updates the verdicts beside the picture: whether each claim holds at this moment. Once a claim
 * `isBroken`, none gets a ✓, which would seem to contradict that.
 * @type {(moment: AnnotatedMoment, isBroken?: boolean) => void}
 */
export function drawJudges({ judgements }, isBroken) {
  findAll(".judged").forEach((judged, nth) => {
    const { holds, words } = judgements[nth];
    judged.textContent = isBroken && holds ? "" : words;
    judged.setAttribute("data-holds", `${holds}`);
  });
}
