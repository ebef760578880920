/**
 * Beside the rule view, a picture of many roles would be tiny. While a story is told, it therefore
 * keeps its wide layout, and shows only the lanes of the actors that a sentence is about, and at
 * least two.
 *
 * @typedef {{ role: string, left: number, right: number }} Lane in parts of the picture's width
 */
import { boxOf, find, findAll } from "../../shared/make.js";

/** The space beside a lane, as a part of the picture's width. */
const MARGIN = 0.008;

/** The roles that the picture shows. @returns {string[]} */
const listRoles = () =>
  [...new Set(findAll("main > figure > .stage [data-actor]:not(.offstage)")
    .map((it) => it.dataset.role))];

export const hasManyLanes = () =>
  !!find(".stage .shapes") && !find(".stage :is(.history, [data-diagram])") &&
  listRoles().length > 3;

/**
 * The lanes from left to right, with their values and their panels.
 * @type {() => Lane[]}
 */
function measureLanes() {
  const whole = boxOf(find("svg.stage"));
  const panels = findAll(".stage :is(.area, .ground)")
    .map(boxOf);
  return listRoles().map((role) => {
    const shapes = findAll(`main > figure > .stage [data-role="${role}"] .shape`)
      .map(boxOf);
    const isBehind = (/** @type {DOMRect} */ { left, right }) =>
      shapes.some((it) => left < it.right && it.left < right);
    const boxes = [...shapes, ...panels.filter(isBehind)];
    const left = (Math.min(...boxes.map((it) => it.left)) - whole.left) / whole.width - MARGIN;
    const right = (Math.max(...boxes.map((it) => it.right)) - whole.left) / whole.width + MARGIN;
    return { role, left, right };
  }).sort((one, other) => one.left - other.left);
}

/**
 * Moves the edges of a part outwards where they would cut a heading or a label in two.
 * @type {(left: number, right: number) => { left: number, right: number }}
 */
function widenToWholeTexts(left, right) {
  const whole = boxOf(find("svg.stage"));
  const widened = { left, right };
  for (const text of findAll("main > figure > .stage text")) {
    const box = boxOf(text);
    const [start, end] = [box.left, box.right].map((x) => (x - whole.left) / whole.width);
    if (start < left && end > left) widened.left = Math.min(widened.left, start - MARGIN);
    if (start < right && end > right) widened.right = Math.max(widened.right, end + MARGIN);
  }
  return widened;
}

/**
 * Tells the style sheet which part to show: the lanes of these actors, or all if there are none.
 * @param {SVGElement[]} figures
 */
export function cropTo(figures) {
  const lanes = measureLanes();
  const wanted = lanes.flatMap(({ role }, nth) =>
    (figures.some(({ dataset }) => dataset.role === role) ? nth : []));
  const end = lanes.length - 1;
  const first = Math.min(wanted[0] ?? 0, end - 1);
  const last = Math.max(wanted.at(-1) ?? end, first + 1);
  const texts = widenToWholeTexts(lanes[first].left, lanes[last].right);
  // A label may reach into the next lane, which must not be cut either.
  const touched = lanes.filter((lane) =>
    lane.left + 2 * MARGIN < texts.right && texts.left < lane.right - 2 * MARGIN);
  const { left, right } = widenToWholeTexts(
    Math.min(texts.left, ...touched.map((lane) => lane.left)),
    Math.max(texts.right, ...touched.map((lane) => lane.right)));
  const { style } = find("main");
  style.setProperty("--crop-left", left.toFixed(3));
  style.setProperty("--crop-right", right.toFixed(3));
}
