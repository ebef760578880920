/**
 * Draws callouts: a few words that point at actors, or at one of their values. They come last, and
 * take the room that everything else has left. crates/generator/src/draw/callout.rs draws those of
 * still pictures.
 *
 * @import { Actor, Callout, Scene } from "../types.js"
 * @import { Room } from "./callout_placement.js"
 * @import { Box, Picture } from "./connections.js"
 * @import { Figure } from "./figure.js"
 *
 * @typedef {(element: Element | Range) => Box} Measure
 */
import { findAll } from "../../make.js";
import { findPlace, pointerOf } from "./callout_placement.js";
import { overlaps } from "./connections.js";
import { shape } from "./shape.js";

/** What a callout must not cover, apart from texts and messages. */
const SOLID = ".shape, .dead .crashed, .value[data-fill] > .chip, .cells .filled, .dots, .bubble, " +
  ".entry:is(.final, .provisional) > rect, .column[data-fill], .was, .plate, .reason rect, .head, " +
  ".history :is(circle, rect, .cross), .outline, .chart-area, .ring-place, .ring-pin, .blame circle";
/** The lines that it must not cover, and those that it should not. */
const LINES = ".trail :is(.behind, .ahead), .history .sent, .wall path, .blame path";
const FAINT_LINES = ".connection, .route.idle, .history .time, .ground, .lift.on, .set .edge";
/** The distance between the points of a line that are kept free, in units. */
const SAMPLE_STEP = 12;
/** The gap between a value and the frame around it, in units. */
const FRAME_GAP = 4;
/** The font sizes of callouts, in letters, and their limits in units. */
const [SCALES, FONT_MIN, FONT_MAX] = [[1.12, 1, 0.9], 22, 30];
/** The most room that each of several targets in one frame takes, in letters. */
const JOINED_MAX = 7;
/** The most characters in a text that is never broken. */
const ONE_LINE_MAX = 12;
/** How far a callout may reach into the margins of a slide, and how close to a text, in letters. */
const [OVERHANG, TEXT_GAP] = [1.6, 0.7];
/** The classes of callouts that begin with a sign. @type {Record<string, string>} */
const TONES = { "✕": "callout bad", "✓": "callout good" };

/** @param {Element} element */
function isSeen(element) {
  const { visibility } = getComputedStyle(element);
  const { width, height } = element.getBoundingClientRect();
  return visibility === "visible" && width + height > 0;
}

/** @type {(box: Box, by: number) => Box} */
const grow = (box, by) => ({ ...box, width: box.width + 2 * by, height: box.height + 2 * by });

/** The smallest box around others. @param {Box[]} boxes @returns {Box} */
function unite(boxes) {
  const [[left, right], [top, bottom]] = /** @type {const} */ ([["x", "width"], ["y", "height"]])
    .map(([middle, size]) => [
      Math.min(...boxes.map((it) => it[middle] - it[size] / 2)),
      Math.max(...boxes.map((it) => it[middle] + it[size] / 2)),
    ]);
  return { x: (left + right) / 2, y: (top + bottom) / 2, width: right - left, height: bottom - top };
}

/**
 * Returns functions that measure elements in the units of `layer`: their boxes, and points on them.
 * @type {(layer: SVGGraphicsElement) => [Measure, (line: SVGGeometryElement) => Box[]]}
 */
function measurersIn(layer) {
  const home = /** @type {DOMMatrix} */ (layer.getScreenCTM()).inverse();
  return [
    (element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const centre = new DOMPoint(x + width / 2, y + height / 2).matrixTransform(home);
      // Part of the box of a text is empty space above and below its letters.
      const used = element instanceof SVGTextElement ? 0.75 : 1;
      return { x: centre.x, y: centre.y, width: width * home.a, height: height * home.a * used };
    },
    (line) => {
      const matrix = home.multiply(/** @type {DOMMatrix} */ (line.getScreenCTM()));
      return Array.from({ length: Math.ceil(line.getTotalLength() / SAMPLE_STEP) }, (_, nth) => {
        const { x, y } = line.getPointAtLength(nth * SAMPLE_STEP).matrixTransform(matrix);
        return { x, y, width: 4, height: 4 };
      });
    },
  ];
}

