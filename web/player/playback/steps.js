/**
 * Turns a run into its steps: first those of the story with which it begins, and then the reader's.
 *
 * Every sentence begins at a millisecond of its own, so the time alone says where a reader is. A
 * link or the other window of a talk needs nothing else.
 *
 * @import { Click, Happening, Scene, Story, Timeline } from "../types.js"
 * @import { PlayedRun } from "./clicks.js"
 * @import { Milestone } from "./milestones.js"
 *
 * @typedef {object} Sentence
 * @property {number} at the time from which it is shown
 * @property {string} words
 * @property {Happening} [event] the event that it is about
 * @property {number} [until] the time from which the picture no longer shows what it says
 * @property {string} [note] why the run does not go on
 * @property {boolean} [isEnding] whether it says what has come of the run
 *
 * @typedef {object} Step
 * @property {number} start the time from which it is the current step
 * @property {number} end the time at which it rests
 * @property {number} [beat] its number in the story; the page has the sentence of such a step
 * @property {Sentence[]} sentences one, and then perhaps what a click has led to
 */
import { fill, word } from "../../words.js";
import { show } from "../simulation/evaluate.js";
import { capitalized, sentenceOf, textOf, unticked } from "../simulation/story.js";
import { endOf, isTold, storyOf } from "../simulation/story_timing.js";
import { endingOf } from "./ending.js";
import { changedRegisters, chooseMilestones, signOf, WEIGHT, weighEvents } from "./milestones.js";
import { countWords } from "./pace.js";
import { findStall, hintAtRest } from "./repairs.js";

/** The most words of a click's sentence together with that of its result. */
const WORDS_MAX = 24;

/**
 * The steps of a story up to a time.
 * @type {(story: Story | undefined, time?: number) => Step[]}
 */
export function stepsOfStory(story, time = Infinity) {
  if (!story) return [];
  return story[2].flatMap(([end], nth) => {
    const start = endOf(story, nth) + 1;
    return start > time ? [] : { start, end: Math.min(end, time), beat: nth + 1, sentences: [] };
  });
}

/** Whether a click has directly caused an event. @type {(click: Click, event: Happening) => any} */
const hasCaused = ([at, act, by, to, nth], { at: time, what, me, envelope }) => at === time &&
  (/act|do/.test(act) ? /do|handle/.test(what) && me.id === by
    : what === act && (to === undefined
      ? me.id === by : envelope?.from.id === by && envelope.to.id === to && envelope.nth === nth));

/** No click goes without a word. @type {(scene: Scene, event: Happening) => string} */
function describeClick(scene, event) {
  const { me, envelope } = event;
  if (!envelope) return sentenceOf(scene, event) || word("nothing_changes");
  const parts = { message: textOf(scene, envelope), from: envelope.from.name };
  const message = fill(word("message"), parts);
  return sentenceOf(scene, event) || capitalized(fill(word("gets"), { who: me.name, message }));
}

/**
 * The sentences of a click: what it does, and then the most important thing that comes of it.
 * @type {(scene: Scene, played: Timeline, clicked: Happening[], results: Milestone[])
 *   => Sentence[]}
 */
function tellClick(scene, { verdict }, clicked, results) {
  const [event] = clicked;
  const all = clicked.map((it) => describeClick(scene, it)).join(" ");
  const words = countWords(all) > WORDS_MAX ? describeClick(scene, event) : all;
  const first = { at: event.at, words, event };

  const isDecisive = (/** @type {Milestone} */ it) => it.event === verdict?.event;
  const others = results.filter((it) => it.weight && !clicked.includes(it.event));
  const most = Math.max(...others.map(({ weight }) => weight));
  const result = results.find(isDecisive) ?? others.findLast(({ weight }) => weight === most);
  if (!result) return [first];

  const both = `${words} ${result.words}`;
  const { at } = result.event;
  const isSilent = at === first.at && !sentenceOf(scene, event);
  const isAlone = isSilent || isDecisive(result) || countWords(both) > WORDS_MAX;
  if (isAlone && !isSilent && result.weight < WEIGHT.signed) return [first];
  const second = isAlone ? { at, words: result.words, event: result.event }
    : { at, words: both, event: result.weight < WEIGHT.signed ? event : result.event };
  return at === first.at ? [second] : [first, second];
}

/**
 * The time at which an actor overwrites the values that a sentence about it names, or else any that
 * it has changed in the picture.
 * @type {(played: Timeline, event: Happening, words: string) => number | undefined}
 */
