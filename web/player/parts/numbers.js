/** Adds numbers that readers can change to the player. */
import { numbersOf, picturesOf } from "../numbers.js";
import { PARTS } from "../parts.js";

PARTS.numbersOf = numbersOf;
PARTS.picturesOf = picturesOf;
