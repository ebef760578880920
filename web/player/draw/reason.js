/**
 * Marks the values for which an actor has refused a message, and writes the comparison nearby.
 *
 * @import { Happening } from "../types.js"
 * @import { Box, Picture } from "./connections.js"
 * @import { Figure } from "./figure.js"
 *
 * @typedef {object} Reason
 * @property {Happening} event
 * @property {number[]} registers those of its actor that have decided
 * @property {string[]} parts the comparison in two halves: `serial 1` and `< promised 2`
 */
import { liesOnEdge, lineBetween, overlaps, toBox } from "./connections.js";
import { SHORT, pointsOf } from "./message_placement.js";
import { move, shape } from "./shape.js";

/** How many places are tried to each side, half a letter apart. */
const [STEPS_ACROSS, STEPS_DOWN] = [30, 12];
/** What it costs to be on a message's line, at another actor, or on a panel's edge, in steps. */
const [ON_LINE, ASTRAY, ON_EDGE] = [20, 10, 25];

/**
 * Finds the free place for a label that is closest to the values, or else to their actor.
 * @type {(size: { width: number, height: number }, target: Box, picture: Picture, line: Box[],
 *   id: number) => { box: Box, cost: number } | undefined}
 */
function findPlace(size, target, picture, line, id) {
  const { shapes, values, labels, names, lifts, frame, letter } = picture;
  // The first letter of the message needs room at least.
  const side = SHORT * letter;
  const pill = line.filter((_, nth) => 2 * nth + 1 === line.length)
    .map((it) => ({ ...it, width: side, height: side }));
  const taken = [...shapes, ...values.flat(), ...labels, ...names, ...pill];
  let best;
  for (let right = -STEPS_ACROSS; right <= STEPS_ACROSS; right += 1) {
    for (let down = -STEPS_DOWN; down <= STEPS_DOWN; down += 1) {
      const [x, y] = [target.x + (right * letter) / 2, target.y + (down * letter) / 2];
      const box = { ...size, x, y };
      // In another row, it would seem to belong to that.
      const distance = Math.hypot(right, 2.5 * down + 0.1) + (down < 0 ? 1 : 0);
      const isInside = Math.abs(box.x - frame.x) <= (frame.width - box.width) / 2 &&
        Math.abs(box.y - frame.y) <= (frame.height - box.height) / 2;
      if (!isInside || distance >= (best?.cost ?? Infinity)) continue;
      if (taken.some((it) => overlaps(it, box, 3))) continue;
      // The messages between the two need their line.
      const isOnLine = line.some((it) => overlaps(it, box, letter));
      // Above or below another actor, it would seem to be that one's.
      const isAstray = shapes.some((it, other) =>
        other !== id && it.x > shapes[id].x + letter && overlaps(it, box, letter));
      const isOnEdge = !!lifts[id] && liesOnEdge(box, lifts[id]);
      const cost = distance + ON_LINE * Number(isOnLine) + ASTRAY * Number(isAstray) +
        ON_EDGE * Number(isOnEdge);
      if (cost < (best?.cost ?? Infinity)) best = { box, cost };
    }
  }
  return best;
}

/**
 * Draws the comparison in one line or in two, and returns the space that it takes.
 * @type {(layer: Element, reason: Reason, target: Box, picture: Picture) => Box | undefined}
 */
function drawLabel(layer, { event: { me, envelope }, parts }, target, picture) {
  const { letter } = picture;
  const route = envelope && envelope.from !== me && lineBetween(picture, envelope.from, me, letter);
  const line = route ? pointsOf(route).map(toBox) : [];

  const forms = [[parts.join(" ")], parts].map((rows) => rows.map((row, nth) =>
    shape("text", { y: (nth - (rows.length - 1) / 2) * 1.15 * letter, dy: ".35em" }, row)));
  // All are written before any is measured, so that the page is laid out only once.
  layer.append(...forms.flat());
  const [best] = forms.flatMap((texts) => {
    const width = Math.max(...texts.map((it) => it.getBBox().width)) + 0.7 * letter;
    const height = (0.2 + 1.15 * texts.length) * letter;
    const place = findPlace({ width, height }, target, picture, line, me.id);
    return place ? { ...place, texts, cost: place.cost + 3 * texts.length } : [];
  }).sort((one, other) => one.cost - other.cost);
  for (const text of forms.flat()) text.remove();
  if (!best) return undefined;

  const label = shape("g", {});
  label.append(rectangle({ ...best.box, x: 0, y: 0 }, letter), ...best.texts);
  move(label, best.box.x, best.box.y);
  layer.append(label);
  return best.box;
}

/** @type {(box: Box, letter: number) => Element} */
const rectangle = ({ x, y, width, height }, letter) =>
  shape("rect", { x: x - width / 2, y: y - height / 2, width, height, rx: 0.3 * letter });

/**
 * Returns a function that draws a reason in `layer`, or empties it. That returns the picture with
 * the label as one more thing that messages must not cover.
 * @type {(layer: Element, figures: Figure[])
 *   => (reason: Reason | undefined, picture: Picture) => Picture}
 */
export function reasonOf(layer, figures) {
  /** @type {{ reason?: Reason, picture?: Picture, withLabel?: Picture }} */
  let drawn = {};

  return (reason, picture) => {
    if (drawn.reason === reason && drawn.picture === picture) return drawn.withLabel ?? picture;
    drawn = { reason, picture };
    layer.replaceChildren();
    const id = reason?.event.me.id ?? 0;
    if (!reason || picture.areHidden[id]) return picture;

    const { letter } = picture;
    const marks = [...figures[id].labels].flatMap(([register, label], slot) => {
      const value = picture.values[id][slot];
      if (!reason.registers.includes(register) || !value?.width) return [];
      // A value without a colour may be much narrower than its place.
      const text = label.matches("[data-fill], .cells, .dots") ? null : label.querySelector("text");
      const width =
        text ? Math.max(text.getBBox().width + 0.7 * letter, value.height) : value.width;
      return { ...value, width: width + 6, height: value.height + 6 };
    });
    layer.append(...marks.map((box) => rectangle(box, letter)));

    const box = drawLabel(layer, reason, marks[0] ?? picture.shapes[id], picture);
    if (box) drawn.withLabel = { ...picture, names: [...picture.names, box] };
    return drawn.withLabel ?? picture;
  };
}
