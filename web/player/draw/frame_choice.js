/**
 * Decides how much of the picture comes from a frame that the build has placed, and how much is
 * drawn live from the state of the run.
 *
 * The build places one frame for the opening (or for the preview, if the slide has one), and one
 * for the end of each beat of the slide's story. A frame is only true of that moment, so there are
 * three outcomes:
 *
 * - At such a moment, the whole frame is painted, including its messages.
 * - On the way from one frame to the next, the layers that both have stay, and messages are live.
 * - Anything else has no frame: the reader's own run, a changed protocol, or one actor's view.
 *
 * @import { Beat, Scene } from "../types.js"
 * @import { Frame } from "../../slide/draw/frames.js"
 * @import { View } from "./stage.js"
 */
import { commonLayers } from "../../slide/draw/frames.js";
import { gone } from "../../slide/draw/motion.js";

/** How long after its last event a beat gets its frame, in milliseconds of the run. */
const CALM_MS = 250;
/** The part of its way after which a slow message pauses. */
const HALFWAY = 0.5;

/**
 * @param {Scene} scene
 * @param {View} view
 * @param {Frame[]} frames
 * @param {number} beatNumber that of the view's beat, from 1, or 0 if the build has not placed it
 * @returns {{ frame?: Frame, isWhole?: boolean }} the layers to paint. Unless they are a whole
 *   frame, the caller draws the messages.
 */
export function chooseFrame(scene, view, frames, beatNumber) {
  const { beat, knower, isPreview } = view;
  if (knower) return {};

  const showsFirstFrame = beat ? isPreview : isOpeningAsBuilt(scene, view);
  if (showsFirstFrame) return { frame: frames[0], isWhole: true };
  if (!beat || !beatNumber) return {};

  const frame = frames[beatNumber];
  if (hasSettled(scene, view, beat)) return { frame, isWhole: true };

  // A preview shows a later moment, so the first beat does not start from its frame.
  const previous = beatNumber === 1 && scene.preview ? {} : frames[beatNumber - 1];
  return { frame: commonLayers(previous, frame) };
}

/**
 * Whether nothing has happened, and the first frame shows that. Homework changes the opening.
 * @type {(scene: Scene, view: View) => boolean}
 */
function isOpeningAsBuilt({ preview, homework, without, lacks }, { moment, moves: isMoving }) {
  const isAsBuilt = !homework && `${without}` === `${lacks}`;
  return isAsBuilt && !preview && !moment.past.length && !isMoving;
}

/**
 * Whether the picture has reached the end of a beat. A beat includes time for reading, so that can
 * be early: once its events are over, and all messages in flight stand still.
 * @type {(scene: Scene, view: View, beat: Beat) => boolean}
 */
function hasSettled({ constants }, { played, moment, now, moves: isMoving }, beat) {
  const nextEventAt = played.events[moment.past.length]?.at ?? Infinity;
  if (nextEventAt <= beat.end) return false;
  if (!isMoving || now >= beat.end) return true;

  const lastEventAt = moment.past.at(-1)?.at ?? -Infinity;
  return now - lastEventAt >= CALM_MS &&
    [...moment.flying].every((message) => gone(message, now, constants.travelMs) === HALFWAY);
}
