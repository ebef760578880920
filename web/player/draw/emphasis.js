/**
 * Shows what a sentence has done: it lifts the rows that it is about, lets the others recede, and
 * keeps the values that it has replaced. crates/generator/src/draw/emphasis.rs draws the same.
 *
 * @import { Actor, Beat, Happening, Scene } from "../types.js"
 * @import { Box, Picture } from "./connections.js"
 * @import { Figure } from "./figure.js"
 */
import { find, findAll } from "../../make.js";
import { overlaps } from "./connections.js";
import { pictured, withDashes } from "../simulation/evaluate.js";
import { shape } from "./shape.js";

/** The most rows that are lifted although the sentence does not name them. */
const CHANGED_ROWS_MAX = 3;
/** The distance that a replaced value keeps from the edge of its row. */
const MARGIN = 2;
/** How much larger a number is that has just changed, as in `emphasis.css`. */
const FRESH_SCALE = 1.3;
/** The texts that stand for no value, which are not worth striking out. A 0 would look like θ. */
const EMPTY = /^(nothing|nobody|empty|0|[–, ]*|-)$/;

/** @param {Figure} figure */
const roleOf = ({ element }) => element.dataset.role;

/**
 * Lifts the actor whose rule is shown, or else those that a beat is about, or else those that it
 * has changed. If there are any, all that take no part recede, apart from `others`.
 * @type {(svg: SVGSVGElement, figures: Figure[], beat: Beat | undefined, arrivals: Happening[],
 *   ruled: Actor | undefined, others: number[]) => void}
 */
export function emphasize(svg, figures, beat, arrivals, ruled, others) {
  const ids = [...figures.keys()].filter((id) => !figures[id].element.matches(".offstage"));
  const changed = beat ? ids.filter((id) => find(".fresh", figures[id].element)) : [];
  const named = ids.filter((id) => beat?.[1].includes(id));
  const meant = named.length || changed.length > CHANGED_ROWS_MAX ? named : changed;
  const subjects = beat && ruled && ids.includes(ruled.id) ? [ruled.id] : meant;
  const ends = arrivals.flatMap(({ envelope }) => [envelope?.from.id, envelope?.to.id]);
  const involved = [...subjects, ...meant, ...changed, ...ends, ...others];

  for (const id of ids) {
    const { classList } = figures[id].element;
    classList.toggle("look", named.includes(id));
    classList.toggle("recedes", subjects.length > 0 && !involved.includes(id));
  }
  // The panels are in the order of the cast, which may differ from that of the protocol.
  const rows = findAll("[data-actor]:not(.offstage)", svg)
    .map((element) => figures.findIndex((it) => it.element === element));
  /** If all rows of a lane were lifted, none would stand out. @param {number} id */
  const isLifted = (id) => {
    const lane = ids.filter((it) => roleOf(figures[it]) === roleOf(figures[id]));
    return subjects.includes(id) && (lane.length < 2 || lane.some((it) => !subjects.includes(it)));
  };
  for (const { children } of findAll(".lifts", svg)) {
    [...children].forEach((lift, nth) => {
      lift.classList.toggle("on", isLifted(rows[nth]));
      lift.dataset.id = rows[nth];
    });
    svg.classList.add("lifting");
  }
}

/**
 * Writes each value that has been replaced beside its successor, or else above it, if there is
 * room.
 * @param {Element} layer
 * @param {Scene} scene
 * @param {Figure[]} figures
 * @param {Happening | undefined} first the first event of the beat
 * @param {Picture} picture
 */
export function drawReplacedValues(layer, scene, figures, first, picture) {
  const replaced = scene.actors.flatMap((me) =>
    [...figures[me.id].labels].flatMap(([register, label], slot) => {
      if (!first || !label.matches(".fresh:not(.cells, .dots)")) return [];
      const { registers } = first.before.actors[me.id];
      const text = withDashes(pictured(scene, me, registers, register));
      const wasEmpty = registers[register] === null || EMPTY.test(text);
      if (wasEmpty || text === label.textContent?.trim()) return [];
      const value = picture.values[me.id][slot];
      const row = picture.lifts[me.id] ?? picture.cards[me.id];
      // Struck out, a single character would look like another one, so it leads to the new value.
      const element = text.length > 1 ? shape("text", { dy: ".35em" }, text)
        : shape("text", { dy: ".35em", class: "leads" }, `${text}→`);
      return [{ text: element, label, value, row }];
    }));
  layer.replaceChildren(...replaced.map(({ text }) => text));

  // Outlines need room around the shapes.
  const shapes = picture.shapes
    .map((it) => ({ ...it, width: it.width * (scene.outlines ? 1.7 : 1) }));
  // A value must not seem to be part of a label.
  const labels = picture.labels.map((it) => ({ ...it, width: it.width + 20 }));
  const height = picture.letter;
  // Nor to be part of the name that heads its list.
  const names = picture.names.map((name) => {
    const list = picture.lifts.find((it) => it && isInside(it, name) && name.height < height);
    return list ? { ...name, width: list.width } : name;
  });
  const taken = [...names, ...shapes, ...picture.tags, ...picture.values.flat(), ...labels];
  const widths = replaced.map(({ text }) => text.getBBox().width);
  // A value without a colour may be much narrower than its place.
  const sizes = replaced.map(({ label, value }) =>
    (label.matches("[data-fill], .blamed")
      ? value : { ...value, width: find("text", label).getBBox().width * FRESH_SCALE + 4 }));
  replaced.forEach(({ text, row, value }, nth) => {
    const [width, { x, y, ...size }] = [widths[nth], sizes[nth]];
    const place = [
      { x: x - (size.width + width) / 2 - (text.matches(".leads") ? 4 : 11), y, width, height },
      { x: x + (size.width + width) / 2 + 11, y, width, height },
      { x, y: y - (size.height + height) / 2 - 3, width, height },
    ].slice(0, text.matches(".leads") ? 1 : 3).find((box) =>
      isInside(row, box) && !taken.some((it) => it !== value && overlaps(it, box, -1)));
    if (!place) return text.remove();
    taken.push(place);
    text.setAttribute("transform", `translate(${place.x} ${place.y})`);
  });
}

/** @type {(row: Box, box: Box) => boolean} */
const isInside = (row, box) =>
  Math.abs(box.x - row.x) <= (row.width - box.width) / 2 - MARGIN &&
  Math.abs(box.y - row.y) <= (row.height - box.height) / 2 - MARGIN;
