/**
 * Opens a slide on a later moment of its story: the one that its question is about.
 * crates/generator/src/moment/preview.rs finds the same for still pictures.
 *
 * @import { Poster, Run, Scene } from "./types.js"
 */
import { find } from "../make.js";
import { word } from "../words.js";
import { still } from "./draw/visible_messages.js";

/** How long the picture takes to fade in at the beginning of the story, in milliseconds. */
const FADE_MS = 500;

/**
 * Returns a function that gives the moment that the slide shows, until something happens.
 * @type {(scene: Scene, run: Run) => () => Poster | undefined}
 */
export function previewOf(scene, run) {
  let isShown = false;

  return () => {
    const [wasShown, preview] = [isShown, run.preview()];
    isShown = !!preview;
    // Unless the first sentence says so, going back in time would look like the answer.
    const status = find("[role=status]");
    if (wasShown && run.moves && run.beat() <= 1 && run.told()) {
      status.dataset.earlier = word("from_the_start");
      if (!still.matches) find("svg.stage").animate({ opacity: [0, 1] }, FADE_MS);
    } else if (!run.told() || run.beat() > 1 || isShown) delete status.dataset.earlier;
    // The page's description is that of the preview.
    if (wasShown !== isShown) {
      find("svg.stage").setAttribute("aria-describedby", isShown ? "picture" : "");
    }
    return preview && [preview.played, preview.now + 1, scene.preview];
  };
}
