/**
 * The run that the reader plays: its clicks, its current time, and the earlier runs that it
 * branched off from.
 *
 * @import { Act, Branch, Click, Linked, Scene, Story, Timeline } from "./types.js"
 */
import { tellTalk } from "../reader/talk.js";
import { addressKeeper } from "./address.js";
import { Clock, WORK_MAX } from "./clock.js";
import { raw } from "./simulation/evaluate.js";
import { fragment } from "./simulation/link.js";
import { strike } from "./simulation/scene.js";
import { isOfNumbers } from "./simulation/strike.js";
import { playRun } from "./simulation/timeline.js";
import { beatAt, endOf, isTold, storyOf, telling } from "./simulation/story_timing.js";

export const SPEEDS = [1, 2, 4, 0.5];
const BRANCHES_MAX = 8;
/**
 * The time between two moves where readers deliver messages; the same as in
 * crates/generator/src/run/dare.rs.
 */
export const MOVE_MS = 1000;

/** The state of all actors at the end of a run, as text. @param {Timeline} played */
const stateOf = ({ world }) => JSON.stringify(
  world.actors.map(({ alive, apart, registers }) => [alive, apart || 0, ...registers.map(raw)]));

/**
 * The reader's run of a scene. Beats are those of the story that is being told; beat 0 is the
 * caption.
 */
export class Run {
  seed = 0;
  /** @type {Click[]} */
  clicks = [];
  /** The reader's current time, in milliseconds. */
  now = 0;
  played;
  /** The labels of the lines that are struck out, and of the numbers if these are others. */
  without;
  /** The earlier runs that this one branched off from. @type {Branch[]} */
  branches = [];
  speed = 1;
  /** Returns the fragment of its address, unless that is an ordinary link. @type {() => string} */
  address = () => "";
  #scene;
  #draw;
  #keep;
  #clock;
  /** The results of `clickedBeat`, which replays the story. @type {WeakMap<Timeline, number>} */
  #clickedBeats = new WeakMap();

  /**
   * @param {Scene} scene
   * @param {() => void} draw called after every change
   */
  constructor(scene, draw) {
    this.#scene = scene;
    this.#draw = draw;
    this.#keep = addressKeeper(scene, this);
    this.#clock = new Clock(scene, this, draw, this.#keep);
    this.without = scene.lacks;
    this.played = playRun(scene, 0, [], 0);
  }

  /** Whether it is playing. */
  get moves() {
    return this.#clock.moves;
  }

  /** Whether it keeps playing after this beat. */
  get plays() {
    return this.#clock.plays;
  }

  /** Whether the protocol has exactly the lines that it has when the slide opens. */
  isWhole() {
    return `${this.without}` === `${this.#scene.lacks}`;
  }

  /** The time of its last known event. */
  latest() {
    const { events, stopped } = this.played;
    const story = this.told();
    const end = story ? endOf(story, Infinity) : 0;
    return Math.max(stopped?.at || end, events.at(-1)?.at || 0);
  }

  isOver() {
    return this.played.rests && this.now >= this.latest();
  }

  /**
   * The time at which it pauses by itself because it violates a claim or reaches a goal. Never 0.
   */
  turnsAt() {
    return Math.max(1, /** @type {any} */ (this.played.verdict?.at));
  }

  /** The verdict on it, if that applies at the current time. */
  verdict() {
    const story = this.told();
    const turn = this.turnsAt();
    const isNow = story
      ? this.now >= turn && this.beat() === beatAt(story, turn)
      : this.now === turn;

    return isNow ? this.played.verdict : undefined;
  }

  /** The next moment at which something happens. Undefined if nothing more happens. */
  following() {
    this.played.advance(Infinity, 1);
    const next = this.played.events.find((event) => event.at > this.now)?.at;
    // All events at that moment are shown together.
    if (next !== undefined) this.played.advance(next, WORK_MAX);
    return next;
  }

