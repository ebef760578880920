/**
 * Lifts the rows that a sentence is about, and lets the others recede.
 *
 * @import { Actor, Beat } from "../types.js"
 * @import { Figure } from "./figure.js"
 */
import { findAll } from "../../make.js";

/** The most rows that are lifted although the sentence does not name them. */
const CHANGED_ROWS_MAX = 3;
/** With no more actors than this, nobody has to fade for the others to stand out. */
const FEW_ACTORS = 5;

/** @param {Figure} figure */
const roleOf = ({ element }) => element.dataset.role;

/**
 * Lifts the actor whose rule is shown, or else those that a beat is about, or else those that it
 * has changed. If there are any, all that take no part recede, apart from `others`.
 * @type {(svg: SVGSVGElement, figures: Figure[], beat: Beat | undefined,
 *   ruled: Actor | undefined, others: number[]) => void}
 */
export function emphasize(svg, figures, beat, ruled, others) {
  const ids = [...figures.keys()].filter((id) => !figures[id].isOffstage);
  // In the reader's own run, others change all the time, and would flicker.
  const changed = beat?.end ? ids.filter((id) => figures[id].hasFreshValue) : [];
  const named = ids.filter((id) => beat?.look.includes(id));
  const meant = named.length || changed.length > CHANGED_ROWS_MAX ? named : changed;
  const subjects = beat && ruled && ids.includes(ruled.id) ? [ruled.id] : meant;
  const involved = [...subjects, ...meant, ...changed, ...others];

  const hasBystanders = subjects.length > 0 && ids.length > FEW_ACTORS;
  for (const id of ids) {
    const { classList } = figures[id].element;
    classList.toggle("look", named.includes(id));
    classList.toggle("recedes", hasBystanders && !involved.includes(id));
  }
  // The panels are in the order of the cast, which may differ from that of the protocol.
  const rows = findAll("[data-actor]:not(.offstage)", svg)
    .map((element) => figures.findIndex((it) => it.element === element));
  /** If all rows of a lane were lifted, none would stand out. @param {number} id */
  const isLifted = (id) => {
    const lane = ids.filter((it) => roleOf(figures[it]) === roleOf(figures[id]));
    return subjects.includes(id) && (lane.length < 2 || lane.some((it) => !subjects.includes(it)));
  };
  for (const { children } of findAll(".lifts", svg)) {
    [...children].forEach((lift, nth) => lift.classList.toggle("on", isLifted(rows[nth])));
    svg.classList.add("lifting");
  }
}
