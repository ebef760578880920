/**
 * Draws the route of a message among shapes: solid as far as it has come, and dotted from there to
 * an arrowhead at its receiver.
 *
 * @import { Message } from "./message_placement.js"
 */
import { cornersOf } from "./message_placement.js";
import { shape } from "./shape.js";

/** A point in the data of a path. */
const POINT = /-?[\d.]+ -?[\d.]+/g;

/**
 * Turns a path of crates/generator/src/draw/connection.rs around. Its commands read the same from
 * both ends, so only its points change places.
 * @param {string} path
 */
export function reversePath(path) {
  const points = [...path.match(POINT) ?? []];
  return path.replace(POINT, () => `${points.pop()}`);
}

export class Trail {
  group;
  #ahead = shape("path", { class: "ahead" });
  #behind = shape("path", { class: "behind", pathLength: 100 });
  #head = shape("path", { class: "head", d: "M2 0-11 6-8 0-11-6z" });
  /** What it was last drawn from. @type {Partial<Message> & { percent?: number }} */
  #drawn = {};

  /** @param {string} colour that of the sender */
  constructor(colour) {
    this.group = shape("g", { class: `${colour} trail` });
    this.group.append(this.#ahead, this.#behind, this.#head);
  }

  /**
   * @param {Message} message
   * @param {number} part how far it has come, from 0 to 1
   */
  draw(message, part) {
    const { line, isBack } = message;
    if (this.#drawn.line !== line) {
      const corners = cornersOf(message);
      const rounded = line.path && (isBack ? reversePath(line.path) : line.path);
      const d = rounded || `M${corners.join("L")}`;
      for (const path of [this.#ahead, this.#behind]) path.setAttribute("d", d);
      this.group.dataset.between = line.between;

      const [[fromX, fromY], [x, y]] = corners.slice(-2);
      const angle = Math.round((Math.atan2(y - fromY, x - fromX) * 180) / Math.PI);
      this.#head.setAttribute("transform", `translate(${x} ${y}) rotate(${angle})`);
    }

    // Each change repaints the whole line. The message hides the end, so small steps can be saved.
    const percent = 4 * Math.round(25 * part);
    if (this.#drawn.percent !== percent) {
      this.#behind.setAttribute("stroke-dasharray", `${percent} 200`);
    }
    this.#drawn = { line, percent };
  }
}
