/**
 * How long messages travel and actions wait, and what chance chooses, like
 * crates/core/simulation/src/timing.rs. Everything depends on the numbers of a seed, and on how
 * often something has happened before.
 *
 * @import { Actor, Envelope } from "../types.js"
 * @typedef {{ least: number, most: number }} Bounds
 */

/** @type {(numbers: string, one: number, other: number, nth: number) => number} */
const numberAt = (numbers, one, other, nth) =>
  numbers.charCodeAt((one * 37 + other * 11 + (nth % 127) * 53) % 127) - 48;

/** @type {(bounds: Bounds, number: number) => number} */
const sampleRange = ({ least, most }, number) => least + Math.floor(((most - least) * number) / 40);

/**
 * How long a message travels, in milliseconds.
 * @type {(numbers: string, bounds: Bounds, envelope: Envelope) => number}
 */
export const messageLatencyMs = (numbers, bounds, { from, to, nth }) =>
  sampleRange(bounds, numberAt(numbers, from.id, to.id, nth));

/**
 * How long an actor's `nth` wait for an action takes, in milliseconds.
 * @type {(numbers: string, bounds: Bounds, me: Actor, rule: number, nth: number)
 *   => number}
 */
export const timerDurationMs = (numbers, bounds, me, rule, nth) =>
  sampleRange(bounds, numberAt(numbers, me.id, rule, nth));

/**
 * Which of some choices for an action chance takes, after an actor's `nth` wait for it.
 * @template T
 * @param {string} numbers
 * @param {T[]} all
 * @param {Actor} me
 * @param {number} rule
 * @param {number} nth
 */
export const pickArgument = (numbers, all, me, rule, nth) =>
  // The wait itself has used the number for this pair in the other order.
  all[Math.floor((numberAt(numbers, rule, me.id, nth) * all.length) / 41)];
