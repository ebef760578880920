/**
 * Paints the frames that the build has placed for the opening and for each sentence of the story.
 *
 * @import { Layer } from "../../api.js"
 * @import { Envelope, Moment, Scene } from "../types.js"
 *
 * @typedef {Partial<Record<Layer, number>>} Frame the index of the part for each layer
 */
import { find, findAll } from "../../make.js";
import { offerMessage } from "./clickable.js";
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

export class Frames {
  /** The groups below the actors, and those above. */
  groups = LAYERS.map((names) => names.map(() => shape("g", { class: "layer" })));
  #scene;
  #parts;
  /** @type {Frame} */
  #painted = {};

  /** @param {Scene} scene @param {SVGSVGElement} svg */
  constructor(scene, svg) {
    this.#scene = scene;
    this.#parts = find("foreignObject > template", svg).content.firstElementChild.children;
  }

  /** @type {(frame: Frame, moment: Moment) => void} */
  paint(frame, { flying }) {
    LAYERS.forEach((names, level) => names.forEach((name, nth) => {
      if (frame[name] === this.#painted[name]) return;
      const group = this.groups[level][nth];
      group.replaceChildren(this.#parts[frame[name] ?? -1]?.cloneNode(true) ?? "");
      if (name === "messages") this.#offer(group, [...flying]);
      else if (name !== "callouts" && name !== "notes") group.setAttribute("aria-hidden", "true");
    }));
    this.#painted = frame;
  }

  /** Lets readers click the messages. @type {(group: Element, flying: Envelope[]) => void} */
  #offer(group, flying) {
    for (const element of findAll("[data-nth]", group)) {
      const { from, to, nth, state } = element.dataset;
      const envelope = flying.find((it) =>
        it.from.written === from && it.to.written === to && `${it.nth}` === nth);
      if (envelope) offerMessage(this.#scene, element, envelope, state);
    }
  }
}
