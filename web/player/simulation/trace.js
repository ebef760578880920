/**
 * Turns an event into marks on the lines of its rules: which ran, and what each condition saw.
 * crates/core/scene/src/pseudocode/tracer.rs does the same for paper.
 *
 * The simulation keeps only the result of a rule, so the rule is run again here, on the state
 * before the event. If an acceptor that has promised 2 gets the serial 1, its guard
 * `serial > promised` is marked `✕ 1 > 2`, and the statements below it get no mark. Tracing works
 * on a copy of the registers and sends nothing, so it never affects the run.
 *
 * @import { BareEvent, Expr, Frame, List, Rule, Scene, Statement, Value } from "../types.js"
 *
 * @typedef {object} Mark what happened in a row
 * @property {boolean} [holds] the value of its condition
 * @property {string} note the values that it saw or made
 * @property {{ left: Value, sign: string, right: Value }} [compared] what is true of a comparison
 * @property {number[]} [registers] those that it read
 *
 * @typedef {object} Line a guard or a statement that was reached
 * @property {number} rule
 * @property {number} node its index among the guards, and then all statements, of that rule
 * @property {(Mark | undefined)[]} marks one for each operand of `and` and `or`
 * @property {boolean} [holds] the value of its condition
 * @property {boolean} isGuard
 *
 * @typedef {object} Trace
 * @property {number[]} tried the rules whose guards were evaluated, in order
 * @property {number} ran the last of them if its guards held, or else -1
 * @property {Line[]} lines
 * @property {Value[]} values those of the message, or the parameter of the action
 */
import { fill, word } from "../../shared/words.js";
import { attempt, same, show, value } from "./evaluate.js";
import { asBinary, isConstant, registersIn, statementsIn } from "./syntax.js";
import { isBeginning } from "./world.js";

/** The maximum number of characters of a value. */
const VALUE_LENGTH_MAX = 18;
/** The maximum number of characters of a list of named values. */
const NAMED_VALUES_LENGTH_MAX = 30;

/**
 * The sign of each comparison, and the one that is true of its operands if it fails.
 * @type {Record<string, { written: string, negated: string } | undefined>}
 */
const SIGNS = {
  Equal: { written: "=", negated: "≠" },
  Unequal: { written: "≠", negated: "=" },
  Less: { written: "<", negated: "≥" },
  LessOrEqual: { written: "≤", negated: ">" },
  Greater: { written: ">", negated: "≤" },
  GreaterOrEqual: { written: "≥", negated: "<" },
  In: { written: "in", negated: "not in" },
};

/** @type {(held: any) => string} */
function write(held) {
  if (typeof held === "boolean") return yesOrNo(held);
  if (!Array.isArray(held)) return held?.inRules ?? show(held);

  const { isRecord, role } = /** @type {List} */ (held);
  if (isRecord) return held.map(write).join(":");
  // Only actors have short names. The empty set is shown as "none", unlike the empty list.
  const isSet = held.length ? held.every((it) => it?.short) : show(held) === "none";
  const members = held.map(write).join(", ");
  return isSet && role === undefined ? `{${members}}` : `[${members}]`;
}

/** A value in its shortest form: `A2`, `{A1, A3}`, `[1:x, 2:y]`. @param {Value} held */
export function abbreviate(held) {
  const letters = [...write(held)];
  const cut = letters.slice(0, VALUE_LENGTH_MAX).join("");
  return letters.length > VALUE_LENGTH_MAX ? `${cut}…` : cut;
}

/** @type {(holds: boolean) => string} */
const yesOrNo = (holds) => (holds ? word("rule_yes") : word("rule_no"));

/** @type {(holds: boolean, values: string) => string} */
const withVerdict = (holds, values) => `${holds ? "✓" : "✕"} ${values}`.trim();

/**
 * A number is shown with the one before, as in `1 → 2`. An unchanged value is not shown.
 * @type {(old: Value, now: Value) => string}
 */
function describeChange(old, now) {
  if (same(old, now)) return "";
  return [old, now].every(Number.isInteger) ? `${abbreviate(old)} → ${abbreviate(now)}`
    : fill(word("rule_now"), { value: abbreviate(now) });
}

