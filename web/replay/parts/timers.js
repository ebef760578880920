/** Adds timers to the replayer. */
import { timerBarsOf } from "../../slide/draw/timer_bars.js";
import { PARTS } from "../parts.js";

PARTS.painters.push((_, figures) => {
  const drawBars = timerBarsOf(figures);
  return ({ timers = [] }, now, layout) => drawBars((id) => {
    // Of several timers of an actor, the one that ends first is listed first.
    const timer = timers.find(([actor, start]) => actor === id && start <= now);
    if (!timer) return undefined;
    const [, start, end] = timer;
    return (end - now) / (end - start);
  }, layout);
});
