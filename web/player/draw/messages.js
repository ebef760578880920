/**
 * Draws the messages of a moment on the lines between the actors.
 *
 * @import { Actor, Envelope, Happening, Moment, Scene, World } from "../types.js"
 * @import { Line, Picture } from "./connections.js"
 * @import { Palette } from "./palette.js"
 * @import { Message, Rest } from "./message_placement.js"
 * @import { Seen } from "./visible_messages.js"
 * @import { Side, Wall } from "./wall.js"
 *
 * @typedef {object} Context what else decides how messages are drawn
 * @property {Picture} picture
 * @property {(me: Actor) => string} colourOf
 * @property {string} sentence that of the current beat, if any
 * @property {(envelope: Envelope) => boolean} [isChosen] whether the author wants a message to be
 *   seen at the end of that beat
 * @property {Wall} [wall]
 * @property {number} [focusAt] the time up to which messages that are sent are beside the point
 */
import { lineBetween } from "./connections.js";
import { GLIDE_MS, Glider } from "./glide.js";
import { Pill } from "./pill.js";
import { fractionOf, placeOf, pointsOf, restOf } from "./message_placement.js";
import { setData } from "./palette.js";
import { tidier } from "./ports.js";
import { shape, update } from "./shape.js";
import { textOf } from "../simulation/story.js";
import { Trail } from "./trail.js";
import { quieten, seenIn, still } from "./visible_messages.js";
import { cutOffEndpoint } from "../simulation/world.js";

/** Among shapes, a message travels all the way from one to the other. */
const WHOLE_WAY = { start: 0, end: 1 };
/** The part of its way in which it grows out of its sender, and shrinks into its receiver. */
const GROWTH = 0.22;
/** Its sizes meanwhile. They are few, because a browser lays out a text anew for each size. */
const SIZES = [0.4, 0.55, 0.7, 0.85];
/** The maximum number of moving messages that have trails. More would be a tangle, and slow. */
const TRAILS_MAX = 12;
/** How long after the last arrival its label returns, in milliseconds. Earlier, it would seem to
 * bounce off its receiver. */
const LABEL_DELAY_MS = 500;

/**
 * Finds the part of a message's line at which it meets a wall.
 * @type {(message: Message, side: Side) => number | undefined}
 */
function stopAtWall({ line }, side) {
  const points = pointsOf(line);
  const nth = points.findIndex((it) => side(it) < 0 !== side(points[0]) < 0);
  return nth < 0 ? undefined : nth / (points.length - 1);
}

/** The messages in the picture. */
export class Messages {
  group = shape("g", {});
  #scene;
  #palette;
  /** @type {Map<Envelope, Pill>} */
  #pills = new Map();
  /** @type {Map<Envelope, Trail>} */
  #trails = new Map();
  #glider = new Glider();
  #tidy = tidier();
  /** What the resting places depend on. @type {any[]} */
  #key = [];
  /** @type {Message[]} */
  #messages = [];
  /** @type {Rest} */
  #rest = { ways: [], spots: [], scale: 1 };
  /** Whether the run went on when they were last drawn. */
  #moved = false;

  /**
   * @param {Scene} scene
   * @param {Palette} palette
   */
  constructor(scene, palette) {
    this.#scene = scene;
    this.#palette = palette;
  }