/** Runs rules again, and writes down what it sees. */
class Tracer {
  /** @type {Trace} */
  trace;
  #frame;
  /** The labels of the lines that are struck out. */
  #struck;
  /** The guards and statements of the current rule. @type {object[]} */
  #nodes = [];
  /** The current member, in a loop over several. */
  #member = "";
  /** The members for which each condition in such a loop has held. @type {Map<object, string[]>} */
  #trueFor = new Map();

  /** @param {Omit<Frame, "flying">} frame @param {Value[]} values */
  constructor(frame, values) {
    const { without, program: { labels = [] } } = frame.scene;
    this.#frame = frame;
    this.#struck = labels.flatMap((label, nth) => (without.includes(label) ? nth : []));
    this.trace = { tried: [], ran: -1, lines: [], values };
  }

  /** Runs a rule if its guards hold. @type {(rule: Rule, index: number) => boolean} */
  tryRule(rule, index) {
    this.trace.tried.push(index);
    this.#nodes = [...rule.guards, ...statementsIn(rule.body)];
    const holds = this.#isPresent(rule) &&
      rule.guards.every((it) => !this.#isPresent(it) || this.#test(it, it.condition));
    if (!holds) return false;
    this.trace.ran = index;
    this.#run(rule.body);
    return true;
  }

  /** @param {{ label?: number }} line */
  #isPresent({ label = -1 }) {
    return !this.#struck.includes(label);
  }

  /** @param {Statement[]} block */
  #run(block) {
    for (const statement of block.filter((it) => this.#isPresent(it))) {
      if (statement.kind === "If") {
        const holds = this.#test(statement, statement.condition);
        this.#run(holds ? statement.body : statement.otherwise);
        continue;
      }
      let note = "";
      if (statement.kind === "For") note = this.#runLoop(statement);
      if (statement.kind === "Set") note = this.#assign(statement);
      this.#mark(statement, [{ note }]);
    }
  }

