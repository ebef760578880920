/**
 * Chooses the set whose progress each actor shows. `list_tallies` in
 * crates/core/bake/src/shots/views.rs does the same for baked runs.
 *
 * @import { TallyData } from "../../shared/api.js"
 * @import { Scene, World } from "../types.js"
 * @import { Figure } from "./figure.js"
 * @import { Shown } from "../../slide/draw/layout.js"
 */
import { tallyBoxesOf } from "../../slide/draw/tally_boxes.js";

/**
 * Returns a function that draws the tallies of a world into `layer`, or none.
 * @type {(layer: Element, scene: Scene, figures: Figure[], tallies: TallyData[])
 *   => (world: World | undefined, layout: Shown) => void}
 */
export function talliesOf(layer, scene, figures, tallies) {
  const drawBoxes = tallyBoxesOf(layer, figures.map(({ element }) => element));
  const hasCandidates = !!scene.palette?.marks.some(({ mark }) => mark === "dashed");

  return (world, layout) => drawBoxes((id) => {
    // Any other state says more, and a set may be left over from an earlier one.
    const figure = figures[id];
    const isBusy = !figure.isSeenWorking || figure.mark !== (hasCandidates ? "dashed" : undefined);
    if (!world || isBusy) return undefined;

    const own = tallies.filter((it) => it.role === scene.roles[scene.actors[id].role].name);
    const countOf = (/** @type {TallyData} */ { register }) =>
      /** @type {unknown[] | undefined} */ (world.actors[id].registers[register])?.length ?? 0;
    // Of several sets, the last one in use counts. Peers collect only now and then.
    const isPeer = hasCandidates || tallies.length === own.length && scene.cast.length === 1;
    const tally = own.findLast(countOf) ?? (isPeer ? undefined : own[0]);
    return tally && { ...tally, count: countOf(tally) };
  }, layout);
}
