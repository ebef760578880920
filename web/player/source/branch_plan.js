/**
 * Works out the run that results from making some moves at a moment of another run. Planning does
 * not replace that run, so moves without any effect can be refused. `Run` commits the plan.
 *
 * A long run would respond slowly if each click simulated it from the start. A new timeline can
 * take over the past of the old one instead, but it then shares the old one's events and messages
 * as objects. Whether that is safe depends on what the moves do:
 *
 * - They *extend* the run: all old clicks stay, and the new ones follow. Both runs have the same
 *   past, and messages in flight keep their arrival times, so sharing is safe.
 * - They *replace* later clicks, because the reader has gone back. The old timeline may contain
 *   effects of the dropped clicks, so nothing is shared.
 * - They *leave* a story. The past is the same, but leaving reschedules the messages in flight,
 *   which changes the shared objects. That is only safe once the old timeline is given up: never
 *   in the trial run, and never for the preview, whose timeline is kept.
 *
 * @import { Move, Scene } from "../types.js"
 * @import { BranchPlan, PlayedRun } from "../playback/source.js"
 * @import { Phase } from "../playback/recording.js"
 */
import { justAfter } from "../playback/instants.js";
import { playRun } from "../simulation/timeline.js";
import { addMoves } from "./clicks.js";

/**
 * @param {Scene} scene
 * @param {PlayedRun & { kind?: Phase }} run the current recording, or the preview (no `kind`)
 * @param {number} branchTime the last moment that both runs have in common
 * @param {Move[]} moves
 * @returns {BranchPlan | undefined} nothing if none of the moves has an effect
 */
export function planBranch(scene, run, branchTime, moves) {
  const { seed, played: timeline } = run;
  const candidates = addMoves(scene, run, branchTime, moves);
  const clickTime = candidates[candidates.length - 1].at;
  const nOldClicks = candidates.length - moves.length;

  // `addMoves` leaves a story by replacing the first click.
  const keepsBeginning = branchTime > 0 && candidates[0] === run.clicks[0];
  const dropsClicks = run.clicks.some(({ at }) => at > branchTime);
  const extendsRun = keepsBeginning && !dropsClicks;

  // A trial run shows which of the moves have no effect.
  const trialPast = extendsRun ? timeline : undefined;
  const { idle } = playRun(scene, seed, candidates, clickTime, trialPast, nOldClicks);
  const clicks = candidates.filter((_, index) => index < nOldClicks || !idle.includes(index));
  if (clicks.length === nOldClicks) return undefined;

  // The picture keeps its messages in place if they are the same objects as before. That matters
  // when it goes straight on from a story, without jumping ahead to a click that had to wait.
  const leavesStoryAtOnce =
    run.kind === "story" && branchTime > 0 && clickTime === justAfter(branchTime);
  const past = extendsRun || leavesStoryAtOnce
    ? { timeline, nClicks: keepsBeginning ? nOldClicks : 0 }
    : undefined;
  return { seed, clicks, clickTime, dropsClicks, past };
}
