/**
 * Turns a run into its steps: first those of the story with which it begins, and then the reader's.
 *
 * @import { Click, Happening, Scene, Timeline } from "../types.js"
 * @import { PlayedRun } from "../playback/source.js"
 * @import { Sentence, Step } from "../playback/steps.js"
 * @import { Milestone } from "./milestones.js"
 */
import { fill, word } from "../../shared/words.js";
import { countWords } from "../playback/pace.js";
import { stepsOfStory } from "../playback/steps.js";
import { show } from "../simulation/evaluate.js";
import { hasId } from "../simulation/moves.js";
import { capitalized, sentenceOf, textOf, unticked } from "../simulation/story.js";
import { isTold, storyOf } from "../simulation/story_timing.js";
import { comment, outdates } from "./commentary.js";
import { endingOf, lastTrueSentence } from "./ending.js";
import { WEIGHT, weighEvents } from "./milestones.js";
import { WORDS_MAX } from "./narrator_constants.js";
import { findStall, hintAtRest } from "./repairs.js";

/** The kinds of sentences that get a step of their own where actors act by themselves. */
const STEP_KINDS = ["click", "milestone", "reply", "summary"];

/** Whether a click has directly caused an event. @type {(click: Click, event: Happening) => any} */
function hasCaused(click, { at, what, me, envelope }) {
  if (at !== click.at) return false;
  if (click.message) return what === click.what && envelope && hasId(envelope, click.message);
  const isSameKind = /act|do/.test(click.what) ? /do|handle/.test(what) : what === click.what;
  return isSameKind && me.id === click.actor;
}

/** No click goes without a word. @type {(scene: Scene, event: Happening) => string} */
function describeClick(scene, event) {
  const { me, envelope } = event;
  if (!envelope) {
    const { name, begins } = me.rules[event.rule ?? -1]?.trigger.Action ?? {};
    const action = `${name}`.replaceAll("_", " ");
    if (begins !== undefined) {
      const parts = { who: me.name, name: action, value: show(event.locals?.[0] ?? null) };
      return capitalized(fill(word("starts_with"), parts));
    }
    const runs = `${me.name} ${fill(word("step_runs"), { action })}.`;
    return sentenceOf(scene, event) || capitalized(runs);
  }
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
  /** @param {Happening} it */
  const describe = (it) =>
    results.find((result) => result.isIdle && result.event === it)?.words ??
      describeClick(scene, it);
  const all = clicked.map(describe).join(" ");
  const words = countWords(all) > WORDS_MAX ? describe(event) : all;
  /** @type {Sentence} */
  const first = { at: event.at, kind: "click", words, event };

  const isDecisive = (/** @type {Milestone} */ it) => it.event === verdict?.event;
  const others = results.filter((it) => it.weight && !clicked.includes(it.event));
  const most = Math.max(...others.map(({ weight }) => weight));
  const result = results.find(isDecisive) ?? others.findLast(({ weight }) => weight === most);
  if (!result) return [first];

  const both = `${words} ${result.words}`;
  const { at } = result.event;
  const isSilent = at === first.at && !sentenceOf(scene, event);
  const isAlone = isSilent || isDecisive(result) || countWords(both) > WORDS_MAX;
  const isMinor = result.weight < WEIGHT.signed && !outdates(result, event);
  if (isAlone && !isSilent && isMinor) return [first];
  const second = isAlone ? { ...first, at, words: result.words, event: result.event }
    : { ...first, at, words: both, event: result.weight < WEIGHT.signed ? event : result.event };
  return at === first.at ? [second] : [first, second];
}

/**
 * The steps from the clicks at one time up to, but not including, the time `to`. There are no
 * clicks at the beginning of a run that starts by itself. Sentences about simultaneous events
 * follow each other, so they may go on until the later time `toldTo`.
 * @type {(scene: Scene, played: Timeline, clicks: Click[], from: number, to: number,
 *   toldTo: number) => Step[]}
 */
