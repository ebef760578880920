/**
 * Computes the preview: a later moment of its story that a slide shows until anything happens.
 *
 * @import { Scene, Timeline } from "../types.js"
 * @import { Source } from "./source.js"
 */
import { endOf, telling } from "../simulation/story_timing.js";
import { justAfter, justBefore } from "./instants.js";

/**
 * The time at which a click leaves the preview, or 0 if there is none. A story rests at the end of
 * a beat, not just before it, so even a link shows that the reader has yet to see its beginning.
 * @param {Scene} scene
 */
export const previewTime = ({ stories: [story], preview }) =>
  (story && preview ? justBefore(endOf(story, preview)) : 0);

/**
 * The story at the time of its preview.
 * @param {Source} source
 * @param {Timeline} [played] the timeline of an earlier call with the same protocol
 */
export function playPreview(source, played) {
  const clicks = telling(source.scene);
  const now = previewTime(source.scene);
  return { seed: 0, clicks, played: played ?? source.play(0, clicks, justAfter(now)), now };
}
