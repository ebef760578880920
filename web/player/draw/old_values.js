/**
 * Shows the values that an event of the reader's own run has replaced: before their successors, or
 * else on the nearest edge of their card. The frames of the story have their own, from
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
import { overlaps, toCorner } from "../../slide/draw/layout.js";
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

/** The height of an old value on the edge of its card, in font sizes. */
const PLATE_HEIGHT_EM = 1.3;
/** The fewest letters of a value that can still be read if it is struck out. Digits cannot. */
const STRUCK_LETTERS_MIN = 4;

/**
 * Writes `1→` before a value, if that covers nothing.
 * @type {(layer: Element, old: string, value: Rect, isFree: (place: Rect) => boolean) => boolean}
 */
function writeBefore(layer, old, value, isFree) {
  const text = layer.appendChild(shape("text", { dy: ".35em" }, `${old}→`));
  const { width, height } = text.getBBox();
  const x = value.x - GAP - (value.width + width) / 2;
  move(text, x, value.y);
  if (!isFree({ x, y: value.y, width, height: height / 2 })) text.remove();
  return text.isConnected;
}

/**
 * Writes an old value right above or below the new one, if that covers nothing.
 * @type {(layer: Element, old: string, value: Rect, fontSize: number,
 *   isFree: (place: Rect) => boolean) => void}
 */
function writeAtEdge(layer, old, value, fontSize, isFree) {
  const isShort = old.replace(/\P{L}/gu, "").length < STRUCK_LETTERS_MIN;
  const group = layer.appendChild(shape("g", {}));
  const words = isShort ? fill(word("was"), { value: old }) : old;
  const text = group.appendChild(shape("text", { dy: ".35em" }, words));
  const width = text.getBBox().width + fontSize / 2;
  const size = { x: 0, y: 0, width, height: PLATE_HEIGHT_EM * fontSize };
  group.prepend(shape("rect", { class: "plate", rx: fontSize / 3, ...toCorner(size) }));
  const half = size.width / 2 - GAP;
  if (!isShort) group.append(shape("path", { class: "strike", d: `M${-half} 0H${half}` }));

  const x = value.x + Math.min(0, value.width - size.width) / 2;
  const offset = (value.height + size.height) / 2 + 2;
  const place = [-offset, offset].map((dy) => ({ ...size, x, y: value.y + dy })).find(isFree);
  if (place) move(group, place.x, place.y);
  else group.remove();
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
  function drawOldValues(event, moment, { actors, tagLetter }, labels) {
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

      const parts = findAll("text, .shape, .dots, [data-fill] > .chip", figure.element)
        .concat([...layer.children], findAll("main > figure :is(.headers, .roles, .tally) text"));
      const others = actors.map(({ area }) => area).filter((area) => area !== card);
      const taken = labels.concat(others, parts.map((part) => measure(part, layer)));
      const isFree = (/** @type {Rect} */ place) =>
        Math.abs(place.x - card.x) < (card.width - place.width) / 2 &&
        !taken.some((area) => area.width && overlaps(area, place, 1));

      const value = measure(find(".chip", label), layer);
      if (!writeBefore(layer, old, value, isFree)) {
        writeAtEdge(layer, old, value, tagLetter, isFree);
      }
    }
  }
}
