/**
 * Runs that are told as a story. In each beat, readers read one sentence and see it happen. While a
 * run is being told, its only click is the one that leaves the story, at a time after the end of
 * any run.
 *
 * @import { Click, Happening, Scene, Story, Timeline, Until } from "../types.js"
 */
import { word } from "../../words.js";
import { chosen, valueOrMissing } from "./evaluate.js";
import { sentenceOf, unticked } from "./story.js";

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
 * What the protocol says about the events of a beat. With `isLast`, only the last sentence, which
 * tells how the beat ends.
 * @type {(scene: Scene, story: Story, run: Timeline, beat: number, isLast?: boolean) => string}
 */
export function saidIn(scene, story, run, beat, isLast = false) {
  const all = eventsOf(story, run, beat).map((event) => sentenceOf(scene, event)).filter(Boolean);
  const words = unticked(all.slice(isLast ? -1 : 0).join(" "), endOf(story, beat), run.verdict);
  return story.liveness?.loopBeat === beat ? `${word("repeats")} ${words}`.trim() : words;
}

/**
 * Whether the sentence of a beat is true when the beat ends: everything that it waits for has come
 * true, and everything that the story does in it has had an effect. That is always so, unless lines
 * of the protocol are struck out.
 * @type {(scene: Scene, story: Story, run: Timeline, beat: number) => boolean}
 */
export function comesTrue(scene, story, run, beat) {
  const events = eventsOf(story, run, beat);
  const { world, flying } = run.at(endOf(story, beat));

  /** @param {Until} until */
  const isSo = (until) => {
    if (until.kind === "holds") {
      const frame = { scene, world, flying, locals: [] };
      return valueOrMissing(until.condition, frame) === until.expected;
    }

    /** @param {Happening} event */
    const isIt = ({ what: kind, me, rule = -1, locals = [], envelope, lost }) =>
      until.kind === "does"
        ? !envelope && me.rules[rule]?.trigger.Action?.name === until.action &&
          (until.parameter === undefined || chosen(scene, locals[0], "written") === until.parameter)
        : /deliver|handle/.test(kind) && !lost && envelope?.name === until.message &&
          [null, envelope?.from.id].includes(until.sender);
    return until.actors.every((id) =>
      events.some((event) => event.me.id === id && isIt(event)));
  };

  const [from, to] = [endOf(story, beat - 1), endOf(story, beat)];
  const clicks = story.clicks.filter(({ at }) => at > from && at <= to);
  return story.beats[beat - 1].until.every(isSo) &&
    clicks.every(({ at }) => events.some((event) => event.at === at));
}
