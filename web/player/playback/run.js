/**
 * Turns what the reader does on a slide into the run that the slide shows.
 *
 * Readers can watch the author's story, interfere with it at any moment, go back, and share what
 * they see. To make all of that one mechanism, a run is only a seed and a list of timed clicks,
 * from which the simulation computes a timeline. Going back just changes the time, and Undo drops a
 * click and simulates again. A *move* is something that the reader does, such as crashing an actor,
 * and a *click* is a move with its time.
 *
 * A run is in one of three phases:
 *
 * - `opening`: nothing has happened yet.
 * - `story`: a prepared story is being *told*. Its steps are called *beats*, and count from 1.
 * - `own`: the run is the reader's own, and the actors follow the protocol instead of a story.
 *
 * For example, take a story in whose first beat actor 0 acts, and which ends that beat at 3000 ms:
 *
 *     call                               phase     now    why
 *     new Run(…)                         opening   0
 *     click({ what: "act", actor: 0 })   story     0      the story does the same, so it plays
 *     tick(…), several times             story     3000   it stops at the end of the beat
 *     click({ what: "kill", actor: 1 })  own       3001   the story does not, so the run branches
 *     navigation.back()                  story     3000   the crash is kept as a *branch*
 *
 * `Run` decides which run comes next, and leaves the rest to its parts:
 *
 * - The `Source` knows the protocol. It simulates, looks ahead and narrates; see source.js.
 * - `Recording` has the seed, the clicks, and the timeline and steps that follow from them.
 * - `Playhead` has the current recording, the reader's place in it, and whether time passes.
 * - `Branches` has the reader's earlier runs, and `Strikes` the lines that are struck out.
 * - `Navigation` goes from step to step, and `Mirror` follows links and a talk's other window.
 *
 * The following always holds:
 *
 * - The timeline is that of the seed and the clicks, because a recording is only replaced whole.
 * - The steps are derived from the timeline, and the current step from the time.
 * - Nothing in this folder evaluates a rule or composes a sentence. Only the source does.
 * - Nothing here touches the page or reads a clock. Time passes only in `tick`.
 *
 * To follow a click, read `click` and then `make`, where the path forks. A click that does what the
 * story does next goes on in navigation.js, at `next` or `playBeats`. Any other click is planned by
 * the source, and takes effect in `#commitBranch`.
 *
 * @import { Actor, Branch, Click, Happening, Linked, Move, Story, Timeline } from "../types.js"
 * @import { BranchPlan, PlayedRun, Source } from "./source.js"
 * @import { Step } from "./steps.js"
 */
import { actorOf, beginsWith, isAction } from "../simulation/moves.js";
import { endOf, nextInStory, storyOf, telling } from "../simulation/story_timing.js";
import { isOfNumbers } from "../simulation/strike.js";
import { Branches } from "./branches.js";
import { FIRST_INSTANT, justBefore } from "./instants.js";
import { Mirror } from "./mirror.js";
import { Navigation } from "./navigation.js";
import { Playhead } from "./playhead.js";
import { playPreview, previewTime } from "./preview.js";
import { Recording } from "./recording.js";
import { Strikes } from "./strikes.js";

export class Run {
  #source;
  #scene;
  #strikes;
  #branches;
  #playhead;
  #isStorySeen = false;
  /** The story up to its preview. @type {Timeline | undefined} */
  #previewTimeline;
  /**
   * Looking ahead plays a whole run, so its result is kept until the steps change.
   * @type {{ steps: Step[], actor: Actor | undefined } | undefined}
   */
  #awaited;

