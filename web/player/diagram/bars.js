/**
 * Draws the bars of the run that a reader plays. It finds them like
 * crates/core/scene/src/diagram/bars/mod.rs, and draws them like
 * crates/core/draw/src/diagram/bars/, on the lanes from the build.
 *
 * @import { Actor, Expr, Happening, Scene, World } from "../types.js"
 * @import { StartDiagram, Tools } from "./types.js"
 *
 * @typedef {[text: string, holes: [written: string, value: Expr][]]} Template
 * @typedef {{ role?: number, message?: number, condition?: Expr }} Trigger
 * @typedef {{ condition: Expr, label: Template, result: Template, effect?: Trigger }} Operation
 * @typedef {{ from: Expr, to: Expr, label: Template, order?: Expr, band?: Template[] }} Schedule
 * @typedef {{ at: number, lane?: number, order?: number }} Effect
 *
 * @typedef {object} Bar an operation, or a part of a band
 * @property {number} lane
 * @property {boolean} [isBand]
 * @property {number} from
 * @property {number} [to] unless it is still going on
 * @property {string} label
 * @property {string} [result] once it has returned
 * @property {Effect} [effect]
 * @property {Operation} [operation]
 */
import { fillOfLabel } from "../draw/label_colour.js";
import { shape } from "../../slide/draw/shape.js";

const TIME_MAX = 1_000_000;
const TICKS_MAX = 10;
/** How long a bar takes to grow to the next event. */
const GROWTH_MS = 400;
const still = matchMedia("(prefers-reduced-motion: reduce)");
const { max, min, trunc } = Math;

/** Finds the bars in the states of a run. */
class Recorder {
  /** @type {Bar[]} */
  bars = [];
  /** The number of states that have been added. */
  count = 0;
  /** The unfinished bar of each lane. @type {(Bar | undefined)[]} */
  #open = [];
  #scene;
  #tools;

  /**
   * @param {Scene} scene
   * @param {Tools} tools
   */
  constructor(scene, tools) {
    this.#scene = scene;
    this.#tools = tools;
  }

