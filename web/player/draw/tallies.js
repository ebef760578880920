/**
 * Shows progress at its owner: a box for each promise or vote that an actor needs, filled for each
 * that it has. A tally takes the place of the actor's tag.
 *
 * @import { TallyData } from "../../api.js"
 * @import { Scene, World } from "../types.js"
 * @import { Figure } from "./figure.js"
 * @import { Shown } from "./layout.js"
 */
import { setData } from "./palette.js";
import { move, shape } from "./shape.js";

/** @type {(group: Element, tally: TallyData, count: number, letter: number) => number} */
function drawTally(group, { label, needed }, count, letter) {
  const place = { x: -0.2 * letter, dy: ".35em" };
  const text = /** @type {SVGTextElement} */ (shape("text", place, label));
  const side = 0.8 * letter;
  const boxes = Array.from({ length: needed }, (_, nth) => shape("rect", {
    x: nth * letter + 2, y: -side / 2, width: side, height: side, rx: side / 5,
    class: nth < count ? "filled" : "",
  }));
  group.setAttribute("aria-label", `${label} ${count}/${needed}`);
  group.append(text, ...boxes);
  return (text.getComputedTextLength() + (0.2 - needed) * letter) / 2;
}

/**
 * Returns a function that draws the tallies of a world into `layer`, or none.
 * @type {(layer: Element, scene: Scene, figures: Figure[], tallies: TallyData[])
 *   => (world: World | undefined, layout: Shown) => void}
 */
export function talliesOf(layer, scene, figures, tallies) {
  /** @type {{ key?: string, layout?: Shown }[]} */
  const drawn = [];
  const groups = scene.actors.map(() => shape("g", { class: "tally", role: "img" }));
  layer.append(...groups);
  const hasCandidates = !!scene.palette?.marks.some(({ mark }) => mark === "dashed");

  return (world, layout) => scene.actors.forEach(({ id, role }) => {
    const figure = figures[id];
    const own = tallies.filter((it) => it.role === scene.roles[role].name);
    const countOf = (/** @type {TallyData} */ { register }) =>
      /** @type {unknown[] | undefined} */ (world?.actors[id].registers[register])?.length ?? 0;
    // Of several sets, the last one in use counts. Peers collect only now and then.
    const isPeer = hasCandidates || tallies.length === own.length && scene.cast.length === 1;
    const tally = own.findLast(countOf) ?? (isPeer ? undefined : own[0]);
    // Any other state says more, and a set may be left over from an earlier one.
    const isBusy = !figure.isSeenWorking || figure.mark !== (hasCandidates ? "dashed" : undefined);
    const place = layout.actors[id].tally;
    const key = world && tally && place && !isBusy ? `${tally.label} ${countOf(tally)}` : "";

    setData(groups[id], "fill", figure.fill);
    if (drawn[id]?.key === key && drawn[id].layout === layout) return;
    drawn[id] = { key, layout };
    figure.element.classList.toggle("has-tally", !!key);
    groups[id].replaceChildren();
    groups[id].setAttribute("display", key ? "inline" : "none");
    if (!key || !tally || !place) return;
    const letter = layout.tagLetter;
    groups[id].setAttribute("font-size", `${letter}`);
    move(groups[id], place.x + drawTally(groups[id], tally, countOf(tally), letter), place.y);
  });
}
