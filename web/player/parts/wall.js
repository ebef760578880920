/** Adds the wall of a partition to the player. */
import { wallOf } from "../draw/wall.js";
import { PARTS } from "../parts.js";

PARTS.wallOf = wallOf;
