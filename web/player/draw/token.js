/**
 * Draws a message as a dart, and perhaps as a label on an arrow. It looks like those of
 * crates/generator/src/draw/parts/messages.rs.
 *
 * @import { Rect } from "../../api.js"
 * @import { Envelope, Scene } from "../types.js"
 * @import { Shown, Wire } from "./layout.js"
 * @import { Seen } from "./visible_messages.js"
 */
import { textOf } from "../simulation/story.js";
import { offerMessage } from "./clickable.js";
import { toCorner } from "./layout.js";
import { move, shape, update } from "./shape.js";

/** The font size for which darts and arrowheads are drawn. */
const TOKEN_FONT = 22;
const [DART, CROSS] = ["M9 0-8-8-5 0-8 8z", "M-6-6 6 6M6-6-6 6"];
/** On an arrow, a dart would look like a second head. */
const BEAD = "M-4 0a4 4 0 1 0 0-.1z";
/** The smallest size of a label that is still worth showing. */
const SCALE_MIN = 0.82;

/**
 * The widths of texts at a font size of 1. Measuring forces a new layout.
 * @type {Map<string, number>}
 */
const widths = new Map();
document.fonts.addEventListener("loadingdone", () => widths.clear());

/**
 * The ways to write a text: in one line, and in two that break after a colon or near its middle.
 */
function listForms(/** @type {string} */ text) {
  const rank = (/** @type {number} */ at) =>
    Math.abs(2 * at - text.length) - (text[at - 1] === ":" ? text.length : 0);
  const [at] = [...text.matchAll(/ (?=...)|(?!^)(?=[\u3041-\u9fff]..)/g)].map(({ index }) => index)
    .sort((a, b) => rank(a) - rank(b));
  // The second line may begin with a foreign word.
  const mark = /^\P{L}*[\u0590-\u08ff]/u.test(text) ? "\u200f" : "";
  return at ? [[text], [text.slice(0, at), mark + text.slice(at).trimStart()]] : [[text]];
}

export class Token {
  group;
  /** Its whole text. */
  says;
  /** Whether its label has made way for another. It would flicker if it came back. */
  hasYielded = false;
  /** Where its label is, while it has one. @type {Rect | undefined} */
  labelArea;
  /** Why it is refused, if that is the last line of its label. */
  reason = "";
  #scene;
  #envelope;
  #mark = shape("g", { class: "token-mark" });
  #body = shape("path", { class: "body" });
  #label = shape("g", { class: "pill" });
  #arrow = shape("g", {});
  /** The wire that its arrow lies on. @type {Wire | undefined} */
  #arrowWire;
  /** Its label's size, and what for. @type {{ wire?: Wire, reason?: string, size?: Rect }} */
  #written = {};
  #state = "";

