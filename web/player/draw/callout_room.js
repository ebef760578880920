/**
 * Measures the room that a picture has left for callouts, once everything else is drawn.
 *
 * @import { Box, Picture } from "./connections.js"
 *
 * @typedef {object} Room
 * @property {Box} frame all the space that callouts may use
 * @property {Box} inner the part of it that is between the margins
 * @property {Box[]} taken what a callout must not cover, and its pointer should not cross
 * @property {Box[]} headings texts that it would seem to continue, so that it keeps further away
 * @property {Box[]} cells empty cells, in which it would look like an entry
 * @property {Box[]} avoided what it should not cover: points on faint lines
 * @property {Box[]} panels those on whose edges it should not lie
 */
import { findAll } from "../../make.js";

/** What a callout must not cover, apart from texts and messages. */
const SOLID = [
  ".shape, .dead .crashed, .value[data-fill] > .chip, .cells .filled, .dots, .bubble, .head",
  ".plate, .reason rect, .blame circle, .history :is(circle, rect, .cross)",
  ".entry:is(.final, .provisional) > rect, .column[data-fill], .was",
  ".outline, .chart-area, .ring-place, .ring-pin",
].join();
const LINES = ".trail .behind, :is(.to-come, .wall, .blame) path, .history .sent";
const FAINT_LINES = ".connection, .history .time, .set .edge, .of-diagram";
const LIFTS = ".lift.on:not(.outlined)";
export const EMPTY_CELLS = ".vacant > rect, .cells rect:not(.filled)";
/** What stands below the picture, apart from the sentence. */
const CONTROLS = ".guess, .buttons, .judged, .dare";
/** The distance between the points of a line that are kept free, in units. */
const SAMPLE_STEP = 12;
/** The length of the pieces of a curve that count as straight, in units. */
const PIECE_LENGTH = 45;
/** How far a callout may reach out of the picture, in letters: to the sides, and downwards. */
const [OVERHANG, DEPTH] = [1.6, 3];
/** The distance that it keeps from the sentence, in letters. */
const TEXT_GAP = 0.7;

/** @param {Element} element */
function isSeen(element) {
  const { width, height } = element.getBoundingClientRect();
  return width + height > 0 && getComputedStyle(element).visibility === "visible";
}

/** Points on straight lines through some corners. @param {{ x: number, y: number }[]} corners */
const pointsBetween = (corners) => corners.slice(1).flatMap((to, nth) => {
  const { x, y } = corners[nth];
  const count = Math.ceil(Math.hypot(to.x - x, to.y - y) / SAMPLE_STEP);
  return Array.from({ length: count }, (_, index) => index / count)
    .map((part) => ({ x: x + (to.x - x) * part, y: y + (to.y - y) * part, width: 4, height: 4 }));
});

/** Measures what can be seen in a picture, in the units of one of its layers. */
export class Ruler {
  #svg;
  #home;

  /** @param {SVGGraphicsElement} layer */
  constructor(layer) {
    this.#svg = /** @type {Element} */ (layer.ownerSVGElement);
    this.#home = /** @type {DOMMatrix} */ (layer.getScreenCTM()).inverse();
  }

  /** The elements of the picture that can be seen. @param {string} selector */
  seen(selector) {
    return findAll(selector, this.#svg).filter(isSeen);
  }

  /** @type {(element: Element | Range) => Box} */
  boxOf = (element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    const centre = new DOMPoint(x + width / 2, y + height / 2).matrixTransform(this.#home);
    // Part of the box of a text is empty space above and below its letters.
    const [scale, used] = [this.#home.a, element instanceof SVGTextElement ? 0.75 : 1];
    return { x: centre.x, y: centre.y, width: width * scale, height: height * scale * used };
  };

  /**
   * Points on a line, or on the edge of a rectangle. A browser is slow to find those of a curve, so
   * most lie between a few that it is asked for.
   * @type {(line: SVGGeometryElement) => Box[]}
   */
  pointsOn = (line) => {
    if (line.matches("rect")) {
      const { x, y, width, height } = this.boxOf(line);
      return pointsBetween([[-1, -1], [1, -1], [1, 1], [-1, 1], [-1, -1]]
        .map(([right, down]) => ({ x: x + (right * width) / 2, y: y + (down * height) / 2 })));
    }
    const matrix = this.#home.multiply(/** @type {DOMMatrix} */ (line.getScreenCTM()));
    const length = line.getTotalLength();
    const nPieces = Math.ceil(length / PIECE_LENGTH) || 1;
    return pointsBetween(Array.from({ length: nPieces + 1 }, (_, nth) =>
      line.getPointAtLength((length * nth) / nPieces).matrixTransform(matrix)));
  };

  /**
   * The room in a picture whose messages rest at `pills`.
   * @type {(picture: Picture, pills: Box[]) => Room}
   */
  roomIn(picture, pills) {
    const texts = this.seen("text").filter((it) => !it.closest("[data-message], .else"));
    const things = [...texts, ...this.seen(SOLID)].map(this.boxOf);
    // These make way for messages and lifted rows, but may not have faded yet.
    const isBusy = this.#svg.matches(".begun") || this.seen(".trail").length > 0;
    const routes = isBusy ? [] : this.seen(".route.idle");
    const panels = this.seen(this.seen(".lift.on, .set").length ? LIFTS : ".ground");
    return {
      frame: this.#spaceAround(picture),
      inner: picture.frame,
      taken: [...things, ...pills, ...this.seen(LINES).flatMap(this.pointsOn)],
      headings: this.seen(":is(.roles, .headers, .grid-head) text").map(this.boxOf),
      cells: this.seen(EMPTY_CELLS).map(this.boxOf),
      avoided: [...this.seen(FAINT_LINES), ...routes].flatMap(this.pointsOn),
      panels: panels.map(this.boxOf),
    };
  }

  /**
   * The picture, with a part of the margins, and with what the sentence leaves free below it.
   * @type {(picture: Picture) => Box}
   */
  #spaceAround({ frame, letter }) {
    const [under] = findAll(".under");
    // Otherwise it would hide the callout, or something else may be beside the picture.
    if (!under || !getComputedStyle(under).getPropertyValue("--is-clear")) return frame;

    const [status] = findAll("[role=status]", under);
    const sentence = document.createRange();
    sentence.selectNodeContents(status);
    const boxes = [sentence, ...findAll(CONTROLS, under).filter(isSeen)].map(this.boxOf);
    const tops = boxes.filter(({ height }) => height).map(({ y, height }) => y - height / 2);
    // The cause of a violation stands above the sentence, where it cannot be measured.
    const depth = status.dataset.cause ? 0 : DEPTH * letter;

    const [top, end] = [frame.y - frame.height / 2, frame.y + frame.height / 2];
    const free = Math.min(end + depth, ...tops.map((it) => it - TEXT_GAP * letter));
    const [bottom, width] = [Math.max(end, free), frame.width + 2 * OVERHANG * letter];
    return { x: frame.x, y: (top + bottom) / 2, width, height: bottom - top };
  }
}
