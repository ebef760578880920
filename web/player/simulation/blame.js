/**
 * Finds the actors and the values that break a claim at a moment, for the picture to mark.
 *
 * The evaluator records which registers decide a claim. If "all learners agree" fails because one
 * learner has `x` and another has `y`, these two are to blame, and their values *differ*.
 *
 * @import { Actor, Moment, Read, Scene, Verdict, World } from "../types.js"
 *
 * @typedef {object} Blame
 * @property {Actor[]} who
 * @property {Read[]} read their values
 * @property {boolean} differ whether they disagree, or else do the same, like two leaders
 */
import { same, valueOrMissing } from "./evaluate.js";
import { asClaimAboutEach } from "./syntax.js";

/** What somebody holds who has not decided; see crates/core/scene/src/picture/frames/overlay.rs. */
const NO_VALUES = [null, "nothing", "nobody", "undecided"];

/** @type {(world: World, value: Read) => any} */
const heldIn = ({ actors }, { actor: { id }, register }) =>
  (register < 0 ? actors[id].alive : actors[id].registers[register]);

/** @type {(world: World, who: Actor[], read: Blame["read"]) => Blame} */
function blameFor(world, who, read) {
  /** @type {(value: Read) => string | undefined} */
  const nameOf = ({ actor, register }) => actor.registers[register]?.name;
  const differing = read.filter((one) => nameOf(one) && read.some((other) =>
    nameOf(one) === nameOf(other) && !same(heldIn(world, one), heldIn(world, other))));
  // If more actors are involved, their values may differ without being compared.
  const differ = differing.length > 0 && (who.length === 2 || differing.length === read.length);
  // What those who disagree have in common, such as being loyal, is not to blame.
  return { who, read: differ ? differing : read, differ };
}

/**
 * If one actor breaks a claim about each actor, the others that break it with the same values.
 * @type {(state: Pick<Moment, "world" | "flying"> & { scene: Scene }, verdict: Verdict) => Actor[]}
 */
function findEqualOffenders(state, { who: [first, second], read = [], claim }) {
  const { role, body } = asClaimAboutEach(claim);
  if (!first || second || role !== first.role) return [];
  /** @param {Actor} actor */
  const values = (actor) => read.map(({ register }) => heldIn(state.world, { actor, register }));
  return state.scene.actors.filter((actor) =>
    actor !== first && actor.role === role && same(values(actor), values(first)) &&
    valueOrMissing(body, { ...state, locals: [actor] }) === false);
}

/**
 * Returns what breaks a claim at a moment, if anything does.
 * @param {Scene} scene
 * @param {Moment} moment
 * @param {Verdict | undefined} verdict that of the run, if it has been reached
 * @param {boolean} isNow whether the caption speaks of the verdict
 * @returns {Blame | undefined}
 */
export function findBlame(scene, { world, flying }, verdict, isNow) {
  if (verdict?.isBroken) {
    const { who, read = [], event } = verdict;
    // A story may go on to draw its conclusion, while the picture still shows the same values.
    const isStill = read.length > 0 &&
      read.every((value) => same(heldIn(world, value), heldIn(event.world, value)));
    if (isNow || isStill) {
      const others = findEqualOffenders({ scene, world, flying }, verdict);
      const more = others.flatMap((actor) => read.map(({ register }) => ({ actor, register })));
      return blameFor(world, [...who, ...others], [...read, ...more]);
    }
  }

  // A claim beside the picture is often false for want of something, which nobody is to blame for.
  // So only a disagreement counts, once both have a value. Unless the judge has words for it
  // already, that waits until no message can settle it.
  for (const { condition: claim } of scene.judges.filter(({ no }) => no || !flying.size)) {
    /** @type {Blame["read"]} */
    const read = [];
    if (valueOrMissing(claim, { scene, world, flying, locals: [], read }) !== false) continue;
    const blame = blameFor(world, [...new Set(read.map(({ actor }) => actor))], read);
    const isUndecided = blame.read.some((value) => NO_VALUES.includes(heldIn(world, value)));
    if (blame.differ && blame.who.length === 2 && !isUndecided) return blame;
  }
  return undefined;
}
