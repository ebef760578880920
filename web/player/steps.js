/**
 * The events as a list of steps and as a diagram beside the picture. The present is marked, and a
 * click on any moment goes there.
 *
 * @import { Happening, Run, Scene, Timeline, Told, Verdict } from "./types.js"
 */
import { counted, word } from "../shared/words.js";
import { find, make } from "../shared/make.js";
import { WORK_MAX } from "./playback/source.js";
import { drawSpaceTimeDiagram } from "./draw/space_time_diagram.js";
import { DiagramMarker, markSteps } from "../slide/panels/event_marks.js";
import { clicksKey } from "./simulation/moves.js";
import { lastOf, LISTED_MAX, storyOf } from "./simulation/story.js";
import { chosen } from "../reader/tabs.js";
import { isTold, telling } from "./simulation/story_timing.js";

/** The panels of a run. */
export class EventPanels {
  #scene;
  #run;
  #again;
  #list = find(".story");
  #lanes = find("svg.lanes");
  #marker = new DiagramMarker((time) => this.#go(time));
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

  /**
   * @param {Scene} scene
   * @param {Run} run
   * @param {() => void} again called when more of the demo has been simulated
   */
  constructor(scene, run, again) {
    this.#scene = scene;
    this.#run = run;
    this.#again = again;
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
      if (panel === "lanes") this.#marker.mark(now);
      else markSteps(this.#story, now);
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
    const demo = (!isOther && this.#demo) || this.#run.storyTimeline();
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
      this.#marker.rows = [...heights].map(([at, y]) => ({ at, y }));
    }

    const doubted = events.filter((event) => this.#run.isDoubtful(event));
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
}
