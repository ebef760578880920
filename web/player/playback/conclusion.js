/**
 * Finds what the protocol itself says about the last moment of a run.
 *
 * @import { Moment, Scene } from "../types.js"
 */
import { MISSING, text, valueOrMissing } from "../simulation/evaluate.js";
import { capitalized } from "../simulation/story.js";

/**
 * The first of the protocol's own conclusions that holds at a moment, with its index.
 * @type {(scene: Scene, moment: Moment)
 *   => { index: number, words: string, isFinal: boolean } | undefined}
 */
export function conclusionAt(scene, { world, flying }) {
  for (const [index, [condition, say, isFinal]] of scene.conclusions.entries()) {
    // With `read`, the actors that fulfil the condition stay in the locals, for the sentence.
    const frame = { scene, world, flying, locals: [], read: [] };
    if (valueOrMissing(condition, frame) !== true) continue;
    return { index, words: capitalized(text(say, frame, MISSING)), isFinal };
  }
  return undefined;
}
