/**
 * The picture as messages see it: the cards that they must not cover, and the lines along which
 * they travel.
 *
 * @typedef {[x: number, y: number]} Point
 * @typedef {[width: number, height: number]} Size
 *
 * @typedef {object} Box a rectangle in units of the picture, given by its centre and size
 * @property {number} x
 * @property {number} y
 * @property {number} width
 * @property {number} height
 *
 * @typedef {object} Line a line between two actors
 * @property {string} between the names of the actors
 * @property {Point[]} corners its corners, including both ends
 * @property {boolean} [isExtra] whether it is only drawn while a message uses it
 * @property {string} [path] its path with rounded corners, if the build has drawn it
 *
 * @typedef {object} Picture
 * @property {Box[]} cards the card of each actor
 * @property {boolean} hasShapes whether actors are drawn as shapes
 * @property {Box[]} shapes the shape of each actor
 * @property {Box[][]} values the values of each actor
 * @property {SVGGElement | undefined} diagram the diagram in this arrangement
 * @property {Box[]} names the names of the roles, the headers and the diagram
 * @property {Box} frame
 * @property {Map<string, Line>} lines by the names of the actors
 * @property {SVGElement} background what the lines are drawn in
 * @property {number} rows the maximum number of lines in the text of a message
 * @property {number} letter the font size of names and messages
 *
 * @import { Actor } from "../types.js"
 */
import { findAll } from "../../make.js";
import { shape } from "./shape.js";

/**
 * The distance that messages keep from cards: one less than in
 * crates/generator/src/draw/connection.rs, which rounds all positions.
 */
const CLEARANCE = 6;

/**
 * Whether two boxes overlap or are less than `air` apart.
 * @type {(a: Box, b: Box, air: number) => boolean}
 */
export const overlaps = (a, b, air) =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 + air &&
  Math.abs(a.y - b.y) < (a.height + b.height) / 2 + air;

/**
 * Whether a message covers nothing here: it is inside the picture and keeps its distance from cards
 * and from the names of roles.
 * @type {(picture: Picture, box: Box) => boolean}
 */
export const isUnobstructed = ({ cards, names, frame }, box) =>
  Math.abs(box.x - frame.x) <= (frame.width - box.width) / 2 + 1 &&
  Math.abs(box.y - frame.y) <= (frame.height - box.height) / 2 + 1 &&
  !cards.some((card) => overlaps(card, box, CLEARANCE)) &&
  !names.some((name) => overlaps(name, box, 2));

/**
 * The corners of a line drawn by crates/generator/src/draw/connection.rs. It has rounded corners:
 * quadratic curves whose control points are the corners.
 * @param {Element} path
 */
function cornersOf(path) {
  const points = [...`${path.getAttribute("d")}`.matchAll(/([MLQ])(\S+?) (-?[\d.]+)/g)];
  return points
    .filter(([, letter], nth) => letter !== "L" || nth === points.length - 1)
    .map(([, , x, y]) => /** @type {Point} */ ([Number(x), Number(y)]));
}

/**
 * The space for messages. A picture that is narrower than its slide has some on both sides.
 * @param {SVGSVGElement} svg
 * @param {Box} own the box of the picture
 * @param {number} scale units per pixel
 * @returns {Box}
 */
function spaceAround({ parentElement }, own, scale) {
  if (!parentElement) return own;
  const { display, paddingLeft, paddingRight } = getComputedStyle(parentElement);

  // Otherwise something else may be beside it.
  if (display !== "flex") return own;

  const width = parentElement.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
  return { ...own, width: Math.max(own.width, width * scale) };
}

/**
 * Measures the picture, which is arranged differently on a phone and beside an open panel.
 * @param {SVGSVGElement} svg
 * @param {SVGGraphicsElement[]} figures
 * @param {SVGGraphicsElement} layer the element whose units are used
 * @returns {Picture}
 */
