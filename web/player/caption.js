/**
 * Turns a moment of a run into the text below the picture.
 *
 * @import { Actor, Happening, Moment, Run, Scene, Story } from "./types.js"
 */
import { counted, fill, word } from "../words.js";
import { find, make } from "../make.js";
import { firstChangedBeat, isDoubtful } from "./simulation/divergence.js";
import { doable } from "./simulation/offers.js";
import { MESSAGES_MAX } from "./draw/visible_messages.js";
import { sentenceOf, storyOf, unticked } from "./simulation/story.js";
import { changedLines } from "./simulation/strike.js";
import { comesTrue, endOf as endOfBeat, eventsOf, saidIn } from "./simulation/story_timing.js";

/**
 * The event that the page is currently about. In the view of one actor, only its own events count.
 * @type {(scene: Scene, run: Run, knower?: Actor) => Happening | undefined}
 */
export function eventOf(scene, run, knower) {
  /** @param {Happening} event */
  const isKnown = (event) => !knower || event.me === knower;
  return run.verdict()?.event || run.played.events.findLast(
    (event) => event.at <= run.now && isKnown(event) && sentenceOf(scene, event));
}

/** Why the run has ended, if the reader is at its end. @type {(run: Run) => string} */
export function endOf({ now, played: { stopped, cut, limit } }) {
  const end = stopped || cut || limit;
  return end && now >= end.at ? end.words : "";
}

/**
 * The text about a moment.
 * @type {(scene: Scene, run: Run, moment: Moment, knower?: Actor) => string | Node[]}
 */
export function wordsOf(scene, run, moment, knower) {
  const end = endOf(run);
  if (end && !run.played.limit) return end;

  const sentence = !knower && sentenceOfBeat(scene, run);
  if (typeof sentence === "object") return sentence;

  // A goal may be something bad that can happen. Only who was asked to reach it has done well.
  const verdict = run.verdict()?.words;
  const here = scene.dare ? verdict?.replace("● ", "✓ ") : verdict?.replace("● ", "");
  if (here && (run.moves || run.isOver())) return here;
  if (here) return [new Text(`${here} `), make("small", {}, word("stops_here"))];

  if (sentence) {
    const story = /** @type {Story} */ (run.told());
    return withDoubt(scene, sentence, eventsOf(story, run.played, run.beat()));
  }
  const event = eventOf(scene, run, knower);
  const together = moment.past.filter(({ at, me }) => at === event?.at && me === event.me);
  const last = storyOf(scene, together).at(-1)?.words || "";
  const told = unticked(last, run.now, run.played.verdict);
  const words = `${told} ${end}`.trim();

  if (knower) {
    const view = fill(word("what_it_knows"), { who: knower.name });
    return `${view[0].toUpperCase()}${view.slice(1)}${words ? `: ${words}` : "."}`;
  }

  const able = scene.actors.filter((me) => /act|do/.test(doable(scene, moment, me)[0]));
  if (!words) return invitation(scene, run, able);
  const doubted = withDoubt(scene, words, together);
  if (doubted !== words) return doubted;
  if (run.isOver() && !end && !able.length && !run.told() && scene.drive !== "network") {
    return [new Text(`${words} `), make("small", {}, word("at_rest"))];
  }

  const { size } = moment.flying;
  if (size <= MESSAGES_MAX) return words;
  return `${words} ${counted(word("under_way"), size, { max: MESSAGES_MAX })}`;
}

/**
 * A text about some events, with a warning if a changed line may have made it false.
 * @type {(scene: Scene, words: string, events: Happening[]) => string | Node[]}
 */
function withDoubt(scene, words, events) {
  if (!events.some((event) => isDoubtful(scene, event))) return words;
  return [new Text(`${words} `), make("small", {}, word("may_be_wrong"))];
}

/**
 * Says whom readers can click, and which lines are struck out or put in.
 * @type {(scene: Scene, run: Run, able: Actor[]) => string}
 */
function invitation(scene, run, able) {
  const names = able.map((me) => me.name);
  const last = names.pop() || "";
  const one = names.length ? fill(word("or"), { first: names.join(", "), last }) : last;

  const click = one && fill(word("click_one_of"), { who: one });
  const [left, added] = changedLines(scene, run.without).map((labels) => labels.join(", "));
  const changes = [
    left && fill(word("without_labels"), { labels: left }),
    added && fill(word("with_labels"), { labels: added }),
  ];
  return [...changes, click].filter(Boolean).join(" ");
}

/**
 * The sentence of a beat: the author's, from the page, or else those of the protocol. Empty if no
 * story is being told.
 * @type {(scene: Scene, run: Run, beat?: number) => string | Node[]}
 */
export function sentenceOfBeat(scene, run, beat = run.beat()) {
  const story = run.told();
  if (!story || !beat) return "";
  run.played.advance(endOfBeat(story, beat));

  const item = story[3] ? find("#told")?.children[beat - 1] : undefined;
  const isWhole = run.isWhole();

  const changed = item && !isWhole ? firstChangedBeat(scene, story) : Infinity;
  if (beat === changed) {
    // The author's sentence is only called false if its own conditions prove that.
    return comesTrue(scene, story, run.played, beat)
      ? `${word("run_differs")} ${saidIn(scene, story, run.played, beat, true)}`.trim()
      : fill(word("no_longer_true"), { sentence: `${item?.textContent}`.trim() });
  }

  // Nothing shows whether a sentence without events is still true.
  if (!isWhole && !eventsOf(story, run.played, beat).length) return "";
  if (item && changed === Infinity) return [...item.cloneNode(true).childNodes];
  // The run is still the same, but the sentence may predict what no longer follows.
  if (beat < changed && item) {
    return fill(word("in_the_original"), { sentence: `${item.textContent}`.trim() });
  }

  // If the author's sentence no longer applies, the last one from the run takes its place.
  return saidIn(scene, story, run.played, beat, !!item);
}
