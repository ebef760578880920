/** Adds the reader's progress to the replayer, on a cover and on the last slide. */
import "../../course/progress.js";
