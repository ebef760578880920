/**
 * Finds out whether a dare can still be won, and which guard keeps an actor from acting.
 *
 * @import { Actor, Click, Moment, Move, Read, Scene, Timeline, World } from "../types.js"
 */
import { show, valueOrMissing } from "./evaluate.js";
import { idOf } from "./moves.js";
import { doable, doableTo } from "./offers.js";
import { asBinary } from "./syntax.js";
import { clickOptions, hashWorld, playRun } from "./timeline.js";
import { heldBy } from "./verdict.js";
import { isByHand, isTimed, parameters } from "./world.js";

/**
 * Every move that a reader can make at a moment: a click without its time.
 * @type {(scene: Scene, moment: Moment) => Move[]}
 */
const movesOf = (scene, moment) => [
  ...scene.actors.flatMap((me) => [
    ...clickOptions(scene, moment, me).map((one) => (one === "handle"
      ? { what: "act", actor: me.id }
      : { what: "do", actor: me.id, rule: one.rule, choice: one.nth })),
    ...doable(scene, moment, me)
      .filter((what) => !/act|do/.test(what))
      .map((what) => ({ what, actor: me.id })),
  ]),
  ...[...moment.flying].flatMap((envelope) =>
    doableTo(scene).map((what) => ({ what, message: idOf(envelope) }))),
];

/**
 * Whether no moves after these clicks lead to a verdict. The search is breadth-first, and answers
 * false if it would have to try more than `budget` moves. So a budget of 0 asks whether there is no
 * move at all.
 * @type {(scene: Scene, seed: number, clicks: Click[], budget: number) => boolean}
 */
export function isDeadEnd(scene, seed, clicks, budget) {
  /** @type {Map<number, { clicks: Click[], played: Timeline }>} */
  const states = new Map([[-1, { clicks, played: playRun(scene, seed, clicks) }]]);

  // The loop also visits the states that it adds.
  for (const { clicks: before, played } of states.values()) {
    const at = (before.at(-1)?.at ?? 0) + 1;
    for (const move of movesOf(scene, played.at(at))) {
      if (!budget--) return false;
      const after = [...before, { ...move, at }];
      const next = playRun(scene, seed, after, Infinity, played);
      if (next.verdict) return false;

      const state = hashWorld(next, false);
      if (!next.stopped && !states.has(state)) states.set(state, { clicks: after, played: next });
    }
  }
  return true;
}

/**
 * The first guard that does not hold in the first action that a click on an actor could start: the
 * indexes of the rule and of the guard, and the values that make it false. These are both sides of
 * an equation, or else the registers that decide it.
 * @type {(scene: Scene, world: World, me: Actor)
 *   => { rule: number, guard: number, values: string } | undefined}
 */
export function falseGuard(scene, world, me) {
  const rule = me.rules.findIndex(({ trigger, guards }) =>
    guards.length && (isByHand(trigger) || isTimed(trigger)));
  if (rule < 0) return undefined;

  const { registers } = world.actors[me.id];
  const [locals = []] = parameters(scene, world, me, me.rules[rule]);
  for (const [guard, { condition }] of me.rules[rule].guards.entries()) {
    /** @type {Read[]} */
    const read = [];
    const frame = { scene, world, me, registers, locals, read };
    if (valueOrMissing(condition, frame)) continue;

    // `a implies b` is compiled to `not a or b`, and what matters is why `b` is false.
    const outer = asBinary(condition);
    const isImplication = outer.operator === "Or" && outer.left.Not;
    const { operator, left, right } = isImplication ? asBinary(outer.right) : outer;
    const holders = [...new Set(read.map(({ actor }) => actor))];
    const values = operator === "Equal"
      ? [left, right].map((side) => show(valueOrMissing(side, frame))).join(" ≠ ")
      : holders.map((actor) => heldBy(world, actor, read)).join("; ");
    return { rule, guard, values };
  }
  return undefined;
}
