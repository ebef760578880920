/**
 * Turns a seed and timed clicks into a timeline and its steps, regardless of where the reader is.
 *
 * Links and the simulation know only clicks, so they write "tell the story" as a single click that
 * leaves the story after the end of any run (see ../simulation/story_timing.js). A recording reads
 * that convention once, and offers the result as its `kind`.
 *
 * @import { Click, Scene } from "../types.js"
 * @import { SharedPast, Source } from "./source.js"
 * @import { Step } from "./steps.js"
 *
 * @typedef {"opening" | "story" | "own"} Phase see run.js
 */
import { isTold, storyOf } from "../simulation/story_timing.js";
import { WORK_MAX } from "./source.js";
import { stepsOfStory } from "./steps.js";

/** Its seed and clicks never change. Its timeline grows, since long runs are computed in slices. */
export class Recording {
  #source;
  /** Verdicts and stalls before this time do not end the steps. */
  #passedTime = 0;
  /**
   * The steps, and how far the timeline was when they were planned.
   * @type {{ work: number, rests: boolean, steps: Step[] } | undefined}
   */
  #plan;

  /**
   * @param {Source} source
   * @param {number} seed chooses the delays of messages and timers
   * @param {Click[]} clicks
   * @param {number} [until] the time up to which it is simulated at once
   * @param {SharedPast} [past]
   */
  constructor(source, seed, clicks, until = 0, past) {
    this.#source = source;
    /** @readonly */
    this.seed = seed;
    /** @readonly */
    this.clicks = clicks;
    /** @readonly */
    this.kind = classify(source.scene, clicks);
    /** @readonly */
    this.played = source.play(seed, clicks, until, past);
  }

  /** The story with which it begins, if any. At the opening, that is the slide's story. */
  get story() {
    const { scene } = this.#source;
    return this.kind === "opening" ? scene.stories[0] : storyOf(scene, this.clicks);
  }

  /** Whether it is the opening of a slide that has a story. */
  get isBeforeStory() {
    return this.kind === "opening" && !!this.story;
  }

  /** At the opening, these are the steps of the slide's story, if there is one. */
  get steps() {
    const { work, rests } = this.played;
    // Planning is expensive, so it is only repeated when the timeline has grown.
    if (this.#plan?.work !== work || this.#plan.rests !== rests) {
      const steps = this.isBeforeStory
        ? stepsOfStory(this.story)
        : this.#source.planSteps(this, this.#passedTime);
      this.#plan = { work, rests, steps };
    }
    return this.#plan.steps;
  }

  /** Lets the steps go on past any verdict or stall before a time. @param {number} time */
  planPast(time) {
    this.#passedTime = time;
    this.#plan = undefined;
  }

  /** The first step that is not a beat of the story. */
  firstOwnStep() {
    return this.steps.find(({ beat }) => !beat);
  }

  /** The time at which it ends, as far as that is known. */
  endTime() {
    const lastStep = this.steps.at(-1);
    const endOfSteps = lastStep?.end ?? 0;
    if (lastStep?.sentences.at(-1)?.kind === "ending" || this.kind === "story") return endOfSteps;

    const { events, now: simulatedUntil, rests } = this.played;
    const lastEventAt = events.at(-1)?.at ?? 0;
    return Math.max(endOfSteps, rests ? lastEventAt : simulatedUntil);
  }

  /** The first moment after a time at which something happens, if any. @param {number} time */
  nextEventTime(time) {
    this.played.advance(Infinity, 1);
    const next = this.played.events.find(({ at }) => at > time)?.at;
    // All events at that moment are shown together.
    if (next !== undefined) this.played.advance(next, WORK_MAX);
    return next;
  }
}

/** @type {(scene: Scene, clicks: Click[]) => Phase} */
function classify(scene, clicks) {
  if (!clicks.length) return "opening";
  return isTold(scene, clicks) && storyOf(scene, clicks) ? "story" : "own";
}
