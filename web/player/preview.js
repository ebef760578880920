/**
 * Opens a slide on a later moment of its story: the one that its question is about.
 * crates/generator/src/frame/preview.rs finds the same for still pictures.
 *
 * @import { Poster, Run, Scene, Story } from "./types.js"
 */
import { find } from "../make.js";
import { word } from "../words.js";
import { still } from "./draw/visible_messages.js";
import { endOf, telling } from "./simulation/story_timing.js";
import { playRun } from "./simulation/timeline.js";

/** How long the picture takes to fade in at the beginning of the story, in milliseconds. */
const FADE_MS = 500;

/**
 * Returns a function that gives the moment that the slide shows, until something happens.
 * @type {(scene: Scene, run: Run) => () => Poster | undefined}
 */
export function previewOf(scene, run) {
  const [beat, main] = [Number(scene.preview), find("main")];
  const time = endOf(/** @type {Story} */ (scene.stories[0]), beat);
  /** @type {{ opening?: unknown, poster?: Poster }} */
  let known = {};
  let isShown = false;

  // Readers click on what they see, so the run has to be there first.
  /** @param {any} event */
  const catchUp = (event) => {
    const element = event.target.closest?.("svg.stage [data-click]");
    const isPress = event.type === "click" || /^(Enter| )$/.test(event.key);
    if (!isShown || !element || !isPress) return;
    run.toBeat(beat);
    // The run has messages of its own, which have taken the place of this one.
    if (!element.isConnected) event.stopPropagation();
  };
  for (const type of ["click", "keydown"]) main.addEventListener(type, catchUp, true);

  return () => {
    const wasShown = isShown;
    const isUntouched = !run.clicks.length || run.told() === scene.stories[0];
    isShown = run.isWhole() && isUntouched && !run.beat() && !run.moves;
    // Unless the first sentence says so, going back in time would look like the answer.
    const status = find("[role=status]");
    if (wasShown && run.moves && run.told() && run.now < time) {
      status.dataset.earlier = word("from_the_start");
      if (!still.matches) find("svg.stage").animate({ opacity: [0, 1] }, FADE_MS);
    } else if (run.beat() !== 1) delete status.dataset.earlier;
    // The page's description is that of the preview.
    if (wasShown !== isShown) {
      find("svg.stage").setAttribute("aria-describedby", isShown ? "picture" : "");
    }
    if (!isShown) return undefined;
    // After other lines or numbers, the scene has other actors.
    const { opening } = scene;
    if (known.opening !== opening) {
      known = { opening, poster: [playRun(scene, 0, telling(scene), time), time, beat] };
    }
    return known.poster;
  };
}
