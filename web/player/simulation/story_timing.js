/**
 * Runs that are told as a story. In each beat, readers read one sentence and see it happen. While a
 * run is being told, its only click is the one that leaves the story, at a time after the end of
 * any run.
 *
 * @import { Actor, Click, Happening, Scene, Story, Timeline } from "../types.js"
 */
import { isAction } from "./moves.js";

/**
 * The clicks of a run that tells a story: the slide's own, or that of a struck-out line.
 * @type {(scene: Pick<Scene, "constants">, nth?: number) => Click[]}
 */
export const telling = ({ constants }, nth = 0) =>
  [{ at: constants.runMs + 1, what: "leave", story: nth }];

/**
 * Whether a run is being told as a story that the reader has not left.
 * @type {(scene: Pick<Scene, "constants">, clicks: Click[]) => boolean}
 */
export const isTold = ({ constants }, clicks) => clicks[0]?.at > constants.runMs;

/**
 * The story that a run begins with, if any.
 * @type {(scene: Pick<Scene, "stories">, clicks: Click[]) => Story | undefined}
 */
export const storyOf = ({ stories }, clicks) =>
  clicks[0]?.what === "leave" ? stories[clicks[0].story ?? 0] : undefined;

/**
 * The time at which a beat ends, in milliseconds. Beat 0 is the caption.
 * @type {(story: Story, beat: number) => number}
 */
export const endOf = ({ beats }, beat) => (beat ? beats[Math.min(beat, beats.length) - 1].end : 0);

/** The beat at a time in milliseconds. @type {(story: Story, time: number) => number} */
export const beatAt = ({ beats }, time) =>
  time > 0 ? Math.min(beats.length, 1 + beats.filter(({ end }) => end < time).length) : 0;

/** The events during a beat. @type {(story: Story, run: Timeline, beat: number) => Happening[]} */
export function eventsOf(story, run, beat) {
  const [from, to] = [beat ? endOf(story, beat - 1) : -1, endOf(story, beat)];
  return run.events.filter(({ at }) => at > from && at <= to);
}

/**
 * The actor that the story lets act next after a time.
 * @type {(scene: Scene, story: Story, time: number) => Actor | undefined}
 */
export const nextInStory = ({ actors }, { clicks }, time) =>
  actors[clicks.find(({ at, what }) => at > time && isAction(what))?.actor ?? -1];
