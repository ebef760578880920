/**
 * Moves the messages of a moment along their wires, and decides which of them have labels.
 *
 * @import { Point } from "../../shared/api.js"
 * @import { Envelope, Scene } from "../types.js"
 * @import { Shown, Wire } from "../../slide/draw/layout.js"
 * @import { Reason } from "./reason.js"
 * @import { Seen } from "./visible_messages.js"
 *
 * @typedef {object} Context what else decides how messages are drawn
 * @property {Shown} layout
 * @property {boolean} moves whether the run goes on
 * @property {boolean} isOwn whether it is the reader's own
 * @property {boolean} isFast whether it plays too fast for labels to be read
 * @property {Envelope[]} meant those that the sentence is about
 * @property {Reason | undefined} reason why an actor has refused a message
 * @property {(envelope: Envelope, points: Point[]) => number} reachOf the part of its wire that a
 *   message can cover before a wall stops it
 */
import { overlaps } from "../../slide/draw/layout.js";
import { reasonIn } from "./reason.js";
import { shape } from "../../slide/draw/shape.js";
import { findClearPercent, Token } from "./token.js";

/** The most different messages that all get labels. The copies of a broadcast count as one. */
const FEW = 3;
/** The distance between tokens that wait on one wire, and to its end, in letters. */
const [PITCH, END_GAP] = [0.9, 0.5];
/** The distance between the envelopes on one actor, in letters, and the most that fan out. */
const [PILE_PITCH, PILE_MAX] = [0.3, 3];

/** The distance between two arrowheads at one card, in letters. */
const HEAD_PITCH = 1.3;
/** The middle part of a card's side in which they stay. */
const PORT_RANGE = 0.75;

/**
 * Returns the wire of a message. Straight arrows that would end in one point line up along the side
 * of their receiver, in the order of their senders.
 * @type {(one: Seen, arrows: Seen[], layout: Shown) => Wire}
 */
function keepHeadApart(one, arrows, { wires, actors, letter }) {
  const { from, to } = one.envelope;
  const wire = wires.between(from, to);
  const [start, end] = [wire.at(0), wire.at(1)];
  if (!arrows.includes(one) || start.angle !== end.angle) return wire;

  const senders = [...new Set(arrows.flatMap(({ envelope }) => {
    const { x, y } = wires.between(envelope.from, envelope.to).at(1);
    return Math.hypot(x - end.x, y - end.y) < 1 ? envelope.from.id : [];
  }))].sort((a, b) => a - b);
  if (senders.length < 2) return wire;

  const { x, width, height } = actors[to.id].area;
  const isBeside = Math.abs(end.x - x) > width / 2;
  const nGaps = senders.length - 1;
  const range = Math.min(nGaps * HEAD_PITCH * letter, PORT_RANGE * (isBeside ? height : width));
  const shift = range * (senders.indexOf(from.id) / nGaps - 0.5);
  return isBeside ? wire.turned(0, shift) : wire.turned(shift, 0);
}

/** The messages in the picture. */
export class Messages {
  group = shape("g", {});
  /** Holds the envelopes, which lie on their receivers. */
  inbox = shape("g", { class: "inbox" });
  #scene;
  #styleOf;
  /** @type {Map<Envelope, Token>} */
  #tokens = new Map();
  /** The message that the reader points at. @type {Envelope | undefined} */
  #pointed;
  /** What was last drawn. @type {Parameters<Messages["draw"]> | undefined} */
  #latest;

  /**
   * @param {Scene} scene
   * @param {(envelope: Envelope) => Record<string, string>} styleOf the attributes that colour one
   */
  constructor(scene, styleOf) {
    this.#scene = scene;
    this.#styleOf = styleOf;
  }

