/**
 * Decides what a slide says at the reader's place in a run.
 *
 * There is room for one sentence below the picture, and several sources compete for it. An author
 * has written sentences for the story, but readers can leave the story, or strike out a line of the
 * protocol and so make those sentences false. `narrate` takes the first of these that applies:
 *
 * 1. The reason why the simulation of a story has stopped.
 * 2. The author's sentence for the current beat, if the run is the one that it was written for.
 * 3. The verdict, if this step violates a claim or reaches a goal.
 * 4. What the protocol says about the beat, or the author's sentence with a warning.
 * 5. In the view of one actor, which skips 2 and 4, the last thing that has happened to it.
 * 6. The sentence that step_plan.js has planned for this point of the reader's own run.
 * 7. The latest event of the story or, before any, the slide's caption.
 *
 * It may add a note about the player. For example, if the reader pauses a run in which messages are
 * under way, and crashes a server, it returns
 *
 *     { kind: "click", words: "Server 1 crashes.", event, note: "Paused. Press Play …", … }
 *
 * Once the reader's own run has begun, the words are never empty. The narrator keeps no state and
 * knows nothing of the page, so it refers to an author's sentence by the number of its beat. Read
 * on in ../caption.js, which turns the result into elements.
 *
 * @import { Actor, Happening, Run, Scene, Story, Verdict } from "../types.js"
 * @import { Sentence } from "../playback/steps.js"
 *
 * @typedef {object} Said
 * @property {Sentence["kind"] | "opening" | "story" | "verdict" | "view"} kind At the `opening`,
 *   the slide shows its caption. A `view` is what one actor knows.
 * @property {string} words
 * @property {number} [quotes] the beat whose sentence stands for `{sentence}` in the words
 * @property {string} [note] a remark about the player, or why the run does not go on
 * @property {Happening} [event] the event that the words are about
 * @property {number[]} [look] the ids of the actors that an ending is about
 *
 * @typedef {object} Request what the reader is asked to do
 * @property {boolean} followsCaption whether the caption's instruction still applies
 * @property {boolean} awaitsClick whether nothing goes on until the reader clicks an actor
 * @property {string} invitation a sentence that says whom to click, if anybody
 *
 * @typedef {Said & { outcome?: "broken" | "reached" | "won", readonly asks: Request }} Line
 */
import { counted, fill, word } from "../../shared/words.js";
import { AS_WRITTEN, MESSAGES_MAX } from "../playback/source.js";
import { comesTrue, firstChangedBeat, isDoubtful } from "../simulation/divergence.js";
import { isAction } from "../simulation/moves.js";
import { isGame } from "../simulation/offers.js";
import { capitalized, saidIn, sentenceOf, storyOf, unticked } from "../simulation/story.js";
import { endOf, eventsOf, nextInStory } from "../simulation/story_timing.js";
import { changedLines } from "../simulation/strike.js";
import { nameOneOf } from "./repairs.js";

/**
 * What the slide says at the time `run.now`, or what it says in the view of one actor.
 * @type {(scene: Scene, run: Run, knower?: Actor) => Line}
 */
export function narrate(scene, run, knower) {
  const verdict = run.verdict();
  const judged = verdict && (verdict.isBroken ? "broken" : "reached");
  return {
    ...chooseWords(scene, run, knower),
    outcome: run.isWon() && run.isOwn() ? "won" : judged,
    // This tries clicks, and most frames of an animation do not need it.
    get asks() {
      return requestOf(scene, run);
    },
  };
}

/**
 * The sentence of a beat: the author's, or else those of the protocol. The words are empty if a
 * changed line leaves nothing to say.
 * @type {(scene: Scene, run: Run, story: Story, beat: number) => Said}
 */
