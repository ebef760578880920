/**
 * Turns the JSON in a page into named values.
 *
 * The build writes most records as arrays, to keep pages small. This module knows what each
 * position means, so that the rest of the player does not have to. For example, this story has one
 * click, one message and one beat (a sentence, with all that happens while it is shown):
 *
 *     [[[400, "act", 0]], [[0, 1, 0, 1100]], [[2000, [1], []]], true]
 *
 * It becomes
 *
 *     { clicks: [{ at: 400, what: "act", actor: 0 }],
 *       latencies: [{ from: 0, to: 1, nth: 0, ms: 1100 }],
 *       beats: [{ end: 2000, look: [1], until: [] }],
 *       isAuthored: true }
 *
 * A scene is decoded once, when its page opens. Its input is never changed, and its lists are
 * present even if the page has left them out for being empty. Nothing is validated, since the same
 * build has written the page and the data.
 *
 * Expressions and the settings of a diagram keep the form that they have in the page. The script of
 * a diagram gets both from the player and hands expressions back to it. Each diagram reads its own
 * settings, and evaluate.js and syntax.js name the parts of expressions.
 *
 * The arrays are declared in ../../shared/api.d.ts, which is generated from Rust.
 * Read on in scene.js, which adds the actors and their first state to the result.
 *
 * @import * as Wire from "../../shared/api.js"
 * @import { Click, Move } from "./moves.js"
 * @import { Expr, Part, Program, Rule, WireScene } from "../types.js"
 *
 * @typedef {object} Story a run that the build has prepared, divided into sentences
 * @property {Click[]} clicks
 * @property {{ from: number, to: number, nth: number, ms: number }[]} latencies how long the nth
 *   message from one actor to another travels. Other messages do not arrive during the story.
 * @property {Beat[]} beats
 * @property {boolean} isAuthored whether the page has the author's sentence for each beat
 * @property {ReturnType<typeof decodeLiveness>} [liveness]
 *
 * @typedef {object} Beat
 * @property {number} end in milliseconds of the run
 * @property {number[]} look the actors that its author points out
 * @property {Until[]} until what has come true when it ends
 *
 * @typedef {{ kind: "holds", condition: Expr, expected: boolean }
 *   | { kind: "does", actors: number[], action: string, parameter?: string }
 *   | { kind: "gets", actors: number[], message: number, sender: number | null }} Until
 *
 * @typedef {object} Switch a line that readers may strike out, or numbers that they may choose
 * @property {string} label
 * @property {string} summary what a search has found out about the changed protocol, if anything
 * @property {boolean} [judgesOnlyStates] whether claims about steps are ignored in its story
 * @property {Story | null} [story] a run of the changed protocol that violates a claim
 * @property {Dare | null} [dare]
 * @property {object} [changes] the fields of the scene that are different with these numbers
 *
 * @typedef {{ kind: "Set", register: number, value: Expr }
 *   | { kind: "Send", message: number, values: Expr[], receivers: Expr,
 *       texts: { condition: Expr, parts: Part[] }[] }
 *   | { kind: "If", condition: Expr, body: Statement[], otherwise: Statement[] }
 *   | { kind: "For", local: number, domain: Expr, body: Statement[] }
 *   | { kind: "Reset", rule: number }
 *   | { kind: "Say", parts: Part[] }} Instruction
 * @typedef {Instruction & { label?: number }} Statement
 *
 * @typedef {ReturnType<typeof decodeDare>} Dare
 * @typedef {ReturnType<typeof decodeHomework>} Homework
 * @typedef {ReturnType<typeof decodePalette>} Colours
 * @typedef {ReturnType<typeof decodeRegister>} RoleRegister
 * @typedef {{ [Name in keyof typeof DECODERS]: ReturnType<(typeof DECODERS)[Name]> }} Decoded
 * @typedef {Required<Omit<Wire.WireScene, keyof Decoded>> & Decoded} Fields
 * @typedef {"told" | "endings" | "reveal" | "found" | "dare" | "homework" | "palette" | "outlines"}
 *   MayBeMissing
 * @typedef {Omit<Fields, MayBeMissing> & Partial<Pick<Fields, MayBeMissing>>} SceneData
 */
import { leadingSign } from "./sign.js";

/** The lists of a scene that a page leaves out if they are empty. */
const OPTIONAL = {
  arrives: [], buttons: [], carried: [], claims: [], conclusions: [], dead: [], guide: [],
  hidden: [], judges: [], lacks: [], limits: [], meanwhile: [], off: [], start: [], steps: [],
  switches: [], values: [],
};

