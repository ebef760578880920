/**
 * Draws the picture of a shot: it gives the figures their poses, paints the frame that the build
 * has placed, and moves the messages. Nothing is searched or computed, apart from how far a message
 * has come.
 *
 * @import { FilmLayout, FilmView } from "../shared/api.js"
 * @import { DecodedFilm } from "./film.js"
 * @import { Mover } from "./messages.js"
 * @import { PARTS } from "./parts.js"
 * @import { Run } from "./run.js"
 *
 * @typedef {(view: FilmView, now: number, layout: FilmLayout) => void} Painter draws a part
 */
import { find, findAll } from "../shared/make.js";
import { emphasize } from "../slide/draw/emphasis.js";
import {
  addPlaySign, animateFill, figureOf, fit, markClickable,
} from "../slide/draw/figure_parts.js";
import { findMessageOf, Frames } from "../slide/draw/frames.js";
import { shape } from "../slide/draw/shape.js";
import { classify, watchSize } from "../slide/draw/stage_parts.js";
import { fill, word } from "../shared/words.js";
import { describeMessage, makeMover } from "./messages.js";

/** The layouts, in the order of the names of a pose. */
const LAYOUTS = ["wide", "beside", "tall"];

export class Picture {
  svg = find("svg.stage");
  /** The figure of each actor. */
  figures;
  #film;
  #run;
  /** The elements of each figure as the build has drawn them, which is how slots count them. */
  #elements;
  /** The values in the slots of each figure. @type {(string | null)[][]} */
  #values = [];
  #frames = new Frames(this.svg);
  #messages = shape("g", {});
  /** Holds the envelopes, which lie on their receivers. */
  #inbox = shape("g", { class: "inbox" });
  /** The messages in the picture, by the index of their sighting. @type {Map<number, Mover>} */
  #movers = new Map();
  #painters;
  /** The name of the layout that the style sheet has chosen. */
  #layout = "";
  #wasMoving = false;

