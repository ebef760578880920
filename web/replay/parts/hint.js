/** Adds the hint about rings to the replayer. */
import { hintOf } from "../../slide/hint.js";
import { PARTS } from "../parts.js";

PARTS.hintOf = hintOf;
