/**
 * Turns the state of the page into what draw/stage.js shows, and keeps that in view.
 *
 * @import { Shot } from "./draw/stage.js"
 * @import { Context } from "./player.js"
 * @import { PageState } from "./state.js"
 * @import { Happening, Story, Timeline } from "./types.js"
 */
import { find } from "../shared/make.js";
import { figureOf } from "../slide/draw/figure_parts.js";
import { Stage } from "./draw/stage.js";
import { followerOf } from "../slide/follow.js";
import { endOf, eventsOf } from "./simulation/story_timing.js";
import { knowerOf } from "./view.js";

/** @param {Happening} event */
const actorsOf = ({ me, envelope }) => (envelope ? [me.id, envelope.from.id] : [me.id]);

export class Picture {
  #context;
  #svg = find("svg.stage");
  #hasRing = !!find("[data-diagram=ring]");
  #stage;
  /** Puts in another picture if the reader has changed the cast, and returns whether it has. */
  #changeCast;
  #knower;
  #posters;
  #follow;
  /** How the run was last presented. A cover's poster leaves it so. @type {Partial<Shot>} */
  #presentation = {};

  /** @param {Context} context */
  constructor(context) {
    const { scene, run, parts, redraw } = context;
    this.#context = context;
    // This copies the picture, so it comes before the stage has changed anything.
    this.#changeCast = parts.picturesOf?.(scene);
    this.#stage = new Stage(scene, this.#svg, parts);
    this.#follow = followerOf((id) => figureOf(scene.actors[id]));
    this.#knower = knowerOf(scene, redraw);
    this.#posters = parts.posterOf?.(scene, run);
  }

  /** Whose view it shows, and which moment instead of the run's, if any. */
  view() {
    return { knower: this.#knower(), poster: this.#posters?.current() };
  }

  /** Whether it marks values that break a claim. */
  hasBlame() {
    return this.#stage.hasBlame();
  }

  /** @param {PageState} state */
  drawFrame(state) {
    const { scene, parts } = this.#context;
    const { poster, isPreview, reason, subject } = state;
    if (this.#changeCast?.()) {
      this.#svg = find("svg.stage");
      this.#stage = new Stage(scene, this.#svg, parts);
      this.#presentation = {};
    }
    this.#posters?.draw?.(poster);

    const isCover = !!poster && !isPreview;
    this.#svg.classList.toggle("poster", isCover);
    if (!isCover) this.#presentation = this.#present(state);
    const place =
      isCover ? { played: poster.played, now: poster.now, since: poster.now } : this.#place(state);
    this.#stage.draw({ ...this.#presentation, ...place, reason, subject });
  }

  /** Tells the style sheets what kind of run it shows. @param {PageState} state */
  drawStep({ knower, isPreview, line }) {
    const beat = this.#context.run.beat();
    find("main").dataset.beat = `${beat}`;
    this.#svg.classList.toggle("telling", isPreview || beat > 0);
    this.#svg.classList.toggle("known", !!knower);
    this.#svg.classList.toggle("won", line.outcome === "won");
  }

  /**
   * Scrolls to the events of the current step, and to the actors that its author points out.
   * @param {PageState} state
   */
  scrollToStep({ isPreview, isRuleOpen }) {
    if (isPreview) return;
    const { run } = this.#context;
    const story = run.told();
    const beat = run.beat();
    if (story && beat) {
      const events = eventsOf(story, run.played, beat).map(actorsOf);
      this.#follow({ events, look: story.beats[beat - 1].look, isRuleOpen });
    } else {
      const event = run.sentence()?.event;
      if (event) this.#follow({ events: [actorsOf(event)], look: [], isRuleOpen });
    }
  }

  /** @type {(state: PageState) => Partial<Shot>} */
  #present({ line, knower, isPreview }) {
    const { run } = this.#context;
    const common = { isPreview, isSummedUp: line.kind === "summary", offers: () => run.offers() };
    if (!run.isOwn()) return common;
    const milestone = knower ? undefined : line.event;
    const progress = run.hasEnded() ? "ended" : "running";
    return { ...common, milestone, look: line.look, progress };
  }

  /** The reader's place in the run, or that of the preview. @type {(state: PageState) => Shot} */
  #place({ poster, knower }) {
    const { scene, run } = this.#context;
    const { played, now } = poster ?? run;
    const story = poster ? scene.stories[0] : run.told();
    const number = poster?.beat ?? run.beat();
    const since = story && number ? this.#beganAt(story, played, number) : undefined;
    const beat = story?.beats[number - 1];
    return { played, now, since, beat, knower, verdict: run.verdict(), moves: run.isMoving };
  }

  /**
   * The time at which a beat began. What has happened since then stays visible. A beat in which
   * nothing happens comments on the one before, whose traces therefore stay.
   * @type {(story: Story, played: Timeline, beat: number) => number}
   */
  #beganAt(story, played, beat) {
    // Outlines and rings already show what has come of earlier messages.
    const keepsTraces = !this.#context.scene.outlines && !this.#hasRing;
    let first = beat;
    played.advance(endOf(story, beat));
    while (keepsTraces && first > 1 && !eventsOf(story, played, first).length) first -= 1;
    return endOf(story, first - 1);
  }
}
