/**
 * The interface between the player and the script of a diagram. Each diagram is a bundle of its
 * own, which comes before the player on the pages that use it, and sets `globalThis.startDiagram`.
 * It gets the player's functions as `Tools`, because importing them would copy the evaluator.
 *
 * @import { Actor, Moment, Scene, Timeline, World } from "../types.js"
 * @import { DiagramPalette } from "./tools.js"
 *
 * @typedef {object} Tools
 * @property {typeof import("../simulation/evaluate.js").valueOrMissing} valueOrMissing
 * @property {typeof import("../simulation/evaluate.js").show} show
 * @property {typeof import("../simulation/evaluate.js").text} text
 * @property {typeof import("../simulation/evaluate.js").same} same
 * @property {string} MISSING what `valueOrMissing` returns if a value cannot be computed
 * @property {DiagramPalette} palette
 *
 * @typedef {object} DiagramFrame what a diagram is drawn from
 * @property {SVGGElement} group the drawing from the build, in the arrangement that is displayed
 * @property {Timeline} run
 * @property {Moment} moment
 * @property {number} now the time in the run, in milliseconds
 * @property {Actor | undefined} knower the actor whose view is shown, if the others are hidden
 * @property {Actor[]} [differing] the actors whose disagreement breaks a claim
 * @property {World} [before] the world at the start of the current beat, if a story is told
 *
 * @typedef {(scene: Scene, tools: Tools) => (frame: DiagramFrame) => void} StartDiagram returns the
 *   function that is called for every frame. The settings are in `scene.diagram`
 */
export {};
