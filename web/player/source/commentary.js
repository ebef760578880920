/**
 * Turns the events after a click into sentences that leave no gap, and of which none outstays its
 * truth.
 *
 * Milestones are always told. Between them, a sentence gives way when a later event changes what
 * its own has changed, or when it has been read and there is something new to say. For example:
 *
 *     Server 2 starts an election for term 2.     a milestone
 *     Server 3 votes for server 2.                new, and the first has been read
 *     Server 3 starts an election for term 3.     replaces that vote
 *     More steps of the same kind follow.         routine: all of this has been said twice
 *
 * A scene can put its protocol's own words in the place of the last, with the key `meanwhile`.
 *
 * @import { Happening, Scene, Timeline } from "../types.js"
 * @import { Milestone } from "./milestones.js"
 * @import { Sentence } from "../playback/steps.js"
 */
import { word } from "../../shared/words.js";
import { readingMs } from "../playback/pace.js";
import { saysFailure } from "../simulation/sign.js";
import { changedRegisters } from "../simulation/subject.js";
import { conclusionAt } from "./conclusion.js";
import { chooseMilestones, isAdoption, WEIGHT, wordingOf } from "./milestones.js";
import { SUMMED_UP_MIN, SUMMED_UP_MS_MIN } from "./narrator_constants.js";

/** How often an actor's sentence occurs before it counts as routine, apart from its numbers. */
const REPEATS_MAX = 2;
/** How long a status has to hold, in milliseconds of the run. Timeouts pass faster than that. */
const STATUS_MS_MIN = 8000;

/**
 * Whether something later makes the sentence about an event untrue of the picture. If the event has
 * changed nothing, as a refusal does, any change of its actor may.
 * @type {(later: Milestone, event: Happening | undefined) => boolean}
 */
export function outdates({ events, words }, event) {
  if (!event || !words || events[0].me !== event.me || events.includes(event)) return false;
  const told = changedRegisters(event);
  return events.flatMap(changedRegisters).some((index) => !told.length || told.includes(index));
}

/**
 * Continues the sentences of a click with those about what follows it.
 * @type {(scene: Scene, played: Timeline, opening: Sentence[], all: Milestone[]) => Sentence[]}
 */
export function comment(scene, played, opening, all) {
  const nTold = countUpToOutcome(scene, all);
  const commentary = new Commentary(scene, played, opening);
  commentary.tell(all.slice(0, nTold));
  commentary.sumUp(all.slice(nTold));
  return commentary.sentences;
}

/** @param {Milestone[]} stretch */
const isWorthSummingUp = (stretch) => stretch.length >= SUMMED_UP_MIN &&
  stretch[stretch.length - 1].event.at - stretch[0].event.at >= SUMMED_UP_MS_MIN;

/** @param {Milestone} milestone */
const changesSomething = ({ events }) => events.some((event) => changedRegisters(event).length);

/**
 * How many events are told in full: after a reply, only those up to the last reply, verdict or
 * adoption.
 * @type {(scene: Scene, all: Milestone[]) => number}
 */
function countUpToOutcome(scene, all) {
  if (scene.endless || !all.some(({ isReply }) => isReply)) return all.length;
  const count = all.findLastIndex((it) => it.weight >= WEIGHT.reply || isAdoption(it)) + 1;
  return isWorthSummingUp(all.slice(count)) ? count : all.length;
}

/** The sentences so far. Each begins at a later millisecond than the one before. */
class Commentary {
  #scene;
  #played;
  /** The events that are no routine yet. @type {Set<Milestone>} */
  #novel = new Set();

  /** @param {Scene} scene @param {Timeline} played @param {Sentence[]} opening */
  constructor(scene, played, opening) {
    this.#scene = scene;
    this.#played = played;
    this.sentences = [...opening];
  }