export function narrateBeat(scene, run, story, beat) {
  const { played } = run;
  const { isAuthored } = story;
  /** @type {(words: string) => Said} */
  const quoting = (words) => ({ kind: "story", words, quotes: beat });
  if (isAuthored && run.isWhole()) return quoting(AS_WRITTEN);

  played.advance(endOf(story, beat));
  const events = eventsOf(story, played, beat);
  const note = doubtAbout(scene, events);
  const changed = isAuthored ? firstChangedBeat(scene, story) : 0;
  // If the author's sentence no longer applies, the last one from the run takes its place.
  const words = saidIn(scene, story, played, beat, isAuthored);

  if (beat === changed) {
    // The author's sentence is only called false if its own conditions prove that.
    if (!comesTrue(scene, story, played, beat)) return { ...quoting(word("no_longer_true")), note };
    return { kind: "story", words: `${word("run_differs")} ${words}`.trim(), note };
  }
  // Nothing shows whether a sentence without events is still true.
  if (!run.isWhole() && !events.length) return { kind: "story", words: "" };
  if (changed === Infinity) return quoting(AS_WRITTEN);
  // The run is still the same, but the sentence may predict what no longer follows.
  return beat < changed ? quoting(word("in_the_original")) : { kind: "story", words, note };
}

/**
 * The last event that has a sentence. In the view of one actor, only its own events count.
 * @type {(scene: Scene, run: Run, knower?: Actor) => Happening | undefined}
 */
export const latestEvent = (scene, { played, now }, knower) =>
  played.at(now).past.findLast((event) =>
    (!knower || event.me === knower) && sentenceOf(scene, event));

/** @type {(scene: Scene, run: Run, knower?: Actor) => Said} */
function chooseWords(scene, run, knower) {
  const story = run.told();
  const stopped = story && !run.played.limit && run.whyStopped();
  if (stopped) return { kind: "ending", words: stopped };

  const beat = story && run.beat() && !knower && narrateBeat(scene, run, story, run.beat());
  if (beat && beat.words === AS_WRITTEN) return beat;
  const verdict = run.verdict();
  if (verdict) return describeVerdict(run, verdict);
  if (beat && beat.words) return beat;

  if (knower) {
    const { words, event } = describeLatest(scene, run, knower);
    const view = capitalized(fill(word("what_it_knows"), { who: knower.name }));
    return { kind: "view", words: words ? `${view}: ${words}` : `${view}.`, event };
  }
  if (run.isOwn()) return describeOwnRun(scene, run);

  const latest = run.beat() ? describeLatest(scene, run) : undefined;
  return latest?.words ? latest : describeOpening(scene, run);
}

/** @type {(run: Run, verdict: Verdict) => Said} */
function describeVerdict(run, { words, event }) {
  if (run.isWon() && !run.told()) {
    return { kind: "verdict", words: `✓ ${word("won")} ${words.replace(/^[✕●✓] /, "")}`, event };
  }
  const isPaused = run.told() ? !run.isMoving && !run.isOver() : run.canGoOn();
  const note = isPaused ? word("stops_at_result") : undefined;
  // A goal may be something bad that can happen, so it gets no ✓.
  return { kind: "verdict", words: words.replace("● ", ""), event, note };
}

/** @type {(scene: Scene, run: Run) => Said} */
function describeOwnRun(scene, run) {
  const { past, flying } = run.shownMoment();
  const sentence = run.sentence();

  // A reader who goes from event to event wants to hear about each.
  const last = past.at(-1);
  const isAtStep = run.now === sentence?.at || run.now === run.steps[run.position() - 1]?.end;
  const isAtEvent = !run.isMoving && !isAtStep && !run.isOver() && last?.at === run.now;
  if (isAtEvent && latestEvent(scene, run)?.at === run.now) return describeLatest(scene, run);

  /** @type {Said} */
  const said = sentence ?? { kind: "routine", words: word("goes_on") };
  const isCrowded = flying.size > MESSAGES_MAX;
  const crowd = isCrowded && counted(word("under_way"), flying.size, { max: MESSAGES_MAX });
  const doubt = said.event && doubtAbout(scene, [said.event]);
  return { ...said, note: said.note || crowd || doubt || whyStill(scene, run) };
}

