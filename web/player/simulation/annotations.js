/**
 * Turns the events and states of a run into what the page shows of them.
 *
 * Much of a picture is computed by the protocol: a register is shown through a template, a badge is
 * the value of a claim, and the marks beside a rule come from running it again. The events and
 * moments of a timeline carry all of that, so the code that draws them only has to read it. For
 * example, when an acceptor that has promised 1 gets the serial 2:
 *
 *     event.textsBefore   ["1", "none"]
 *     event.textsAfter    ["2", "none"]
 *     event.marks         the guard `serial > promised`, with the note "✓ 2 > 1", and so on
 *
 * A run can have thousands of events, of which readers see a few, and trial runs are never drawn.
 * So each annotation is computed when it is read.
 *
 * @import { Actor, BareEvent, Envelope, Happening, Held, Scene, Verdict, World } from "../types.js"
 *
 * @typedef {object} Annotations what an event of a timeline has, beyond its effect on the world
 * @property {string[]} textsBefore the text of each register of its actor, before the event
 * @property {string[]} textsAfter the same after it
 * @property {import("./trace.js").Trace | undefined} marks what each line of its rules has seen and
 *   done. Undefined if no rule is for this event.
 */
import { findBlame } from "./blame.js";
import { pictured } from "./evaluate.js";
import { traceOf } from "./trace.js";
import { judgementsAt } from "./verdict.js";

/**
 * The texts of each actor's state. An event changes only one actor, so most are used many times.
 * @type {WeakMap<Held, string[]>}
 */
const TEXTS = new WeakMap();

/** Adds the annotations to an event. @type {(scene: Scene, event: BareEvent) => Happening} */
export const annotate = (scene, event) => Object.assign(new EventAnnotations(scene, event), event);

/**
 * The text of each register of each actor: `texts[actor.id][register]`.
 * @type {(scene: Scene, world: World) => string[][]}
 */
export const textsIn = (scene, world) => scene.actors.map((me) => textsOf(scene, world, me));

/** The state of a run at one time, with what the page shows of it. */
export class AnnotatedMoment {
  #scene;

  /**
   * @param {Scene} scene
   * @param {Happening[]} past the events up to that time
   * @param {Set<Envelope>} flying the messages in flight, in the order of sending
   */
  constructor(scene, past, flying) {
    this.#scene = scene;
    this.past = past;
    this.flying = flying;
    this.world = past.at(-1)?.world ?? scene.opening;
  }

  /** The text of each register of each actor: `texts[actor.id][register]`. */
  get texts() {
    return textsIn(this.#scene, this.world);
  }

  /** Whether each claim beside the picture holds, and its text for that. */
  get judgements() {
    return judgementsAt(this.#scene, this);
  }

  /**
   * The actors and values that break a claim, if any do.
   * @param {Verdict | undefined} verdict that of the run, if it has been reached
   * @param {boolean} isCurrent whether the sentence below the picture is about that verdict
   */
  blame(verdict, isCurrent) {
    return findBlame(this.#scene, this, verdict, isCurrent);
  }
}

/** @implements {Annotations} */
class EventAnnotations {
  #scene;
  #event;

  /** @param {Scene} scene @param {BareEvent} event */
  constructor(scene, event) {
    this.#scene = scene;
    this.#event = event;
  }

  get textsBefore() {
    return textsOf(this.#scene, this.#event.before, this.#event.me);
  }

  get textsAfter() {
    return textsOf(this.#scene, this.#event.world, this.#event.me);
  }

  get marks() {
    return traceOf(this.#scene, this.#event);
  }
}

/**
 * The text of each register of an actor. It is empty for a register that is never shown.
 * @type {(scene: Scene, world: World, me: Actor) => string[]}
 */
function textsOf(scene, world, me) {
  const held = world.actors[me.id];
  let texts = TEXTS.get(held);
  if (!texts) {
    texts = me.registers.map(({ shown }, register) =>
      (shown ? pictured(scene, me, held.registers, register) : ""));
    TEXTS.set(held, texts);
  }
  return texts;
}
