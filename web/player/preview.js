/**
 * Opens a slide on a later moment of its story: the one that its question is about.
 * crates/core/draw/src/storyboard/mod.rs finds the same for still pictures.
 *
 * @import { Poster, PosterSource, Run, Scene } from "./types.js"
 */
import { find } from "../shared/make.js";
import { word } from "../shared/words.js";
import { still } from "../slide/draw/motion.js";

/** How long the picture takes to fade in at the beginning of the story, in milliseconds. */
const FADE_MS = 500;

/**
 * Finds the moment that the slide shows until something happens, and draws the way out of it.
 * @type {(scene: Scene, run: Run) => PosterSource}
 */
export function previewOf(scene, run) {
  const status = find("[role=status]");
  let isShown = false;

  const current = () => {
    const preview = run.preview();
    return preview && { played: preview.played, now: preview.now + 1, beat: scene.preview };
  };

  /** @param {Poster} [poster] */
  const draw = (poster) => {
    const wasShown = isShown;
    isShown = !!poster;
    // Unless the first sentence says so, going back in time would look like the answer.
    if (wasShown && run.isMoving && run.beat() <= 1 && run.told()) {
      status.dataset.earlier = word("from_the_start");
      if (!still.matches) find("svg.stage").animate({ opacity: [0, 1] }, FADE_MS);
    } else if (!run.told() || run.beat() > 1 || isShown) delete status.dataset.earlier;
    // The page's description is that of the preview.
    if (wasShown !== isShown) {
      find("svg.stage").setAttribute("aria-describedby", isShown ? "picture" : "");
    }
  };
  return { current, draw };
}
