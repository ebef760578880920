/**
 * Finds what the protocol itself says about a moment of a run.
 *
 * @import { Moment, Scene } from "../types.js"
 */
import { MISSING, text, valueOrMissing } from "../simulation/evaluate.js";
import { capitalized } from "../simulation/story.js";

/**
 * The first of the protocol's own conclusions that holds at a moment, with its index. Most are only
 * true of a run that has ended, so others choose `among` those that the scene lists.
 * @type {(scene: Scene, moment: Moment, among?: number[])
 *   => { index: number, words: string, isFinal: boolean } | undefined}
 */
export function conclusionAt(scene, { world, flying }, among = [...scene.conclusions.keys()]) {
  for (const index of among) {
    const { condition, say, isFinal } = scene.conclusions[index];
    // With `read`, the actors that fulfil the condition stay in the locals, for the sentence.
    const frame = { scene, world, flying, locals: [], read: [] };
    if (valueOrMissing(condition, frame) !== true) continue;
    return { index, words: capitalized(text(say, frame, MISSING)), isFinal };
  }
  return undefined;
}
