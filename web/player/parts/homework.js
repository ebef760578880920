/** Adds homework to the player. */
import { explainerOf } from "../dead_end.js";
import { homeworkOf } from "../homework.js";
import { PARTS } from "../parts.js";

PARTS.homeworkOf = homeworkOf;
PARTS.explainerOf = explainerOf;
