/**
 * Pauses an embedded slide while it is out of sight.
 *
 * @import { PageRun } from "../page_run.js"
 */
import { find } from "../../shared/make.js";
import { root } from "../../shared/root.js";

/** @param {PageRun} run */
export function pauseOffScreen(run) {
  if (root.dataset.embed === undefined) return;
  /** @type {(() => void) | undefined} */
  let resume;
  // Without a root, this observes the window of the outermost page, even from another origin.
  new IntersectionObserver((entries) => {
    resume?.();
    resume = entries[entries.length - 1].isIntersecting ? undefined : run.wait();
  }).observe(find("main"));
}