export function measure(svg, figures, layer) {
  for (const path of svg.querySelectorAll(".extra")) path.remove();

  const home = /** @type {DOMMatrix} */ (layer.getScreenCTM()).inverse();

  /** @param {Element | null} element */
  const boxOf = (element) => {
    const { x, y, width, height } = /** @type {Element} */ (element).getBoundingClientRect();
    const centre = new DOMPoint(x + width / 2, y + height / 2).matrixTransform(home);
    return { x: centre.x, y: centre.y, width: width * home.a, height: height * home.a };
  };

  const backgrounds = findAll("[data-lines]", svg);
  const isDrawn = (/** @type {Element} */ one) => getComputedStyle(one).display !== "none";
  const background = [...backgrounds].find(isDrawn) || backgrounds[0];

  const lines = findAll("path", background)
    .map((path) => ({
      between: `${path.dataset.between}`,
      corners: cornersOf(path),
      isExtra: path.matches(".route"),
      path: `${path.getAttribute("d")}`,
    }));
  const diagram = findAll("[data-diagram]", svg).find(({ parentNode }) => isDrawn(parentNode));

  const style = getComputedStyle(layer);
  return {
    cards: figures.map((figure) => boxOf(figure.querySelector(".panel, .area, .badge"))),
    hasShapes: !!svg.querySelector(".shapes"),
    shapes: figures.map((figure) => boxOf(figure.querySelector(".shape"))),
    values: figures.map((figure) => findAll(".value", figure).map(boxOf)),
    diagram,
    // A fifth of a text's box is empty space above the letters, and another fifth is below them.
    names: findAll(":is(.roles, .headers) text", svg)
      .filter(isDrawn)
      .map(boxOf)
      .map((box) => ({ ...box, height: box.height * 0.6 }))
      .concat(findAll("[data-obstacle]", diagram ?? layer).map(boxOf)),
    frame: spaceAround(svg, boxOf(svg), home.a),
    lines: new Map(lines.map((line) => [line.between, line])),
    background,
    rows: Number(background.dataset.lines),
    letter: parseFloat(style.getPropertyValue("--name")) || parseFloat(style.fontSize) * 0.8,
  };
}

/**
 * The line between two actors, and whether it runs from the second to the first. If the author has
 * left it out, it is straight.
 * @param {Picture} picture
 * @param {Actor} from
 * @param {Actor} to
 * @param {Size} size that of the message
 * @returns {{ line: Line, isBack: boolean }}
 */
export function lineBetween(picture, from, to, size) {
  const { lines, cards } = picture;
  const shapes = picture.hasShapes ? picture.shapes : cards;
  const [there, back] = [`${from.written}, ${to.written}`, `${to.written}, ${from.written}`];

  const known = lines.get(there);
  if (known) return { line: known, isBack: false };
  const other = lines.get(back);
  if (other) return { line: other, isBack: true };

  const [a, b] = [from, to].map(({ id }) => (from === to ? cards : shapes)[id]);
  /** @type {Point[]} */
  const corners = from === to ? routeSelfLoop(picture, a, size) : [[a.x, a.y], [b.x, b.y]];
  const line = { between: there, corners, isExtra: true };
  lines.set(there, line);
  return { line, isBack: false };
}

/**
 * A loop beside a card, for messages that an actor sends to itself: on the outer side if there is
 * room, even if it is only long enough for the message.
 * @type {(picture: Picture, card: Box, size: Size) => Point[]}
 */
function routeSelfLoop(picture, { x, y, width, height }, [wide]) {
  const { letter, frame } = picture;
  const outwards = x < frame.x - 1 ? -1 : 1;
  const least = CLEARANCE + 1 + wide / 2;

  // Above or below a card, it is beside the line to the next actor. Shapes have no such line.
  const shift = picture.hasShapes ? 0 : 2 * letter;
  const beside = [outwards, -outwards].flatMap((right) => [
    { right, down: 0, long: 3.5 * letter, needs: 5 * letter, shift: 0 },
    { right, down: 0, long: least, needs: wide, shift: 0 },
    { right: 0, down: right * -outwards, long: 1.8 * letter, needs: 5 * letter, shift },
  ]);
  // Shapes in a row stand close together, and have their arcs above them.
  const below = { right: 0, down: 1, long: 1.8 * letter, needs: wide, shift: 0 };
  if (picture.hasShapes) beside.splice(2, 0, below);

  const sides = beside.map(({ right, down, long, needs, shift }) => {
    const edge = [x + (right * width) / 2, y + (down * height) / 2];
    const far = [edge[0] + right * long, edge[1] + down * long];
    return { right, down, edge, far, needs, middle: x + shift };
  });

  const hasRoom = sides.find(({ far: [x, y], needs }) =>
    isUnobstructed(picture, { x, y, width: needs, height: 2 * letter }));
  // Among shapes, there may be room for nothing but its first letter.
  const isFree = picture.hasShapes && sides.find(({ far: [x, y] }) =>
    isUnobstructed(picture, { x, y, width: letter, height: letter }));
  const { right, down, edge, far, middle } = hasRoom || isFree || sides[0];

  /** @type {(point: number[], sign: number) => Point} */
  const aside = ([far, y], sign) =>
    [down ? middle + sign * down * letter : far, y + sign * right * letter];

  return [aside(edge, -1), aside(far, -1), aside(far, 1), aside(edge, 1)];
}

/**
 * Draws those lines that are only there while a message uses them.
 * @type {(picture: Picture, used: Set<Line>) => void}
 */
export function drawExtra({ background }, used) {
  for (const path of background.querySelectorAll(".extra")) path.remove();
  for (const { between, corners, isExtra } of used) {
    if (!isExtra) continue;
    const path = { d: `M${corners.join("L")}`, class: "connection extra", "data-between": between };
    background.prepend(shape("path", path));
  }
}
