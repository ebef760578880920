/**
 * Turns events into sentences, like crates/core/story/src/sentences.rs does for the demo.
 *
 * @import { Actor, Envelope, Happening, Scene, Story, Timeline, Told, Verdict } from "../types.js"
 */
import { fill, word } from "../../shared/words.js";
import { show, withDashes } from "./evaluate.js";
import { faultOf } from "./faults.js";
import { endOf, eventsOf } from "./story_timing.js";

/**
 * The maximum number of events and messages that the diagram shows, and the list of steps. Of a
 * longer run, they show the last ones.
 */
const SHOWN_MAX = 300;
export const LISTED_MAX = 2000;
/** The maximum number of characters that a message shows. */
const LETTERS_MAX = 32;

/**
 * Capitalizes the first letter of each sentence, even if a sign precedes it. A name of one letter
 * stays as it is, and so does one with a hyphen, a digit or a capital.
 * @param {string} sentences
 */
export const capitalized = (sentences) =>
  sentences.replace(/(^|\. )(\W )?(?![b-z] |\p{L}*[-\d\p{Lu}])./gu, (start) => start.toUpperCase());

/**
 * A text about a run. Once a claim does not hold, nothing gets a ✓ any more.
 * @param {string} words
 * @param {number} at the time that it is about
 * @param {Verdict} [verdict]
 */
export const unticked = (words, at, verdict) =>
  verdict?.isBroken && verdict.at <= at ? words.replaceAll("✓ ", "") : words;

/**
 * The text of a message: the protocol's, or else its name and values.
 * @type {(scene: Scene, envelope: Envelope) => string}
 */
export function textOf(scene, { name, carries, shown }) {
  const values = carries.map((value) => (value === null ? "–" : show(value))).join(", ");
  const text = shown || `${scene.program.messages[name].replaceAll("_", " ")} ${values}`;

  const letters = [...text.trim()];
  if (letters.length <= LETTERS_MAX) return text.trim();
  return `${letters.slice(0, LETTERS_MAX).join("")}…`;
}

/**
 * What a message carries, with the names that the protocol gives its values.
 * @type {(scene: Scene, envelope: Envelope) => { name: string, value: string }[]}
 */
export const carriedBy = ({ carried }, { name, carries }) =>
  carries.flatMap((value, nth) => {
    const called = carried[name]?.[nth];
    return called ? { name: called.replaceAll("_", " "), value: withDashes(show(value)) } : [];
  });

/**
 * The sentence about an event; empty if nothing changes in the picture, as when a message starts
 * waiting.
 * @type {(scene: Scene, event: Happening) => string}
 */
export function sentenceOf(scene, event) {
  const { what, me, said, envelope, lost, cut } = event;

  let words = said;
  if (!said) {
    const isAtCrashed = lost && !cut && what !== "drop";
    words = faultOf(scene, what)?.sentence || "";
    if (isAtCrashed) words = word("lost_at_crashed");
    if (cut) words = word("lost_at_cut_off");

    const to = nameInSentence(scene, me);
    const message = envelope &&
      (envelope.shown || scene.program.messages[envelope.name].replaceAll("_", " "));
    const from = envelope ? nameInSentence(scene, envelope.from) : "";
    const path = isAtCrashed ? word("message") : word("message_between");
    const on = message ? fill(path, { message, from, to }) : "";
    words = fill(words, { who: cut ? nameInSentence(scene, cut) : to, message: on });
  }

  return capitalized(words);
}

/**
 * The sentence for a message that has arrived without any effect, if its rule has none. With
 * `say ""`, the author has asked for silence.
 * @type {(scene: Scene, event: Happening, envelope: Envelope) => string}
 */
export function describeIdleArrival(scene, { me, rule }, { name, shown, from }) {
  const body = rule === undefined ? [] : me.rules[rule].body;
  if (body.some((statement) => statement.kind === "Say" && !statement.parts.length)) return "";

  const text = shown || scene.program.messages[name].replaceAll("_", " ");
  const message = fill(word("message"), { message: text, from: nameInSentence(scene, from) });
  const words = rule === undefined ? word("ignores") : word("changes_nothing");
  return capitalized(fill(words, { who: nameInSentence(scene, me), message }));
}

/**
 * `server 2`, or `the coordinator` for the only actor of a common role.
 * @type {(scene: Scene, me: Actor) => string}
 */
export function nameInSentence({ roles }, { name, role }) {
  const isCommon = word("common_roles").split(" ").includes(name) && !roles[role].called;
  return isCommon ? fill(word("sole_actor"), { role: name }) : name;
}

/**
 * The story of some events. What an actor does at one moment is told in one item, followed by the
 * verdict if the run reaches one there.
 * @type {(scene: Scene, events: Happening[], verdict?: Verdict) => Told[]}
 */
export function storyOf(scene, events, verdict) {
  /** @type {Told[]} */
  const story = [];
  for (const event of events) {
    const { at, me } = event;
    const repeats = verdict?.again === event ? word("repeats") : "";
    const ends = verdict?.event === event ? verdict.words : "";
    const said = unticked(sentenceOf(scene, event), at, verdict);
    const words = [repeats, said, ends].filter(Boolean).join(" ");

    const last = story.at(-1);
    if (!words) continue;
    if (last && last.at === at && last.me === me) last.words += ` ${words}`;
    else story.push({ at, me, words });
  }
  return story;
}

/**
 * The last events, up to a limit. Events at the same moment are kept together.
 * @param {Happening[]} events
 */
export function lastOf(events, max = SHOWN_MAX) {
  let room = max;
  let from = events.length;
  while (from && room > 0) room -= 1 + events[--from].sent.length;
  if (!from) return events;

  const later = events.filter(({ at }) => at > events[from].at);
  return later.length ? later : events.filter(({ at }) => at === events[from].at);
}

/**
 * What the protocol says about the events of a beat. With `isLast`, only the last sentence, which
 * tells how the beat ends.
 * @type {(scene: Scene, story: Story, run: Timeline, beat: number, isLast?: boolean) => string}
 */
export function saidIn(scene, story, run, beat, isLast = false) {
  const all = eventsOf(story, run, beat).map((event) => sentenceOf(scene, event)).filter(Boolean);
  const words = unticked(all.slice(isLast ? -1 : 0).join(" "), endOf(story, beat), run.verdict);
  return story.liveness?.loopBeat === beat ? `${word("repeats")} ${words}`.trim() : words;
}