  /** The story with which it begins; before the first click, that of the slide. */
  story() {
    const { stories } = this.#scene;
    return this.clicks.length ? storyOf(this.#scene, this.clicks) : stories[0];
  }

  /** The story that is being told, if any. */
  told() {
    return isTold(this.#scene, this.clicks) ? this.story() : undefined;
  }

  /** Whether the reader has left a story. */
  #hasLeft() {
    return this.clicks[0]?.[1] === "leave" && !isTold(this.#scene, this.clicks);
  }

  /** The current beat. */
  beat() {
    const story = this.clicks.length ? this.told() : this.story();
    // Time only advances with the next frame, but the beat has already begun.
    const isOneBeat = this.moves && !this.plays;
    return story ? beatAt(story, isOneBeat ? this.#clock.until : this.now) : 0;
  }

  /**
   * The beat that the reader has reached by doing what the slide's story does, one click per beat,
   * or else 0. The story goes on from there, so that nobody has to watch the same step twice.
   */
  clickedBeat() {
    const { clicks, played } = this;
    const scene = this.#scene;
    const [story] = scene.stories;
    if (!story || this.told() || !played.rests || (this.story() ?? story) !== story) return 0;

    // Leaving the story is stored as a click, too.
    const beat = clicks.length + (this.#hasLeft() ? beatAt(story, clicks[0][0]) - 1 : 0);
    if (!beat || beat > story[2].length) return 0;

    if (!this.#clickedBeats.has(played)) {
      const told = playRun(scene, 0, telling(scene), endOf(story, beat));
      this.#clickedBeats.set(played, stateOf(told) === stateOf(played) ? beat : 0);
    }
    return this.#clickedBeats.get(played) ?? 0;
  }

  /** The beat to which `next` leads. */
  ahead() {
    const story = this.story() || this.#scene.stories[0];
    if (!story) return 0;
    if (this.clickedBeat()) return this.clickedBeat() + 1;
    return this.#hasLeft() ? beatAt(story, this.clicks[0][0]) : this.beat() + 1;
  }

  /** Goes to the next beat, or back to the story. Returns whether it did. */
  next() {
    const clicked = this.clickedBeat();
    if (!clicked && this.#hasLeft()) return this.#comeBack();
    const [first] = this.#scene.stories;
    const story = first && (this.told() || first);
    if (!story || clicked === story[2].length) return false;

    if (!isTold(this.#scene, this.clicks)) {
      if (this.clicks.length) this.#branch();
      this.#tell(0, endOf(story, clicked));
    }

    const beat = this.beat();
    if (beat >= story[2].length) return false;

    this.played.advance(endOf(story, beat + 1), WORK_MAX);
    this.now = endOf(story, beat);
    this.#clock.go(endOf(story, beat + 1));

    this.#keep();
    this.share();
    return true;
  }

  /** Goes to the end of the previous beat, or back to the story. Returns whether it did. */
  back() {
    if (this.#hasLeft()) return this.#comeBack();
    if (this.clicks.length && !isTold(this.#scene, this.clicks)) {
      if (this.#scene.drive === "network") this.undo();
      else this.reset();
      return true;
    }

    const beat = this.beat();
    if (beat) this.toBeat(beat - 1);
    return beat > 0;
  }

  /** Takes a reader who has left the story back to the end of the beat in which they left it. */
  #comeBack() {
    const [[left, , nth]] = this.clicks;
    const story = /** @type {Story} */ (this.#scene.stories[nth]);

    this.#branch();
    this.#tell(nth, endOf(story, beatAt(story, left)));
    this.#clock.stop();
    this.share();
    return true;
  }

  /** Tells a story of the scene, starting at the time `now`. */
  #tell(nth = 0, now = 0) {
    this.#change(0, telling(this.#scene, nth), now);
  }

  /** @type {(seed: number, clicks: Click[], now: number, ...known: any[]) => void} */
  #change(seed, clicks, now, until = 0, earlier, known) {
    this.played = playRun(this.#scene, seed, clicks, until, earlier, known);
    Object.assign(this, { seed, clicks, now });
    this.#keep();
  }

  /** Remembers the current run before the reader changes it. */
  #branch() {
    const { branches, seed, clicks, without } = this;
    this.branches = [...branches, { seed, clicks, without }].slice(-BRANCHES_MAX);
  }

  /** @param {string[]} without */
  #strike(without) {
    if (`${without}` === `${this.without}`) return;
    strike(this.#scene, without);
    this.without = this.#scene.without;
  }

  /** Shows the current state in the other window of a talk, too. */
  share() {
    const hash = fragment(this.#scene, this, this.moves ? "play" : "run");
    tellTalk({ run: hash, speed: this.speed });
  }

  /**
   * Handles a click, and plays until nothing more happens. One in the past starts a branch.
   * @type {(act: Act, ...about: number[]) => void}
   */
  click(act, ...about) {
    const { clicks, played } = this;
    const { verdict } = played;
    const isNetwork = this.#scene.drive === "network";
    // Nothing follows what readers were dared to do.
    if ((this.#scene.dare || this.#scene.homework) && verdict && this.now >= verdict.at) return;

    // A click never happens at time 0, so that it is possible to go back to before it.
    const now = isNetwork ? this.now + MOVE_MS : Math.max(1, Math.floor(this.now));
    const isInStory = this.now && clicks[0]?.[1] === "leave" && this.now < clicks[0][0];
    /** @type {Click[]} */
    const leaves = isInStory ? [[now, "leave", clicks[0][2]]] : [];
    const before = clicks.filter(([at]) => at <= this.now);
    const isPast = leaves.length + before.length < clicks.length;
    if (isPast && !isTold(this.#scene, clicks)) this.#branch();

    // Everything before the click is already simulated. For a click at the beginning, it is not
    // reused, because the time jumps from 0 to 1.
    const earlier = this.now < 1 ? undefined : played;
    const all = [...leaves, ...before, [now, act, ...about]];
    this.#change(this.seed, /** @type {Click[]} */ (all), now, now, earlier, before.length);

    const isBroken = this.played.verdict && this.played.verdict.at !== verdict?.at;
    if (isBroken) this.#clock.stop();
    else this.#clock.go(Infinity);
    this.share();
  }

  /** Plays or pauses. */
  toggle() {
    if (this.plays) this.#clock.stop();
    else {
      if (!this.clicks.length && this.story()) this.#tell();
      else if (this.isOver()) this.now = 0;
      this.#clock.go(Infinity);
    }
    this.share();
  }

  /**
   * Pauses. The returned function goes on, unless the run was not playing, or the reader has moved
   * to another moment since.
   */
  wait() {
    const { moves, until } = this.#clock;
    if (!moves) return () => {};

    this.#clock.stop();
    this.share();
    const { now } = this;
    return () => {
      if (this.now !== now) return;
      this.#clock.go(until);
      this.share();
    };
  }

  /** @param {number} time */
  to(time) {
    this.#clock.stop(Math.max(0, time));
    this.share();
  }

  /** Goes to the end of a beat. @type {(beat: number) => void} */
  toBeat(beat) {
    if (!this.clicks.length) this.#tell();
    this.to(endOf(/** @type {Story} */ (this.story()), beat));
  }

  /** Goes to the next or the previous moment at which something happens. @param {boolean} isOn */
  step(isOn) {
    const { events } = this.played;
    const before = events.findLast(({ at }) => at < Math.floor(this.now))?.at ?? 0;
    this.to(isOn ? (this.following() ?? Infinity) : before);
  }

  /** Takes back the last click. */
  undo() {
    const { clicks } = this;
    if (this.#hasLeft() && clicks.length < 3) this.#comeBack();
    else if (isTold(this.#scene, clicks)) this.back();
    else if (clicks.length) {
      const [last] = clicks[clicks.length - 1];
      const now = clicks.length > 1 ? Math.min(this.now, last) : 0;
      this.#change(this.seed, clicks.slice(0, -1), now);
    }

    this.to(this.now);
  }

  /** Plays these clicks up to the last one. @type {(clicks: Click[]) => void} */
  replay(clicks) {
    const now = clicks.at(-1)?.[0] || 0;
    this.#change(0, clicks, now, now);
    if (this.played.verdict) this.#clock.stop();
    else this.#clock.go(Infinity);
    this.share();
  }

  /** Repeats the same clicks with the next seed. */
  again() {
    this.#branch();
    const from = this.#hasLeft() ? this.clicks[0][0] : 0;
    this.#change(this.#nextSeed(), this.clicks, from);
    this.#clock.go(Infinity);
    this.share();
  }

  #nextSeed() {
    return (this.seed + 1) % this.#scene.seeds.length;
  }

  /** Goes back to the opening. After free play, the next try gets other delays. */
  reset() {
    const hasPlayed = !this.told() && (this.clicks.length > 0 || this.now > 0);
    this.branches = [];
    this.#strike(this.#scene.lacks);
    this.#change(hasPlayed ? this.#nextSeed() : this.seed, [], 0);
    this.to(0);
  }

  /** Switches to an earlier run, which the current one replaces in the list. @param {number} nth */
  turn(nth) {
    const { seed, clicks, without } = this.branches[nth];
    this.branches[nth] = { seed: this.seed, clicks: this.clicks, without: this.without };
    this.#strike(without);
    this.#change(seed, clicks, 0);
    this.to(Infinity);
  }

  /** @param {Linked} linked */
  open({ seed, clicks, now, moves, without }) {
    this.#strike(without);
    this.#change(seed, clicks, 0);
    this.#clock.stop(now, moves);
  }

  /**
   * Plays the same clicks without these lines. With other numbers, the run starts anew.
   * @type {(without: string[]) => void}
   */
  strike(without) {
    const isSame = this.without.find(isOfNumbers) === without.find(isOfNumbers);
    const { seed, clicks, now } = isSame ? this : { seed: 0, clicks: [], now: 0 };
    this.#strike(without);
    // A run that a search found without some line does not apply to this protocol.
    const isFound = clicks[0]?.[1] === "leave" && !this.#scene.stories[clicks[0][2]];
    this.#change(seed, isFound ? [] : clicks, 0);
    // Where actors act by themselves, they begin at once.
    if (!isSame && !this.clicks.length && !this.story() && this.following()) this.toggle();
    else this.to(now);
  }

  /** Plays the run that a search found without the line that is struck out. */
  show() {
    this.#tell(1);
    this.#clock.go(Infinity);
    this.share();
  }

  faster() {
    this.speed = SPEEDS[(SPEEDS.indexOf(this.speed) + 1) % SPEEDS.length];
    this.#draw();
    this.share();
  }
}
