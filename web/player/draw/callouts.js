/**
 * Draws callouts: a few words that point at actors, or at one of their values. They come last, and
 * take the room that everything else has left. crates/generator/src/draw/callout.rs draws those of
 * still pictures.
 *
 * @import { Callout, Scene } from "../types.js"
 * @import { Room } from "./callout_room.js"
 * @import { Context } from "./callout_targets.js"
 * @import { Box, Picture } from "./connections.js"
 * @import { Figure } from "./figure.js"
 */
import { findAll } from "../../make.js";
import { findPlace, pointerOf } from "./callout_placement.js";
import { EMPTY_CELLS, Ruler } from "./callout_room.js";
import { targetsOf } from "./callout_targets.js";
import { overlaps } from "./connections.js";
import { shape } from "./shape.js";

/** The font sizes of callouts, in letters, and their limits in units. */
const [SCALES, FONT_MIN, FONT_MAX] = [[1.12, 1, 0.9], 22, 30];
/** What it costs to take a second line, and to be smaller by a whole letter. */
const [WRAPS, SHRINKS] = [1.5, 8];
const LINE_HEIGHT = 1.15;
/** The most characters in a text that is never broken. */
const ONE_LINE_MAX = 12;
/** The classes of callouts that begin with a sign. @type {Record<string, string>} */
const TONES = { "✕": "callout bad", "✓": "callout good" };

/**
 * The ways to write a text: in one line, and in two of similar length if it has a space for that.
 * @type {(text: string) => string[][]}
 */
function formsOf(text) {
  const offCentre = (/** @type {number} */ at) => Math.abs(2 * at - text.length);
  const spaces = [...text.matchAll(/ /g)].map(({ index }) => index).filter((at) => at > 1);
  const [at] = spaces.sort((a, b) => offCentre(a) - offCentre(b));
  const isBroken = at && text.length > ONE_LINE_MAX;
  return isBroken ? [[text], [text.slice(0, at), text.slice(at + 1)]] : [[text]];
}

/** @type {(box: Box, attributes: Record<string, string | number>) => Element} */
const rectangle = ({ x, y, width, height }, attributes) =>
  shape("rect", { x: x - width / 2, y: y - height / 2, width, height, ...attributes });

/** @type {(plate: Box, target: Box, letter: number) => Element} */
function drawPointer(plate, target, letter) {
  const [[x, y], tip] = pointerOf(plate, target, letter);
  const length = Math.hypot(tip[0] - x, tip[1] - y) / letter;
  // A long pointer is slim, so that it does not become a shape of its own.
  const half = Math.max(0.2, Math.min(0.62, 1.2 / length)) / length;
  const [right, down] = [(y - tip[1]) * half, (tip[0] - x) * half];
  const d = `M${tip}L${[x + right, y + down]}L${[x - right, y - down]}z`;
  return shape("path", { class: "backing", d });
}

/**
 * Draws the plate with its text and its pointers, as large as there is room for. Returns its box.
 * @type {(group: Element, text: string, targets: Box[], room: Room, letter: number)
 *   => Box | undefined}
 */
function drawPlate(group, text, targets, room, letter) {
  // Each line is measured once, because that forces a new layout.
  group.setAttribute("font-size", `${letter}`);
  const forms = formsOf(text).map((lines) => lines.map((it) => shape("text", { dy: ".35em" }, it)));
  group.append(...forms.flat());
  const widths = forms.map((texts) => Math.max(...texts.map((it) => it.getBBox().width)) / letter);
  for (const it of forms.flat()) it.remove();

  let best;
  for (const scale of SCALES) {
    const size = Math.max(Math.min(FONT_MIN, letter), Math.min(FONT_MAX, scale * letter));
    for (const [nth, texts] of forms.entries()) {
      const [width, height] = [widths[nth] + 1, 0.45 + LINE_HEIGHT * texts.length];
      const extra = WRAPS * texts.length - SHRINKS * scale;
      /** @type {number} */
      const enough = (best?.cost ?? Infinity) - extra;
      const plate = { width: width * size, height: height * size };
      const place = findPlace(plate, targets, room, letter, enough);
      if (place) best = { box: place.box, texts, size, cost: place.cost + extra };
    }
  }
  if (!best) return undefined;

  const { box, texts, size } = best;
  texts.forEach((it, nth) => {
    it.setAttribute("x", `${box.x}`);
    it.setAttribute("y", `${box.y + (nth - (texts.length - 1) / 2) * LINE_HEIGHT * size}`);
  });
  const pointers = targets.map((it) => drawPointer(box, it, letter));
  group.setAttribute("font-size", `${size}`);
  group.append(...pointers, rectangle(box, { class: "backing", rx: 0.4 * size }), ...texts);
  return box;
}

/** @type {(layer: Element, callouts: Callout[], context: Context, pills: Box[]) => void} */
function drawCallouts(layer, callouts, context, pills) {
  const { scene, picture, ruler } = context;
  const room = ruler.roomIn(picture, pills);
  // All frames come first, so that no plate covers one.
  const found = callouts.map((it) => targetsOf(it, context, room.taken));
  room.taken.push(...found.flatMap(({ frames }) => frames));

  callouts.forEach(([ids, text], nth) => {
    const { targets, frames } = found[nth];
    const name = `${ids.map((id) => scene.actors[id].name).join(", ")}: ${text}`;
    const kind = TONES[text[0]] ?? "callout";
    const group = shape("g", { class: kind, role: "img", "aria-label": name });
    group.append(...frames.map((it) => rectangle(it, { class: "frame", rx: picture.letter / 2 })));
    layer.append(group);
    const plate = drawPlate(group, text, targets, room, picture.letter);
    if (!plate) return group.remove();

    room.taken.push(plate, ...findAll("path", group).flatMap(ruler.pointsOn));
    // On empty cells, it would seem to be an entry that does not fit.
    for (const cell of ruler.seen(EMPTY_CELLS)) {
      if (overlaps(plate, ruler.boxOf(cell), 0)) cell.classList.add("under-callout");
    }
  });
}

/**
 * Returns a function that draws some callouts into `layer`. `pills` are the places of messages.
 * @type {(layer: SVGGraphicsElement, scene: Scene, figures: Figure[])
 *   => (callouts: Callout[] | undefined, picture: Picture, pills: Box[]) => void}
 */
export function calloutsOf(layer, scene, figures) {
  /** @type {any[]} */
  let drawn = [];

  return (callouts = [], picture, pills) => {
    const from = callouts.length ? [callouts, picture, JSON.stringify(pills)] : [];
    if (from.length === drawn.length && from.every((it, nth) => it === drawn[nth])) return;
    layer.classList.toggle("new", drawn[0] !== callouts);
    drawn = from;
    layer.replaceChildren();
    for (const cell of findAll(".under-callout")) cell.classList.remove("under-callout");

    // The note after a list would say the same, or take the place that is needed.
    const named = callouts.flatMap(([ids, , name]) => (name ? ids : []))
      .map((id) => scene.actors[id]).filter(({ role }) => role === scene.diagram?.role);
    findAll(".grid-row", picture.diagram ?? layer).forEach((row, nth) =>
      row.classList.toggle("called-out", named.some(({ number }) => number === nth + 1)));

    // The sentence is written after the picture has been drawn, and takes room, too.
    queueMicrotask(() => {
      // A link may have swapped the picture for that of another cast by then.
      const isShown = layer.isConnected && layer.getScreenCTM();
      if (drawn !== from || !callouts.length || !isShown) return;
      drawCallouts(layer, callouts, { scene, figures, picture, ruler: new Ruler(layer) }, pills);
    });
  };
}
