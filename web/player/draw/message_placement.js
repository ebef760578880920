/**
 * Chooses where messages rest: each on its own line or right beside it, as near as possible to
 * where it would rest alone, covering nothing, and in the order of sending.
 *
 * All places are chosen together, from the messages of a moment and the picture alone, so they do
 * not depend on how a reader got there. crates/generator/src/draw/message_placement.rs follows the
 * same rule, but never moves a message between a shape and its values, or off a short arrow.
 *
 * @import { Box, Line, Picture, Point, Size } from "./connections.js"
 *
 * @typedef {object} Message
 * @property {Line} line
 * @property {Size} size
 * @property {number} wish the part of its way after which it would rest if it were alone
 * @property {boolean} [isLabel] whether it only labels its line, and so should leave that visible
 * @property {number} [stop] the part of its line at which a wall stops it; that is its wish then
 *
 * @typedef {object} Spot a place where a message could rest
 * @property {number} part how far along its line, from 0 to 1
 * @property {Point} aside how far from that point
 * @property {Box} box
 * @property {number} ahead how far the message has come on its way
 * @property {number} cost
 *
 * @typedef {object} Way the part of a line on which a message of this size covers nothing
 * @property {number} start
 * @property {number} end
 * @property {Spot[]} spots the cheapest first
 * @property {boolean} isShort whether there is only room for the first letter of its text
 *
 * @typedef {{ ways: Way[], spots: Spot[], scale: number }} Rest for each message, its way and its
 *   place; and the size of all messages
 */
import { isUnobstructed, overlaps, toBox } from "./connections.js";

/** How far a message may rest beside its line, which it still touches, as fractions of its size. */
const ASIDE = [[0, 0], [0, -0.5], [0, 0.5], [-0.5, 0], [0.5, 0]];
/** What it costs not to rest on the line. */
const ASIDE_COST = 1.6;
/** The gap between a label and the line beside it, in units. */
const LABEL_GAP = 9;
/** The most that a label on a line hides of it without any cost, and the cost of hiding all. */
const [HIDDEN_FREE, HIDES] = [0.3, 18];
/** The size at which a label or two stand out, if they have room. */
const LARGE = 1.12;
/** The sizes of messages. A smaller one is used if more of them then have room. */
const SCALES = [1, 0.85, 0.7];
/** The width and height of a message with a single letter, as a fraction of the font size. */
export const SHORT = 1.4;
/** The number of steps from one end of a line to the other. */
const STEPS = 32;
/** The maximum number of times that every message looks for a better place. */
const PASSES = 6;
/** With more messages, they cover each other anyway. They are small, and take the first place. */
const CROWD = 40;
/** With more messages, a second search for their places would delay a frame. */
const FEW = 12;
/** The number of messages without room that is not yet a pile. */
const PILE = 3;
/** The distance between messages. */
const AIR = 2;
/** What it costs to cover another message, and to overtake one. */
const COVERS = 20;
const OVERTAKES = 20;
/** What it costs to be nearer to another line, and by how many units that counts. */
const STRAYS = 50;
const STRAYS_FROM = 2;

/**
 * The point after this part of a line, from 0 to 1.
 * @type {(corners: Point[], part: number) => Point}
 */
export function along(corners, part) {
  const lengths = corners.slice(1).map(([x, y], nth) =>
    Math.hypot(x - corners[nth][0], y - corners[nth][1]));

  let left = part * lengths.reduce((sum, one) => sum + one, 0);
  let nth = 0;
  while (nth < lengths.length - 1 && left > lengths[nth]) left -= lengths[nth++];

  const [[x1, y1], [x2, y2]] = [corners[nth], corners[nth + 1]];
  const share = left / (lengths[nth] || 1);
  return [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share];
}

/** @type {WeakMap<Point[], Point[]>} */
const knownPoints = new WeakMap();

/**
 * Evenly spaced points on a line. They are cached, because placing messages needs them often.
 * @type {(line: Line) => Point[]}
 */
export function pointsOf({ corners }) {
  const points = knownPoints.get(corners) ??
    Array.from({ length: STEPS + 1 }, (_, nth) => along(corners, nth / STEPS));
  knownPoints.set(corners, points);
  return points;
}

/**
 * How far a point is from the nearest of these lines, up to a limit.
 * @type {(lines: Line[], point: Box, limit?: number) => number}
 */
