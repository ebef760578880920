/**
 * Compares the result of the reader's run with that of the story.
 *
 * @import { Moment, Run, Scene, Story } from "../types.js"
 */
import { raw } from "../simulation/evaluate.js";
import { endOf, telling } from "../simulation/story_timing.js";
import { playRun } from "../simulation/timeline.js";
import { conclusionAt } from "./conclusion.js";

/**
 * Whether the reader's run has the same result as the story, so that it answers the question. The
 * headline may say how that comes about, so unless a claim breaks, the means must be the same too.
 * @type {(scene: Scene, run: Run, story: Story) => boolean}
 */
export function endsLikeStory(scene, run, story) {
  const told = playRun(scene, 0, telling(scene), endOf(story, Infinity));
  const { verdict } = run.played;
  if (told.verdict || verdict) {
    return !!told.verdict && !!verdict && told.verdict.claim === verdict.claim;
  }

  const [one, other] = [told.at(Infinity), run.played.at(run.now)].map((moment) => {
    const conclusion = conclusionAt(scene, moment);
    const values = moment.world.actors.map(({ registers }) => registers.map(raw));
    return JSON.stringify([conclusion?.isFinal ? conclusion.index : values, listMeans(moment)]);
  });
  return one === other;
}

/** The rules that each role has run, and the faults of each actor. @param {Moment} moment */
function listMeans({ past }) {
  const means = past.flatMap(({ what, me, rule, envelope }) => {
    if (!envelope && what !== "do") return `${me.id} ${what}`;
    return rule === undefined ? [] : `${me.role} ${rule}`;
  });
  return [...new Set(means)].sort();
}
