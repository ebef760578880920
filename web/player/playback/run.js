/**
 * The run of a slide, its steps, and the reader's place among them. A story is a run whose steps
 * the author has written; a click branches off from it.
 *
 * This knows nothing of the page, and reads no clock: time passes only in `tick`.
 *
 * @import { Branch, Click, Linked, Scene, Timeline } from "../types.js"
 * @import { Move } from "./clicks.js"
 * @import { Start, Trigger } from "./mode.js"
 * @import { Step } from "./steps.js"
 */
import { strike } from "../simulation/scene.js";
import { beatAt, endOf, isTold, storyOf, telling } from "../simulation/story_timing.js";
import { isOfNumbers } from "../simulation/strike.js";
import { playRun } from "../simulation/timeline.js";
import { addMoves, countMatchingBeats, nextInStory, offersOf, WORK_MAX } from "./clicks.js";
import { chosenMode, nextMode, PAUSED } from "./mode.js";
import { leapAhead, moveAhead } from "./pace.js";
import { planSteps, stepsOfStory } from "./steps.js";

export const SPEEDS = [1, 2, 4, 0.5];
const BRANCHES_MAX = 8;

export class Run {
  seed = 0;
  /** @type {Click[]} */
  clicks = [];
  /** The reader's place, in milliseconds of the run. */
  now = 0;
  played;
  /** The labels of the lines that are struck out, and of the numbers if these are others. */
  without;
  /** The earlier runs that this one branched off from. @type {Branch[]} */
  branches = [];
  speed = 1;
  /** Whether the reader has been to the last sentence of the slide's story. */
  isStorySeen = false;
  /** Returns the fragment of its address, unless that is an ordinary link. @type {() => string} */
  address = () => "";
  #scene;
  #onChange;
  #mode = PAUSED;
  /** The story up to its preview. @type {Timeline | undefined} */
  #previewed;
  /**
   * The steps, and what they were planned from. For `passed`, see `planSteps`.
   * @type {{ passed: number, from: unknown[], steps: Step[] }}
   */
  #plan = { passed: 0, from: [], steps: [] };