  /** @type {(expr: Expr, world: World, me: Actor) => any} */
  #evaluate(expr, world, me) {
    const { valueOrMissing, MISSING } = this.#tools;
    const value = valueOrMissing(expr, { scene: this.#scene, world, locals: [me] });
    return value === MISSING ? null : value;
  }

  /** @type {(template: Template, world: World, me: Actor) => string} */
  #fillIn([text, holes], world, me) {
    return holes.reduce((filled, [hole, expr]) => {
      const value = this.#evaluate(expr, world, me);
      return filled.split(hole).join(value === null ? "–" : this.#tools.show(value));
    }, text);
  }

  /**
   * What the lane of an actor shows in a world.
   * @type {(world: World, me: Actor) => Pick<Bar, "label" | "isBand" | "operation"> | undefined}
   */
  #current(world, me) {
    const scene = this.#scene;
    const { alive, registers } = world.actors[me.id];
    if (!alive) return undefined;
    if (me.role === scene.diagram.role) {
      const operation = scene.diagram.operations.find((/** @type {Operation} */ it) =>
        this.#evaluate(it.condition, world, me) === true);
      return operation && { operation, label: this.#fillIn(operation.label, world, me) };
    }

    const { palette, show, text } = this.#tools;
    const source = palette.sourceOf(me) ?? me.registers.findIndex(({ shown }) => shown);
    if (source < 0) return undefined;
    const parts = me.registers[source].shown?.value ?? [];
    const label = parts.length
      ? text(parts, { scene, me, registers, locals: [] }, "\0")
      : show(registers[source]);
    if (label === "none" || label.includes("\0")) return undefined;
    return { isBand: true, label: label.replace(/(^|, )none(?=$|, )/g, "$1–") };
  }

  /**
   * Adds the opening, or the state after an event.
   * @type {(world: World, event?: Happening) => void}
   */
  add(world, event) {
    const at = this.count++;
    for (const me of this.#scene.actors) {
      const open = this.#open[me.id];
      const trigger = open?.operation?.effect;
      if (open && trigger && event && !open.effect) {
        const { envelope, rule = -1 } = event;
        if (trigger.condition) {
          if (this.#evaluate(trigger.condition, world, me) === true) open.effect = { at };
        } else if (rule >= 0 && envelope?.from === me && envelope.name === trigger.message &&
          event.me.role === trigger.role) {
          open.effect = { at, lane: event.me.id };
        }
      }

      const current = this.#current(world, me);
      if (open?.label === current?.label && open?.operation === current?.operation) continue;
      if (open) open.to = at;
      if (open?.operation && world.actors[me.id].alive) {
        open.result = this.#fillIn(open.operation.result, world, me);
      }
      const bar = this.#open[me.id] = current && { ...current, lane: me.id, from: at };
      if (bar) this.bars.push(bar);
    }
  }

  /**
   * The bars whose times are in the registers of a world.
   * @type {(world: World, unit: number) => Bar[]}
   */
  scheduled(world, unit) {
    const { actors, diagram } = this.#scene;
    /** @type {Schedule} */
    const { from, to, label, order, band } = diagram.schedule;
    const entries = actors.filter(({ role }) => role === diagram.role).flatMap((me) => {
      const [begins, ends, place] = [from, to, order].map((expr) => {
        const value = expr && this.#evaluate(expr, world, me);
        return typeof value === "number" ? max(-TIME_MAX, min(value, TIME_MAX)) : NaN;
      });
      /** @type {Bar} */
      const bar = {
        lane: me.id,
        from: begins * unit,
        to: max(ends, begins + 1) * unit,
        label: this.#fillIn(label, world, me),
        result: "",
      };
      return isNaN(begins + ends) ? [] : { me, bar, place };
    });
    const bars = entries.map(({ bar }) => bar);
    if (!bars.length) return bars;

    let at = min(...bars.map((bar) => bar.from));
    const [lane, end] = [actors.length, max(...bars.map((bar) => bar.to ?? 0))];
    /** @type {Bar[]} */
    const bands = [];
    /** @type {(nth: number, me: Actor) => void} */
    const extendBand = (nth, me) => {
      const [value, last] = [band && this.#fillIn(band[nth], world, me), bands.at(-1)];
      if (!band || value === last?.label) return;
      if (last) last.to = at;
      bands.push({ lane, isBand: true, from: at, to: end, label: `${value}` });
    };

    extendBand(0, entries[0].me);
    const ordered = entries.filter(({ place }) => !isNaN(place)).sort((a, b) => a.place - b.place);
    // Until an operation has its place, nothing is known but the value at the start.
    if (bands.length && !ordered.length) bands[0].to = at + trunc((end - at + 2) / 3);
    for (const { me, bar, place } of ordered) {
      at = max(at, bar.from) + 1;
      bar.effect = { at, lane: band ? lane : undefined, order: place };
      extendBand(1, me);
    }
    return [...bars, ...bands];
  }
}

/** @type {(words: string | number, x: number, y: number, attributes?: object) => Element} */
const centredText = (words, x, y, attributes) =>
  shape("text", { x, y, dy: ".35em", ...attributes }, words);

/** The number of characters in the longest line. @param {string[]} lines */
const longest = (lines) => max(...lines.map((line) => [...line].length));

/** Draws bars on the lanes of one arrangement. */
class Painter {
  #group;
  #bars;
  #unit;
  #lanes;
  #metrics;
  /** The offset of each time in a run. @type {Map<number, number>} */
  #offsets = new Map();
  #front = 0;
  /** The offset at the start of the axis. */
  #first;
  #length;

  /**
   * @param {SVGGElement} group
   * @param {Bar[]} bars
   * @param {number} unit the subdivisions of a unit of time in registers; 0 in a run
   */
  constructor(group, bars, unit) {
    const [[start, end, bottom, font, isNarrow, storyLength], lanes] =
      [group.dataset.grid, group.dataset.across].map((all) => `${all}`.split(" ").map(Number));
    this.#group = group;
    this.#bars = bars;
    this.#unit = unit;
    this.#lanes = lanes;
    this.#metrics = { start, end, bottom, font, isNarrow };
    if (unit) {
      this.#first = min(...bars.map(({ from }) => from));
      this.#length = max(...bars.map(({ to }) => to ?? 0)) - this.#first;
      return;
    }

    /** The bars that end at each time. @type {Map<number | undefined, Bar[]>} */
    const ending = new Map();
    for (const bar of bars) ending.set(bar.to, [...(ending.get(bar.to) ?? []), bar]);
    const times = new Set(bars.flatMap(({ from, to, effect }) => [from, to ?? 0, effect?.at ?? 0]));
    this.#offsets.set(0, 0);
    for (const time of [...[...times].filter(Boolean).sort((a, b) => a - b), undefined]) {
      const ends = (ending.get(time) ?? []).map((bar) =>
        (this.#offsets.get(bar.from) ?? 0) + this.#lengthNeeded(bar));
      this.#front = max(this.#front + font, ...ends);
      if (time) this.#offsets.set(time, this.#front);
    }
    const room = end - start;
    this.#first = max(0, this.#front - room);
    this.#length = min(room, max(this.#front, storyLength, trunc(room / 3)));
  }

  /** The lines of text in a bar. @param {Bar} bar */
  #lines({ label, result = "", isBand }) {
    const text = `${label} ${result}`.trim();
    if (!this.#metrics.isNarrow || isBand) return [text];
    const splits = [...text.matchAll(/ /g)]
      .map(({ index }) => [text.slice(0, index), text.slice(index + 1)]);
    return splits.sort((a, b) => longest(a) - longest(b))[0] ?? [text];
  }

  /** @param {Bar} bar */
  #lengthNeeded(bar) {
    const { font } = this.#metrics;
    return trunc((longest(this.#lines(bar)) * font * 13) / 20) + trunc((font * 3) / 4);
  }

  /** @param {Bar} bar */
  #halfHeight({ isBand }) {
    const { font, isNarrow } = this.#metrics;
    return trunc((font * (isBand ? 14 : isNarrow ? 28 : 19)) / 20);
  }

  /** The coordinate of a time, or of the present. @param {number} [time] */
  #x(time) {
    const { start, end } = this.#metrics;
    const offset = time === undefined ? this.#front : this.#offsets.get(time) ?? time;
    return start + trunc((max(0, offset - this.#first) * (end - start)) / this.#length);
  }

  /**
   * Draws the bars, and returns their lengths.
   * @param {Scene} scene
   * @param {Tools} tools
   * @param {(bar: Bar) => boolean} isShown
   * @param {Map<Bar, number>} [before] their earlier lengths, from which they grow
   */
  draw(scene, { palette }, isShown, before) {
    const { start, font } = this.#metrics;
    const visible = this.#bars.filter((bar) => isShown(bar) && this.#x(bar.to) > start);
    const [links, points] = [shape("g", {}), shape("g", {})];
    for (const bar of visible) {
      if (!bar.effect || this.#x(bar.effect.at) <= start) continue;
      const { at, lane, order } = bar.effect;
      const [x, own, other] = [this.#x(at), this.#lanes[bar.lane], this.#lanes[lane ?? -1]];
      const y = own + this.#halfHeight(bar) * (other < own ? -1 : 1);
      const d = `M${min(x, this.#x(bar.to))} ${y}H${x}V${other ?? y}`;
      links.append(shape("path", { class: "link", d }));

      const point = points.appendChild(shape("g", { class: "effect" }));
      const r = trunc((font * (order === undefined ? 3 : 5)) / 10);
      point.append(shape("circle", { cx: x, cy: y, r }));
      if (order !== undefined) point.append(centredText(`${order}`, x, y));
    }

    const drawn = visible.map((bar) => {
      const written = visible.find(({ isBand, lane, from }) =>
        isBand && lane === bar.effect?.lane && from === bar.effect.at);
      const texts = [bar.result, bar.label, written?.label];
      const fill = texts.map((text) => text && fillOfLabel(palette, text)).find(Boolean);
      const colour = figureOf(this.#group, scene.actors[bar.lane])?.classList[0];
      const group = this.#drawBar(bar, fill, colour);
      const mark = palette.markOf([bar.label]);
      if (mark) group.setAttribute("data-mark", mark);
      return group;
    });
    this.#group.lastElementChild?.replaceChildren(...this.#drawTicks(), links, ...drawn, points);
    this.#group.setAttribute("aria-label", this.#describe(scene, visible));

    return new Map(visible.map((bar, nth) => {
      const length = this.#x(bar.to) - this.#x(bar.from);
      const added = before ? length - (before.get(bar) ?? 0) : 0;
      const clipPath = [added, -4].map((hidden) => `inset(-4px ${hidden}px -4px -4px)`);
      if (added > 0) drawn[nth].animate({ clipPath }, { duration: GROWTH_MS, easing: "ease-out" });
      return [bar, length];
    }));
  }

  #drawTicks() {
    const [unit, { bottom, font }] = [this.#unit, this.#metrics];
    if (!unit || !this.#bars.length) return [];
    const top = min(...this.#lanes) - trunc((font * 3) / 2);
    const stride = unit * Math.ceil(this.#length / unit / TICKS_MAX);
    const ticks = [];
    for (let time = this.#first; time <= this.#first + this.#length; time += stride) {
      const x = this.#x(time);
      const d = `M${x} ${top}V${bottom - trunc((font * 3) / 4)}`;
      ticks.push(shape("path", { class: "tick", d }),
        centredText(`${time / unit}`, x, bottom, { class: "axis" }));
    }
    return ticks;
  }

  /** @type {(bar: Bar, fill: string | undefined, colour: string | undefined) => Element} */
  #drawBar(bar, fill, colour) {
    const { font } = this.#metrics;
    const [left, right, y] = [this.#x(bar.from), this.#x(bar.to), this.#lanes[bar.lane]];
    const [top, bottom] = [y - this.#halfHeight(bar), y + this.#halfHeight(bar)];
    const r = bar.isBand ? 0 : trunc(font / 4);
    const end = bar.to === undefined
      ? `H${right - 2 * r}L${right} ${y}L${right - 2 * r} ${bottom}`
      : `H${right - r}q${r} 0 ${r} ${r}V${bottom - r}q0 ${r} -${r} ${r}`;
    const x = left + r;
    const d = `M${x} ${top}${end}H${x}q-${r} 0 -${r} -${r}V${top + r}q0 -${r} ${r} -${r}z`;

    const isCut = bar.to !== undefined && bar.result === undefined;
    const name = bar.isBand ? "band" : `${colour} bar${isCut ? " cut" : ""}`;
    const group = shape("g", { class: name, "data-lane": bar.lane });
    if (fill) group.dataset.fill = fill;
    group.append(shape("path", { class: "outline", d }));

    if (right - left >= this.#lengthNeeded(bar) - trunc(font / 2)) {
      const [lines, pitch] = [this.#lines(bar), trunc((font * 11) / 10)];
      const first = y - (lines.length > 1 ? trunc(pitch / 2) : 0);
      group.append(...lines.map((line, row) =>
        centredText(line, left + trunc((font * 3) / 8), first + row * pitch)));
    }
    return group;
  }

  /** @type {(scene: Scene, bars: Bar[]) => string} */
  #describe({ actors }, bars) {
    const times = [...this.#offsets.keys()];
    const number = (/** @type {number} */ time) =>
      (this.#unit ? Math.floor(time / this.#unit) : times.indexOf(time));
    const sentences = bars.map((bar) => {
      const { lane, from, to, effect } = bar;
      const who = actors[lane] ? `${actors[lane].name}: ` : "";
      const when = `${number(from)}–${to === undefined ? "…" : number(to)}`;
      const point = effect && (effect.order === undefined
        ? `, ${number(effect.at)} (${actors[effect.lane ?? -1]?.name ?? "✓"})`
        : `, #${effect.order}`);
      return ` ${who}${this.#lines(bar).join(" ")}, ${when}${point ?? ""}.`;
    });
    return `${this.#group.dataset.word}.${sentences.join("")}`;
  }
}

/** @type {(group: SVGGElement, me: Actor | undefined) => Element | null | undefined} */
const figureOf = (group, me) =>
  group.ownerSVGElement?.querySelector(`[data-actor="${me?.written}"]`);

/** @type {StartDiagram} */
const start = (scene, tools) => {
  let recorder = new Recorder(scene, tools);
  /** What the bars were last drawn from. @type {any[]} */
  let drawn = [];
  /** @type {Map<Bar, number> | undefined} */
  let lengths;

  return ({ group, run, moment: { past, world }, knower }) => {
    const key = [run, past.length, group, knower];
    if (key.every((one, nth) => one === drawn[nth])) return;
    const goesOn = run === drawn[0] && past.length > drawn[1] && group === drawn[2];
    if (run !== drawn[0] || past.length < drawn[1]) recorder = new Recorder(scene, tools);
    drawn = key;

    const unit = scene.diagram.schedule ? scene.actors.length + 1 : 0;
    if (!unit) {
      if (!recorder.count) recorder.add(past[0]?.before ?? world);
      for (const event of past.slice(recorder.count - 1)) recorder.add(event.world, event);
    }
    // An actor knows its own operations, but not when they take effect.
    const all = unit ? recorder.scheduled(world, unit) : recorder.bars;
    const bars = knower ? all.map((bar) => ({ ...bar, effect: undefined })) : all;
    const before = goesOn && !unit && !knower && !still.matches ? lengths : undefined;
    lengths = new Painter(group, bars, unit)
      .draw(scene, tools, ({ lane }) => !knower || lane === knower.id, before);

    // A bar is a larger target than its actor, and what readers aim at when they put bars in order.
    for (const bar of group.querySelectorAll(".bar")) {
      const figure = figureOf(group, scene.actors[Number(bar.getAttribute("data-lane"))]);
      if (!unit || !figure?.hasAttribute("data-click")) continue;
      bar.classList.add("clickable");
      // Otherwise the whole picture would get the focus, and an outline.
      bar.addEventListener("mousedown", (event) => event.preventDefault());
      bar.addEventListener("click", (event) => {
        event.stopPropagation();
        figure.dispatchEvent(new MouseEvent("click", event));
      });
    }
  };
};

Object.assign(globalThis, { startDiagram: start });
