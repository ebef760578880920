/**
 * Shows the messages of a game, which wait until the reader delivers them: in slots at their
 * receivers, or on a phone in one list below the picture.
 *
 * @import { Rect } from "../../shared/api.js"
 * @import { Actor, Envelope, Item, Moment, Scene } from "../types.js"
 * @import { Shown } from "../../slide/draw/layout.js"
 *
 * @typedef {(envelope: Envelope) => Record<string, string>} StyleOf
 */
import { find, findAll, make } from "../../shared/make.js";
import { counted, word } from "../../shared/words.js";
import { show, withDashes } from "../simulation/evaluate.js";
import { doesOf } from "../simulation/faults.js";
import { idOf } from "../simulation/moves.js";
import { doableTo } from "../simulation/offers.js";
import { textOf } from "../simulation/story.js";
import { ABOUT, makeClickable, offerMessage } from "./clickable.js";
import { move, shape } from "../../slide/draw/shape.js";
import { MESSAGES_MAX } from "../playback/source.js";
import { still } from "../../slide/draw/motion.js";

/** How long a delivered message takes into its receiver, in milliseconds. */
const DELIVERY_MS = 250;

/** The name on the shape of an actor. @param {Actor} me */
const nameOf = ({ name, short }) => (name.length > 3 ? short : name);

/**
 * The text of a waiting message. If others from its sender have the same text but other contents,
 * it is followed by the values that tell them apart: "accept x (3)".
 * @type {(scene: Scene, envelope: Envelope, waiting: Set<Envelope>) => string}
 */
export function labelOf(scene, envelope, waiting) {
  const text = textOf(scene, envelope);
  /** @param {Envelope} it */
  const contentsOf = ({ name, carries }) =>
    [scene.program.messages[name], ...carries.map((value) => withDashes(show(value)))];
  const twins = [...waiting]
    .filter((it) => it.from === envelope.from && textOf(scene, it) === text).map(contentsOf);
  // The first difference between each two is enough, and a slot has little room.
  const places = twins.flatMap((one) =>
    twins.map((other) => one.findIndex((value, nth) => value !== other[nth])));
  const values = contentsOf(envelope).filter((_, nth) => places.includes(nth));
  return values.length ? `${text} (${values.join(", ")})` : text;
}

/**
 * Gives each waiting message a slot, as far as there are any. It keeps that until it is delivered,
 * and no other takes its place at that moment unless the queue would be empty. The result depends
 * only on the run, so it is the same after Undo.
 * @param {Scene} scene
 * @param {Moment} moment
 * @param {(envelope: Envelope) => { queue: number, size: number }} queueOf
 * @returns {Map<Envelope, number>}
 */
export function assignSlots({ begun }, { past, flying }, queueOf) {
  /** @type {Map<Envelope, number>} */
  const slots = new Map();
  const waiting = new Set(begun);
  /** @param {Envelope} envelope */
  const listTaken = (envelope) => [...slots]
    .filter(([it]) => queueOf(it).queue === queueOf(envelope).queue)
    .map(([, slot]) => slot);
  /** @param {Envelope[]} envelopes */
  const fill = (envelopes) => {
    for (const envelope of envelopes.filter((it) => !slots.has(it))) {
      const taken = listTaken(envelope);
      let slot = 0;
      while (taken.includes(slot)) slot += 1;
      if (slot < queueOf(envelope).size) slots.set(envelope, slot);
    }
  };

  fill([...waiting]);
  /** @type {Envelope[]} */
  let ended = [];
  past.forEach(({ what, envelope, sent, at }, nth) => {
    for (const it of sent) waiting.add(it);
    if (envelope && /deliver|drop/.test(what) && waiting.delete(envelope)) ended.push(envelope);
    if (past[nth + 1]?.at === at) return;
    fill([...waiting]);
    for (const it of ended) slots.delete(it);
    fill([...waiting].filter((it) => !listTaken(it).length));
    ended = [];
  });
  return new Map([...slots].filter(([it]) => flying.has(it)));
}

