/**
 * Shows the values that an event of the reader's own run has replaced: before their successors, or
 * else beside their card. The frames of the story have their own, from
 * crates/core/draw/src/frame/replaced.rs.
 *
 * @import { Rect } from "../../shared/api.js"
 * @import { AnnotatedMoment, Happening } from "../types.js"
 * @import { Figure } from "./figure.js"
 * @import { Shown } from "../../slide/draw/layout.js"
 */
import { find, findAll } from "../../shared/make.js";
import { fill, word } from "../../shared/words.js";
import { withDashes } from "../simulation/evaluate.js";
import { overlaps } from "../../slide/draw/layout.js";
import { move, shape } from "../../slide/draw/shape.js";

/** The gap between an old value and what it stands beside. */
const GAP = 4;

/** The area of an element in the units of a layer. @type {(of: Element, layer: any) => Rect} */
function measure(element, layer) {
  const { x, y, width, height } = element.getBoundingClientRect();
  const matrix = layer.getScreenCTM().inverse();
  const centre = new DOMPoint(x + width / 2, y + height / 2).matrixTransform(matrix);
  return { x: centre.x, y: centre.y, width: width * matrix.a, height: height * matrix.a };
}

/**
 * Writes a text to the left of an area (-1) or to its right (1), if that covers nothing.
 * @type {(layer: Element, words: string, area: Rect, side: number,
 *   isFree: (place: Rect) => boolean) => boolean}
 */
function writeBeside(layer, words, area, side, isFree) {
  const text = layer.appendChild(shape("text", { dy: ".35em" }, words));
  const { width, height } = text.getBBox();
  const x = area.x + side * (GAP + (area.width + width) / 2);
  move(text, x, area.y);
  if (!isFree({ x, y: area.y, width, height: height / 2 })) text.remove();
  return text.isConnected;
}

/**
 * Returns a function that draws the old values of an event in `layer`, or empties it. They keep
 * away from the `labels` of messages.
 * @type {(layer: Element, figures: Figure[]) => (event: Happening | undefined,
 *   moment: AnnotatedMoment, layout: Shown, labels: Rect[]) => void}
 */
export function oldValuesOf(layer, figures) {
  /** @type {unknown[]} */
  let drawn = [];

  return (event, moment, layout, labels) => {
    const inputs = [event, event && moment.world.actors[event.me.id], layout];
    if (inputs.some((input, nth) => input !== drawn[nth])) {
      drawn = inputs;
      layer.replaceChildren();
      layer.setAttribute("font-size", `${layout.tagLetter}`);
      if (event) drawOldValues(event, moment, layout, labels);
    }
    for (const text of [...layer.children]) {
      if (labels.some((label) => overlaps(label, measure(text, layer), 0))) text.remove();
    }
  };

  /** @type {(event: Happening, moment: AnnotatedMoment, layout: Shown, labels: Rect[]) => void} */
  function drawOldValues(event, moment, { actors, bounds }, labels) {
    const { me, textsBefore, textsAfter, world: after } = event;
    const textsNow = moment.texts[me.id];
    const [figure, card] = [figures[me.id], actors[me.id].area];
    if (figure.isOffstage) return;

    for (const [register, label] of figure.labels) {
      const [old, next, now] =
        [textsBefore, textsAfter, textsNow].map((texts) => withDashes(texts[register]));
      // That the count of a set has grown by one goes without saying.
      const isSet = Array.isArray(after.actors[me.id].registers[register]);
      if (isSet || !find(".chip", label) || old === next || next !== now || old === "–") continue;

      const parts = findAll("text, .shape, [data-fill] > .chip", figure.element);
      const inCard = parts.map((part) => measure(part, layer));
      const value = measure(find(".chip", label), layer);
      const outside = labels.concat(actors.map(({ area }) => area));
      /** @type {(room: Rect, taken: Rect[]) => (place: Rect) => boolean} */
      const isFreeIn = (room, taken) => (place) =>
        Math.abs(place.x - room.x) < (room.width - place.width) / 2 &&
        !taken.some((area) => overlaps(area, place, 1));

      if (writeBeside(layer, `${old}→`, value, -1, isFreeIn(card, inCard))) continue;
      const row = { ...card, y: value.y };
      const words = fill(word("was"), { value: old });
      const texts = [...findAll("text", layer), ...findAll("main > figure .headers text")];
      outside.push(...texts.map((text) => measure(text, layer)));
      [1, -1].some((side) => writeBeside(layer, words, row, side, isFreeIn(bounds, outside)));
    }
  }
}
