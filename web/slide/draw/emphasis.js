/**
 * Outlines the actors that a sentence is about, and lets the others recede. For still pictures,
 * `draw_highlights` in crates/core/draw/src/parts/drawing.rs chooses the same ones.
 *
 * @import { Focus } from "../../shared/api.js"
 */
import { find, findAll } from "../../shared/make.js";

/** The most actors that are outlined although the sentence does not name them. */
const CHANGED_ACTORS_MAX = 3;

/** With no more actors than this, nobody has to fade for the others to stand out. */
const FEW_ACTORS = 5;

/**
 * Outlines the actor whose rule is shown, or else those that a sentence points out, or else those
 * that it has changed. If there are any, all that take no part recede.
 * @param {SVGSVGElement} svg
 * @param {SVGElement[]} figures by the ids of their actors
 * @param {Focus} focus
 * @param {number} [ruled] the actor whose rule is shown
 */
export function emphasize(svg, figures, focus, ruled = -1) {
  const ids = findAll("[data-actor]:not(.offstage)", svg).map((figure) => figures.indexOf(figure));
  const changed = ids.filter((id) => focus.changed.includes(id));
  const named = ids.filter((id) => focus.look.includes(id));
  const meant = named.length || changed.length > CHANGED_ACTORS_MAX ? named : changed;
  const subjects = ids.includes(ruled) ? [ruled] : meant;
  const involved = [...subjects, ...meant, ...changed, ...focus.others];
  const hasBystanders = subjects.length > 0 && ids.length > FEW_ACTORS;
  // The key `lit` introduces some actors. Once the run has begun, its sentences decide who fades.
  const isLit = (/** @type {number} */ id) => figures[id].classList.contains("lit");
  const introduces = ids.some(isLit) && !svg.classList.contains("begun");
  const outlined = subjects.concat(introduces ? ids.filter(isLit) : []);

  for (const id of ids) {
    const { classList, dataset } = figures[id];
    classList.toggle("look", named.includes(id));
    classList.toggle("dim", introduces && !isLit(id) && !involved.includes(id));
    classList.toggle("recedes", hasBystanders && !involved.includes(id));

    // If all actors of a lane were outlined, none would stand out.
    const lane = ids.filter((other) => figures[other].dataset.role === dataset.role);
    const leads = outlined.includes(id) &&
      (lane.length < 2 || lane.some((peer) => !outlined.includes(peer)));
    const rows = findAll(`[data-row="${dataset.actor}"]`, svg);
    classList.toggle("leads", leads && !rows.length);
    for (const row of rows) row.classList.toggle("leads", leads);
  }

  for (const value of findAll(".marked", svg)) value.classList.remove("marked");
  for (const [id, slot] of focus.named ?? []) {
    find(`.v${slot}`, figures[id]).classList.add("marked");
  }
}

/**
 * Outlines the actor to which the leading messages go, unless they go to several, and makes the
 * outlines of those red that have gone wrong. Both depend on what else is in the picture.
 * @param {SVGSVGElement} svg
 */
export function updateOutlines(svg) {
  const arrows = findAll(".trail[data-between]:not(.recedes, [data-course=lost])", svg);
  const receivers = new Set(arrows.map(({ dataset }) => dataset.between?.split(", ")[1]));
  const wrong = findAll("[data-about], .culprit, .dead, [data-actor][data-end='✕']", svg)
    .flatMap(({ dataset }) => dataset.about?.split(", ") ?? dataset.actor);

  for (const { classList, dataset } of findAll("[data-actor], [data-row]", svg)) {
    classList.toggle("receives", receivers.size === 1 && receivers.has(dataset.actor));
    classList.toggle("wrong", wrong.includes(dataset.actor ?? dataset.row));
  }
}
