/** Takes wires out of the way of arrows. */
import { find, findAll } from "../../shared/make.js";

/**
 * Hides the wires that would confuse the arrows of a frame: one that would show beside its own
 * arrow, and those that lead across the arcs between peers.
 * @param {SVGSVGElement} svg
 */
export function hideWiresUnderArrows(svg) {
  const arrows = findAll(".layer .trail", svg).map(({ dataset }) => `${dataset.between}`);
  /** @param {string} ends */
  const joinsPeers = (ends) => {
    const [one, other] = ends.split(", ").map((name) => find(`[data-actor="${name}"]`, svg));
    return one?.dataset.role === other?.dataset.role;
  };
  const isAmongPeers = arrows.length > 0 && arrows.every(joinsPeers);

  for (const line of findAll(".stays[data-between]", svg)) {
    const there = line.dataset.between;
    const back = there.split(", ").reverse().join(", ");
    const isReplaced = arrows.includes(there) || arrows.includes(back);
    line.style.visibility = isReplaced || (isAmongPeers && !joinsPeers(there)) ? "hidden" : "";
  }
}
