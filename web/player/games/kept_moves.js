/**
 * Keeps a student's moves in the browser, so that neither leaving the slide nor going back through
 * a solution loses any.
 *
 * @import { Run, Scene } from "../types.js"
 */
import { FOLDER } from "../../shared/links.js";
import { stored } from "../../shared/stored.js";
import { fromFragment } from "../simulation/link.js";
import { beginsWith } from "../simulation/moves.js";

/**
 * Moves are written as the fragment of an ordinary link.
 * @param {Scene} scene
 * @param {Run} run
 * @param {() => string} nameOfTask the version and the student, which change with the ID
 * @param {() => string | undefined} linked the moves in the address, if they are this student's
 */
export function keptMovesOf(scene, run, nameOfTask, linked) {
  /** @type {(kind: "homework" | "solved", moves?: string) => string | null} */
  const keep = (kind, moves) =>
    stored(`synod-${kind} ${FOLDER} ${nameOfTask()}`, moves, "localStorage") ??
    // Format 1 names no folder.
    stored(`synod-${kind} ${nameOfTask()}`, undefined, "localStorage");

  /** The moves up to the next, if the run has not left them. @param {string | null} [moves] */
  const upToNext = (moves) => {
    const made = run.clicksSoFar();
    const { length } = made;
    const clicks = fromFragment(scene, moves ?? "")?.clicks ?? [];
    // The same moves have other times in a link to hand in, so times are not compared.
    const isOnItsWay = beginsWith(clicks, made);
    return isOnItsWay && length < clicks.length ? clicks.slice(0, length + 1) : undefined;
  };

  return {
    read: () => keep("homework"),

    /** @type {(moves: string, isSolved: boolean) => void} */
    write(moves, isSolved) {
      const solved = keep("solved", isSolved ? moves : undefined);
      keep("homework", (upToNext(solved) && solved) || moves);
    },

    /** Makes the next move of the link or of the solution again. Returns whether there is one. */
    redo() {
      const clicks = upToNext(linked()) ?? upToNext(keep("solved"));
      if (clicks) run.replay(clicks);
      return !!clicks;
    },
  };
}
