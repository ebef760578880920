/**
 * Keeps the rule beside the picture in step with the run, and tells the picture why an actor has
 * refused a message.
 *
 * @import { Actor, Beat, Happening, Run, Scene } from "../types.js"
 * @import { Reason } from "../draw/reason.js"
 */
import { find, findAll } from "../../shared/make.js";
import { showsRule } from "../../reader/tabs.js";
import { figureOf } from "../../slide/draw/figure_parts.js";
import { describeComparison } from "../draw/reason.js";
import { struckLines } from "../listing.js";
import { isNamedIn } from "../draw/visible_messages.js";
import { RuleCard } from "./rule_card.js";
import { RulePanel } from "../../slide/panels/rule_panel.js";
import { endOf, eventsOf } from "../simulation/story_timing.js";
import { changedLines, oneChanged } from "../simulation/strike.js";
import {
  decidingLine, hasNoEffect, hasVisibleEffect, isPointedlyIgnored, isRefusal, subjectOf,
} from "../simulation/subject.js";

/** How far back a refusal is looked for whose answer is still in flight, in events. */
const RECENT_EVENTS_MAX = 30;

export class RuleView {
  #scene;
  #run;
  #card;
  #panel;
  #isCover = document.body.matches(".cover");
  /** The line of the source that the editor wants to see, and the time at which it asked. */
  #asked = { line: 0, now: 0 };
  /** Whether the editor has opened the view. That is not the reader's choice, so it is not kept. */
  #isEdited = false;
  /** What the card was last drawn from. @type {any[]} */
  #drawn = [];
  /** @type {WeakMap<Happening, Reason & { row: Element } | undefined>} */
  #reasons = new WeakMap();

