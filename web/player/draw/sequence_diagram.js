/**
 * Draws a run as the picture of a slide, like crates/core/draw/src/diagram/sequence_diagram/:
 * a line for each actor, along which time runs, with the values that change at each event, and an
 * arrow for each message.
 *
 * @import { Actor, Envelope, Happening, Moment, Scene, Timeline } from "../types.js"
 * @import { Rect as Box } from "../../shared/api.js"
 * @typedef {[x: number, y: number]} Point
 */
import { pictured, same, withDashes } from "../simulation/evaluate.js";
import { isOverLimit } from "../simulation/limit.js";
import { textOf } from "../simulation/story.js";
import { overlaps } from "../../slide/draw/layout.js";
import { fillOfLabel } from "./label_colour.js";
import { gone, still } from "../../slide/draw/motion.js";
import { Palette } from "./palette.js";
import { shape } from "../../slide/draw/shape.js";

const STEPS_MIN = 6;
const STEPS_MORE = 4;
const JITTER_PERCENT = [0, 20, 5, 25];
const LABEL_POSITIONS = [35, 45, 27, 55, 65, 20, 75];
const VALUE_SEPARATOR = " · ";
const LABEL_MARGIN_DIVISOR = 5;
const EVENT_RADIUS = 9;
const ARROWHEAD_SIZE = [22, 9];
const CROSS_ARM = 9;

/**
 * A place on the line of an actor: the time of its event, or -1 at the beginning, and the values
 * that have changed.
 *
 * @typedef {{ actor: Actor, at: number, holds: string }} Mark
 *
 * @typedef {object} Letter a message
 * @property {Envelope} envelope
 * @property {number} left
 * @property {Happening} [end] its arrival, or how it got lost
 * @property {string} [beside] the values that stand at the event that has sent it
 *
 * @typedef {object} Way the arrow of a message that is still on its way
 * @property {Envelope} envelope
 * @property {Element} path
 * @property {Element} words
 * @property {Point[]} points where it begins, where its text stands, and where it will end
 */

/** @type {(words: string, letter: number) => number} */
const estimateTextWidth = (words, letter) => Math.trunc(([...words].length * letter * 3) / 5);

/** The distance between two values of an event. @param {number} letter */
const lineHeight = (letter) => Math.trunc((letter * 6) / 5);

/**
 * The values at an event, one below the other.
 * @type {(mark: Mark, letter: number) => { lines: string[], width: number, height: number }}
 */
const measureValueLabel = ({ holds }, letter) => {
  const lines = holds.split(VALUE_SEPARATOR);
  return {
    lines,
    width: Math.max(...lines.map((line) => estimateTextWidth(line, letter))),
    height: letter + (lines.length - 1) * lineHeight(letter),
  };
};

/**
 * The values of an actor that the picture shows.
 * @type {(scene: Scene, me: Actor, registers: any[], hidden: string[]) => string[]}
 */
const shownOf = (scene, me, registers, hidden) =>
  me.registers.flatMap(({ name, shown }, at) =>
    (shown && !hidden.includes(`${scene.roles[me.role].name}.${name}`)
      ? withDashes(pictured(scene, me, registers, at))
      : []));

/**
 * What the lines show of a run: places on the lines, and messages between them.
 * @param {Scene} scene
 * @param {Happening[]} happened
 * @param {string[]} hidden the registers that are left out, each as `role.register`
 */
