/** Adds homework to the player. */
import { homeworkOf } from "../homework.js";
import { PARTS } from "../parts.js";

PARTS.homeworkOf = homeworkOf;