/** @type {<From, To>(decode: (item: From) => To) => (items: From[]) => To[]} */
const listOf = (decode) => (items) => items.map(decode);

/** The decoder of each field of a scene that contains records. Other fields stay as they are. */
const DECODERS = {
  buttons: listOf(listOf(decodeClick)),
  claims: listOf(decodeStateClaim),
  conclusions: listOf(decodeConclusion),
  constants: decodeConstants,
  dare: decodeDare,
  faults: listOf(decodeFault),
  homework: decodeHomework,
  judges: listOf(decodeJudge),
  limits: listOf(decodeLimit),
  outlines: decodeOutlines,
  palette: decodePalette,
  program: decodeProgram,
  reveal: decodeReveal,
  start: listOf(decodeClick),
  steps: listOf(decodeStepClaim),
  switches: listOf(decodeSwitch),
  told: decodeStory,
  values: listOf(decodeRegister),
};

/** @param {WireScene} wire */
export const decodeScene = (wire) =>
  /** @type {SceneData} */ (decodeFields({ ...OPTIONAL, ...wire }));

/**
 * Decodes the fields that are present and adds none, so that a switch can override some of them.
 * @type {(wire: Partial<WireScene>) => object}
 */
function decodeFields(wire) {
  /** @type {Record<string, any>} */
  const fields = { ...wire };
  for (const [name, decode] of Object.entries(DECODERS)) fields[name] &&= decode(fields[name]);
  return fields;
}

// Clicks and stories

/**
 * Links write the numbers of a move in the same order; `numbersOf` in moves.js is the inverse.
 * @type {(wire: [what: string, ...numbers: number[]]) => Move}
 */
export function decodeMove([what, first, second, third]) {
  if (what === "leave") return { what, story: first };
  if (what === "do") return { what, actor: first, rule: second, choice: third };
  if (second === undefined) return { what, actor: first };
  return { what, message: { from: first, to: second, nth: third } };
}

/** @type {(wire: Wire.WireClick) => Click} */
export function decodeClick([at, ...move]) {
  return { at, ...decodeMove(move) };
}

/** @type {(wire: Wire.WireStory) => Story} */
export function decodeStory([clicks, latencies, beats, isAuthored, liveness]) {
  return {
    clicks: clicks.map(decodeClick),
    latencies: latencies.map(([from, to, nth, ms]) => ({ from, to, nth, ms })),
    beats: beats.map(([end, look, until]) => ({ end, look, until: until.map(decodeUntil) })),
    isAuthored,
    liveness: liveness && decodeLiveness(liveness),
  };
}

/** @type {(wire: Wire.WireUntil) => Until} */
function decodeUntil([kind, subject, object, detail]) {
  if (kind === "holds") return { kind, condition: subject, expected: object };
  if (kind === "does") return { kind, actors: subject, action: object, parameter: detail };
  return { kind, actors: subject, message: object, sender: detail };
}

/**
 * The verdict on a story that shows that something need not ever happen. If the story is a loop,
 * everything repeats from `loopEvent` on, which is in `loopBeat`.
 * @param {Wire.WireLivenessVerdict} wire
 */
function decodeLiveness([words, lastEvent, at, loopEvent, loopBeat]) {
  return { words, sign: leadingSign(words), lastEvent, at, loopEvent, loopBeat };
}

// What readers can do

/** @param {Wire.WireFault} wire */
function decodeFault([name, letter, isOfMessage, isOffered, menuText, sentence]) {
  return { name, letter, isOfMessage, isOffered, menuText, sentence };
}

/** @type {(wire: Wire.WireSwitch) => Switch} */
function decodeSwitch([label, summary, judgesOnlyStates, story, dare, changes]) {
  return {
    label,
    summary,
    judgesOnlyStates,
    story: story && decodeStory(story),
    dare: dare && decodeDare(dare),
    changes: changes && decodeFields(changes),
  };
}

/** The solution is null if a search of `nStates` has found none. @param {Wire.WireDare} wire */
function decodeDare([solution, nStates, isComplete]) {
  return { solution: solution && solution.map(decodeClick), nStates, isComplete };
}

/** @param {Wire.WireHomework} wire */
function decodeHomework([task, versions]) {
  return {
    task,
    versions: versions.map(([permutation, dead, start, fingerprint]) =>
      ({ permutation, dead, start: start.map(decodeClick), fingerprint })),
  };
}

