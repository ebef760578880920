/**
 * Finds out whether a run has ended only because of a limit in its protocol, like
 * crates/core/simulation/src/limit.rs.
 *
 * @import { Happening, Scene, Timeline, Trigger } from "../types.js"
 */
import { fill, word } from "../../shared/words.js";
import { attempt, same } from "./evaluate.js";
import { apply, isByHand, nextActivity } from "./world.js";

/**
 * A sentence about the limit that keeps a run from continuing, for a run that has come to rest or
 * has repeated itself since the time `from`. Empty if it would also end without limits.
 * @type {(scene: Scene, run: Pick<Timeline, "events" | "world">, from?: number) => string}
 */
export function limitReached(scene, { events, world }, from = Infinity) {
  const busy = events.filter(({ at, lost }) => at > from && !lost).map(({ me }) => me);
  const idle = scene.actors.filter((me) => !busy.includes(me));
  const fits = (/** @type {Trigger} */ trigger) => scene.drive === "step" || !isByHand(trigger);

  /** @param {Scene["limits"]} limits */
  const goesOn = (limits) =>
    idle.some((me) =>
      attempt(() => nextActivity({ ...scene, limits }, world, me, fits) !== undefined,
        () => false));

  const { limits } = scene;
  const service = scene.actors.filter(({ outside }) => !outside);
  const isDown = service.length && service.every(({ id }) => !world.actors[id].alive);
  if (isDown || goesOn(limits)) return "";

  const reached = limits.find((_, nth) =>
    goesOn(limits.map(({ name, value: n }, at) =>
      ({ name, value: at > nth || !n ? n : 2 * n + 1 }))));
  return reached ? fill(word("limit_reached"), { limit: reached.name, n: reached.value }) : "";
}

/**
 * Whether a message has had no effect only because its receiver has reached a limit.
 * @type {(scene: Scene, event: Happening) => boolean}
 */
export function isOverLimit(scene, { what, me, envelope, lost, sent, rule, before, world }) {
  const isIdle = what === "deliver" && !lost && !sent.length &&
    same(before.actors[me.id].registers, world.actors[me.id].registers);
  if (!isIdle || !scene.limits.length) return false;

  const limits = scene.limits.map(({ name, value: n }) => ({ name, value: n && 2 * n + 1 }));
  return attempt(() => apply({ ...scene, limits }, before, what, me, envelope)?.rule !== rule,
    () => false);
}