  /** Returns the wires that are in use. @type {(seen: Seen[], context: Context) => Wire[]} */
  draw(seen, context) {
    this.#latest = [seen, context];
    const { wires, letter, actors } = context.layout;
    const here = new Set(seen.map(({ envelope }) => envelope));
    for (const [envelope, token] of this.#tokens) {
      if (here.has(envelope)) continue;
      this.#tokens.delete(envelope);
      token.remove();
    }

    /** How far the next token on each wire may come. @type {Map<Wire, number>} */
    const limits = new Map();
    const arrows = seen.filter(({ state, envelope }) =>
      state === "arrived" || context.meant.includes(envelope));
    // On its wire, a message that only waits would seem to be a part of another arrow.
    const waiting = seen.filter((one) =>
      context.isOwn && one.state === "waits" && !arrows.includes(one));
    const drawn = seen.flatMap((one) => {
      const { envelope, state } = one;
      const route = wires.between(envelope.from, envelope.to);
      const isInInbox = waiting.includes(one);
      const token = this.#tokenOf(envelope, isInInbox ? this.inbox : this.group);
      if (isInInbox) {
        const pile = waiting.filter((it) => it.envelope.to === envelope.to);
        const { x, y, width, height } = actors[envelope.to.id].area;
        const pitch = PILE_PITCH * letter;
        const inset = pitch * (1 + Math.min(pile.indexOf(one) + 1, PILE_MAX));
        token.drawEnvelope({ x: x + width / 2 - inset, y: y - height / 2 + pitch }, letter);
        if (envelope === this.#pointed) return { envelope, token, wire: route, part: 1 };
        token.showLabel();
        return [];
      }

      // The label of another message would hide one that stands still.
      const makesWay = (state === "held" || (state === "moves" && !context.moves)) &&
        !arrows.includes(one) &&
        arrows.some(({ envelope: { from, to } }) => wires.between(from, to) === route);
      const wire = makesWay ? route.beside(letter) : keepHeadApart(one, arrows, context.layout);
      const gap = Math.min(0.2, (END_GAP * letter) / wire.length);
      const reach = /waits|arrived/.test(state) ? 1 : context.reachOf(envelope, wire.points);
      let part = Math.max(gap, Math.min(one.part, reach - gap));
      // Tokens that stand still line up. One that moves may overtake.
      const stands = state !== "arrived" && (state !== "moves" || !context.moves || part === 0.5);
      if (stands) {
        const ahead = limits.get(wire) ?? Infinity;
        if (Math.abs(ahead - part) * wire.length < PITCH * letter || state === "waits") {
          part = Math.max(gap, Math.min(part, ahead - (PITCH * letter) / wire.length));
        }
        limits.set(wire, part);
      }
      const leads = context.meant.includes(envelope) && state !== "lost" && reach === 1;
      token.draw({ ...one, part }, wire, letter, leads || state === "arrived");
      return { envelope, token, wire, part };
    });
    this.#label(drawn, context);
    return drawn.map(({ wire }) => wire);
  }

  /** Whether a label has the reason for a refusal. */
  hasReason() {
    return [...this.#tokens.values()].some((token) => token.labelArea && token.reason);
  }

  /** The areas of the labels. */
  labelAreas() {
    return [...this.#tokens.values()].flatMap((token) => token.labelArea ?? []);
  }

  /** Returns the token of a message, in a layer. @type {(it: Envelope, layer: Element) => Token} */
  #tokenOf(envelope, layer) {
    const token = this.#tokens.get(envelope) ?? this.#addToken(envelope);
    if (token.group.parentNode !== layer) layer.prepend(token.group);
    return token;
  }

  /** @param {Envelope} envelope */
  #addToken(envelope) {
    const token = new Token(this.#scene, envelope, this.#styleOf(envelope));
    this.#tokens.set(envelope, token);
    /** @param {Envelope} [pointed] */
    const point = (pointed) => {
      this.#pointed = pointed;
      if (this.#latest) this.draw(...this.#latest);
    };
    token.group.onpointerenter = token.group.onfocus = () => point(envelope);
    token.group.onpointerleave = token.group.onblur = () => queueMicrotask(point);
    return token;
  }

  /**
   * Labels the message that the reader points at, those of the sentence, and all others if they are
   * few. A label that would cover an earlier one is left out.
   * @type {(drawn: { envelope: Envelope, token: Token, wire: Wire, part: number }[],
   *   context: Context) => void}
   */
  #label(drawn, { layout, moves, isFast, meant, reason }) {
    const [bySender, byReceiver] = /** @type {const} */ (["from", "to"]).map((end) =>
      new Set(drawn.map(({ envelope, token }) => `${envelope[end].id} ${token.says}`)).size);
    const leading = drawn.filter(({ envelope }) => meant.includes(envelope));
    const areFew = !isFast && Math.min(bySender, byReceiver) <= FEW &&
      (!leading.length || drawn.length <= FEW);
    const arrows = leading.map(({ wire }) => wire);
    // Of several copies, one gets the label where it covers no other arrow, or else keeps it.
    /** @param {typeof drawn[0]} one */
    const rank = ({ envelope, token, wire }) => 4 * Number(envelope === this.#pointed) +
      (meant.includes(envelope) ? 2 + (findClearPercent(wire, arrows) ? 1.5 : 0) : 0) +
      Number(!!token.labelArea);
    const ranked = drawn.map((it) => ({ ...it, rank: rank(it) })).sort((a, b) => b.rank - a.rank);

    /** @type {typeof ranked} */
    const labelled = [];
    for (const one of ranked) {
      const { envelope: { from, to }, token } = one;
      token.hasYielded &&= moves && one.rank < 2;
      const isCopy = labelled.some((it) => it.token.says === token.says &&
        (it.envelope.from === from) !== (it.envelope.to === to));
      // On the arrow of another message, it would seem to be the label of that.
      const isOnArrow = leading.some(({ wire }) => wire.path && wire.path === one.wire.path);
      const isWanted = ((areFew && !isOnArrow) || one.rank > 1) && !isCopy && !token.hasYielded;
      const why = reasonIn(reason, one.envelope);
      const area = isWanted ? token.findLabel(one.part, one.wire, layout, why, arrows) : undefined;
      const others = labelled.flatMap((it) => it.token.labelArea ?? []);
      const gap = token.labelArea ? 1 : layout.letter / 2;
      const isCovered = !!area && others.some((it) => overlaps(it, area, gap));
      token.hasYielded ||= isCovered && !!token.labelArea;
      token.showLabel(isCovered ? undefined : area);
      if (token.labelArea) labelled.push(one);
    }
  }
}
