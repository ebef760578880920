/**
 * Marks the actors that break a claim. ../simulation/blame.js finds them.
 *
 * @import { AnnotatedMoment } from "../types.js"
 * @import { Blame } from "../simulation/blame.js"
 * @import { Figure } from "./figure.js"
 * @import { Frames } from "../../slide/draw/frames.js"
 * @import { Shown } from "../../slide/draw/layout.js"
 */
import { move, shape } from "../../slide/draw/shape.js";

/** The diameter of the sign, in font sizes. */
const SIGN = 1.3;

/**
 * Returns a function that gives each blamed actor a sign in `layer`, or empties it. It is at the
 * upper left, where neither a crown nor the cross of a crash is. A service has its button there,
 * and so gets the sign at its lower left corner. Actors that a judge compares get its verdict
 * instead, if the build has found room for that.
 * @type {(layer: Element, figures: Figure[], frames: Frames)
 *   => (blame: Blame | undefined, layout: Shown, moment: AnnotatedMoment) => void}
 */
export function signsOf(layer, figures, frames) {
  /** @type {{ blame?: Blame, layout?: Shown }} */
  let drawn = {};

  return (blame, layout, moment) => {
    if (drawn.blame === blame && drawn.layout === layout) return;
    drawn = { blame, layout };
    const who = blame?.who.filter(({ id }) => !figures[id].isOffstage) ?? [];
    const { verdict } = layout;
    const hasVerdict = verdict && blame?.differ && !moment.judgements[verdict.judge].holds &&
      who.every(({ id }) => figures[id].element.dataset.role === verdict.role);
    if (hasVerdict) return layer.replaceChildren(frames.copyPart(verdict.part));

    layer.replaceChildren(...who.map(({ id }) => {
      const sign = shape("g", { class: "sign" });
      sign.append(shape("circle", { r: (layout.letter * SIGN) / 2 }),
        shape("text", { dy: ".35em" }, blame?.differ ? "≠" : "!"));
      const { shape: { x, y, width }, area } = layout.actors[id];
      if (figures[id].element.matches(".service")) {
        move(sign, area.x - area.width / 2, area.y + area.height / 2);
      } else move(sign, x - 0.45 * width, y - 0.45 * width);
      return sign;
    }));
  };
}
