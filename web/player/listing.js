/**
 * The source of the protocol, in the panel: highlights the rule that ran.
 *
 * @import { Actor, Happening, Rule, Scene } from "./types.js"
 */
import { find, findAll } from "../shared/make.js";
import { bring, chosen } from "../reader/tabs.js";
import { markListing } from "../slide/panels/event_marks.js";
import { isBeginning } from "./simulation/world.js";

/**
 * Whether a rule is in the listing. The choice of a first value is not: it belongs to a register.
 * @param {Rule} rule
 */
const isWritten = ({ trigger }) => !isBeginning(trigger);

/**
 * The index of a rule of an actor among those in the listing.
 * @type {(scene: Scene, me: Actor, rule: number) => number}
 */
function positionOf({ roles }, { role }, rule) {
  const before = roles.slice(0, role).flatMap(({ rules }) => rules);
  return before.filter(isWritten).length + rule;
}

/**
 * The element of a rule of an actor in the listing.
 * @type {(scene: Scene, me: Actor, rule: number) => HTMLElement}
 */
export const listedRule = (scene, me, rule) =>
  findAll(".listing > div")[positionOf(scene, me, rule)];

/**
 * Whether one of these labels strikes out a line that has a switch.
 * @type {(line: HTMLElement, without: string[]) => boolean}
 */
export const isStruck = ({ dataset }, without) =>
  `${dataset.line}`.split(" ").some((label) => without.includes(label));

/**
 * The lines in an element that are struck out: for good by the build, or by one of these labels.
 * @type {(inside: Element, without: string[]) => HTMLElement[]}
 */
export const struckLines = (inside, without) =>
  findAll("s, .struck:not([data-line]), [data-line]", inside)
    .filter((line) => !line.dataset.line || isStruck(line, without));

/**
 * Returns a function that updates the listing for an event.
 * @type {(scene: Scene) => (event: Happening | undefined, without: string[]) => void}
 */
export function listingOf(scene) {
  let isNew = true;
  const code = find("#code");

  /** The position of the rule that ran in an event, if any. @param {Happening} [event] */
  const ruleOf = (event) => {
    const rule = event?.me.rules[event.rule ?? -1];
    return rule && isWritten(rule) ? positionOf(scene, event.me, Number(event.rule)) : undefined;
  };

  return (event, without) => {
    const lit = ruleOf(event);
    markListing(lit);

    // A protocol that lacks a line opens at that line.
    const missing =
      isNew && lit === undefined && chosen() === "code" && struckLines(code, without)[0];
    if (missing) bring(code, missing);
    isNew &&= chosen() !== "code";
  };
}
