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
 * @typedef {object} Line a line from one actor to another
 * @property {string} between the names of the actors
 * @property {Point[]} corners its corners, including both ends
 * @property {boolean} isExtra whether it is only drawn while a message uses it
 * @property {boolean} [isBare] whether its message has no label of its own
 * @property {string} path the data of its curve
 *
 * @typedef {object} Picture
 * @property {Box[]} cards the card of each actor
 * @property {Box[]} [occupied] the parts of them that messages must not cover, if not all
 * @property {Box[]} [visible] the shapes, values and texts, which is the least that they must avoid
 * @property {boolean} hasShapes whether actors are drawn as shapes
 * @property {Box[]} shapes the shape of each actor
 * @property {Box[]} badges the square around the circle of each shape, whatever its form
 * @property {boolean[]} areSolid whether each actor has the colour of its role
 * @property {boolean[]} areHidden whether each actor is only a point at the edge
 * @property {boolean[]} havePeers whether the role of each actor has others
 * @property {Box[][]} values the values of each actor
 * @property {(Box | undefined)[]} lifts the panel that lifts each actor
 * @property {Box[]} labels the labels beside these values
 * @property {Box[]} tags the words that may name the states of actors
 * @property {SVGGElement | undefined} diagram the diagram in this arrangement
 * @property {Box[]} names the names of the roles, the headers and the diagram
 * @property {Box} frame
 * @property {Map<string, Line>} lines the routes from the build, by the names of their actors
 * @property {Map<string, Line>} courses the lines that messages have followed, likewise
 * @property {number} rows the maximum number of lines in the text of a message
 * @property {number} letter the font size of names and messages
 *
 * @import { Actor } from "../types.js"
 */
import { findAll } from "../../make.js";
import { bow, cutCorners, followCurve, pathOf, turnOf } from "./curves.js";

/**
 * The distance that messages keep from cards: one less than in
 * crates/generator/src/draw/connection.rs, which rounds all positions.
 */
const CLEARANCE = 6;
/** How far a message keeps to the left of its route, at its ends and in its middle, in letters. */
const BOWS = { peers: [0.28, 1], arc: [0.32, 0.8], singles: [0.6, 1.2], reply: [0.7, 0.7] };
/** A reply that curves keeps to the side of its sender, so that several end side by side. */
const REPLY_SHIFT = 0.9;
/** The radius of a badge before it is scaled, as in crates/generator/src/draw/figure.rs. */
const BADGE_RADIUS = 30;

/**
 * Whether two boxes overlap or are less than `air` apart.
 * @type {(a: Box, b: Box, air: number) => boolean}
 */
export const overlaps = (a, b, air) =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 + air &&
  Math.abs(a.y - b.y) < (a.height + b.height) / 2 + air;

/** @type {(point: Point) => Box} */
export const toBox = ([x, y]) => ({ x, y, width: 0, height: 0 });

/** Whether a box is partly outside a panel. @type {(box: Box, panel: Box) => boolean} */
export const liesOnEdge = (box, panel) => overlaps(box, panel, CLEARANCE) &&
  (Math.abs(box.x - panel.x) > (panel.width - box.width) / 2 - CLEARANCE ||
    Math.abs(box.y - panel.y) > (panel.height - box.height) / 2 - CLEARANCE);

/**
 * Whether a message covers nothing here: it is inside the picture and keeps its distance from cards
 * and from the names of roles.
 * @type {(picture: Picture, box: Box) => boolean}
 */
export const isUnobstructed = ({ cards, occupied = cards, names, frame }, box) =>
  Math.abs(box.x - frame.x) <= (frame.width - box.width) / 2 + 1 &&
  Math.abs(box.y - frame.y) <= (frame.height - box.height) / 2 + 1 &&
  !occupied.some((card) => overlaps(card, box, CLEARANCE)) &&
  !names.some((name) => overlaps(name, box, 2));

/**
 * The corners of a line drawn by crates/generator/src/draw/connection.rs. They are its ends, and
 * the control points of its quadratic curves.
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
 * The parts of an actor that messages must not cover. Above a list, they may come up to the shape.
 * @type {(card: Box, badge: Box, values: Box[], lift?: Box) => Box[]}
 */
function occupiedParts(card, badge, values, lift) {
  const edge = badge.y + badge.height / 2;
  if (!values.length || values.some(({ y }) => y <= edge)) return [card];
  const [top, bottom] = [card.y - card.height / 2, card.y + card.height / 2];
  const list = { ...card, y: (edge + bottom) / 2, height: bottom - edge };
  return [{ ...badge, y: (top + edge) / 2, height: edge - top }, lift ?? list];
}

/**
 * A fifth of a text's box is empty space above the letters, and another fifth is below them.
 * @param {Box} box
 */
const withoutLeading = (box) => ({ ...box, height: box.height * 0.6 });

/**
 * Any tag may appear later, and a hidden one has no box, so all are shown for a moment.
 * @type {(svg: SVGSVGElement, boxOf: (element: Element) => Box) => Box[]}
 */
function measureTags(svg, boxOf) {
  const tags = findAll(".tag", svg);
  for (const tag of tags) tag.style.display = "inline";
  const boxes = tags.map(boxOf).map(withoutLeading);
  for (const tag of tags) tag.removeAttribute("style");
  return boxes;
}

/** @param {Element} element */
const isDrawn = (element) => getComputedStyle(element).display !== "none";

/**
 * The panel that lifts each figure. They are in the order of the cast, which may differ from that
 * of the protocol.
 * @type {(svg: SVGSVGElement, figures: Element[]) => (Element | undefined)[]}
 */
