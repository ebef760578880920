/**
 * The state of all actors, and the steps that change it, like crates/core/simulation/src/world.rs.
 * A world is never changed in place, so each event of a run can keep the one that it led to. The
 * messages in flight are stored in the run.
 *
 * @import { Actor, BareEvent, Choice, Envelope, Held, Rule, Scene, Trigger, Value, What,
 *   World } from "../types.js"
 *
 * @typedef {(scene: Scene, event: BareEvent, about: any) => BareEvent | undefined} Step adds to an
 *   event what it changes, or returns undefined if it is impossible
 */
import { effect, members, value } from "./evaluate.js";
import { describeStep } from "./step_sentence.js";

/** @type {(trigger: Trigger) => boolean} */
export const isAction = ({ Action: action }) => !!action;
/** Whether an action happens only when it is asked for. @type {(trigger: Trigger) => boolean} */
export const isByHand = ({ Action: action }) => !!action?.by_hand;
/** Whether an action waits for some time. @type {(trigger: Trigger) => boolean} */
export const isTimed = ({ Action: action }) => !!action?.after;
/**
 * Whether an action only chooses the first value of a register.
 * @type {(trigger: Trigger) => boolean}
 */
export const isBeginning = ({ Action: action }) => action?.begins !== undefined;
/** @type {(trigger: Trigger) => boolean} */
const isRestart = ({ Message: message, Action: action }) => !message && !action;
/** @type {(trigger: Trigger, name: number) => boolean} */
const isFor = ({ Message: message }, name) => !!message && message.message === name;

/**
 * A copy of the world in which one actor has the properties in `now`.
 * @type {(world: World, me: Actor, now: Partial<Held>) => World}
 */
const changed = (world, me, now) => ({
  actors: world.actors.map((other, id) => (id === me.id ? { ...other, ...now } : other)),
});

/** @type {(scene: Scene, world: World, me: Actor, rule: Rule, locals: Value[]) => boolean} */
const holds = (scene, world, me, rule, locals) => {
  const { registers } = world.actors[me.id];
  const frame = { scene, world, me, registers, locals };
  return rule.guards.every(({ condition }) => value(condition, frame));
};

/**
 * The index of the first rule of `me` whose trigger satisfies `is` and whose guards hold; -1 if
 * there is none.
 * @type {(scene: Scene, world: World, me: Actor, locals: Value[], is: (on: Trigger) => boolean)
 *   => number}
 */
const firstFor = (scene, world, me, locals, is) =>
  me.rules.findIndex((rule) => is(rule.trigger) && holds(scene, world, me, rule, locals));

/**
 * The locals with which an action can begin: one list for each parameter that may be chosen.
 * @type {(scene: Scene, world: World, me: Actor, rule: Rule) => Value[][]}
 */
export const parameters = (scene, world, me, { trigger }) => {
  const { registers } = world.actors[me.id];
  const frame = { scene, world, me, registers, locals: [] };
  const choices = trigger.Action?.choices;
  return choices ? members(value(choices, frame)).map((one) => [one]) : [[]];
};

/**
 * The first values that can still be chosen for an actor.
 * @type {(scene: Scene, world: World, me: Actor) => Choice[]}
 */
export const openInitialChoices = (scene, world, me) =>
  me.rules.flatMap((it, rule) =>
    world.actors[me.id].open.includes(/** @type {number} */ (it.trigger.Action?.begins))
      ? parameters(scene, world, me, it).map((locals, nth) => ({ rule, nth, locals }))
      : []);

/**
 * The actions that an actor can do, each with every parameter with which it can.
 * @type {(scene: Scene, world: World, me: Actor) => Choice[]}
 */
export const enabled = (scene, world, me) =>
  me.rules.flatMap((it, rule) =>
    isAction(it.trigger) && !isBeginning(it.trigger)
      ? parameters(scene, world, me, it).flatMap((locals, nth) =>
        holds(scene, world, me, it, locals) ? { rule, nth, locals } : [])
      : []);

/**
 * The ways in which an actor can be isolated: from all others, or from the actors of the service on
 * the other side of a partition.
 */
export const [ISOLATED, SPLIT_OFF] = [1, 2];