function findOverwrite({ events }, event, words) {
  const { registers } = event.world.actors[event.me.id];
  const all = changedRegisters(event);
  const named = all.filter((it) =>
    !Array.isArray(registers[it]) && words.includes(show(registers[it])));
  const changed = named.length ? named : all.filter((it) => event.me.registers[it].shown);
  return events.find((it) => it.at > event.at && it.me === event.me &&
    changedRegisters(it).some((register) => changed.includes(register)))?.at;
}

/**
 * The steps from the clicks at one time up to, but not including, the time `to`. There are no
 * clicks at the beginning of a run that starts by itself.
 * @type {(scene: Scene, played: Timeline, clicks: Click[], from: number, to: number) => Step[]}
 */
function stepsBetween(scene, played, clicks, from, to) {
  const events = played.events.filter(({ at }) => at >= from && at < to);
  const clicked = [...new Set(clicks.flatMap((click) =>
    events.find((it) => hasCaused(click, it)) ?? []))];
  const all = weighEvents(scene, played, events.slice(Math.max(0, events.indexOf(clicked[0]))));

  if (clicked.length && scene.drive !== "auto") {
    const end = /** @type {Happening} */ (events.at(-1)).at;
    return [{ start: from, end, sentences: tellClick(scene, played, clicked, all) }];
  }

  const atOnce = all.filter(({ event }) => clicked.length && event.at === from);
  const sentences = [
    ...(clicked.length ? tellClick(scene, played, clicked, atOnce) : []),
    ...chooseMilestones(scene, all.filter((it) => !atOnce.includes(it)))
      .map(({ event, words }) => ({ at: event.at, words, event })),
  ];
  /** @type {Step[]} */
  const steps = [];
  for (const sentence of sentences) {
    const event = /** @type {Happening} */ (sentence.event);
    // The run stops at a verdict, so that keeps its time.
    const isVerdict = event === played.verdict?.event;
    while (isVerdict && Number(steps.at(-1)?.end) >= sentence.at) steps.pop();
    const at = Math.max(sentence.at, (steps.at(-1)?.end ?? 0) + 1);
    const until = isVerdict ? undefined : findOverwrite(played, event, sentence.words);
    if (at >= to) break;
    steps.push({ start: at, end: at, sentences: [{ ...sentence, at, until }] });
  }
  return steps;
}

/**
 * The steps of a run, as far as it has been simulated. They end early at a verdict, or where the
 * run has to wait for a repair, unless the reader has already been past that: at the time `passed`.
 * @type {(scene: Scene, run: PlayedRun, passed?: number) => Step[]}
 */
export function planSteps(scene, run, passed = 0) {
  const { played, clicks } = run;
  const story = storyOf(scene, clicks);
  if (isTold(scene, clicks)) return stepsOfStory(story);

  const left = story ? clicks[0][0] : 0;
  const own = clicks.slice(story ? 1 : 0);
  const times = [...new Set(own.map(([at]) => at))];
  const clickedAt = Math.max(left, ...times);
  const { verdict, events, stopped } = played;
  const decided = verdict && verdict.at >= Math.max(passed, clickedAt) ? verdict.at : undefined;
  const stall = decided === undefined ? findStall(scene, run, clickedAt, passed) : undefined;
  const end = decided ?? stall?.at ?? Math.max(stopped?.at ?? 0, events.at(-1)?.at ?? 0, clickedAt);

  const steps = stepsOfStory(story, left);
  const starts = scene.drive === "auto" || !own.length ? [left + 1, ...times] : times;
  starts.forEach((from, nth) => {
    const atOnce = own.filter(([at]) => at === from);
    const to = Math.min(starts[nth + 1] ?? Infinity, end + 1);
    if (from < to) steps.push(...stepsBetween(scene, played, atOnce, from, to));
  });
  for (const sentence of steps.flatMap(({ sentences }) => sentences)) {
    sentence.words = unticked(sentence.words, sentence.at, verdict);
  }

  const last = steps.at(-1)?.sentences.at(-1);
  if (last && decided !== undefined && last.event === verdict?.event) {
    last.isEnding = true;
    return steps;
  }
  // A game is won or lost, whatever else has come of it.
  const isOver = played.rests && !((scene.dare || scene.homework) && !stopped);
  const success = steps.flatMap(({ sentences }) => sentences).findLast(({ at, words, until }) =>
    at >= clickedAt && signOf(words) === "✓" && !until);
  const ending = isOver && (own.length || last) &&
    endingOf(scene, played, end, stall?.hint ?? hintAtRest(scene, run, end), success?.words);
  if (!ending) return steps;

  const at = Math.max(end, steps.at(-1)?.end ?? 0) + 1;
  const event = ending.words === success?.words ? success.event : undefined;
  return [...steps, { start: at, end: at, sentences: [{ ...ending, at, event, isEnding: true }] }];
}
