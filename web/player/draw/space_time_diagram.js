/**
 * Draws events as a space-time diagram, like
 * crates/core/draw/src/diagram/space_time_diagram.rs does for the demo.
 *
 * @import { Actor, Envelope, Happening, Held, Scene, Told, Verdict } from "../types.js"
 */
import { find } from "../../shared/make.js";
import { shape } from "../../slide/draw/shape.js";
import { textOf } from "../simulation/story.js";

/** The width of a letter and the height of a line, in units. */
const CHAR_WIDTH = 7;
const LINE_HEIGHT = 15;
/** The distance of the lowest text from its moment, and the height that texts need in addition. */
const LABEL_GAP = 16;
const LABEL_PADDING = 11;
/** The least width of the diagram, and of a lane. */
const WIDTH = 330;
const LANE_WIDTH_MIN = 30;
/**
 * The distance from one moment to the next: the minimum, the minimum before a numbered moment, and
 * the maximum that elapsed time alone can add.
 */
const ROW_MIN = 8;
const ROW_NUMBERED_MIN = 18;
const ROW_MAX = 44;

/**
 * The text of a message, and its line above the moment at which the message is sent.
 *
 * @typedef {{ from: Actor, words: string, left: number, line: number }} Label
 */

/**
 * Finds places for the texts of messages. A message to several actors is labelled once, on the
 * first arrow.
 * @type {(scene: Scene, sent: Envelope[], x: (me: Actor) => number, width: number)
 *   => Map<number, Label[]>}
 */
export function placeLabels(scene, sent, x, width) {
  /** @type {Map<number, Label[]>} */
  const labels = new Map();
  for (const envelope of sent) {
    const { from, to } = envelope;
    const words = textOf(scene, envelope);
    const here = labels.get(envelope.left) || [];
    labels.set(envelope.left, here);
    if (here.some((one) => one.from === from && one.words === words)) continue;

    const wide = CHAR_WIDTH * [...words].length;
    const beside = x(to) < x(from) ? x(from) - 5 - wide : x(from) + 5;
    const left = Math.max(0, Math.min(beside, width - wide));

    const taken = here
      .filter((one) => {
        const right = one.left + CHAR_WIDTH * [...one.words].length + CHAR_WIDTH;
        return one.left < left + wide + CHAR_WIDTH && left < right;
      })
      .map((one) => one.line);

    let line = 0;
    while (taken.includes(line)) line++;
    here.push({ from, words, left, line });
  }
  return labels;
}

/**
 * The height of each moment, in order.
 * @param {number[]} moments
 * @param {Set<number>} told the moments that have a number
 * @param {Map<number, Label[]>} labels
 */
export function heightsOf(moments, told, labels) {
  /** @type {Map<number, number>} */
  const rows = new Map();
  let y = 0;
  moments.forEach((moment, nth) => {
    const lines = Math.max(0, ...(labels.get(moment) || []).map(({ line }) => line + 1));
    const forLabels = lines && lines * LINE_HEIGHT + LABEL_PADDING;
    const needs = (told.has(moment) ? ROW_NUMBERED_MIN : ROW_MIN) + forLabels;
    const since = nth ? moment - moments[nth - 1] : 0;
    y += Math.max(needs, Math.min(ROW_MAX, Math.floor(since / 20)));
    rows.set(moment, y);
  });
  return rows;
}

/**
 * Where things are in the diagram.
 *
 * @typedef {object} Grid
 * @property {(me: Actor) => number} x the lane of an actor
 * @property {(moment: number) => number} y
 * @property {number} last the height of the last moment
 * @property {number} end the height of the diagram
 */

/** @type {(x: number, y: number) => string} */
const crossPathData = (x, y) => `M${x - 7} ${y - 7}l14 14m0 -14l-14 14`;

/** @type {(parent: Element, d: string, name: string) => void} */
const path = (parent, d, name) => parent.append(shape("path", { d, class: name }));

/**
 * Draws a lane, dashed while its actor is down or isolated, with a cross where it crashes.
 * @param {Element} svg
 * @param {Grid} grid
 * @param {Actor} me
 * @param {Held} held its state before the events
 * @param {Happening[]} events
 */
