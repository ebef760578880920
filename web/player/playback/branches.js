/**
 * Remembers the reader's earlier runs, called branches, so that they can return to one.
 *
 * A branch is only a seed, clicks and the lines that were struck out; it is simulated again when it
 * is needed. Openings and stories are never saved, since the slide can always show them.
 *
 * @import { Branch } from "../types.js"
 * @import { Recording } from "./recording.js"
 * @import { Strikes } from "./strikes.js"
 */
import { BRANCHES_MAX } from "../../slide/page_run.js";

export class Branches {
  #strikes;
  /** @type {Branch[]} */
  #saved = [];

  /** @param {Strikes} strikes */
  constructor(strikes) {
    this.#strikes = strikes;
  }

  /** The oldest comes first. */
  get all() {
    return this.#saved;
  }

  /**
   * Remembers a run if the reader has made it. Call this before other lines are struck out.
   * @param {Recording} recording
   * @param {Pick<Branch, "isReplaced" | "leadsToBeat">} [successor] what takes its place
   */
  save({ kind, seed, clicks }, successor) {
    if (kind !== "own") return;
    const branch = { seed, clicks, without: this.#strikes.without, ...successor };
    this.#saved = [...this.#saved, branch].slice(-BRANCHES_MAX);
  }

  /**
   * Takes a branch out, saves the current run instead, and restores the branch's protocol.
   * @type {(index: number, current: Recording) => Branch}
   */
  swap(index, current) {
    const [branch] = this.#saved.splice(index, 1);
    this.save(current);
    this.#strikes.apply(branch.without);
    return branch;
  }

  /** Forgets all branches, and starts over with these. @param {Branch[]} branches */
  reset(branches = []) {
    this.#saved = branches;
  }
}
