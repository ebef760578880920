/**
 * Reads the positions, colours and links of elements on a sheet.
 *
 * @import { Colour, Frame, Link, Shape } from "./types.js"
 */
import { findAll, make } from "../shared/make.js";

/** The corner of the sheet that an element is on. @param {Element} element */
export const originOf = (element) =>
  (element.closest(".sheet") ?? document.body).getBoundingClientRect();

/** The frame of an element, with its padding and border. @type {(element: Element) => Frame} */
export function frameOf(element) {
  const { x, y, width, height } = element.getBoundingClientRect();
  const origin = originOf(element);
  return [x - origin.x, y - origin.y, width, height];
}

/** How far a long text has shrunk. Older browsers do not tell. @param {Element} element */
export const zoomOf = (element) => element.currentCSSZoom ?? 1;

/**
 * A length from the style of an element, in the pixels of its sheet.
 * @type {(element: Element, property: string) => number}
 */
export const lengthOf = (element, property) =>
  (parseFloat(getComputedStyle(element).getPropertyValue(property)) || 0) * zoomOf(element);

/** Its padding and border at the left, top, right and bottom. @param {Element} element */
export function insetsOf(element) {
  return ["left", "top", "right", "bottom"].map((side) =>
    lengthOf(element, `padding-${side}`) + lengthOf(element, `border-${side}-width`));
}

/** Its frame without padding and border. @type {(element: Element) => Frame} */
export function contentFrameOf(element) {
  const [x, y, width, height] = frameOf(element);
  const [left, top, right, bottom] = insetsOf(element);
  return [x + left, y + top, width - left - right, height - top - bottom];
}

/** The smallest frame around these. @type {(frames: Frame[]) => Frame} */
export function union(frames) {
  const [left, top] = [0, 1].map((axis) => Math.min(...frames.map((frame) => frame[axis])));
  const [right, bottom] = [0, 1].map((axis) =>
    Math.max(...frames.map((frame) => frame[axis] + frame[axis + 2])));
  return [left, top, right - left, bottom - top];
}

/** Joins shapes, if there are several. @type {(name: string, shapes: Shape[]) => Shape[]} */
export const group = (name, shapes) =>
  shapes.length < 2 ? shapes : [{ name, shapes, frame: union(shapes.map(({ frame }) => frame)) }];

/** @type {Map<string, number[]>} */
const colours = new Map();

/** Converts any colour of CSS by painting it. @param {string} text */
function paint(text) {
  const context = make("canvas", {}).getContext("2d", { willReadFrequently: true });
  if (!context) return [0, 0, 0, 0];
  context.fillStyle = "#0000";
  context.fillStyle = text;
  context.fillRect(0, 0, 1, 1);
  return [...context.getImageData(0, 0, 1, 1).data];
}

/**
 * A colour, unless it is invisible.
 * @type {(text: string, opacity?: number) => Colour | undefined}
 */
export function colourOf(text, opacity = 1) {
  const known = colours.get(text) ?? paint(text);
  colours.set(text, known);
  const alpha = Math.round(known[3] * opacity);
  return alpha ? [...known.slice(0, 3), alpha] : undefined;
}

/** Where the link around an element leads. @type {(element: Element) => Link | undefined} */
export function linkOf(element) {
  const url = element.closest("a[href]")?.getAttribute("href");
  if (!url?.startsWith("#")) return url ? { url } : undefined;
  const sheet = document.getElementById(url.slice(1))?.querySelector(".sheet");
  return sheet ? { slide: findAll(".sheet").indexOf(sheet) } : undefined;
}
