/**
 * Shows why an actor has refused a message: it marks the values, and the comparison is the second
 * line of a label, or else beside the actor. The frames of the story have their own.
 *
 * @import { Envelope, Happening, Value } from "../types.js"
 * @import { Figure } from "./figure.js"
 * @import { Shown } from "../../slide/draw/layout.js"
 *
 * @typedef {object} Reason
 * @property {Happening} event
 * @property {number[]} registers those of its actor that have decided
 * @property {string[]} [halves] the comparison, if it is drawn: `1 <` and `promised 2`
 */
import { findAll } from "../../shared/make.js";
import { abbreviate } from "../simulation/trace.js";
import { toCorner } from "../../slide/draw/layout.js";
import { shape } from "../../slide/draw/shape.js";

/**
 * Puts a comparison into the words of the picture, as
 * crates/core/scene/src/picture/frames/reason.rs does. Undefined unless it is between two numbers,
 * of which the actor's card shows at least one.
 * @param {{ left: Value, sign: string, right: Value }} compared
 * @param {string} [labels] those of both sides on the card, if it shows any: `|promised`
 * @param {string} [labelsBefore] the same for the comparison in the row before
 */
export function describeComparison({ left, sign, right }, labels, labelsBefore) {
  if (!labels || typeof left !== "number" || typeof right !== "number") return undefined;
  // After `a > b or a = b`, it says more that a is less than that they differ.
  const isVague = /[≤≥]/.test(sign) || (sign === "≠" && labelsBefore === labels);
  const [one, other] = labels.split("|").map((label, side) =>
    `${label} ${abbreviate([left, right][side])}`.trim());
  return [`${one} ${isVague ? "<=>"[Math.sign(left - right) + 1] : sign}`, other];
}

/**
 * The second line of a message's label, if a reason is about it.
 * @type {(reason: Reason | undefined, envelope: Envelope) => string}
 */
export function reasonIn(reason, envelope) {
  if (!reason?.halves || envelope !== (reason.event.sent[0] ?? reason.event.envelope)) return "";
  return reason.halves.join(" ");
}

/**
 * Returns a function that draws a reason in `layer`, or empties it.
 * @type {(layer: Element, figures: Figure[])
 *   => (reason: Reason | undefined, layout: Shown, isInLabel: boolean) => void}
 */
export function reasonOf(layer, figures) {
  /** @type {{ reason?: Reason, layout?: Shown, isInLabel?: boolean }} */
  let drawn = {};

  return (reason, layout, isInLabel) => {
    if (drawn.reason === reason && drawn.layout === layout && drawn.isInLabel === isInLabel) return;
    drawn = { reason, layout, isInLabel };
    layer.replaceChildren();
    for (const value of findAll(".value.decisive")) value.classList.remove("decisive");
    if (!reason?.halves) return;
    const { event: { me }, halves } = reason;
    const figure = figures[me.id];
    for (const register of reason.registers) figure.labels.get(register)?.classList.add("decisive");
    if (isInLabel) return;

    const slot = layout.actors[me.id].reason;
    const { x, y } = slot ?? layout.note;
    const words = halves.join(" ");
    const text = shape("text", { x, y, dy: ".35em" }, slot ? words : `${me.name}: ${words}`);
    layer.setAttribute("font-size", `${layout.tagLetter}`);
    layer.append(text);
    if (!slot) return;

    // A long name gets smaller letters, because a broken comparison is hard to read.
    const length = /** @type {SVGTextElement} */ (text).getComputedTextLength();
    layer.setAttribute("font-size", `${layout.tagLetter * Math.min(1, slot.width / length)}`);
    const area = { ...slot, width: Math.min(slot.width, length + layout.tagLetter / 2) };
    layer.prepend(shape("rect", { class: "plate", rx: layout.tagLetter / 3, ...toCorner(area) }));
  };
}