/**
 * For each fault, whether it would change an actor in this state.
 * @type {Record<string, (held: Held) => boolean>}
 */
export const CHANGES = {
  kill: ({ alive }) => alive,
  restart: ({ alive }) => !alive,
  isolate: ({ apart }) => apart !== ISOLATED,
  split: ({ apart }) => apart !== SPLIT_OFF,
  heal: ({ apart }) => !!apart,
};

/**
 * Applies a step to an actor and returns the event, with the world after it. Undefined if the step
 * is impossible.
 * @param {Scene} scene
 * @param {World} world
 * @param {What} what
 * @param {Actor} me
 * @param {any} about the choice for "do", or the message for a step that concerns one
 * @returns {BareEvent | undefined}
 */
export function apply(scene, world, what, me, about) {
  if (CHANGES[what] && !CHANGES[what](world.actors[me.id])) return undefined;
  /** @type {BareEvent} */
  const event = { what, me, sent: [], resets: [], said: "", before: world, world, at: 0 };
  return STEPS[what](scene, event, about);
}

/**
 * What an actor does next: "handle" to handle the oldest waiting message that it can, or an action
 * that `fits`. Undefined if there is nothing to do.
 * @type {(scene: Scene, world: World, me: Actor, fits: (trigger: Trigger) => boolean)
 *   => "handle" | Choice | undefined}
 */
export function nextActivity(scene, world, me, fits) {
  const { alive, inbox } = world.actors[me.id];
  if (!alive) return undefined;
  if (inbox.some((envelope) => ruleFor(scene, world, me, envelope) >= 0)) return "handle";
  return enabled(scene, world, me).find(({ rule }) => fits(me.rules[rule].trigger));
}

/** @type {(scene: Scene, world: World, me: Actor, envelope: Envelope) => number} */
const ruleFor = (scene, world, me, { name, carries, from }) =>
  firstFor(scene, world, me, [...carries, from], (on) => isFor(on, name));

/**
 * Changes the actor that an event has happened to.
 * @type {(event: BareEvent, now: Partial<Held>) => BareEvent}
 */
const after = (event, now) => {
  event.world = changed(event.world, event.me, now);
  return event;
};

/** @type {Step} */
function deliverMessage(scene, event, envelope) {
  const { me, before } = event;
  const { alive, inbox } = before.actors[me.id];
  event.cut = alive ? cutOffEndpoint(before, envelope.from, me) : undefined;
  if (!alive || event.cut) return dropMessage(scene, event, envelope);

  event.envelope = envelope;
  const isQueued = me.rules.some(({ trigger }) =>
    isFor(trigger, envelope.name) && trigger.Message?.queued);
  if (isQueued) return after(event, { inbox: [...inbox, envelope] });
  return handleMessage(scene, event, envelope);
}

/**
 * @param {Scene} scene
 * @param {BareEvent} event
 * @param {Envelope} envelope
 * @param {Partial<Held>} [now] what the step changes besides
 */
function handleMessage(scene, event, envelope, now) {
  event.envelope = envelope;
  const rule = ruleFor(scene, event.before, event.me, envelope);
  return applyEffect(scene, event, rule, [...envelope.carries, envelope.from], now);
}

/**
 * The actor handles the message that has waited longest among those that it can handle.
 * @type {Step}
 */
function performNextActivity(scene, event) {
  const { me, before } = event;
  const { inbox } = before.actors[me.id];
  const first = inbox.find((envelope) => ruleFor(scene, before, me, envelope) >= 0);
  return first &&
    handleMessage(scene, event, first, { inbox: inbox.filter((one) => one !== first) });
}

/** @type {Step} */
function performAction(scene, event, { rule, nth }) {
  const { me, before } = event;
  const { alive } = before.actors[me.id];

  const all =
    [...(alive ? enabled(scene, before, me) : []), ...openInitialChoices(scene, before, me)];
  const choice = all.find((one) => one.rule === rule && one.nth === nth);
  return choice && applyEffect(scene, event, rule, choice.locals);
}

/**
 * The actor crashes. Everybody else who has a rule for that is told, in a message from itself.
 * @type {Step}
 */
