/**
 * Draws the picture at one moment of a run. This module uses no clock and never changes a run.
 *
 * @import { Actor, AnnotatedMoment, Beat, Envelope, Happening, Moment, Parts } from "../types.js"
 * @import { Scene, Timeline, Verdict } from "../types.js"
 * @import { Signs } from "../playback/source.js"
 * @import { Blame } from "../simulation/blame.js"
 * @import { Reason } from "./reason.js"
 * @import { Frame } from "../../slide/draw/frames.js"
 * @import { Shown } from "../../slide/draw/layout.js"
 * @import { Side } from "./wall.js"
 * @import { PictureData, Point } from "../../shared/api.js"
 *
 * @typedef {object} Shot all that the picture is drawn from
 * @property {Timeline} played
 * @property {number} now
 * @property {number} [since] the time from which events are highlighted
 * @property {boolean} [moves] whether the run goes on
 * @property {Beat} [beat] the current beat of a story
 * @property {Actor} [knower] the actor whose view is shown, if the others are hidden
 * @property {Verdict} [verdict] the verdict on the run, if it applies now
 * @property {Reason} [reason] why an actor has refused a message at the moment
 * @property {Happening} [subject] the event whose rule is beside the picture
 * @property {boolean} [isPreview] whether it shows the end of a beat before the story has begun
 * @property {boolean} [isSummedUp] whether the run is past its outcome, and plays quickly
 * @property {"running" | "ended"} [progress] how far the run is, if it is the reader's own
 * @property {Happening} [milestone] the event that the sentence of such a run is about
 * @property {number[]} [look] the ids of the actors that its ending is about
 * @property {() => Signs} [offers] what a click can do to each actor, and the actor to click next
 *
 * @typedef {Shot & { moment: AnnotatedMoment, recent: Happening[], moves: boolean }} View a shot,
 *   with the state of the run at its time, and the events that are highlighted
 */
import { find, findAll } from "../../shared/make.js";
import { diagramOf } from "../diagram/tools.js";
import { signsOf } from "./blame.js";
import { offerMessage } from "./clickable.js";
import { emphasize } from "../../slide/draw/emphasis.js";
import { Figure } from "./figure.js";
import { fit } from "../../slide/draw/figure_parts.js";
import { same } from "../simulation/evaluate.js";
import { chooseFrame } from "./frame_choice.js";
import { findMessageOf, Frames } from "../../slide/draw/frames.js";
import { seenBy } from "../simulation/knowledge.js";
import { findLayout } from "../../slide/draw/layout.js";
import { Messages } from "./messages.js";
import { still } from "../../slide/draw/motion.js";
import { oldValuesOf } from "./old_values.js";
import { Palette } from "./palette.js";
import { reasonOf } from "./reason.js";
import { shape } from "../../slide/draw/shape.js";
import { textOf } from "../simulation/story.js";
import { hideWiresUnderArrows } from "./hidden_wires.js";
import { classify, watchSize } from "../../slide/draw/stage_parts.js";
import { seenIn } from "./visible_messages.js";
import { cutOffEndpoint } from "../simulation/world.js";

/** How long a recent event stays highlighted, in milliseconds of the run. */
const FRESH_MS = 700;
/** @type {Signs} */
const NO_OFFERS = { acts: [], signed: [], optional: [] };

/** The picture of a scene. */
export class Stage {
  #drawReason;
  #drawOldValues;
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
  /** Marks the actors that break a claim, if they are shapes. */
  #drawSigns;
  /** What breaks a claim at the moment. @type {Blame | undefined} */
  #blame;
  /** Draws a partition, if actors are shapes. */
  #drawWall;
  /** Draws the sets that the scene outlines. */
  #drawOutlines;
  #drawTallies;
  /** Holds the messages of a game. */
  #queues;
  #data;
  #frames;
  /** Draws the diagram, if the scene has one. */
  #drawDiagram;
  /** Updates the entries of a list that the reader looks at. */
  #drawWhole;
  /** The layout, once the picture has a size. @type {Shown | null} */
  #layout = null;
  /** What the actors were last drawn from. @type {any[]} */
  #drawn = [];
  /** What was last drawn. @type {Shot | undefined} */
  #latest;
  /** Whether the actors were last drawn in the view of one of them. */
  #hadKnower = false;

