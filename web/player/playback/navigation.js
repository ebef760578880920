/**
 * Turns Next, Back and their relatives into movements of the playhead.
 *
 * Within one recording, going forward plays a step, and going back jumps to the end of one. The
 * other cases cross from one phase (see run.js) to another:
 *
 * - Next at the opening enters the story.
 * - Back from the reader's first step rejoins the story or the opening, and saves their run.
 * - After their run, the reader can go on to the story. Back then returns to that run.
 *
 * A *position* is the number of a step, counted from 1. It is 0 before the first step.
 *
 * @import { Scene } from "../types.js"
 * @import { Branches } from "./branches.js"
 * @import { Playhead } from "./playhead.js"
 * @import { Step } from "./steps.js"
 */
import { endOf } from "../simulation/story_timing.js";
import { previewTime } from "./preview.js";
import { WORK_MAX } from "./source.js";

export class Navigation {
  #scene;
  #playhead;
  #branches;

  /** @param {Scene} scene @param {Playhead} playhead @param {Branches} branches */
  constructor(scene, playhead, branches) {
    this.#scene = scene;
    this.#playhead = playhead;
    this.#branches = branches;
  }

  get #recording() {
    return this.#playhead.recording;
  }

  // Going from step to step

  /** The step that Next leads to. Undefined if it turns the slide. */
  upcoming() {
    const { story, played } = this.#recording;
    const { phase, plays } = this.#playhead;
    if (phase !== "own" && !story) return undefined;

    const laterSteps = this.#recording.steps.slice(this.#playhead.position());
    if (phase !== "own" || !plays) return laterSteps[0];

    const hasNoOutcome = (played.cut || this.#scene.endless) && !played.verdict;
    return hasNoOutcome ? undefined : laterSteps.at(-1);
  }

  /** Whether Next would jump to the end. */
  skips() {
    return this.#playhead.phase === "own" && this.#playhead.plays;
  }

  /**
   * Plays the next step, or jumps to the outcome if the reader's own run is playing. Returns
   * whether it did.
   */
  next() {
    const step = this.upcoming();
    if (!step) return false;

    if (this.skips()) this.#playhead.stopAt(Infinity);
    else this.#playStep(step);
    return true;
  }

  /** Goes to the end of the previous step. Returns whether there is one. */
  back() {
    const position = this.#playhead.position();

    // If the reader's run has led to this beat, the way back leads to that run.
    if (position <= (this.runBeforeStory()?.leadsToBeat ?? -1)) {
      this.turn(this.#branches.all.length - 1);
      return true;
    }

    if (position || this.#playhead.phase === "own") this.toStep(position - 1);
    return position > 0;
  }

  /**
   * Goes to the end of a step. Before the reader's first one, that rejoins the story.
   * @param {number} position
   */
  toStep(position) {
    const step = this.#recording.steps[Math.min(position, this.#recording.steps.length) - 1];
    if (this.#playhead.phase !== "own") return this.toBeat(step?.beat ?? 0);
    if (!step || step.beat) return this.rejoin(step?.beat);

    const isLast = step === this.#recording.steps.at(-1);
    this.#playhead.stopAt(isLast ? Infinity : step.end);
  }

  /** Goes to the end of a beat of the story. @param {number} beat */
  toBeat(beat) {
    const story = this.#recording.story;
    this.#playhead.enterStory();
    this.#playhead.stopAt(story ? endOf(story, beat) : 0);
  }

  /** Goes back to the reader's first step, from which Next walks through the run. */
  explain() {
    const step = this.#recording.firstOwnStep();
    if (step) this.#playStep(step);
  }

  /** @param {Step} step */
  #playStep(step) {
    this.#playhead.enterStory();
    this.#recording.played.advance(step.end, WORK_MAX);

    // A milestone is a single moment, so the arrival that leads to it is played, too.
    const { drive, constants } = this.#scene;
    const isArrival = step.sentences[0]?.event?.envelope && step.start === step.end;
    const leadInMs = isArrival && drive === "auto" ? constants.travelMs : 0;

    const previousEnd = this.#recording.steps[this.#recording.steps.indexOf(step) - 1]?.end ?? 0;
    this.#playhead.cue(step.beat ? previousEnd : Math.max(previousEnd, step.start - leadInMs));
    this.#playhead.start({ name: "step", step });
  }

  /** Plays the next beats of the story without stopping between them. @param {number} count */
  playBeats(count) {
    const beat = this.#playhead.beat();
    this.#playhead.enterStory();
    const { steps } = this.#recording;
    this.#playhead.cue(steps[beat].start);
    this.#playhead.start({ name: "play", until: steps[beat + count - 1].end });
  }

  // Going from event to event

  /** Goes to the next moment at which something happens. */
  toNextEvent() {
    this.#playhead.enterStory();
    if (this.#playhead.canGoOn()) this.#playhead.passVerdict();
    this.#playhead.stopAt(this.#recording.nextEventTime(this.#playhead.now) ?? Infinity);
  }

  /** Goes to the previous moment at which something has happened. */
  toPreviousEvent() {
    this.#playhead.enterStory();
    const now = Math.floor(this.#playhead.now);
    const previous = this.#recording.played.events.findLast(({ at }) => at < now);
    this.#playhead.stopAt(previous?.at ?? 0);
  }

  // Going between the story and the reader's runs

  /** The number of the story's sentences that the reader has seen before their first click. */
  beatsBeforeBranch() {
    const isFromPreview = this.#recording.clicks[0]?.at === previewTime(this.#scene);
    if (isFromPreview || this.#recording.story !== this.#scene.stories[0]) return 0;
    return this.#recording.steps.filter(({ beat }) => beat).length;
  }

  /** Goes from the reader's run to the story, at the sentence where they have left it. */
  goOnToStory() {
    const beat = Math.max(1, this.beatsBeforeBranch());
    this.#branches.save(this.#recording, { leadsToBeat: beat });
    this.#playhead.loadStory();
    this.#playStep(this.#recording.steps[beat - 1]);
  }

  /** The reader's run, while they see the story that has followed it. */
  runBeforeStory() {
    const last = this.#branches.all.at(-1);
    return this.#playhead.phase === "story" && last?.leadsToBeat ? last : undefined;
  }

  /** Goes back to the end of a beat of the story that the reader has left, or to the opening. */
  rejoin(beat = 0) {
    const { at: leftAt, story: storyIndex } = this.#recording.clicks[0] ?? {};
    const story = this.#recording.kind === "opening" ? undefined : this.#recording.story;
    const { preview } = this.#scene;
    const wasPreview = story && preview === beat && leftAt === previewTime(this.#scene);

    this.#branches.save(this.#recording);
    if (story && beat && !wasPreview) this.#playhead.loadStory(storyIndex, endOf(story, beat));
    else this.#playhead.load(this.#recording.seed, []);
    this.#playhead.stopAt();
  }

  /** Switches to an earlier run, which the current one replaces in the list. @param {number} nth */
  turn(nth) {
    const { seed, clicks } = this.#branches.swap(nth, this.#recording);
    this.#playhead.load(seed, clicks);
    this.#playhead.stopAt(Infinity);
  }
}