function findLifts(svg, figures) {
  const inCast = findAll("[data-actor]:not(.offstage)", svg);
  const panels = findAll(".lifts", svg).find(isDrawn)?.children;
  return figures.map((figure) => panels?.[inCast.indexOf(figure)]);
}

/**
 * Measures the picture, which is arranged differently on a phone and beside an open panel.
 * @param {SVGSVGElement} svg
 * @param {SVGGraphicsElement[]} figures
 * @param {SVGGraphicsElement} layer the element whose units are used
 * @returns {Picture}
 */
export function measure(svg, figures, layer) {
  const home = /** @type {DOMMatrix} */ (layer.getScreenCTM()).inverse();

  /** @param {Element | null} element */
  const boxOf = (element) => {
    const { x, y, width, height } = /** @type {Element} */ (element).getBoundingClientRect();
    const centre = new DOMPoint(x + width / 2, y + height / 2).matrixTransform(home);
    return { x: centre.x, y: centre.y, width: width * home.a, height: height * home.a };
  };

  const backgrounds = findAll("[data-lines]", svg);
  const background = [...backgrounds].find(isDrawn) || backgrounds[0];

  const lines = findAll("path", background)
    .map((path) => ({
      between: `${path.dataset.between}`,
      corners: cornersOf(path),
      isExtra: path.matches(".route"),
      path: `${path.getAttribute("d")}`,
    }));
  const diagram = findAll("[data-diagram]", svg).find(({ parentNode }) => isDrawn(parentNode));

  const size = parseFloat(getComputedStyle(layer).fontSize);
  const cards = figures.map((figure) => boxOf(figure.querySelector(".panel, .area, .badge")));
  const values = figures.map((figure) => findAll(".value", figure).map(boxOf));
  const badges = figures.map((figure) => {
    const badge = /** @type {SVGGraphicsElement} */ (figure.querySelector(".badge"));
    const { a, e, f } = home.multiply(/** @type {DOMMatrix} */ (badge.getScreenCTM()));
    return { x: e, y: f, width: 2 * BADGE_RADIUS * a, height: 2 * BADGE_RADIUS * a };
  });
  const hasShapes = !!svg.querySelector(".shapes");
  const isSplit = hasShapes && !background.matches(".tall");
  const shapes = figures.map((figure) => boxOf(figure.querySelector(".shape")));
  const labels = findAll(".label", svg).filter(isDrawn).map(boxOf);
  const tags = measureTags(svg, boxOf);
  const lifts = findLifts(svg, figures).map((it) => it && boxOf(it));
  return {
    cards,
    occupied: cards.flatMap((it, id) =>
      (isSplit ? occupiedParts(it, badges[id], values[id], lifts[id]) : it)),
    hasShapes,
    visible: hasShapes ? [...shapes, ...values.flat(), ...labels, ...tags] : undefined,
    shapes,
    badges,
    areSolid: figures.map((figure) => figure.matches(".solid")),
    areHidden: figures.map((figure) => figure.matches(".offstage")),
    havePeers: figures.map((figure) =>
      figures.some((it) => it !== figure && it.dataset.role === figure.dataset.role)),
    values,
    lifts,
    labels,
    tags,
    diagram,
    names: findAll(":is(.roles, .headers) text", svg)
      .filter(isDrawn).map(boxOf).map(withoutLeading)
      .concat(findAll("[data-obstacle]", diagram ?? layer).map(boxOf)),
    frame: spaceAround(svg, boxOf(svg), home.a),
    lines: new Map(lines.map((line) => [line.between, line])),
    courses: new Map(),
    rows: Number(background.dataset.lines),
    letter: Math.max(size * 0.87, Math.min(size, 22)),
  };
}

/**
 * The line that a message follows. If the author has left out its route, it is straight.
 * @param {Picture} picture
 * @param {Actor} from
 * @param {Actor} to
 * @param {number} width that of the message
 * @returns {Line}
 */
export function lineBetween(picture, from, to, width) {
  const { lines, courses, cards } = picture;
  const between = `${from.written}, ${to.written}`;
  const known = courses.get(between);
  if (known) return known;

  const [there, back] = [lines.get(between), lines.get(`${to.written}, ${from.written}`)];
  const centres = [from, to].map(({ id }) => /** @type {Point} */ ([cards[id].x, cards[id].y]));
  let corners = there?.corners ?? back?.corners.toReversed() ?? centres;
  if (from === to) corners = cutCorners(routeSelfLoop(picture, cards[from.id], width));
  else if ((there ?? back)?.isExtra) {
    // If a message may be part of a broadcast, only the way back bends.
    const fansOut = from.role !== to.role && [from, to].some(({ id }) => picture.havePeers[id]);
    const ofPeers = corners.length > 2 ? "arc" : "peers";
    const kind = fansOut ? "reply" : from.role === to.role ? ofPeers : "singles";
    const shift = fansOut ? turnOf(corners) * REPLY_SHIFT : 0;
    const [atEnds, inMiddle] = shift ? [shift, shift] : BOWS[kind];
    if (!fansOut || back) {
      corners = bow(corners, atEnds * picture.letter, inMiddle * picture.letter);
    }
  }

  const line = { between, corners: followCurve(corners), isExtra: true, path: pathOf(corners) };
  courses.set(between, line);
  return line;
}

/**
 * A loop beside a card, for messages that an actor sends to itself: on the outer side if there is
 * room, even if it is only long enough for the message.
 * @type {(picture: Picture, card: Box, wide: number) => Point[]}
 */
function routeSelfLoop(picture, { x, y, width, height }, wide) {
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
