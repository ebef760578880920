/** Adds lines that are struck out to the player. */
import { switchesOf } from "../switches.js";
import { PARTS } from "../parts.js";

PARTS.switchesOf = switchesOf;
