/**
 * What an author has entered into the form for a new exercise, and how it is stored as a draft.
 *
 * @import { ExerciseChoices, RoleChoices } from "../shared/api.js"
 * @import { Editor } from "./types.js"
 *
 * @typedef {"can" | "value" | "occur"} Kind a kind of question, named after its key in `exercise`
 *
 * @typedef {object} ExerciseDraft
 * @property {Kind} kind
 * @property {string} [question] what students read
 * @property {string} [expression] the condition or value that is asked about, as in the protocol
 * @property {string} members the actors about each of whom it is asked; empty for nobody
 * @property {string} [faultyLine] for `occur`, the line that a faulty protocol gets wrong
 * @property {string} steps the number of random steps before the question, as typed
 * @property {string[]} stoppedActions for `can`, those that no longer happen after the question
 * @property {boolean} statesAssumption whether the question names the stopped actions
 */

/** What the selected slide offers to ask about. @type {(editor: Editor) => ExerciseChoices} */
export const choicesOf = ({ deck }) => deck.current?.exercise ?? { roles: [], actions: [] };

/**
 * Reads a stored draft, which may be empty, and fills in the defaults.
 * @type {(json: string, choices: ExerciseChoices) => ExerciseDraft}
 */
export function parseDraft(json, { roles, actions }) {
  /** @type {Partial<Record<string, string>> & { kind?: Kind }} */
  const stored = json ? JSON.parse(json) : {};
  // While new requests can still be made, almost anything can happen in the end.
  const requests = actions.filter(([, isByHand]) => isByHand).map(([name]) => name);
  return {
    kind: stored.kind ?? "can",
    question: stored.question,
    expression: stored.typed,
    members: chooseMembers(roles, stored.for),
    faultyLine: stored.change,
    steps: stored.steps ?? "6",
    stoppedActions: stored.stopped?.split(" ").filter(Boolean) ?? requests,
    statesAssumption: stored.tells !== "",
  };
}

/** Browsers keep drafts in this format, so it has to stay. @param {ExerciseDraft} draft */
export function serializeDraft(draft) {
  return JSON.stringify({
    kind: draft.kind,
    steps: draft.steps,
    tells: draft.statesAssumption ? "yes" : "",
    for: draft.members,
    stopped: draft.stoppedActions.join(" "),
    question: draft.question,
    typed: draft.expression,
    change: draft.faultyLine,
  });
}

/** @param {string} name */
export const inWords = (name) => name.replaceAll("_", " ");

/**
 * The sentence that follows the question, because students cannot answer without knowing it.
 * @param {string[]} stoppedActions
 */
export function describeAssumption(stoppedActions) {
  if (!stoppedActions.length) return "";
  const alternatives = new Intl.ListFormat("en", { type: "disjunction" });
  return `Assume no further ${alternatives.format(stoppedActions.map(inWords))}.`;
}

/** @type {(roles: RoleChoices[], stored: string | undefined) => string} */
function chooseMembers(roles, stored) {
  // A draft may name a role that the slide no longer has.
  const isValid = stored === "" || roles.some(({ members }) => members === stored);
  if (stored !== undefined && isValid) return stored;

  const askable = roles.filter(({ conditions }) => conditions.length);
  const best = askable.findLast((role) => role.has_several) ?? askable.at(-1) ?? roles.at(-1);
  return best?.members ?? "";
}
