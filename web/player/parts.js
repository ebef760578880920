/**
 * The parts of the player that only some slides need. crates/generator/src/page/player_features.rs knows which
 * slides do.
 */
import "./simulation/lists.js";
import { startButtons } from "./buttons.js";
import { dareOf } from "./dare.js";
import { showWhole, writeCells } from "./draw/cells.js";
import { History } from "./draw/sequence_diagram.js";
import { markEnding } from "./endings.js";
import { numbersOf, picturesOf } from "./numbers.js";
import { valuesOf } from "./values.js";

export const PARTS = {
  dareOf,
  History,
  markEnding,
  numbersOf,
  picturesOf,
  showWhole,
  startButtons,
  valuesOf,
  writeCells,
};
