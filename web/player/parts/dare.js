/** Adds dares and their dead ends to the player. */
import { DareGame } from "../games/dare.js";
import { explainerOf } from "../games/dead_end.js";
import { PARTS } from "../parts.js";

PARTS.DareGame = DareGame;
PARTS.explainerOf = explainerOf;