/**
 * A slot points at its receiver. A text that is too long for it is compressed.
 * @type {(envelope: Envelope, label: string, slot: Rect, layout: Shown)
 *   => { parts: Element[], fit: () => void }}
 */
function drawSlot(envelope, label, { x, width, height }, { actors, smallLetter: letter }) {
  const offset = actors[envelope.to.id].shape.x - x;
  const side = Math.abs(offset) > width / 2 ? Math.sign(offset) : 0;
  const [right, down, tip] = [width / 2, height / 2, 0.55 * letter];
  const [start, end] = [side < 0 ? tip - right : -right, side > 0 ? right - tip : right];
  const d = `M${start} ${-down}H${end}L${right} 0 ${end} ${down}H${start}L${-right} 0z`;

  const place = { x: start + letter / 3, dy: ".35em" };
  const text = /** @type {SVGTextElement} */ (shape("text", place));
  const sender = shape("tspan", { class: "sender" }, `${nameOf(envelope.from)}: `);
  text.append(sender, label);
  const fit = () => {
    const room = end - start - letter / 2;
    if (text.getComputedTextLength() <= room) return;
    text.setAttribute("textLength", `${room}`);
    text.setAttribute("lengthAdjust", "spacingAndGlyphs");
  };
  return { parts: [shape("path", { class: "body", d }), text], fit };
}

/**
 * Draws the number of the messages that wait at an actor without a slot. A click lists all
 * that wait there.
 * @type {(scene: Scene, me: Actor, others: Envelope[], labels: Map<Envelope, string>,
 *   layout: Shown) => Element}
 */
function drawCount(scene, me, others, labels, { actors, smallLetter: letter }) {
  const { shape: { x, y, width, height }, queue } = actors[me.id];
  const badge = shape("g", { class: "count", "font-size": letter, "data-count": me.written });
  badge.append(shape("circle", { r: 0.8 * letter }),
    shape("text", { dy: ".35em" }, `${queue ? "+" : ""}${others.length}`));
  // It stays clear of the shape and of the tag below that, because a tap there means the actor.
  move(badge, x - width / 2 - letter / 2, y - height / 2);

  const waiting = [...labels.keys()].filter((it) => it.to === me);
  const called = `${me.name}: ${counted(word("queued"), waiting.length)}`;
  /** @type {Item[]} */
  const items = doableTo(scene).flatMap((what) => waiting.map((it) => ({
    words: `${doesOf(scene, what)}: ${labels.get(it)} (${nameOf(it.from)} → ${nameOf(me)})`,
    move: { what, message: idOf(it) },
  })));
  ABOUT.set(badge, { called, target: {}, items });
  makeClickable(scene, badge, "menu", called);
  return badge;
}

export class Queues {
  group = shape("g", { class: "queues" });
  #counts = shape("g", {});
  #list = find(".queue-list") ?? make("div", { class: "queue-list", role: "group" });
  #scene;
  #styleOf;
  /**
   * @type {Map<Envelope,
   *   { element: SVGElement | HTMLElement, label: string, slot: number, area?: Rect }>}
   */
  #drawn = new Map();
  /** What they were last drawn from. @type {any[]} */
  #from = [];