function distance(lines, { x, y }, limit = Infinity) {
  let least = limit ** 2;
  for (const { corners } of lines) {
    for (let nth = 1; nth < corners.length; nth++) {
      // Most pieces are out of reach, which one axis is enough to tell.
      const fromX = corners[nth - 1][0];
      const dx = corners[nth][0] - fromX;
      if (Math.abs(x - fromX - dx / 2) > Math.abs(dx) / 2 + limit) continue;
      const fromY = corners[nth - 1][1];
      const dy = corners[nth][1] - fromY;
      const part = ((x - fromX) * dx + (y - fromY) * dy) / (dx * dx + dy * dy || 1);
      const near = Math.max(0, Math.min(1, part));
      least = Math.min(least, (x - fromX - dx * near) ** 2 + (y - fromY - dy * near) ** 2);
    }
  }
  return Math.sqrt(least);
}

/** The longest run of true values: its first and last index. @param {boolean[]} all */
function longest(all) {
  let [best, first] = [[0, -1], 0];
  all.forEach((isTrue, nth) => {
    if (!isTrue) first = nth + 1;
    else if (nth - first > best[1] - best[0]) best = [first, nth];
  });
  return best;
}

/**
 * What it costs that a label hides a part of its own line, its arrowhead, or other lines.
 * @type {(box: Box, own: Point[], others: Point[], isOnLine: boolean, isArc: boolean) => number}
 */
function costOfHiding(box, own, others, isOnLine, isArc) {
  /** @type {(point: Point, air?: number) => boolean} */
  const covers = (point, air = 3) => overlaps(box, toBox(point), air);
  const part = own.filter((it) => covers(it)).length;
  const ofOthers = others.filter((it) => covers(it, LABEL_GAP)).length;
  const hidden = Math.max(0, part / STEPS - (isOnLine && !isArc ? HIDDEN_FREE : 0)) +
    ofOthers / STEPS;
  return HIDES * hidden + (covers(own[STEPS], isOnLine ? 2.5 * LABEL_GAP : LABEL_GAP) ? 2 : 0);
}

/**
 * How far from a point of its line a message may rest. A label stands clear of the line, at a right
 * angle to it, and above it rather than below.
 * @type {(points: Point[], nth: number, size: Size, isLabel?: boolean) => Point[]}
 */
function offsetsAt(points, nth, [width, height], isLabel) {
  if (!isLabel) return ASIDE.map(([right, down]) => [right * width, down * height]);
  const [[x1, y1], [x2, y2]] = [points[Math.max(0, nth - 1)], points[Math.min(STEPS, nth + 1)]];
  const length = Math.hypot(x2 - x1, y2 - y1) * (x2 < x1 ? -1 : 1) || 1;
  const [right, down] = [(y2 - y1) / length, (x1 - x2) / length];
  const far = (Math.abs(right) * width + Math.abs(down) * height) / 2 + LABEL_GAP;
  return [[0, 0], [right * far, down * far], [-right * far, -down * far]];
}

/**
 * The way of a message, and all places where it could rest.
 * @param {Message} message
 * @param {Picture} picture
 * @param {Line[]} lines all lines that are drawn
 * @returns {Way}
 */
function wayOf({ line, size, wish, stop, isLabel }, picture, lines) {
  const [width, height] = size;
  const points = pointsOf(line);
  const [first, last] =
    longest(points.map(([x, y]) => isUnobstructed(picture, { x, y, width, height })));
  const [start, end] = first <= last ? [first / STEPS, last / STEPS] : [0.5, 0.5];
  const best = stop ?? (isLabel && end - start < 0.3 ? 0.5 : start + (end - start) * wish);

  // The way back, and a route that is always drawn, run right beside it.
  const back = line.between.split(", ").reverse().join(", ");
  const [sender] = line.between.split(", ");
  const others = lines.filter(({ between, isBare }) => between !== line.between &&
    // The copies of a broadcast share their label, which may lie on any of their lines.
    between !== back && !(isBare && between.startsWith(`${sender},`)));
  const [[x1, y1], [x2, y2]] = [points[0], points[STEPS]];
  const isArc = Math.abs(x2 - x1) < picture.letter;
  const isInTheWay = (/** @type {Line} */ { between, isExtra }) =>
    between === back || (isExtra && between !== line.between && lines.length <= FEW);
  const crossed = lines.filter((it) => isLabel && isInTheWay(it)).flatMap(pointsOf);

  /** @type {Spot[]} */
  const spots = [];
  points.forEach(([x, y], nth) => {
    for (const aside of offsetsAt(points, nth, size, isLabel)) {
      const isOnLine = !aside[0] && !aside[1];
      const box = { x: x + aside[0], y: y + aside[1], width, height };
      // A line may curve away from a label, or end before it.
      const isNear = (/** @type {Point} */ it) => overlaps(box, toBox(it), LABEL_GAP + 1);
      if (!isUnobstructed(picture, box) || (isLabel && !points.some(isNear))) continue;

      const own = distance([line], box);
      const other = distance(others, box, Math.max(own, picture.letter));
      const near =
        other < own - STRAYS_FROM ? STRAYS : Math.max(0, 1 - other / picture.letter);

      const part = nth / STEPS;
      const cost = 2 * Math.abs(part - best) + (isOnLine ? 0 : ASIDE_COST) + near +
        (isLabel ? costOfHiding(box, points, crossed, isOnLine, isArc) : 0);
      const ahead = (box.x - x1) * (x2 - x1) + (box.y - y1) * (y2 - y1);
      spots.push({ part, aside, box, ahead, cost });
    }
  });
  return { start, end, spots: spots.sort((a, b) => a.cost - b.cost), isShort: false };
}

