/**
 * What a run is doing with time, and all the ways in which that changes.
 *
 * @import { Step } from "./steps.js"
 *
 * @typedef {{ name: "paused" }} Paused
 * @typedef {{ name: "playing", until: number, readMs: number }} Playing goes from step to step, up
 *   to a time. `readMs` says for how long the current sentence has been shown.
 * @typedef {{ name: "stepping", step: Step, readMs: number }} Stepping plays one step
 * @typedef {{ name: "seeking", time: number, then: Mode }} Seeking waits for the simulation of a
 *   long run to reach a time
 * @typedef {Paused | Playing | Stepping | Seeking} Mode
 *
 * @typedef {{ name: "play", until?: number } | { name: "step", step: Step }} Start
 * @typedef {Start | { name: "pause" } | { name: "seek", time: number } | { name: "arrive" }
 *   | { name: "read", elapsedMs: number } | { name: "newSentence" }} Trigger
 */

/** @type {Mode} */
export const PAUSED = { name: "paused" };

/** @type {(mode: Mode, trigger: Trigger) => Mode} */
export function nextMode(mode, trigger) {
  switch (trigger.name) {
    case "pause":
      return PAUSED;
    case "play":
      // A link may ask to play from a time that the simulation has yet to reach.
      if (mode.name === "seeking") return { ...mode, then: nextMode(PAUSED, trigger) };
      return { name: "playing", until: trigger.until ?? Infinity, readMs: 0 };
    case "step":
      return { name: "stepping", step: trigger.step, readMs: 0 };
    case "seek":
      return { name: "seeking", time: trigger.time, then: PAUSED };
    case "arrive":
      return mode.name === "seeking" ? mode.then : mode;
    case "read":
      return "readMs" in mode ? { ...mode, readMs: mode.readMs + trigger.elapsedMs } : mode;
    case "newSentence":
      return "readMs" in mode ? { ...mode, readMs: 0 } : mode;
  }
}

/** The mode that the reader has chosen, who knows nothing of seeking. @param {Mode} mode */
export const chosenMode = (mode) => (mode.name === "seeking" ? mode.then : mode);