  /** @param {Milestone[]} all */
  tell(all) {
    const chosen = new Set(chooseMilestones(this.#scene, all));
    this.#novel = findNovel(all);
    const lastChange = all.findLast(({ weight }) => weight);
    const statuses = this.#listStatuses(all);

    for (const [index, current] of all.entries()) {
      const [{ at }, status] = [current.event, statuses[index]];
      const last = this.sentences.at(-1);
      const isOutdated = !last ||
        (last.kind === "status" ? last.words !== status : outdates(current, last.event));
      if (chosen.has(current)) this.#sayEvent("milestone", current);
      else if (status && isOutdated) this.#say({ at, kind: "status", words: status });
      else if (!status) {
        const isLastWord = current === lastChange && this.#novel.has(current) &&
          wordingOf(current) !== wordingOf(last ?? current);
        this.#fillGap(all.slice(index), chosen, isOutdated || isLastWord);
      }

      const next = all[index + 1];
      if (status && next) this.#returnTo(status, at, next.event.at);
    }
  }

  /** Gives what follows the outcome a sentence or two. @param {Milestone[]} rest */
  sumUp(rest) {
    for (const { event: { at } } of rest) {
      const [last, status] = [this.sentences.at(-1), this.#statusAt(at)];
      if (status && last?.words === status) continue;

      const isFirst = last?.kind !== "summary";
      this.#say({ at, kind: "summary", words: (isFirst && status) || word("rest_of_run") });
      if (!isFirst || !status) return;
    }
  }

  /**
   * Decides about the first of these events, which is no milestone.
   * @type {(rest: Milestone[], chosen: Set<Milestone>, isOutdated: boolean) => void}
   */
  #fillGap(rest, chosen, isOutdated) {
    const [current, last] = [rest[0], this.sentences.at(-1)];
    const { at } = current.event;
    const nReadings = last ? (at - last.at) / readingMs(last.words) : Infinity;
    if (!isOutdated && nReadings < 1) return;

    const mustGo = isOutdated || (nReadings >= 2 && last?.kind !== "routine");
    if (this.#novel.has(current)) {
      // Without need, no sentence makes the run slow down for its reading time.
      const successor = rest.find((later) => chosen.has(later) || outdates(later, current.event));
      const hasRoom = !successor || successor.event.at - at >= readingMs(current.words);
      const isWanted = last?.kind === "routine" || (hasRoom && current.weight > WEIGHT.none);
      if (mustGo || isWanted) this.#sayEvent("event", current);
    } else if (mustGo) {
      const end = rest.findIndex((later) => chosen.has(later) || this.#novel.has(later));
      const routine = end < 0 ? rest : rest.slice(0, end);
      if (isWorthSummingUp(routine)) {
        const words = routine.some(changesSomething) ? word("more_of_the_same") : word("routine");
        this.#say({ at, kind: "routine", words });
      } else if (isOutdated && current.words) this.#sayEvent("event", current);
      else if (isOutdated && last) this.#say({ at, kind: "routine", words: word("goes_on") });
    }
  }

  /**
   * Shows the status once the last sentence has been read, if that is between two times. Trouble
   * is told even if it is over by then, like a split vote.
   * @type {(status: string, from: number, to: number) => void}
   */
  #returnTo(status, from, to) {
    const last = this.sentences[this.sentences.length - 1];
    if (last.words === status) return;

    const readAt = Math.max(from, last.at + readingMs(last.words));
    const isLastChance = () => saysFailure(status) && this.#statusAt(to) !== status &&
      this.sentences.every(({ words }) => words !== status);
    if (readAt < to) this.#say({ at: readAt, kind: "status", words: status });
    else if (isLastChance()) this.#say({ at: from, kind: "status", words: status });
  }

  /**
   * The status after each event. One that is soon over would only slow the run down, so it is left
   * out, unless it is new trouble.
   * @type {(all: Milestone[]) => string[]}
   */
  #listStatuses(all) {
    /** @type {{ words: string, from: number, length: number }[]} */
    const spans = [];
    for (const milestone of all) {
      const [{ at }, last] = [milestone.event, spans.at(-1)];
      const words = last && !changesSomething(milestone) ? last.words : this.#statusAt(at);
      if (words === last?.words) last.length += 1;
      else spans.push({ words, from: at, length: 1 });
    }

    return spans.flatMap(({ words, from, length }, index) => {
      const isLasting = (spans[index + 1]?.from ?? Infinity) - from >= STATUS_MS_MIN;
      const isFirst = spans.findIndex((span) => span.words === words) === index;
      return Array(length).fill(isLasting || (isFirst && saysFailure(words)) ? words : "");
    });
  }

  /** What the protocol says about a run that is under way. @param {number} time */
  #statusAt(time) {
    const { meanwhile } = this.#scene;
    if (!meanwhile.length) return "";
    return conclusionAt(this.#scene, this.#played.at(time), meanwhile)?.words ?? "";
  }

  /** @type {(kind: Sentence["kind"], milestone: Milestone) => void} */
  #sayEvent(kind, { event, words, isReply }) {
    // The run stops at a verdict, so that keeps its time.
    const isVerdict = event === this.#played.verdict?.event;
    while (isVerdict && Number(this.sentences.at(-1)?.at) >= event.at) this.sentences.pop();
    this.#say({ at: event.at, kind: isReply ? "reply" : kind, words, event });
  }

  /** @param {Sentence} sentence */
  #say(sentence) {
    const at = Math.max(sentence.at, (this.sentences.at(-1)?.at ?? 0) + 1);
    this.sentences.push({ ...sentence, at });
  }
}

/**
 * The first few of each actor's events with one wording. What changes nothing, such as a lost
 * message, is novel only once.
 * @type {(all: Milestone[]) => Set<Milestone>}
 */
function findNovel(all) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  return new Set(all.filter((milestone) => {
    const { weight, event, words } = milestone;
    const key = `${weight ? event.me.id : ""} ${wordingOf(milestone)}`;
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return words && count <= (weight ? REPEATS_MAX : 1);
  }));
}