/**
 * The elements that show a register of an actor: its value, or the entries of its list.
 * @type {(scene: Scene, me: Actor, name: string, figure: Figure, picture: Picture) => Element[]}
 */
function elementsOf({ diagram }, me, name, figure, picture) {
  const register = me.registers.findIndex((it) => it.name === name);
  const label = figure.labels.get(register);
  if (label?.matches(".cells")) return findAll("rect", label);
  if (label) return label.matches("[data-fill], .dots") ? [label] : findAll("text", label);

  const row = picture.diagram && findAll(".grid-row", picture.diagram)[me.number - 1];
  if (!row) return [];
  const column = /** @type {{ columns: number[] }} */ (diagram).columns.indexOf(register);
  return column < 0 ? findAll(".entry > rect", row) : [findAll(".column", row)[column]];
}

/**
 * What a callout points at in an actor, and what kind of thing that is.
 * @type {(scene: Scene, callout: Callout, id: number, context: { figures: Figure[],
 *   picture: Picture, measure: Measure }) => [Box, "shape" | "chip" | "text"]}
 */
function targetOf(scene, [, , name, entry], id, { figures, picture, measure }) {
  const own = (picture.hasShapes ? picture.shapes : picture.cards)[id];
  const all = name ? elementsOf(scene, scene.actors[id], name, figures[id], picture) : [];
  const filled = all.findLast((it) => it.matches(".filled, :is(.final, .provisional) > *"));
  // A long list in a grid has lost its first entries.
  const nHidden = Number(findAll(".index", picture.diagram ?? figures[id].element)
    .at(-1)?.textContent.split("#").at(-1) ?? all.length) - all.length;
  const element = (entry && all[entry - 1 - Math.max(0, nHidden)]) || filled || all[0];
  if (element) {
    const box = measure(element);
    if (!element.matches("text")) return [box, "chip"];
    return [{ ...box, width: Math.max(box.height, box.width + box.height / 4) }, "text"];
  }

  // On a line of time, it is about what has happened last.
  const svg = /** @type {Element} */ (figures[id].element.ownerSVGElement);
  const events = findAll(".history circle, .bars .outline", svg).filter(isSeen).map(measure);
  const { x, y } = picture.badges[id];
  const onLine = events.filter((it) => Math.abs(it.y - y) < 5 || Math.abs(it.x - x) < 5);
  const [last] = onLine.sort((a, b) => b.x + b.y - a.x - a.y);
  return [last ?? own, "shape"];
}

/**
 * The space for callouts: the picture, a part of the margins beside it, and what the texts of the
 * slide leave free above and below it.
 * @type {(svg: Element, picture: Picture, measure: Measure) => Box}
 */
function spaceAround(svg, { frame, letter }, measure) {
  const main = /** @type {Element} */ (svg.parentElement);
  const [under] = findAll(".under", main);
  // Otherwise it would hide the callout, or something else may be beside the picture.
  if (!under || !getComputedStyle(under).getPropertyValue("--is-clear")) return frame;

  const range = document.createRange();
  const tops = findAll("[role=status], .guess, .buttons, .judged, .dare, .homework, .goal", under)
    .filter(isSeen).flatMap((element) => {
      range.selectNodeContents(element);
      const { y, height } = measure(element.matches("[role=status]") ? range : element);
      return height ? y - height / 2 : [];
    });
  const top = frame.y - frame.height / 2;
  const bottom = Math.max(top + frame.height, Math.min(top + frame.height + 3 * letter,
    ...tops.map((it) => it - TEXT_GAP * letter)));
  const width = frame.width + 2 * OVERHANG * letter;
  return { x: frame.x, y: (top + bottom) / 2, width, height: bottom - top };
}

