/** Adds the rings of timers to the player. */
import { timersOf } from "../draw/timers.js";
import { PARTS } from "../parts.js";

PARTS.timersOf = timersOf;
