/**
 * Shows how a run gets to a moment, before an author says that readers should get there, or that it
 * must never happen. A move that is a trick can be forbidden.
 *
 * @import { Pointer } from "./pointer.js"
 * @import { Condition as Reading, PathStep as Step } from "../api.js"
 */
import { make } from "../make.js";
import { button } from "./desk.js";

/** @type {(pointer: Pointer, reading: Reading, earlier?: Reading) => Promise<void>} */
export async function wayTo(pointer, reading, earlier) {
  const { desk, live } = pointer;
  pointer.show(make("p", {}, "Looking for the shortest way …"));
  const answer = await desk.ask({ do: "shortest_path", page: live.page, condition: reading });
  desk.take(answer);
  const steps = answer.steps || [];
  const isGoal = pointer.meaning === "goal";
  // It does not happen, which is what its author says.
  if (!steps.length && !isGoal) return pointer.mean(reading);

  const back = button("Back", () => earlier ? wayTo(pointer, earlier) : pointer.offer());
  if (!steps.length) {
    return pointer.show(make("p", {}, "No run gets there, as far as Synod has searched."), back);
  }

  const forbid = (/** @type {Reading} */ without) => wayTo(pointer, without, reading);
  const show = button("Show readers this run", () => pointer.mean(reading, true));
  const should = button("Readers should get here", () => pointer.mean(reading));
  const offers = isGoal ? [should, show] : [show];
  offers[0].className = "main";
  return pointer.show(make("p", {}, wordsFor(steps, isGoal)),
    make("ol", {}, ...steps.map((step) => rowOf(step, isGoal ? forbid : undefined))),
    make("small", {}, reading.description), ...offers, back);
}

/** @type {(steps: Step[], isGoal: boolean) => string} */
function wordsFor(steps, isGoal) {
  const moves = steps.filter((step) => step.is_move).length;
  const words = moves === 1 ? "one move" : `${moves} moves`;
  return isGoal ? `Readers get here in ${words}:` : `But it does happen, after ${words}:`;
}

/** @type {(step: Step, forbid?: (without: Reading) => void) => HTMLElement} */
function rowOf({ say, without }, forbid) {
  const row = make("li", {}, say);
  if (without && forbid) {
    const title = "This is a trick: they should get there without it";
    row.append(button("✕", () => forbid(without), title));
  }
  return row;
}
