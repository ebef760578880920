/** Adds the callouts of a story to the player. */
import { calloutsOf } from "../draw/callouts.js";
import { PARTS } from "../parts.js";

PARTS.calloutsOf = calloutsOf;
