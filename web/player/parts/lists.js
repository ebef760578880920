/** Adds lists, records and tables to the player. */
import "../simulation/lists.js";
import { writeCells } from "../draw/cells.js";
import { showWhole } from "../../slide/draw/whole_list.js";
import { PARTS } from "../parts.js";

PARTS.showWhole = showWhole;
PARTS.writeCells = writeCells;
