/** Adds the outlines around sets of actors to the player. */
import { outlinesOf } from "../draw/outlines.js";
import { PARTS } from "../parts.js";

PARTS.outlinesOf = outlinesOf;
