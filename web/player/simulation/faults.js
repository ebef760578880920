/**
 * The faults that can happen in a run. Their table is part of the page and is described in
 * crates/core/simulation/src/fault.rs. Their effects are in world.js.
 *
 * @import { Act, Scene } from "../types.js"
 */
import { word } from "../../shared/words.js";

/** @type {(scene: Pick<Scene, "faults">, name: string) => Scene["faults"][number] | undefined} */
export const faultOf = ({ faults }, name) => faults.find((one) => one.name === name);

/**
 * The faults that readers may cause, either to messages or to actors.
 * @type {(scene: Scene, ofMessages: boolean) => string[]}
 */
export const offered = ({ faults }, ofMessages) =>
  faults.filter(({ isOfMessage, isOffered }) => isOffered && !!isOfMessage === ofMessages)
    .map(({ name }) => name);

/** A description of what a click does. @type {(scene: Scene, what: Act | "menu") => string} */
export const doesOf = (scene, what) =>
  faultOf(scene, what)?.menuText || word(what === "menu" || what === "deliver" ? what : "act");
