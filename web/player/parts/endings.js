/** Adds the list of possible endings to the player. */
import { markEnding } from "../endings.js";
import { PARTS } from "../parts.js";

PARTS.markEnding = markEnding;
