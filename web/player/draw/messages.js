/**
 * Draws the messages of a moment on the lines between the actors.
 *
 * @import { Actor, Envelope, Happening, Moment, Scene, World } from "../types.js"
 * @import { Box, Picture } from "./connections.js"
 * @import { Palette } from "./palette.js"
 * @import { State } from "./pill.js"
 * @import { Message, Rest } from "./message_placement.js"
 * @import { Side } from "./wall.js"
 *
 * @typedef {object} Seen a message that is visible
 * @property {Envelope} envelope
 * @property {State} state
 * @property {number} part how far it has come on its way, from 0 to 1
 * @property {number} wish the part of its way after which it would rest if it were alone
 * @property {boolean} [isRepeated] whether another message nearby already shows its text
 *
 * @typedef {object} Context what else decides how messages are drawn
 * @property {Picture} picture
 * @property {(me: Actor) => string} colourOf
 * @property {(event: Happening) => number} weigh how much an event has to do with the sentence
 * @property {Side} [side] the sides of the wall, if there is one
 */
import { drawExtra, lineBetween, overlaps } from "./connections.js";
import { GLIDE_MS, Glider } from "./glide.js";
import { Pill } from "./pill.js";
import { heldIn } from "../simulation/timeline.js";
import { along, cornersOf, fractionOf, placeOf, restOf } from "./message_placement.js";
import { setData } from "./palette.js";
import { shape, update } from "./shape.js";
import { textOf } from "../simulation/story.js";
import { Trail } from "./trail.js";
import { cutOffEndpoint } from "../simulation/world.js";

/**
 * The maximum number of messages in the picture. With more, it would be unreadable and too slow.
 */
export const MESSAGES_MAX = 150;

/** Among shapes, a message travels all the way from one to the other. */
const WHOLE_WAY = { start: 0, end: 1 };
/** The part of its way in which it grows out of its sender, and shrinks into its receiver. */
const GROWTH = 0.22;
/** Its sizes meanwhile. They are few, because a browser lays out a text anew for each size. */
const SIZES = [0.4, 0.55, 0.7, 0.85];
/** The maximum number of moving messages that have trails. More would be a tangle, and slow. */
const TRAILS_MAX = 12;

/** Matches if the reader prefers reduced motion. */
export const still = matchMedia("(prefers-reduced-motion: reduce)");

/**
 * How far a message has come at a time, from 0 to 1. One that takes longer pauses halfway.
 * @param {Envelope} envelope
 * @param {number} at
 * @param {number} travelMs how long a message travels
 */
export function gone({ left, arrives }, at, travelMs) {
  if (arrives - left <= travelMs) return Math.min(1, (at - left) / (arrives - left));
  return Math.max(Math.min(0.5, (at - left) / travelMs), 1 - (arrives - at) / travelMs);
}

/**
 * Chooses the arrivals that a still picture of shapes shows: the last kind of message among those
 * that matter most. All of them together would hide what has come of them.
 * @type {(recent: Happening[], weigh: Context["weigh"]) => Happening[]}
 */
function lastWave(recent, weigh) {
  const arrivals = recent.filter(({ envelope, lost }) => envelope && !lost);
  const weights = arrivals.map(weigh);
  const last = arrivals[weights.lastIndexOf(Math.max(...weights))];
  return arrivals.filter(({ envelope }) => envelope?.name === last.envelope?.name);
}

/**
 * Finds the part of a message's line at which it meets a wall.
 * @type {(message: Message, side: Side) => number | undefined}
 */
function stopAtWall(message, side) {
  const corners = cornersOf(message);
  const parts = Array.from({ length: 33 }, (_, nth) => nth / 32);
  const part = parts.find((it) => side(along(corners, it)) < 0 !== side(corners[0]) < 0);
  return part && message.isBack ? 1 - part : part;
}

/**
 * The messages of a moment, and those that have just been lost, in the order of sending. They only
 * travel while the run goes on.
 * @param {Scene} scene
 * @param {Moment} moment
 * @param {Happening[]} recent
 * @param {number} now
 * @param {boolean} moves whether the run goes on
 * @param {Context} context
 * @returns {Seen[]}
 */
