/**
 * Decides what the forward button does in a run, so that it alone leads through a whole slide.
 *
 * It plays the next step if there is one. In the reader's own run, it then makes the clicks that
 * the run waits for, and at last goes on to the story, if that has more to say.
 *
 * @import { PageRun } from "../page_run.js"
 *
 * @typedef {object} Forward what the forward button does next
 * @property {"step" | "end" | "click" | "story"} to
 * @property {() => unknown} go does it
 */

/**
 * @param {PageRun} run
 * @param {boolean} hasMoreToSay whether the story adds something to the reader's own run
 * @returns {Forward | undefined} nothing if the run has no more to show
 */
export function findForward(run, hasMoreToSay) {
  const { navigation } = run;
  if (navigation.upcoming()) {
    return { to: navigation.skips() ? "end" : "step", go: () => navigation.next() };
  }
  if (!run.isOwn()) return undefined;

  const actor = run.awaitedActor();
  if (actor !== undefined) return { to: "click", go: () => run.clickAtEnd(actor) };

  if (!hasMoreToSay || !run.hasUnseenStory()) return undefined;
  return { to: "story", go: () => navigation.goOnToStory() };
}
