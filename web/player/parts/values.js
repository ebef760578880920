/** Adds the table of values to the player. */
import { valuesOf } from "../values.js";
import { PARTS } from "../parts.js";

PARTS.valuesOf = valuesOf;
