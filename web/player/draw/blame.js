/**
 * Finds the values that break a claim, and joins them.
 *
 * @import { Actor, Moment, Scene, Verdict, World } from "../types.js"
 * @import { Box, Picture, Point } from "./connections.js"
 * @import { Figure } from "./figure.js"
 *
 * @typedef {object} Blame
 * @property {Actor[]} who
 * @property {[actor: Actor, register: number][]} read their values; -1 is whether one is up
 * @property {boolean} differ whether they disagree, or else do the same, like two leaders
 *
 * @typedef {{ lines: Point[][], sign: Point }} Joint the lines that join actors, and their sign
 * @typedef {{ area: Box, shape: Box, value: Box }} End a blamed actor, and what a line points at
 */
import { same, valueOrMissing } from "../simulation/evaluate.js";
import { overlaps, toBox } from "./connections.js";
import { along } from "./message_placement.js";
import { move, shape } from "./shape.js";

/** The diameter of the sign, in font sizes. */
const SIGN = 1.7;

/** @type {(world: World, value: [Actor, number]) => any} */
const heldIn = ({ actors }, [{ id }, at]) => (at < 0 ? actors[id].alive : actors[id].registers[at]);

/** @type {(world: World, who: Actor[], read: Blame["read"]) => Blame} */
function blameFor(world, who, read) {
  /** @type {(value: [Actor, number]) => string | undefined} */
  const nameOf = ([actor, at]) => actor.registers[at]?.name;
  const differing = read.filter((one) => nameOf(one) && read.some((other) =>
    nameOf(one) === nameOf(other) && !same(heldIn(world, one), heldIn(world, other))));
  // If more actors are involved, their values may differ without being compared.
  const differ = differing.length > 0 && (who.length === 2 || differing.length === read.length);
  // What those who disagree have in common, such as being loyal, is not to blame.
  return { who, read: differ ? differing : read, differ };
}

/**
 * If one actor breaks a claim about each actor, the others that break it with the same values.
 * @type {(state: Pick<Moment, "world" | "flying"> & { scene: Scene }, verdict: Verdict) => Actor[]}
 */
function findEqualOffenders(state, { who: [first, second], read = [], claim }) {
  const [how, , names, domain, body] = /** @type {any} */ (claim)?.Each ?? [];
  if (!first || second || how !== "All" || names.length > 1) return [];
  /** @param {Actor} actor */
  const values = (actor) => read.map(([, at]) => heldIn(state.world, [actor, at]));
  return state.scene.actors.filter((actor) =>
    actor !== first && actor.role === first.role && domain.Everyone === first.role &&
    same(values(actor), values(first)) &&
    valueOrMissing(body, { ...state, locals: [actor] }) === false);
}

/**
 * Returns what breaks a claim at a moment, if anything does.
 * @param {Scene} scene
 * @param {Moment} moment
 * @param {Verdict | undefined} verdict that of the run, if it has been reached
 * @param {boolean} isNow whether the caption speaks of the verdict
 * @returns {Blame | undefined}
 */
export function findBlame(scene, { world, flying }, verdict, isNow) {
  if (verdict?.words[0] === "✕") {
    const { who, read = [], event } = verdict;
    // A story may go on to draw its conclusion, while the picture still shows the same values.
    const isStill = read.length > 0 &&
      read.every((value) => same(heldIn(world, value), heldIn(event.world, value)));
    if (isNow || isStill) {
      const others = findEqualOffenders({ scene, world, flying }, verdict);
      const more = others.flatMap((actor) =>
        read.map(([, at]) => /** @type {[Actor, number]} */ ([actor, at])));
      return blameFor(world, [...who, ...others], [...read, ...more]);
    }
  }

  // A claim beside the picture is often false for want of something, which nobody is to blame for.
  // So only a disagreement counts, and only once no message can settle it any more.
  for (const [claim] of flying.size ? [] : scene.judges) {
    /** @type {Blame["read"]} */
    const read = [];
    if (valueOrMissing(claim, { scene, world, flying, locals: [], read }) !== false) continue;
    const blame = blameFor(world, [...new Set(read.map(([actor]) => actor))], read);
    if (blame.differ && blame.who.length === 2) return blame;
  }
  return undefined;
}