  /**
   * @param {Source} source
   * @param {(change: { isNews: boolean }) => void} onChange called whenever the page has to be
   *   drawn, except for the frames of an animation. See mirror.js for `isNews`.
   */
  constructor(source, onChange) {
    const { scene } = source;
    this.#source = source;
    this.#scene = scene;
    this.#strikes = new Strikes(source, () => {
      this.#previewTimeline = undefined;
    });
    this.#branches = new Branches(this.#strikes);
    this.#playhead = new Playhead(source, this.#strikes, (change) => {
      this.#isStorySeen ||= this.#isAtLastBeat() && this.told() === scene.stories[0];
      onChange(change);
    });
    /** @readonly */
    this.navigation = new Navigation(scene, this.#playhead, this.#branches);
    /** @readonly */
    this.mirror =
      new Mirror(scene, this.#playhead, this.#branches, this.#strikes, this.navigation);
  }

  get #recording() {
    return this.#playhead.recording;
  }

  // Making moves

  /**
   * Makes the move that a reader means by a click in the picture: an actor does what the story has
   * it do next, or else the obvious thing. Returns whether that has an effect.
   * @param {Move} move
   */
  click(move) {
    if (move.what !== "act") return this.make(move);

    // The lead is the actor that the picture invites the reader to click.
    const me = actorOf(this.#scene, move);
    const { lead, storyMove } = this.offers();
    if (storyMove && me === lead) return this.make(storyMove);

    return this.make(this.#source.obviousMove(this.momentOfAction(), me));
  }

  /** The moment at which an action would happen: it waits for the end of a beat that is playing. */
  momentOfAction() {
    const beatEnd = this.#playhead.endOfPlayingBeat();
    return beatEnd ? this.played.at(beatEnd) : this.shownMoment();
  }

  /** Goes to the end of the run, and lets an actor act there. @param {number} actor */
  clickAtEnd(actor) {
    this.to(Infinity);
    this.click({ what: "act", actor });
  }

  /**
   * Makes some moves at the same moment. If the story's next steps do just that, they are played,
   * with the exceptions below. Otherwise the run branches from the moment that is shown. Returns
   * whether the moves have an effect.
   * @param {...Move} moves
   */
  make(...moves) {
    if (this.isWon()) return false;
    const [{ what }] = moves;

    // A quick click must not skip the question, so it only completes the step that asks.
    const { ask, stories } = this.#scene;
    const isAsking = ask && this.isMoving && this.beat() === ask && this.told() === stories[0];
    if (isAsking && isAction(what)) {
      this.navigation.toBeat(ask);
      return true;
    }

    const preview = this.preview();
    if (preview) return this.#branchOff(preview, preview.now, moves);

    const raceTime = moves.length === 1 && isAction(what) &&
      this.#source.findRaceTime(this, actorOf(this.#scene, moves[0]));
    if (raceTime) return this.#branchOff(this.#recording, raceTime, moves);

    const nBeats = this.#staysPaused(moves) ? 0 : this.#countMatchingBeats(this.beat(), moves);
    if (nBeats === 1) return this.navigation.next();
    // A reader who already knows the story gets a run of their own instead, with other delays.
    if (nBeats > 1 && !this.#isStorySeen) {
      this.navigation.playBeats(nBeats);
      return true;
    }

    // An action waits for the end of the beat that is playing, whereas a fault happens at once.
    const beatEnd = isAction(what) && this.#playhead.endOfPlayingBeat();
    return this.#branchOff(this.#recording, beatEnd || this.now, moves);
  }

  /**
   * Plays a run that continues with these moves. Returns false if none of them has an effect.
   * @param {PlayedRun} from the current recording, or the preview
   * @param {number} time the last moment of it that stays
   * @param {Move[]} moves
   */
  #branchOff(from, time, moves) {
    const plan = this.#source.planBranch(from, Math.floor(time), moves);
    if (!plan) return false;

    this.#commitBranch(plan, this.#staysPaused(moves));
    return true;
  }

  /**
   * Replaces the run with a planned one, and shows it from its new clicks on.
   * @type {(plan: BranchPlan, staysPaused: boolean) => void}
   */
  #commitBranch({ seed, clicks, clickTime, dropsClicks, past }, staysPaused) {
    // A reader who has gone back, and then clicks, may want to return to what came later.
    const hasGoneBack = dropsClicks || (!this.isMoving && !this.isOver() && !staysPaused);
    if (hasGoneBack) this.#branches.save(this.#recording, { isReplaced: true });

    this.#playhead.load(seed, clicks, clickTime, past);
    this.played.advance(clickTime);
    if (staysPaused) this.#playhead.pause();
    else this.#playhead.start();
  }

  /**
   * Whether the run stays paused after these moves. Faults do not end a pause, so that a reader can
   * crash several actors at one moment.
   * @param {Move[]} moves
   */
  #staysPaused(moves) {
    return this.isPaused() && !this.#source.isGame() && !moves.some(({ what }) => isAction(what));
  }

  /**
   * The number of beats after this one that do just what the moves would do.
   * @type {(beat: number, moves: Move[]) => number}
   */
  #countMatchingBeats(beat, moves) {
    const story = this.story();
    if (!story || this.isOwn() || !this.isWhole()) return 0;

    // At the opening, the story has yet to be simulated.
    const { clicks, played } = this.#playhead.phase === "opening"
      ? new Recording(this.#source, 0, telling(this.#scene))
      : this.#recording;
    return this.#source.countMatchingBeats(story, { seed: 0, clicks, played }, beat, moves);
  }

  /** Whether a click plays the story's step after this one. @param {number} beat */
  isClickedAfter(beat) {
    const story = this.story();
    if (!story || beat < 0) return false;

    const actor = nextInStory(this.#scene, story, endOf(story, beat));
    return !!actor && this.#countMatchingBeats(beat, [{ what: "act", actor: actor.id }]) > 0;
  }

  // Playing and pausing

  /** Plays or pauses. At a verdict, it plays on; at any other end, it starts over. */
  toggle() {
    const playhead = this.#playhead;
    if (playhead.plays) return playhead.pause();

    if (this.#scene.endless && this.story() && !this.isOwn()) this.#leaveStory();
    else if (this.#recording.isBeforeStory) playhead.loadStory();
    else if (playhead.canGoOn()) playhead.passVerdict();
    else if (playhead.isOver()) playhead.cue(this.#recording.firstOwnStep()?.start ?? 0);
    playhead.resume();
  }

  /** Lets the actors go on by themselves from the moment that is shown. */
  #leaveStory() {
    const now = Math.max(FIRST_INSTANT, Math.floor(this.now));
    const story = this.clicks[0]?.story ?? 0;
    this.#playhead.load(this.seed, [{ at: now, what: "leave", story }], now);
  }

  // Replacing the run with another

  /** Takes back the last click. */
  undo() {
    if (!this.isOwn()) {
      this.navigation.back();
      return;
    }

    // Leaving a story is recorded as a click, too, and is taken back with the reader's first one.
    const ownClicks = this.clicks.filter(({ what }) => what !== "leave");
    if (ownClicks.length < 2) {
      const lastStoryStep = this.steps.findLast(({ beat }) => beat);
      return this.navigation.rejoin(lastStoryStep?.beat);
    }

    const [previousAt, lastAt] = ownClicks.slice(-2).map(({ at }) => at);
    const justBeforeLast = Math.max(previousAt, justBefore(lastAt));
    this.#playhead.load(this.seed, this.clicks.slice(0, -1), Math.min(this.now, justBeforeLast));
    this.#playhead.stopAt();
  }

  /** Plays these clicks from the last one on. @type {(clicks: Click[]) => void} */
  replay(clicks) {
    if (!beginsWith(clicks, this.clicks)) {
      this.#branches.save(this.#recording, { isReplaced: true });
    }

    this.#playhead.load(0, clicks, clicks.at(-1)?.at ?? 0);
    this.#playhead.start();
  }

  /** Repeats the same clicks with the next seed. */
  again() {
    this.#branches.save(this.#recording);
    const leftStoryAt = this.story() && this.isOwn() ? this.clicks[0]?.at : undefined;
    this.#playhead.load(this.#nextSeed(), this.clicks, leftStoryAt ?? 0);
    this.#playhead.start();
  }

  #nextSeed() {
    return (this.seed + 1) % this.#scene.seeds.length;
  }

  /** Goes back to the opening. After a run of the reader's own, the next one has other delays. */
  reset() {
    const seed = this.isOwn() ? this.#nextSeed() : this.seed;
    this.#branches.reset();
    this.#strikes.apply(this.#scene.lacks);
    this.#playhead.load(seed, []);
    this.#playhead.stopAt(0);
  }

  /**
   * Takes up what the reader had when they last left the slide. The caller draws the page.
   * @param {{ isStorySeen: boolean, branch?: Branch }} visit
   */
  recall({ isStorySeen, branch }) {
    this.#isStorySeen = isStorySeen;
    if (branch?.clicks.length) this.#branches.reset([branch]);
  }

  /** Starts from an opening that homework has changed, before the page is first drawn. */
  reloadOpening() {
    this.#playhead.load(0, []);
  }

  /**
   * Plays the same clicks without these lines. With other numbers, the run starts anew.
   * @type {(without: string[]) => void}
   */
  strike(without) {
    const hasSameNumbers = this.without.find(isOfNumbers) === without.find(isOfNumbers);
    const { seed, clicks, now } = hasSameNumbers ? this : { seed: 0, clicks: [], now: 0 };
    const hadEnded = hasSameNumbers && this.hasEnded();
    this.#strikes.apply(without);

    // A run that a search found without some line does not apply to this protocol.
    const isStoryGone = clicks[0]?.what === "leave" && !storyOf(this.#scene, clicks);
    if (isStoryGone) {
      this.#playhead.load(seed, []);
      return this.#playhead.stopAt(0);
    }

    this.#playhead.load(seed, clicks);
    // Where actors act by themselves, they begin at once.
    if (!hasSameNumbers && !this.story() && this.following()) this.toggle();
    else this.#playhead.stopAt(hadEnded ? Infinity : now);
  }

  /** Plays a story from its start: the slide's, or the run that a search found without a line. */
  tell(storyIndex = 0) {
    this.#branches.save(this.#recording);
    this.#playhead.loadStory(storyIndex);
    this.#playhead.start();
  }

  // What the page is drawn from

  /** Whether the reader has been to the last sentence of the slide's story. */
  get isStorySeen() {
    return this.#isStorySeen;
  }

  /** Whether the slide's story applies to the protocol, and the reader has yet to see its end. */
  hasUnseenStory() {
    // A link or a reload may open a run that begins with the whole story.
    const nBeats = this.#scene.stories[0]?.beats.length ?? 0;
    const isSeen = this.#isStorySeen || this.navigation.beatsBeforeBranch() === nBeats;
    return !isSeen && this.isWhole();
  }

  /** Whether the reader has made a click that Undo can take back. */
  hasClicked() {
    return this.isOwn() && this.clicks.length > 0;
  }

  /** Whether Play has anything to play. Before the first click, there may be nothing. */
  canPlay() {
    return this.isOwn() || !!this.story() || this.following() !== undefined;
  }

  /** The clicks up to the reader's place. */
  clicksSoFar() {
    return this.clicks.filter(({ at }) => at <= this.now);
  }

  /** Whether the reader sees the end of their run, or of the story. */
  isFinished() {
    return this.hasEnded() || this.#isAtLastBeat();
  }

  #isAtLastBeat() {
    return this.beat() > 0 && this.beat() === this.steps.length;
  }

  /** What a click can do to each actor, and the actor to click next. */
  offers() {
    return this.#source.offersAt(this, this.#playhead.endOfPlayingBeat());
  }

  /** The id of the actor whose click the run waits for, if such clicks lead to an ending. */
  awaitedActor() {
    const { steps } = this;
    if (steps.at(-1)?.sentences.at(-1)?.kind === "ending") return undefined;

    if (this.#awaited?.steps !== steps) {
      this.#awaited = { steps, actor: this.#source.findAwaitedClick(this) };
    }
    return this.#awaited.actor?.id;
  }

  /** Why the simulation has stopped, if the reader is that far. */
  whyStopped() {
    const { stopped, cut, limit } = this.played;
    const end = stopped || cut || limit;
    return end && this.now >= end.at ? end.words : "";
  }

  /** A new timeline of the slide's story, for panels that list its events before it is told. */
  storyTimeline(seed = 0) {
    return this.#source.play(seed, telling(this.#scene), 0);
  }

  /** The later moment of its story that the slide shows, as long as nothing has happened. */
  preview() {
    const scene = this.#scene;
    const isUntouched = this.#playhead.phase === "opening" || this.told() === scene.stories[0];
    const isShown = isUntouched && this.isWhole() && !this.#playhead.hasBegun();
    if (!previewTime(scene) || !isShown) return undefined;

    const preview = playPreview(this.#source, this.#previewTimeline);
    this.#previewTimeline = preview.played;
    return preview;
  }

  /** The moment that the picture shows. */
  shownMoment() {
    const { played, now } = this.preview() ?? this;
    return played.at(now);
  }

  // These members pass on what the page needs of the private parts. Each is explained where it is
  // implemented.

  get seed() { return this.#recording.seed; }
  get clicks() { return this.#recording.clicks; }
  get played() { return this.#recording.played; }
  get steps() { return this.#recording.steps; }
  story() { return this.#recording.story; }
  latest() { return this.#recording.endTime(); }
  following() { return this.#recording.nextEventTime(this.now); }

  /** @param {Actor} [knower] */
  narrate(knower) { return this.#source.narrate(this, knower); }
  /** @param {Story} story @param {number} beat */
  narrateBeat(story, beat) { return this.#source.narrateBeat(this, story, beat); }
  /** @param {Actor} [knower] */
  latestEvent(knower) { return this.#source.latestEvent(this, knower); }
  /** @param {Happening} event */
  isDoubtful(event) { return this.#source.isDoubtful(event); }
  listOpeningActions() { return this.#source.listOpeningActions(); }

  get branches() { return this.#branches.all; }
  get without() { return this.#strikes.without; }
  isWhole() { return this.#strikes.isWhole(); }

  get now() { return this.#playhead.now; }
  get speed() { return this.#playhead.speed; }
  get isMoving() { return this.#playhead.isMoving; }
  get plays() { return this.#playhead.plays; }
  told() { return this.#playhead.told(); }
  position() { return this.#playhead.position(); }
  beat() { return this.#playhead.beat(); }
  sentence() { return this.#playhead.sentence(); }
  verdict() { return this.#playhead.verdict(); }
  hasEnded() { return this.#playhead.hasEnded(); }
  isWon() { return this.#playhead.isWon(); }
  isOver() { return this.#playhead.isOver(); }
  isPaused() { return this.#playhead.isPaused(); }
  isBusy() { return this.#playhead.isBusy(); }
  canGoOn() { return this.#playhead.canGoOn(); }
  isOwn() { return this.#playhead.phase === "own"; }

  wait() { return this.#playhead.wait(); }
  faster() { return this.#playhead.faster(); }
  /** @param {number} time */
  to(time) { this.#playhead.stopAt(time); }
  /** @type {Playhead["tick"]} */
  tick(realMs, motion) { this.#playhead.tick(realMs, motion); }
  /** @param {Linked} linked */
  open(linked) { this.mirror.open(linked); }
}
