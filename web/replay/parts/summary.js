/** Adds the summary of the last slide to the replayer. */
import { startSummary } from "../../reader/summary.js";
import { PARTS } from "../parts.js";

PARTS.startSummary = startSummary;