  /** @param {Scene} scene @param {StyleOf} styleOf */
  constructor(scene, styleOf) {
    this.#scene = scene;
    this.#styleOf = styleOf;
    this.group.append(this.#counts);
    this.#list.replaceChildren();
    find("#picture").after(this.#list);
  }

  /** @type {(moment: Moment, layout: Shown) => void} */
  draw(moment, layout) {
    const from = [layout, moment.past.at(-1), moment.flying.size, this.#scene.begun];
    if (from.every((it, nth) => it === this.#from[nth])) return;
    const isRearranged = layout !== this.#from[0];
    this.#from = from;
    const { hasList, actors } = layout;
    this.#list.hidden = !hasList;

    const slots = assignSlots(this.#scene, moment, ({ to }) => (hasList
      ? { queue: 0, size: MESSAGES_MAX }
      : { queue: to.id, size: actors[to.id].queue?.length ?? 0 }));
    const { flying } = moment;
    const labels = new Map([...flying].map((it) => [it, labelOf(this.#scene, it, flying)]));
    const hadFocus = !!find(":is(.queues, .queue-list) :focus-visible");
    for (const [envelope, { element, label, slot, area }] of this.#drawn) {
      if (slots.get(envelope) === slot && labels.get(envelope) === label && !isRearranged) continue;
      this.#drawn.delete(envelope);
      const last = moment.past.findLast((it) => it.envelope === envelope);
      const isDelivered = last?.what === "deliver" && !isRearranged && !hasList && !still.matches;
      if (isDelivered && area) deliver(element, area, actors[envelope.to.id].shape, layout);
      else element.remove();
    }
    const fits = [...slots].filter(([it]) => !this.#drawn.has(it))
      .map(([envelope, slot]) => this.#add(envelope, `${labels.get(envelope)}`, slot, layout));
    for (const fit of fits) fit?.();

    this.#counts.replaceChildren(...this.#scene.actors.flatMap((me) => {
      const others = [...flying].filter((it) => it.to === me && (hasList || !slots.has(it)));
      // The list has the messages of an actor that is not drawn.
      if (hasList && find(`.offstage[data-actor="${me.written}"]`)) return [];
      return others.length ? drawCount(this.#scene, me, others, labels, layout) : [];
    }));
    // Otherwise the next key would go to the page.
    if (hadFocus && document.activeElement === document.body) {
      findAll(":is(.queues, .queue-list) [data-click]").at(0)?.focus({ preventScroll: true });
    }
  }

  /**
   * Returns a function that fits its text.
   * @type {(envelope: Envelope, label: string, slot: number, layout: Shown)
   *   => (() => void) | undefined}
   */
  #add(envelope, label, slot, layout) {
    const { from, to } = envelope;
    const style = this.#styleOf(envelope);
    const area = layout.actors[to.id].queue?.[slot];
    const route = make("small", {}, `${nameOf(from)} → ${nameOf(to)}`);
    const element = area ? shape("g", { ...style, "font-size": layout.smallLetter })
      : make("button", style, route, " ", label);
    element.classList.add("queued");
    const shown = area ? `${nameOf(from)}: ${label}` : element.textContent;
    offerMessage(this.#scene, element, envelope, "moves", shown);
    this.#drawn.set(envelope, { element, label, slot, area });
    if (!area) {
      // The order of the buttons is that of their slots, and the others stay where they are.
      element.style.gridArea = `${Math.floor(slot / 3) + 1} / ${(slot % 3) + 1}`;
      const inOrder = [...this.#drawn.values()].sort((a, b) => a.slot - b.slot);
      this.#list.insertBefore(element, inOrder.find((it) => it.slot > slot)?.element ?? null);
      return undefined;
    }
    const { parts, fit } = drawSlot(envelope, label, area, layout);
    element.append(...parts);
    move(element, area.x, area.y);
    this.#counts.before(element);
    return fit;
  }
}

/**
 * Lets a message shrink into its receiver.
 * @type {(element: Element, slot: Rect, receiver: Rect, layout: Shown) => void}
 */
function deliver(element, slot, { x, y }, { smallLetter }) {
  const start = `translate(${slot.x}px, ${slot.y}px)`;
  const ghost = shape("g", { class: "delivered", "font-size": smallLetter });
  ghost.append(...findAll(".body", element));
  ghost.setAttribute("fill", getComputedStyle(element).getPropertyValue("--tone"));
  element.replaceWith(ghost);
  const transform = [start, `translate(${x}px, ${y}px) scale(0.2)`];
  ghost.animate({ transform }, DELIVERY_MS).onfinish = () => ghost.remove();
}
