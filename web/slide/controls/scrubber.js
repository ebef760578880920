/**
 * The scrubber: a dot for each step of the run, below the picture.
 *
 * @import { PageRun } from "../page_run.js"
 */
import { find } from "../../shared/make.js";
import { fill, word } from "../../shared/words.js";

/** Returns a function that draws the scrubber of a run. @param {PageRun} run */
export function scrubberOf(run) {
  const scrubber = find("[data-do=scrubber]");
  const bar = scrubber.parentNode;
  bar.classList.add("beats");
  let nSteps = 0;

  // The right end means the end of the run, even if the run has not been simulated to its end yet.
  scrubber.addEventListener("input", () =>
    run.navigation.toStep(Number(scrubber.value) === nSteps ? Infinity : Number(scrubber.value)));

  return () => {
    const [n, of] = [run.position(), run.steps.length];
    nSteps = of;
    scrubber.max = `${of}`;
    scrubber.value = `${n}`;
    scrubber.ariaValueText = fill(word("beat_of"), { n, of });
    bar.style.setProperty("--beats", `${of || 1}`);
    bar.style.setProperty("--beat", `${n}`);
  };
}