  /**
   * @param {Scene} scene
   * @param {(isNews: boolean) => void} onChange called after every change but the passing of time.
   *   It is news unless the other window of a talk knows it already.
   */
  constructor(scene, onChange) {
    this.#scene = scene;
    this.#onChange = (/** @type {boolean} */ isNews) => {
      const isSlidesStory = this.beat() > 0 && this.told() === scene.stories[0];
      this.isStorySeen ||= isSlidesStory && this.beat() === this.steps.length;
      onChange(isNews);
    };
    this.without = scene.lacks;
    this.played = playRun(scene, 0, [], 0);
  }

  /** @param {Trigger} trigger */
  #switchMode(trigger) {
    this.#mode = nextMode(this.#mode, trigger);
  }

  /** Whether time passes. */
  get moves() {
    return chosenMode(this.#mode).name !== "paused";
  }

  /** Whether it goes on by itself after the current step. */
  get plays() {
    return chosenMode(this.#mode).name === "playing";
  }

  /** The step after which it stops, if only one is being played. */
  #singleStep() {
    return this.#mode.name === "stepping" ? this.#mode.step : undefined;
  }

  /** Before the first click, these are the steps of the slide's story. */
  get steps() {
    const { played, clicks } = this;
    const { passed } = this.#plan;
    const from = [played, played.work, played.rests];
    if (from.some((input, nth) => input !== this.#plan.from[nth])) {
      const steps = !clicks.length && this.story() ? stepsOfStory(this.story())
        : planSteps(this.#scene, this, passed);
      this.#plan = { passed, from, steps };
    }
    return this.#plan.steps;
  }

  /** Lets the steps go on past any verdict or stall before a time. @param {number} time */
  #planPast(time) {
    this.#plan = { passed: time, from: [], steps: [] };
  }

  /** The time that decides which sentence is shown. A step that is played shows it at once. */
  #place() {
    return Math.max(this.now, this.#singleStep()?.start ?? 0);
  }

  /** The number of the current step. Before the first, it is 0. */
  position() {
    // A beat begins right after the one before has ended.
    const place = this.isOwn() ? this.#place() : Math.ceil(this.#place());
    return this.steps.findLastIndex(({ start }) => start <= place) + 1;
  }

  /** The current sentence of the reader's own run, even if the picture has moved on. */
  sentence() {
    const place = this.#place();
    return this.steps[this.position() - 1]?.sentences.findLast(({ at }) => at <= place);
  }

  /** The story with which it begins; before the first click, that of the slide. */
  story() {
    return this.clicks.length ? storyOf(this.#scene, this.clicks) : this.#scene.stories[0];
  }

  /** The story that is being told, if any. */
  told() {
    return isTold(this.#scene, this.clicks) ? this.story() : undefined;
  }

  /** The current beat of the story that is being told, or else 0. */
  beat() {
    return this.told() ? this.position() : 0;
  }

  /** Whether the reader has a run of their own. Actors may also have begun by themselves. */
  isOwn() {
    return this.clicks.length ? !this.told() : !this.story() && (this.now > 0 || this.moves);
  }

  /** Whether the protocol has exactly the lines that it has when the slide opens. */
  isWhole() {
    return `${this.without}` === `${this.#scene.lacks}`;
  }

  /** Whether the reader sees what has come of their run. */
  hasEnded() {
    return !!this.sentence()?.isEnding;
  }

  /** Whether the reader has done what a game or a homework asks for. */
  isWon() {
    const { dare, homework } = this.#scene;
    return !!(dare || homework) && this.now >= (this.played.verdict?.at ?? Infinity);
  }

  /** Whether `tick` has anything to do. */
  isBusy() {
    return this.#mode !== PAUSED || (this.isOwn() && !this.played.rests);
  }

  /** The time at which it ends, as far as that is known. */
  latest() {
    const last = this.steps.at(-1);
    const { events, now, rests } = this.played;
    if (last?.sentences.at(-1)?.isEnding || this.told()) return last?.end ?? 0;
    return Math.max(last?.end ?? 0, rests ? events.at(-1)?.at ?? 0 : now);
  }

  isOver() {
    return this.played.rests && this.now >= this.latest();
  }

  /** The verdict on it, if that is what the current step is about. */
  verdict() {
    const { verdict } = this.played;
    const story = this.told();
    if (!verdict || this.now < verdict.at) return undefined;
    // A claim may already be broken when the slide opens, and then no step is about it.
    const isCurrent = story ? this.beat() === beatAt(story, Math.max(1, verdict.at))
      : this.sentence()?.words === verdict.words;
    return isCurrent ? verdict : undefined;
  }

  /** The next moment at which something happens. Undefined if nothing more happens. */
  following() {
    this.played.advance(Infinity, 1);
    const next = this.played.events.find((event) => event.at > this.now)?.at;
    // All events at that moment are shown together.
    if (next !== undefined) this.played.advance(next, WORK_MAX);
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

  /** The step that Next leads to. Undefined if it turns the slide. */
  upcoming() {
    if (!this.isOwn()) return this.story() && this.steps[this.position()];
    const later = this.steps.slice(this.position());
    if (!this.plays) return later[0];
    return this.played.cut && !this.played.verdict ? undefined : later.at(-1);
  }

  /** Plays the next step, or jumps to the outcome of a run that plays. Returns whether it did. */
  next() {
    const step = this.upcoming();
    if (step && this.isOwn() && this.plays) this.to(Infinity);
    else if (step) this.#playStep(step);
    return !!step;
  }

  /** Goes to the end of the previous step. Returns whether there is one. */
  back() {
    const position = this.position();
    if (position <= (this.runBeforeStory()?.leadsToBeat ?? -1)) {
      this.turn(this.branches.length - 1);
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
    if (this.isOwn() && (!step || step.beat)) this.#rejoin(step?.beat);
    else if (this.isOwn()) this.to(step === this.steps.at(-1) ? Infinity : step.end);
    else this.toBeat(step?.beat ?? 0);
  }

  /** Goes to the end of a beat of the story. @param {number} beat */
  toBeat(beat) {
    const story = this.story();
    if (story && !this.clicks.length) this.#load(0, telling(this.#scene), 0);
    this.to(story ? endOf(story, beat) : 0);
  }

  /** Goes back to the reader's first step, from which Next walks through the run. */
  explain() {
    const first = this.steps.find(({ beat }) => !beat);
    if (first) this.#playStep(first);
  }

  /** The number of the story's sentences that the reader has seen before their first click. */
  beatsBeforeBranch() {
    const isFromPreview = this.clicks[0]?.[0] === this.#previewTime();
    if (isFromPreview || this.story() !== this.#scene.stories[0]) return 0;
    return this.steps.filter(({ beat }) => beat).length;
  }

  /** Goes from the reader's run to the story, at the sentence where they have left it. */
  goOnToStory() {
    const beat = Math.max(1, this.beatsBeforeBranch());
    this.#branch({ leadsToBeat: beat });
    this.#load(0, telling(this.#scene), 0);
    this.#playStep(this.steps[beat - 1]);
  }

  /** The reader's run, while they see the story that has followed it. */
  runBeforeStory() {
    const last = this.branches.at(-1);
    return this.told() && last?.leadsToBeat ? last : undefined;
  }

  /** @param {Step} step */
  #playStep(step) {
    if (!this.clicks.length && this.story()) this.#load(0, telling(this.#scene), 0);
    this.played.advance(step.end, WORK_MAX);
    // A milestone is a single moment, so the arrival that leads to it is played, too.
    const previous = this.steps[this.steps.indexOf(step) - 1]?.end ?? 0;
    const arrives = step.sentences[0]?.event?.envelope && step.start === step.end;
    const leadIn = arrives && this.#scene.drive === "auto" ? this.#scene.constants.travelMs : 0;
    this.now = step.beat ? previous : Math.max(previous, step.start - leadIn);
    this.#go({ name: "step", step });
  }

  /** Goes back to the end of a beat of the story that the reader has left, or to the opening. */
  #rejoin(beat = 0) {
    const [[left, , nth] = []] = this.clicks;
    const story = this.clicks.length ? this.story() : undefined;
    const { preview } = this.#scene;
    const wasPreview = story && preview === beat && left === this.#previewTime();

    this.#branch();
    if (story && beat && !wasPreview) this.#load(0, telling(this.#scene, nth), endOf(story, beat));
    else this.#load(this.seed, [], 0);
    this.to(this.now);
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
    const [scene, now] = [this.#scene, this.#previewTime()];
    const isUntouched = !this.clicks.length || this.told() === scene.stories[0];
    if (!now || !isUntouched || !this.isWhole() || this.now || this.moves) return undefined;
    const clicks = telling(scene);
    this.#previewed ??= playRun(scene, 0, clicks, now + 1);
    return { seed: 0, clicks, played: this.#previewed, now };
  }

  /** The moment that the picture shows. */
  shownMoment() {
    const { played, now } = this.preview() ?? this;
    return played.at(now);
  }

  /** @type {(seed: number, clicks: Click[], now: number, ...known: any[]) => void} */
  #load(seed, clicks, now, earlier, known) {
    this.played = playRun(this.#scene, seed, clicks, earlier ? now : 0, earlier, known);
    Object.assign(this, { seed, clicks, now });
    this.#planPast(0);
    this.#switchMode({ name: "pause" });
  }

  /**
   * Remembers the reader's run before another one takes its place.
   * @param {Pick<Branch, "isReplaced" | "leadsToBeat">} [successor]
   */
  #branch(successor) {
    const { branches, seed, clicks, without } = this;
    if (!clicks.length || this.told()) return;
    this.branches = [...branches, { seed, clicks, without, ...successor }].slice(-BRANCHES_MAX);
  }

  /** @param {string[]} without */
  #strike(without) {
    if (`${without}` === `${this.without}`) return;
    strike(this.#scene, without);
    this.without = this.#scene.without;
    this.#previewed = undefined;
  }

  /**
   * Makes some moves at the same moment. If the story's next steps do just that, they are played.
   * Otherwise the run branches from the moment that is shown. Returns whether they have an effect.
   * @param {...Move} moves
   */
  click(...moves) {
    const scene = this.#scene;
    if (this.isWon()) return false;
    const from = this.preview() ?? this;
    const nBeats = from === this ? this.#countMatchingBeats(this.beat(), moves) : 0;
    if (nBeats === 1) return this.next();
    // A reader who knows the story clicks to see other delays.
    if (nBeats && !this.isStorySeen) return this.#playBeats(nBeats);

    const time = (moves[0][0] === "act" && this.#endOfPlayingBeat()) || Math.floor(from.now);
    const all = addMoves(scene, from, time, moves);
    const [at] = all[all.length - 1];
    const nKnown = all.length - moves.length;

    // Leaving a story changes its messages in flight, so that is tried on a run of its own.
    const isLeaving = !time || all[0] !== this.clicks[0];
    const dropsClicks = this.clicks.some(([it]) => it > time);
    const earlier = isLeaving || dropsClicks ? undefined : this.played;
    const { idle } = playRun(scene, from.seed, all, at, earlier, nKnown);
    const clicks = all.filter((_, nth) => nth < nKnown || !idle.includes(nth));
    if (clicks.length === nKnown) return false;

    // Whoever has gone back, and then clicks, may want to return to what came later.
    if (dropsClicks || (!this.moves && !this.isOver())) this.#branch({ isReplaced: true });
    // The picture keeps its messages in place if they are the same objects as before.
    const isContinued = time && from === this && at === time + 1 && this.told();
    this.#load(from.seed, clicks, at, isContinued ? this.played : earlier, isLeaving ? 0 : nKnown);
    this.played.advance(at);
    this.#go();
    return true;
  }

  /** @type {(beat: number, moves: Move[]) => number} */
  #countMatchingBeats(beat, moves) {
    const [scene, story] = [this.#scene, this.story()];
    if (!story || this.isOwn() || !this.isWhole()) return 0;
    const clicks = this.clicks.length ? this.clicks : telling(scene);
    const played = this.clicks.length ? this.played : playRun(scene, 0, clicks, 0);
    return countMatchingBeats(scene, story, { seed: 0, clicks, played }, beat, moves);
  }

  /** Whether a click plays the story's step after this one. @param {number} beat */
  isClickedAfter(beat) {
    const story = this.story();
    const actor = story && beat >= 0 && nextInStory(this.#scene, story, endOf(story, beat));
    return !!actor && this.#countMatchingBeats(beat, [["act", actor.id]]) > 0;
  }

  /** @param {number} count */
  #playBeats(count) {
    const beat = this.beat();
    if (!this.clicks.length) this.#load(0, telling(this.#scene), 0);
    this.now = this.steps[beat].start;
    this.#go({ name: "play", until: this.steps[beat + count - 1].end });
    return true;
  }

  /** Lets time pass, to the end of one step or of the run. @param {Start} start */
  #go(start = { name: "play" }, isNews = true) {
    this.played.advance(Infinity, WORK_MAX);
    const isDone = (start.name === "step" && this.now >= start.step.end) || this.isOver();
    this.#switchMode(isDone ? { name: "pause" } : start);
    this.#onChange(isNews);
  }

  /** Stops at a time, or at the end. @param {number} time */
  to(time) {
    this.#seek(time);
    this.#onChange(true);
  }

  /** @param {number} time */
  #seek(time) {
    this.#switchMode({ name: "seek", time });
    this.#approach(time);
  }

  /** A long run is simulated in several ticks, and until then ends early. @param {number} time */
  #approach(time) {
    this.played.advance(Infinity, WORK_MAX);
    this.now = Math.max(0, Math.min(time, this.latest()));
    if (this.played.rests || this.now >= time) this.#switchMode({ name: "arrive" });
  }

  /**
   * Lets some real time pass. With reduced motion, the run `leaps` from one sentence to the next.
   * @type {(realMs: number, leaps?: boolean) => void}
   */
  tick(realMs, leaps = false) {
    const mode = this.#mode;
    if (mode.name === "seeking") {
      this.#approach(mode.time);
      return this.#onChange(false);
    }
    // The future is simulated bit by bit, so that clicks never have to wait for it.
    if (!this.played.rests) this.played.advance(Infinity, WORK_MAX / 4);
    if (mode.name === "paused") return this.#onChange(false);

    const [position, since] = [this.position(), this.sentence()?.at];
    const ms = realMs * this.speed;
    const isStepping = mode.name === "stepping";
    const end = isStepping ? mode.step.end
      : Math.min(mode.until, this.#pauseOfStory() ?? this.latest());
    const reading = { place: this.#place(), readMs: mode.readMs };
    const next = !leaps ? moveAhead(this.#scene, this, reading, ms)
      : isStepping ? end : leapAhead(this, reading, ms);
    this.now = Math.max(this.now, Math.min(next, end));

    const isAnother = this.position() !== position || this.sentence()?.at !== since;
    this.#switchMode(isAnother ? { name: "newSentence" } : { name: "read", elapsedMs: ms });
    if (this.now >= end && (this.played.rests || isStepping)) this.#switchMode({ name: "pause" });
    // The other window of a talk plays a story one beat at a time, so it must hear of each.
    if (!this.moves || isAnother) this.#onChange(isAnother && !!this.told());
  }

  /**
   * A question waits for the reader. A violation should stay visible, unless the author's own
   * sentences continue the story.
   */
  #pauseOfStory() {
    const [story, { verdict }, { ask, stories }] = [this.told(), this.played, this.#scene];
    if (story && story === stories[0] && ask && this.now < endOf(story, ask)) {
      return endOf(story, ask);
    }
    if (!story || !verdict || (story[3] && this.isWhole())) return undefined;
    const end = endOf(story, beatAt(story, Math.max(1, verdict.at)));
    return this.now < end ? end : undefined;
  }

  /** Plays or pauses. At a verdict, it plays on; at any other end, it starts over. */
  toggle() {
    if (this.plays) return this.to(this.now);
    if (!this.clicks.length && this.story()) this.#load(0, telling(this.#scene), 0);
    else if (this.canGoOn()) this.#planPast(this.now + 1);
    else if (this.isOver()) this.now = this.steps.find(({ beat }) => !beat)?.start ?? 0;
    this.#go();
  }

  /** Whether it has stopped at a verdict, although more would happen. */
  canGoOn() {
    const { verdict, events } = this.played;
    const isAtVerdict = this.hasEnded() && !this.isWon() && this.sentence()?.at === verdict?.at;
    return isAtVerdict && Number(events.at(-1)?.at) > Number(verdict?.at);
  }

  /**
   * Pauses. The returned function goes on, unless the run was not playing, or the reader has moved
   * to another moment since.
   */
  wait() {
    const { moves, now } = this;
    const step = this.#singleStep();
    if (moves) this.to(now);
    return () => moves && this.now === now && this.#go(step && { name: "step", step });
  }

  /** Goes to the next or the previous moment at which something happens. @param {boolean} isOn */
  toEvent(isOn) {
    if (!this.clicks.length && this.story()) this.#load(0, telling(this.#scene), 0);
    const before = this.played.events.findLast(({ at }) => at < Math.floor(this.now))?.at ?? 0;
    if (isOn && this.canGoOn()) this.#planPast(this.now + 1);
    this.to(isOn ? (this.following() ?? Infinity) : before);
  }

  /** Takes back the last click. */
  undo() {
    const { clicks } = this;
    const own = clicks.filter(([, what]) => what !== "leave");
    if (!this.isOwn()) return void this.back();
    if (own.length < 2) return this.#rejoin(this.steps.findLast(({ beat }) => beat)?.beat);

    const [[previous], [last]] = own.slice(-2);
    this.#load(this.seed, clicks.slice(0, -1), Math.min(this.now, Math.max(previous, last - 1)));
    this.to(this.now);
  }

  /** Plays these clicks from the last one on. @type {(clicks: Click[]) => void} */
  replay(clicks) {
    const now = clicks.at(-1)?.[0] || 0;
    const isOther = this.clicks.some((it, nth) => `${it.slice(1)}` !== `${clicks[nth]?.slice(1)}`);
    if (isOther) this.#branch({ isReplaced: true });
    this.#load(0, clicks, now);
    this.#go();
  }

  /** Repeats the same clicks with the next seed. */
  again() {
    this.#branch();
    const from = this.story() && this.isOwn() ? this.clicks[0][0] : 0;
    this.#load(this.#nextSeed(), this.clicks, from);
    this.#go();
  }

  #nextSeed() {
    return (this.seed + 1) % this.#scene.seeds.length;
  }

  /** Goes back to the opening. After a run of the reader's own, the next one has other delays. */
  reset() {
    const seed = this.isOwn() ? this.#nextSeed() : this.seed;
    this.branches = [];
    this.#strike(this.#scene.lacks);
    this.#load(seed, [], 0);
    this.to(0);
  }

  /** Switches to an earlier run, which the current one replaces in the list. @param {number} nth */
  turn(nth) {
    const [{ seed, clicks, without }] = this.branches.splice(nth, 1);
    this.#branch();
    this.#strike(without);
    this.#load(seed, clicks, 0);
    this.to(Infinity);
  }

  /** @param {Linked} linked */
  open({ seed, clicks, now, moves, without }) {
    // The other window of a talk has gone on to the story, or back to it.
    if (!clicks.length || isTold(this.#scene, clicks)) {
      this.#branch(moves ? { leadsToBeat: Math.max(1, this.beatsBeforeBranch()) } : {});
    }
    this.#strike(without);
    this.#load(seed, clicks, 0);
    this.#planPast(now);
    this.#seek(now);
    const step = this.told() && this.steps.find(({ end }) => end > this.now);
    if (moves && !this.isOver()) this.#go(step && { name: "step", step }, false);
    else this.#onChange(false);
  }

  /** The run as the other window of a talk should show it, which cannot play a single step. */
  shared() {
    const now = this.isOwn() ? this.#singleStep()?.end : undefined;
    return { ...this, now: now ?? this.now, moves: this.moves && now === undefined };
  }

  /**
   * Plays the same clicks without these lines. With other numbers, the run starts anew.
   * @type {(without: string[]) => void}
   */
  strike(without) {
    const isSame = this.without.find(isOfNumbers) === without.find(isOfNumbers);
    const { seed, clicks, now } = isSame ? this : { seed: 0, clicks: [], now: 0 };
    const wasOver = isSame && this.hasEnded();
    this.#strike(without);
    // A run that a search found without some line does not apply to this protocol.
    const isFound = clicks[0]?.[1] === "leave" && !this.#scene.stories[clicks[0][2]];
    this.#load(seed, isFound ? [] : clicks, 0);
    // Where actors act by themselves, they begin at once.
    if (!isSame && !this.clicks.length && !this.story() && this.following()) this.toggle();
    else this.to(isFound ? 0 : wasOver ? Infinity : now);
  }

  /** Plays a story from its start: the slide's, or the run that a search found without a line. */
  tell(nth = 0) {
    this.#branch();
    this.#load(0, telling(this.#scene, nth), 0);
    this.#go();
  }

  faster() {
    this.speed = SPEEDS[(SPEEDS.indexOf(this.speed) + 1) % SPEEDS.length];
    this.#onChange(true);
  }
}