function seenIn(scene, { world, flying, past }, recent, now, moves, { picture, weigh }) {
  const { travelMs } = scene.constants;
  /** @type {Seen[]} */
  const seen = [];
  /** @type {(envelope: Envelope, state: State, wish: number, part?: number) => void} */
  const see = (envelope, state, wish, part = 0.5) => seen.push({ envelope, state, part, wish });

  for (const { inbox } of world.actors) inbox.forEach((one) => see(one, "waits", 1));
  const held = heldIn(past);
  for (const one of flying) {
    const part = moves ? gone(one, now, travelMs) : 0.5;
    if (held.has(one)) see(one, "held", 0.5, Math.min(0.5, part));
    else see(one, "moves", 0.5, part);
  }
  for (const { lost, envelope, at } of recent) {
    if (lost && envelope) see(envelope, "lost", still.matches ? 0.5 : gone(envelope, at, travelMs));
  }

  // With reduced motion, the last message between two actors stays visible after it has arrived.
  const arrived = !still.matches ? [] : picture.hasShapes ? lastWave(recent, weigh) : recent;
  for (const { envelope } of arrived.toReversed()) {
    const between = [envelope?.from, envelope?.to];
    const isSeen = seen.some(({ envelope: { from, to } }) =>
      between.includes(from) && between.includes(to));
    if (!envelope || isSeen) continue;

    // One label does for all arrows that leave or reach an actor with the same text.
    const isRepeated = picture.hasShapes && seen.some(({ envelope: other, state }) =>
      state === "arrived" && (other.from === envelope.from || other.to === envelope.to) &&
      textOf(scene, other) === textOf(scene, envelope));
    seen.push({ envelope, state: "arrived", part: 0.5, wish: 0.5, isRepeated });
  }

  return seen
    .slice(0, MESSAGES_MAX)
    .sort(({ envelope: a }, { envelope: b }) => a.left - b.left || a.nth - b.nth);
}

/** The messages in the picture. */
export class Messages {
  group = shape("g", {});
  #scene;
  #palette;
  /** @type {Map<Envelope, Pill>} */
  #pills = new Map();
  #glider = new Glider();
  /** What the resting places depend on. @type {any[]} */
  #key = [];
  /** @type {Message[]} */
  #messages = [];
  /** @type {Rest} */
  #rest = { ways: [], spots: [], scale: 1 };
  /** Whether the run went on when they were last drawn. */
  #moved = false;
  /** The arrows of messages that have arrived and need no label. */
  #arrows = shape("g", {});

  /**
   * @param {Scene} scene
   * @param {Palette} palette
   */
  constructor(scene, palette) {
    this.#scene = scene;
    this.#palette = palette;
    this.group.append(this.#arrows);
  }

  /**
   * @param {Moment} moment
   * @param {Happening[]} recent
   * @param {number} now
   * @param {boolean} goesOn whether the run goes on
   * @param {Context} context
   */
  draw(moment, recent, now, goesOn, context) {
    const { picture, colourOf } = context;
    const moves = goesOn && !still.matches;
    const all = seenIn(this.#scene, moment, recent, now, moves, context);
    const seen = all.filter(({ isRepeated }) => !isRepeated);
    const pills = this.#pillsOf(seen, recent, picture, colourOf);
    const isNew = this.#settle(seen, pills, moment.world, context);
    this.#drawArrows(all.filter(({ isRepeated }) => isRepeated), context);
    const hasTrails = picture.hasShapes && (!moves || seen.length <= TRAILS_MAX);

    const glides = (isNew && moves) || this.#moved !== moves;
    this.#moved = moves;

    const { ways, spots, scale } = this.#rest;
    /** @type {Map<string, Box[]>} */
    const said = new Map();
    seen.forEach(({ envelope, state, part: free }, nth) => {
      const [pill, message] = [pills[nth], this.#messages[nth]];
      const part = message.stop === undefined ? free : Math.min(0.5, free);
      const { width, height } = spots[nth].box;
      pill.resize([width, height], scale, ways[nth].isShort);
      const way = picture.hasShapes ? WHOLE_WAY : ways[nth];
      const [x, y] = placeOf(message, way, spots[nth], part);

      // While messages with the same text to many others are close together, they share one label.
      const key = `${envelope.from.id} ${envelope.left} ${pill.says}`;
      const box = { x, y, width, height };
      const others = said.get(key) || [];
      said.set(key, [...others, box]);
      const isTwin = part !== 0.5 && others.some((other) => overlaps(other, box, -6));

      update(pill.group, "visibility", isTwin ? "hidden" : "inherit");
      const fromEnd = state === "moves" ? Math.min(part, 1 - part) : 1;
      const [opacity, size] = picture.hasShapes
        ? [Math.min(1, fromEnd * 30), SIZES[Math.floor((fromEnd / GROWTH) * SIZES.length)] ?? 1]
        : [Math.min(1, fromEnd * 9), 1];
      update(pill.group, "opacity", `${opacity}`);
      this.#glider.move(pill.group, x, y, glides, size);
      pill.arrow?.setAttribute("d", `M${cornersOf(message).join("L")}`);

      if (!hasTrails) {
        pill.trail?.group.remove();
        pill.trail = undefined;
        return;
      }
      if (!pill.trail) this.group.prepend((pill.trail = new Trail(colourOf(envelope.from))).group);
      const fraction = fractionOf(message, way, spots[nth], part);
      setData(pill.trail.group, "course", state);
      pill.trail.draw(message, state === "arrived" ? 1 : message.isBack ? 1 - fraction : fraction);
    });
  }

  /** @type {(seen: Seen[], context: Context) => void} */
  #drawArrows(seen, { picture, colourOf }) {
    if (!seen.length && !this.#arrows.firstChild) return;
    this.#arrows.replaceChildren(...seen.map(({ envelope: { from, to } }) => {
      const trail = new Trail(colourOf(from));
      const size = /** @type {Message["size"]} */ ([picture.letter, picture.letter]);
      trail.draw({ ...lineBetween(picture, from, to, size), size, wish: 1 }, 1);
      trail.group.dataset.course = "arrived";
      return trail.group;
    }));
  }

