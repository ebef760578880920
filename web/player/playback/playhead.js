/**
 * Keeps the reader's place in a recording, and moves it as time passes.
 *
 * The place is only a time, from which the current step and sentence are derived. mode.js lists
 * what the playhead can be doing, and pace.js says how fast it goes.
 *
 * A change has two parts. `load`, `seek` and `cue` prepare it silently, and `start`, `stopAt` or
 * `notify` then report it, so the page is never drawn from a change that is half done.
 *
 * @import { Click, Story } from "../types.js"
 * @import { Playing, Start, Stepping, Trigger } from "./mode.js"
 * @import { Phase } from "./recording.js"
 * @import { SharedPast, Source } from "./source.js"
 */
import { nextSpeed, SPEEDS } from "../../slide/page_run.js";
import { beatAt, endOf, telling } from "../simulation/story_timing.js";
import { FIRST_INSTANT, justAfter } from "./instants.js";
import { chosenMode, nextMode, PAUSED } from "./mode.js";
import { leapAhead, moveAhead } from "./pace.js";
import { Recording } from "./recording.js";
import { WORK_MAX } from "./source.js";

/** How much of the future one tick simulates, in events and messages. */
const WORK_PER_TICK = WORK_MAX / 4;

export class Playhead {
  #source;
  #scene;
  #strikes;
  #onChange;
  #recording;
  #now = 0;
  #speed = 1;
  #mode = PAUSED;
  /** Whether it stands still because of Pause, and not for a menu or at the end of a step. */
  #isPausedByReader = false;

  /**
   * @param {Source} source
   * @param {import("./strikes.js").Strikes} strikes
   * @param {(change: { isNews: boolean }) => void} onChange see mirror.js for `isNews`
   */
  constructor(source, strikes, onChange) {
    this.#source = source;
    this.#scene = source.scene;
    this.#strikes = strikes;
    this.#onChange = onChange;
    this.#recording = new Recording(source, 0, []);
  }

  // Where the reader is

  get recording() {
    return this.#recording;
  }

  /** The reader's place, in milliseconds of the run. */
  get now() {
    return this.#now;
  }

  /**
   * The kind of the recording, with one exception: on a slide without a story, actors can begin
   * without a click, and that counts as the reader's own run.
   * @returns {Phase}
   */
  get phase() {
    const { kind, story } = this.#recording;
    return kind === "opening" && !story && this.hasBegun() ? "own" : kind;
  }

  hasBegun() {
    return this.#now > 0 || this.isMoving;
  }

  /** The story that is being told, if any. */
  told() {
    return this.phase === "story" ? this.#recording.story : undefined;
  }

  /** The time that decides which sentence is shown. A step that is played shows it at once. */
  #sentenceTime() {
    return Math.max(this.#now, this.singleStep()?.start ?? 0);
  }

  /** The number of the current step. Before the first, it is 0. */
  position() {
    // A beat begins right after the one before has ended.
    const time = this.phase === "own" ? this.#sentenceTime() : Math.ceil(this.#sentenceTime());
    return this.#recording.steps.findLastIndex(({ start }) => start <= time) + 1;
  }

  /** The current sentence of the reader's own run. */
  sentence() {
    const time = this.#sentenceTime();
    return this.#recording.steps[this.position() - 1]?.sentences.findLast(({ at }) => at <= time);
  }

  /** The current beat of the story that is being told, or else 0. */
  beat() {
    return this.phase === "story" ? this.position() : 0;
  }

  /** Whether the reader sees what has come of their run. */
  hasEnded() {
    return this.sentence()?.kind === "ending";
  }

  /** Whether the reader has done what a game or a homework asks for. */
  isWon() {
    const { dare, homework } = this.#scene;
    return !!(dare || homework) && this.#now >= (this.#recording.played.verdict?.at ?? Infinity);
  }

  /** Whether the reader is at its end, and nothing is left to simulate. */
  isOver() {
    return this.#recording.played.rests && this.#now >= this.#recording.endTime();
  }

