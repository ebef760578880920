/**
 * Draws the line of a message: solid as far as it has come, and dashed from there to an arrowhead
 * at its receiver.
 *
 * @import { Line } from "./connections.js"
 */
import { along } from "./message_placement.js";
import { shape } from "./shape.js";

export class Trail {
  group;
  #ahead = shape("path", { class: "ahead" });
  #behind = shape("path", { class: "behind", pathLength: 100 });
  #head = shape("path", { class: "head", d: "M3 0-15 9.5v-19z" });
  /** What it was last drawn from. @type {{ line?: Line, percent?: number }} */
  #drawn = {};

  /** @param {Record<string, string>} style the attributes that give it its colours */
  constructor(style) {
    this.group = shape("g", { ...style, class: `${style.class} trail` });
    this.group.append(this.#ahead, this.#behind, this.#head);
  }

  /**
   * @param {Line} line
   * @param {number} part how far the message has come, from 0 to 1
   * @param {number} letter the font size of messages
   */
  draw(line, part, letter) {
    if (this.#drawn.line !== line) {
      for (const path of [this.#ahead, this.#behind]) path.setAttribute("d", line.path);
      this.group.dataset.between = line.between;

      const [[fromX, fromY], [x, y]] = [0.94, 1].map((it) => along(line.corners, it));
      const angle = Math.round((Math.atan2(y - fromY, x - fromX) * 180) / Math.PI);
      const place = `translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(${angle})`;
      this.#head.setAttribute("transform", `${place} scale(${(letter / 24).toFixed(2)})`);
    }

    // Each change repaints the whole line. The message hides the end, so small steps can be saved.
    const percent = 2 * Math.round(50 * part);
    if (this.#drawn.percent !== percent) {
      this.#behind.setAttribute("stroke-dasharray", `${percent} 200`);
    }
    this.#drawn = { line, percent };
  }
}
