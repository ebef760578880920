/**
 * Keeps the run of a slide and the reader's place in it. Every click, key and link ends up as a
 * call of a method of `Run`, and the page is drawn from what `Run` then answers.
 *
 * Readers can watch the author's story, interfere with it at any moment, go back, and share what
 * they see. To make all of that one mechanism, a run is only a seed and a list of timed clicks,
 * from which the simulation computes a timeline. Going back just changes the time, and Undo drops a
 * click and simulates again. The clicks also say what kind of run it is:
 *
 * - Without any, the slide is at its opening, or its actors have begun by themselves.
 * - While a story is *told*, the only click is one that leaves it, at a time that no run reaches.
 *   The steps of a story are called *beats*, and count from 1.
 * - Any other clicks are the reader's *own* run. If it began in a story, the first one leaves that.
 *
 * For example, in a story whose first beat ends after 3000 ms:
 *
 *     call                               clicks                          now
 *     new Run(…)                         none                            0
 *     next(), and some calls of tick()   leave at 600001                 3000
 *     click({ what: "kill", actor: 1 })  leave at 3000, kill at 3001     3001
 *     back()                             leave at 600001                 3000
 *
 * The last call rejoins the story, and keeps the run with the crash as a *branch*, to which `turn`
 * can return.
 *
 * The following always holds:
 *
 * - The timeline is that of the seed and the clicks, because only `#load` replaces any of the
 *   three. A long one is simulated in slices, so its end may not be known yet.
 * - The steps are derived from the timeline, and the current step from the time.
 * - Nothing here touches the page or reads a clock. Time passes only in `tick`.
 *
 * To follow a click, read `click`, `make` and `#branchOff`, and then ../simulation/timeline.js.
 * steps.js divides a timeline into steps, and mode.js says whether time passes.
 *
 * @import { Branch, Click, Linked, Scene, Story, Timeline } from "../types.js"
 * @import { Move, PlayedRun } from "./clicks.js"
 * @import { Playing, Start, Stepping, Trigger } from "./mode.js"
 * @import { Step } from "./steps.js"
 */
import { actorOf, beginsWith } from "../simulation/moves.js";
import { isGame, momentOfClick } from "../simulation/offers.js";
import { strike } from "../simulation/scene.js";
import { beatAt, endOf, isTold, storyOf, telling } from "../simulation/story_timing.js";
import { isOfNumbers } from "../simulation/strike.js";
import { playRun } from "../simulation/timeline.js";
import {
  addMoves, countMatchingBeats, isAction, moveFor, nextInStory, WORK_MAX,
} from "./clicks.js";
import { chosenMode, nextMode, PAUSED } from "./mode.js";
import { leapAhead, moveAhead } from "./pace.js";
import { offersOf } from "./signs.js";
import { planSteps, stepsOfStory } from "./steps.js";

/** The speeds through which `faster` cycles. */
const SPEEDS = [1, 2, 4, 0.5];
/** How many earlier runs are remembered. */
const BRANCHES_MAX = 8;
/** How much of the future one tick simulates, in events and messages. */
const WORK_PER_TICK = WORK_MAX / 4;

export class Run {
  /** Chooses the delays of messages and timers. */
  #seed = 0;
  /** @type {Click[]} */
  #clicks = [];
  #now = 0;
  #played;
  #without;
  /** @type {Branch[]} */
  #branches = [];
  #speed = 1;
  #isStorySeen = false;
  #scene;
  #onChange;
  #mode = PAUSED;
  /** Whether it stands still because of Pause, and not for a menu or at the end of a step. */
  #isHeld = false;
  /** The story up to its preview. @type {Timeline | undefined} */
  #previewTimeline;
  /**
   * The steps, and what they were planned from. For `passed`, see `planSteps`.
   * @type {{ passed: number, inputs: unknown[], steps: Step[] }}
   */
  #plan = { passed: 0, inputs: [], steps: [] };

  /**
   * @param {Scene} scene
   * @param {(change: { isNews: boolean }) => void} onChange called whenever the page has to be
   *   drawn, except for the frames of an animation. A talk has two windows that mirror each other,
   *   and a change is news unless the other one knows it already.
   */
  constructor(scene, onChange) {
    this.#scene = scene;
    this.#onChange = onChange;
    this.#without = scene.lacks;
    this.#played = playRun(scene, 0, [], 0);
  }

