/**
 * The parts of the player that only some slides need. Each module in `parts/` adds one, and
 * `crates/core/generator/src/page/player/parts.rs` decides which of them a page gets.
 *
 * @import { Run, Scene } from "./types.js"
 *
 * @typedef {object} Parts
 * @property {typeof import("./buttons.js").startButtons} [startButtons]
 * @property {typeof import("./cover.js").posterOf} [posterOf]
 * @property {typeof import("./games/dare.js").DareGame} [DareGame]
 * @property {typeof import("./games/dead_end.js").explainerOf} [explainerOf]
 * @property {typeof import("./endings.js").markEnding} [markEnding]
 * @property {(scene: Scene, run: Run) => import("../slide/guess.js").Guess} [startGuess]
 * @property {typeof import("./draw/sequence_diagram.js").History} [History]
 * @property {typeof import("./games/homework.js").homeworkOf} [homeworkOf]
 * @property {typeof import("../slide/draw/whole_list.js").showWhole} [showWhole]
 * @property {typeof import("./draw/cells.js").writeCells} [writeCells]
 * @property {typeof import("./numbers.js").numbersOf} [numbersOf]
 * @property {typeof import("./numbers.js").picturesOf} [picturesOf]
 * @property {typeof import("./draw/outlines.js").outlinesOf} [outlinesOf]
 * @property {typeof import("./draw/queues.js").Queues} [Queues]
 * @property {typeof import("./draw/tallies.js").talliesOf} [talliesOf]
 * @property {typeof import("./switches.js").switchesOf} [switchesOf]
 * @property {typeof import("./draw/timers.js").timersOf} [timersOf]
 * @property {typeof import("./values.js").valuesOf} [valuesOf]
 * @property {typeof import("./draw/wall.js").wallOf} [wallOf]
 */

/** The parts that this page has. @type {Parts} */
export const PARTS = {};