function historyOf(scene, happened, hidden) {
  // A message that a limit has discarded is no event on the line of its receiver.
  const events = happened.map((it) => (isOverLimit(scene, it) ? { ...it, lost: true } : it));
  /** @type {Mark[]} */
  const marks = [];
  const held = scene.actors.map(() => /** @type {string[]} */ ([]));
  /** @type {(actor: Actor, at: number, registers: any[]) => void} */
  const mark = (actor, at, registers) => {
    const now = shownOf(scene, actor, registers, hidden);
    const holds = now
      .filter((value, nth) => value !== "–" && value !== held[actor.id][nth])
      .join(VALUE_SEPARATOR);

    held[actor.id] = now;
    const known = marks.findLast((one) => one.actor === actor && one.at === at);
    if (!known) marks.push({ actor, at, holds });
    else if (holds) known.holds = holds;
  };

  for (const me of scene.actors) mark(me, -1, scene.opening.actors[me.id].registers);
  for (const { what, me, at, lost, world } of events) {
    const isOwn = /^(do|handle|deliver)$/.test(what) && !lost;
    if (isOwn) mark(me, at, world.actors[me.id].registers);
  }

  const sent = [...scene.begun, ...events.flatMap((event) => event.sent)];
  /** @type {Letter[]} */
  const letters = sent.map((envelope) => ({
    envelope,
    left: scene.begun.includes(envelope) ? -1 : envelope.left,
    end: events.find((event) =>
      event.envelope === envelope && (event.what === "deliver" || event.lost)),
    beside: marks.find(({ actor, at }) => actor === envelope.from && at === envelope.left)?.holds,
  }));

  return { marks, letters };
}

/** Draws the lines of one arrangement of the picture. */
class DiagramPainter {
  /** The arrows of messages that are still on their way. @type {Way[]} */
  ways = [];
  #group;
  #palette;
  #isDown;
  #grid;
  #across;
  /** @type {Map<number, number>} */
  #places = new Map();
  /** Whether all events have a place. */
  #isWhole = true;
  /** @type {Box[]} */
  #taken = [];

  /**
   * @param {HTMLElement} group
   * @param {Palette} palette
   */
  constructor(group, palette) {
    /** @param {string} [numbers] */
    const all = (numbers) => `${numbers}`.split(" ").map(Number);
    const { down, grid, across } = group.dataset;
    this.#group = group;
    this.#palette = palette;
    this.#isDown = down === "1";
    const [from, start, end, letter, step, told] = all(grid);
    this.#grid = { from, start, end, letter, step, told };
    this.#across = all(across);
  }

