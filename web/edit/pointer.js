/**
 * Lets an author play to a moment, point at values in the picture, and say what they mean. The
 * server finds out how to write it.
 *
 * @import { Desk } from "./desk.js"
 * @import { Condition as Reading, ConditionPurpose } from "../api.js"
 * @import { Live } from "./types.js"
 */
import { make } from "../make.js";
import { putBeside } from "./beside.js";
import { button } from "./desk.js";
import { questionAbout } from "./question.js";
import { currentRun } from "./recorder.js";
import { wayTo } from "./way.js";

/** What a moment can mean. @type {[ConditionPurpose | "begin", string][]} */
const MEANINGS = [
  ["never", "This must never happen"],
  ["possible", "This can always still happen"],
  ["goal", "Readers should get here"],
  ["answer", "Ask readers about this"],
  ["begin", "The slide begins here"],
];
/** How many readings are offered at first. */
const FIRST = 3;

export class Pointer {
  /** @type {Set<Element>} */
  chosen = new Set();
  /** @type {ReturnType<typeof questionAbout> | undefined} */
  question;
  /** How often something has been shown. */
  turn = 0;
  /** What the author is about to say. */
  meaning = MEANINGS[0][0];

  /**
   * @param {Live} live
   * @param {Desk} desk
   */
  constructor(live, desk) {
    this.live = live;
    this.desk = desk;
    const meanings = MEANINGS.map(([name, words]) => {
      const input = make("input", { type: "radio", name: "meaning", value: name });
      input.checked = name === this.meaning;
      input.addEventListener("change", () => {
        this.meaning = name;
        this.offer();
      });
      return make("label", {}, input, " ", words);
    });
    this.offers = make("div", {});
    const about = { class: "list records meaning", role: "region", "aria-label": "What it means" };
    this.panel = make("div", about, make("p", {}, "What does this moment mean?"),
      make("fieldset", {}, ...meanings), this.offers);
    desk.root.append(this.panel);
    putBeside(this.panel);
    this.offer();
  }

  /** The value that an event is about. @param {EventTarget[]} path */
  static valueIn(path) {
    return path.find((one) => one instanceof Element && one.matches(".value[data-register]"));
  }

  /** Chooses a value, or no longer. @param {Element} value */
  async point(value) {
    if (!this.chosen.delete(value)) this.chosen.add(value);
    value.toggleAttribute("data-pointed", this.chosen.has(value));
    await this.offer();
  }

  /** The run up to this moment. Time stands still while the author thinks. */
  run() {
    const player = /** @type {HTMLElement} */ (document.querySelector("[data-do=play]"));
    if (player.dataset.plays === "true") player.click();
    return currentRun();
  }

  /** What the chosen values may mean, or those that belong to an `answer`. */
  async readings(answer = "") {
    const { page } = this.live;
    const purpose = this.meaning;
    if (purpose === "begin") return [];
    /** @type {[string, string][]} */
    const values = [...this.chosen].map((one) => {
      const { register = "" } = /** @type {SVGElement} */ (one).dataset;
      const { actor = "" } = /** @type {SVGElement} */ (one.closest("[data-actor]")).dataset;
      return [actor, register];
    });
    const run = await this.run();
    const response = await this.desk.ask({ do: "conditions", page, run, purpose, values, answer });
    return response.conditions || [];
  }

  /** Offers what belongs to the chosen meaning, unless the author has gone on. */
  async offer() {
    this.turn += 1;
    const { turn } = this;
    const parts = await this.parts();
    if (turn === this.turn) this.show(...parts);
  }

  /** @returns {Promise<Node[]>} */
  async parts() {
    if (this.meaning === "answer") {
      this.question ||= questionAbout(this);
      await this.question.explain();
      return [this.question.form];
    }
    if (this.meaning === "begin") {
      const begin = button("Begin here", async () => {
        const { page } = this.live;
        this.desk.take(await this.desk.ask({ do: "set_start", page, run: await this.run() }));
      });
      begin.className = "main";
      return [make("p", {}, "Whatever has led to this moment happens before the slide opens. Its "
        + "sentences are removed from the story, and the answers too if no sentence is left."),
      begin];
    }
    if (!this.chosen.size) {
      return [make("p", {}, "Play to a moment that matters, and click the values that make it "
        + "matter.")];
    }

    const offers = (await this.readings()).map((reading) => this.offered(reading));
    const more = make("details", {}, make("summary", {}, "Say it differently"),
      ...offers.slice(FIRST));
    more.hidden = offers.length <= FIRST;
    const words = offers.length ? "What exactly?" : "Click another value, too.";
    return [make("p", {}, words), ...offers.slice(0, FIRST), more];
  }

  /** @param {...Node} parts */
  show(...parts) {
    this.turn += 1;
    this.offers.replaceChildren(...parts);
  }

  /** A button that writes this reading. @param {Reading} reading */
  offered(reading) {
    const does = () => this.meaning === "possible" ? this.mean(reading) : wayTo(this, reading);
    const offered = button(reading.description, does);
    offered.append(make("code", {}, reading.expression));
    return offered;
  }

  /** Writes a reading. With `show_run`, the slide shows a run that leads there. */
  async mean(/** @type {Reading} */ condition, show_run = false) {
    const purpose = show_run ? "goal" : this.meaning;
    if (purpose === "begin") return;
    const { page } = this.live;
    this.show(make("p", {}, "Synod searches all runs …"));
    const answer = await this.desk.ask({ do: "add_claim", page, condition, purpose, show_run });
    this.desk.take(answer);
    if (answer.saved === undefined) await this.offer();
  }

  close() {
    for (const value of this.chosen) value.removeAttribute("data-pointed");
    this.panel.remove();
  }
}
