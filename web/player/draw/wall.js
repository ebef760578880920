/**
 * Draws a partition as a wall between the actors that are split off and the others.
 *
 * The wall is as far from the nearest actor on one side as from that on the other. So it winds
 * between the two groups wherever they stand, and crosses no actor.
 *
 * @import { Actor, World } from "../types.js"
 * @import { Box, Picture, Point } from "./connections.js"
 *
 * @typedef {(point: Point) => number} Side negative on one side of a wall, positive on the other
 * @typedef {{ side: Side, label: Box }} Wall
 */
import { word } from "../../words.js";
import { SPLIT_OFF } from "../simulation/world.js";
import { overlaps, toBox } from "./connections.js";
import { shape } from "./shape.js";

/** The distance between the points at which the side is looked up, in units of the picture. */
const GRID = 9;
/** How far the wall reaches beyond the outermost actors, in font sizes. */
const OVERHANG = 1.5;

/** The distance to the nearest of these boxes. @type {(boxes: Box[], point: Point) => number} */
const distanceTo = (boxes, [x, y]) => Math.min(...boxes.map((box) => Math.hypot(
  Math.max(0, Math.abs(x - box.x) - box.width / 2),
  Math.max(0, Math.abs(y - box.y) - box.height / 2))));

/**
 * Returns the straight pieces of the wall between two groups, and which side a point is on.
 * @param {Box[]} some
 * @param {Box[]} others
 * @param {Point[]} routes the corners of the routes between the groups, which it has to cross
 * @param {Pick<Picture, "cards" | "names" | "frame" | "letter">} picture
 * @returns {{ pieces: Point[][], side: Side }}
 */
export function wallBetween(some, others, routes, { cards, names, frame, letter }) {
  /** @type {Side} */
  const side = (point) => distanceTo(some, point) - distanceTo(others, point);
  const all = [...some, ...others];

  /** @type {(centre: "x" | "y", size: "width" | "height") => number[]} */
  const gridAlong = (centre, size) => {
    const edges = [...all, ...routes.map(toBox)]
      .flatMap((box) => [-1, 1].map((sign) =>
        box[centre] + sign * (box[size] / 2 + OVERHANG * letter)));
    const first = Math.max(Math.min(...edges), frame[centre] - frame[size] / 2);
    const last = Math.min(Math.max(...edges), frame[centre] + frame[size] / 2);
    const steps = Math.max(1, Math.ceil((last - first) / GRID));
    return Array.from({ length: steps + 1 }, (_, nth) => first + ((last - first) * nth) / steps);
  };
  const [xs, ys] = [gridAlong("x", "width"), gridAlong("y", "height")];
  const grid = ys.map((y) => xs.map((x) => ({ x, y, side: side([x, y]) })));

  // It leaves a gap for texts, and for actors that can reach both sides.
  const obstacles = [...names, ...cards.filter((card) => !all.includes(card))];
  /** @type {Point[][]} */
  const pieces = [];
  grid.slice(1).forEach((row, above) => row.slice(1).forEach((corner, left) => {
    const corners = [grid[above][left], grid[above][left + 1], corner, row[left]];
    // The wall enters and leaves a cell of the grid at the edges whose ends are on different sides.
    const crossings = corners.flatMap((from, nth) => {
      const to = corners[(nth + 1) % 4];
      if (from.side < 0 === to.side < 0) return [];
      const part = from.side / (from.side - to.side);
      const point = [from.x + (to.x - from.x) * part, from.y + (to.y - from.y) * part];
      return [/** @type {Point} */ (point)];
    });
    if (crossings.length && distanceTo(obstacles, crossings[0]) > GRID) pieces.push(crossings);
  }));
  return { pieces, side };
}

/**
 * Draws the label at the first point of the wall where it covers nothing, and returns its box. The
 * ends come first.
 * @type {(layer: Element, points: Point[], picture: Picture) => Box}
 */
function drawLabel(layer, points, { cards, names, frame, letter: height }) {
  const label = shape("text", { dy: ".35em" }, word("partition"));
  layer.append(label);
  const { width } = label.getBBox();
  /** @type {(at: number, middle: number, room: number) => number} */
  const clamp = (at, middle, room) => Math.max(middle - room / 2, Math.min(at, middle + room / 2));
  const boxes = [points[0], ...points.slice(-1), ...points].map(([x, y]) => ({
    x: clamp(x, frame.x, frame.width - width),
    y: clamp(y, frame.y, frame.height - height),
    width,
    height,
  }));
  const taken = [...cards, ...names];
  const box = boxes.find((it) => !taken.some((other) => overlaps(it, other, 0))) ?? boxes[0];
  label.setAttribute("x", `${box.x}`);
  label.setAttribute("y", `${box.y}`);
  return box;
}

/**
 * Returns a function that draws the wall of a world into `layer`, or removes it. The result of that
 * stays the same as long as the wall does.
 * @type {(layer: Element, actors: Actor[])
 *   => (world: World | undefined, picture: Picture) => Wall | undefined}
 */
export function wallOf(layer, actors) {
  /** @type {{ world?: World, picture?: Picture, key?: string, wall?: Wall }} */
  const drawn = {};

  return (world, picture) => {
    if (drawn.world === world && drawn.picture === picture) return drawn.wall;
    const inside = actors.filter(({ outside }) => !outside);
    const groups = [true, false].map((isSplitOff) =>
      inside.filter(({ id }) => (world?.actors[id].apart === SPLIT_OFF) === isSplitOff));
    const key = `${groups[0].map(({ id }) => id)}`;
    const isSame = drawn.key === key && drawn.picture === picture;
    Object.assign(drawn, { world, picture, key });
    if (isSame) return drawn.wall;

    layer.replaceChildren();
    drawn.wall = undefined;
    if (groups.some((group) => !group.length)) return undefined;

    const [some, others] = groups.map((group) => group.map(({ id }) => picture.cards[id]));
    const routes = groups[0].flatMap(({ written: a }) => groups[1].flatMap(({ written: b }) =>
      (picture.lines.get(`${a}, ${b}`) ?? picture.lines.get(`${b}, ${a}`))?.corners ?? []));
    // It runs between the rows of a grid, too, if these are beside their actors.
    const last = picture.diagram?.matches("[data-diagram=grid]") && picture.names.at(-1);
    const isBeside = last && picture.cards.some(({ y }) => y > last.y - last.height / 2);
    const grid = isBeside ? last : undefined;
    /** @type {Point[]} */
    const end = grid ? [[grid.x + grid.width / 2 - picture.letter, grid.y]] : [];
    const names = picture.names.filter((it) => it !== grid);
    const { pieces, side } = wallBetween(some, others, [...routes, ...end], { ...picture, names });
    const d = pieces.map((piece) => `M${piece.map((it) => it.map((n) => n.toFixed(1))).join("L")}`);
    layer.append(shape("path", { d: d.join("") }));
    if (!pieces.length) return undefined;

    // The label prefers the end that fewer messages pass.
    const boxes = routes.map(toBox);
    const points = pieces.map(([start]) => start);
    const [atStart, atEnd] = [0, points.length - 1].map((it) => distanceTo(boxes, points[it]));
    if (atEnd > atStart) points.reverse();
    return (drawn.wall = { side, label: drawLabel(layer, points, { ...picture, names }) });
  };
}
