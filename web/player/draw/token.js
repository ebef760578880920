/**
 * Draws a message as a dot, and perhaps as a label on an arrow. It looks like those of
 * crates/core/draw/src/parts/messages.rs.
 *
 * @import { Point, Rect } from "../../shared/api.js"
 * @import { Envelope, Scene } from "../types.js"
 * @import { Shown, Wire } from "../../slide/draw/layout.js"
 * @import { Seen } from "./visible_messages.js"
 *
 * @typedef {object} Wrapping a way to write a label
 * @property {string[]} lines
 * @property {number} scale shrinks it to fit its slot
 * @property {number} width before scaling
 * @property {number} height before scaling
 */
import { textOf } from "../simulation/story.js";
import { offerMessage } from "./clickable.js";
import { toCorner } from "../../slide/draw/layout.js";
import { listWrappings } from "./line_breaks.js";
import { move, shape, update } from "../../slide/draw/shape.js";

/** The font size for which tokens and arrowheads are drawn. */
const BASE_FONT_SIZE = 22;
const BEAD = "M-5 0a5 5 0 1 0 0-.1z";
/** Without an arrow, a tail shows the direction. */
const COMET = `${BEAD}h-9`;
const CROSS = "M-6-6 6 6M6-6-6 6";
const ENVELOPE = "M-13-9h26v18h-26zm26 0L0 2-13-9";
const ARROWHEAD = "M0 0-17 9v-18z";
/** The circle that takes clicks, in units. A dot alone is too small to point at. */
const HIT_RADIUS = 18;

/** The height of a line in a label. An em is the font size. */
const LINE_HEIGHT_EM = 1.2;
/** The padding on each side of a label's text. */
const PADDING_X_EM = 0.5;
const PADDING_Y_EM = 0.2;
/** Half the height of a label of one line: the middle of that line, and the corners' radius. */
const HALF_PILL_EM = 0.8;
/** By how many units a label may be larger than its slot. */
const SLOT_TOLERANCE = 2;
/** The distance between the places that are tried for a label, in percent of its wire. */
const SLOT_STEP = 5;
/** Arrows that pass through a square of this size look like one line. */
const SAME_LINE_SIDE = 12;
/** The smallest size of a label that is still worth showing. */
const SCALE_MIN = 0.8;

/**
 * The widths of texts at a font size of 1. Measuring forces a new layout.
 * @type {Map<string, number>}
 */
const textWidths = new Map();
document.fonts.addEventListener("loadingdone", () => textWidths.clear());

