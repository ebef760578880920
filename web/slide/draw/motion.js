/** How messages move, and whether they should. */

/** Matches if the reader prefers reduced motion. */
export const still = matchMedia("(prefers-reduced-motion: reduce)");

/**
 * How far a message has come at a time, from 0 to 1. One that takes longer pauses halfway.
 * @param {{ left: number, arrives: number }} flight
 * @param {number} at
 * @param {number} travelMs how long a message travels
 */
export function gone({ left, arrives }, at, travelMs) {
  if (arrives - left <= travelMs) return Math.min(1, (at - left) / (arrives - left));
  return Math.max(Math.min(0.5, (at - left) / travelMs), 1 - (arrives - at) / travelMs);
}