  /** Sets a register, and describes the change. @param {Statement & { kind: "Set" }} statement */
  #assign({ register, value: expr }) {
    const { registers } = this.#frame;
    const old = registers[register];
    registers[register] = this.#value(expr);
    // A constant can be read in the line itself, and a loop has no single value to show.
    return isConstant(expr) || this.#member ? "" : describeChange(old, registers[register]);
  }

  /** Runs a loop, and returns its members as text. @param {Statement & { kind: "For" }} loop */
  #runLoop({ local, domain, body }) {
    const all = this.#value(domain);
    const outer = this.#member;
    const { locals } = this.#frame;
    for (const member of all ?? []) {
      if (all.length > 1 && !outer) this.#member = abbreviate(member);
      this.#frame.locals = [...locals.slice(0, local), member];
      this.#run(body);
    }
    this.#member = outer;
    this.#frame.locals = locals;
    return abbreviate(all);
  }

  /** Evaluates the condition of a line. @type {(node: object, condition: Expr) => boolean} */
  #test(node, condition) {
    /** @type {Line["marks"]} */
    let marks = [];
    const holds = this.#testClauses(condition, true, marks);

    // In a loop, the values differ from member to member.
    if (this.#member) {
      const members = this.#trueFor.get(node) ?? [];
      if (holds && !members.includes(this.#member)) members.push(this.#member);
      this.#trueFor.set(node, members);
      const which = members.join(", ");
      const note = withVerdict(!!which, which && fill(word("rule_for"), { which }));
      marks = marks.map((_, nth) => ({ holds: !!which, note: nth ? "" : note }));
    }
    this.#mark(node, marks, holds);
    return holds;
  }

  /**
   * Adds a mark for each operand of `and` and `or`, since each has a row on the card. An operand
   * that is not reached, because an earlier one has decided the result, leaves a gap.
   * @type {(expr: Expr, isReached: boolean, marks: Line["marks"]) => boolean}
   */
  #testClauses(expr, isReached, marks) {
    const { operator, left, right } = asBinary(expr);
    if (operator === "And" || operator === "Or") {
      const first = this.#testClauses(left, isReached, marks);
      const isDecided = first === (operator === "Or");
      const second = this.#testClauses(right, isReached && !isDecided, marks);
      return isDecided ? first : second;
    }
    const mark = isReached ? this.#testClause(expr) : undefined;
    marks.push(mark);
    return !!mark?.holds;
  }

  /** @type {(expr: Expr) => Mark} */
  #testClause(expr) {
    const holds = this.#value(expr) === true;
    const { operator = "", left, right } = asBinary(expr);
    const signs = SIGNS[operator];
    const registers = [...new Set(registersIn(expr))];
    if (!signs) return { holds, note: withVerdict(holds, this.#nameValues(registers)) };

    const sign = holds ? signs.written : signs.negated;
    const compared = { left: this.#value(left), sign, right: this.#value(right) };
    let values = `${abbreviate(compared.left)} ${signs.written} ${abbreviate(compared.right)}`;
    // `idle = idle` would say nothing.
    if (isConstant(right) && sign === "=") values = "";
    if (isConstant(right) && sign === "≠") {
      values = fill(word("rule_is"), { value: abbreviate(compared.left) });
    }
    return { holds, note: withVerdict(holds, values), compared, registers };
  }

  /** @param {number[]} registers */
  #nameValues(registers) {
    const { me, registers: held } = this.#frame;
    /** @type {string[]} */
    const named = [];
    for (const at of registers) {
      const item = `${me.registers[at].name.replaceAll("_", " ")} ${abbreviate(held[at])}`;
      if ([...named.join(""), ...item].length <= NAMED_VALUES_LENGTH_MAX) named.push(item);
    }
    return named.join(", ");
  }

  /** @type {(node: object, marks: Line["marks"], holds?: boolean) => void} */
  #mark(node, marks, holds) {
    const { lines, tried } = this.trace;
    const rule = tried[tried.length - 1];
    const isStatement = "kind" in node;
    const line = { rule, node: this.#nodes.indexOf(node), marks, holds, isGuard: !isStatement };

    // A loop reaches a line several times, and the last marks replace the earlier ones.
    const earlier = lines.findIndex((it) => it.rule === rule && it.node === line.node);
    if (earlier < 0) lines.push(line);
    else lines[earlier] = line;
  }

  /** @param {Expr} expr */
  #value(expr) {
    return attempt(() => value(expr, this.#frame), () => null);
  }
}

/** @type {WeakMap<BareEvent, Trace | undefined>} */
const traces = new WeakMap();

/**
 * Traces an event. Undefined if no rule is for it.
 * @type {(scene: Scene, event: BareEvent) => Trace | undefined}
 */
export function traceOf(scene, event) {
  if (!traces.has(event)) traces.set(event, runAgain(scene, event));
  return traces.get(event);
}

/** @type {(scene: Scene, event: BareEvent) => Trace | undefined} */
function runAgain(scene, event) {
  const { what, me, before, lost, rule: ran, locals = [] } = event;
  const isReceipt = (what === "deliver" || what === "handle") && !lost;
  const envelope = isReceipt ? event.envelope : undefined;
  /** @type {(rule: Rule, index: number) => boolean} */
  const isCandidate = ({ trigger }, index) => {
    if (envelope) return trigger.Message?.message === envelope.name;
    if (what === "restart") return !trigger.Message && !trigger.Action;
    return index === ran && !isBeginning(trigger);
  };
  const registers = me.registers.map(({ first, durable }, at) =>
    (what !== "restart" || durable
      ? before.actors[me.id].registers[at] : value(first, { scene, me, locals: [] })));

  const values = envelope ? envelope.carries : locals;
  const frame = { scene, me, world: before, registers, locals: [...values] };
  if (envelope) frame.locals.push(envelope.from);
  const tracer = new Tracer(frame, values);
  // These rules still have the lines that are struck out.
  scene.program.roles[me.role].rules
    .some((rule, index) => isCandidate(rule, index) && tracer.tryRule(rule, index));

  // A queued message that a rule will take has only arrived so far.
  const { trace } = tracer;
  return trace.tried.length && (ran !== undefined || trace.ran < 0) ? trace : undefined;
}
