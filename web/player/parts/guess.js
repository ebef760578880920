/** Adds a question and its answers to the player. */
import { guessOf } from "../guess.js";
import { PARTS } from "../parts.js";

PARTS.guessOf = guessOf;