  /**
   * @param {Scene} scene
   * @param {SVGSVGElement} svg
   * @param {Parts} parts
   * @param {PictureData} data
   */
  constructor(scene, svg, parts, data = scene.pictures[`${scene.cast}`]) {
    this.#scene = scene;
    this.#data = data;
    this.#svg = svg;
    const palette = this.#palette = new Palette(scene);
    this.#figures = scene.actors.map((me) => new Figure(scene, svg, me, palette, parts));
    this.#lines = findAll("[data-between]", svg);

    const styleOf = (/** @type {Envelope} */ it) => this.#styleOf(it);
    this.#messages = new Messages(scene, styleOf);
    this.#frames = new Frames(svg);
    if (parts.Queues && scene.drive === "network") this.#queues = new parts.Queues(scene, styleOf);
    const lines = findAll(".history", svg);
    if (parts.History && lines.length) this.#history = new parts.History(scene, lines);

    this.#drawTimers = parts.timersOf?.(scene, this.#elements());
    this.#drawWhole = parts.showWhole?.(svg, (label) =>
      this.#figures.map(({ whole }) => whole.get(label)).find(Boolean));

    // Messages are drawn below the actors, so that none ever covers a card.
    find(".roles", svg).before(this.#messages.group);
    const [world, [below, above]] = [find(".world", svg), this.#frames.groups];
    if (find(".shapes", svg) && !lines.length) {
      const layers = ["sets", "sets", "wall", "blame", "reason", "old"];
      const [outlines, names, wall, blame, reason, old] = layers
        .map((name) => shape("g", { class: name, "aria-hidden": "true" }));
      const tallies = shape("g", {});
      this.#messages.group.before(outlines, wall);
      world.append(tallies, names, blame, reason, old);
      this.#drawOutlines = parts.outlinesOf?.(outlines, names, scene, this.#figures);
      this.#drawWall = parts.wallOf?.(wall, scene.actors);
      this.#drawTallies = parts.talliesOf?.(tallies, scene, this.#figures, data.tallies);
      this.#drawSigns = signsOf(blame, this.#figures, this.#frames);
      this.#drawReason = reasonOf(reason, this.#figures);
      this.#drawOldValues = oldValuesOf(old, this.#figures);
    }
    for (const opening of findAll(".opening", svg)) opening.remove();
    this.#messages.group.before(...below);
    world.append(this.#messages.inbox, ...above, this.#queues?.group ?? "");
    this.#drawDiagram = diagramOf(scene);

    for (const { element, labels, members } of this.#figures) {
      for (const label of labels.values()) {
        label.addEventListener("pointerenter", () => this.#light(members.get(label)));
      }
      element.addEventListener("pointerleave", () => this.#light());
      element.addEventListener("focus", () => this.#light([...members.values()].flat()));
      element.addEventListener("blur", () => this.#light());
    }

    watchSize(svg, () => {
      this.#layout?.wires.show([]);
      this.#layout = null;
      if (this.#latest) this.draw(this.#latest);
    });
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

  /** Draws a moment of a run. @param {Shot} shot */
  draw(shot) {
    this.#latest = shot;

    const { played: run, now, knower, since = now - FRESH_MS, moves = false, beat } = shot;
    const moment = run.at(now);
    const { past } = moment;
    const recent = past.slice(past.findLastIndex((event) => event.at <= since) + 1);
    const view = { ...shot, moment, recent, moves };

    this.#svg.classList.toggle("resting", !moves);
    const written = this.#drawActors(view);
    this.#svg.dataset.time = `${Math.floor(now)}`;

    // All actors are written before any is measured, because measuring after each one would force
    // a new layout every time.
    const isNew = !this.#layout;
    const layout = this.#layout ||= this.#arrange();
    if (!layout) return;

    fit(isNew ? this.#figures.flatMap(({ labels }) => [...labels.values()]) : written ?? []);
    if (written?.length) this.#drawWhole?.();
    this.#drawTimers?.(run, moment, now, layout, knower);
    const group = layout.diagram;
    const before = beat && !knower ? recent[0]?.before : undefined;
    const differing = this.#blame?.differ ? this.#blame.who : [];
    if (group) this.#drawDiagram?.({ group, run, moment, now, knower, before, differing });

    // The frames of the story have all that is drawn across the actors. Other runs fill slots.
    const { frame, isWhole } = chooseFrame(this.#scene, view, layout.frames, this.#numberOf(beat));
    this.#frames.paint(frame ?? {}, (elements) => {
      for (const element of elements) this.#offerInFrame(element, moment);
      hideWiresUnderArrows(this.#svg);
    });
    // An outline would compete with the actors that an ending points out.
    const own = shot.progress &&
      { told: shot.milestone, hasEnded: shot.progress === "ended" && !shot.look };
    const isCounted = shot.progress || this.#queues;
    this.#drawOutlines?.(frame ? undefined : moment, layout, knower, own);
    this.#drawTallies?.(isCounted ? moment.world : undefined, layout);
    this.#drawSigns?.(frame ? undefined : this.#blame, layout, moment);
    const side = this.#drawWall?.(knower ? undefined : moment.world, layout);
    this.#svg.classList.toggle("framed", frame?.wall !== undefined);

    if (this.#history) {
      const newSince = beat && recent.length ? since : undefined;
      this.#history.draw(run, moment, now, this.#colourOf, moves, knower, newSince);
    } else this.#drawMessages(view, layout, { frame, isWhole, side });
    classify(this.#svg);
  }

  /**
   * Draws the messages, given the frame and the wall that are already in the picture.
   * @type {(view: View, layout: Shown, drawn: { frame?: Frame, isWhole?: boolean, side?: Side })
   *   => void}
   */
  #drawMessages(view, layout, { frame, isWhole, side }) {
    const { moment, now, knower, moves, isSummedUp = false } = view;
    // No actor knows that a message was lost.
    const known = knower ? seenBy(moment, knower) : moment;
    const ended = knower ? [] : this.#listEnded(view);
    const all = isWhole && !this.#queues ? [] : seenIn(this.#scene, known, ended, now);
    const seen = all.filter(({ envelope: { from, to }, state }) =>
      !(this.#queues && /moves|held/.test(state)) && ![from, to].every(this.#isHidden));
    const reason = frame ? undefined : view.reason;
    const wires = this.#messages.draw(seen, {
      layout,
      moves,
      isOwn: !!view.progress,
      isFast: moves && isSummedUp,
      meant: messagesOf(toldEvent(view) ?? reason?.event),
      reason,
      reachOf: (it, points) => reachBefore(side, moment, it, points),
    });
    this.#drawReason?.(reason, layout, this.#messages.hasReason());
    this.#drawOldValues?.(toldEvent(view), moment, layout, this.#messages.labelAreas());
    this.#queues?.draw(known, layout);
    const queued = [...this.#queues ? known.flying : []];
    layout.wires.show(wires.concat(queued.map(({ from, to }) => layout.wires.between(from, to))));
    this.#svg.classList.toggle("busy", seen.length + queued.length > 0);
  }

  /** Lets readers click a message of a frame. @type {(element: SVGElement, now: Moment) => void} */
  #offerInFrame(element, { flying }) {
    const envelope = findMessageOf(element, [...flying]);
    if (envelope) offerMessage(this.#scene, element, envelope, `${element.dataset.state}`);
  }

  /** The class that has the colour of an actor's role. @param {Actor} me */
  #colourOf = (me) => this.#figures[me.id].roleClass;

  /** @param {Actor} me */
  #isHidden = (me) => this.#figures[me.id].isOffstage;

  /**
   * The attributes that colour a message.
   * @type {(envelope: Envelope) => Record<string, string>}
   */
  #styleOf(envelope) {
    const solid = this.#figures[envelope.from.id].element.matches(".solid") ? " of-solid" : "";
    const refusal = this.#scene.refusals?.includes(envelope.name) ? " refusal" : "";
    const fill = this.#palette.fillOfMessage(envelope, textOf(this.#scene, envelope));
    const colour = this.#colourOf(envelope.from);
    return { class: colour + solid + refusal, ...(fill && { "data-fill": fill }) };
  }

  /**
   * The number of a beat in the story that the build has placed, from 1; otherwise 0.
   * @param {Beat | undefined} beat
   */
  #numberOf(beat) {
    const { stories, without, lacks } = this.#scene;
    const number = 1 + (stories[0]?.beats.findIndex((it) => it === beat) ?? -1);
    return `${without}` === `${lacks}` && number <= this.#data.involved.length ? number : 0;
  }

  /**
   * The recent events whose messages are still drawn: losses for a moment, and the last kind that
   * has arrived once a story rests. In the reader's own run, that is the message of the sentence.
   * @type {(view: View) => Happening[]}
   */
  #listEnded(view) {
    const { recent, moment: { past }, now, moves, beat, progress, milestone } = view;
    // A message that happened to get lost last would seem to contradict the ending.
    if (progress === "ended" && !milestone?.lost) return [];
    const lost = recent.filter((it) => it.lost && (now - it.at < FRESH_MS || !moves));
    const arrivals = recent.filter((it) => it.envelope && !it.lost);
    const { envelope } = arrivals.at(-1) ?? {};
    if (beat ? !moves : still.matches && !this.#queues) {
      return [...lost, ...arrivals.filter((it) => it.envelope?.name === envelope?.name)];
    }
    const meant = this.#queues ? [] : messagesOf(toldEvent(view));
    return [...lost, ...past.filter((event) => event.envelope && meant.includes(event.envelope))];
  }

  /**
   * Draws the actors and the lines between them, unless they are still the same. Returns all label
   * elements of the actors that were redrawn, or nothing if all is the same.
   * @type {(view: View) => Element[] | undefined}
   */
  #drawActors(view) {
    const { played: run, moment, recent, now, knower, verdict, beat, subject } = view;
    const { past, world, flying } = moment;
    const isLate = now >= ((run.stopped || run.cut)?.at ?? Infinity);
    const all = [
      run, past.length, recent.length, isLate, !!verdict, beat?.end, subject, view.milestone,
      view.progress, view.moves, knower,
    ];
    if (same(all, this.#drawn)) return undefined;
    this.#drawn = all;

    const hasBegun = past.length > 0;
    this.#svg.classList.toggle("begun", hasBegun);

    const reached = run.verdict && run.verdict.at <= now ? run.verdict : undefined;
    const blame = this.#blame = knower ? undefined : moment.blame(verdict ?? reached, !!verdict);

    const { acts: offered, lead, optional } = view.offers?.() ?? NO_OFFERS;
    const { texts } = moment;
    const fills = this.#palette.fillsOfActorsWith(texts);
    const written = this.#scene.actors.flatMap((me) => {
      const figure = this.#figures[me.id];
      figure.element.dataset.end = verdict?.who.includes(me) ? verdict.sign : "";
      const own = recent.filter((event) => event.me === me);
      const acts = offered[me.id] ?? [];
      figure.drawSigns({ isLead: me === lead, isOptional: optional.includes(me) });
      const isHidden = !!knower && me !== knower;
      const blamed = blame?.who.includes(me)
        ? blame.read.filter(({ actor }) => actor === me).map(({ register }) => register)
        : undefined;
      const look = { texts: texts[me.id], hasBegun, acts, isHidden, fill: fills[me.id], blamed };
      const isNew = figure.draw(world.actors[me.id], own, look);
      return isNew ? [...figure.labels.values()] : [];
    });

    const messages = recent.flatMap(({ envelope, sent }) => sent.concat(envelope ?? []));
    const others = this.#data.involved[this.#numberOf(beat) - 1] ??
      messages.flatMap(({ from, to }) => [from.id, to.id]);
    const told = !beat && toldEvent(view);
    if (told) {
      // Whoever is to be clicked next must not fade, nor a client, whom the whole run is for.
      const clients = this.#scene.actors.filter(({ outside }) => outside).map(({ id }) => id);
      const ends = messagesOf(told).flatMap(({ from, to }) => [from.id, to.id]);
      const involved = ends.concat(clients, lead?.id ?? []);
      emphasize(this.#svg, this.#elements(), { look: [told.me.id], changed: [], others: involved });
    } else {
      // In the reader's own run, values change all the time, so their rows would flicker.
      const changed = this.#figures.flatMap((it, id) => (beat && it.hasFreshValue ? id : []));
      const named = this.#data.named[this.#numberOf(beat) - 1];
      const look = (beat ?? view).look ?? [];
      // An ending is about the whole run, so its last messages involve nobody.
      const focus = { look, changed, others: view.look ? [] : others, named };
      emphasize(this.#svg, this.#elements(), focus, beat && subject?.me.id);
    }

    for (const line of this.#lines) {
      const [from, to] = `${line.dataset.between}`.split(", ").map((written) =>
        /** @type {Actor} */ (this.#scene.actors.find((me) => me.written === written)));
      line.classList.toggle("cut", !knower && !!cutOffEndpoint(world, from, to));
    }

    if (knower) this.#light([...this.#figures[knower.id].members.values()].flat());
    else if (this.#hadKnower) this.#light();
    this.#hadKnower = !!knower;
    this.#svg.dataset.moving = `${flying.size}`;
    return written;
  }

  /** Looks up the layout. Null in a frame that is not displayed, or has no size yet. */
  #arrange() {
    const { width, height } = this.#svg.getBoundingClientRect();
    if (!width || !height) return null;

    const layout = findLayout(this.#svg, this.#data);
    for (const figure of this.#figures) figure.rearrange();
    const hasShapes = !!find(".shapes", this.#svg);
    layout.actors.forEach((slots, id) => this.#figures[id].placeButton(slots, hasShapes));
    return layout;
  }
}

/**
 * The event that the sentence of the reader's own run is about, until that has ended.
 * @param {Shot} shot
 */
const toldEvent = ({ progress, milestone }) => (progress === "ended" ? undefined : milestone);

/**
 * The part of its wire that a message covers before it meets a wall.
 * @type {(side: Side | undefined, moment: Moment, envelope: Envelope, points: Point[]) => number}
 */
function reachBefore(side, { world }, { from, to }, points) {
  if (!side || !cutOffEndpoint(world, from, to)) return 1;
  const nth = points.findIndex((it) => side(it) < 0 !== side(points[0]) < 0);
  return nth < 0 ? 1 : nth / (points.length - 1);
}

/**
 * The messages that the sentence of an event is about: what it sends, or else what has caused it.
 * @type {(event: Happening | undefined) => Envelope[]}
 */
function messagesOf(event) {
  if (!event) return [];
  return event.sent.length || !event.envelope ? event.sent : [event.envelope];
}
