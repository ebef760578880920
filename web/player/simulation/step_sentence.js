/**
 * Describes a step of a rule that has no sentence of its own, like
 * crates/core/protocol/src/step_sentence.rs.
 *
 * @import { BareEvent, Envelope, Scene, Statement, Value } from "../types.js"
 */
import { fill, word } from "../../shared/words.js";
import { chosen, joined, pictured, spoken, withDashes } from "./evaluate.js";
import { statementsIn } from "./syntax.js";

/** Whether there is a sentence in a block. @type {(block: Statement[]) => boolean} */
const speaks = (block) => statementsIn(block).some(({ kind }) => kind === "Say");

/** @param {string} name */
const withSpaces = (name) => name.replaceAll("_", " ");

/**
 * Returns `replica 3 gets “put 1” from client 1 and changes version from 2 to 1.`
 * @type {(scene: Scene, event: BareEvent, before: Value[], after: Value[]) => string}
 */
export function describeStep(scene, { me, envelope, sent, rule = 0, locals = [] }, before, after) {
  const changes = me.registers.flatMap(({ name, shown }, at) => {
    if (!shown) return [];
    const [was, is] = [before, after].map((registers) => pictured(scene, me, registers, at));
    const change = is === "none" ? word("step_clears") : word("step_changes");
    const phrase = was === "none" || was === "empty" ? word("step_sets") : change;
    const called = withSpaces((!shown.value.length && shown.name) || name);
    return was === is ? []
      : fill(phrase, { name: called, before: withDashes(was), after: withDashes(is) });
  });
  const { trigger: { Action: action }, body } = me.rules[rule];
  if (!changes.length && (!(action || sent.length) || speaks(body))) return "";

  /** @param {Envelope} message */
  const textOf = ({ name, shown }) => shown || withSpaces(scene.program.messages[name]);
  const clauses = [...changes];
  // A crash is not told by anybody.
  if (envelope && envelope.name !== scene.program.crash) {
    const parts = { message: textOf(envelope), from: envelope.from.name };
    clauses.unshift(fill(word("step_gets"), parts));
  } else if (action && action.begins === undefined && !scene.program.generated) {
    const parameter = action.choices ? ` ${chosen(scene, locals[0], "written")}` : "";
    clauses.unshift(fill(word("step_runs"), { action: withSpaces(action.name) + parameter }));
  }

  // One kind of message is enough for a sentence.
  const same = sent.filter(({ name, shown }) => name === sent[0].name && shown === sent[0].shown);
  const receivers = scene.actors.filter((actor) => same.some(({ to }) => to === actor));
  if (sent.length) {
    clauses.push(fill(word("step_sends"), { message: textOf(sent[0]), to: spoken(receivers) }));
  }
  return clauses.length ? `${me.name} ${joined(clauses)}.` : "";
}
