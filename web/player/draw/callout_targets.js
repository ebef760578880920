/**
 * Finds what a callout points at in the picture.
 *
 * @import { Actor, Callout, Scene } from "../types.js"
 * @import { Ruler } from "./callout_room.js"
 * @import { Box, Picture } from "./connections.js"
 * @import { Figure } from "./figure.js"
 *
 * @typedef {{ scene: Scene, figures: Figure[], picture: Picture, ruler: Ruler }} Context
 * @typedef {{ box: Box, kind: "shape" | "chip" | "text" }} Target
 */
import { findAll } from "../../make.js";
import { overlaps } from "./connections.js";

/** The gap between a target and the frame around it, in units. */
const FRAME_GAP = 4;
/** The most room that each of several targets in one frame takes, in letters. */
const JOINED_MAX = 7;

/** @type {(box: Box, by: number) => Box} */
const grow = (box, by) => ({ ...box, width: box.width + 2 * by, height: box.height + 2 * by });

/** The smallest box around others. @type {(boxes: Box[]) => Box} */
function unite(boxes) {
  const [[left, right], [top, end]] = /** @type {const} */ ([["x", "width"], ["y", "height"]])
    .map(([middle, size]) => [
      Math.min(...boxes.map((it) => it[middle] - it[size] / 2)),
      Math.max(...boxes.map((it) => it[middle] + it[size] / 2)),
    ]);
  return { x: (left + right) / 2, y: (top + end) / 2, width: right - left, height: end - top };
}

/**
 * The element that shows a register of an actor, or one of its entries.
 * @type {(me: Actor, callout: Callout, context: Context) => Element | undefined}
 */
function elementOf(me, [, , name, entry], { scene, figures, picture }) {
  const register = me.registers.findIndex((it) => it.name === name);
  /** @type {(cells: Element[], nHidden: number) => Element} */
  const choose = (cells, nHidden) => (entry && cells[entry - 1 - nHidden]) ||
    cells.findLast((it) => it.matches(".filled, :is(.final, .provisional) > *")) || cells[0];

  const label = figures[me.id].labels.get(register);
  if (label?.matches(".cells")) return choose(findAll("rect", label), 0);
  if (label) return label.matches("[data-fill], .dots") ? label : findAll("text", label)[0];

  const { diagram } = picture;
  const row = name && diagram && findAll(".grid-row", diagram)[me.number - 1];
  if (!row) return undefined;
  const column = /** @type {{ columns: number[] }} */ (scene.diagram).columns.indexOf(register);
  if (column >= 0) return findAll(".column", row)[column];
  // A long list has lost its first entries.
  const indices = findAll(".index", diagram);
  const last = Number(indices.at(-1).textContent.split("#").at(-1));
  return choose(findAll(".entry > rect", row), last - indices.length);
}

/** @type {(me: Actor, callout: Callout, context: Context) => Target} */
function targetIn(me, callout, context) {
  const { picture, ruler } = context;
  const element = elementOf(me, callout, context);
  if (element) {
    const box = ruler.boxOf(element);
    const width = Math.max(box.height, box.width + box.height / 4);
    // A number that has just changed stands out already.
    const isText = element.matches("text:not(.fresh.number > *)");
    return isText ? { box: { ...box, width }, kind: "text" } : { box, kind: "chip" };
  }

  // On a line of time, it is about what has happened last.
  const { x, y } = picture.badges[me.id];
  const events = ruler.seen(".history circle, .bars .outline").map(ruler.boxOf);
  const own = events.filter((it) => Math.abs(it.y - y) < 5 || Math.abs(it.x - x) < 5);
  const [last] = own.sort((a, b) => b.x + b.y - a.x - a.y);
  const figure = (picture.hasShapes ? picture.shapes : picture.cards)[me.id];
  return { box: last ?? figure, kind: "shape" };
}

/**
 * The boxes that a callout points at, and those of them that need a frame. Neighbours share one,
 * unless that would enclose something that is `taken`.
 * @type {(callout: Callout, context: Context, taken: Box[]) => { targets: Box[], frames: Box[] }}
 */
export function targetsOf(callout, context, taken) {
  const { scene, picture: { letter }, ruler } = context;
  const found = callout[0].map((id) => targetIn(scene.actors[id], callout, context));
  const boxes = found.map(({ box }) => grow(box, FRAME_GAP));
  const areShapes = found[0].kind === "shape";

  const inner = unite(boxes);
  const whole = grow(inner, areShapes ? 2 * FRAME_GAP : 1);
  const isBetween = (/** @type {Box} */ it) =>
    it.width > letter && overlaps(it, inner, -2) && !boxes.some((box) => overlaps(it, box, -2));
  const [short, long] = [whole.width, whole.height].sort((a, b) => a - b);
  const areClose = Math.max(short, long / boxes.length) < JOINED_MAX * letter;
  // Shapes, chips and outlines have edges of their own.
  if (boxes.length > 1 && areClose && !taken.some(isBetween)) {
    return { targets: [whole], frames: areShapes && ruler.seen(".set").length ? [] : [whole] };
  }
  return { targets: boxes, frames: boxes.filter((_, nth) => found[nth].kind === "text") };
}