  /** @param {Scene} scene @param {Run} run @param {() => void} draw */
  constructor(scene, run, draw) {
    this.#scene = scene;
    this.#run = run;
    this.#card = new RuleCard(scene, find("#rules"));
    this.#panel = new RulePanel(this.#card.element, () => {
      this.#drawn = [];
      draw();
    });

    addEventListener("showrule", (event) => {
      const line = /** @type {CustomEvent} */ (event).detail;
      [this.#asked, this.#isEdited] = [{ line, now: run.now }, line > 0];
      draw();
    });
  }

  isOpen() {
    return (showsRule() || this.#isEdited) && !this.#isCover;
  }

  /** Opens or closes the view. This changes the size of the picture. */
  place() {
    this.#panel.place(this.isOpen(), !!this.#story());
  }

  /** The event whose rule is shown. @param {Actor} [knower] */
  event(knower) {
    return this.isOpen() ? this.#subject(knower) : undefined;
  }

  /** @param {Actor} [knower] the only actor whose events count */
  draw(knower) {
    if (!this.isOpen()) {
      this.#drawn = [];
      return;
    }
    const run = this.#run;
    if (this.#asked.now !== run.now) this.#asked.line = 0;
    const event = this.#asked.line ? undefined : this.#subject(knower);
    const isDone = !!event && event.at <= run.now;

    const key = [event, isDone, run.without, this.#asked.line, run.position(), run.isMoving];
    if (key.every((one, nth) => one === this.#drawn[nth])) return;
    if (!this.#drawn.length) this.#chooseSize();
    this.#drawn = key;

    const trace = event?.marks;
    const hasBegun = run.position() > 0 && !this.#asked.line;
    if (event && trace) {
      const isRefused = isRefusal(this.#scene, event);
      this.#card.mark(event, trace, isDone, isRefused ? this.#explain(event)?.row : undefined);
    } else this.#card.show(hasBegun ? undefined : this.#openingRule());
    this.#panel.fit(this.#listInvolved(event).map(figureOf));
  }

  /**
   * The actors of an event, and those that the sentence names.
   * @param {Happening} [event]
   */
  #listInvolved(event = this.#eventsOfBeat().at(-1)) {
    const lookedAt = this.#currentBeat()?.look ?? [];
    const named = lookedAt.map((id) => this.#scene.actors[id]);
    const receivers = (event?.sent ?? []).map(({ to }) => to);
    const involved = [event?.me, event?.envelope?.from, ...receivers];
    return [...named, ...involved.flatMap((actor) => actor ?? [])];
  }

  /** The beat that is being told. @returns {Beat | undefined} */
  #currentBeat() {
    return this.#run.told()?.beats[this.#run.beat() - 1];
  }

  /** The story that is told, or that Next begins. */
  #story() {
    const run = this.#run;
    return run.clicks.length ? run.told() : run.story();
  }

  /** The event of each of its sentences. */
  #subjects() {
    const scene = this.#scene;
    const run = this.#run;
    const story = this.#story();
    if (!story) return [];
    const played = run.told() ? run.played : run.storyTimeline(run.seed);
    played.advance(endOf(story, Infinity));
    return story.beats.map((beat, nth) =>
      subjectOf(scene, beat, eventsOf(story, played, nth + 1), played.verdict?.event));
  }

  #chooseSize() {
    const traced = this.#subjects()
      .flatMap((event) => (event?.marks ? { event, trace: event.marks } : []));
    this.#panel.chooseSize(traced, ({ event, trace }) => this.#card.mark(event, trace, true));
  }

  /**
   * Why the refusal has happened that the picture shows, if there is one.
   * @type {(knower?: Actor) => Reason | undefined}
   */
  reason(knower) {
    const run = this.#run;
    const beat = this.#currentBeat();
    const events = this.#shownEvents(beat);
    const isWanted = beat
      ? this.#testForBeat(beat, events)
      : (/** @type {Happening} */ event) => isRefusal(this.#scene, event) ||
        (event === run.sentence()?.event && hasNoEffect(event));

    // A refusal often has no effect when it arrives, which must not hide the reason for it.
    const reasons = events
      .filter((event) => event.at <= run.now && (!knower || event.me === knower) && isWanted(event))
      .map((event) => this.#explain(event));
    // Without a comparison to draw, it still tells the picture which message matters.
    return reasons.findLast((reason) => reason?.halves) ?? reasons.at(-1);
  }

  /** The events that the picture is about. @param {Beat} [beat] */
  #shownEvents(beat) {
    const scene = this.#scene;
    const run = this.#run;
    const story = run.told();
    if (story) {
      if (beat) run.played.advance(endOf(story, run.beat()));
      return eventsOf(story, run.played, run.beat());
    }

    // While a run plays by itself, only the refusal that is told has time to be read. At rest, too,
    // the reason for a later refusal would contradict the sentence.
    const { past, flying } = run.played.at(run.now);
    const told = eventOfSentence(run);
    const isRefused = told && (isRefusal(scene, told) || hasNoEffect(told));
    if ((run.plays && scene.drive === "auto") || isRefused) {
      return past.filter((event) => event === told);
    }
    return past.slice(-RECENT_EVENTS_MAX).filter(({ at, sent }) =>
      at === past[past.length - 1].at || sent.some((message) => flying.has(message)));
  }

  /**
   * Returns a test for the refusals that the sentence of a beat is about.
   * @type {(beat: Beat, events: Happening[]) => (event: Happening) => unknown}
   */
  #testForBeat(beat, events) {
    const scene = this.#scene;
    const subject = subjectOf(scene, beat, events, this.#run.played.verdict?.event);
    const sentence = find("#told")?.children[this.#run.beat() - 1]?.textContent ?? "";

    return (event) => {
      if (!isRefusal(scene, event)) {
        return event === subject && isPointedlyIgnored(beat, event) && this.#explain(event);
      }
      const isAnswerMeant = event.sent.some((message) =>
        message === subject?.envelope || isNamedIn(sentence, scene, message));
      const isLastOfActor = event === events.findLast(({ me }) => me === event.me);
      const isActorMeant = beat.look.includes(event.me.id) && isLastOfActor;
      return event === subject || isAnswerMeant || isActorMeant;
    };
  }

  /** The events of the current beat. One without any comments on the one before. */
  #eventsOfBeat() {
    const { played } = this.#run;
    const story = this.#run.told();
    for (let beat = this.#run.beat(); story && beat > 0; beat -= 1) {
      played.advance(endOf(story, beat));
      const events = eventsOf(story, played, beat);
      if (events.length) return events;
    }
    return [];
  }

  /** @type {(knower?: Actor) => Happening | undefined} */
  #subject(knower) {
    const scene = this.#scene;
    const run = this.#run;
    const isKnown = (/** @type {Happening} */ { me }) => !knower || me === knower;
    const beat = this.#currentBeat();
    // A reader who stops within a sentence goes from event to event.
    if (beat && (run.isMoving || run.now >= beat.end || run.verdict())) {
      const events = this.#eventsOfBeat().filter(isKnown);
      return subjectOf(scene, beat, events, run.played.verdict?.event);
    }

    // The rule stays as long as its sentence does, and until the next one.
    const told = knower ? undefined : eventOfSentence(run);
    const { past } = run.played.at(run.now);
    const traced = (/** @type {Happening} */ event) => isKnown(event) && !!event.marks;
    // A move in a game is about the rule that it runs, and not about the replies that follow.
    const move = scene.drive === "network"
      && past.find((event) => event.at === told?.at && traced(event));
    if (told) return move || (told.marks && told);

    // What a run does by itself is too fast to follow in full.
    const isWorthShowing = (/** @type {Happening} */ event) =>
      !(run.isMoving || run.hasEnded()) || hasVisibleEffect(event);
    const latest = past.findLast((event) => isWorthShowing(event) && traced(event));
    const sameMoment = past.filter(({ at, me }) => at === latest?.at && me === latest.me);
    // What an actor then does at once is a consequence of this.
    return sameMoment.find((event) => hasVisibleEffect(event) && traced(event)) ?? latest;
  }

  /**
   * The rule to show before any has run: the one that the editor asks for, that lacks a line, or
   * that runs first.
   * @returns {Element | null | undefined}
   */
  #openingRule() {
    const scene = this.#scene;
    const { without } = this.#run;
    const card = this.#card;
    const rules = findAll("[data-rule]", card.element);
    const asked = rules.find(({ dataset }) => {
      const [first, last] = dataset.source.split(" ").map(Number);
      return first <= this.#asked.line && this.#asked.line <= last;
    });
    const label = oneChanged(scene, without)?.label ?? changedLines(scene, without).added[0];
    const changed = rules.find((rule) => find(`[data-line~="${label}"]`, rule))
      ?? rules.find((rule) => struckLines(rule, without).length);

    const next = this.#subjects().find(Boolean);
    const first = next && card.rule(next.me.role, next.marks?.tried[0] ?? 0);
    const [able] = this.#run.listOpeningActions()
      .flatMap(({ actor, rule }) => card.rule(actor.role, rule) ?? []);
    return asked ?? changed ?? first ?? able ?? rules[0];
  }

  /** The comparison that has decided an event. @param {Happening} event */
  #explain(event) {
    if (!this.#reasons.has(event)) this.#reasons.set(event, this.#findReason(event));
    return this.#reasons.get(event);
  }

  /** @param {Happening} event */
  #findReason(event) {
    const line = event.marks && decidingLine(event.marks);
    const nth = line?.marks.findLastIndex((it) => it?.compared && it.holds === line.holds) ?? -1;
    const { compared, registers = [] } = line?.marks[nth] ?? {};
    const rows = line ? this.#card.rows(event.me.role, line) : [];
    if (!compared || !rows[nth]) return undefined;

    const halves = describeComparison(compared, rows[nth].dataset.of, rows[nth - 1]?.dataset.of);
    return { event, registers, halves, row: rows[nth] };
  }
}

/**
 * The event that the reader's own step is about, unless they are going from event to event.
 * @type {(run: Run) => Happening | undefined}
 */
function eventOfSentence(run) {
  const { event } = run.narrate();
  return event === run.sentence()?.event ? event : undefined;
}
