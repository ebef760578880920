/**
 * Moves the messages of a shot along their wires. The build has painted them, and has chosen their
 * labels; see crates/core/draw/src/stage/tokens.rs.
 *
 * @import { Frames } from "../slide/draw/frames.js"
 * @import { DecodedFilm, Message } from "./film.js"
 *
 * @typedef {object} Mover a message in the picture
 * @property {Message} message
 * @property {SVGElement} token
 * @property {SVGElement | ""} arrow
 * @property {boolean} isEnvelope whether it waits on its receiver
 * @property {(flights: Record<number, number[]>, now: number) => void} moveTo
 */
import { markClickable } from "../slide/draw/figure_parts.js";
import { Wire } from "../slide/draw/layout.js";
import { gone, still } from "../slide/draw/motion.js";
import { shape } from "../slide/draw/shape.js";

/** @type {(element: SVGElement, message: Message, state?: string) => void} */
export function describeMessage(element, { name, from, to, nth, spoken }, state) {
  Object.assign(element.dataset, { message: name, from: from.written, to: to.written, nth, state });
  markClickable(element, undefined, state === "lost" ? `${spoken}, lost` : spoken);
}

/**
 * Puts together the parts of the sighting with this index.
 * @type {(film: DecodedFilm, sighting: number, layout: string, frames: Frames) => Mover}
 */
export function makeMover(film, sighting, layout, frames) {
  const { message: index, state, tokens } = film.sightings[sighting];
  const message = film.messages[index];
  const look = tokens[layout];
  const wire = new Wire(film.layouts[layout].wires[look.wire]);
  const [labelPart, ...labelRange] = look.label ?? [];
  const [mark, label, arrow] = [look.mark, labelPart, look.arrow].map((it) => frames.copyPart(it));

  const token = shape("g", message.style);
  token.classList.toggle("without-arrow", !arrow);
  token.append(mark, label);
  describeMessage(token, message, state);

  /** @type {Mover["moveTo"]} */
  const moveTo = (flights, now) => {
    const [left, arrives] = flights[index];
    const percent = 100 * (still.matches ? 0.5 : gone({ left, arrives }, now, film.travelMs));
    /** @type {(part: Element, range: number[], turns?: boolean) => void} */
    const place = (part, [least, most], turns) => {
      const { x, y, angle } = wire.at(Math.max(least, Math.min(percent, most)) / 100);
      part.setAttribute("transform", `translate(${x} ${y}) rotate(${turns ? angle : 0})`);
    };

    place(mark, look.range, state !== "lost");
    if (label) place(label, labelRange);
  };
  return { message, token, arrow, isEnvelope: !wire.length, moveTo };
}