function crashActor({ actors, program }, event) {
  after(event, { alive: false, inbox: [] });

  const name = /** @type {number} */ (program.crash);
  for (const it of actors) {
    if (it === event.me || !it.rules.some(({ trigger }) => isFor(trigger, name))) continue;
    const carried = [...event.before.actors[it.id].carried];
    event.sent.push(sendMessage(carried, it, it, name, [event.me], ""));
    event.world = changed(event.world, it, { carried });
  }
  return event;
}

/** @type {(apart: number) => Step} */
const setConnectivity = (apart) => (_, event) => after(event, { apart });

/**
 * The isolated actor that keeps a message from getting from one actor to another, if any.
 * @type {(world: World, from: Actor, to: Actor) => Actor | undefined}
 */
export function cutOffEndpoint({ actors }, from, to) {
  const is = (/** @type {number} */ how) => (/** @type {Actor} */ { id }) =>
    actors[id].apart === how;
  const ends = [to, from];

  const isolated = ends.find(is(ISOLATED));
  const split = ends.filter(is(SPLIT_OFF));
  return isolated || (split.length === 1 && !ends.some((me) => me.outside) ? split[0] : undefined);
}

/** @type {Step} */
function restartActor(scene, event) {
  const { me, before } = event;
  const held = before.actors[me.id];
  const registers = me.registers.map(({ first, durable }, at) =>
    durable ? held.registers[at] : value(first, { scene, me, locals: [] }));

  const rule = firstFor(scene, changed(before, me, { registers }), me, [], isRestart);
  return applyEffect(scene, event, rule, [], { alive: true, inbox: [], registers });
}

/**
 * Executes a rule of the actor, if there is one.
 * @param {Scene} scene
 * @param {BareEvent} event
 * @param {number} rule its index, or -1
 * @param {Value[]} locals
 * @param {Partial<Held>} [now] what the step changes besides
 */
function applyEffect(scene, event, rule, locals, now = {}) {
  if (rule < 0) return after(event, now);

  const { me, before } = event;
  const held = before.actors[me.id];
  const registers = now.registers || held.registers;
  const frame = { scene, world: before, me, registers, locals };
  const { sends, resets, said, registers: left } = effect(me.rules[rule], frame);

  const carried = [...held.carried];
  const sent = sends.map(({ to, name, carries, shown }) =>
    sendMessage(carried, me, to, name, carries, shown));
  Object.assign(event, { rule, locals, said, sent, resets });
  if (event.what !== "restart") event.said ||= describeStep(scene, event, registers, left);

  const begins = me.rules[rule].trigger.Action?.begins;
  // What is chosen before a scene opens stays so.
  const open = held.open.filter((one) =>
    begins !== undefined && !(scene.isStill && one === begins));
  return after(event, { ...now, registers: left, carried, open });
}

/**
 * A message from one actor to another.
 * @param {number[]} carried how many messages the sender has sent to each actor
 * @param {Actor} from
 * @param {Actor} to
 * @param {number} name
 * @param {Value[]} carries
 * @param {string} shown
 */
function sendMessage(carried, from, to, name, carries, shown) {
  const nth = carried[to.id] || 0;
  carried[to.id] = nth + 1;
  return /** @type {Envelope} */ ({ from, to, name, carries, shown, nth });
}

/** @type {Step} */
const dropMessage = (_, event, envelope) => Object.assign(event, { envelope, lost: true });

/** @type {Step} */
function duplicateMessage(_, event, envelope) {
  const { from, to, name, carries, shown } = envelope;
  const carried = [...event.before.actors[from.id].carried];
  event.envelope = envelope;
  event.sent = [sendMessage(carried, from, to, name, carries, shown)];
  event.world = changed(event.world, from, { carried });
  return event;
}

/** What each step does. @type {Record<What, Step>} */
const STEPS = {
  deliver: deliverMessage,
  handle: performNextActivity,
  do: performAction,
  kill: crashActor,
  restart: restartActor,
  isolate: setConnectivity(ISOLATED),
  split: setConnectivity(SPLIT_OFF),
  heal: setConnectivity(0),
  drop: dropMessage,
  hold: (_, event, envelope) => Object.assign(event, { envelope }),
  duplicate: duplicateMessage,
};
