/**
 * Describes the run for the other window of a talk, and follows that window's descriptions.
 *
 * A talk has two windows that mirror each other. They exchange the same description that a link
 * contains, and each then plays by its own clock. A change is *news* if the other window has to be
 * sent it. What came from there is never news, or the two would echo each other forever.
 * ../../slide/links.js does the sending and receiving.
 *
 * @import { Linked, Scene } from "../types.js"
 * @import { Branches } from "./branches.js"
 * @import { Navigation } from "./navigation.js"
 * @import { Playhead } from "./playhead.js"
 * @import { Strikes } from "./strikes.js"
 */
import { isTold } from "../simulation/story_timing.js";

export class Mirror {
  #scene;
  #playhead;
  #branches;
  #strikes;
  #navigation;
  /** The clicks of the link that was opened last. @type {Linked["clicks"] | undefined} */
  #opened;

  /**
   * @param {Scene} scene
   * @param {Playhead} playhead
   * @param {Branches} branches
   * @param {Strikes} strikes
   * @param {Navigation} navigation
   */
  constructor(scene, playhead, branches, strikes, navigation) {
    this.#scene = scene;
    this.#playhead = playhead;
    this.#branches = branches;
    this.#strikes = strikes;
    this.#navigation = navigation;
  }

  /** All that a link to the reader's place is made from. */
  snapshot() {
    const { recording: { seed, clicks, played }, now } = this.#playhead;
    return { seed, clicks, now, played, without: this.#strikes.without };
  }

  /**
   * The run as the other window should show it. A link cannot ask for a single step of the reader's
   * own run to be played, so that window jumps to the end of the step.
   */
  shared() {
    const playhead = this.#playhead;
    const stepEnd = playhead.phase === "own" ? playhead.singleStep()?.end : undefined;
    const isMoving = playhead.isMoving && stepEnd === undefined;
    return { ...this.snapshot(), now: stepEnd ?? playhead.now, isMoving };
  }

  /** Whether the run has come from a link, and the reader has changed none of its clicks. */
  isOpened() {
    return this.#playhead.recording.clicks === this.#opened;
  }

  /** Opens the run of a link, or of the other window of a talk. @param {Linked} linked */
  open({ seed, clicks, now, moves: isMoving, without }) {
    const playhead = this.#playhead;
    // If the other window has gone on to the story, or back to it, it has saved the reader's run.
    if (!clicks.length || isTold(this.#scene, clicks)) {
      const successor = isMoving
        ? { leadsToBeat: Math.max(1, this.#navigation.beatsBeforeBranch()) }
        : {};
      this.#branches.save(playhead.recording, successor);
    }

    this.#strikes.apply(without);
    this.#opened = clicks;
    playhead.load(seed, clicks);
    playhead.recording.planPast(now);
    playhead.seek(now);
    if (!isMoving || playhead.isOver()) return playhead.notify({ isNews: false });

    // A story is followed one beat at a time.
    const step = playhead.told() && playhead.recording.steps.find(({ end }) => end > playhead.now);
    playhead.start(step && { name: "step", step }, { isNews: false });
  }

  /** Takes over the speed of the other window. @param {number} speed */
  matchSpeed(speed) {
    this.#playhead.matchSpeed(speed);
  }
}
