/** Adds the sequence diagram to the player. */
import { History } from "../draw/sequence_diagram.js";
import { PARTS } from "../parts.js";

PARTS.History = History;