/** The spot of a message that fits nowhere. @type {(line: Line, size: Size) => Spot} */
function middle({ corners }, [width, height]) {
  const [x, y] = along(corners, 0.5);
  return { part: 0.5, aside: [0, 0], box: { x, y, width, height }, ahead: 0, cost: COVERS };
}

/**
 * What it costs if a message rests at this spot while the others rest at theirs. Stops counting at
 * `enough`.
 * @param {Message[]} messages
 * @param {Spot[]} spots
 * @param {number} one the index of the message
 * @param {Spot} spot
 * @param {number} enough
 */
function costAmong(messages, spots, one, spot, enough) {
  const { line } = messages[one];
  const { box, ahead } = spot;
  let cost = spot.cost;
  for (let other = 0; other < spots.length && cost < enough; other++) {
    const its = spots[other];
    if (other === one || !its) continue;

    if (overlaps(box, its.box, AIR)) {
      const across = (box.width + its.box.width) / 2 + AIR - Math.abs(box.x - its.box.x);
      const down = (box.height + its.box.height) / 2 + AIR - Math.abs(box.y - its.box.y);
      const share = Math.min(1, across / box.width) * Math.min(1, down / box.height);
      cost += COVERS * (1 + 2 * share);
    }

    if (messages[other].line !== line) continue;
    if (other < one ? its.ahead <= ahead : its.ahead >= ahead) cost += OVERTAKES;
  }
  return cost;
}

/**
 * The ways of messages of this size.
 * @param {Message[]} messages
 * @param {Picture} picture
 * @param {Line[]} lines
 * @param {boolean} areShort whether all of them show only their first letter
 */
function waysOf(messages, picture, lines, areShort) {
  const short = /** @type {Size} */ ([picture.letter * SHORT, picture.letter * SHORT]);
  /** @type {Map<string, Way>} */
  const known = new Map();

  return messages.map((message) => {
    const { line, size, wish, stop, isLabel } = message;
    const key = [line.between, size, wish, stop, isLabel].join();
    let way = known.get(key) || (areShort ? undefined : wayOf(message, picture, lines));
    if (!way?.spots.length) {
      way = { ...wayOf({ ...message, size: short }, picture, lines), isShort: true };
    }
    if (!way.spots.length) way.spots.push(middle(line, short));

    known.set(key, way);
    return way;
  });
}

/**
 * Gives each message the best spot beside the others, in this order, again and again until none
 * finds a better one. Counts those without room, and lists those that are in the way of others.
 * @param {Message[]} messages
 * @param {Way[]} ways
 * @param {number[]} order
 */
function place(messages, ways, order) {
  /** @type {Spot[]} */
  const spots = [];
  let [faults, hasChanged] = [0, true];
  /** @type {number[]} */
  let misplaced = [];
  const passes = messages.length > CROWD ? 1 : PASSES;

  for (let pass = 0; pass < passes && hasChanged; pass++) {
    [faults, hasChanged, misplaced] = [0, false, []];
    for (const one of order) {
      let least = Infinity;
      let best = spots[one];
      for (const spot of ways[one].spots) {
        if (spot.cost >= least) break;
        const cost = costAmong(messages, spots, one, spot, least);
        if (cost >= least) continue;
        least = cost;
        best = spot;
      }

      hasChanged ||= best !== spots[one];
      spots[one] = best;
      if (ways[one].isShort || least >= COVERS) faults += 1;
      if (least >= COVERS) misplaced.push(one);
    }
  }
  return { spots, faults, misplaced };
}

