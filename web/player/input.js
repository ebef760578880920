/**
 * Turns clicks on the picture, and the keys that do the same, into moves of a run.
 *
 * Whenever an actor or a message is drawn, draw/clickable.js records what its element stands for
 * and what a click on it does. This module finds the element that the reader means, and joins the
 * two records. For example, the figure of the first actor has the target `{ actor: 0 }`. If that
 * actor can act, a click on it calls
 *
 *     run.click({ what: "act", actor: 0 })
 *
 * If there are several things to choose from, a menu opens first. If the actor can do nothing, a
 * notice says why. Both come from the run's offers, like the signs in the picture. Nothing is drawn
 * here: the run reports its change, and player.js then draws the page. Read on at `Run.click` in
 * playback/run.js.
 *
 * @import { About } from "./draw/clickable.js"
 * @import { Actor, Move, Run, Scene } from "./types.js"
 */
import { find, findAll } from "../shared/make.js";
import { say } from "../reader/say.js";
import { fill, word } from "../shared/words.js";
import { listenForPresses } from "../slide/controls/presses.js";
import { ABOUT, ON_CLICK } from "./draw/clickable.js";
import { offer } from "./menu.js";
import { capitalized } from "./simulation/story.js";

/** How far from the middle of a message a click still hits it, in pixels. */
const REACH_PX = 30;

export class PictureInput {
  #scene;
  #run;
  #explainIdle;
  /**
   * The message that was under the pointer when it went down. Messages move, so it may be somewhere
   * else by the time of the click.
   * @type {Element | undefined}
   */
  #aimedAt;

  /**
   * @param {Scene} scene
   * @param {Run} run
   * @param {(actor: Actor) => string} explainIdle a game's reason why an actor cannot act, or ""
   */
  constructor(scene, run, explainIdle) {
    this.#scene = scene;
    this.#run = run;
    this.#explainIdle = explainIdle;
  }

  /**
   * Listens on an element around the picture, which is itself replaced when the cast changes.
   * @param {HTMLElement} container
   */
  listenOn(container) {
    container.addEventListener("pointerdown", (event) => {
      this.#aimedAt = findMessageNear(event);
    });

    listenForPresses(container, (target, nClicks) => {
      if (nClicks > 1 && !takesRepeatedClicks(target)) return;
      const isByPointer = nClicks > 0;
      this.#press(isByPointer && this.#aimedAt?.isConnected ? this.#aimedAt : target);
    });
  }

  /** Makes the move of an element, or opens its menu. @param {Element} target */
  #press(target) {
    const clickable = findClickable(target);
    if (!clickable) return this.#refuse(this.#actorAt(target));

    // This clears the notice about an earlier click.
    say("");
    const { element, about, what } = clickable;
    if (what === "menu") return this.#openMenu(element, about);

    const hasEffect = this.#run.click({ ...about.target, what });
    if (!hasEffect) this.#refuse(this.#actorOf(about));
  }

  /** @type {(element: Element, about: About) => void} */
  #openMenu(element, about) {
    const scene = this.#scene;
    const run = this.#run;
    const actor = this.#actorOf(about);
    const items = actor ? run.offers().menuOf(actor) : about.items ?? [];

    /** @param {Move} move */
    const choose = (move) => {
      const hasEffect = run.make({ ...about.target, ...move });
      if (!hasEffect) this.#refuse(actor);
    };
    offer(scene, run, element, about.called, items, choose, about.carries?.());
  }

  /** Undefined for a message. @param {About} about */
  #actorOf({ target }) {
    return this.#scene.actors.find(({ id }) => id === target.actor);
  }

  /** The actor whose figure, or whose bar in a diagram, has this part. @param {Element} part */
  #actorAt(part) {
    const owner = /** @type {SVGElement?} */ (part.closest("[data-actor], .bar"));
    const { actor, lane } = owner?.dataset ?? {};
    return this.#scene.actors.find(({ id, written }) => written === actor || `${id}` === lane);
  }

  /** Tells the reader why their click has done nothing, if it was on an actor. */
  #refuse(/** @type {Actor | undefined} */ actor) {
    if (!actor) return;
    if (this.#run.isWon()) say(word("game_over"));
    else say(this.#explainIdle(actor) || this.#whyIdle(actor));
  }

  /** Says why an actor cannot act, and whom to click instead. @param {Actor} actor */
  #whyIdle(actor) {
    const scene = this.#scene;
    const { world } = this.#run.shownMoment();
    const { invitation } = this.#run.narrate().asks;
    if (scene.guided && !invitation) return word("no_more_clicks");

    const idle = this.#run.offers().waitsForTimer(actor) ? word("timer_waits") : word("no_action");
    const why = world.actors[actor.id].alive ? idle : `${word("has_crashed")}.`;
    return `${capitalized(fill(why, { who: actor.name }))} ${invitation}`.trim();
  }
}

/** Finds the innermost element around this one that a click does something to. */
function findClickable(/** @type {Element | null} */ element) {
  for (; element; element = element.parentElement) {
    const about = ABOUT.get(element);
    const what = ON_CLICK.get(element);
    if (about && what) return { element, about, what };
  }
  return undefined;
}

/**
 * Whether the second half of a double click counts. Readers may click an actor quickly to let it
 * take several steps. But they do not mean to restart an actor that they have just crashed, to send
 * a request twice, or to deliver the message that has moved up in a queue.
 * @param {Element} target
 */
function takesRepeatedClicks(target) {
  if (target.closest(".queued, .else")) return false;
  const figure = target.closest("[data-actor]");
  return !figure || (ON_CLICK.get(figure) === "act" && !ABOUT.get(figure)?.isOptional);
}

/**
 * Finds the message that a pointer is on or near to. Messages are small and move, so a near miss
 * counts, unless it hits an actor's shape or one of the buttons on it.
 * @type {(event: PointerEvent) => Element | undefined}
 */
function findMessageNear(event) {
  const target = /** @type {Element} */ (event.target);
  const hit = findClickable(target);
  if (hit?.about.target.message) return hit.element;
  if (!target.closest("svg.stage") || target.closest(".badge, .else, .count")) return undefined;

  const messages = findAll("[data-message]:not(.queued)").filter((it) => ON_CLICK.get(it));
  const measured = messages.map((element) => {
    const { x, y, width, height } = (find(".body", element) ?? element).getBoundingClientRect();
    return { element, distance: Math.hypot(x + width / 2 - event.x, y + height / 2 - event.y) };
  });
  const [nearest] = measured.sort((a, b) => a.distance - b.distance);
  return nearest?.distance < REACH_PX ? nearest.element : undefined;
}
