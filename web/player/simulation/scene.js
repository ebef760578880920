/**
 * Turns the data in a page into a scene that can be played.
 *
 * @import { BareEvent, Scene, SceneData, WireScene, World } from "../types.js"
 */
import { decodeScene } from "./decode.js";
import { value } from "./evaluate.js";
import { withoutLines } from "./strike.js";
import { playRun } from "./timeline.js";
import { apply } from "./world.js";

/** @type {(wire: WireScene) => Scene} */
export const prepare = (wire) => sceneFrom(decodeScene(wire));

/** Adds the actors and the opening world to a scene. @type {(data: SceneData) => Scene} */
export function sceneFrom(data) {
  // `strike` fills in the missing properties.
  const scene = /** @type {Scene} */ (
    /** @type {unknown} */ ({ ...data, data, cast: [], opening: { actors: [] } }));
  strike(scene, scene.lacks);
  return scene;
}

/**
 * Strikes out the lines with these labels and restores all others, and does the same with numbers.
 * Runs played before this belong to a different protocol.
 * @type {(scene: Scene, without: string[]) => void}
 */
export function strike(scene, without) {
  Object.assign(scene, withoutLines(scene, without));

  const { actors, roles } = scene;
  for (const me of actors) {
    const { registers, rules } = roles[me.role];
    Object.assign(me, { registers, rules });
  }

  /** @type {World} */
  let world = {
    actors: actors.map((me) => ({
      alive: true,
      registers: me.registers.map(({ first }) =>
        value(first, { scene, me, locals: [] })),
      inbox: [],
      carried: [],
      open: me.rules.flatMap(({ trigger }) => trigger.Action?.begins ?? []),
    })),
  };

  const begun = scene.dead.flatMap((id) => {
    const event = /** @type {BareEvent} */ (apply(scene, world, "kill", actors[id], 0));
    world = event.world;
    return event.sent;
  });

  // There are no timers before a scene opens.
  const untimed = { isStill: true, claims: [], steps: [], opening: world, begun };
  const start = playRun({ ...scene, ...untimed }, 0, scene.start);
  scene.opening = start.world;

  // Everything else has arrived.
  scene.begun = scene.drive === "network" ? [...start.flying] : [];
}