  /**
   * @param {Scene} scene
   * @param {Envelope} envelope
   * @param {Record<string, string>} style the attributes that give it its colours
   */
  constructor(scene, envelope, style) {
    this.#scene = scene;
    this.#envelope = envelope;
    this.says = textOf(scene, envelope);
    this.group = shape("g", { ...style, class: `${style.class} token dart` });
    // A dart alone is too small to point at.
    this.#mark.append(shape("circle", { class: "reach", r: 18 }), this.#body);
    this.group.append(this.#mark);
    for (const [name, value] of Object.entries(style)) this.#arrow.setAttribute(name, value);
    this.#arrow.classList.add("trail");
    this.#arrow.dataset.between = `${envelope.from.written}, ${envelope.to.written}`;
  }

  /** @type {(seen: Seen, wire: Wire, letter: number, hasArrow: boolean) => void} */
  draw({ state, part }, wire, letter, hasArrow) {
    if (state !== this.#state) this.#changeState(state);
    const { x, y, angle } = wire.at(part);
    const scale = letter / TOKEN_FONT;
    move(this.#mark, x, y, scale);
    update(this.#body, "transform", `rotate(${state === "lost" ? 0 : angle})`);
    update(this.#body, "d", state === "lost" ? CROSS : hasArrow ? BEAD : DART);
    if (!hasArrow) return this.#arrow.remove();

    if (this.#arrowWire !== wire) {
      this.#arrowWire = wire;
      const d = `M${wire.points.slice(0, -1).map((it) => `${it.x} ${it.y}`).join("L")}`;
      const end = wire.at(1);
      const transform = `translate(${end.x} ${end.y}) rotate(${end.angle}) scale(${scale})`;
      this.#arrow.replaceChildren(shape("path", { class: "behind", d }),
        shape("path", { class: "head", d: "M0 0-15 8v-16z", transform }));
    }
    if (!this.#arrow.isConnected) this.group.parentNode?.prepend(this.#arrow);
  }

  remove() {
    this.group.remove();
    this.#arrow.remove();
  }

  /**
   * Where its label would be, if the slot on its wire is large enough.
   * On an arrow it rests in the middle, where it is easiest to read.
   * @type {(part: number, wire: Wire, layout: Shown, reason: string) => Rect | undefined}
   */
  findLabel(part, wire, layout, reason) {
    if (!wire.label) return undefined;
    const { start, end, area } = wire.label;
    if (this.#written.wire !== wire || this.#written.reason !== reason) {
      const size = this.#write(area, layout, reason) ?? this.#write(area, layout, "");
      this.#written = { wire, reason, size };
    }
    const { size } = this.#written;
    const wanted = this.#arrow.isConnected ? (start + end) / 2 : 100 * part;
    const { x, y } = wire.at(Math.max(start, Math.min(wanted, end)) / 100);
    return size && { ...size, x: x + area.x, y: y + area.y };
  }

  /** Shows its label there, or hides it. @param {Rect} [area] */
  showLabel(area) {
    this.labelArea = area;
    if (!area) return this.#label.remove();
    move(this.#label, area.x, area.y);
    if (this.#label.isConnected) return;
    this.group.append(this.#label);
    // No other token may cover it.
    if (document.activeElement !== this.group) this.group.parentNode?.append(this.group);
  }

  /** @param {Seen["state"]} state */
  #changeState(state) {
    this.#arrow.dataset.course = state;
    if (state === "lost") this.#written = {};
    this.#state = state;
    offerMessage(this.#scene, this.group, this.#envelope, state);
  }

  /**
   * Writes its label to fit a slot, and returns its size.
   * @type {(slot: Rect, layout: Shown, reason: string) => Rect | undefined}
   */
  #write(slot, { letter, tagLetter }, reason) {
    const text = this.#state === "lost" ? `✕\u00a0${this.says}` : this.says;
    const reasonWidth = (this.#measure(reason, letter) + 1) * tagLetter;
    const forms = listForms(text).map((lines) => {
      const lineWidths = lines.map((line) => (this.#measure(line, letter) + 1) * letter);
      const width = Math.max(reasonWidth, ...lineWidths);
      const height = (1.2 * lines.length + 0.4) * letter + (reason ? 1.2 * tagLetter : 0);
      const scale = Math.min(1, (slot.width + 2) / width, (slot.height + 2) / height);
      return { lines, scale, width, height };
    });
    const { lines, scale, width, height } =
      forms.reduce((best, form) => (form.scale > best.scale ? form : best));
    if (scale < SCALE_MIN) return undefined;

    const size = { x: 0, y: 0, width: width * scale, height: height * scale };
    const style = { dy: ".35em", transform: `scale(${scale.toFixed(2)})` };
    const texts = lines.map((line, nth) =>
      shape("text", { ...style, y: (1.2 * nth + 0.8) * letter - height / 2 }, line));
    this.#label.replaceChildren(shape("rect", { ...toCorner(size), rx: 0.8 * letter }), ...texts);
    if (reason) {
      const y = height / 2 - 0.2 * letter - 0.6 * tagLetter;
      this.#label.appendChild(shape("g", { class: "why", "font-size": tagLetter }))
        .append(shape("text", { ...style, y }, reason));
    }
    this.reason = reason;
    return size;
  }

  /** @type {(line: string, letter: number) => number} */
  #measure(line, letter) {
    if (!widths.has(line)) {
      const text = /** @type {SVGTextElement} */ (this.group.appendChild(shape("text", {}, line)));
      widths.set(line, text.getComputedTextLength() / letter);
      text.remove();
    }
    return widths.get(line) ?? 0;
  }
}
