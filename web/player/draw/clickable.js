/**
 * Elements of the picture that can be clicked.
 *
 * @import { Act, Envelope, Item, Move, Scene } from "../types.js"
 */
import { fill, word } from "../../shared/words.js";
import { doesOf } from "../simulation/faults.js";
import { idOf } from "../simulation/moves.js";
import { clickOf, doableTo, itemsOfFaults } from "../simulation/offers.js";
import { carriedBy, textOf } from "../simulation/story.js";
import { markClickable } from "../../slide/draw/figure_parts.js";

/**
 * @typedef {object} About what an element stands for
 * @property {string} called its name
 * @property {Partial<Move>} target the actor or the message of its moves
 * @property {Item[]} [items] the menu of a message or a queue. That of an actor is in the offers.
 * @property {() => { name: string, value: string }[]} [carries] the values of a message
 * @property {boolean} [isOptional] whether the run does not wait for this actor
 */

/** @type {WeakMap<Element, About>} */
export const ABOUT = new WeakMap();

/** What a click on an element does now. @type {WeakMap<Element, Act | "menu" | undefined>} */
export const ON_CLICK = new WeakMap();

/**
 * Turns an element into a button that does `what`, or into a plain image if there is nothing to do.
 * @type {(scene: Scene, element: SVGElement | HTMLElement, what: Act | "menu" | undefined,
 *   name: string) => void}
 */
export function makeClickable(scene, element, what, name) {
  const label = what ? fill(word("clickable"), { name, does: doesOf(scene, what) }) : name;
  markClickable(element, what, label);
  ON_CLICK.set(element, what);
}

/**
 * Marks an element as a message, and lets readers do to it what they may in its state. If it shows
 * more than the message's text, its name has to begin with that, for those who control by voice.
 * @type {(scene: Scene, element: SVGElement | HTMLElement, envelope: Envelope, state: string,
 *   shown?: string) => void}
 */
export function offerMessage(scene, element, envelope, state, shown) {
  const { from, to, name, nth } = envelope;
  const message = scene.program.messages[name];
  Object.assign(element.dataset, { message, from: from.written, to: to.written, nth, state });

  const route = `from ${from.name} to ${to.name}`;
  const called = `${textOf(scene, envelope)} ${route}`;
  const acts = doableTo(scene, state === "held");
  const items = itemsOfFaults(scene, acts);
  const carries = () => carriedBy(scene, envelope);
  ABOUT.set(element, { called, target: { message: idOf(envelope) }, items, carries });
  const what = /moves|held/.test(state) ? clickOf(scene, acts) : undefined;
  const label = shown ? `${shown} (${route})` : called;
  makeClickable(scene, element, what, state === "lost" ? `${label}, lost` : label);
}