/**
 * Breaks a text into two lines of similar length, if it has a space for that.
 * @type {(text: string) => string[][]}
 */
function inTwoLines(text) {
  const spaces = [...text.matchAll(/ /g)].map(({ index }) => index).filter((at) => at > 1);
  const [at] = spaces.sort((a, b) => Math.abs(2 * a - text.length) - Math.abs(2 * b - text.length));
  return at && text.length > ONE_LINE_MAX ? [[text.slice(0, at), text.slice(at + 1)]] : [];
}

/** @type {(box: Box, attributes: Record<string, string | number>) => Element} */
const rectangle = ({ x, y, width, height }, attributes) =>
  shape("rect", { x: x - width / 2, y: y - height / 2, width, height, ...attributes });

/**
 * Draws the plate with its text and its pointers, as large as there is room for. Returns its box.
 * @type {(group: Element, text: string, targets: Box[], room: Room, letter: number)
 *   => Box | undefined}
 */
function drawPlate(group, text, targets, room, letter) {
  const forms = SCALES.flatMap((scale) => [[text], ...inTwoLines(text)].flatMap((lines) => {
    const size = Math.max(Math.min(FONT_MIN, letter), Math.min(FONT_MAX, scale * letter));
    const texts = lines.map((line) => shape("text", { dy: ".35em" }, line));
    group.setAttribute("font-size", `${size}`);
    group.append(...texts);
    const width = Math.max(...texts.map((it) => it.getBBox().width)) + size;
    for (const it of texts) it.remove();
    const height = (0.45 + 1.15 * lines.length) * size;
    const place = findPlace({ width, height }, targets, room, letter);
    const extra = 1.5 * lines.length - 8 * scale;
    return place ? { box: place.box, texts, size, cost: place.cost + extra } : [];
  }));
  const [best] = forms.sort((one, other) => one.cost - other.cost);
  if (!best) return undefined;

  const { box, texts, size } = best;
  group.setAttribute("font-size", `${size}`);
  for (const target of targets) {
    const [[x, y], tip] = pointerOf(box, target, letter);
    const length = Math.hypot(tip[0] - x, tip[1] - y);
    // A long pointer is slim, so that it does not become a shape of its own.
    const half = Math.max(0.2, Math.min(0.62, (1.2 * letter) / length)) * (letter / length);
    const [right, down] = [(y - tip[1]) * half, (tip[0] - x) * half];
    const d = `M${tip}L${[x + right, y + down]}L${[x - right, y - down]}z`;
    group.append(shape("path", { class: "backing", d }));
  }
  texts.forEach((it, nth) => {
    it.setAttribute("x", `${box.x}`);
    it.setAttribute("y", `${box.y + (nth - (texts.length - 1) / 2) * 1.15 * size}`);
  });
  group.append(rectangle(box, { class: "backing", rx: 0.4 * size }), ...texts);
  return box;
}

/**
 * Returns a function that draws some callouts into `layer`. `pills` are the places of messages.
 * @type {(layer: SVGGraphicsElement, scene: Scene, figures: Figure[])
 *   => (callouts: Callout[] | undefined, picture: Picture, pills: Box[]) => void}
 */
