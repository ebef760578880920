/**
 * Turns the SVG picture of a scene into a group of shapes, which stay sharp and can be edited. It
 * handles what Synod draws, which is far less than all of SVG.
 *
 * @import { Frame, Line, Point, Segment, Shape } from "./types.js"
 */
import { findAll } from "../shared/make.js";
import { colourOf, group, originOf, union } from "./measure.js";
import { mapPoints, parsePath } from "./path.js";
import { styleOf } from "./text.js";

/** The arrowhead `#tip`, from the end of a line that points to the right. */
const TIP = "M-11-5.5 2 0-11 5.5z";
/** How far the middle of a line in Arial is above its baseline, as a part of the font size. */
const MIDDLE = 0.36;

/** Where the coordinates of an element are on its sheet. @param {SVGGraphicsElement} element */
function placementOf(element) {
  const { a, b, c, d, e, f } = element.getScreenCTM() ?? new DOMMatrix();
  const origin = originOf(element);
  /** @type {(point: Point) => Point} */
  const place = ([x, y]) => [a * x + c * y + e - origin.x, b * x + d * y + f - origin.y];
  const scale = Math.hypot(a, b);
  /** @type {(box: { x: number, y: number, width: number, height: number }) => Frame} */
  const frame = ({ x, y, width, height }) => {
    const [middleX, middleY] = place([x + width / 2, y + height / 2]);
    const [wide, high] = [width * scale, height * Math.hypot(c, d)];
    return [middleX - wide / 2, middleY - high / 2, wide, high];
  };
  return { place, frame, scale, rotation: Math.atan2(b, a) * 180 / Math.PI };
}

/** @type {(style: CSSStyleDeclaration, scale: number, opacity: number) => Line | undefined} */
function strokeOf(style, scale, opacity) {
  const colour = colourOf(style.stroke, opacity * Number(style.strokeOpacity));
  const dashes = style.strokeDasharray.split(",").map(parseFloat).filter((it) => it >= 0);
  return colour && {
    colour,
    width: parseFloat(style.strokeWidth) * scale,
    dashes: (dashes.length % 2 ? [...dashes, ...dashes] : dashes).map((dash) => dash * scale),
    round: style.strokeLinecap === "round",
  };
}

/** The frame and the geometry of a path on the sheet. @param {Segment[]} path */
function outline(path) {
  /** @type {Frame[]} */
  const points = [];
  mapPoints(path, (point) => (points.push([...point, 0, 0]), point));
  const frame = union(points);
  return { frame, geometry: { path: mapPoints(path, ([x, y]) => [x - frame[0], y - frame[1]]) } };
}

/** The data of a path that draws the same as an element. @param {Element} element */
function pathDataOf(element) {
  const value = (/** @type {string} */ name) => element.getAttribute(name) ?? "0";
  if (element instanceof SVGLineElement) {
    // These may have units, such as `em`.
    const { x1, y1, x2, y2 } = element;
    return `M${[x1, y1, x2, y2].map((length) => length.baseVal.value)}`;
  }
  if (element.matches("path")) return value("d");
  return `M${value("points")}${element.matches("polygon") ? "z" : ""}`;
}

/** @type {(line: SVGGeometryElement, place: (point: Point) => Point) => Segment[]} */
function arrowheadOf(line, place) {
  const length = line.getTotalLength();
  const [before, end] = [length - 1, length].map((at) => line.getPointAtLength(Math.max(0, at)));
  const angle = Math.atan2(end.y - before.y, end.x - before.x);
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  return mapPoints(parsePath(TIP), ([x, y]) =>
    place([end.x + x * cos - y * sin, end.y + x * sin + y * cos]));
}

/** @type {(element: SVGGeometryElement, opacity: number) => Shape[]} */
function measureFigure(element, opacity) {
  const style = getComputedStyle(element);
  const { place, frame, scale, rotation } = placementOf(element);
  const box = element.getBBox();
  const hasArea = box.width && box.height && !element.matches("line");
  const fill = hasArea ? colourOf(style.fill, opacity * Number(style.fillOpacity)) : undefined;
  const line = strokeOf(style, scale, opacity);
  if (!fill && !line || !box.width && !box.height) return [];

  if (element.matches("rect, circle, ellipse")) {
    const rounded = scale * (parseFloat(style.getPropertyValue("rx")) || 0);
    const geometry = element.matches("rect") ? rounded ? { rounded } : undefined : "ellipse";
    return [{ name: "Shape", frame: frame(box), rotation, geometry, fill, line }];
  }
  const path = mapPoints(parsePath(pathDataOf(element)), place);
  const shape = { name: fill ? "Shape" : "Line", ...outline(path), fill, line };
  if (style.markerEnd === "none") return [shape];
  const head = { name: "Arrowhead", ...outline(arrowheadOf(element, place)), fill: line?.colour };
  return group("Arrow", [shape, head]);
}

/** One line of text. @type {(element: SVGTextContentElement, opacity: number) => Shape[]} */
function measureLabel(element, opacity) {
  if (!element.textContent?.trim() || !element.getNumberOfChars()) return [];
  const { frame, scale, rotation } = placementOf(element);
  const style = getComputedStyle(element);
  const size = parseFloat(style.fontSize);
  const runs = [...element.childNodes].map((node) => {
    const inner = node instanceof Element ? node : element;
    const { fill, fillOpacity, fontSize } = getComputedStyle(inner);
    const colour = colourOf(fill, opacity * Number(fillOpacity));
    const text = `${node.textContent}`.replace(/[ \n]+/g, " ");
    return { ...styleOf(inner, element), text, colour, size: parseFloat(fontSize) * scale };
  });
  runs[0].text = runs[0].text.trimStart();

  const { x, width } = element.getBBox();
  const y = element.getStartPositionOfChar(0).y - (MIDDLE + 0.5) * size;
  // An outline in the colour of the paper keeps lines away from letters, and so does this fill.
  const fill = style.paintOrder.startsWith("stroke") ? colourOf(style.stroke) : undefined;
  // In a picture, each text has the direction of its first letter.
  const rtl = /^\P{L}*[\u0590-\u08ff]/u.test(`${element.textContent}`);
  const text = { label: true, paragraphs: [{ runs, align: "center", rtl }] };
  const name = element.textContent.trim();
  return [{ name, frame: frame({ x, y, width, height: size }), rotation, fill, text }];
}

/** @type {(element: Element, inherited: number) => Shape[]} */
function measureElement(element, inherited) {
  const style = getComputedStyle(element);
  if (style.display === "none" || element.matches("defs, marker, title, style")) return [];
  const opacity = inherited * Number(style.opacity);
  if (element.matches("g, svg")) {
    const shapes = [...element.children].flatMap((child) => measureElement(child, opacity));
    const isWhole = element.matches(".figure, [data-message], :has(> .panel)");
    return isWhole ? group(`${element.textContent}`.trim().replace(/\s+/g, " "), shapes) : shapes;
  }
  if (style.visibility !== "visible") return [];
  if (element instanceof SVGTextContentElement) return measureLabel(element, opacity);
  return element instanceof SVGGeometryElement ? measureFigure(element, opacity) : [];
}

/** @type {(drawing: Element) => Shape[]} */
export function measureDrawing(drawing) {
  const description = `${drawing.getAttribute("aria-label")}`;
  // A sequence diagram consists of strips, and has them once more for another width.
  const parts = findAll("svg:not(svg *)", drawing).filter((svg) => svg.getClientRects().length);
  const shapes = group("Picture", parts.flatMap((svg) => measureElement(svg, 1)));
  return shapes.map((shape) => ({ ...shape, name: "Picture", description }));
}