/** One message on the stage: a mark that moves along a wire, its arrow and its label. */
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
  /**
   * The size of its label, with the wire and the reason for which that was rendered.
   * @type {{ wire?: Wire, reason?: string, size?: Rect }}
   */
  #labelCache = {};
  #state = "";
  #hasArrow = false;

  /**
   * @param {Scene} scene
   * @param {Envelope} envelope
   * @param {Record<string, string>} style the attributes that give it its colours
   */
  constructor(scene, envelope, style) {
    this.#scene = scene;
    this.#envelope = envelope;
    this.says = textOf(scene, envelope);

    this.group = shape("g", { ...style, class: `${style.class} token` });
    this.#mark.append(shape("circle", { class: "reach", r: HIT_RADIUS }), this.#body);
    this.group.append(this.#mark);

    for (const [name, value] of Object.entries(style)) this.#arrow.setAttribute(name, value);
    this.#arrow.classList.add("trail");
    this.#arrow.dataset.between = `${envelope.from.written}, ${envelope.to.written}`;
  }

  /** @type {(seen: Seen, wire: Wire, fontSize: number, hasArrow: boolean) => void} */
  draw({ state, part: progress }, wire, fontSize, hasArrow) {
    if (state !== this.#state) this.#changeState(state);

    const { x, y, angle } = wire.at(progress);
    const scale = fontSize / BASE_FONT_SIZE;
    const outline = hasArrow ? BEAD : COMET;
    move(this.#mark, x, y, scale);
    update(this.#body, "transform", `rotate(${state === "lost" ? 0 : angle})`);
    update(this.#body, "d", state === "lost" ? CROSS : outline);
    this.group.classList.toggle("without-arrow", !hasArrow);
    this.#hasArrow = hasArrow;
    if (!hasArrow) return this.#arrow.remove();

    if (this.#arrowWire !== wire) {
      this.#arrowWire = wire;
      drawArrow(this.#arrow, wire, scale);
    }
    // As the first child, the arrow lies behind all tokens.
    if (!this.#arrow.isConnected) this.group.parentNode?.prepend(this.#arrow);
  }

  /**
   * Draws it as an envelope that waits at a place.
   * @type {(place: Point, fontSize: number) => void}
   */
  drawEnvelope({ x, y }, fontSize) {
    if (this.#state !== "waits") this.#changeState("waits");
    move(this.#mark, x, y, fontSize / BASE_FONT_SIZE);
    update(this.#body, "transform", "rotate(0)");
    update(this.#body, "d", ENVELOPE);
    this.group.classList.add("without-arrow");
    this.#hasArrow = false;
    this.#arrow.remove();
  }

  remove() {
    this.group.remove();
    this.#arrow.remove();
  }

  /**
   * Returns where its label would be, if the slot on its wire is large enough.
   * @param {number} progress how far the message has come, from 0 to 1
   * @param {Wire} wire
   * @param {Shown} layout
   * @param {string} reason why it is refused, or ""
   * @param {Wire[]} arrows those in the picture, of which it should cover only its own
   * @returns {Rect | undefined}
   */
  findLabel(progress, wire, layout, reason, arrows) {
    if (!wire.label) return undefined;
    const { start, end, area: slot } = wire.label;

    if (this.#labelCache.wire !== wire || this.#labelCache.reason !== reason) {
      // A reason that does not fit is left out.
      const size = this.#renderLabel(slot, layout, reason) ?? this.#renderLabel(slot, layout, "");
      this.#labelCache = { wire, reason, size };
    }
    const { size } = this.#labelCache;
    if (!size) return undefined;

    // It follows a token that has no arrow, and rests on one that has.
    const percent = this.#hasArrow
      ? findClearPercent(wire, arrows, size) ?? (start + end) / 2
      : Math.max(start, Math.min(100 * progress, end));
    const { x, y } = wire.at(percent / 100);
    // In a slot beside its wire, a narrow label keeps to the edge that is next to the wire.
    const slack = (Math.sign(slot.x) * (slot.width - size.width)) / 2;
    return { ...size, x: x + slot.x - slack, y: y + slot.y };
  }

  /** Shows its label in an area, or hides it. @param {Rect} [area] */
  showLabel(area) {
    this.labelArea = area;
    if (!area) return this.#label.remove();

    move(this.#label, area.x, area.y);
    if (this.#label.isConnected) return;

    this.group.append(this.#label);
    // The token moves in front of all others, unless that would take the focus from it.
    if (document.activeElement !== this.group) this.group.parentNode?.append(this.group);
  }

  /** @param {Seen["state"]} state */
  #changeState(state) {
    this.#arrow.dataset.course = state;
    // The label of a lost message has another text.
    if (state === "lost") this.#labelCache = {};
    this.#state = state;
    offerMessage(this.#scene, this.group, this.#envelope, state);
  }

  /**
   * Renders its label to fit a slot. Returns its size, or undefined if it would be too small.
   * @type {(slot: Rect, layout: Shown, reason: string) => Rect | undefined}
   */
  #renderLabel(slot, { letter: fontSize, tagLetter: reasonFontSize }, reason) {
    const text = this.#state === "lost" ? `✕\u00a0${this.says}` : this.says;
    const { lines, scale, width, height } =
      chooseWrapping(this.group, slot, text, fontSize, reason, reasonFontSize);
    if (scale < SCALE_MIN) return undefined;

    // The label is centred on the origin.
    const size = { x: 0, y: 0, width: width * scale, height: height * scale };
    const style = { dy: ".35em", transform: `scale(${scale.toFixed(2)})` };
    const texts = lines.map((line, index) => {
      const y = (LINE_HEIGHT_EM * index + HALF_PILL_EM) * fontSize - height / 2;
      return shape("text", { ...style, y }, line);
    });
    const background = shape("rect", { ...toCorner(size), rx: HALF_PILL_EM * fontSize });
    this.#label.replaceChildren(background, ...texts);

    if (reason) {
      const y = height / 2 - PADDING_Y_EM * fontSize - (LINE_HEIGHT_EM / 2) * reasonFontSize;
      const reasonGroup = shape("g", { class: "why", "font-size": reasonFontSize });
      this.#label.appendChild(reasonGroup).append(shape("text", { ...style, y }, reason));
    }
    this.reason = reason;
    return size;
  }
}

/**
 * Returns the place nearest to the middle of its slot at which the label on a wire covers none of
 * the other arrows. One that runs through the same point is a part of the same line.
 * @type {(wire: Wire, arrows: Wire[], size?: Rect) => number | undefined}
 */
export function findClearPercent(wire, arrows, size) {
  if (!wire.label) return undefined;
  const { start, end, area: slot } = wire.label;
  /** @param {number} percent */
  const isClear = (percent) => {
    const { x, y } = wire.at(percent / 100);
    const area = { ...(size ?? slot), x: x + slot.x, y: y + slot.y };
    const spot = { x, y, width: SAME_LINE_SIDE, height: SAME_LINE_SIDE };
    return arrows.every((arrow) => arrow.crosses(spot) || !arrow.crosses(area));
  };
  for (let offset = 0; 2 * offset <= end - start; offset += SLOT_STEP) {
    const percent = [-offset, offset].map((it) => it + (start + end) / 2).find(isClear);
    if (percent) return percent;
  }
  return undefined;
}

/** @type {(arrow: Element, wire: Wire, scale: number) => void} */
function drawArrow(arrow, wire, scale) {
  const shaft = `M${wire.points.slice(0, -1).map((point) => `${point.x} ${point.y}`).join("L")}`;
  const tip = wire.at(1);
  const transform = `translate(${tip.x} ${tip.y}) rotate(${tip.angle}) scale(${scale})`;
  arrow.replaceChildren(
    shape("path", { class: "head", d: ARROWHEAD, transform }),
    shape("path", { class: "behind", d: shaft }),
  );
}

/**
 * Returns the wrapping of a text that has to shrink least to fit a slot. In a tie, one line wins.
 * @param {Element} group the token, in which texts are measured
 * @param {Rect} slot
 * @param {string} text
 * @param {number} fontSize
 * @param {string} reason another line below the text, or ""
 * @param {number} reasonFontSize
 * @returns {Wrapping}
 */
function chooseWrapping(group, slot, text, fontSize, reason, reasonFontSize) {
  const reasonWidth = measureLineEm(group, reason, fontSize) * reasonFontSize;
  const reasonHeight = reason ? LINE_HEIGHT_EM * reasonFontSize : 0;

  const wrappings = listWrappings(text).map((lines) => {
    const lineWidths = lines.map((line) => measureLineEm(group, line, fontSize) * fontSize);
    const width = Math.max(reasonWidth, ...lineWidths);
    const height = (LINE_HEIGHT_EM * lines.length + 2 * PADDING_Y_EM) * fontSize + reasonHeight;
    const scale =
      Math.min(1, (slot.width + SLOT_TOLERANCE) / width, (slot.height + SLOT_TOLERANCE) / height);
    return { lines, scale, width, height };
  });
  return wrappings.reduce((best, wrapping) => (wrapping.scale > best.scale ? wrapping : best));
}

/**
 * Returns the width of a line with its padding. `fontSize` is that of the group.
 * @type {(group: Element, line: string, fontSize: number) => number}
 */
function measureLineEm(group, line, fontSize) {
  if (!textWidths.has(line)) {
    const probe = /** @type {SVGTextElement} */ (group.appendChild(shape("text", {}, line)));
    textWidths.set(line, probe.getComputedTextLength() / fontSize);
    probe.remove();
  }
  return (textWidths.get(line) ?? 0) + 2 * PADDING_X_EM;
}
