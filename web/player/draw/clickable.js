/**
 * Elements of the picture that can be clicked.
 *
 * @import { Act, Envelope, Item, Moment, Move, Scene } from "../types.js"
 */
import { fill, word } from "../../words.js";
import { doesOf } from "../simulation/faults.js";
import { idOf } from "../simulation/moves.js";
import { clickOf, doableTo } from "../simulation/offers.js";
import { carriedBy, textOf } from "../simulation/story.js";
import { markClickable } from "./figure_parts.js";

/**
 * What an element stands for: its name, the actor or the message of its moves, and the actions
 * that are possible at a given moment. A message also has the names and the values that it carries,
 * and the count of a queue has the items of its menu.
 * @typedef {{ called: string, target: Partial<Move>, can: (moment: Moment) => Act[],
 *   carries?: () => { name: string, value: string }[], items?: Item[], isOptional?: boolean }}
 *   About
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
  const can = () => doableTo(scene, state === "held");
  const carries = () => carriedBy(scene, envelope);
  ABOUT.set(element, { called, target: { message: idOf(envelope) }, can, carries });
  const what = /moves|held/.test(state) ? clickOf(scene, can()) : undefined;
  const label = shown ? `${shown} (${route})` : called;
  makeClickable(scene, element, what, state === "lost" ? `${label}, lost` : label);
}