  /**
   * @param {DecodedFilm} film
   * @param {Run} run
   * @param {typeof PARTS.painters} painters
   * @param {() => void} drawAgain called when the picture may have another layout
   */
  constructor(film, run, painters, drawAgain) {
    const { svg } = this;
    this.#film = film;
    this.#run = run;
    this.figures = film.actors.map(figureOf);
    this.#elements = this.figures.map((figure) => [figure, ...findAll("*", figure)]);
    this.figures.forEach(addPlaySign);

    // Messages are drawn below the actors, so that none ever covers a card.
    const [below, above] = this.#frames.groups;
    for (const opening of findAll(".opening", svg)) opening.remove();
    find(".roles", svg).before(...below, this.#messages);
    this.#painters = painters.map((start) => start(svg, this.figures));
    find(".world", svg).append(this.#inbox, ...above);

    watchSize(svg, () => {
      this.#layout = "";
      this.#movers.clear();
      drawAgain();
    });
  }

  /**
   * Draws what stays the same during a shot.
   * @param {number} [ruled] the actor whose rule is shown
   */
  drawShot(ruled) {
    const { svg, figures } = this;
    const run = this.#run;
    const { view } = run.shot();
    const classes = { begun: view.hasBegun, resting: !run.isMoving, telling: run.beat() > 0 };
    for (const [name, isOn] of Object.entries(classes)) svg.classList.toggle(name, isOn);
    svg.dataset.moving = view.nFlying;

    figures.forEach((_, id) => this.#pose(id, view));
    this.#wasMoving = run.isMoving;
    emphasize(svg, figures, view.focus, ruled);

    // All actors are written before any is measured, which would force a layout every time.
    this.#layout ||= LAYOUTS.find((name) =>
      getComputedStyle(find(`[data-lines].${name}`, svg)).display !== "none") ?? LAYOUTS[0];
    figures.forEach((_, id) => this.#markSigns(id, view));
    fit(findAll("[data-actor] .value", svg));

    const { frames } = this.#film.layouts[this.#layout];
    this.#frames.paint(frames[view.frame ?? -1] ?? {}, (elements) => {
      for (const element of elements) {
        const message = findMessageOf(element, this.#film.messages);
        if (message) describeMessage(element, message, element.dataset.state);
      }
    });
    this.#paintMessages();
    classify(svg);
  }

  /** Draws what moves. */
  drawMotion() {
    const { now } = this.#run;
    const { view, run } = this.#run.shot();
    this.svg.dataset.time = Math.floor(now);
    for (const { moveTo } of this.#movers.values()) moveTo(run.flights, now);
    for (const paint of this.#painters) paint(view, now, this.#film.layouts[this.#layout]);
  }

  #paintMessages() {
    const { traffic, view } = this.#run.shot();
    // A message that stays keeps its elements, so that its label does not fade in again.
    this.#movers = new Map(traffic.map((sighting) => [sighting,
      this.#movers.get(sighting) ?? makeMover(this.#film, sighting, this.#layout, this.#frames)]));
    const all = [...this.#movers.values()];
    const movers = all.filter((it) => !it.isEnvelope);
    this.#inbox.replaceChildren(...all.flatMap((it) => (it.isEnvelope ? it.token : [])));
    const elements = movers.flatMap(({ token, arrow }) => [token, arrow]);
    for (const old of [...this.#messages.children]) {
      if (!elements.includes(/** @type {SVGElement} */ (old))) old.remove();
    }

    // Arrows lie behind all tokens, and labels in front.
    for (const { token, arrow } of movers.filter(({ token }) => !token.isConnected)) {
      if (arrow) this.#messages.prepend(arrow);
      this.#messages.insertBefore(token, find(".pill", this.#messages)?.closest(".token") ?? null);
    }

    const inUse = movers.flatMap(({ message: { from, to } }) =>
      [`${from.written}, ${to.written}`, `${to.written}, ${from.written}`]);
    for (const { classList, dataset, style } of findAll("[data-lines] path", this.svg)) {
      const { between } = dataset;
      classList.toggle("busy", inUse.includes(between));
      classList.toggle("cut", !!view.cut?.includes(between));
      const isHidden = classList.contains("stays") && view.hidden?.includes(between);
      style.visibility = isHidden ? "hidden" : "";
    }
    this.svg.classList.toggle("busy", movers.length > 0);
  }

  /** @type {(id: number, view: FilmView) => void} */
  #pose(id, view) {
    const figure = this.figures[id];
    const { values } = this.#film.poses[view.poses[id]];
    if (values === this.#values[id]) return;

    const oldFill = figure.dataset.fill;
    this.#film.actors[id].slots.forEach(([position, attribute], slot) => {
      const element = this.#elements[id][position];
      const value = values[slot];
      if (value === this.#values[id]?.[slot]) return;

      if (!attribute) element.textContent = value;
      else if (value === null) element.removeAttribute(attribute);
      else element.setAttribute(attribute, value);
    });
    this.#values[id] = values;
    animateFill(figure, oldFill, this.#wasMoving);
  }

  /** @type {(id: number, view: FilmView) => void} */
  #markSigns(id, { poses, signs }) {
    const figure = this.figures[id];
    const run = this.#run;
    // A reader who has had their own run is only asked to watch the story.
    const isWatching = !!run.navigation.runBeforeStory();
    // A click may come before the ring, and has to show all the same.
    const pressed = run.motion?.exit?.actor === id;
    const classes = {
      ready: pressed || signs.ready.includes(id),
      suggested: signs.lead === id && !isWatching,
      optional: signs.optional.includes(id) || isWatching,
      pressed,
    };
    for (const [name, isOn] of Object.entries(classes)) figure.classList.toggle(name, isOn);

    const { names } = this.#film.poses[poses[id]];
    const name = names[LAYOUTS.indexOf(this.#layout)] ?? names[0];
    const label = classes.ready ? fill(word("clickable"), { name, does: word("act") }) : name;
    markClickable(figure, classes.ready ? "act" : undefined, label);
  }
}
