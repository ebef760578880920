/**
 * Shows why an actor has refused a message: it marks the values, and the comparison is the second
 * line of a label, or else beside the actor. The frames of the story have their own.
 *
 * @import { Envelope, Happening } from "../types.js"
 * @import { Figure } from "./figure.js"
 * @import { Shown } from "./layout.js"
 *
 * @typedef {object} Reason
 * @property {Happening} event
 * @property {number[]} registers those of its actor that have decided
 * @property {string} left the first half of the comparison: `serial 1`
 * @property {string} right the rest of it: `< promised 2`
 */
import { findAll } from "../../make.js";
import { toCorner } from "./layout.js";
import { shape } from "./shape.js";

/**
 * The second line of a message's label, if a reason is about it. A value from the first line needs
 * no name.
 * @type {(reason: Reason | undefined, envelope: Envelope, label: string) => string}
 */
export function reasonIn(reason, envelope, label) {
  if (!reason || envelope !== (reason.event.sent[0] ?? reason.event.envelope)) return "";
  const { left, right } = reason;
  const value = left.slice(left.lastIndexOf(" ") + 1);
  return `${label.split(/[ :,]/).includes(value) ? value : left} ${right}`;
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
    const figure = reason && figures[reason.event.me.id];
    if (!figure || figure.isOffstage) return;
    for (const register of reason.registers) figure.labels.get(register)?.classList.add("decisive");
    if (isInLabel) return;

    const { me } = reason.event;
    const slot = layout.actors[me.id].reason;
    const { x, y } = slot ?? layout.note;
    /** @type {(dy: string, words: string) => Element} */
    const line = (dy, words) => shape("text", { x, y, dy }, words);
    layer.setAttribute("font-size", `${layout.tagLetter}`);
    if (slot) {
      const plate = shape("rect", { class: "plate", rx: layout.tagLetter / 3, ...toCorner(slot) });
      layer.append(plate, line("-.25em", reason.left), line(".95em", reason.right));
    } else layer.append(line(".35em", `${me.name}: ${reason.left} ${reason.right}`));
  };
}