  // What the run is, and where the reader is in it

  get seed() {
    return this.#seed;
  }

  get clicks() {
    return this.#clicks;
  }

  /** The reader's place, in milliseconds of the run. */
  get now() {
    return this.#now;
  }

  /** The timeline, as far as it has been simulated. */
  get played() {
    return this.#played;
  }

  /** The labels of the lines that are struck out, and of any other numbers that were chosen. */
  get without() {
    return this.#without;
  }

  /** The earlier runs that this one branched off from. */
  get branches() {
    return this.#branches;
  }

  get speed() {
    return this.#speed;
  }

  /** Whether the reader has been to the last sentence of the slide's story. */
  get isStorySeen() {
    return this.#isStorySeen;
  }

  /** The clicks up to the reader's place. */
  clicksSoFar() {
    return this.#clicks.filter(({ at }) => at <= this.#now);
  }

  /** All that a link to the reader's place is made from. */
  snapshot() {
    const { seed, clicks, now, played, without } = this;
    return { seed, clicks, now, played, without };
  }

  /** Whether time passes. */
  get moves() {
    return chosenMode(this.#mode).name !== "paused";
  }

  /** Whether it goes on by itself after the current step. */
  get plays() {
    return chosenMode(this.#mode).name === "playing";
  }

  /** Whether the reader has pressed Pause, and more would happen. */
  isPaused() {
    return this.#isHeld && !this.isOver();
  }

  /** The step after which it stops, if only one is being played. */
  #singleStep() {
    return this.#mode.name === "stepping" ? this.#mode.step : undefined;
  }

  /** Before the first click, these are the steps of the slide's story. */
  get steps() {
    const { played, clicks } = this;
    const { passed } = this.#plan;
    // Planning is expensive, so it is only repeated when the timeline is new or has grown.
    const inputs = [played, played.work, played.rests];
    const isStale = inputs.some((input, index) => input !== this.#plan.inputs[index]);
    if (isStale) {
      const steps = !clicks.length && this.story()
        ? stepsOfStory(this.story())
        : planSteps(this.#scene, this, passed);
      this.#plan = { passed, inputs, steps };
    }
    return this.#plan.steps;
  }

  /** Lets the steps go on past any verdict or stall before a time. @param {number} time */
  #planPast(time) {
    this.#plan = { passed: time, inputs: [], steps: [] };
  }

  /** The time that decides which sentence is shown. A step that is played shows it at once. */
  #sentenceTime() {
    return Math.max(this.#now, this.#singleStep()?.start ?? 0);
  }

  /** The number of the current step. Before the first, it is 0. */
  position() {
    // A beat begins right after the one before has ended.
    const time = this.isOwn() ? this.#sentenceTime() : Math.ceil(this.#sentenceTime());
    return this.steps.findLastIndex(({ start }) => start <= time) + 1;
  }

  /** The current sentence of the reader's own run. */
  sentence() {
    const time = this.#sentenceTime();
    return this.steps[this.position() - 1]?.sentences.findLast(({ at }) => at <= time);
  }

  /** The story with which it begins; before the first click, that of the slide. */
  story() {
    return this.#clicks.length ? storyOf(this.#scene, this.#clicks) : this.#scene.stories[0];
  }

  /** The story that is being told, if any. */
  told() {
    return isTold(this.#scene, this.#clicks) ? this.story() : undefined;
  }

  /** Whether the slide has a story, and neither that nor any other run has been loaded. */
  #isBeforeStory() {
    return !this.#clicks.length && !!this.story();
  }

  /** The current beat of the story that is being told, or else 0. */
  beat() {
    return this.told() ? this.position() : 0;
  }

  /** Whether the reader has a run of their own. Actors may also have begun by themselves. */
  isOwn() {
    if (this.#clicks.length) return !this.told();
    return !this.story() && (this.#now > 0 || this.moves);
  }

  /** Whether the protocol has exactly the lines that it has when the slide opens. */
  isWhole() {
    return `${this.#without}` === `${this.#scene.lacks}`;
  }

  /** Whether the reader sees what has come of their run. */
  hasEnded() {
    return this.sentence()?.kind === "ending";
  }

  /** Whether the reader sees the end of their run, or of the story. */
  isFinished() {
    return this.hasEnded() || (this.beat() > 0 && this.beat() === this.steps.length);
  }

  /** Whether the reader has done what a game or a homework asks for. */
  isWon() {
    const { dare, homework } = this.#scene;
    return !!(dare || homework) && this.#now >= (this.#played.verdict?.at ?? Infinity);
  }

  /** Whether `tick` has anything to do. */
  isBusy() {
    return this.#mode !== PAUSED || (this.isOwn() && !this.#played.rests);
  }

  /** The time at which it ends, as far as that is known. */
  latest() {
    const lastStep = this.steps.at(-1);
    const endOfSteps = lastStep?.end ?? 0;
    if (lastStep?.sentences.at(-1)?.kind === "ending" || this.told()) return endOfSteps;

    const { events, now: simulatedUntil, rests } = this.#played;
    const lastEventAt = events.at(-1)?.at ?? 0;
    return Math.max(endOfSteps, rests ? lastEventAt : simulatedUntil);
  }

  /** Whether the reader is at its end, and nothing is left to simulate. */
  isOver() {
    return this.#played.rests && this.#now >= this.latest();
  }

  /** The verdict on it, if that is what the current step is about. */
  verdict() {
    const { verdict } = this.#played;
    const story = this.told();
    if (!verdict || this.#now < verdict.at) return undefined;

    const isCurrent = story
      ? this.beat() === beatOfVerdict(story, verdict)
      : this.sentence()?.words === verdict.words;
    return isCurrent ? verdict : undefined;
  }

  /** The next moment at which something happens. Undefined if nothing more happens. */
  following() {
    this.#played.advance(Infinity, 1);
    const next = this.#played.events.find((event) => event.at > this.#now)?.at;
    // All events at that moment are shown together.
    if (next !== undefined) this.#played.advance(next, WORK_MAX);
    return next;
  }

  /** What a click can do to each actor, and the actor to click next. */
  offers() {
    return offersOf(this.#scene, this, this.#endOfPlayingBeat());
  }

  /**
   * A quick reader clicks the next actor while a beat still plays, and means the moment at its end.
   * A crash cannot wait like that.
   */
  #endOfPlayingBeat() {
    return this.moves && this.told() ? this.steps[this.position() - 1]?.end : undefined;
  }

  // Going from step to step

  /** The step that Next leads to. Undefined if it turns the slide. */
  upcoming() {
    if (!this.isOwn()) return this.story() && this.steps[this.position()];

    const laterSteps = this.steps.slice(this.position());
    if (!this.plays) return laterSteps[0];

    const hasNoOutcome = (this.#played.cut || this.#scene.endless) && !this.#played.verdict;
    return hasNoOutcome ? undefined : laterSteps.at(-1);
  }

  /** Whether Next would jump to the end. */
  skips() {
    return this.isOwn() && this.plays;
  }

  /** Plays the next step, or jumps to the outcome of a run that plays. Returns whether it did. */
  next() {
    const step = this.upcoming();
    if (!step) return false;

    if (this.skips()) this.to(Infinity);
    else this.#playStep(step);
    return true;
  }

  /** Goes to the end of the previous step. Returns whether there is one. */
  back() {
    const position = this.position();

    // If the reader's run has led to this beat, the way back leads to that run.
    if (position <= (this.runBeforeStory()?.leadsToBeat ?? -1)) {
      this.turn(this.#branches.length - 1);
      return true;
    }

    if (position || this.isOwn()) this.toStep(position - 1);
    return position > 0;
  }

  /**
   * Goes to the end of a step. Before the reader's first one, that rejoins the story.
   * @param {number} position
   */
  toStep(position) {
    const step = this.steps[Math.min(position, this.steps.length) - 1];
    if (!this.isOwn()) return this.toBeat(step?.beat ?? 0);
    if (!step || step.beat) return this.#rejoin(step?.beat);

    const isLast = step === this.steps.at(-1);
    this.to(isLast ? Infinity : step.end);
  }

  /** Goes to the end of a beat of the story. @param {number} beat */
  toBeat(beat) {
    const story = this.story();
    if (this.#isBeforeStory()) this.#loadStory();
    this.to(story ? endOf(story, beat) : 0);
  }

  /** Goes back to the reader's first step, from which Next walks through the run. */
  explain() {
    const step = this.#firstOwnStep();
    if (step) this.#playStep(step);
  }

  #firstOwnStep() {
    return this.steps.find(({ beat }) => !beat);
  }

  /** The number of the story's sentences that the reader has seen before their first click. */
  beatsBeforeBranch() {
    const isFromPreview = this.#clicks[0]?.at === this.#previewTime();
    if (isFromPreview || this.story() !== this.#scene.stories[0]) return 0;
    return this.steps.filter(({ beat }) => beat).length;
  }

  /** Goes from the reader's run to the story, at the sentence where they have left it. */
  goOnToStory() {
    const beat = Math.max(1, this.beatsBeforeBranch());
    this.#saveBranch({ leadsToBeat: beat });
    this.#loadStory();
    this.#playStep(this.steps[beat - 1]);
  }

  /** The reader's run, while they see the story that has followed it. */
  runBeforeStory() {
    const last = this.#branches.at(-1);
    return this.told() && last?.leadsToBeat ? last : undefined;
  }

  /** @param {Step} step */
  #playStep(step) {
    if (this.#isBeforeStory()) this.#loadStory();
    this.#played.advance(step.end, WORK_MAX);

    // A milestone is a single moment, so the arrival that leads to it is played, too.
    const { drive, constants } = this.#scene;
    const isArrival = step.sentences[0]?.event?.envelope && step.start === step.end;
    const leadInMs = isArrival && drive === "auto" ? constants.travelMs : 0;

    const previousEnd = this.steps[this.steps.indexOf(step) - 1]?.end ?? 0;
    this.#now = step.beat ? previousEnd : Math.max(previousEnd, step.start - leadInMs);
    this.#start({ name: "step", step });
  }

  /** Goes back to the end of a beat of the story that the reader has left, or to the opening. */
  #rejoin(beat = 0) {
    const { at: leftAt, story: storyIndex } = this.#clicks[0] ?? {};
    const story = this.#clicks.length ? this.story() : undefined;
    const { preview } = this.#scene;
    const wasPreview = story && preview === beat && leftAt === this.#previewTime();

    this.#saveBranch();
    if (story && beat && !wasPreview) this.#loadStory(storyIndex, endOf(story, beat));
    else this.#load(this.#seed, [], 0);
    this.to(this.#now);
  }

  /**
   * The time at which a click leaves the preview. A story never rests there, so even a link shows
   * that the reader has yet to see its beginning.
   */
  #previewTime() {
    const { stories: [story], preview } = this.#scene;
    return story && preview ? endOf(story, preview) - 1 : 0;
  }

  /** The later moment of its story that the slide shows, as long as nothing has happened. */
  preview() {
    const scene = this.#scene;
    const previewTime = this.#previewTime();
    const isUntouched = !this.#clicks.length || this.told() === scene.stories[0];
    const hasBegun = this.#now || this.moves;
    if (!previewTime || !isUntouched || !this.isWhole() || hasBegun) return undefined;

    const clicks = telling(scene);
    this.#previewTimeline ??= playRun(scene, 0, clicks, previewTime + 1);
    return { seed: 0, clicks, played: this.#previewTimeline, now: previewTime };
  }

  /** The moment that the picture shows. */
  shownMoment() {
    const { played, now } = this.preview() ?? this;
    return played.at(now);
  }

  // Changing the state

  /** Reports a change, once the state is consistent again. */
  #notify({ isNews = true } = {}) {
    const isSlidesStory = this.beat() > 0 && this.told() === this.#scene.stories[0];
    this.#isStorySeen ||= isSlidesStory && this.beat() === this.steps.length;
    this.#onChange({ isNews });
  }

  /** @param {Trigger} trigger */
  #switchMode(trigger) {
    this.#mode = nextMode(this.#mode, trigger);
    if (this.moves) this.#isHeld = false;
  }

  /** Replaces the run with one of the scene's stories, paused at a time. */
  #loadStory(storyIndex = 0, now = 0) {
    this.#load(0, telling(this.#scene, storyIndex), now);
  }

  /**
   * Replaces the run with another, paused at a time.
   * @param {number} seed
   * @param {Click[]} clicks
   * @param {number} now
   * @param {Timeline} [reusable] a timeline whose beginning need not be simulated again
   * @param {number} [nSharedClicks] the number of clicks in that beginning
   */
  #load(seed, clicks, now, reusable, nSharedClicks) {
    this.#played = playRun(this.#scene, seed, clicks, reusable ? now : 0, reusable, nSharedClicks);
    this.#seed = seed;
    this.#clicks = clicks;
    this.#now = now;
    this.#planPast(0);
    this.#isHeld = false;
    this.#switchMode({ name: "pause" });
  }

  /**
   * Remembers the reader's run before another one takes its place.
   * @param {Pick<Branch, "isReplaced" | "leadsToBeat">} [successor]
   */
  #saveBranch(successor) {
    const { branches, seed, clicks, without } = this;
    if (!clicks.length || this.told()) return;
    this.#branches = [...branches, { seed, clicks, without, ...successor }].slice(-BRANCHES_MAX);
  }

  /** @param {string[]} without */
  #applyStrikes(without) {
    if (`${without}` === `${this.#without}`) return;
    strike(this.#scene, without);
    this.#without = this.#scene.without;
    this.#previewTimeline = undefined;
  }

  // Making moves

  /**
   * Makes the move that a reader means by a click in the picture: an actor does what the story has
   * it do next, or else the obvious thing. Returns whether that has an effect.
   * @param {Move} move
   */
  click(move) {
    const scene = this.#scene;
    if (move.what !== "act") return this.make(move);

    const me = actorOf(scene, move);
    const { lead, storyMove } = this.offers();
    if (storyMove && me === lead) return this.make(storyMove);

    const beatEnd = this.#endOfPlayingBeat();
    const moment = beatEnd ? this.#played.at(beatEnd) : this.shownMoment();
    return this.make(moveFor(scene, momentOfClick(scene, moment, me), me));
  }

  /**
   * Makes some moves at the same moment. If the story's next steps do just that, they are played.
   * Otherwise the run branches from the moment that is shown. Returns whether they have an effect.
   * @param {...Move} moves
   */
  make(...moves) {
    if (this.isWon()) return false;

    const preview = this.preview();
    if (preview) return this.#branchOff(preview, moves);

    const nBeats = this.#staysPaused(moves) ? 0 : this.#countMatchingBeats(this.beat(), moves);
    if (nBeats === 1) return this.next();
    // A reader who knows the story clicks to see other delays.
    if (!nBeats || this.#isStorySeen) return this.#branchOff(this, moves);

    this.#playBeats(nBeats);
    return true;
  }

  /** A reader pauses in order to crash several actors at one moment. @param {Move[]} moves */
  #staysPaused(moves) {
    return this.isPaused() && !isGame(this.#scene) && !moves.some(({ what }) => isAction(what));
  }

  /**
   * Plays a run that continues with these moves. Returns false if none of them has an effect.
   * @param {PlayedRun & { now: number }} shown this run, or the preview
   * @param {Move[]} moves
   */
  #branchOff(shown, moves) {
    const beatEnd = isAction(moves[0].what) ? this.#endOfPlayingBeat() : undefined;
    const branchTime = beatEnd || Math.floor(shown.now);
    const candidates = addMoves(this.#scene, shown, branchTime, moves);
    const clickTime = candidates[candidates.length - 1].at;
    const nOldClicks = candidates.length - moves.length;

    // The past need not be simulated again if the moves only extend this run. Leaving a story does
    // more: it reschedules the messages in flight, which a mere trial must not do to this timeline.
    const isLeaving = !branchTime || candidates[0] !== this.#clicks[0];
    const dropsClicks = this.#clicks.some(({ at }) => at > branchTime);
    let reusable = isLeaving || dropsClicks ? undefined : this.#played;

    // A trial run shows which of the moves have no effect.
    const { idle } = playRun(this.#scene, shown.seed, candidates, clickTime, reusable, nOldClicks);
    const clicks = candidates.filter((_, index) => index < nOldClicks || !idle.includes(index));
    if (clicks.length === nOldClicks) return false;

    // A reader who has gone back, and then clicks, may want to return to what came later.
    const staysPaused = this.#staysPaused(moves);
    const hasGoneBack = dropsClicks || (!this.moves && !this.isOver() && !staysPaused);
    if (hasGoneBack) this.#saveBranch({ isReplaced: true });

    // The picture keeps its messages in place if they are the same objects as before.
    const isImmediate = branchTime && clickTime === branchTime + 1;
    if (isImmediate && shown === this && this.told()) reusable = this.#played;

    this.#load(shown.seed, clicks, clickTime, reusable, isLeaving ? 0 : nOldClicks);
    this.#played.advance(clickTime);
    this.#isHeld = staysPaused;
    if (staysPaused) this.to(clickTime);
    else this.#start();
    return true;
  }

  /**
   * The number of beats after this one that do just what the moves would do.
   * @type {(beat: number, moves: Move[]) => number}
   */
  #countMatchingBeats(beat, moves) {
    const scene = this.#scene;
    const story = this.story();
    if (!story || this.isOwn() || !this.isWhole()) return 0;

    const clicks = this.#clicks.length ? this.#clicks : telling(scene);
    const played = this.#clicks.length ? this.#played : playRun(scene, 0, clicks, 0);
    return countMatchingBeats(scene, story, { seed: 0, clicks, played }, beat, moves);
  }

  /** Whether a click plays the story's step after this one. @param {number} beat */
  isClickedAfter(beat) {
    const story = this.story();
    if (!story || beat < 0) return false;

    const actor = nextInStory(this.#scene, story, endOf(story, beat));
    return !!actor && this.#countMatchingBeats(beat, [{ what: "act", actor: actor.id }]) > 0;
  }

  /** @param {number} count */
  #playBeats(count) {
    const beat = this.beat();
    if (!this.#clicks.length) this.#loadStory();
    this.#now = this.steps[beat].start;
    this.#start({ name: "play", until: this.steps[beat + count - 1].end });
  }

  // Playing and pausing

  /** Lets time pass, to the end of one step or of the run. @param {Start} trigger */
  #start(trigger = { name: "play" }, { isNews = true } = {}) {
    this.#played.advance(Infinity, WORK_MAX);
    const isDone = (trigger.name === "step" && this.#now >= trigger.step.end) || this.isOver();
    this.#switchMode(isDone ? { name: "pause" } : trigger);
    this.#notify({ isNews });
  }

  /** Stops at a time, or at the end. @param {number} time */
  to(time) {
    this.#seek(time);
    this.#notify();
  }

  /** @param {number} time */
  #seek(time) {
    this.#switchMode({ name: "seek", time });
    this.#approach(time);
  }

  /** A long run is simulated in several ticks, and until then ends early. @param {number} time */
  #approach(time) {
    this.#played.advance(Infinity, WORK_MAX);
    this.#now = Math.max(0, Math.min(time, this.latest()));
    if (this.#played.rests || this.#now >= time) this.#switchMode({ name: "arrive" });
  }

  /**
   * Lets some real time pass. With reduced motion, the run `leaps` from one sentence to the next.
   * @type {(realMs: number, motion?: { leaps?: boolean }) => void}
   */
  tick(realMs, { leaps = false } = {}) {
    const mode = this.#mode;
    if (mode.name === "seeking") {
      this.#approach(mode.time);
      return this.#notify({ isNews: false });
    }

    // The future is simulated bit by bit, so that clicks never have to wait for it.
    if (!this.#played.rests) this.#played.advance(Infinity, WORK_PER_TICK);
    if (mode.name === "paused") return this.#notify({ isNews: false });

    this.#passTime(mode, realMs * this.#speed, leaps);
  }

  /** @type {(mode: Playing | Stepping, elapsedMs: number, leaps: boolean) => void} */
  #passTime(mode, elapsedMs, leaps) {
    const oldPosition = this.position();
    const oldSentenceAt = this.sentence()?.at;
    const isStepping = mode.name === "stepping";
    const end = isStepping
      ? mode.step.end
      : Math.min(mode.until, this.#pauseOfStory() ?? this.latest());

    const reading = { place: this.#sentenceTime(), readMs: mode.readMs };
    let target;
    if (!leaps) target = moveAhead(this.#scene, this, reading, elapsedMs);
    else if (isStepping) target = end;
    else target = leapAhead(this.#scene, this, reading, elapsedMs);
    this.#now = Math.max(this.#now, Math.min(target, end));

    const isNewSentence = this.position() !== oldPosition || this.sentence()?.at !== oldSentenceAt;
    this.#switchMode(isNewSentence ? { name: "newSentence" } : { name: "read", elapsedMs });
    if (this.#now >= end && (this.#played.rests || isStepping)) this.#switchMode({ name: "pause" });

    // The other window of a talk plays a story one beat at a time, so it must hear about each.
    if (isNewSentence) this.#notify({ isNews: !!this.told() });
    else if (!this.moves) this.#notify({ isNews: false });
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
    const { verdict } = this.#played;
    if (!verdict || (story.isAuthored && this.isWhole())) return undefined;

    const end = endOf(story, beatOfVerdict(story, verdict));
    return this.#now < end ? end : undefined;
  }

  /** Plays or pauses. At a verdict, it plays on; at any other end, it starts over. */
  toggle() {
    this.#isHeld = this.plays;
    if (this.plays) return this.to(this.#now);

    if (this.#scene.endless && this.story() && !this.isOwn()) this.#leaveStory();
    else if (this.#isBeforeStory()) this.#loadStory();
    else if (this.canGoOn()) this.#planPast(this.#now + 1);
    else if (this.isOver()) this.#now = this.#firstOwnStep()?.start ?? 0;
    this.#start();
  }

  /** Lets the actors go on by themselves from the moment that is shown. */
  #leaveStory() {
    const now = Math.max(1, Math.floor(this.#now));
    const story = this.#clicks[0]?.story ?? 0;
    this.#load(this.#seed, [{ at: now, what: "leave", story }], now);
  }

  /** Whether it has stopped at a verdict, although more would happen. */
  canGoOn() {
    const { verdict, events } = this.#played;
    const isAtVerdict = this.hasEnded() && !this.isWon() && this.sentence()?.at === verdict?.at;
    return isAtVerdict && Number(events.at(-1)?.at) > Number(verdict?.at);
  }

  /**
   * Pauses. The returned function goes on, unless the run was not playing, or the reader has moved
   * to another moment since.
   */
  wait() {
    const { moves: wasMoving, now: pausedAt } = this;
    const step = this.#singleStep();
    if (wasMoving) this.to(pausedAt);
    return () => wasMoving && this.#now === pausedAt && this.#start(step && { name: "step", step });
  }

  /** Goes to the next moment at which something happens. */
  toNextEvent() {
    if (this.#isBeforeStory()) this.#loadStory();
    if (this.canGoOn()) this.#planPast(this.#now + 1);
    this.to(this.following() ?? Infinity);
  }

  /** Goes to the previous moment at which something has happened. */
  toPreviousEvent() {
    if (this.#isBeforeStory()) this.#loadStory();
    const previous = this.#played.events.findLast(({ at }) => at < Math.floor(this.#now));
    this.to(previous?.at ?? 0);
  }

  // Replacing the run with another

  /** Takes back the last click. */
  undo() {
    if (!this.isOwn()) {
      this.back();
      return;
    }

    const ownClicks = this.#clicks.filter(({ what }) => what !== "leave");
    if (ownClicks.length < 2) {
      const lastStoryStep = this.steps.findLast(({ beat }) => beat);
      return this.#rejoin(lastStoryStep?.beat);
    }

    const [previousAt, lastAt] = ownClicks.slice(-2).map(({ at }) => at);
    const justBeforeLast = Math.max(previousAt, lastAt - 1);
    this.#load(this.#seed, this.#clicks.slice(0, -1), Math.min(this.#now, justBeforeLast));
    this.to(this.#now);
  }

  /** Plays these clicks from the last one on. @type {(clicks: Click[]) => void} */
  replay(clicks) {
    if (!beginsWith(clicks, this.#clicks)) this.#saveBranch({ isReplaced: true });

    this.#load(0, clicks, clicks.at(-1)?.at ?? 0);
    this.#start();
  }

  /** Repeats the same clicks with the next seed. */
  again() {
    this.#saveBranch();
    const leftStoryAt = this.story() && this.isOwn() ? this.#clicks[0]?.at : undefined;
    this.#load(this.#nextSeed(), this.#clicks, leftStoryAt ?? 0);
    this.#start();
  }

  #nextSeed() {
    return (this.#seed + 1) % this.#scene.seeds.length;
  }

  /** Goes back to the opening. After a run of the reader's own, the next one has other delays. */
  reset() {
    const seed = this.isOwn() ? this.#nextSeed() : this.#seed;
    this.#branches = [];
    this.#applyStrikes(this.#scene.lacks);
    this.#load(seed, [], 0);
    this.to(0);
  }

  /** Switches to an earlier run, which the current one replaces in the list. @param {number} nth */
  turn(nth) {
    const [{ seed, clicks, without }] = this.#branches.splice(nth, 1);
    this.#saveBranch();
    this.#applyStrikes(without);
    this.#load(seed, clicks, 0);
    this.to(Infinity);
  }

  /** Opens the run of a link, or of the other window of a talk. @param {Linked} linked */
  open({ seed, clicks, now, moves: isMoving, without }) {
    // The other window of a talk has gone on to the story, or back to it.
    if (!clicks.length || isTold(this.#scene, clicks)) {
      this.#saveBranch(isMoving ? { leadsToBeat: Math.max(1, this.beatsBeforeBranch()) } : {});
    }

    this.#applyStrikes(without);
    this.#load(seed, clicks, 0);
    this.#planPast(now);
    this.#seek(now);

    const step = this.told() && this.steps.find(({ end }) => end > this.#now);
    if (isMoving && !this.isOver()) this.#start(step && { name: "step", step }, { isNews: false });
    else this.#notify({ isNews: false });
  }

  /** The run as the other window of a talk should show it, which cannot play a single step. */
  shared() {
    const stepEnd = this.isOwn() ? this.#singleStep()?.end : undefined;
    const moves = this.moves && stepEnd === undefined;
    return { ...this.snapshot(), now: stepEnd ?? this.#now, moves };
  }

  /**
   * Takes up what the reader had when they last left the slide. The caller draws the page.
   * @param {{ isStorySeen: boolean, branch?: Branch }} visit
   */
  recall({ isStorySeen, branch }) {
    this.#isStorySeen = isStorySeen;
    if (branch?.clicks.length) this.#branches = [branch];
  }

  /** Starts from an opening that homework has changed, before the page is first drawn. */
  reloadOpening() {
    this.#load(0, [], 0);
  }

  /**
   * Plays the same clicks without these lines. With other numbers, the run starts anew.
   * @type {(without: string[]) => void}
   */
  strike(without) {
    const hasSameNumbers = this.#without.find(isOfNumbers) === without.find(isOfNumbers);
    const { seed, clicks, now } = hasSameNumbers ? this : { seed: 0, clicks: [], now: 0 };
    const hadEnded = hasSameNumbers && this.hasEnded();
    this.#applyStrikes(without);

    // A run that a search found without some line does not apply to this protocol.
    const isStoryGone = clicks[0]?.what === "leave" && !storyOf(this.#scene, clicks);
    if (isStoryGone) {
      this.#load(seed, [], 0);
      return this.to(0);
    }

    this.#load(seed, clicks, 0);
    // Where actors act by themselves, they begin at once.
    if (!hasSameNumbers && !this.story() && this.following()) this.toggle();
    else this.to(hadEnded ? Infinity : now);
  }

  /** Plays a story from its start: the slide's, or the run that a search found without a line. */
  tell(storyIndex = 0) {
    this.#saveBranch();
    this.#loadStory(storyIndex);
    this.#start();
  }

  /** Switches to the next speed. */
  faster() {
    this.#speed = SPEEDS[(SPEEDS.indexOf(this.#speed) + 1) % SPEEDS.length];
    this.#notify();
  }

  /** Takes over the speed of the other window of a talk, if it is valid. @param {number} speed */
  matchSpeed(speed) {
    if (SPEEDS.includes(speed)) this.#speed = speed;
  }
}

/**
 * The beat that shows a verdict. If a claim is already broken when the slide opens, no step is
 * about it, and the first beat shows it.
 * @type {(story: Story, verdict: { at: number }) => number}
 */
const beatOfVerdict = (story, verdict) => beatAt(story, Math.max(1, verdict.at));