  /**
   * @param {Moment} moment
   * @param {Happening[]} ended recent events whose messages stay visible, be they lost or not
   * @param {number} now
   * @param {boolean} goesOn whether the run goes on
   * @param {Context} context
   */
  draw(moment, ended, now, goesOn, context) {
    const { picture, focusAt, isChosen } = context;
    const moves = goesOn && !still.matches;
    const isTold = !moves && !isChosen && focusAt !== undefined && this.#scene.drive !== "network";
    const isSeen = (!moves && isChosen) || (() => true);
    // Beside a sentence, a message on its way to the edge says little.
    const time = moves ? now : undefined;
    const inPicture = seenIn(this.#scene, moment, ended, time, isSeen).filter((it) => {
      const hidden = [it.envelope.from, it.envelope.to].filter(({ id }) => picture.areHidden[id]);
      const isPast = isTold && it.state !== "arrived" && hidden.includes(it.envelope.to);
      return hidden.length < (isPast ? 1 : 2);
    });
    const all = isTold ? quieten(this.#scene, inPicture, context.sentence) : inPicture;
    // In a game, the lines must not shift under the messages that wait for a click.
    const rests = !moves && this.#scene.drive !== "network";
    const routes = this.#tidy(picture, all.map(({ envelope }) => envelope), rests);
    const isQuiet = !moves || now - (ended.at(-1)?.at ?? 0) >= LABEL_DELAY_MS;
    const seen = all.filter((it) => it.state !== "arrived" || (isQuiet && !it.isRepeated));
    const pills = this.#pillsOf(seen, moment, context);
    const trails = moves ? [] : all.filter((it) => !seen.includes(it))
      .map(({ envelope: { from, to } }) => lineBetween(picture, from, to, picture.letter));
    const isNew = this.#settle(seen, pills, trails, moment.world, context, moves, routes);

    const glides = (isNew && moves) || this.#moved !== moves;
    this.#moved = moves;

    const { ways, spots, scale } = this.#rest;
    const fractions = seen.map(({ state, part: free }, nth) => {
      const [pill, message] = [pills[nth], this.#messages[nth]];
      const part = message.stop === undefined ? free : Math.min(0.5, free);
      const { width, height } = spots[nth].box;
      pill.resize([width, height], scale, ways[nth].isShort);
      const way = picture.hasShapes ? WHOLE_WAY : ways[nth];
      const [x, y] = placeOf(message, way, spots[nth], part);

      const fromEnd = state === "moves" ? Math.min(part, 1 - part) : 1;
      const [opacity, size] = picture.hasShapes
        ? [Math.min(1, fromEnd * 30), SIZES[Math.floor((fromEnd / GROWTH) * SIZES.length)] ?? 1]
        : [Math.min(1, fromEnd * 9), 1];
      pill.group.classList.toggle("recedes", this.#recedes(seen[nth], context));
      update(pill.group, "opacity", `${opacity}`);
      this.#glider.move(pill.group, x, y, glides, size);
      return fractionOf(way, spots[nth], part);
    });

    const trailed = moves && all.length > TRAILS_MAX ? [] : all;
    this.#drawTrails(trailed, (one) => fractions[seen.indexOf(one)], context);
  }

  /** The places at which the messages rest. */
  places() {
    return this.#rest.spots.map(({ box }) => box);
  }

  /** @type {(seen: Seen[], fractionOf: (one: Seen) => number, context: Context) => void} */
  #drawTrails(seen, fractionOf, context) {
    const { picture } = context;
    for (const [envelope, { group }] of this.#trails) {
      if (seen.some((it) => it.envelope === envelope)) continue;
      this.#trails.delete(envelope);
      group.remove();
    }
    for (const one of seen) {
      const { envelope, state } = one;
      let trail = this.#trails.get(envelope);
      if (!trail) {
        this.#trails.set(envelope, (trail = new Trail(this.#styleOf(envelope, context))));
        this.group.prepend(trail.group);
      }
      // The line of a lost message goes below those that still matter.
      const isNew = setData(trail.group, "course", state);
      if (isNew && state === "lost") this.group.prepend(trail.group);
      trail.group.classList.toggle("recedes", this.#recedes(one, context));
      const line = lineBetween(picture, envelope.from, envelope.to, picture.letter);
      trail.draw(line, /arrived|waits/.test(state) ? 1 : fractionOf(one), picture.letter);
    }
  }

  /**
   * Whether a message in flight is beside the point of the sentence.
   * @type {(one: Seen, context: Context) => boolean}
   */
  #recedes({ envelope, state }, { focusAt = -1, isChosen }) {
    const [{ drive, refusals }, { left, name }] = [this.#scene, envelope];
    if (isChosen) return state === "moves" && !isChosen(envelope);
    return state === "moves" && left <= focusAt && drive !== "network" && !refusals?.includes(name);
  }

  /**
   * The attributes that give the pill and the trail of a message their colours.
   * @type {(envelope: Envelope, context: Context) => Record<string, string>}
   */
  #styleOf(envelope, { colourOf, picture }) {
    const solid = picture.areSolid[envelope.from.id] ? " of-solid" : "";
    const refusal = this.#scene.refusals?.includes(envelope.name) ? " refusal" : "";
    const fill = this.#palette.fillOfMessage(envelope, textOf(this.#scene, envelope));
    return { class: colourOf(envelope.from) + solid + refusal, ...(fill && { "data-fill": fill }) };
  }

  /**
   * Returns the pills of these messages, and removes all others.
   * @type {(seen: Seen[], moment: Moment, context: Context) => Pill[]}
   */
  #pillsOf(seen, { past }, context) {
    const { picture } = context;
    const here = new Set(seen.map(({ envelope }) => envelope));
    for (const [envelope, { group }] of this.#pills) {
      if (here.has(envelope)) continue;
      this.#pills.delete(envelope);
      const isWatched = this.#scene.drive === "network" || group.dataset.state === "held";
      const hasJustEnded = past.some((it) => it.envelope === envelope && it.at === past.at(-1)?.at);
      if (isWatched && !still.matches && hasJustEnded && group.dataset.state !== "arrived") {
        // A message that a reader delivers is seen to arrive.
        const { x, y } = (picture.hasShapes ? picture.shapes : picture.cards)[envelope.to.id];
        group.removeAttribute("data-click");
        this.#glider.move(group, x, y, true);
        setTimeout(() => group.remove(), GLIDE_MS);
      } else group.remove();
    }

    const pills = seen.map(({ envelope }) => {
      const known = this.#pills.get(envelope);
      if (known) return known;
      const pill = new Pill(this.#scene, envelope, this.#styleOf(envelope, context));
      this.#pills.set(envelope, pill);
      this.group.append(pill.group);
      return pill;
    });

    const written = pills.filter((pill, nth) => pill.write(seen[nth], picture));
    for (const pill of written) pill.measure(picture.letter);
    return pills;
  }

  /**
   * Chooses where the messages rest, if they or the picture have changed. Returns whether it did.
   * @type {(seen: Seen[], pills: Pill[], trails: Line[], world: World, context: Context,
   *   moves: boolean, routes: string) => boolean}
   */
  #settle(seen, pills, trails, world, { picture, wall }, moves, routes) {
    // Those that readers click must stay on their lines.
    const isLabel = (/** @type {Seen} */ { state, isRepeated }) => picture.hasShapes &&
      !isRepeated && (state === "arrived" ||
        (!moves && this.#scene.drive !== "network" && /moves|waits/.test(state)));
    const wishes = seen.flatMap((it, nth) => [pills[nth].size, it.wish, isLabel(it)]);
    const key = [picture, wall, routes, ...trails, ...wishes];
    // Two wishes with the same values may be about different lines.
    const isKnown =
      key.length === this.#key.length && key.every((one, nth) => one === this.#key[nth]);
    if (isKnown) return false;

    this.#key = key;
    this.#messages = seen.map(({ envelope: { from, to }, state, wish }, nth) => {
      const { size } = pills[nth];
      const line = lineBetween(picture, from, to, size[0]);
      const message = { line, size, wish, isLabel: isLabel(seen[nth]) };
      const isStopped = wall && !/waits|arrived/.test(state) && cutOffEndpoint(world, from, to);
      return isStopped ? { ...message, stop: stopAtWall(message, wall.side) } : message;
    });

    const names = picture.names.concat(wall?.label ?? []);
    this.#rest = restOf(this.#messages, { ...picture, names }, trails);
    return true;
  }
}
