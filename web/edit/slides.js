/**
 * Moves, copies, hides, removes and adds slides in the overview.
 *
 * @import { LessonSlides, SlideAction, SlideSummary } from "../api.js"
 * @import { Live } from "./types.js"
 */
import { make } from "../make.js";
import { Desk, button } from "./desk.js";

export class SlideEditor {
  /** All slides in their order, with those that are hidden. @type {SlideSummary[]} */
  slides = [];
  /** @type {LessonSlides[]} */
  lessons = [];
  /** The card of each slide. @type {HTMLElement[]} */
  cards = [];

  /** @param {Live} live */
  constructor(live) {
    const take = button("Take a slide from a lesson", () => this.offerLessons());
    const done = button("Done", () => this.desk.end());
    this.desk = new Desk(live, "Drag a slide, or use the buttons below it", take, done);
    this.desk.ended = () => document.querySelectorAll("[data-card]").forEach((it) => it.remove());
  }

  async begin() {
    const { slides = [], lessons = [], ...answer } = await this.desk.ask({ do: "slides" });
    this.desk.take(answer);
    this.slides = slides;
    this.lessons = lessons;

    const shown = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("#slides ol > li")]);
    this.cards = slides.map((slide) => (slide.hidden ? hiddenCard(slide) : shown.shift() ||
      hiddenCard(slide)));
    this.cards.forEach((card, nth) => {
      if (!card.isConnected) {
        if (nth) this.cards[nth - 1].after(card);
        else document.querySelector("#slides ol")?.prepend(card);
      }
      card.append(this.tools(nth));
    });
  }

  /** The buttons below a slide. @param {number} nth */
  tools(nth) {
    const { hidden } = this.slides[nth];
    const last = this.slides.length - 1;
    const handle = button("⠿", () => {}, "Drag to move");
    handle.addEventListener("pointerdown", (event) => this.drag(event, nth));
    const earlier = button("←", () => this.act(nth, { move: nth - 1 }), "Move back");
    const later = button("→", () => this.act(nth, { move: nth + 1 }), "Move on");
    earlier.disabled = !nth;
    later.disabled = nth === last;
    return make("div", { class: "synod-tools", "data-card": "" }, handle, earlier, later,
      button("Copy", () => this.act(nth, "copy")),
      button(hidden ? "Show" : "Hide", () => this.act(nth, { hide: !hidden })),
      button("Delete", () => this.act(nth, "remove")),
      button("+", () => this.act(nth, "add"), "New slide after this one"));
  }

  /** Changes a slide. @type {(nth: number, action: SlideAction) => Promise<void>} */
  async act(nth, action) {
    const { row, name } = this.slides[nth];
    this.desk.take(await this.desk.ask({ do: "change_slide", row, name, action }));
  }

  /**
   * Moves a slide with the mouse or a finger.
   * @type {(event: PointerEvent, nth: number) => void}
   */
  drag(event, nth) {
    event.preventDefault();
    const card = this.cards[nth];
    const handle = /** @type {HTMLElement} */ (event.target);
    handle.setPointerCapture(event.pointerId);
    card.dataset.moves = "";
    let to = nth;

    /** @param {PointerEvent} event */
    const onMove = ({ clientX, clientY }) => {
      const over = this.cards.findIndex((one) => {
        const { left, right, top, bottom } = one.getBoundingClientRect();
        return clientX >= left && clientX <= right && clientY >= top && clientY <= bottom;
      });
      if (over < 0) return;
      to = over;
      this.cards.forEach((one, at) => one.toggleAttribute("data-goal", at === to && to !== nth));
    };
    handle.addEventListener("pointermove", onMove);
    handle.addEventListener("lostpointercapture", () => {
      handle.removeEventListener("pointermove", onMove);
      delete card.dataset.moves;
      this.cards.forEach((one) => one.removeAttribute("data-goal"));
      if (to !== nth) this.act(nth, { move: to });
    }, { once: true });
  }

  /** Lists the slides of all lessons. A chosen one comes behind the last slide. */
  offerLessons() {
    const last = this.slides.length - 1;
    const lessons = this.lessons.map(({ name, title, slides }) => {
      const offers = slides.map(({ row, name: heading }) => {
        const take = () => this.act(last, { take: { lesson: name, row } });
        return make("li", {}, button(heading, take));
      });
      return make("details", {}, make("summary", {}, title), make("ul", {}, ...offers));
    });
    const close = button("Close", () => list.remove());
    const about = { class: "list", role: "region", "aria-label": "Slides of all lessons" };
    const list = make("div", about, close, ...lessons);
    this.desk.root.append(list);
  }
}

/** Stands for a slide that readers do not see. @param {SlideSummary} slide */
function hiddenCard({ name }) {
  return make("li", { "data-card": "", class: "synod-hidden" }, make("p", {}, name));
}