function drawLane(svg, grid, me, { alive, apart }, events) {
  const x = grid.x(me);
  let from = 0;
  let since = 0;
  for (const { what, me: who, at } of [...events, { what: "end", me, at: -1 }]) {
    if (who !== me) continue;

    const to = what === "end" ? grid.end : grid.y(at);
    if (apart && /heal|end/.test(what)) path(svg, `M${x} ${since}V${to}`, "cut");
    if (/heal|isolate|split/.test(what)) {
      if (!apart) since = to;
      apart = Number(what !== "heal");
    }

    if (!/kill|restart|end/.test(what)) continue;
    path(svg, `M${x} ${from}V${to}`, alive ? "lane" : "gone");
    if (what === "kill") path(svg, crossPathData(x, to), "cross");
    from = to;
    alive = what === "restart";
  }
}

/**
 * Draws the arrow of a message. A lost message ends in a cross.
 * @type {(svg: Element, grid: Grid, envelope: Envelope, events: Happening[]) => void}
 */
function drawArrow(svg, grid, envelope, events) {
  const { from, to, left } = envelope;
  const end = events.find((event) =>
    event.envelope === envelope && (event.what === "deliver" || event.lost));

  const figure = find(`[data-actor="${from.written}"]`);
  const line = svg.appendChild(shape("g", { class: figure?.classList[0] }));

  const [x, y] = [grid.x(to), end ? grid.y(end.at) : grid.last];
  path(line, `M${grid.x(from)} ${grid.y(left)}L${x} ${y}`, "");

  if (end?.lost) {
    line.classList.add("lost");
    path(line, crossPathData(x, y), "cross");
  }
}

/**
 * Draws a line across all lanes where the run violates a claim or reaches a goal, and another one
 * where a loop begins.
 * @type {(svg: Element, grid: Grid, width: number, verdict: Verdict, events: Happening[]) => void}
 */
function drawVerdict(svg, grid, width, { again, event, sign }, events) {
  const end = svg.appendChild(shape("g", { "data-end": sign }));
  for (const [one, mark] of /** @type {const} */ ([[event, sign], [again, "↻"]])) {
    if (!one || !events.includes(one)) continue;
    const y = grid.y(one.at);
    path(end, `M0 ${y}H${width}`, "");
    end.append(shape("text", { x: 2, y: y - 4 }, mark));
  }
}

/**
 * Draws the diagram of some events, with moments numbered from `before` + 1. Returns the height of
 * each moment.
 * @param {Scene} scene
 * @param {SVGSVGElement} svg
 * @param {Happening[]} events
 * @param {Told[]} story
 * @param {number} before
 * @param {Verdict} [verdict]
 */
export function drawSpaceTimeDiagram(scene, svg, events, story, before, verdict) {
  const { length } = scene.actors;
  const width = Math.max(WIDTH, LANE_WIDTH_MIN * length);
  /** @param {Actor} me */
  const x = (me) => Math.floor((width * (2 * me.id + 1)) / (2 * length));
  const sent = events.flatMap((event) => event.sent);

  const start = before ? events[0].at : 0;
  const latest = events.at(-1)?.at || 0;
  const arrivals = sent.map(({ arrives }) => Math.min(arrives, latest));
  const moments = [...new Set([start, ...events.map(({ at }) => at), ...arrivals])];

  const labels = placeLabels(scene, sent, x, width);
  const told = new Set(story.map(({ at }) => at));
  const rows = heightsOf(moments.sort((a, b) => a - b), told, labels);
  const last = Math.max(...rows.values());

  /** @type {Grid} */
  const grid = {
    x,
    y: (moment) => /** @type {number} */ (rows.get(moment)),
    last,
    end: last + ROW_NUMBERED_MIN,
  };

  svg.replaceChildren();
  svg.setAttribute("viewBox", `0 0 ${width} ${grid.end}`);
  const { actors } = events[0]?.before || scene.opening;
  for (const me of scene.actors) drawLane(svg, grid, me, actors[me.id], events);
  for (const envelope of sent) drawArrow(svg, grid, envelope, events);

  for (const [moment, all] of labels) {
    for (const { words, left, line } of all) {
      const y = grid.y(moment) - LABEL_GAP - line * LINE_HEIGHT;
      svg.append(shape("text", { x: left, y }, words));
    }
  }

  story.forEach(({ me, at }, nth) => {
    // Of several sentences about one actor at one moment, only the first has room for a number.
    if (story.findIndex((other) => other.me === me && other.at === at) < nth) return;
    svg.append(shape("text", { x: x(me), y: grid.y(at) + 5, class: "mark" }, before + nth + 1));
  });

  if (verdict && events.includes(verdict.event)) drawVerdict(svg, grid, width, verdict, events);
  return rows;
}
