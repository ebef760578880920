/**
 * Finds the place for a callout: close to what it points at, and covering nothing.
 *
 * @import { Room } from "./callout_room.js"
 * @import { Box, Point } from "./connections.js"
 *
 * @typedef {{ width: number, height: number }} Size
 * @typedef {{ box: Box, cost: number }} Place
 */
import { liesOnEdge, overlaps } from "./connections.js";

/** The distance between the places that are tried, and that to the next thing, in letters. */
const [STEP, AIR] = [0.3, 0.3];
/** The shortest and the longest pointer, in letters. */
const [POINTER_MIN, POINTER_MAX] = [0.55, 6];
/** What it costs if a pointer crosses a line, and to cover an avoided point or a panel's edge. */
const [CROSSES, COVERS, STRADDLES] = [7, 0.22, 2];
/** What it costs to reach a letter into a margin, to be close to something, and to hide a cell. */
const [OVERHANGS, CROWDS, FILLS] = [3, 0.8, 1.3];

/** The point of a box that is nearest to another point. @type {(box: Box, to: Point) => Point} */
const nearestIn = ({ x, y, width, height }, [toX, toY]) => [
  Math.max(x - width / 2, Math.min(toX, x + width / 2)),
  Math.max(y - height / 2, Math.min(toY, y + height / 2)),
];

/**
 * The ends of the pointer from a plate to its target. It begins inside the plate, which hides its
 * base, and aims at the middle of a small target.
 * @type {(plate: Box, target: Box, letter: number) => Point[]}
 */
export function pointerOf(plate, target, letter) {
  const inset = (/** @type {Box} */ box, /** @type {number} */ by) =>
    ({ ...box, width: Math.max(0, box.width - by), height: Math.max(0, box.height - by) });
  const aim = nearestIn(inset(target, 4 * letter), [plate.x, plate.y]);
  const base = nearestIn(inset(plate, 1.6 * letter), aim);
  const [dx, dy] = [base[0] - aim[0], base[1] - aim[1]];
  /** @type {(step: number, from: number, middle: number, size: number) => number} */
  const untilEdge = (step, from, middle, size) =>
    (step ? (middle + (Math.sign(step) * size) / 2 - from) / step : Infinity);
  const part = Math.min(
    untilEdge(dx, aim[0], target.x, target.width), untilEdge(dy, aim[1], target.y, target.height));
  return [base, [aim[0] + dx * part, aim[1] + dy * part]];
}

/** The distance between two boxes. @type {(a: Box, b: Box) => number} */
const gapBetween = (a, b) => Math.sqrt(
  Math.max(0, Math.abs(a.x - b.x) - (a.width + b.width) / 2) ** 2 +
  Math.max(0, Math.abs(a.y - b.y) - (a.height + b.height) / 2) ** 2);

/** The boxes that a line crosses. @type {(line: Point[], boxes: Box[]) => Box[]} */
function listCrossed([[x1, y1], [x2, y2]], boxes) {
  const steps = Math.ceil(Math.hypot(x2 - x1, y2 - y1) / 6);
  const points = Array.from({ length: steps }, (_, nth) => nth / steps)
    .map((part) => ({ x: x1 + (x2 - x1) * part, y: y1 + (y2 - y1) * part, width: 4, height: 4 }));
  return boxes.filter((box) => points.some((it) => overlaps(it, box, 0)));
}

/**
 * The places in a frame that are in reach of the targets and cost less than `enough`, the nearest
 * first.
 * @type {(size: Size, targets: Box[], frame: Box, letter: number, enough: number) => Place[]}
 */
function listPlaces(size, targets, frame, letter, enough) {
  // Between targets that are far apart, both pointers are long.
  const longest = Math.min(POINTER_MAX * (targets.length > 1 ? 1.5 : 1), enough);
  const step = STEP * letter;
  const axes = /** @type {const} */ ([["x", "width"], ["y", "height"]]);
  const [x, y] = axes.map(([at]) => targets.reduce((sum, it) => sum + it[at], 0) / targets.length);
  const [xs, ys] = axes.map(([at, length], nth) => {
    const [middle, leeway] = [[x, y][nth], (frame[length] - size[length]) / 2];
    const reach = size[length] / 2 + longest * letter +
      Math.max(...targets.map((it) => Math.abs(it[at] - middle) + it[length] / 2));
    const [first, last] = [-leeway, leeway]
      .map((it) => Math.max(-reach, Math.min(frame[at] + it - middle, reach)) / step);
    const count = leeway < 0 ? 0 : Math.floor(last) - Math.ceil(first) + 1;
    return Array.from({ length: count }, (_, index) => middle + (Math.ceil(first) + index) * step);
  });

  const places = [];
  for (const left of xs) {
    for (const top of ys) {
      const box = { x: left, y: top, width: size.width, height: size.height };
      let [least, most] = [Infinity, 0];
      for (const target of targets) {
        const gap = gapBetween(box, target) / letter;
        [least, most] = [Math.min(least, gap), Math.max(most, gap)];
      }
      // It looks placed on purpose if it lines up with its target.
      const skew = Math.min(Math.abs(left - x) / 2, Math.abs(top - y)) / letter;
      const cost = most + skew;
      if (least >= POINTER_MIN && most <= longest && cost < enough) places.push({ box, cost });
    }
  }
  return places.sort((a, b) => a.cost - b.cost);
}

/**
 * The cheapest place for a plate of some size, if there is any. Costs are in letters, and the
 * search gives up at `enough`.
 * @type {(size: Size, targets: Box[], room: Room, letter: number, enough: number)
 *   => Place | undefined}
 */
export function findPlace(size, targets, room, letter, enough) {
  const { frame, inner, taken, avoided, headings, cells, panels } = room;
  const others = taken.filter((box) => !targets.some((it) => overlaps(it, box, -4)));
  /** The points on lines are small. @param {Box} box */
  const isThing = ({ width }) => width > letter / 2;
  const things = taken.filter(isThing);

  let best;
  for (const { box, cost: least } of listPlaces(size, targets, frame, letter, enough)) {
    if (least >= (best?.cost ?? Infinity)) break;
    if (taken.some((it) => overlaps(it, box, AIR * letter))) continue;
    const crossed = targets.flatMap((it) => listCrossed(pointerOf(box, it, letter), others));
    // It may cross a line, but would strike out a text.
    if (crossed.some(isThing)) continue;

    /** @type {(boxes: Box[], air: number) => number} */
    const countNear = (boxes, air) => boxes.filter((it) => overlaps(it, box, air)).length;
    const overhang = Math.max(0, Math.abs(box.x - inner.x) + (box.width - inner.width) / 2);
    const cost = least + (OVERHANGS * overhang) / letter + CROSSES * Math.min(2, crossed.length) +
      CROWDS * (countNear(things, letter / 2) + 2 * countNear(headings, 0.7 * letter)) +
      COVERS * countNear(avoided, 3) + FILLS * countNear(cells, 0) +
      STRADDLES * Number(panels.some((it) => liesOnEdge(box, it)));
    if (cost < (best?.cost ?? enough)) best = { box, cost };
  }
  return best;
}
