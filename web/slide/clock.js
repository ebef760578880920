/**
 * Lets real time pass for a run. Nothing else in the player reads the time.
 *
 * @import { PageRun } from "./page_run.js"
 */
import { markBusy } from "../shared/busy.js";
import { still } from "./draw/motion.js";

/** The longest time that one frame can stand for, in milliseconds. */
const FRAME_MS_MAX = 250;

/**
 * Returns a function to call after each change of the run. It asks for frames while the run has
 * something to do, and for none after that.
 * @type {(run: PageRun, draw: () => void) => () => void}
 */
export function clockOf(run, draw) {
  let [frame, timer, last] = [0, 0, 0];

  /** @param {number} time */
  const tick = (time) => {
    const { now } = run;
    // A hidden tab gets no animation frames. When it is visible again, the run continues where it
    // was.
    const passed = Math.max(0, Math.min(FRAME_MS_MAX, time - last));
    run.tick(passed, { leaps: still.matches });
    if (run.isMoving && run.now !== now && !still.matches) draw();
    wake(time);
  };

  const wake = (time = performance.now()) => {
    cancelAnimationFrame(frame);
    clearTimeout(timer);
    last = time;
    markBusy("run", run.isMoving || run.isBusy());
    if (run.isMoving) frame = requestAnimationFrame(tick);
    // A link to a long run opens in a hidden frame, too.
    else if (run.isBusy()) timer = setTimeout(tick, 0, time);
  };
  return wake;
}