/** A variant of an exercise, with the runs that explain it. @param {Wire.WireVariant} wire */
export function decodeVariant([diagram, runs]) {
  return {
    diagram,
    runs: runs.map(([story, sentences]) => ({ story: decodeStory(story), sentences })),
  };
}

// Claims

/** `words` are the beginning of the verdict. @param {Wire.WireStateClaim} wire */
function decodeStateClaim([words, isGoal, condition, say]) {
  return { words, sign: leadingSign(words), isGoal, condition, say };
}

/** It forbids a change of either a register or a value. @param {Wire.WireStepClaim} wire */
function decodeStepClaim([words, never, register, value, combinations = []]) {
  const target = register && decodeRegister(register);
  return { words, sign: leadingSign(words), never, target, value, combinations };
}

/** @param {Wire.WireJudge} wire */
function decodeJudge([condition, yes, no]) {
  return { condition, yes, no };
}

/** @param {Wire.WireConclusion} wire */
function decodeConclusion([condition, say, isFinal]) {
  return { condition, say, isFinal };
}

// The program. No types are generated for it; see crates/core/protocol/src/program.rs.

/** @type {(wire: any) => Program} */
function decodeProgram(wire) {
  /** @param {any} role */
  const decodeRole = (role) => ({ ...role, rules: role.rules.map(decodeRule) });
  const outcome = wire.outcome && decodeRegister(wire.outcome);
  return { ...wire, roles: wire.roles.map(decodeRole), outcome };
}

/** @type {(wire: any) => Rule} */
export function decodeRule(wire) {
  const rule = { ...wire, body: decodeBlock(wire.body) };
  const action = wire.trigger.Action;
  if (action?.after) rule.trigger = { Action: { ...action, after: decodeRange(action.after) } };
  return rule;
}

/**
 * The operands of each kind of statement, by the names of `Instruction` in Rust.
 * @type {Record<string, (operands: any) => object>}
 */
const OPERANDS = {
  Set: ([register, value]) => ({ register, value }),
  Send: ([message, values, receivers, texts = []]) =>
    ({ message, values, receivers, texts: texts.map(decodeMessageText) }),
  If: ([condition, body, otherwise]) =>
    ({ condition, body: decodeBlock(body), otherwise: decodeBlock(otherwise) }),
  For: ([local, domain, body]) => ({ local, domain, body: decodeBlock(body) }),
  Reset: (rule) => ({ rule }),
  Say: (parts) => ({ parts }),
};

/** @type {(wire: { does: object, label?: number }[]) => Statement[]} */
function decodeBlock(wire) {
  return wire.map(({ does, label }) => {
    const [[kind, operands]] = Object.entries(does);
    return /** @type {Statement} */ ({ kind, label, ...OPERANDS[kind](operands) });
  });
}

/** @param {[Expr, Part[]]} wire */
function decodeMessageText([condition, parts]) {
  return { condition, parts };
}

/** @param {[string, number]} wire */
function decodeLimit([name, value]) {
  return { name, value };
}

/** @param {Wire.WireConstants} wire */
function decodeConstants(wire) {
  return { ...wire, latencyMs: decodeRange(wire.latencyMs) };
}

/** @type {<Bound>(wire: [Bound, Bound]) => { least: Bound, most: Bound }} */
function decodeRange([least, most]) {
  return { least, most };
}

/** @param {[number, number]} wire */
function decodeRegister([role, register]) {
  return { role, register };
}

// The picture. Its layouts already have named fields.

/** @param {Wire.WirePalette} wire */
function decodePalette({ words, marks, sources, labelled, compared, carriers, fills, shades }) {
  return {
    words: words.map(([text, fill]) => ({ text, fill })),
    marks: marks.map(([text, mark]) => ({ text, mark })),
    sources: sources.map((source) => source && decodeFillSource(source)),
    labelled: labelled.map(decodeRegister),
    compared: compared.map(([text, fill]) => ({ text, fill: fill ?? undefined })),
    carriers: carriers.map(([message, index]) => ({ message, index })),
    fills,
    shades: shades && decodeShades(shades),
  };
}

/** @param {Wire.WireFillSource} wire */
function decodeFillSource([register, isByEquality]) {
  return { register, isByEquality };
}

/** @param {Wire.WireShades} wire */
function decodeShades([low, high, entryMax]) {
  return { low, high, entryMax };
}

/** @param {Wire.WireOutlines} wire */
function decodeOutlines([sets, memberRoles]) {
  return { sets: sets.map(decodeRegister), memberRoles };
}

/** @param {[number, number]} wire */
function decodeReveal([actor, register]) {
  return { actor, register };
}
