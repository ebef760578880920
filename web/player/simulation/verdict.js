/**
 * Finds the claims that a run violates and the goals that it reaches, like
 * crates/core/scene/src/play/verdict.rs.
 *
 * @import { Actor, Constant, Envelope, Expr, Happening, Moment, Never, Register, Scene, Value,
 *   Read, Verdict, World } from "../types.js"
 * @import { RoleRegister } from "./decode.js"
 */
import { fill, word } from "../../shared/words.js";
import { constantOf, MISSING, same, show, text, valueOrMissing } from "./evaluate.js";
import { capitalized } from "./story.js";
import { isBeginning } from "./world.js";

/**
 * Whether a step respects an invariant: a value must never change, never decrease, or never become
 * false again.
 * @type {(never: Never, old: Value, now: Value) => boolean}
 */
function isChangeAllowed(never, old, now) {
  if (same(old, now)) return true;
  if (never === "Ends") return !old;
  if (old === null) return true;
  // Only numbers can decrease.
  const hasGrown = /** @type {any} */ (old) < /** @type {any} */ (now);
  return never === "Decreases" && now !== null && hasGrown;
}

/**
 * The name of a register for readers: the one in the picture, if its plain value stands behind
 * that.
 * @param {Register} register
 */
export const called = ({ name, shown }) => (shown && !shown.value.length && shown.name) || name;

/**
 * Describes how an event violates an invariant about a register of a role, if it does.
 * @type {(event: Happening, never: Never, of: RoleRegister) => string | undefined}
 */
function ofRegister({ me, before, world }, never, { role, register }) {
  const [old, now] = [before, world].map(({ actors }) => actors[me.id].registers[register]);
  if (role !== me.role || isChangeAllowed(never, old, now)) return undefined;

  const name = called(me.registers[register]);
  const parts = { who: me.name, register: name, before: show(old), after: show(now) };
  return fill(word("register_changed"), parts);
}

/**
 * Describes how an event violates an invariant about a value, if it does. The invariant applies to
 * each of these combinations of locals.
 * @type {(scene: Scene, event: Happening, never: Never, of: Expr, combinations: Constant[][])
 *   => string | undefined}
 */
function ofValue(scene, { before, world }, never, of, combinations) {
  for (const one of combinations) {
    const locals = one.map((each) => constantOf(scene, each));
    const [old, now] = [before, world].map((world) =>
      valueOrMissing(of, { scene, world, locals: [...locals] }));
    if (old === MISSING || now === MISSING || isChangeAllowed(never, old, now)) continue;

    const parts = { before: show(old), after: show(now) };
    const change = never === "Ends" ? word("value_ended") : fill(word("value_changed"), parts);
    const which = locals.map(show).join(", ");
    return which ? fill(word("for_which"), { which, change }) : change;
  }
  return undefined;
}

/**
 * What an actor holds of the values that decide a claim.
 * @type {(world: World, actor: Actor, read: Read[]) => string}
 */
export function heldBy(world, actor, read) {
  const { alive, registers } = world.actors[actor.id];
  const own = read.filter((one) => one.actor === actor).map(({ register: at }) => {
    if (at < 0) return alive ? word("not_crashed") : word("crashed");
    return `${called(actor.registers[at])} ${show(registers[at])}`;
  });

  const values = [...new Set(own)].reduce((first, last) => fill(word("and"), { first, last }));
  return fill(word("has"), { who: actor.name, values });
}

/**
 * The verdict on an event: the violated claim or the reached goal, in words.
 * @param {Scene} scene
 * @param {Happening} event
 * @param {Set<Envelope>} flying the messages in flight after it
 * @returns {Verdict | undefined}
 */
export function verdictOf(scene, event, flying) {
  const { me, world, at } = event;
  /** @type {(words: string, all: string[], who: Actor[]) => Omit<Verdict, "sign">} */
  const verdict = (words, all, who) => {
    // Lists and sets already contain commas.
    const between = all.some((one) => one.includes(",")) ? "; " : ", ";
    const sentence = `${words}${all[0] ? ": " : ""}${all.join(between)}.`;
    return { event, at, who, words: sentence, isBroken: true };
  };

  // No step invariant is about the choice of a first value: the run might have begun with it.
  const rule = me.rules[event.rule ?? -1];
  const steps = rule && isBeginning(rule.trigger) ? [] : scene.steps;
  for (const { words, sign, never, target, value, combinations } of steps) {
    const told = target
      ? ofRegister(event, never, target)
      : ofValue(scene, event, never, value, combinations);
    if (!told) continue;

    // How a register has changed is a sentence of its own.
    /** @type {Read[]} */
    const read = target ? [{ actor: me, register: target.register }] : [];
    const about = { read, sign, isBroken: true };
    if (words !== sign) return { ...verdict(words, [told], target ? [me] : []), ...about };
    return { event, at, who: [me], ...about, words: capitalized(`${words} ${told}.`) };
  }

  for (const { words, sign, isGoal, condition: body, say } of scene.claims) {
    /** @type {Read[]} */
    const read = [];
    /** @type {Value[]} */
    const locals = [];
    if (valueOrMissing(body, { scene, world, flying, locals, read }) !== isGoal) continue;

    const who = [...new Set(read.map(({ actor }) => actor))];
    const values = () => who.map((one) => heldBy(world, one, read));
    const about = { read, sign, claim: body, isBroken: !isGoal };
    if (!say.length) return { ...verdict(words, values(), who), ...about };

    const said = text(say, { scene, world, flying, locals }, MISSING);
    return { event, at, who, ...about, words: capitalized(`${words} ${said}`) };
  }
  return undefined;
}

/**
 * Whether each judge holds at a moment, and its text for that. An actor that is cut off is up, but
 * cannot answer. If the result depends on that, there is no text.
 * @type {(scene: Scene, moment: Moment) => { holds: Value, words: string }[]}
 */
export function judgementsAt(scene, { world, flying }) {
  const actors = world.actors.map((held) => ({ ...held, alive: held.alive && !held.apart }));
  return scene.judges.map(({ condition: claim, yes, no }) => {
    const [holds, holdsAnyway] = [world, { actors }].map((world) =>
      valueOrMissing(claim, { scene, world, flying, locals: [] }));
    const words = holds === MISSING ? MISSING : holds ? yes : no;
    return { holds, words: holds === holdsAnyway ? words : "" };
  });
}
