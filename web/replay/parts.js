/**
 * The parts of the replayer that only some slides need. Each module in `parts/` adds one, and
 * `crates/core/generator/src/page/slide/baked.rs` decides which of them a page gets.
 *
 * @import { Guess } from "../slide/guess.js"
 * @import { startSummary } from "../reader/summary.js"
 * @import { DecodedFilm } from "./film.js"
 * @import { Painter } from "./picture.js"
 * @import { RuleView } from "./rule_view.js"
 * @import { Run } from "./run.js"
 *
 * @typedef {object} Parts
 * @property {((svg: SVGSVGElement, figures: SVGElement[]) => Painter)[]} painters
 * @property {(film: DecodedFilm, run: Run) => () => void} [startCover] returns what draws it
 * @property {(film: DecodedFilm, run: Run) => Guess} [startGuess]
 * @property {typeof startSummary} [startSummary]
 * @property {typeof RuleView} [RuleView]
 */

/** The parts that this page has. @type {Parts} */
export const PARTS = { painters: [] };
