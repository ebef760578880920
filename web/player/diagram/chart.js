/**
 * Draws a number over the course of any run, like crates/core/scene/src/diagram/chart.rs and
 * crates/core/draw/src/diagram/chart/. The axes grow if the run goes beyond the story.
 *
 * @typedef {object} Settings
 * @property {string} title
 * @property {Expr} number
 * @property {number | null} target
 * @property {[low: number, high: number]} range the numbers that have room from the start
 * @property {number} spanMs the shortest time axis
 *
 * @typedef {object} Sample a value of the number, from some time on
 * @property {number} at the time; negative for the opening
 * @property {number | undefined} value none if it cannot be computed
 *
 * @import { Expr, Happening, Moment, Scene, Timeline } from "../types.js"
 * @import { StartDiagram, Tools } from "./types.js"
 */

/** See crates/core/draw/src/diagram/chart/. */
const NUMBER_CHARS = 2;
const LEAD = 14;
const DESCRIBED_MAX = 12;

/** @param {number | undefined} value */
const format = (value) => (value === undefined ? "–" : `${value}`.replace("-", "−"));

/** @type {(element: Element | null, x: number, y: number) => void} */
const move = (element, x, y) => element?.setAttribute("transform", `translate(${x} ${y})`);

/**
 * Returns a function that lists the changes of the number. It evaluates each event only once.
 * @type {(scene: Scene, tools: Tools) => (run: Timeline, past: Happening[]) => Sample[]}
 */
function samplerOf(scene, { valueOrMissing }) {
  /** @type {WeakMap<Happening, number | undefined>} */
  const known = new WeakMap();
  // Events know their world, but finding the messages in flight takes time.
  const needsMessages = JSON.stringify(scene.diagram.number).includes('"UnderWay"');

  /** @param {Pick<Moment, "world" | "flying">} moment */
  const evaluate = ({ world, flying }) => {
    const value = valueOrMissing(scene.diagram.number, { scene, world, flying, locals: [] });
    return typeof value === "number" ? value : undefined;
  };

  return (run, past) => {
    const flying = new Set(scene.begun);
    const samples = [{ at: -1, value: evaluate({ world: scene.opening, flying }) }];
    past.forEach((event, nth) => {
      const { at, world } = event;
      // Events at the same moment become visible together.
      if (past[nth + 1]?.at === at) return;
      if (!known.has(event)) {
        known.set(event, evaluate(needsMessages ? run.at(at) : { world, flying }));
      }
      const value = known.get(event);
      if (value !== samples.at(-1)?.value) samples.push({ at, value });
    });
    return samples;
  };
}

/** @type {(plot: SVGElement, settings: Settings, samples: Sample[], now: number) => void} */
function drawPlot(plot, { range, spanMs, target }, samples, now) {
  const [width, height] = `${plot.dataset.size}`.split(" ").map(Number);
  const letter = Number(plot.getAttribute("font-size"));
  const [low, high] = samples.reduce(
    ([low, high], { value = 0 }) => [Math.min(low, value), Math.max(high, value)], range);
  const span = Math.max(spanMs, samples.at(-1)?.at ?? 0);
  const lead = Math.floor((width * LEAD) / 100);
  const y = (/** @type {number} */ value) => Math.floor((height * (high - value)) / (high - low));
  const x = (/** @type {number} */ at) =>
    (at < 0 ? 0 : lead + Math.floor(((width - 2 * lead) * Math.min(at, span)) / span));

  let line = "";
  /** @type {[x: number, y: number, text: string][]} */
  const labels = [];
  samples.forEach(({ at, value }, nth) => {
    const next = samples[nth + 1];
    const [left, right] = [x(at), next ? x(next.at) : lead + x(now)];
    if (right === left) return;
    const [top, text] = [y(value ?? 0), format(value)];
    line += `${line ? "V" : "M0 "}${top}H${right}`;
    if (next && right - left >= text.length * letter) labels.push([(left + right) >> 1, top, text]);
  });

  plot.querySelector(".chart-line")?.setAttribute("d", line);
  plot.querySelector(".chart-area")?.setAttribute("d", line && `${line}V${y(0)}H0z`);
  move(plot.querySelector(".chart-axis"), 0, y(0));
  move(plot.querySelector(".chart-target"), 0, y(target ?? 0));
  const texts = plot.querySelectorAll(".chart-steps text");
  const shown = labels.slice(-texts.length);
  texts.forEach((element, nth) => {
    const [left, top, text] = shown[nth] ?? [0, 0, ""];
    move(element, left, top);
    if (element.textContent !== text) element.textContent = text;
  });
}

/** @type {(group: Element, settings: Settings, samples: Sample[]) => void} */
function drawNumber(group, { title, target }, samples) {
  const values = samples.slice(-DESCRIBED_MAX).map(({ value }) => format(value));
  const text = values.at(-1) ?? "?";
  const number = /** @type {Element} */ (group.querySelector(".chart-number text"));
  number.textContent = text;
  const percent = Math.min(100, Math.floor((100 * NUMBER_CHARS) / text.length));
  number.setAttribute("transform", `scale(${percent / 100})`);

  if (samples.length > DESCRIBED_MAX) values.unshift("…");
  const goal = target === null ? "" : ` / ${format(target)}`;
  group.setAttribute("aria-label", `${title}: ${values.join(", ") || text}${goal}`);
}

/** @type {StartDiagram} */
const start = (scene, tools) => {
  const sample = samplerOf(scene, tools);
  /** What the samples were taken from. @type {unknown[]} */
  let sampled = [];
  /** @type {Sample[]} */
  let samples = [];
  let drawnAt = NaN;

  return ({ group, run, moment: { past }, now, knower }) => {
    const settings = /** @type {Settings} */ (scene.diagram);
    const key = [group, settings, scene.opening, past.at(-1), knower];
    if (key.some((it, nth) => it !== sampled[nth])) {
      sampled = key;
      drawnAt = NaN;
      // No single actor knows a number about all of them.
      samples = knower ? [] : sample(run, past);
      drawNumber(group, settings, samples);
    }

    const end = Math.max(settings.spanMs, samples.at(-1)?.at ?? 0);
    const time = now > 0 || past.length ? Math.min(Math.floor(now), end) : -1;
    if (time === drawnAt) return;
    drawnAt = time;
    const plot = /** @type {SVGElement} */ (group.querySelector(".chart-plot"));
    drawPlot(plot, settings, samples, time);
  };
};

Object.assign(globalThis, { startDiagram: start });
export {};
