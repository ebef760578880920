/**
 * The button that says what the browser keeps of a student's homework, and the list that it opens.
 *
 * @import { KeptMoves } from "./kept_moves.js"
 */
import { counted, fill, word } from "../../shared/words.js";
import { make } from "../../shared/make.js";
import { panel } from "../../reader/panels.js";
import { movesOf } from "./hand_in.js";
import { isSameRun, isSaved } from "./kept_moves.js";

/** The length of a run in words: "5 moves". @param {string} run */
export const describeLength = (run) => counted(word("moves"), movesOf(run).length);

/** @type {(button: HTMLElement, kept: KeptMoves) => void} */
export function drawSavedButton(button, kept) {
  const [solution, latest] = [kept.solution(), kept.latest()];
  button.hidden = kept.isEmpty();

  if (!isSaved()) button.textContent = word("not_saved");
  else if (solution) button.textContent = `✓ ${word("solution_saved")}`;
  else button.textContent = fill(word("moves_saved"), { moves: describeLength(latest) });
}

/** @type {(kept: KeptMoves, choose: (run: string) => void) => void} */
export function showSavedRuns(kept, choose) {
  /** @type {[label: string, run: string][]} */
  const all = [
    [`✓ ${word("saved_solution")}`, kept.solution()],
    [word("saved_latest"), kept.latest()],
    ...kept.earlier().map((run) => /** @type {[string, string]} */ ([word("saved_earlier"), run])),
  ];
  const distinct = all.filter(([, run], index) =>
    movesOf(run).length && all.findIndex(([, other]) => isSameRun(run, other)) === index);

  const items = distinct.map(([label, run]) => {
    const text = fill(label, { moves: describeLength(run) });
    const button = make("button", { "data-do": "close" }, text);
    button.onclick = () => choose(run);
    return make("li", {}, button);
  });
  const advice = make("p", {}, isSaved() ? word("choose_saved_run") : word("storage_blocked"));
  panel(word("saved_runs"), advice, make("ul", {}, ...items)).className = "saved-runs";
}
