/**
 * Turns a scene into a source of runs, which answers playback's questions by simulating.
 *
 * This is the entrance to this folder, and ../playback/source.js explains each answer. The other
 * modules do one of two jobs:
 *
 * - They look ahead, by trying clicks on a copy of the run. clicks.js compares a click with the
 *   story, races.js lets it interrupt that, and branch_plan.js turns it into a new run. signs.js
 *   chooses the actors to click next. circles.js notices when clicks lead nowhere new, and
 *   repairs.js when a restart would help.
 * - They narrate. milestones.js finds the events that matter, commentary.js fills the gaps between
 *   them, ending.js says what has come of it all, and step_plan.js groups these sentences into
 *   steps. narrator.js then picks the one sentence for the reader's place.
 *
 * The jobs belong together, because a run has only ended once no click leads any further.
 *
 * @import { Source } from "../playback/source.js"
 * @import { Scene } from "../types.js"
 */
import { isDoubtful } from "../simulation/divergence.js";
import { isGame, momentOfClick } from "../simulation/offers.js";
import { strike } from "../simulation/scene.js";
import { playRun } from "../simulation/timeline.js";
import { enabled } from "../simulation/world.js";
import { planBranch } from "./branch_plan.js";
import { countMatchingBeats, moveFor } from "./clicks.js";
import { latestEvent, narrate, narrateBeat } from "./narrator.js";
import { paceAt } from "./pace_limit.js";
import { findRaceTime } from "./races.js";
import { findAwaitedClick, offersAt } from "./signs.js";
import { planSteps } from "./step_plan.js";

/** @type {(scene: Scene) => Source} */
export function simulatedSource(scene) {
  return {
    // What happens
    scene,
    isGame: () => isGame(scene),
    play: (seed, clicks, until, past) =>
      playRun(scene, seed, clicks, until, past?.timeline, past?.nClicks),
    strike(without) {
      strike(scene, without);
      return scene.without;
    },
    paceAt: (played, now, mayHurry) => paceAt(scene, played, now, mayHurry),

    // What would happen
    offersAt: (run, soon) => offersAt(scene, run, soon),
    obviousMove: (moment, actor) => moveFor(scene, momentOfClick(scene, moment, actor), actor),
    countMatchingBeats: (story, run, beat, moves) =>
      countMatchingBeats(scene, story, run, beat, moves),
    findRaceTime: (run, actor) => findRaceTime(scene, run, actor),
    planBranch: (run, time, moves) => planBranch(scene, run, time, moves),
    findAwaitedClick: (run) => findAwaitedClick(scene, run),
    listOpeningActions: () => scene.actors.flatMap((actor) =>
      enabled(scene, scene.opening, actor).map(({ rule }) => ({ actor, rule }))),

    // What there is to say
    planSteps: (run, passedTime) => planSteps(scene, run, passedTime),
    narrate: (run, knower) => narrate(scene, run, knower),
    narrateBeat: (run, story, beat) => narrateBeat(scene, run, story, beat),
    latestEvent: (run, knower) => latestEvent(scene, run, knower),
    isDoubtful: (event) => isDoubtful(scene, event),
  };
}
