/** Adds a question and its answers to the player. */
import { Guess } from "../games/guess.js";
import { PARTS } from "../parts.js";

PARTS.Guess = Guess;
