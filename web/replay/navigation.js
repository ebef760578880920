/**
 * Turns Next, Back and their relatives into movements through a film.
 *
 * Going forward plays a step, and going back jumps to the end of one. Back from the reader's first
 * step rejoins the story or the opening, and saves their run. After their run, the reader can go on
 * to the story, and Back then returns to that run.
 *
 * @import { FilmStep } from "../shared/api.js"
 * @import { DecodedFilm } from "./film.js"
 * @import { Run } from "./run.js"
 */
import { seedOf } from "./film.js";

export class Navigation {
  #film;
  #run;

  /** @param {DecodedFilm} film @param {Run} run */
  constructor(film, run) {
    this.#film = film;
    this.#run = run;
  }

  /** The step that Next leads to. */
  upcoming() {
    const run = this.#run;
    const clicked = this.#film.runs[run.motion?.exit?.run ?? -1];
    if (clicked && (this.skips() || !run.motion?.exit?.beats)) return clicked.steps.at(-1);
    // Without a story, Next does not start actors that act by themselves.
    if (!run.isOwn() && !this.#film.story) return undefined;
    return run.steps.slice(run.position()).at(this.skips() ? -1 : 0);
  }

  /** Whether Next would jump to the end. */
  skips() {
    return this.#run.isOwn() && this.#run.plays;
  }

  /**
   * Plays the next step, or jumps to the outcome if the reader's own run is playing. A pending
   * click is part of that outcome, and in a story it is the next step.
   */
  next() {
    const run = this.#run;
    const step = this.upcoming();
    if (step && this.skips()) {
      while (run.hasPendingClick()) run.settle();
      run.stopAt(Infinity);
    } else if (run.hasPendingClick()) run.settle();
    else if (step) this.#playStep(step);
    return !!step;
  }

  /** Goes to the end of the previous step. Returns whether there is one. */
  back() {
    const position = this.#run.position();
    // If the reader's run has led to this beat, the way back leads to that run.
    const leadsToRun = position <= (this.runBeforeStory()?.leadsToBeat ?? -1);
    if (leadsToRun) this.turn(this.#run.branches.length - 1);
    else if (position) this.toStep(position - 1);
    return leadsToRun || position > 0;
  }

  /** Goes to the end of a step, counted from 1. @param {number} position */
  toStep(position) {
    const run = this.#run;
    const step = run.steps[Math.min(position, run.steps.length) - 1];
    if (!run.isOwn()) this.toBeat(step?.beat ?? 0);
    else if (!step || step.beat) this.rejoin(step?.beat ?? 0);
    else run.stopAt(step.end);
  }

  /** Goes to the end of a beat of the story. @param {number} beat */
  toBeat(beat) {
    const { story } = this.#film;
    this.#run.stopAt(story?.steps[beat - 1]?.end ?? 0, story);
  }

  /** Goes back to the reader's first step, from which Next walks through the run. */
  explain() {
    const step = this.#run.steps.find(({ beat }) => !beat);
    if (step) this.#playStep(step);
  }

  /** Plays the next beats of the story without stopping between them. @param {number} count */
  playBeats(count) {
    const beats = this.#film.story?.steps.slice(this.#run.beat()) ?? [];
    this.#playStep(beats[0], count > 1 ? beats[count - 1].end : undefined);
  }

  /** @param {FilmStep} step @param {number} [until] a later time up to which it plays on */
  #playStep(step, until) {
    const run = this.#run;
    const { story = run.baked, isAutomatic, travelMs } = this.#film;

    // Where a step is a single moment, the arrival that leads to it is played, too.
    const previousEnd = run.steps[run.steps.indexOf(step) - 1]?.end ?? step.start;
    const leadInMs = isAutomatic && !step.beat ? travelMs : 0;
    const start = Math.max(previousEnd, step.start - leadInMs, 1);
    run.load(step.beat ? story : run.baked, start);
    run.start(until ? { until } : { step });
  }

  toNextEvent() {
    const { now } = this.#run;
    this.toEvent(this.#listStops().find(({ at }) => at > now)?.at ?? Infinity);
  }

  toPreviousEvent() {
    const now = Math.floor(this.#run.now);
    this.toEvent(this.#listStops().findLast(({ at }) => at < now)?.at ?? 0);
  }

  /** Goes to a time of the run, which at the opening is the story. @param {number} time */
  toEvent(time) {
    this.#run.stopAt(time, this.#shownRun());
  }

  /** The shots of that run in which something happens. An arrival may have no sentence. */
  #listStops() {
    return this.#shownRun().shots.filter(({ at, event, run }) =>
      event || Object.values(run.flights).some(([, arrives]) => arrives === at));
  }

  /** Those that have a sentence about their event. */
  listEvents() {
    return this.#shownRun().shots.filter(({ event }) => event);
  }

  #shownRun() {
    return (this.#run.isBeforeStory() && this.#film.story) || this.#run.baked;
  }

  /** The number of the story's sentences that the reader has seen before their first click. */
  beatsBeforeBranch() {
    return this.#run.baked.steps.filter(({ beat }) => beat).length;
  }

  /** Goes from the reader's run to the story, at the sentence where they have left it. */
  goOnToStory() {
    const beat = Math.max(1, this.beatsBeforeBranch());
    this.#run.saveBranch({ leadsToBeat: beat });
    if (this.#film.story) this.#playStep(this.#film.story.steps[beat - 1]);
  }

  /** The reader's run, while they see the story that has followed it. */
  runBeforeStory() {
    const last = this.#run.branches.at(-1);
    return this.#run.baked.kind === "story" && last?.leadsToBeat ? last : undefined;
  }

  /** Goes from the reader's run to the end of a beat, or to the opening. @param {number} beat */
  rejoin(beat) {
    const run = this.#run;
    run.saveBranch();
    if (beat) this.toBeat(beat);
    else run.stopAt(0, this.#film.openings[seedOf(run.baked)]);
  }

  /** Switches to an earlier run, which the current one replaces in the list. @param {number} nth */
  turn(nth) {
    const [{ baked }] = this.#run.branches.splice(nth, 1);
    this.#run.saveBranch();
    this.#run.stopAt(Infinity, baked);
  }
}
