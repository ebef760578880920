/**
 * The clock that plays a run. Nothing else in the player reads the time.
 *
 * @import { Happening, Scene } from "./types.js"
 * @import { Run } from "./run.js"
 */
import { still } from "./draw/messages.js";
import { sentenceOf } from "./simulation/story.js";
import { beatAt, endOf } from "./simulation/story_timing.js";

/** The time it takes to read a text, in milliseconds; the same as in crates/story/src/lib.rs. */
const readingMs = (/** @type {string} */ text) => 700 + 260 * text.split(/\s+/).length;
/**
 * The time for an event that repeats what another actor of the same role has just done, in
 * milliseconds.
 */
const GLANCE_MS = 500;
/** With reduced motion, how long a state is shown before the next one, in milliseconds. */
const [LEAP_MS, FIRST_LEAP_MS] = [1200, 400];
/**
 * How much of a run is simulated in one task, in events and messages, so that the page stays
 * responsive.
 */
export const WORK_MAX = 2000;

/**
 * The playback speed once the reader has left the story. A sentence stays long enough to be read,
 * and an event that repeats what another actor of the same role has done takes only a moment.
 * @type {(scene: Scene, run: Run) => number}
 */
function paceOf(scene, run) {
  // The cover shows no sentences.
  if (run.told() || document.body.matches(".cover")) return 1;
  const { events } = run.played;
  const isSaid = (/** @type {Happening} */ event) => sentenceOf(scene, event);

  const next = events.find((event) => event.at > run.now && isSaid(event));
  const last = events.findLast((event) => event.at <= run.now && isSaid(event));
  if (!next || !last) return 1;

  const before = events.findLast((event) => event.at < last.at && isSaid(event));
  const isLikeBefore =
    last.rule !== undefined && before?.rule === last.rule && before.me.role === last.me.role;

  const reads = isLikeBefore ? GLANCE_MS : readingMs(sentenceOf(scene, last));
  return Math.min(1, Math.max(1, next.at - last.at) / reads);
}

/** The clock of a run. */
export class Clock {
  /** Whether it is running. */
  moves = false;
  /** The time at which it stops: the end of the current beat if only that is being played. */
  until = Infinity;
  #scene;
  #run;
  #draw;
  #keep;
  /** The requested animation frame, and the time of the previous one. */
  #frame = 0;
  #time = 0;
  #timer = 0;

  /**
   * @param {Scene} scene
   * @param {Run} run
   * @param {() => void} draw
   * @param {() => void} keep updates the address
   */
  constructor(scene, run, draw, keep) {
    this.#scene = scene;
    this.#run = run;
    this.#draw = draw;
    this.#keep = keep;
  }

  /** Whether it keeps running after this beat. */
  get plays() {
    return this.moves && this.until === Infinity;
  }

  /** Plays up to the time `end`. */
  go(end = this.until) {
    this.#halt();
    this.until = end;
    this.moves = true;
    this.#draw();

    if (still.matches) {
      // A hidden tab gets no animation frames, so it makes no leaps.
      const ask = () => (this.#frame = requestAnimationFrame(() => this.#leap()));
      this.#timer = setTimeout(ask, this.plays ? this.#leapMs() / this.#run.speed : 0);
    } else {
      this.#time = performance.now();
      this.#ask();
    }
  }

  /**
   * Stops at a time, or plays on from there. A long run is simulated in several tasks. Until that
   * is complete, its end is the last event simulated so far.
   * @type {(time?: number, goesOn?: boolean) => void}
   */
  stop(time = this.#run.now, goesOn = false) {
    const run = this.#run;
    this.#halt();
    this.moves = false;

    run.played.advance(Infinity, WORK_MAX);
    const { rests, now } = run.played;
    run.now = Math.min(time, rests ? run.latest() : now);

    if (goesOn && (rests || run.now === time)) {
      const story = run.told();
      return this.go(story ? endOf(story, beatAt(story, run.now + 1)) : Infinity);
    }

    this.#keep();
    this.#draw();
    if (!rests) this.#timer = setTimeout(() => this.stop(time, goesOn));
  }

  /** Stops whatever is planned, so that there is never more than one clock. */
  #halt() {
    cancelAnimationFrame(this.#frame);
    clearTimeout(this.#timer);
  }

  #ask() {
    this.#frame = requestAnimationFrame((time) => this.#move(time));
  }

  /** Moves on by one frame. @type {(time: number) => void} */
  #move(time) {
    if (!this.moves) return;
    const run = this.#run;
    const [before, beat] = [run.now, run.beat()];

    // A hidden tab gets no animation frames. When it is visible again, the run continues where it
    // was.
    const passed = Math.max(0, Math.min(64, time - this.#time));
    const next = Math.min(this.until, before + passed * run.speed * paceOf(this.#scene, run));

    // The future is simulated bit by bit, so that clicks never have to wait for it. If a lot
    // happens, playback waits for the simulation.
    run.played.advance(Math.max(run.played.now, next) + 1000, WORK_MAX / 4);
    run.now = run.played.rests ? next : Math.min(next, run.played.now);

    const pause = this.#pauseSince(before);
    if (pause !== undefined) return this.stop(pause);
    // During a talk, the other window plays one beat at a time, so it must be told about the next
    // one.
    if (this.plays && run.beat() > beat) run.share();

    this.#draw();
    this.#time = time;
    this.#ask();
  }

  /**
   * The time at which the run pauses by itself, if it has come to that since the time `before`.
   * @param {number} before
   */
  #pauseSince(before) {
    const run = this.#run;
    const story = run.told();
    const turn = run.turnsAt();
    if (!story && before < turn && run.now >= turn) return turn;
    if (run.isOver() || run.now >= this.until) return run.now;

    if (!story || beatAt(story, before) === beatAt(story, run.now)) return undefined;

    // A violation should stay visible, so playback stops there, unless the author's own sentences
    // continue the story.
    const end = endOf(story, beatAt(story, before));
    const breaks = before < end && beatAt(story, turn) === beatAt(story, before);
    return breaks && !(story[3] && run.isWhole()) ? end : undefined;
  }

  /** With reduced motion, goes to the next state at once. */
  #leap() {
    const run = this.#run;
    const story = run.told();
    const next = story ? Math.min(this.until, endOf(story, run.beat() + 1)) : run.following();
    if (next === undefined || next === run.now) return this.stop();

    run.now = next;
    if (next === run.turnsAt() || next >= this.until) this.stop();
    else this.go();
  }

  /** With reduced motion, how long the current state is shown, in milliseconds. */
  #leapMs() {
    const story = this.#run.told();
    const beat = this.#run.beat();
    if (!story) return LEAP_MS;
    return beat ? endOf(story, beat) - endOf(story, beat - 1) : FIRST_LEAP_MS;
  }
}
