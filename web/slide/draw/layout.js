/**
 * Looks up the layout that the picture has at the moment. All places come from the build:
 * see crates/core/draw/src/stage/for_player.rs.
 *
 * @import { PlayerLayout, PictureData, Point, Rect } from "../../shared/api.js"
 *
 * @typedef {{ id: number, written: string }} Actor
 * @typedef {PlayerLayout & { wires: Wires, diagram?: SVGGElement }} Shown
 */
import { findAll } from "../../shared/make.js";

/** The length of the straight pieces that stand for a wire. */
const PIECE_LENGTH = 10;
/** The room that a typical label needs beside another, in letters. */
const LANE_SIZE = { width: 6, height: 2 };

/** @param {Element} element */
const isDrawn = (element) => getComputedStyle(element).display !== "none";

/** @type {(a: Rect, b: Rect, gap: number) => boolean} */
export const overlaps = (a, b, gap) =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 + gap &&
  Math.abs(a.y - b.y) < (a.height + b.height) / 2 + gap;

/** The attributes of a `rect`. @param {Rect} area */
export const toCorner = ({ x, y, width, height }) =>
  ({ x: x - width / 2, y: y - height / 2, width, height });

/** The way from one actor to another. */
export class Wire {
  /** The path in the picture, unless its author has left it out. @type {Element | undefined} */
  path;
  /**
   * The slot for a label, in parts of this direction.
   * @type {PlayerLayout["labels"][0] | undefined}
   */
  label;
  length = 0;
  /** @type {Wire | undefined} */
  #beside;
  /** @type {Map<string, Wire>} */
  #turned = new Map();

  /** @param {Point[]} points */
  constructor(points) {
    this.points = points;
    points.reduce((from, to) => {
      this.length += Math.hypot(to.x - from.x, to.y - from.y);
      return to;
    });
  }

  /**
   * The point after a part of it, from 0 to 1, with its direction in degrees.
   * @param {number} part
   */
  at(part) {
    const place = Math.max(0, Math.min(1, part)) * (this.points.length - 1);
    const index = Math.min(Math.floor(place), this.points.length - 2);
    const [from, to] = [this.points[index], this.points[index + 1]];
    const [right, down] = [to.x - from.x, to.y - from.y];
    const angle = Math.round((Math.atan2(down, right) * 180) / Math.PI);
    return { x: from.x + right * (place - index), y: from.y + down * (place - index), angle };
  }

  /** Whether it passes through an area. @param {Rect} area */
  crosses(area) {
    return this.points.some(({ x, y }) => overlaps({ x, y, width: 0, height: 0 }, area, 0));
  }

  /**
   * The same way, but to an end that has moved by a vector.
   * @type {(right: number, down: number) => Wire}
   */
  turned(right, down) {
    const key = `${right} ${down}`;
    const share = 1 / (this.points.length - 1);
    const wire = this.#turned.get(key) ?? Object.assign(new Wire(this.points.map(({ x, y }, nth) =>
      ({ x: x + right * nth * share, y: y + down * nth * share }))), { label: this.label });
    this.#turned.set(key, wire);
    return wire;
  }

  /** The same way, one label above it or to its right. @param {number} letter the font size */
  beside(letter) {
    if (this.#beside) return this.#beside;
    const radians = ((this.at(0.5).angle + 180) % 180) * (Math.PI / 180);
    const length = radians > Math.PI * 0.75 ? -letter : letter;
    const right = LANE_SIZE.width * length * Math.sin(radians);
    const up = LANE_SIZE.height * length * Math.cos(radians);
    const points = this.points.map(({ x, y }) => ({ x: x + right, y: y - up }));
    this.#beside = Object.assign(new Wire(points), { label: this.label });
    return this.#beside;
  }
}

/** The wires of one layout. */
export class Wires {
  #paths;
  #layout;
  /** @type {Map<string, Wire>} */
  #known = new Map();
  /** @type {Set<Element | undefined>} */
  #busy = new Set();

  /** @param {SVGPathElement[]} paths @param {PlayerLayout} layout */
  constructor(paths, layout) {
    this.#paths = paths;
    this.#layout = layout;
  }

  /** @type {(from: Actor, to: Actor) => Wire} */
  between(from, to) {
    const name = `${from.written}, ${to.written}`;
    const wire = this.#known.get(name) ?? this.#follow(from, to);
    this.#known.set(name, wire);
    return wire;
  }

  /** Shows these wires, and hides those that are no longer in use. @param {Wire[]} wires */
  show(wires) {
    const busy = new Set(wires.map(({ path }) => path));
    for (const path of this.#busy) if (!busy.has(path)) path?.classList.remove("busy");
    for (const path of busy) if (!this.#busy.has(path)) path?.classList.add("busy");
    this.#busy = busy;
  }

  /** @type {(from: Actor, to: Actor) => Wire} */
  #follow(from, to) {
    const names = this.#paths.map(({ dataset }) => dataset.between);
    const [there, back] = [[from, to], [to, from]]
      .map(([one, other]) => names.indexOf(`${one.written}, ${other.written}`));
    const index = Math.max(there, back);
    if (index < 0) return this.#improvise(from, to);

    const path = this.#paths[index];
    const count = Math.ceil(path.getTotalLength() / PIECE_LENGTH) || 1;
    const step = path.getTotalLength() / count;
    const points = Array.from({ length: count + 1 }, (_, it) => path.getPointAtLength(it * step));
    const label = this.#layout.labels[index];
    const reversed = label && { ...label, start: 100 - label.end, end: 100 - label.start };
    return Object.assign(new Wire(there < 0 ? points.reverse() : points), {
      path,
      label: there < 0 ? reversed : label,
    });
  }

  /**
   * Without a path, a message goes straight, or around a corner if its sender is its receiver.
   * @type {(from: Actor, to: Actor) => Wire}
   */
  #improvise(from, to) {
    const [start, end] = [from, to].map(({ id }) => this.#layout.actors[id].area);
    const { x, y, width, height } = start;
    if (from === to) {
      const { letter } = this.#layout;
      const [left, top] = [x - width / 2, y - height / 2];
      const corners = [[0.6, -0.3], [-0.3, -0.9], [-0.9, -0.3], [-0.3, 0.6]];
      return new Wire(corners.map(([dx, dy]) => ({ x: left + dx * letter, y: top + dy * letter })));
    }
    const straight = new Wire([start, end]);
    const margin = Math.min(0.4, (0.6 * width) / straight.length);
    return new Wire([straight.at(margin), straight.at(1 - margin)]);
  }
}

/**
 * A picture has one group of paths for each layout, and the style sheet shows one of them.
 * @type {(svg: SVGSVGElement, data: PictureData) => Shown}
 */
export function findLayout(svg, { layouts }) {
  const groups = findAll("[data-lines]", svg);
  const group = groups.find(isDrawn) ?? groups[0];
  const [, layout] = /** @type {[string, PlayerLayout]} */ (
    Object.entries(layouts).find(([name]) => group.classList.contains(name)));
  return {
    ...layout,
    wires: new Wires(findAll("path", group), layout),
    diagram: findAll("[data-diagram]", svg).find(({ parentNode }) => isDrawn(parentNode)),
  };
}