  /**
   * Returns the pills of these messages, and removes all others.
   * @type {(seen: Seen[], recent: Happening[], picture: Picture, colourOf: (me: Actor) => string)
   *   => Pill[]}
   */
  #pillsOf(seen, recent, picture, colourOf) {
    const here = new Set(seen.map(({ envelope }) => envelope));
    for (const [envelope, pill] of this.#pills) {
      if (here.has(envelope)) continue;
      this.#pills.delete(envelope);
      const isWatched = this.#scene.drive === "network" || pill.group.dataset.state === "held";
      if (isWatched && !still.matches && recent.some((event) => event.envelope === envelope)) {
        // A message that a reader delivers is seen to arrive.
        const { x, y } = (picture.hasShapes ? picture.shapes : picture.cards)[envelope.to.id];
        pill.group.removeAttribute("data-click");
        this.#glider.move(pill.group, x, y, true);
        setTimeout(() => pill.remove(), GLIDE_MS);
      } else pill.remove();
    }

    const pills = seen.map(({ envelope }) => {
      const known = this.#pills.get(envelope);
      if (known) return known;
      const pill = new Pill(this.#scene, envelope, colourOf(envelope.from), this.#palette);
      this.#pills.set(envelope, pill);
      this.group.append(pill.group);
      if (still.matches && !picture.hasShapes) {
        this.group.prepend((pill.arrow = shape("path", { class: "arrow" })));
      }
      return pill;
    });

    const written = pills.filter((pill, nth) => pill.write(seen[nth].state, picture));
    for (const pill of written) pill.measure(picture.letter);
    return pills;
  }

  /**
   * Chooses where the messages rest, if they or the picture have changed. Returns whether it did.
   * @type {(seen: Seen[], pills: Pill[], world: World, context: Context) => boolean}
   */
  #settle(seen, pills, world, { picture, side }) {
    const key = [picture, side, ...seen.flatMap(({ wish }, nth) => [pills[nth].size, wish])];
    // Two wishes with the same values may be about different lines.
    const isKnown =
      key.length === this.#key.length && key.every((one, nth) => one === this.#key[nth]);
    if (isKnown) return false;

    this.#key = key;
    this.#messages = seen.map(({ envelope: { from, to }, state, wish }, nth) => {
      const { size } = pills[nth];
      const message = { ...lineBetween(picture, from, to, size), size, wish };
      const isStopped = side && !/waits|arrived/.test(state) && cutOffEndpoint(world, from, to);
      return isStopped ? { ...message, stop: stopAtWall(message, side) } : message;
    });

    if (!picture.hasShapes) drawExtra(picture, new Set(this.#messages.map(({ line }) => line)));
    this.#rest = restOf(this.#messages, picture);
    return true;
  }
}
