/**
 * Finds the place for a callout: close to what it points at, and covering nothing.
 *
 * @import { Box, Point } from "./connections.js"
 *
 * @typedef {object} Room
 * @property {Box} frame
 * @property {Box} inner the part of it that is between the margins
 * @property {Box[]} headings texts that it would seem to continue, so that it keeps further away
 * @property {Box[]} taken what a callout must not cover, and its pointer should not cross
 * @property {Box[]} avoided what it should not cover: points on faint lines, and on edges of panels
 */
import { overlaps } from "./connections.js";

/** The distance between the places that are tried, and that to the next thing, in letters. */
const [STEP, AIR] = [0.25, 0.3];
/** The shortest and the longest pointer, in letters. */
const [POINTER_MIN, POINTER_MAX] = [0.55, 6];
/** What it costs if a pointer crosses a line, and to cover a point that is avoided. */
const [CROSSES, COVERS] = [7, 0.22];
/** What it costs to reach a letter into a margin, and to be close to another thing. */
const [OVERHANGS, CROWDS] = [1.6, 0.8];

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
const gapBetween = (a, b) => Math.hypot(
  Math.max(0, Math.abs(a.x - b.x) - (a.width + b.width) / 2),
  Math.max(0, Math.abs(a.y - b.y) - (a.height + b.height) / 2));

/** The boxes that a line crosses. @type {(line: Point[], boxes: Box[]) => Box[]} */
function listCrossed([[x1, y1], [x2, y2]], boxes) {
  const steps = Math.ceil(Math.hypot(x2 - x1, y2 - y1) / 6);
  const points = Array.from({ length: steps }, (_, nth) =>
    ({ x: x1 + ((x2 - x1) * nth) / steps, y: y1 + ((y2 - y1) * nth) / steps, width: 4, height: 4 }));
  return boxes.filter((box) => points.some((it) => overlaps(it, box, 0)));
}

/**
 * The cheapest place for a plate of some size, if there is any. Costs are in letters.
 * @type {(size: { width: number, height: number }, targets: Box[], room: Room, letter: number)
 *   => { box: Box, cost: number } | undefined}
 */
export function findPlace(size, targets, { frame, inner, taken, avoided, headings }, letter) {
  const [x, y] = /** @type {const} */ (["x", "y"])
    .map((axis) => targets.reduce((sum, it) => sum + it[axis], 0) / targets.length);
  const step = STEP * letter;
  const [roomX, roomY] = [frame.width - size.width, frame.height - size.height];

  const places = [];
  /** @type {(middle: number, first: number) => number} */
  const alignedWith = (middle, first) => middle + step * Math.ceil((first - middle) / step);
  for (let left = alignedWith(x, frame.x - roomX / 2); left <= frame.x + roomX / 2; left += step) {
    for (let top = alignedWith(y, frame.y - roomY / 2); top <= frame.y + roomY / 2; top += step) {
      const box = { ...size, x: left, y: top };
      const gaps = targets.map((it) => gapBetween(box, it) / letter);
      const [least, most] = [Math.min(...gaps), Math.max(...gaps)];
      // It looks placed on purpose if it lines up with its target.
      const skew = Math.min(Math.abs(left - x) / 2, Math.abs(top - y)) / letter;
      if (least >= POINTER_MIN && least <= POINTER_MAX) places.push({ box, cost: most + skew });
    }
  }

  const others = taken.filter((box) => !targets.some((it) => overlaps(it, box, -4)));
  let best;
  for (const { box, cost: least } of places.sort((a, b) => a.cost - b.cost)) {
    if (least >= (best?.cost ?? Infinity)) break;
    if (taken.some((it) => overlaps(it, box, AIR * letter))) continue;
    const crossed = targets.flatMap((it) => listCrossed(pointerOf(box, it, letter), others));
    // It may cross a line, but would strike out a text.
    if (crossed.some((it) => it.width > letter / 2)) continue;
    const overhang = Math.max(0, Math.abs(box.x - inner.x) + (box.width - inner.width) / 2);
    const nNear = taken.filter((it) => it.width > letter / 2 && overlaps(it, box, letter / 2)).length +
      2 * headings.filter((it) => overlaps(it, box, 0.7 * letter)).length;
    const cost = least + OVERHANGS * (overhang / letter) + CROWDS * nNear + CROSSES * Math.min(2, crossed.length) +
      COVERS * avoided.filter((it) => overlaps(it, box, 3)).length;
    if (cost < (best?.cost ?? Infinity)) best = { box, cost };
  }
  return best;
}
