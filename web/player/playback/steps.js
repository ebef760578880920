/**
 * Describes the steps through which Next and Back lead, and turns a story into such steps. Those of
 * the reader's own run come from the source of runs.
 *
 * Every sentence begins at a millisecond of its own, so the time alone says where a reader is. A
 * link or the other window of a talk needs nothing else.
 *
 * @import { Happening, Story } from "../types.js"
 *
 * @typedef {object} Sentence
 * @property {number} at the time from which it is shown
 * @property {string} words
 * @property {Happening} [event] the event that it is about
 * @property {"click" | "milestone" | "reply" | "event" | "routine" | "status" | "summary"
 *   | "ending"} kind An `event` is told between milestones. A `status` is the protocol's own
 *   description of the state, and a `summary` covers all that follows the outcome.
 * @property {string} [note] why the run does not go on, or what a new sign in the picture means
 * @property {number[]} [look] the ids of the actors that stand out, if it is an ending
 *
 * @typedef {object} Step
 * @property {number} start the time from which it is the current step
 * @property {number} end the time at which it rests
 * @property {number} [beat] its number in the story; the page has the sentence of such a step
 * @property {Sentence[]} sentences its own, and then those up to the next step
 */
import { endOf } from "../simulation/story_timing.js";
import { justAfter } from "./instants.js";

/**
 * The steps of a story up to a time.
 * @type {(story: Story | undefined, time?: number) => Step[]}
 */
export function stepsOfStory(story, time = Infinity) {
  if (!story) return [];
  return story.beats.flatMap(({ end }, nth) => {
    const start = justAfter(endOf(story, nth));
    return start > time ? [] : { start, end: Math.min(end, time), beat: nth + 1, sentences: [] };
  });
}