/**
 * Chooses the places of messages, which are given in the order of sending. Where actors stand
 * close together, as on a phone, some only have room between a shape and its values.
 * @param {Message[]} messages
 * @param {Picture} picture
 * @param {Line[]} trails the lines of the messages that have no label
 * @returns {Rest}
 */
export function restOf(messages, picture, trails = []) {
  const drawn = [...picture.lines.values()].filter(({ isExtra }) => !isExtra);
  const bare = trails.map((line) => ({ ...line, isBare: true }));
  const lines = [...new Set([...drawn, ...bare, ...messages.map(({ line }) => line)])];
  const rest = restAmong(messages, picture, lines);
  const { visible, names } = picture;
  if (!rest.faults || !visible || messages.length > FEW) return rest;
  const closer =
    restAmong(messages, { ...picture, occupied: [], names: [...names, ...visible] }, lines);
  /** @param {typeof rest} one */
  const cost = ({ faults, misplaced }) => faults + messages.length * misplaced.length;
  return cost(closer) < cost(rest) ? closer : rest;
}

/**
 * Tries smaller sizes, and then first letters, until the messages have room.
 * @type {(messages: Message[], picture: Picture, lines: Line[]) => Rest & ReturnType<typeof place>}
 */
function restAmong(messages, picture, lines) {
  const order = [...messages.keys()];

  // Between shapes, many routes run close together. If the messages pile up there, their colours
  // and first letters say more than a heap of words.
  const abbreviate = () => {
    const scale = SCALES[1];
    const ways = waysOf(messages, { ...picture, letter: picture.letter * scale }, lines, true);
    return { ...place(messages, ways, order), ways, scale };
  };
  if (picture.hasShapes && messages.length > CROWD) return abbreviate();

  const mayBeLarge = messages.length <= 2 && messages.every(({ isLabel }) => isLabel);
  const scales = mayBeLarge ? [LARGE, ...SCALES] : SCALES;

  /** @type {Rest & ReturnType<typeof place> | undefined} */
  let best;
  for (const scale of messages.length > CROWD ? SCALES.slice(-1) : scales) {
    const scaled = messages.map((message) => {
      const [width, height] = message.size;
      return { ...message, size: /** @type {Size} */ ([width * scale, height * scale]) };
    });

    const ways = waysOf(scaled, picture, lines, false);
    for (const turn of [order, order.toReversed()]) {
      const found = { ...place(scaled, ways, turn), ways, scale };
      if (scale === LARGE && found.spots.some(({ cost }) => cost > 2.5)) continue;
      if (!found.faults) return found;
      if (!best || found.faults < best.faults) best = found;
    }
  }

  const rest = /** @type {NonNullable<typeof best>} */ (best);
  if (!picture.hasShapes) return rest;
  if (rest.faults > Math.max(PILE, messages.length / 3)) return abbreviate();
  if (!rest.misplaced.length) return rest;

  // Shorten as few as possible: at first only those that are in the way.
  const short = waysOf(messages, { ...picture, letter: picture.letter * rest.scale }, lines, true);
  const ways = rest.ways.map((way, nth) => (rest.misplaced.includes(nth) ? short[nth] : way));
  const partly = { ...place(messages, ways, order), ways, scale: rest.scale };
  if (!partly.misplaced.length) return partly;
  const all = abbreviate();
  return all.misplaced.length ? rest : all;
}

/**
 * How far along its line a message is after this part of its way; both are from 0 to 1. Halfway, it
 * is at its resting place.
 * @type {(way: Pick<Way, "start" | "end">, spot: Spot, part: number) => number}
 */
export function fractionOf({ start, end }, { part: stop }, part) {
  return stop + ((part < 0.5 ? start : end) - stop) * Math.abs(2 * part - 1);
}

/**
 * Where a message is after this part of its way.
 * @type {(message: Message, way: Pick<Way, "start" | "end">, spot: Spot, part: number) => Point}
 */
export function placeOf(message, way, spot, part) {
  const near = 1 - Math.abs(2 * part - 1);
  const [x, y] = along(message.line.corners, fractionOf(way, spot, part));
  return [x + spot.aside[0] * near, y + spot.aside[1] * near];
}
