/** Adds lists, records and tables to the player. */
import "../simulation/lists.js";
import { showWhole, writeCells } from "../draw/cells.js";
import { PARTS } from "../parts.js";

PARTS.showWhole = showWhole;
PARTS.writeCells = writeCells;
