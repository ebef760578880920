/**
 * Draws a message as a pill with text.
 *
 * @import { Envelope, Scene } from "../types.js"
 * @import { Picture, Size } from "./connections.js"
 * @import { Seen } from "./visible_messages.js"
 *
 * @typedef {"moves" | "held" | "waits" | "lost" | "arrived"} State
 */
import { ABOUT, makeClickable } from "./clickable.js";
import { clickOf, doableTo } from "../simulation/offers.js";
import { shape } from "./shape.js";
import { carriedBy, textOf } from "../simulation/story.js";

/** The minimum number of characters in a text that is broken into two lines. */
const WRAP_CHARS_MIN = 12;

/** The width and the height of a message without a text, in letters. */
const ENVELOPE = [1.3, 0.9];

/** Chinese and Japanese letters. They are twice as wide, and a line may end before each. */
const SQUARE = /[\u3041-\u9fff]/g;

/**
 * Splits a text into lines, which are written in the same direction. If it may have two, it breaks
 * after a colon, or else near its middle.
 * @type {(text: string, count: number) => string[]}
 */
function wrapMessageText(text, count) {
  /** @param {string} part */
  const length = (part) => [...part.replace(SQUARE, "##")].length;
  const breaks = [...text.matchAll(/ |(?!^)[\u3041-\u9fff]/g)].map(({ index }) => index)
    // A number alone on its line would lose its meaning.
    .filter((at) => length(text.slice(at).trimStart()) > 2);
  const afterColons = breaks.filter((at) => text[at - 1] === ":");
  if (count < 2 || length(text) < WRAP_CHARS_MIN || !breaks.length) return [text];

  /** @param {number} at */
  const longest = (at) => Math.max(length(text.slice(0, at)), length(text.slice(at).trimStart()));
  const at = (afterColons.length ? afterColons : breaks)
    .reduce((best, other) => (longest(other) < longest(best) ? other : best));
  // The second line may begin with a foreign word, or end in punctuation.
  const mark = /^\P{L}*[\u0590-\u08ff]/u.test(text) ? "\u200f" : "";
  // A space without width keeps the words apart for whatever reads the text, and moves nothing.
  return [`${text.slice(0, at)}\u200b`, mark + text.slice(at).trimStart() + mark];
}

export class Pill {
  group;
  /** Its whole text. */
  says;
  /** Its size with this text. @type {Size} */
  size = [0, 0];
  #scene;
  #called;
  #panel = shape("rect", {});
  /** What makes a copy without a text look like an envelope. */
  #flap = shape("path", { class: "flap", fill: "none" });
  #text = shape("text", {});
  /** @type {string[]} */
  #lines = [];
  /** What it was last written and sized for. @type {any[]} */
  #drawn = [];
  #isShort = false;
  /** Whether it is a copy without a text. @type {boolean | undefined} */
  #isDot;

  /**
   * @param {Scene} scene
   * @param {Envelope} envelope
   * @param {Record<string, string>} style the attributes that give it its colours
   */
  constructor(scene, envelope, style) {
    const { from, to, name, nth } = envelope;
    this.#scene = scene;
    this.says = textOf(scene, envelope);
    this.#called = `${this.says} from ${from.name} to ${to.name}`;
    this.group = shape("g", {
      ...style,
      "data-message": scene.program.messages[name],
      "data-from": from.written,
      "data-to": to.written,
      "data-nth": nth,
    });

    this.group.append(this.#panel, this.#flap, this.#text);
    const ids = [from.id, to.id, nth];
    const carries = () => carriedBy(scene, envelope);
    ABOUT.set(this.group, { called: this.#called, ids, can: () => this.#can(), carries });
  }

  /** What can be done to it. */
  #can() {
    return doableTo(this.#scene, this.#drawn[0] === "held");
  }

  /** @param {string[]} lines */
  #spell(lines) {
    const first = (1 - lines.length) / 2;
    this.#text.replaceChildren(...lines.map((line, nth) =>
      shape("tspan", { x: 0, y: `${(first + nth) * 1.2}em`, dy: ".35em" }, line)));
  }

  /**
   * Writes its text. Returns whether it has to be measured again, which happens after all pills
   * have been written.
   * @type {(seen: Seen, picture: Picture) => boolean}
   */
  write({ state, isRepeated: isDot = false }, picture) {
    const isSame = this.#drawn[0] === state && this.#isDot === isDot;
    if (isSame && this.#drawn[1] === picture) return false;
    this.#drawn = [state, picture];
    this.#isDot = isDot;
    this.group.dataset.state = state;
    this.group.classList.toggle("dot", isDot);
    const parts = [state === "lost" && "✕", !isDot && this.says].filter(Boolean);
    this.#lines = wrapMessageText(parts.join("\u00a0"), picture.rows);
    this.#spell(this.#lines);

    const can = /moves|held/.test(state) ? clickOf(this.#scene, this.#can()) : undefined;
    const called = state === "lost" ? `${this.#called}, lost` : this.#called;
    makeClickable(this.#scene, this.group, can, called);
    return true;
  }

  /** @param {number} letter the font size */
  measure(letter) {
    const [wide, high] = this.#lines[0] ? [1.5, 1.5] : ENVELOPE;
    // Measuring forces a new layout of the page, so a copy without a text does without it.
    const [width, height] = this.#isDot ? [wide * letter, high * letter]
      : [this.#text.getBBox().width + letter, this.#lines.length * letter * 1.2 + letter / 2];
    this.size = [Math.ceil(width), Math.ceil(height)];
  }

  /**
   * Gives it this size.
   * @param {Size} size
   * @param {number} scale that of its text
   * @param {boolean} isShort whether there is only room for the first letter
   */
  resize([width, height], scale, isShort) {
    const [state, picture, ...before] = this.#drawn;
    if (before[0] === width && before[1] === scale) return;
    this.#drawn = [state, picture, width, scale];
    if (isShort || this.#isShort) this.#spell(isShort ? [[...this.#lines[0]][0]] : this.#lines);
    this.#isShort = isShort;

    this.#text.setAttribute("transform", `scale(${scale})`);
    const row = height / (isShort ? 1 : this.#lines.length);
    const isEnvelope = this.#isDot && !this.#lines[0];
    const panel = { x: -width / 2, y: -height / 2, width, height, rx: row / (isEnvelope ? 6 : 2) };
    const [right, up] = [0.42 * width, -0.36 * height];
    const flap = `M${-right} ${up}L0 ${height / 8}L${right} ${up}`;
    this.#flap.setAttribute("d", isEnvelope ? flap : "");
    for (const [name, value] of Object.entries(panel)) this.#panel.setAttribute(name, `${value}`);
  }
}
