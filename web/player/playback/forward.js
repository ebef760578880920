/**
 * Decides what the forward button does in a run, so that it alone leads through a whole slide.
 *
 * @import { Forward } from "../page_run.js"
 * @import { Run, Scene } from "../types.js"
 */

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

  const actor = run.awaitedActor();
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
