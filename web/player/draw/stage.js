/**
 * Draws the picture at one moment of a run. This module uses no clock and never changes a run.
 *
 * @import { Act, Actor, Beat, Callout, Envelope, Happening, Moment, Parts } from "../types.js"
 * @import { Scene, Timeline, Verdict } from "../types.js"
 * @import { StartDiagram } from "../diagram/types.js"
 * @import { Blame } from "./blame.js"
 * @import { Reason } from "./reason.js"
 * @import { Picture } from "./connections.js"
 */
import { find, findAll } from "../../make.js";
import { findBlame, jointOf } from "./blame.js";
import { measure } from "./connections.js";
import { drawReplacedValues, emphasize } from "./emphasis.js";
import { Figure, fit } from "./figure.js";
import { MISSING, same, show, text, valueOrMissing } from "../simulation/evaluate.js";
import { seenBy } from "../simulation/knowledge.js";
import { Messages } from "./messages.js";
import { Palette } from "./palette.js";
import { reasonOf } from "./reason.js";
import { move, shape } from "./shape.js";
import { arrivalsOf, isNamedIn, lastWave, sinceLastPause, still } from "./visible_messages.js";
import { cutOffEndpoint } from "../simulation/world.js";

/** How long a recent event stays highlighted, in milliseconds of the run. */
const FRESH_MS = 700;

/** The picture of a scene. */
export class Stage {
  /** Why an actor has refused a message at the moment. @type {Reason | undefined} */
  reason;
  /** The event whose rule is beside the picture. @type {Happening | undefined} */
  subject;
  /** Whether it shows the end of a beat before the story has begun. */
  isPreview = false;
  /** How far the run is, if it is the reader's own. @type {"running" | "ended" | undefined} */
  progress;
  /** The event that the sentence of such a run is about. @type {Happening | undefined} */
  milestone;
  /**
   * What a click can do to each actor, and the actor to click next.
   * @type {() => { acts: Act[][], lead?: Actor }}
   */
  offers = () => ({ acts: [] });
  #drawReason;
  #scene;
  #svg;
  #figures;
  /** @type {SVGElement[]} */
  #lines;
  #messages;
  /** Draws the lines of actors, if the picture has them. */
  #history;
  #palette;
  #drawTimers;
  /** Joins the values that break a claim, if actors are shapes. */
  #drawJoint;
  /** What breaks a claim at the moment. @type {Blame | undefined} */
  #blame;
  /** Draws a partition, if actors are shapes. */
  #drawWall;
  /** Draws the sets that the scene outlines. */
  #drawOutlines;
  /** Draws the callouts, if the scene has any. */
  #drawCallouts;
  /** The values that the current beat has replaced. */
  #replaced = shape("g", { class: "replaced", "aria-hidden": "true" });
  /** The recent arrivals whose messages stay visible. @type {Happening[]} */
  #arrivals = [];
  /** The sentence of the current beat. */
  #sentence = "";
  /** Draws the diagram, if the scene has one. */
  #drawDiagram;
  /** Updates the entries of a list that the reader looks at. */
  #drawWhole;
  /** The measured picture, once it has a size. @type {Picture | null} */
  #picture = null;
  /** What the actors were last drawn from. @type {any[]} */
  #drawn = [];
  /** What was last drawn. @type {Parameters<Stage["draw"]> | undefined} */
  #latest;

