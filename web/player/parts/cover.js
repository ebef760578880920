/** Adds the telling moment of a cover to the player. */
import { posterOf } from "../cover.js";
import { PARTS } from "../parts.js";

PARTS.posterOf = posterOf;
