/**
 * Lifts the rows that a sentence is about, and lets the others recede.
 *
 * @import { Focus } from "../../shared/api.js"
 */
import { findAll } from "../../shared/make.js";

/** The most rows that are lifted although the sentence does not name them. */
const CHANGED_ROWS_MAX = 3;

/** With no more actors than this, nobody has to fade for the others to stand out. */
const FEW_ACTORS = 5;

/**
 * Lifts the actor whose rule is shown, or else those that a sentence points out, or else those that
 * it has changed. If there are any, all that take no part recede.
 * @param {SVGSVGElement} svg
 * @param {SVGElement[]} figures by the ids of their actors
 * @param {Focus} focus
 * @param {number} [ruled] the actor whose rule is shown
 */
export function emphasize(svg, figures, focus, ruled = -1) {
  // The panels are in the order of the cast, which may differ from that of the protocol.
  const ids = findAll("[data-actor]:not(.offstage)", svg).map((row) => figures.indexOf(row));
  const changed = ids.filter((id) => focus.changed.includes(id));
  const named = ids.filter((id) => focus.look.includes(id));
  const meant = named.length || changed.length > CHANGED_ROWS_MAX ? named : changed;
  const subjects = ids.includes(ruled) ? [ruled] : meant;
  const involved = [...subjects, ...meant, ...changed, ...focus.others];
  const hasBystanders = subjects.length > 0 && ids.length > FEW_ACTORS;
  // The key `lit` introduces some actors. Once the run has begun, its sentences decide who fades.
  const isLit = (/** @type {number} */ id) => figures[id].classList.contains("lit");
  const introduces = ids.some(isLit) && !svg.classList.contains("begun");

  for (const id of ids) {
    const { classList } = figures[id];
    classList.toggle("look", named.includes(id));
    classList.toggle("dim", introduces && !isLit(id) && !involved.includes(id));
    classList.toggle("recedes", hasBystanders && !involved.includes(id));
  }

  /** If all rows of a lane were lifted, none would stand out. @param {number} id */
  const isLifted = (id) => {
    const lane = ids.filter((other) => figures[other].dataset.role === figures[id].dataset.role);
    return subjects.includes(id) && (lane.length < 2 || lane.some((it) => !subjects.includes(it)));
  };
  for (const { children } of findAll(".lifts", svg)) {
    [...children].forEach((lift, nth) => lift.classList.toggle("on", isLifted(ids[nth])));
    svg.classList.add("lifting");
  }
}