export function calloutsOf(layer, scene, figures) {
  /** @type {any[]} */
  let drawn = [];

  /** @type {(callouts: Callout[], picture: Picture, pills: Box[]) => void} */
  const draw = (callouts, picture, pills) => {
    const svg = /** @type {Element} */ (layer.ownerSVGElement);
    const [measure, pointsOn] = measurersIn(layer);
    const seen = (/** @type {string} */ selector) => findAll(selector, svg).filter(isSeen);
    const texts = seen("text").filter((it) => !it.closest("[data-message], .else"));
    const things = [...texts, ...seen(SOLID)].map(measure).concat(pills);
    // These may be fading just now.
    const faded = ".stage:has(.trail) .idle, .begun .idle, .outlined, .world:has(.lift.on, .set) .ground";
    const faint = seen(FAINT_LINES).filter((it) => !it.matches(faded));
    const [taken, avoided] = [[...things, ...seen(LINES).flatMap(pointsOn)], faint.flatMap(pointsOn)];
    const { letter } = picture;

    // All frames come first, so that no plate covers one.
    const parts = callouts.map((callout) => {
      const [ids, text] = callout;
      const found = ids.map((id) => targetOf(scene, callout, id, { figures, picture, measure }));
      const boxes = found.map(([box]) => grow(box, FRAME_GAP));
      // Neighbours share one frame, unless that would enclose something else.
      const whole = grow(unite(boxes), found[0][1] === "shape" ? FRAME_GAP : 1);
      const isBetween = (/** @type {Box} */ it) => it.width > letter &&
        overlaps(it, whole, -2) && !boxes.some((box) => overlaps(it, box, -2));
      const pitch = Math.max(whole.width, whole.height) / ids.length;
      const isJoined = ids.length > 1 && !things.some(isBetween) &&
        Math.max(pitch, Math.min(whole.width, whole.height)) < JOINED_MAX * letter;
      const targets = isJoined ? [whole] : boxes;
      // Shapes, chips and outlines have edges of their own.
      const isOutlined = found[0][1] === "shape" && seen(".set").length > 0;
      const frames = isJoined && !isOutlined ? targets : boxes.filter((_, nth) => found[nth][1] === "text");

      const label = `${ids.map((id) => scene.actors[id].name).join(", ")}: ${text}`;
      const group = shape("g", { class: TONES[text[0]] ?? "callout", role: "img", "aria-label": label });
      group.append(...frames.map((box) => rectangle(box, { class: "frame", rx: 0.5 * letter })));
      layer.append(group);
      return { group, text, targets, frames };
    });
    taken.push(...parts.flatMap(({ frames }) => frames));

    const frame = spaceAround(svg, picture, measure);
    const headings = seen(":is(.roles, .headers, .grid-head) text").map(measure);
    const room = { frame, inner: picture.frame, taken, avoided, headings };
    for (const { group, text, targets } of parts) {
      const box = drawPlate(group, text, targets, room, letter);
      if (box) taken.push(box, ...findAll("path", group).flatMap(pointsOn));
      else group.remove();
    }
    // A plate on empty cells would seem to be an entry that does not fit.
    const plates = findAll("rect.backing", layer).map(measure);
    for (const cell of seen(".vacant > rect, .cells rect:not(.filled)")) {
      cell.classList.toggle("under-callout", plates.some((it) => overlaps(it, measure(cell), 0)));
    }
  };

  return (callouts, picture, pills) => {
    const from = callouts?.length ? [callouts, picture, JSON.stringify(pills)] : [];
    if (from.length === drawn.length && from.every((it, nth) => it === drawn[nth])) return;
    layer.classList.toggle("new", drawn[0] !== callouts);
    drawn = from;
    layer.replaceChildren();
    for (const cell of findAll(".under-callout")) cell.classList.remove("under-callout");
    // The note after a list would say the same, or take the place that is needed.
    const rows = findAll(".grid-row", picture.diagram ?? layer);
    const named = (callouts ?? []).flatMap(([ids, , name]) => (name ? ids : []))
      .map((id) => scene.actors[id]).filter(({ role }) => role === scene.diagram?.role);
    rows.forEach((row, nth) =>
      row.classList.toggle("called-out", named.some(({ number }) => number === nth + 1)));
    // The sentence is written after the picture has been drawn, and takes room, too.
    if (callouts?.length) queueMicrotask(() => drawn === from && draw(callouts, picture, pills));
  };
}