  /** The verdict on it, if that is what the current step is about. */
  verdict() {
    const { verdict } = this.#recording.played;
    const story = this.told();
    if (!verdict || this.#now < verdict.at) return undefined;

    const isCurrent = story
      ? this.beat() === beatOfVerdict(story, verdict)
      : this.sentence()?.words === verdict.words;
    return isCurrent ? verdict : undefined;
  }

  /** Whether it has stopped at a verdict, although more would happen. */
  canGoOn() {
    const { verdict, events } = this.#recording.played;
    const isAtVerdict = this.hasEnded() && !this.isWon() && this.sentence()?.at === verdict?.at;
    return isAtVerdict && Number(events.at(-1)?.at) > Number(verdict?.at);
  }

  // Whether time passes

  get speed() {
    return this.#speed;
  }

  /** Whether time passes. */
  get isMoving() {
    return chosenMode(this.#mode).name !== "paused";
  }

  /** Whether it goes on by itself after the current step. */
  get plays() {
    return chosenMode(this.#mode).name === "playing";
  }

  /** Whether the reader has pressed Pause, and more would happen. */
  isPaused() {
    return this.#isPausedByReader && !this.isOver();
  }

  /** The step after which it stops, if only one is being played. */
  singleStep() {
    return this.#mode.name === "stepping" ? this.#mode.step : undefined;
  }

  /** Whether `tick` has anything to do. */
  isBusy() {
    return this.#mode !== PAUSED || (this.phase === "own" && !this.#recording.played.rests);
  }

  /**
   * A quick reader clicks the next actor while a beat still plays, and means the moment at its end.
   * A crash cannot wait like that.
   */
  endOfPlayingBeat() {
    const isPlayingBeat = this.isMoving && this.phase === "story";
    return isPlayingBeat ? this.#recording.steps[this.position() - 1]?.end : undefined;
  }

  // Preparing a change

  /**
   * Replaces the recording with another, paused at a time.
   * @type {(seed: number, clicks: Click[], now?: number, past?: SharedPast) => void}
   */
  load(seed, clicks, now = 0, past) {
    this.#recording = new Recording(this.#source, seed, clicks, past ? now : 0, past);
    this.#now = now;
    this.#isPausedByReader = false;
    this.#switchMode({ name: "pause" });
  }

  /** Replaces the run with one of the scene's stories, paused at a time. */
  loadStory(storyIndex = 0, now = 0) {
    this.load(0, telling(this.#scene, storyIndex), now);
  }

  /** Goes from the opening into the slide's story, if it has one. */
  enterStory() {
    if (this.#recording.isBeforeStory) this.loadStory();
  }

  /** Lets the steps go on past the verdict at which it has stopped. */
  passVerdict() {
    this.#recording.planPast(justAfter(this.#now));
  }

  /** Sets the time from which `start` plays, which must be within the run. @param {number} time */
  cue(time) {
    this.#now = time;
  }

  /** Goes to a time, or to the end if that comes first. @param {number} time */
  seek(time) {
    this.#switchMode({ name: "seek", time });
    this.#approach(time);
  }

  /** A long run is simulated in several ticks, and until then ends early. @param {number} time */
  #approach(time) {
    this.#recording.played.advance(Infinity, WORK_MAX);
    this.#now = Math.max(0, Math.min(time, this.#recording.endTime()));
    if (this.#recording.played.rests || this.#now >= time) this.#switchMode({ name: "arrive" });
  }

  /** @param {Trigger} trigger */
  #switchMode(trigger) {
    this.#mode = nextMode(this.#mode, trigger);
    if (this.isMoving) this.#isPausedByReader = false;
  }

  // Playing and pausing

  /** Lets time pass, to the end of one step or of the run. @param {Start} trigger */
  start(trigger = { name: "play" }, { isNews = true } = {}) {
    this.#recording.played.advance(Infinity, WORK_MAX);
    const isDone = (trigger.name === "step" && this.#now >= trigger.step.end) || this.isOver();
    this.#switchMode(isDone ? { name: "pause" } : trigger);
    this.notify({ isNews });
  }

  /** Stops at a time, or at the end. By default, it stops where it is. */
  stopAt(time = this.#now) {
    this.seek(time);
    this.notify();
  }

  /** Stops because the reader wants it to; see `isPaused`. */
  pause() {
    this.#isPausedByReader = true;
    this.stopAt();
  }

  /** Ends the reader's pause, even if nothing is left to play. */
  resume() {
    this.#isPausedByReader = false;
    this.start();
  }

  /**
   * Pauses. The returned function goes on, unless the run was not playing, or the reader has moved
   * to another moment since.
   */
  wait() {
    const { isMoving: wasMoving, now: pausedAt } = this;
    const step = this.singleStep();
    if (wasMoving) this.stopAt(pausedAt);
    return () => wasMoving && this.#now === pausedAt && this.start(step && { name: "step", step });
  }

  /** Switches to the next speed. */
  faster() {
    this.#speed = nextSpeed(this.#speed);
    this.notify();
  }

  /** Takes over the speed of the other window of a talk, if it is valid. @param {number} speed */
  matchSpeed(speed) {
    if (SPEEDS.includes(speed)) this.#speed = speed;
  }

  /** Reports a change, once the state is consistent again. */
  notify({ isNews = true } = {}) {
    this.#onChange({ isNews });
  }

  /**
   * Lets some real time pass. With reduced motion, the run `leaps` from one sentence to the next.
   * @type {(realMs: number, motion?: { leaps?: boolean }) => void}
   */
  tick(realMs, { leaps = false } = {}) {
    const mode = this.#mode;
    if (mode.name === "seeking") {
      this.#approach(mode.time);
      return this.notify({ isNews: false });
    }

    // The future is simulated bit by bit, so that clicks never have to wait for it.
    if (!this.#recording.played.rests) this.#recording.played.advance(Infinity, WORK_PER_TICK);
    if (mode.name === "paused") return this.notify({ isNews: false });

    this.#passTime(mode, realMs * this.#speed, leaps);
  }

  /** @type {(mode: Playing | Stepping, elapsedMs: number, leaps: boolean) => void} */
  #passTime(mode, elapsedMs, leaps) {
    const oldPosition = this.position();
    const oldSentenceAt = this.sentence()?.at;
    const isStepping = mode.name === "stepping";
    const end = isStepping
      ? mode.step.end
      : Math.min(mode.until, this.#pauseOfStory() ?? this.#recording.endTime());

    const reading = { place: this.#sentenceTime(), readMs: mode.readMs };
    let target;
    if (!leaps) target = moveAhead(this.#source, this, reading, elapsedMs);
    else if (isStepping) target = end;
    else target = leapAhead(this.#scene, this, reading, elapsedMs);
    this.#now = Math.max(this.#now, Math.min(target, end));

    const isNewSentence = this.position() !== oldPosition || this.sentence()?.at !== oldSentenceAt;
    this.#switchMode(isNewSentence ? { name: "newSentence" } : { name: "read", elapsedMs });
    const isEndKnown = this.#recording.played.rests || isStepping;
    if (this.#now >= end && isEndKnown) this.#switchMode({ name: "pause" });

    // The other window of a talk plays a story one beat at a time, so it must hear about each.
    if (isNewSentence) this.notify({ isNews: this.phase === "story" });
    else if (!this.isMoving) this.notify({ isNews: false });
  }

  /** The next time at which the story that is being told pauses by itself, if any. */
  #pauseOfStory() {
    const story = this.told();
    if (!story) return undefined;

    // A question waits for the reader.
    const { ask: questionBeat, stories } = this.#scene;
    if (story === stories[0] && questionBeat) {
      const questionTime = endOf(story, questionBeat);
      if (this.#now < questionTime) return questionTime;
    }

    // A violation should stay visible, unless the author's own sentences continue the story.
    const { verdict } = this.#recording.played;
    if (!verdict || (story.isAuthored && this.#strikes.isWhole())) return undefined;

    const end = endOf(story, beatOfVerdict(story, verdict));
    return this.#now < end ? end : undefined;
  }
}

/**
 * The beat that shows a verdict. If a claim is already broken when the slide opens, no step is
 * about it, and the first beat shows it.
 * @type {(story: Story, verdict: { at: number }) => number}
 */
const beatOfVerdict = (story, verdict) => beatAt(story, Math.max(FIRST_INSTANT, verdict.at));
