/**
 * The clock that plays a run. Nothing else in the player reads the time. A story has the time for
 * reading in its schedule; any other run is never slower than real time, however much is said about
 * it.
 *
 * @import { Due, Scene } from "./types.js"
 * @import { Run } from "./run.js"
 */
import { still } from "./draw/visible_messages.js";
import { beatAt, endOf } from "./simulation/story_timing.js";
import { cutOffEndpoint } from "./simulation/world.js";

/** The longest time that one frame can stand for, in milliseconds. */
const FRAME_MS_MAX = 250;
/** With reduced motion, how long a state is shown before the next one, in milliseconds. */
const [LEAP_MS, FIRST_LEAP_MS] = [1200, 400];
/**
 * How much of a run is simulated in one task, in events and messages, so that the page stays
 * responsive.
 */
export const WORK_MAX = 2000;

/** The shortest wait that counts as a long timeout, in milliseconds. */
const LONG_TIMEOUT_MS = 2000;
/** How long a run keeps its normal pace after a click, in milliseconds. */
const AFTER_CLICK_MS = 2000;
/** The pace of a run that waits for timeouts: while messages travel, and while none does. */
const [BRISK, FAST] = [2, 4];

/** Whether a timer was set to a long, random time. @param {Due} timer */
function isLongTimeout({ what: [, me, rule] }) {
  const [least, most] = me.rules[rule].trigger.Action?.after ?? [];
  return typeof least === "number" && least >= LONG_TIMEOUT_MS && most !== least;
}

/**
 * How many times faster than real time a run plays. Random timeouts must be long compared with the
 * slow messages of a picture, and may take several rounds to break a tie. So free play speeds up
 * while such timeouts are the only timers, apart from those of actors that are cut off. This
 * changes only when readers see a moment, never the run.
 * @param {Run} run
 */
function paceOf(run) {
  const [clickedAt = 0] = run.clicks.findLast(([at]) => at <= run.now) ?? [];
  if (run.told() || run.now < clickedAt + AFTER_CLICK_MS) return 1;

  const { past, world, flying } = run.played.at(run.now);
  const { waits } = past.at(-1)?.pending ?? run.played.pending;
  const timers = waits.filter(({ what: [, me] }) => !world.actors[me.id].apart);
  if (!timers.length || !timers.every(isLongTimeout)) return 1;

  const willArrive = [...flying].some(({ from, to }) =>
    world.actors[to.id].alive && !cutOffEndpoint(world, from, to));
  return willArrive ? BRISK : FAST;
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
  /** The requested animation frame, and the time of the previous one or of the next leap. */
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

  /**
   * Plays up to the time `end`.
   * @param {number} [end]
   * @param {number} [since] the real time at which the current state was due
   */
  go(end = this.until, since = performance.now()) {
    this.#halt();
    this.until = end;
    this.moves = true;
    this.#draw();

    if (still.matches) {
      // A hidden tab gets no animation frames, so it makes no leaps.
      const ask = () => (this.#frame = requestAnimationFrame(() => this.#leap()));
      // The time for drawing counts as waiting, so that it does not add up.
      this.#time = since + (this.plays ? this.#leapMs() / this.#run.speed : 0);
      this.#timer = setTimeout(ask, this.#time - performance.now());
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
    const passed = Math.max(0, Math.min(FRAME_MS_MAX, time - this.#time));
    const next = Math.min(this.until, before + passed * run.speed * paceOf(run));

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

    if (!story) return undefined;

    // A violation should stay visible, so playback stops there, unless the author's own sentences
    // continue the story.
    const end = endOf(story, beatAt(story, before));
    const breaks = before < end && end <= run.now && beatAt(story, turn) === beatAt(story, before);
    return breaks && !(story[3] && run.isWhole()) ? end : undefined;
  }

  /** With reduced motion, goes to the next state at once. */
  #leap() {
    const run = this.#run;
    const story = run.told();
    const next = story ? Math.min(this.until, endOf(story, run.beat() + 1)) : this.#nextState();
    if (next === undefined || next === run.now) return this.stop();

    run.now = next;
    if (next === run.turnsAt() || next >= this.until) this.stop();
    else this.go(this.until, Math.max(this.#time, performance.now() - FRAME_MS_MAX));
  }

  /**
   * With reduced motion, the time of the next state in free play. Events in quick succession are
   * shown together: those that happen while the fastest message travels. No leap skips a verdict.
   */
  #nextState() {
    const run = this.#run;
    const following = run.following();
    if (following === undefined) return undefined;

    const [latency] = this.#scene.constants.latencyMs;
    const next = Math.max(following, run.now + latency * Math.min(BRISK, paceOf(run)));
    run.played.advance(next, WORK_MAX);
    const turn = run.turnsAt();
    const end = run.played.rests ? run.latest() : run.played.now;
    return Math.max(following, Math.min(next, end, turn > run.now ? turn : Infinity));
  }

  /** With reduced motion, how long the current state is shown, in milliseconds. */
  #leapMs() {
    const story = this.#run.told();
    const beat = this.#run.beat();
    if (!story) {
      // Readers must see what their click has done before anything else happens.
      if (this.#run.clicks.at(-1)?.[0] === this.#run.now) return LEAP_MS;
      const gap = (this.#nextState() ?? Infinity) - this.#run.now;
      return Math.min(LEAP_MS, gap / paceOf(this.#run));
    }
    return beat ? endOf(story, beat) - endOf(story, beat - 1) : FIRST_LEAP_MS;
  }
}
