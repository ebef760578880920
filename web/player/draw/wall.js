/**
 * Draws a partition as a wall between the actors that are split off and the others.
 *
 * The wall is as far from the nearest actor or wire of one side as from that of the other. So it
 * winds between the two groups wherever they stand, and crosses no actor and no link that works.
 * The frames of the story have their own, from crates/core/draw/src/frame/wall.rs.
 *
 * @import { Actor, World } from "../types.js"
 * @import { Point, Rect } from "../../shared/api.js"
 * @import { Shown } from "../../slide/draw/layout.js"
 *
 * @typedef {(point: Point) => number} Side negative on one side of a wall, positive on the other
 */
import { word } from "../../shared/words.js";
import { SPLIT_OFF } from "../simulation/world.js";
import { shape } from "../../slide/draw/shape.js";

/** The distance between the points at which the side is looked up, in units of the picture. */
const GRID = 9;
/** How far the wall reaches beyond the outermost actors, in font sizes. */
const OVERHANG = 1.5;
/** The number of parts into which a wire is divided, to keep the wall away from it. */
const WIRE_SAMPLES = 16;

/** The distance to the nearest of these boxes. @type {(boxes: Rect[], point: Point) => number} */
const distanceTo = (boxes, { x, y }) => Math.min(...boxes.map((box) => Math.hypot(
  Math.max(0, Math.abs(x - box.x) - box.width / 2),
  Math.max(0, Math.abs(y - box.y) - box.height / 2))));

/**
 * Returns the straight pieces of the wall between two groups, and which side a point is on.
 * @param {Rect[]} some
 * @param {Rect[]} others
 * @param {Point[]} routes points on the wires between the groups, which it has to cross
 * @param {Pick<Shown, "actors" | "bounds" | "letter">} layout
 * @returns {{ pieces: Point[][], side: Side }}
 */
export function wallBetween(some, others, routes, { actors, bounds: frame, letter }) {
  /** @type {Side} */
  const side = (point) => distanceTo(some, point) - distanceTo(others, point);
  const all = [...some, ...others];

  /** @type {(centre: "x" | "y", size: "width" | "height") => number[]} */
  const gridAlong = (centre, size) => {
    const edges = [...all, ...routes.map(({ x, y }) => ({ x, y, width: 0, height: 0 }))]
      .flatMap((box) => [-1, 1].map((sign) =>
        box[centre] + sign * (box[size] / 2 + OVERHANG * letter)));
    const first = Math.max(Math.min(...edges), frame[centre] - frame[size] / 2);
    const last = Math.min(Math.max(...edges), frame[centre] + frame[size] / 2);
    const steps = Math.max(1, Math.ceil((last - first) / GRID));
    return Array.from({ length: steps + 1 }, (_, nth) => first + ((last - first) * nth) / steps);
  };
  const [xs, ys] = [gridAlong("x", "width"), gridAlong("y", "height")];
  const grid = ys.map((y) => xs.map((x) => ({ x, y, side: side({ x, y }) })));

  // It leaves a gap for actors that can reach both sides.
  const obstacles = actors.map(({ area }) => area).filter((it) => !all.includes(it));
  /** @type {Point[][]} */
  const pieces = [];
  grid.slice(1).forEach((row, above) => row.slice(1).forEach((corner, left) => {
    const corners = [grid[above][left], grid[above][left + 1], corner, row[left]];
    // The wall enters and leaves a cell of the grid at the edges whose ends are on different sides.
    const crossings = corners.flatMap((from, nth) => {
      const to = corners[(nth + 1) % 4];
      if (from.side < 0 === to.side < 0) return [];
      const part = from.side / (from.side - to.side);
      return [{ x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part }];
    });
    if (crossings.length && distanceTo(obstacles, crossings[0]) > GRID) pieces.push(crossings);
  }));
  return { pieces, side };
}

/**
 * The areas that belong to each side: its actors, and points on the wires among them.
 * @type {(groups: Actor[][], layout: Shown) => Rect[][]}
 */
function listAreas(groups, { actors, wires, letter }) {
  const parts = Array.from({ length: WIRE_SAMPLES - 1 }, (_, nth) => (nth + 1) / WIRE_SAMPLES);
  const points = groups.map((group) => group
    .flatMap((one, nth) => group.slice(nth + 1).map((other) => wires.between(one, other)))
    .filter(({ path }) => path)
    .flatMap((wire) => parts.map((part) => ({ ...wire.at(part), width: 0, height: 0 }))));

  // If wires of both sides cross, no wall can pass between them.
  const cross = points[0].some((point) => distanceTo(points[1], point) < letter);
  return groups.map((group, nth) =>
    [...group.map(({ id }) => actors[id].area), ...(cross ? [] : points[nth])]);
}

/**
 * Returns a function that draws the wall of a world into `layer`, or removes it, and that returns
 * its sides.
 * @type {(layer: Element, actors: Actor[])
 *   => (world: World | undefined, layout: Shown) => Side | undefined}
 */
export function wallOf(layer, actors) {
  /** @type {{ world?: World, layout?: Shown, key?: string, side?: Side }} */
  const drawn = {};

  return (world, layout) => {
    if (drawn.world === world && drawn.layout === layout) return drawn.side;
    const inside = actors.filter(({ outside }) => !outside);
    const groups = [true, false].map((isSplitOff) =>
      inside.filter(({ id }) => (world?.actors[id].apart === SPLIT_OFF) === isSplitOff));
    const key = `${groups[0].map(({ id }) => id)}`;
    const isSame = drawn.key === key && drawn.layout === layout;
    Object.assign(drawn, { world, layout, key });
    if (isSame) return drawn.side;

    layer.replaceChildren();
    drawn.side = undefined;
    if (groups.some((group) => !group.length)) return undefined;

    const [some, others] = listAreas(groups, layout);
    const wires = groups[0].flatMap((a) => groups[1].map((b) => layout.wires.between(a, b)));
    const routes = wires.map((it) => it.at(0.5));
    const { pieces, side } = wallBetween(some, others, routes, layout);
    const write = (/** @type {Point} */ { x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`;
    const d = pieces.map((piece) => `M${piece.map(write).join("L")}`).join("");
    // Its name has no slot on a line that can run anywhere, so it stands below the picture.
    const { x, y, width } = layout.note;
    const place = { x: x - width / 2, y, dy: ".35em", class: "wall-name" };
    layer.append(shape("path", { d }), shape("text", place, `— ${word("partition")}`));
    return (drawn.side = side);
  };
}
