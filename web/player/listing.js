/**
 * The source of the protocol, in the panel: highlights the rule that ran.
 *
 * @import { Actor, Happening, Rule, Scene } from "./types.js"
 */
import { find, findAll } from "../make.js";
import { bring, chosen } from "../reader/tabs.js";
import { isBeginning } from "./simulation/world.js";

/**
 * Whether a rule is in the listing. The choice of a first value is not: it belongs to a register.
 * @param {Rule} rule
 */
const isWritten = ({ trigger }) => !isBeginning(trigger);

/**
 * The element of a rule of an actor in the listing.
 * @type {(scene: Scene, me: Actor, rule: number) => HTMLElement}
 */
export function listedRule({ roles }, { role }, rule) {
  const before = roles.slice(0, role).flatMap(({ rules }) => rules);
  return findAll(".listing > div")[before.filter(isWritten).length + rule];
}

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
  /** @type {Element | undefined} */
  let lit;

  let isNew = true;
  const code = find("#code");

  /** The element of the rule that ran in an event, if any. @param {Happening | undefined} event */
  const ruleOf = (event) => {
    const rule = event?.me.rules[event.rule ?? -1];
    return rule && isWritten(rule) ? listedRule(scene, event.me, Number(event.rule)) : undefined;
  };

  return (event, without) => {
    lit?.classList.remove("lit");
    lit = ruleOf(event);
    lit?.classList.add("lit");

    if (lit && chosen() === "code") bring(code, lit);

    // A protocol that lacks a line opens at that line.
    const missing = isNew && !lit && chosen() === "code" && struckLines(code, without)[0];
    if (missing) bring(code, missing);
    isNew &&= chosen() !== "code";
  };
}