function stepsBetween(scene, played, clicks, from, to, toldTo) {
  const events = played.events.filter(({ at }) => at >= from && at < to);
  const clicked = [...new Set(clicks.flatMap((click) =>
    events.find((it) => hasCaused(click, it)) ?? []))];
  const all = weighEvents(scene, played, events.slice(Math.max(0, events.indexOf(clicked[0]))));

  // One click is one step, unless actors act by themselves.
  const isOneStep = clicked.length > 0 && scene.drive !== "auto";
  // If its messages cause no others, one sentence can say what it does and what comes of it.
  const isShort = isOneStep && events.every(({ at, sent }) => at === from || !sent.length) &&
    !all.some(({ isIdle, event }) => isIdle && event.at > from);
  const atOnce = all.filter(({ event }) => isShort || (clicked.length && event.at === from));
  const opening = clicked.length ? tellClick(scene, played, clicked, atOnce) : [];
  const sentences = comment(scene, played, opening, all.slice(atOnce.length));

  const lastAt = Math.max(events.at(-1)?.at ?? from, sentences.at(-1)?.at ?? from);
  const inTime = sentences.filter(({ at }) => at < toldTo);
  if (isOneStep) return [{ start: from, end: Math.min(lastAt, toldTo - 1), sentences: inTime }];

  /** @type {Step[]} */
  const steps = [];
  for (const sentence of inTime) {
    const { at, kind } = sentence;
    if (steps.length && !STEP_KINDS.includes(kind)) steps.at(-1)?.sentences.push(sentence);
    else steps.push({ start: at, end: at, sentences: [sentence] });
  }
  return steps;
}

/** Says what a timer's bar means, at the first step that starts one. @param {Step[]} steps */
function explainTimer(steps) {
  const first = steps.flatMap(({ sentences }) => sentences.slice(0, 1)).find(({ event }) =>
    event?.pending?.waits.some(({ me, begun }) => me === event.me && begun === event.at));
  if (first) first.note = word("timer_bar");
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

  const left = story ? clicks[0].at : 0;
  const own = clicks.slice(story ? 1 : 0);
  const times = [...new Set(own.map(({ at }) => at))];
  const clickedAt = Math.max(left, ...times);
  const { verdict, events, stopped } = played;
  const decided = verdict && verdict.at >= Math.max(passed, clickedAt) ? verdict.at : undefined;
  const stall = decided === undefined ? findStall(scene, run, clickedAt, passed) : undefined;
  const end = decided ?? stall?.at ?? Math.max(stopped?.at ?? 0, events.at(-1)?.at ?? 0, clickedAt);

  const steps = stepsOfStory(story, left);
  const starts = scene.drive === "auto" || !own.length ? [left + 1, ...times] : times;
  starts.forEach((from, nth) => {
    const atOnce = own.filter(({ at }) => at === from);
    const next = starts[nth + 1] ?? Infinity;
    const to = Math.min(next, end + 1);
    // Nothing is said after a verdict or a stall, nor before it is known how the run goes on.
    const toldTo = decided === undefined && !stall && played.rests ? next : to;
    if (from < to) steps.push(...stepsBetween(scene, played, atOnce, from, to, toldTo));
  });
  for (const sentence of steps.flatMap(({ sentences }) => sentences)) {
    sentence.words = unticked(sentence.words, sentence.at, verdict);
  }
  explainTimer(steps);

  const last = steps.at(-1)?.sentences.at(-1);
  if (last && decided !== undefined && last.event === verdict?.event) {
    last.kind = "ending";
    return steps;
  }
  // A game is won or lost, whatever else has come of it.
  const isOver = played.rests && !((scene.dare || scene.homework) && !stopped);
  if (!isOver || !(own.length || last)) return steps;

  const at = Math.max(end, steps.at(-1)?.end ?? 0, last?.at ?? 0) + 1;
  const ending = endingOf(scene, run, clickedAt, end, stall?.hint ?? hintAtRest(scene, run, end));
  /** @type {(sentence: Omit<Sentence, "at">) => Step[]} */
  const closeWith = (sentence) =>
    [...steps, { start: at, end: at, sentences: [{ ...sentence, at }] }];
  if (ending) return closeWith({ ...ending, kind: "ending" });

  // While the run waits for the next click, no routine goes on.
  const isSummedUp = last?.kind === "routine" || last?.kind === "summary";
  if (!isSummedUp) return steps;
  return closeWith({ ...lastTrueSentence(scene, played, clickedAt, end), kind: "event" });
}
