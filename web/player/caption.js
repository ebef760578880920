/**
 * Turns a moment of a run into the text below the picture.
 *
 * @import { Actor, Happening, Moment, Run, Scene, Story } from "./types.js"
 */
import { counted, fill, word } from "../words.js";
import { find, make } from "../make.js";
import { isAction } from "./playback/clicks.js";
import { nameOneOf } from "./playback/repairs.js";
import { firstChangedBeat, isDoubtful } from "./simulation/divergence.js";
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
  const told = knower ? undefined : ownSentence(run)?.event;
  return run.verdict()?.event || told || run.played.events.findLast(
    (event) => event.at <= run.now && isKnown(event) && sentenceOf(scene, event));
}

/** Why the run has ended, if the reader is at its end. @type {(run: Run) => string} */
export function endOf({ now, played: { stopped, cut, limit } }) {
  const end = stopped || cut || limit;
  return end && now >= end.at ? end.words : "";
}

/**
 * The sentence of the reader's own step, as long as it is true of the picture. A reader who goes
 * from event to event gets none, because they want to hear of each.
 * @param {Run} run
 */
export function ownSentence(run) {
  const sentence = run.sentence();
  if (!sentence || run.now >= (sentence.until ?? Infinity)) return undefined;
  const isAtRest = run.now === sentence.at || run.now === run.steps[run.position() - 1].end;
  const isAtEvent = () => run.played.at(run.now).past.at(-1)?.at === run.now;
  return run.moves || isAtRest || run.isOver() || !isAtEvent() ? sentence : undefined;
}

/** A text with a remark about the player. @type {(words: string, note?: string) => any} */
const withNote = (words, note) => (note ? [new Text(`${words} `), make("small", {}, note)] : words);

/** The text about a verdict. @type {(run: Run, words: string) => string | Node[]} */
function describeVerdict(run, words) {
  if (run.isWon() && !run.told()) return `✓ ${word("won")} ${words.replace(/^[✕●✓] /, "")}`;
  const isPaused = run.told() ? !run.moves && !run.isOver() : run.canGoOn();
  // A goal may be something bad that can happen, so it gets no ✓.
  return withNote(words.replace("● ", ""), isPaused && word("stops_here"));
}

/**
 * The text about a moment.
 * @type {(scene: Scene, run: Run, moment: Moment, knower?: Actor) => string | Node[]}
 */
export function wordsOf(scene, run, moment, knower) {
  const end = run.told() && !run.played.limit && endOf(run);
  if (end) return end;

  const beat = !knower && sentenceOfBeat(scene, run);
  if (typeof beat === "object") return beat;
  const verdict = run.verdict();
  if (verdict) return describeVerdict(run, verdict.words);
  if (beat) {
    const story = /** @type {Story} */ (run.told());
    return withDoubt(scene, beat, eventsOf(story, run.played, run.beat()));
  }

  const own = !knower && ownSentence(run);
  const { size } = moment.flying;
  const note = size > MESSAGES_MAX ? counted(word("under_way"), size, { max: MESSAGES_MAX }) : "";
  if (own) {
    if (own.note || note) return withNote(own.words, own.note || note);
    return withDoubt(scene, own.words, own.event ? [own.event] : []);
  }
  // Between two milestones, there is only the picture.
  if (run.moves && !knower && run.isOwn()) return note && withNote("", note);

  const event = eventOf(scene, run, knower);
  const together = moment.past.filter(({ at, me }) => at === event?.at && me === event.me);
  const last = storyOf(scene, together).at(-1)?.words || "";
  const words = unticked(last, run.now, run.played.verdict);
  if (knower) {
    const view = fill(word("what_it_knows"), { who: knower.name });
    return `${view[0].toUpperCase()}${view.slice(1)}${words ? `: ${words}` : "."}`;
  }
  return words ? withDoubt(scene, words, together) : describeOpening(scene, run);
}

/**
 * Colours the sign and the values in a sentence of the protocol, as they are in those of a story.
 * @type {(scene: Scene, sentence: string | Node[]) => (string | Node)[]}
 */
export function decorate({ palette, actors }, sentence) {
  const isPlain = typeof sentence === "string" || (sentence.length === 2 &&
    sentence[0] instanceof Text && sentence[1].nodeName === "SMALL");
  if (!isPlain) return sentence;
  const [words, ...note] = typeof sentence === "string" ? [sentence]
    : [`${sentence[0].textContent}`, sentence[1]];

  // A shorter value, such as `a` or `no`, may just as well be an ordinary word.
  const isValue = (/** @type {string} */ text) =>
    /^\p{L}.{2}/u.test(text) && actors.every(({ name }) => name !== text);
  const fills = new Map(palette?.words.filter(([it]) => isValue(it))
    .map(([it, fill]) => [it.toLowerCase(), fill]));
  const values = [...fills.keys()].map((it) => it.replace(/[^\p{L}\d ]/gu, "."));
  const pattern = new RegExp(`(^[✓✕]|\\b(?:${values.join("|") || "[]"})\\b)`, "iu");
  const parts = words.split(pattern).map((part, nth) => {
    const fill = fills.get(part.toLowerCase());
    if (nth % 2 && fill) return make("strong", { "data-fill": fill }, part);
    return nth % 2 && /[✓✕]/.test(part) ? make("b", { "data-sign": part }, part) : part;
  });
  return [...parts.filter(Boolean), ...note];
}

/**
 * A text about some events, with a warning if a changed line may have made it false.
 * @type {(scene: Scene, words: string, events: Happening[]) => string | Node[]}
 */
function withDoubt(scene, words, events) {
  return withNote(words, events.some((event) => isDoubtful(scene, event)) && word("may_be_wrong"));
}

/** Says whom readers can click, if anybody. @type {(scene: Scene, run: Run) => string} */
export function invitation(scene, run) {
  const { acts, lead } = run.offers();
  const able = (lead ? [lead] : scene.actors.filter(({ id }) => isAction(acts[id][0])))
    .filter(({ written }) => !find(`.offstage[data-actor="${written}"]`));
  const one = nameOneOf(able);
  return one && fill(word("click_one_of"), { who: one });
}

/**
 * Says which lines are struck out or put in, and whom readers can click.
 * @type {(scene: Scene, run: Run) => string}
 */
function describeOpening(scene, run) {
  const [left, added] = changedLines(scene, run.without).map((labels) => labels.join(", "));
  const changes = [
    left && fill(word("without_labels"), { labels: left }),
    added && fill(word("with_labels"), { labels: added }),
  ];
  return [...changes, invitation(scene, run)].filter(Boolean).join(" ");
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
