/**
 * Creates and describes the errors with which a request to edit a deck fails.
 *
 * @import { EditError, Problem } from "./api.js"
 */

/**
 * Returns the response for a request that has failed outside of the workspace.
 * @type {(message: string) => { type: "error", error: EditError }}
 */
export function rejection(message) {
  const problem = {
    message, remedy: null, is_warning: false, file: null, line: null, row: null, setting: [],
    can_accept: false, slide: null, replacement: null, counterexample: null, details: "",
    sentence: null, other_scene: null,
  };
  return { type: "error", error: { kind: "rejected", problems: [problem] } };
}

/** @param {Problem} problem */
export const describeProblem = ({ message, remedy }) => remedy ? `${message}: ${remedy}` : message;

/** Returns one line for each problem. @param {EditError} error */
export function describeError(error) {
  return error.kind === "conflict" ? "This text has been changed elsewhere in the meantime."
    : error.problems.map(describeProblem).join("\n");
}
