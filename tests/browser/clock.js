/**
 * A fake clock for the frames and timers of a page. It follows real time until `stop()`, and tests
 * can move it forward. Unlike the scrubber, that pauses wherever the player would.
 */
window.fakeClock ??= (() => {
  const { requestAnimationFrame, cancelAnimationFrame, setTimeout, clearTimeout } = window;
  const realNow = performance.now.bind(performance);
  const [frames, timers] = [new Map(), new Map()];
  let skipped = 0;
  let stoppedAt;
  const now = () => (stoppedAt ?? realNow()) + skipped;

  const fire = (pending, id) => {
    const task = pending.get(id);
    if (pending.delete(id)) task.run();
  };
  performance.now = now;
  window.requestAnimationFrame = (callback) => {
    const id = requestAnimationFrame(() => stoppedAt ?? fire(frames, id));
    frames.set(id, { due: 0, run: () => callback(now()) });
    return id;
  };
  // Drivers need timers, so these also fire while the clock is stopped.
  window.setTimeout = (callback, ms = 0, ...values) => {
    const id = setTimeout(() => fire(timers, id), ms);
    timers.set(id, { due: now() + ms, run: () => callback(...values) });
    return id;
  };
  window.cancelAnimationFrame = (id) => (frames.delete(id), cancelAnimationFrame(id));
  window.clearTimeout = (id) => (timers.delete(id), clearTimeout(id));

  return {
    stop: () => void (stoppedAt ??= Math.ceil(realNow())),
    /** Plays frames until `ms` have passed or `isDone()`. Returns the time that has passed. */
    advance(ms, isDone = () => false, frameMs = 250) {
      let passed = 0;
      for (; passed < ms && !isDone(); passed += frameMs) {
        skipped += frameMs;
        for (const pending of [timers, frames]) {
          for (const [id, { due }] of [...pending]) if (due <= now()) fire(pending, id);
        }
      }
      return passed;
    },
  };
})()
