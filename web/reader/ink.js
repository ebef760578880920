/**
 * Turns the mouse, a finger or a stylus into a pointer or a pen.
 *
 * The two windows of a talk lay a slide out differently. So each mark is anchored to the nearest
 * actor, picture or word. Its coordinates are relative to the centre and the scale of that anchor.
 *
 * @typedef {[id?: number, anchor?: number, path?: string]} Mark A stroke of the pen, or with the
 *   id 0 the dot of the pointer. Without a path it removes that mark, and without an id all.
 */
import { boxOf, find, findAll } from "../shared/make.js";
import { root } from "../shared/root.js";
import { DO } from "./actions.js";
import { HEAR, tellTalk } from "./talk.js";

/** `pointer`, `pen`, or empty for an ordinary mouse. */
export let tool = "";
/** @type {Map<number, [shape: SVGElement, anchor: Element | Range]>} */
const marks = new Map();
/** The element with the marks, which exists once a tool has been used. @type {SVGElement} */
let layer;
let frameRequest = 0;

/** @param {string} name */
const makeSvg = (name) => document.createElementNS("http://www.w3.org/2000/svg", name);

/** Lists the anchors of the slide, in the same order in every window. */
function listAnchors() {
  // In a window of another shape, the actors of a picture stand elsewhere.
  const picture = find("[data-actor] .shape") ? "[data-actor] .shape" : "svg.stage";
  const anchors = findAll(`${picture}, .backdrop > *, main img, #explore`);
  for (const element of findAll("h1, h1 *, [role=status], [role=status] *")) {
    for (const node of element.childNodes) {
      for (const { 0: word, index } of node.data?.matchAll(/\S+/g) || []) {
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + word.length);
        anchors.push(range);
      }
    }
  }
  return anchors;
}

/** Returns the centre and the scale of an anchor. The scale is 0 if it is gone. @param {any} it */
function measure(it) {
  const { x, y, width, height } = boxOf(it);
  // A picture keeps its proportions, so it may be smaller or larger than its box.
  const fit = it.matches?.(".cropped > *") ? Math.max : Math.min;
  const scale = it.getScreenCTM?.()?.a
    || fit(width, (height * it.naturalWidth) / it.naturalHeight || width);
  return [x + width / 2, y + height / 2, scale];
}

/** Keeps the marks on their anchors, which move when the window or the text changes. */
function followAnchors() {
  cancelAnimationFrame(frameRequest);
  marks.forEach(([shape, anchor], id) => {
    const [x, y, scale] = measure(anchor);
    // The style is here, so that a deck with styles of its own needs no rules for it.
    shape.style.cssText = `transform:translate(${x}px,${y}px)scale(${scale});stroke-width:${
      innerHeight / (id ? 160 : 36) / scale}px;opacity:${id ? 1 : 0.7}`;
  });
  if (marks.size) frameRequest = requestAnimationFrame(followAnchors);
}

/** @param {Mark} mark */
export function drawMark([id, index = -1, path]) {
  const anchor = marks.get(id || -1)?.[1] || listAnchors()[index];
  marks.forEach(([shape], other) => {
    if ((id ?? other) === other && marks.delete(other)) shape.remove();
  });
  if (!path || !anchor) return;

  const shape = (layer || startLayer()).appendChild(makeSvg("path"));
  shape.setAttribute("d", path);
  marks.set(/** @type {number} */ (id), [shape, anchor]);
  followAnchors();
}

/** Draws a mark in all windows. @param {Mark} mark */
function shareMark(...mark) {
  drawMark(mark);
  tellTalk({ do: "ink", mark });
}

/** Creates the layer, and makes the dot and the strokes follow the mouse. */
function startLayer() {
  let [id, index, path] = [0, 0, ""];

  /** @param {PointerEvent} event */
  const move = ({ type, target, x, y, buttons, isPrimary }) => {
    if (!tool || !isPrimary) return;
    const anchors = listAnchors();
    // Only the pen makes the layer a target.
    const begins = type === "pointerdown" && layer.contains(/** @type {Node} */ (target));
    if (begins || buttons !== 1) id = 0;
    if (!id) {
      const distances = anchors.map((anchor) => {
        const { left, right, top, bottom, width } = boxOf(anchor);
        const gaps = [Math.max(left - x, x - right, 0), Math.max(top - y, y - bottom, 0)];
        return width ? Math.hypot(...gaps) : Infinity;
      });
      index = distances.lastIndexOf(Math.min(...distances));
    }

    if (!anchors[index]) return;
    const [left, top, scale] = measure(anchors[index]);
    const point = [(x - left) / scale, (y - top) / scale];
    if (begins) shareMark(0);
    path = id ? `${path}L${point}` : `M${point}h0`;
    if (begins) id = 1 + Math.random();
    shareMark(id, index, path);
  };

  addEventListener("pointerdown", move);
  addEventListener("pointermove", move);
  root.addEventListener("pointerleave", () => tool && shareMark(0));
  addEventListener("keydown", ({ key }) => key === "Escape" && tool && chooseTool(""));

  layer = find("main").appendChild(makeSvg("svg"));
  // It is below the controls, so that a finger can put the pen away.
  layer.style.cssText = "position:fixed;inset:0;z-index:1;width:100%;height:100%;cursor:crosshair;"
    + "fill:none;stroke:#e5202e;stroke-linecap:round;stroke-linejoin:round;pointer-events:none;"
    + "user-select:none";
  return layer;
}

/** Takes up a tool in this page. @param {string} name */
export function setTool(name) {
  if (name === tool) return;
  tool = name;
  drawMark([0]);
  (layer || startLayer()).style.pointerEvents = name === "pen" ? "auto" : "none";
  root.style.touchAction = name && "none";
}

/** Takes up a tool in all windows, or puts it away if it is in use. @param {string} name */
function chooseTool(name) {
  setTool(name === tool ? "" : name);
  tellTalk({ do: "tool", tool });
}

Object.assign(DO, {
  pointer: () => chooseTool("pointer"),
  pen: () => chooseTool("pen"),
  erase: () => shareMark(),
});
Object.assign(HEAR, { tool: setTool, mark: drawMark });
