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
 * @import { Click, Scene } from "../types.js"
 * @import { Move, PlayedRun } from "./clicks.js"
 * @import { Phase, SharedPast } from "./recording.js"
 *
 * @typedef {object} BranchPlan
 * @property {number} seed
 * @property {Click[]} clicks the old clicks that stay, and the new ones that have an effect
 * @property {number} clickTime the time of the new clicks
 * @property {boolean} dropsClicks whether the old run has later clicks
 * @property {SharedPast} [past] what the new timeline can take over
 */
import { playRun } from "../simulation/timeline.js";
import { addMoves } from "./clicks.js";
import { justAfter } from "./instants.js";

/**
 * @param {Scene} scene
 * @param {PlayedRun & { kind?: Phase }} source the current recording, or the preview (no `kind`)
 * @param {number} branchTime the last moment that both runs have in common
 * @param {Move[]} moves
 * @returns {BranchPlan | undefined} nothing if none of the moves has an effect
 */
export function planBranch(scene, source, branchTime, moves) {
  const { seed, played: timeline } = source;
  const candidates = addMoves(scene, source, branchTime, moves);
  const clickTime = candidates[candidates.length - 1].at;
  const nOldClicks = candidates.length - moves.length;

  // `addMoves` leaves a story by replacing the first click.
  const keepsBeginning = branchTime > 0 && candidates[0] === source.clicks[0];
  const dropsClicks = source.clicks.some(({ at }) => at > branchTime);
  const extendsRun = keepsBeginning && !dropsClicks;

  // A trial run shows which of the moves have no effect.
  const trialPast = extendsRun ? timeline : undefined;
  const { idle } = playRun(scene, seed, candidates, clickTime, trialPast, nOldClicks);
  const clicks = candidates.filter((_, index) => index < nOldClicks || !idle.includes(index));
  if (clicks.length === nOldClicks) return undefined;

  // The picture keeps its messages in place if they are the same objects as before. That matters
  // when it goes straight on from a story, without jumping ahead to a click that had to wait.
  const leavesStoryAtOnce =
    source.kind === "story" && branchTime > 0 && clickTime === justAfter(branchTime);
  const past = extendsRun || leavesStoryAtOnce
    ? { timeline, nClicks: keepsBeginning ? nOldClicks : 0 }
    : undefined;
  return { seed, clicks, clickTime, dropsClicks, past };
}