/** @type {(numbers: number[]) => number} */
const mean = (numbers) => numbers.reduce((sum, it) => sum + it) / numbers.length;

/**
 * The brackets on both sides of actors that stand in a column or, if `across` is y, in a row.
 * @type {(ends: End[], across: "x" | "y", letter: number) => Joint[]}
 */
function bracketsBeside(ends, across, letter) {
  const positions = ends.map(({ shape }) => shape[across]);
  if (Math.max(...positions) - Math.min(...positions) > letter) return [];
  const [down, size] = across === "x"
    ? /** @type {const} */ (["y", "width"]) : /** @type {const} */ (["x", "height"]);
  /** @type {(out: number, at: number) => Point} */
  const point = (out, at) => (across === "x" ? [out, at] : [at, out]);

  // Beside other values, a bracket would seem to blame those.
  const isAtShapes = ends.every(({ shape, value }) => value === shape);
  const side = isAtShapes && ends[0].area[across] > ends[0].shape[across] + 1 ? -1 : 1;
  return [side, -side].flatMap((sign) => [1, 0.5].map((depth) => {
    /** @param {Box} box */
    const edgeOf = (box) => sign * box[across] + box[size] / 2 + 4;
    const edge = Math.max(...ends.map(({ area }) => edgeOf(area)));
    const back = sign * (edge + depth * letter);
    const places = ends.map(({ shape, value }) =>
      (sign * (value[across] - shape[across]) > -letter ? value : shape)[down]);
    const [first, last] = [Math.min(...places), Math.max(...places)];
    const teeth = places.map((at) => [point(sign * edge, at), point(back, at)]);
    const lines = [...teeth, [point(back, first), point(back, last)]];
    return { lines, sign: point(back, (first + last) / 2) };
  }));
}

/**
 * Lines from each actor to one point. Each begins outside the shape, and outside the whole actor if
 * it would cross a value otherwise.
 * @type {(ends: End[], sign: Point, values: Box[]) => Joint}
 */
function spokesTo(ends, sign, values) {
  const lines = ends.map(({ area, shape }) => {
    const points = pointsOn([[shape.x, shape.y], sign]);
    const own = values.filter((value) => overlaps(value, area, 0));
    const last = points.findLastIndex((point) =>
      Math.hypot(point.x - shape.x, point.y - shape.y) < shape.width * 0.62 ||
      own.some((value) => overlaps(value, point, 3)));
    const { x, y } = points[Math.min(last + 1, points.length - 1)];
    return [/** @type {Point} */ ([x, y]), sign];
  });
  return { lines, sign };
}

/** Evenly spaced points on a line, as boxes without a size. @type {(line: Point[]) => Box[]} */
const pointsOn = (line) => Array.from({ length: 41 }, (_, nth) => toBox(along(line, nth / 40)));

/** @type {(joint: Joint, letter: number) => Box} */
const boxOfSign = ({ sign: [x, y] }, letter) =>
  ({ x, y, width: SIGN * letter, height: SIGN * letter });

/**
 * Chooses how to join actors: with a bracket if they stand in a line, or else with spokes. The
 * first joint that covers the least wins.
 * @type {(ends: End[], picture: Pick<Picture, "shapes" | "values" | "names" | "frame" | "letter">
 *   & { cards?: Box[] }) => Joint}
 */
