/**
 * Pauses an embedded slide while it is out of sight.
 *
 * @import { Run } from "../types.js"
 */
import { find } from "../../make.js";

/** @param {Run} run */
export function pauseOffScreen(run) {
  if (document.documentElement.dataset.embed === undefined) return;
  /** @type {(() => void) | undefined} */
  let resume;
  // Without a root, this observes the window of the outermost page, even from another origin.
  new IntersectionObserver((entries) => {
    resume?.();
    resume = entries[entries.length - 1].isIntersecting ? undefined : run.wait();
  }).observe(find("main"));
}
