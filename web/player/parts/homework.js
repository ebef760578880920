/** Adds homework to the player. */
import { explainerOf } from "../games/dead_end.js";
import { homeworkOf } from "../games/homework.js";
import { PARTS } from "../parts.js";

PARTS.homeworkOf = homeworkOf;
PARTS.explainerOf = explainerOf;
