/**
 * Decides what the forward button does in a run, so that it alone leads through a whole slide.
 *
 * @import { Forward } from "../page_run.js"
 * @import { Actor, Run, Scene } from "../types.js"
 * @import { Step } from "./steps.js"
 */
import { findAwaitedClick } from "./signs.js";

/** Looking ahead plays a whole run, so it is cached. @type {WeakMap<Step[], Actor | undefined>} */
const AWAITED = new WeakMap();

/** @type {(scene: Scene, run: Run) => Actor | undefined} */
function awaitedActor(scene, run) {
  const { steps } = run;
  if (steps.at(-1)?.sentences.at(-1)?.kind === "ending") return undefined;
  if (!AWAITED.has(steps)) AWAITED.set(steps, findAwaitedClick(scene, run));
  return AWAITED.get(steps);
}

/**
 * Undefined if the run has nothing more to show. `hasMoreToSay`: the story adds something to the
 * reader's own run.
 * @type {(scene: Scene, run: Run, hasMoreToSay: boolean) => Forward | undefined}
 */
export function findForward(scene, run, hasMoreToSay) {
  const { navigation } = run;
  if (navigation.upcoming()) {
    return { to: navigation.skips() ? "end" : "step", go: () => navigation.next() };
  }
  if (!run.isOwn()) return undefined;

  const actor = awaitedActor(scene, run);
  if (actor) {
    const go = () => {
      run.to(Infinity);
      run.click({ what: "act", actor: actor.id });
    };
    return { to: "click", go };
  }

  // A link or a reload may open a run that begins with the whole story.
  const nBeats = scene.stories[0]?.beats.length ?? 0;
  const isSeen = run.isStorySeen || run.navigation.beatsBeforeBranch() === nBeats;
  if (isSeen || !hasMoreToSay || !run.isWhole()) return undefined;
  return { to: "story", go: () => run.navigation.goOnToStory() };
}