  /** @type {(actor: Actor, along: number) => Point} */
  #point({ id }, along) {
    const across = this.#across[id];
    return this.#isDown ? [across, along] : [along, across];
  }

  /** @param {number} at */
  #along(at) {
    return this.#places.get(at) ?? this.#grid.start;
  }

  /** @param {number} at */
  #hasRoom(at) {
    return at < 0 ? this.#isWhole : this.#places.has(at);
  }

  /**
   * How far each moment is from the first one if they are as close together as the texts on each
   * line allow.
   * @type {(moments: number[], marks: Mark[]) => number[]}
   */
  #distancesOf(moments, marks) {
    const { letter, step } = this.#grid;
    /** @type {Map<number, Mark[]>} */
    const byTime = new Map();
    for (const mark of marks.filter(({ holds }) => holds)) {
      byTime.set(mark.at, [...(byTime.get(mark.at) || []), mark]);
    }

    /** @type {Map<Actor, [place: number, length: number]>} */
    const latest = new Map();
    let place = -step;

    return [-1, ...moments].map((at) => {
      const here = (byTime.get(at) || []).map((mark) => {
        const { width, height } = measureValueLabel(mark, letter);
        return { actor: mark.actor, length: this.#isDown ? height : width };
      });

      // The first values stand at the beginning, however wide they are.
      if (at >= 0) {
        place += step;
        for (const { actor, length } of here) {
          const [before, other] = latest.get(actor) || [-Infinity, 0];
          const apart = Math.trunc((length + other + letter) / 2) + Math.trunc(step / 4);
          place = Math.max(place, before + apart);
        }
      }

      for (const { actor, length } of here) latest.set(actor, [place, length]);
      return place;
    }).slice(1);
  }

  /** @type {(moments: number[], marks: Mark[]) => void} */
  #arrange(moments, marks) {
    const { start, end, step, told } = this.#grid;
    const distances = this.#distancesOf(moments, marks);
    const last = distances.at(-1) ?? 0;
    const room = end - start;
    // Only if all moments have a place, the values at the beginning are there as well.
    const begins = distances.map((at, nth) => (nth ? at : 0) - step);
    const fits = begins.findIndex((begin) => last - begin + step <= room);
    const first = fits < 0 ? Math.max(0, distances.length - 1) : fits;
    this.#isWhole = first === 0;

    // There is room for the whole story from the beginning, so that nothing moves while it is told.
    const begin = begins[first] ?? -step;
    const least = Math.max(told, STEPS_MIN * step);
    const more = Math.max(0, Math.ceil((last - begin + step - least) / (STEPS_MORE * step)));
    const length = Math.min(least + more * STEPS_MORE * step, room);
    /** @type {(at: number, nth: number) => number} */
    const place = (at, nth) => {
      const late = Math.trunc((step * JITTER_PERCENT[(nth + 1) % JITTER_PERCENT.length]) / 100);
      return start + Math.trunc(((at - begin) * room) / length) + late;
    };
    this.#places = new Map(
      moments.slice(first).map((at, nth) => [at, place(distances[first + nth], nth)]));
  }

  /**
   * @param {Scene} scene
   * @param {Happening[]} events those up to now
   * @param {number[]} moments those up to the arrival of every message on its way
   * @param {(me: Actor) => string} colourOf
   * @param {(at: number) => boolean} isAhead
   * @param {number} [since] the time after which events stand out
   */
  draw(scene, events, moments, colourOf, isAhead, since) {
    /** @type {(me: Actor, at?: number) => string} */
    const classOf = (me, at = Infinity) =>
      colourOf(me) + (since === undefined ? "" : at > since ? " new" : " recedes");
    const hidden = this.#group.dataset.hide?.split(" ") ?? [];
    const { marks, letters } = historyOf(scene, events, hidden);
    this.#arrange(moments, marks);
    this.#taken = [];
    this.ways = [];

    const words = /** @type {Element[]} */ ([]);
    const lines = scene.actors.map((me) => this.#line(scene, me, events));
    const drawn = marks
      .filter(({ at, holds }) => this.#hasRoom(at) && (at >= 0 || holds))
      .map((mark) => this.#mark(mark, letters, classOf(mark.actor, mark.at)));
    const arrows = letters.flatMap((letter) =>
      this.#letter(scene, letter, classOf(letter.envelope.from, letter.end?.at), words, isAhead));

    this.#group.replaceChildren(...lines, ...arrows, ...drawn, ...words);
  }

  /** @type {(scene: Scene, me: Actor, events: Happening[]) => Element} */
  #line(scene, me, events) {
    const group = shape("g", {});
    const { from: first, end } = this.#grid;

    let [from, isUp] = [first, scene.opening.actors[me.id].alive];
    /** @param {number} to */
    const piece = (to) => {
      const d = segmentPathData(this.#point(me, from), this.#point(me, to));
      group.append(shape("path", { class: isUp ? "time" : "time gone", d }));
    };

    for (const { what, me: who, at } of events) {
      if (who !== me || !/^(kill|restart)$/.test(what)) continue;
      const to = this.#along(at);
      piece(to);
      if (what === "kill") group.append(drawCross(this.#point(me, to)));
      [from, isUp] = [to, what === "restart"];
    }

    piece(end);
    return group;
  }

  /** @type {(mark: Mark, letters: Letter[], colour: string) => Element} */
  #mark(mark, letters, colour) {
    const { actor, at, holds } = mark;
    const [x, y] = this.#point(actor, this.#along(at));
    const own = this.#across[actor.id];

    // The values stand on the side on which there are fewer arrows.
    let aside = 0;
    for (const { envelope: { from, to }, left, end } of at < 0 ? [] : letters) {
      if (from === to) continue;
      if (from === actor && left === at) aside += Math.sign(this.#across[to.id] - own);
      if (to === actor && end?.at === at) aside += Math.sign(this.#across[from.id] - own);
    }
    const side = aside < 0 ? 1 : -1;

    const group = shape("g", { class: colour });
    if (at >= 0) group.append(shape("circle", { cx: x, cy: y, r: EVENT_RADIUS }));

    if (holds) {
      const { letter } = this.#grid;
      const { lines, width, height } = measureValueLabel(mark, letter);
      const beside = Math.trunc(width / 2) + Math.trunc((letter * 3) / 4);
      const above = Math.trunc((height + letter) / 2);
      const place = this.#isDown ? [x + side * beside, y] : [x, y + side * above];
      this.#taken.push({ x: place[0], y: place[1], width, height });

      const top = place[1] - Math.trunc((height - letter) / 2);
      group.append(...lines.flatMap((line, nth) =>
        this.#label(line, [place[0], top + nth * lineHeight(letter)])));
    }
    return group;
  }

  /**
   * @param {Scene} scene
   * @param {Letter} letter
   * @param {string} colour
   * @param {Element[]} words
   * @param {(at: number) => boolean} isAhead
   */
  #letter(scene, { envelope, left, end, beside }, colour, words, isAhead) {
    const { from, to, arrives } = envelope;
    if (end && !this.#hasRoom(end.at)) return [];
    const start = this.#point(from, this.#along(left));

    const last = [...this.#places.values()].at(-1) ?? this.#grid.start;
    const later = Math.min(last + 4 * this.#grid.letter, this.#grid.end);
    const along = end ? this.#along(end.at) : isAhead(arrives) ? this.#along(arrives) : later;
    const stop = this.#point(to, along);

    const says = textOf(scene, envelope);
    const middle = this.#free(says, start, stop);
    const label = shape("g", { class: colour });
    // On a phone, a label that repeats the value beside its start would only hide other arrows.
    if (!this.#isDown || says !== beside) label.append(...this.#label(says, middle));
    words.push(label);

    const fill = fillOfLabel(this.#palette, says);
    const group = shape("g", { class: colour, ...(fill && { "data-fill": fill }) });
    const way = shape("path", { class: end?.lost ? "sent lost" : "sent" });
    way.setAttribute("d", segmentPathData(start, end ? stop : middle));
    group.append(way);

    if (end) group.append(end.lost ? drawCross(stop) : drawArrowhead(start, stop));
    else {
      this.ways.push({ envelope, path: way, words: label, points: [start, middle, stop] });
      const ahead = shape("g", { class: "to-come" });
      ahead.append(shape("path", { d: segmentPathData(start, stop) }), drawArrowhead(start, stop));
      group.prepend(ahead);
    }
    return [group];
  }

  /**
   * A text, on the colour of its value if that has one. A table of counters is a row of cells.
   * @type {(words: string, centre: number[]) => Element[]}
   */
  #label(words, [x, y]) {
    const fill = fillOfLabel(this.#palette, words);
    if (!fill) return [centredText(words, [x, y])];

    const { letter } = this.#grid;
    const whole = Math.trunc((estimateTextWidth(words, letter) * 11) / 10) + Math.trunc(letter / 2);
    const height = lineHeight(letter);
    const shades = this.#palette.shadesOfEntries(words);
    const [texts, fills] = shades.length ? [words.split(", "), shades] : [[words], [fill]];
    const width = Math.trunc(whole / texts.length);
    return texts.map((text, nth) => {
      const left = x - Math.trunc(whole / 2) + Math.trunc((whole * nth) / texts.length);
      const corner = { x: left, y: y - Math.trunc(height / 2) };
      const group = shape("g", { "data-fill": fills[nth] });
      group.append(shape("rect", { ...corner, width, height, rx: Math.trunc(letter / 3) }),
        centredText(text, [left + Math.trunc(width / 2), y]));
      return group;
    });
  }

  /** @type {(words: string, start: Point, end: Point) => Point} */
  #free(words, [x1, y1], [x2, y2]) {
    const { letter } = this.#grid;
    const places = LABEL_POSITIONS.map((part) => ({
      x: x1 + Math.trunc(((x2 - x1) * part) / 100),
      y: y1 + Math.trunc(((y2 - y1) * part) / 100),
      width: estimateTextWidth(words, letter),
      height: letter,
    }));

    const air = Math.trunc(letter / LABEL_MARGIN_DIVISOR);
    const free = places.filter((place) => !this.#taken.some((it) => overlaps(place, it, air)));
    // On the line of an actor, it could cover an event, now or later.
    const isOnLine = (/** @type {Box} */ place) => this.#across.some((across) => {
      const point = { ...place, [this.#isDown ? "x" : "y"]: across, width: 0, height: 0 };
      return overlaps(place, point, EVENT_RADIUS);
    });

    const place = free.find((it) => !isOnLine(it)) ?? free[0] ?? places[0];
    this.#taken.push(place);
    return [place.x, place.y];
  }
}

/** @type {(words: string, point: number[]) => Element} */
const centredText = (words, [x, y]) => shape("text", { x, y, dy: ".35em" }, words);

/** @type {(start: Point, end: Point) => string} */
const segmentPathData = (start, end) => `M${start.join(" ")}L${end.join(" ")}`;

/** @type {(point: Point) => Element} */
const drawCross = ([x, y]) => {
  const arm = 2 * CROSS_ARM;
  const d = `M${x - CROSS_ARM} ${y - CROSS_ARM}l${arm} ${arm}m0 -${arm}l-${arm} ${arm}`;
  return shape("path", { class: "cross", d });
};

/** @type {(start: Point, end: Point) => Element} */
function drawArrowhead(start, end) {
  const [dx, dy] = [end[0] - start[0], end[1] - start[1]];
  const length = Math.max(1, Math.sqrt(dx * dx + dy * dy));
  const [x, y] = [dx / length, dy / length];

  /** @type {(back: number, aside: number) => string} */
  const at = (back, aside) =>
    `${Math.floor(end[0] - x * back + -y * aside + 0.5)} ${
      Math.floor(end[1] - y * back + x * aside + 0.5)}`;

  const [long, wide] = ARROWHEAD_SIZE;
  const d =
    `M${at(EVENT_RADIUS, 0)}L${at(EVENT_RADIUS + long, wide)}L${at(EVENT_RADIUS + long, -wide)}z`;
  return shape("path", { class: "head", d });
}

/** The lines of all arrangements of a picture. */
export class History {
  #scene;
  #lines;
  /** What they were last drawn from. @type {any[]} */
  #drawn = [];

  /**
   * @param {Scene} scene
   * @param {HTMLElement[]} groups
   */
  constructor(scene, groups) {
    this.#scene = scene;
    this.#lines = groups.map((group) => new DiagramPainter(group, new Palette(scene)));
    for (const group of groups) group.classList.add("drawn");
  }

  /**
   * Draws a run up to a moment, or what one actor knows of it.
   * @param {Timeline} run
   * @param {Moment} moment
   * @param {number} now
   * @param {(me: Actor) => string} colourOf
   * @param {boolean} goesOn whether the run goes on
   * @param {Actor} [knower]
   * @param {number} [since] the beginning of the sentence, if its events stand out
   */
  draw(run, { past, flying }, now, colourOf, goesOn, knower, since) {
    const key = [run, past.length, knower, since];
    if (!same(key, this.#drawn)) {
      this.#drawn = key;
      const arrivals = [...flying].map(({ arrives }) => arrives).filter(Number.isFinite);
      const limit = Math.max(now, ...arrivals);
      const known = run.events.filter(({ at }) => at <= limit);
      const moments = [...new Set(known.map(({ at }) => at))];
      const isAhead = (/** @type {number} */ at) => moments.includes(at);
      const events = knower ? past.filter(({ me }) => me === knower) : past;
      for (const one of this.#lines) {
        one.draw(this.#scene, events, moments, colourOf, isAhead, since);
      }
    }

    for (const { envelope, path: way, words, points } of this.#lines.flatMap(({ ways }) => ways)) {
      const moves = goesOn && !still.matches;
      const part = moves ? gone(envelope, now, this.#scene.constants.travelMs) : 0.5;

      const [from, to] = part < 0.5 ? points : points.slice(1);
      const share = part < 0.5 ? 2 * part : 2 * part - 1;
      const [x, y] = [0, 1].map((nth) => Math.round(from[nth] + (to[nth] - from[nth]) * share));
      const via = part > 0.5 ? `L${from.join(" ")}` : "";

      way.setAttribute("d", `M${points[0].join(" ")}${via}L${x} ${y}`);
      words.setAttribute("visibility", part < 0.4 ? "hidden" : "inherit");
    }
  }
}
