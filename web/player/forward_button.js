/**
 * Connects the two buttons that turn slides with the run, which they step through first.
 *
 * @import { Run, Scene } from "./types.js"
 */
import { find } from "../make.js";
import { WITHIN } from "../reader/go.js";
import { word } from "../words.js";
import { closeMenu } from "./menu.js";
import { findForward } from "./playback/forward.js";

/** @type {() => string | undefined} */
const readTeaser = () => find("#teaser")?.content.textContent.trim();

/** @type {(scene: Scene, run: Run) => ReturnType<typeof findForward>} */
function forwardOnPage(scene, run) {
  // A run on a cover has no sentences, so it must not hold up the talk.
  if (run.isOwn() && find("body.cover")) return undefined;
  return findForward(scene, run, !!(readTeaser() || find("h1.asks:not(.answered)")));
}

/**
 * The words on the forward button. Undefined if the run has nothing more to show.
 * @type {(scene: Scene, run: Run) => string | undefined}
 */
export function labelForward(scene, run) {
  if (isAboutToAskOrAnswer(scene, run)) return word("continue_run");
  const forward = forwardOnPage(scene, run);
  if (forward?.to === "end") return word("skip_to_end");
  if (forward?.to !== "story") return forward && word("continue_run");
  if (run.beatsBeforeBranch() > 1) return word("resume_story");
  return readTeaser() || word("play_story");
}

/**
 * Whether the step that plays ends with the slide's question or its answer. A quick reader must
 * skip neither, so the button then only completes the step.
 * @type {(scene: Scene, run: Run) => boolean}
 */
const isAboutToAskOrAnswer = (scene, run) =>
  run.moves && !!run.told() && !!find("h1.asks")
  && [scene.ask, run.steps.length].includes(run.beat());

/** @type {(scene: Scene, run: Run, solveDare?: () => unknown) => void} */
export function connectButtons(scene, run, solveDare) {
  // A stray click may have opened a menu, and a clicker has no other keys.
  WITHIN.prev = () => closeMenu() || run.back();
  WITHIN.next = () => {
    closeMenu();
    if (isAboutToAskOrAnswer(scene, run)) {
      run.toBeat(run.beat());
      return true;
    }
    const forward = forwardOnPage(scene, run);
    forward?.go();
    return !!(forward || solveDare?.());
  };
}