  /**
   * @param {Scene} scene
   * @param {SVGSVGElement} svg
   * @param {Parts} parts
   */
  constructor(scene, svg, parts) {
    this.#scene = scene;
    this.#svg = svg;
    const palette = this.#palette = new Palette(scene);
    this.#figures = scene.actors.map((me) => new Figure(scene, svg, me, palette, parts));
    this.#lines = findAll("[data-between]", svg);

    this.#messages = new Messages(scene, palette);
    const lines = findAll(".history", svg);
    if (parts.History && lines.length) this.#history = new parts.History(scene, lines);

    this.#drawTimers = parts.timersOf?.(scene, this.#elements());
    this.#drawWhole = parts.showWhole?.(svg, (label) =>
      this.#figures.map(({ whole }) => whole.get(label)).find(Boolean));

    // Messages are drawn below the actors, so that none ever covers a card.
    find(".roles", svg).before(this.#messages.group);
    if (find(".shapes", svg) && !lines.length) {
      const [outlines, wall, labels, blame, reason] = ["sets", "wall", "sets", "blame", "reason"]
        .map((name) => shape("g", { class: name, "aria-hidden": "true" }));
      this.#messages.group.before(outlines, wall);
      find(".world", svg).append(labels, this.#replaced, blame, reason);
      this.#drawOutlines = parts.outlinesOf?.([outlines, labels], scene, this.#figures);
      this.#drawWall = parts.wallOf?.(wall, scene.actors);
      this.#drawJoint = jointOf(blame, this.#figures);
      this.#drawReason = reasonOf(reason, this.#figures);
    }
    for (const opening of findAll(".opening", svg)) opening.remove();
    if (parts.calloutsOf) {
      const layer = shape("g", { class: "callouts" });
      find(".world", svg).append(layer);
      this.#drawCallouts = parts.calloutsOf(layer, scene, this.#figures);
    }
    const { startDiagram } = /** @type {{ startDiagram?: StartDiagram }} */ (globalThis);
    const tools = { valueOrMissing, show, text, same, MISSING, palette };
    if (scene.diagram) this.#drawDiagram = startDiagram?.(scene, tools);

    for (const { element, labels, members } of this.#figures) {
      for (const label of labels.values()) {
        label.addEventListener("pointerenter", () => this.#light(members.get(label)));
      }
      element.addEventListener("pointerleave", () => this.#light());
      element.addEventListener("focus", () => this.#light([...members.values()].flat()));
      element.addEventListener("blur", () => this.#light());
    }

    // The arrangement changes when a phone is rotated, a panel opens, or a frame is displayed.
    const measureAgain = () => {
      this.#picture = null;
      if (this.#latest) this.draw(...this.#latest);
    };
    new ResizeObserver(measureAgain).observe(svg);
    document.fonts.addEventListener("loadingdone", measureAgain);
  }

  /** Whether the picture marks values that break a claim. */
  hasBlame() {
    return !!this.#blame;
  }

  #elements() {
    return this.#figures.map(({ element }) => element);
  }

  /** Highlights the members of a set, and nobody else. @type {(set?: Actor[]) => void} */
  #light(set = []) {
    for (const me of this.#scene.actors) {
      this.#figures[me.id].element.classList.toggle("member", set.includes(me));
    }
  }

  /**
   * Draws a moment of a run, in the view of `knower` if given, and returns the moment.
   * @param {Timeline} run
   * @param {number} now
   * @param {Actor} [knower]
   * @param {Verdict} [turn] the verdict on the run, if it applies now
   * @param {number} [since] the time from which events are highlighted
   * @param {boolean} [moves] whether the run goes on
   * @param {Beat} [beat] the current beat of a story
   */
  draw(run, now, knower, turn, since = now - FRESH_MS, moves = false, beat = undefined) {
    this.#latest = [run, now, knower, turn, since, moves, beat];

    const moment = run.at(now);
    const { past } = moment;
    const recent = past.slice(past.findLastIndex((event) => event.at <= since) + 1);

    this.#svg.classList.toggle("resting", !moves);
    const written = this.#drawActors(run, moment, recent, now, knower, turn, beat);
    this.#svg.dataset.time = `${Math.floor(now)}`;

    // All changes are made above this line, because measuring after each change would force a new
    // layout every time.
    const isNew = !this.#picture;
    const picture = this.#picture ||= this.#measure();
    if (!picture) return moment;

    fit(isNew ? this.#figures.flatMap(({ labels }) => [...labels.values()]) : written ?? []);
    if (written?.length) this.#drawWhole?.();
    const first = beat && !knower ? recent[0] : undefined;
    if (written || isNew) {
      drawReplacedValues(this.#replaced, this.#scene, this.#figures, first, picture);
    }

    this.#drawTimers?.(run, moment, now, knower);
    const outlined = this.#drawOutlines?.(moment, picture, knower, this.progress) ?? picture;
    const withSign = this.#drawJoint?.(this.#blame, outlined) ?? outlined;
    // An author's own words take the place of a comparison, unless the rule is beside the picture.
    const isExplained = !!beat && !this.subject && !!this.#calloutsOf(beat)?.length;
    const reason = isExplained ? undefined : this.reason;
    const withReason = this.#drawReason?.(reason, withSign) ?? withSign;
    const wall = this.#drawWall?.(knower ? undefined : moment.world, picture);
    const [group, before] = [picture.diagram, first?.before];
    const differing = this.#blame?.differ ? this.#blame.who : [];
    if (group) this.#drawDiagram?.({ group, run, moment, now, knower, before, differing });

    // No actor knows that a message was lost.
    const seen = knower ? seenBy(moment, knower) : moment;
    // While a story waits, time passes for the reader.
    const later = beat && !moves && this.#arrivals.length ? Infinity : now;
    const isChosen = this.#arrowsOf(beat);
    const ended = isChosen ? past.filter((it) => isChosen(it.envelope))
      : recent.filter((it) => this.#staysVisible(it, recent, later));
    const colourOf = (/** @type {Actor} */ me) => this.#figures[me.id].element.classList[0];
    // Messages recede that were sent before the sentence, or before its own message arrived.
    const focusAt = beat && recent.length ? (this.#arrivals[0]?.at ?? since + 1) - 1 : undefined;
    const sentence = this.#sentence;
    const context = { picture: withReason, colourOf, wall, focusAt, sentence, isChosen };
    const newSince = beat && recent.length ? since : undefined;
    if (this.#history) this.#history.draw(run, moment, now, colourOf, moves, knower, newSince);
    else this.#messages.draw(seen, knower ? [] : ended, now, moves, context);
    if (this.#drawCallouts) {
      const callouts = knower ? undefined : this.#calloutsAt(run, moment, now, moves, beat);
      this.#drawCallouts(callouts, picture, callouts ? this.#messages.places() : []);
    }
    return moment;
  }

  /**
   * The callouts of the opening picture, or those of a beat once all of it has happened.
   * @type {(run: Timeline, moment: Moment, now: number, moves: boolean, beat?: Beat)
   *   => Callout[] | undefined}
   */
  #calloutsAt({ events }, { past }, now, moves, beat) {
    if (!beat) return past.length || this.#scene.preview ? undefined : this.#scene.callouts?.[0];
    const isOver = (events[past.length]?.at ?? Infinity) > beat[0];
    const isCalm = !moves || now - (past.at(-1)?.at ?? -Infinity) >= FRESH_MS;
    return isOver && isCalm ? this.#calloutsOf(beat) : undefined;
  }

  /** A run that a search has found has no callouts. @param {Beat} beat */
  #calloutsOf(beat) {
    const { callouts, stories } = this.#scene;
    const nth = stories[0]?.[2].indexOf(beat) ?? -1;
    return nth < 0 ? undefined : callouts?.[this.isPreview ? 0 : nth + 1];
  }

  /**
   * Returns a test for the messages that the author has chosen for a beat, if there is a choice.
   * @type {(beat?: Beat) => ((envelope?: Envelope | null) => boolean) | undefined}
   */
  #arrowsOf(beat) {
    const { arrows, stories, without, lacks } = this.#scene;
    const chosen = arrows?.[stories[0]?.[2].findIndex((it) => it === beat) ?? -1];
    // With other lines, the same numbers may stand for other messages.
    if (!chosen || `${without}` !== `${lacks}`) return undefined;
    return (it) => !!it && chosen.some((one) => same(one, [it.from.id, it.to.id, it.nth]));
  }

  /**
   * Whether the message of a recent event is still drawn. A loss soon makes way for arrivals of
   * another kind, unless somebody has caused it.
   * @type {(event: Happening, recent: Happening[], now: number) => boolean}
   */
  #staysVisible(event, recent, now) {
    if (!event.lost) return this.#arrivals.includes(event);
    const arrival = this.#arrivals[0] ?? recent.findLast((it) => it.envelope && !it.lost);
    const { envelope } = arrival ?? event;
    const isOfSameKind = envelope?.name === event.envelope?.name;
    return event.what === "drop" || now - event.at < FRESH_MS || isOfSameKind;
  }

  /**
   * How much the arrival of a message has to do with a beat. It counts most if the sentence names
   * it, then if the beat waits for it or is about its receiver, and then if its effect can be seen.
   * @type {(event: Happening, sentence: string, beat?: Beat) => number}
   */
  #weigh({ me, envelope, before, world }, sentence, [, look, until] = [0, [], []]) {
    const isNamed = !!envelope && isNamedIn(sentence, this.#scene, envelope);
    const isAwaited = until.some(([what, , about]) => what === "gets" && about === envelope?.name);
    const [old, now] = [before, world].map(({ actors }) => actors[me.id].registers);
    const isVisible = [...this.#figures[me.id].labels.keys(), this.#palette.sourceOf(me) ?? -1]
      .some((register) => !same(old[register], now[register]));
    const reasons = [isNamed, isAwaited, look.includes(me.id), isVisible];
    return reasons.reduce((weight, holds) => 2 * weight + Number(holds), 0);
  }

  /**
   * Draws the actors and the lines between them, unless they are still the same. Returns the
   * registers that have been written, or nothing if all is the same.
   * @param {Timeline} run
   * @param {Moment} moment
   * @param {Happening[]} recent
   * @param {number} now
   * @param {Actor | undefined} knower
   * @param {Verdict | undefined} turn
   * @param {Beat | undefined} beat
   * @returns {Element[] | undefined}
   */
  #drawActors(run, moment, recent, now, knower, turn, beat) {
    const { past, world, flying } = moment;
    const moves = !this.#svg.matches(".resting");
    const isLate = now >= ((run.stopped || run.cut)?.at ?? Infinity);
    const all = [
      run, past.length, recent.length, isLate, !!turn, beat?.[0], this.subject, this.milestone,
      this.progress, moves, knower,
    ];
    if (same(all, this.#drawn)) return undefined;

    const before = this.#drawn.at(-1);
    this.#drawn = all;

    const hasBegun = past.length > 0;
    this.#svg.classList.toggle("begun", hasBegun);

    const reached = run.verdict && run.verdict.at <= now ? run.verdict : undefined;
    const blame = this.#blame =
      knower ? undefined : findBlame(this.#scene, moment, turn ?? reached, !!turn);

    const { acts: offered, lead } = this.offers();
    const fills = this.#palette.fillsOfActors(world);
    const written = this.#scene.actors.flatMap((me) => {
      const figure = this.#figures[me.id];
      figure.element.dataset.end = turn?.who.includes(me) ? turn.words[0] : "";
      const own = recent.filter((event) => event.me === me);
      const acts = offered[me.id] ?? [];
      figure.element.classList.toggle("suggested", me === lead);
      const isHidden = !!knower && me !== knower;
      const blamed = blame?.who.includes(me)
        ? blame.read.filter(([actor]) => actor === me).map(([, register]) => register) : undefined;
      const look = { hasBegun, acts, isHidden, fill: fills[me.id], blamed };
      const isNew = figure.draw(world.actors[me.id], own, look);
      return isNew ? [...figure.labels.values()] : [];
    });

    const nth = this.#scene.stories[0]?.[2].findIndex((it) => it === beat) ?? -1;
    this.#sentence = find("#told")?.children[nth]?.textContent ?? "";
    const isChosen = this.#arrowsOf(beat);
    this.#arrivals = isChosen ? past.filter((it) => !it.lost && isChosen(it.envelope))
      : this.#chooseArrivals(recent, [...flying], beat);
    const calledOut = (beat && this.#calloutsOf(beat))?.flatMap(([ids]) => ids) ?? [];
    // The receivers of what the sentence has sent take part, too.
    const sent = isChosen ? [...flying].filter(isChosen)
      : recent.flatMap((it) => (this.#arrivals.length ? [] : it.sent));
    const others = [...calledOut, ...sent.map(({ to }) => to.id)];
    // In the reader's own run, the rest goes on meanwhile, so nobody recedes.
    const own = !beat && this.milestone?.me;
    if (own) emphasize(this.#svg, this.#figures, [0, [own.id], []], [], own, [...offered.keys()]);
    else emphasize(this.#svg, this.#figures, beat, this.#arrivals, this.subject?.me, others);

    for (const line of this.#lines) {
      const [from, to] = `${line.dataset.between}`.split(", ").map((written) =>
        /** @type {Actor} */ (this.#scene.actors.find((me) => me.written === written)));
      line.classList.toggle("cut", !knower && !!cutOffEndpoint(world, from, to));
    }

    if (knower) this.#light([...this.#figures[knower.id].members.values()].flat());
    else if (before) this.#light();
    this.#svg.dataset.moving = `${flying.size}`;
    return written;
  }

  /**
   * Chooses the recent arrivals whose messages stay visible.
   * @type {(recent: Happening[], flying: Envelope[], beat?: Beat) => Happening[]}
   */
  #chooseArrivals(recent, flying, beat) {
    const { constants, roles, refusals } = this.#scene;
    /** @type {(envelope?: Envelope | null) => Actor[]} */
    const hiddenEnds = (envelope) => (envelope ? [envelope.from, envelope.to] : [])
      .filter(({ id }) => this.#figures[id].element.matches(".offstage"));
    const isSeen = (/** @type {Happening} */ { envelope }) => !hiddenEnds(envelope).length;
    const own = beat && this.subject ? arrivalsOf(this.subject, recent).filter(isSeen) : [];
    if (own.length) return own;

    // In the reader's own run, arrows would be a trace of everything, unless nothing moves.
    const causes = beat || still.matches ? sinceLastPause(recent, constants.travelMs) : [];
    const weigh = (/** @type {Happening} */ event) => this.#weigh(event, this.#sentence, beat);
    const hasSubject = !!beat && (beat[1].length > 0 || !!find(".fresh", this.#svg));
    const wave = lastWave(causes.filter(isSeen), weigh, Number(hasSubject));
    if (wave.length || flying.some((it) => !hiddenEnds(it).length)) return wave;

    // If nothing else is to be seen, the messages of hidden actors are, if the sentence names them
    // or they are refusals.
    const isNamed = (/** @type {Actor} */ { role }) => this.#sentence.toLowerCase()
      .includes((roles[role].called?.one || roles[role].name).toLowerCase());
    const named = recent.filter(({ lost, envelope }) => !lost && hiddenEnds(envelope)
      .some((it) => isNamed(it) || (beat && refusals?.includes(envelope?.name ?? -1))));
    // In reverse, a request is chosen over its reply.
    return lastWave(named.reverse(), weigh, 0)
      .filter(({ envelope }, _, all) => envelope?.name === all.at(-1)?.envelope?.name);
  }

  /** Measures the picture. Null in a frame that is not displayed, or has no size yet. */
  #measure() {
    const { width, height } = this.#svg.getBoundingClientRect();
    if (!width || !height) return null;

    const picture = measure(this.#svg, this.#elements(), this.#messages.group);
    for (const figure of this.#figures) figure.rearrange();
    // Below a shape is its tag, and at its upper right the cross of a crash.
    const [boxes, part] = picture.hasShapes ? [picture.shapes, -0.52] : [picture.cards, 0.5];
    boxes.forEach(({ x, y, width, height }, id) =>
      move(this.#figures[id].button, x + width * part, y + height * part));
    return picture;
  }
}
