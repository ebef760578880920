/**
 * Paints the frames that the build has placed for the opening and for each sentence of the story.
 *
 * @import { Layer } from "../../shared/api.js"
 *
 * @typedef {{ from: { written: string }, to: { written: string }, nth: number }} Message
 * @typedef {Partial<Record<Layer, number>>} Frame the index of the part for each layer
 */
import { find, findAll } from "../../shared/make.js";
import { shape } from "./shape.js";

/** The layers below the actors, and those above. @type {Layer[][]} */
const LAYERS = [
  ["outlines", "wall", "messages"],
  ["outlineLabels", "blame", "replaced", "reason", "callouts", "notes"],
];

/**
 * The layers that stay while the story moves from one frame to the next: those that both have.
 * @type {(before: Frame, after: Frame) => Frame}
 */
export const commonLayers = (before, after) =>
  Object.fromEntries(LAYERS.flat()
    .filter((name) => name !== "messages" && before[name] === after[name])
    .map((name) => [name, after[name]]));

/**
 * Returns the message that an element of a frame shows, if it is among these.
 * @type {<T extends Message>(element: SVGElement, messages: T[]) => T | undefined}
 */
export const findMessageOf = ({ dataset }, messages) => messages.find(({ from, to, nth }) =>
  from.written === dataset.from && to.written === dataset.to && `${nth}` === dataset.nth);

export class Frames {
  /** The groups below the actors, and those above. */
  groups = LAYERS.map((names) => names.map(() => shape("g", { class: "layer" })));
  #parts;
  /** @type {Frame} */
  #painted = {};

  /** @param {SVGSVGElement} svg */
  constructor(svg) {
    this.#parts = find("foreignObject > template", svg).content.firstElementChild.children;
  }

  /** A copy of a part that the build has painted, or "" for none. @param {number} [index] */
  copyPart(index) {
    return this.#parts[index ?? -1]?.cloneNode(true) ?? "";
  }

  /**
   * Paints the layers that have changed, and calls `onMessages` if the messages have.
   * @type {(frame: Frame, onMessages: (elements: SVGElement[]) => void) => void}
   */
  paint(frame, onMessages) {
    LAYERS.forEach((names, level) => names.forEach((name, nth) => {
      if (frame[name] === this.#painted[name]) return;
      const group = this.groups[level][nth];
      group.replaceChildren(this.copyPart(frame[name]));

      if (name === "messages") onMessages(findAll("[data-nth]", group));
      else if (name !== "callouts" && name !== "notes") group.setAttribute("aria-hidden", "true");
    }));
    this.#painted = frame;
  }
}