export function chooseJoint(ends, { shapes, values, names, frame, letter, cards = [] }) {
  const texts = values.flat();
  const obstacles = [...shapes, ...texts, ...names];
  const [x, y] = [mean(ends.map(({ shape }) => shape.x)), mean(ends.map(({ shape }) => shape.y))];
  const centre = [mean(shapes.map((it) => it.x)), mean(shapes.map((it) => it.y))];

  // In a circle there is room towards its centre. Elsewhere it may be on any side.
  const around = [2, 4].flatMap((far) => [[0, 1], [0, -1], [1, 0], [-1, 0]]
    .map(([right, down]) => [x + right * far * letter, y + down * far * letter]));
  const inwards = [0, 0.33, 0.66, 1]
    .map((part) => [x + (centre[0] - x) * part, y + (centre[1] - y) * part]);
  const joints = [
    ...bracketsBeside(ends, "x", letter),
    ...bracketsBeside(ends, "y", letter),
    ...[...inwards, ...around].map(([x, y]) => spokesTo(ends, [x, y], texts)),
  ];

  const costs = joints.map((joint) => {
    const sign = boxOfSign(joint, letter);
    // A slide has a wide margin, but a phone has not.
    const margin = frame.width > 2 * frame.height ? sign.width : 2;
    const isInside = Math.abs(sign.x - frame.x) <= (frame.width - sign.width) / 2 + margin &&
      Math.abs(sign.y - frame.y) <= (frame.height - sign.height) / 2 + 2;
    const points = joint.lines.flatMap(pointsOn);
    const crossed = obstacles.filter((box) => points.some((point) => overlaps(box, point, -3)));
    const covered = obstacles.filter((box) => overlaps(box, sign, -1));
    // In the space of one actor, it would seem to be about that alone.
    const isAmongValues = cards.some((card) => overlaps(card, sign, -letter / 2));
    return crossed.length + 3 * covered.length + Number(isAmongValues) / 2 + (isInside ? 0 : 5);
  });
  return joints[costs.indexOf(Math.min(...costs))];
}

/**
 * A single actor has its sign at the upper left, where neither a crown nor the cross of a crash is.
 * @type {(shape: Box, letter: number) => Joint}
 */
function signOn({ x, y, width }, letter) {
  const offset = Math.max(width / 2, (letter * SIGN) / 2);
  return { lines: [], sign: [x - offset, y - offset] };
}

/**
 * Returns a function that joins the blamed actors in `layer`, or empties it. That returns the
 * picture with the sign as one more thing that messages must not cover.
 * @type {(layer: Element, figures: Figure[])
 *   => (blame: Blame | undefined, picture: Picture) => Picture}
 */
export function jointOf(layer, figures) {
  /** @type {{ blame?: Blame, picture?: Picture, withSign?: Picture }} */
  let drawn = {};

  return (blame, picture) => {
    if (drawn.blame === blame && drawn.picture === picture) return drawn.withSign ?? picture;
    drawn = { blame, picture };
    layer.replaceChildren();
    const who = blame?.who.filter(({ id }) => !picture.areHidden[id]);
    if (!blame || !who?.length) return picture;

    const ends = who.map((me) => {
      const [area, shape] = [picture.cards[me.id], picture.shapes[me.id]];
      const slot = [...figures[me.id].labels.keys()].findIndex((register) =>
        blame.read.some(([actor, at]) => actor === me && at === register));
      return { area, shape, value: picture.values[me.id][slot] ?? shape };
    });
    // Lines to many actors of several roles would cross everything. Their values are marked anyway.
    const isScattered = ends.length > 2 && who.some(({ role }) => role !== who[0].role);
    const joint = ends.length > 1 && !isScattered
      ? chooseJoint(ends, picture) : signOn(ends[0].shape, picture.letter);

    const sign = shape("g", {});
    sign.append(shape("circle", { r: (picture.letter * SIGN) / 2 }),
      shape("text", { dy: ".35em" }, blame.differ ? "≠" : "!"));
    move(sign, ...joint.sign);
    const d = joint.lines.map((line) => `M${line.join("L")}`).join("");
    layer.append(shape("path", { d }), sign);
    drawn.withSign = { ...picture, names: [...picture.names, boxOfSign(joint, picture.letter)] };
    return drawn.withSign;
  };
}