/**
 * Says why the reader's run stands still before its ending, unless a ▶ shows that.
 * @type {(scene: Scene, run: Run) => string | undefined}
 */
function whyStill(scene, run) {
  if (run.isMoving || run.hasEnded() || isGame(scene)) return undefined;
  if (run.isPaused()) return word("stops_here");
  if (!run.isOver() || run.offers().signed.length) return undefined;
  if (run.shownMoment().flying.size) return word("click_held_message");
  return requestOf(scene, run).invitation ? word("click_a_ring") : word("press_forward");
}

/**
 * All that an actor has done at the last moment at which there was something to say.
 * @type {(scene: Scene, run: Run, knower?: Actor) => Said}
 */
function describeLatest(scene, run, knower) {
  const event = latestEvent(scene, run, knower);
  const { past } = run.shownMoment();
  const together = past.filter(({ at, me }) => at === event?.at && me === event.me);
  const words = unticked(storyOf(scene, together).at(-1)?.words ?? "", run.now, run.played.verdict);
  return { kind: "event", words, event, note: doubtAbout(scene, together) };
}

/**
 * The caption was written for the whole protocol. Otherwise, this says which lines are struck out
 * or put in, and whom readers can click.
 * @type {(scene: Scene, run: Run) => Said}
 */
function describeOpening(scene, run) {
  if (!run.beat() && (run.isWhole() || scene.dare)) return { kind: "opening", words: "" };

  const { removed, added } = changedLines(scene, run.without);
  const words = [
    removed.length && fill(word("without_labels"), { labels: removed.join(", ") }),
    added.length && fill(word("with_labels"), { labels: added.join(", ") }),
    requestOf(scene, run).invitation,
  ].filter(Boolean).join(" ");
  return { kind: words || run.beat() ? "status" : "opening", words };
}

/**
 * A warning if a changed line may have made the sentence about some events false.
 * @type {(scene: Scene, events: Happening[]) => string | undefined}
 */
const doubtAbout = (scene, events) =>
  (events.some((event) => isDoubtful(scene, event)) ? word("may_be_wrong") : undefined);

/** @type {(scene: Scene, run: Run) => Request} */
function requestOf(scene, run) {
  const { acts, lead, optional } = run.offers();
  const ready = scene.actors.filter(({ id, role }) =>
    isAction(acts[id][0]) && !scene.hidden.includes(role));
  const who = nameOneOf(lead && ready.includes(lead) ? [lead] : ready);
  const isWanted = ready.some((me) => !optional.includes(me));

  const story = run.told();
  const followsCaption = story ? isStoryClicked(scene, run, story)
    : !run.hasEnded() && (isWanted || isStillOpen(scene, run, acts.flat().length > 0));
  return {
    followsCaption,
    awaitsClick: isWanted && !run.isMoving && !run.isFinished() && (!run.beat() || followsCaption),
    invitation: who && fill(word("click_one_of"), { who }),
  };
}

/**
 * Whether clicks lead through this part of a story.
 * @type {(scene: Scene, run: Run, story: Story) => boolean}
 */
function isStoryClicked(scene, run, story) {
  const beat = run.beat();
  if (run.navigation.runBeforeStory()) return false;
  if (!nextInStory(scene, story, endOf(story, beat))) return false;
  return run.isClickedAfter(beat - 1) || run.isClickedAfter(beat);
}

/**
 * Whether the reader can still change the outcome: by a fault before the reply, or by a click that
 * the run is going to wait for.
 * @type {(scene: Scene, run: Run, canClick: boolean) => boolean}
 */
function isStillOpen(scene, run, canClick) {
  const kinds = run.steps.map(({ sentences }) => sentences.at(0)?.kind);
  if (kinds.at(-1) !== "ending" || isGame(scene)) return true;
  const lastReply = kinds.lastIndexOf("reply");
  return canClick && (lastReply < 0 || lastReply >= run.position());
}
