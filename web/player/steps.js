/**
 * The events as a list of steps and as a diagram beside the picture. The present is marked, and a
 * click on any moment goes there.
 *
 * @import { Happening, Run, Scene, Timeline, Told, Verdict } from "./types.js"
 */
import { counted, word } from "../words.js";
import { find, findAll, make } from "../make.js";
import { WORK_MAX } from "./playback/clicks.js";
import { drawSpaceTimeDiagram } from "./draw/space_time_diagram.js";
import { shape } from "./draw/shape.js";
import { isDoubtful } from "./simulation/divergence.js";
import { clicksKey } from "./simulation/moves.js";
import { lastOf, LISTED_MAX, storyOf } from "./simulation/story.js";
import { bring, chosen } from "../reader/tabs.js";
import { playRun } from "./simulation/timeline.js";
import { isTold, telling } from "./simulation/story_timing.js";

/** The panels of a run. */
export class EventPanels {
  #scene;
  #run;
  #again;
  #list = find(".story");
  #lanes = find("svg.lanes");
  /** Covers the part of the diagram that is still to come. */
  #future = shape("rect", { class: "future", x: -9, width: 9e3, height: 9e5 });
  /** The demo, as far as it has been simulated. @type {Timeline | undefined} */
  #demo;
  /** The lines that were struck out of it. @type {string[] | undefined} */
  #without;
  /** @type {Timeline | undefined} */
  #seen;
  /** The latest time that the reader has reached in this run. */
  #reached = 0;
  /** What the panels were last drawn from, and the moment that was marked in them. */
  #drawn = "";
  #marked = 0;
  /** @type {Told[]} */
  #story = [];
  /** The height of each moment in the diagram. @type {{ at: number, y: number }[]} */
  #rows = [];

  /**
   * @param {Scene} scene
   * @param {Run} run
   * @param {() => void} again called when more of the demo has been simulated
   */
  constructor(scene, run, again) {
    this.#scene = scene;
    this.#run = run;
    this.#again = again;

    this.#lanes.closest("section").onclick = (/** @type {MouseEvent} */ { clientX, clientY }) => {
      if (!this.#rows.length) return;
      const home = this.#lanes.getScreenCTM().inverse();
      const { y } = new DOMPoint(clientX, clientY).matrixTransform(home);
      this.#go([...this.#rows].sort((a, b) => Math.abs(a.y - y) - Math.abs(b.y - y))[0].at);
    };
  }

  /**
   * Draws the panel that is open.
   * @param {string} end the reason why the run ended, if the reader is at its end
   */
  draw(end) {
    const run = this.#run;
    if (this.#seen !== run.played) this.#reached = 0;
    this.#seen = run.played;
    this.#reached = Math.max(this.#reached, run.now);

    const panel = chosen();
    if (!/lanes|steps/.test(panel)) return;

    const { events: all, verdict } = this.#known();
    const events = panel === "steps" ? lastOf(all, LISTED_MAX) : lastOf(all);
    const key = `${run.seed} ${clicksKey(run.clicks)} ${run.without} ${all.length} ${end} ${panel}`;
    const isNew = this.#drawn !== key;
    // The steps that the build wrote into the page only apply to the unchanged protocol.
    const isStale = events.length || run.clicks.length || !run.isWhole();
    if (isNew && isStale) this.#write(events, all, end, verdict);

    const moment = panel === "lanes" ? run.now : all.filter(({ at }) => at <= run.now).length;
    if (isNew || this.#marked !== moment) {
      const now = run.clicks.length ? run.now : -1;
      if (panel === "lanes") this.#markLanes(now);
      else this.#markSteps(now);
    }

    this.#marked = moment;
    this.#drawn = key;
  }

  /**
   * The known events: all events of a story, or else those up to the latest time that the reader
   * has reached.
   */
  #known() {
    const { clicks, played } = this.#run;
    if (!clicks.length) return this.#demoSoFar();
    if (isTold(this.#scene, clicks)) return played;
    const { events, verdict } = played;
    return { verdict, events: events.filter(({ at }) => at <= this.#reached) };
  }

  /** The demo as far as it has been simulated, which happens bit by bit. */
  #demoSoFar() {
    const scene = this.#scene;
    const isOther = this.#without !== scene.without;
    const demo = (!isOther && this.#demo) || playRun(scene, 0, telling(scene), 0);
    this.#demo = demo;
    this.#without = scene.without;

    demo.advance(Infinity, WORK_MAX);
    if (!demo.rests) setTimeout(this.#again);
    return demo;
  }

  /** @param {number} time */
  #go(time) {
    const run = this.#run;
    if (!run.clicks.length) {
      run.open({ seed: 0, clicks: telling(this.#scene), now: 0, without: run.without });
    }
    run.to(time);
  }

  /** @type {(events: Happening[], all: Happening[], end: string, verdict?: Verdict) => void} */
  #write(events, all, end, verdict) {
    const whole = storyOf(this.#scene, all, verdict);
    this.#story = whole.filter(({ at }) => at >= events[0].at);
    const before = whole.length - this.#story.length;

    if (chosen() === "lanes") {
      const heights =
        drawSpaceTimeDiagram(this.#scene, this.#lanes, events, this.#story, before, verdict);
      this.#rows = [...heights].map(([at, y]) => ({ at, y }));
      this.#lanes.append(this.#future);
    }

    const doubted = events.filter((event) => isDoubtful(this.#scene, event));
    const items = this.#story.map(({ at, me, words }) => {
      const isDoubted = doubted.some((event) => event.at === at && event.me === me);
      const isEnd = verdict?.event.at === at && verdict.event.me === me;
      const button = make("button", {}, isDoubted ? `${words} ${word("may_be_wrong")}` : words);
      button.onclick = () => this.#go(at);
      return make("li", isEnd ? { "data-end": verdict.sign } : {}, button);
    });

    const cut = () => counted(word("left_out"), before);
    if (before) items.unshift(make("li", { class: "cut" }, cut()));
    if (end) items.push(make("li", { class: "cut" }, end));

    this.#list.start = before || 1;
    this.#list.replaceChildren(...items);
  }

  /**
   * Marks the present in the diagram. Before the first click, everything is still to come.
   * @param {number} now
   */
  #markLanes(now) {
    const [rows, lanes] = [this.#rows, this.#lanes];

    const nth = rows.findLastIndex(({ at }) => at <= now);
    const { at, y } = rows[nth] ?? { at: 0, y: 0 };
    const { at: next, y: to } = rows[nth + 1] ?? { at, y };
    const here = next > at ? y + ((to - y) * (now - at)) / (next - at) : y;
    this.#future.setAttribute("y", `${now < 0 ? 9e5 : Math.round(here)}`);

    const panel = lanes.closest("section");
    const { top, height } = lanes.getBoundingClientRect();
    const { top: from, height: room } = panel.getBoundingClientRect();
    const place = top - from + (here * height) / lanes.viewBox.baseVal.height;
    if (now >= 0 && (place < 60 || place > room - 40)) panel.scrollTop += place - room / 2;
  }

  /** Marks the present in the list of steps. @type {(now: number) => void} */
  #markSteps(now) {
    const nth = this.#story.findLastIndex(({ at }) => at <= now);

    const items = findAll("li:not(.cut)", this.#list);
    items.forEach((item, at) => {
      item.ariaCurrent = at === nth ? "step" : null;
      item.classList.toggle("future", now >= 0 && at > nth);
    });
    if (items[nth]) bring(this.#list.closest("section"), items[nth]);
  }
}
