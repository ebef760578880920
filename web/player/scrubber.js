/**
 * The scrubber: the timeline below the picture, with a mark for each beat of a story.
 *
 * @import { Run, Scene, Story, Verdict } from "./types.js"
 */
import { find } from "../make.js";
import { fill, word } from "../words.js";
import { isTold } from "./simulation/story_timing.js";

/**
 * Returns a function that draws the scrubber of a run, given its verdict. The scrubber shows beats,
 * or milliseconds once the reader has left the story. The function returns the story being told, if
 * any.
 * @type {(scene: Scene, run: Run) => (verdict: Verdict | undefined) => Story | undefined}
 */
export function scrubberOf(scene, run) {
  const scrubber = find("[data-do=scrubber]");
  const bar = scrubber.parentNode;

  // The right end means the end of the run, even if the run has not been simulated to its end yet.
  scrubber.addEventListener("input", () => {
    const value = Number(scrubber.value);
    if (bar.classList.contains("beats")) run.toBeat(value);
    else run.to(scrubber.value === scrubber.max ? Infinity : value);
  });

  let drawn = "";

  /** @param {Verdict | undefined} verdict */
  const draw = (verdict) => {
    const told = run.clicks.length && !isTold(scene, run.clicks) ? undefined : run.story();
    const [now, latest] = told ? [run.beat(), told[2].length] : [run.now, run.latest()];

    // In a story it changes once per beat, but writing it would cost a layout in every frame.
    const key = `${!!told} ${now} ${latest} ${verdict?.at} ${verdict?.words[0]}`;
    if (key === drawn && scrubber.value === `${now}`) return told;
    drawn = key;

    scrubber.max = `${latest}`;
    scrubber.value = `${now}`;
    scrubber.ariaValueText = told ? fill(word("beat_of"), { n: now, of: latest }) : null;

    bar.classList.toggle("beats", !!told);
    bar.style.setProperty("--beats", `${latest || 1}`);
    bar.style.setProperty("--beat", `${now}`);

    bar.dataset.end = (!told && verdict?.words[0]) || "";
    const part = verdict ? verdict.at / run.latest() : 0;
    bar.style.backgroundPosition = told ? "" : `${100 * part}%`;
    return told;
  };
  return draw;
}
