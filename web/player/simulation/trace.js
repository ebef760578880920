/**
 * Turns an event into marks on the lines of its rules: which ran, and what each condition saw.
 * crates/generator/src/pseudocode/tracer.rs does the same for paper.
 *
 * @import { Expr, Frame, Happening, Rule, Scene, Statement, Value } from "../types.js"
 *
 * @typedef {object} Mark what happened in a row
 * @property {boolean} [holds] the value of its condition
 * @property {string} note the values that it saw or made
 * @property {[left: Value, sign: string, right: Value]} [compared] what is true of a comparison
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
import { fill, word } from "../../words.js";
import { attempt, same, show, value } from "./evaluate.js";
import { isBeginning } from "./world.js";

/** The maximum number of characters of a value, and of a list of named values. */
const [VALUE_LENGTH_MAX, NAMED_VALUES_LENGTH_MAX] = [18, 30];

/**
 * The sign between two values if a comparison of them is false, and if it is true.
 * @type {Record<string, string[]>}
 */
const SIGNS = {
  Equal: ["≠", "="],
  Unequal: ["=", "≠"],
  Less: ["≥", "<"],
  LessOrEqual: [">", "≤"],
  Greater: ["≤", ">"],
  GreaterOrEqual: ["<", "≥"],
  In: ["not in", "in"],
};

/** @type {(held: any) => string} */
function write(held) {
  if (!Array.isArray(held)) return held?.inRules ?? (held === !!held ? yesOrNo(held) : show(held));
  const { isRecord, role } = /** @type {any} */ (held);
  if (isRecord) return held.map(write).join(":");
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

/** @param {Expr} expr */
const isConstant = (expr) => (expr.Negative ?? expr).Value !== undefined;

/** The registers that an expression reads, in order. @type {(expr: any) => number[]} */
const registersIn = (expr) => (expr && typeof expr === "object"
  ? [expr.Register ?? [], ...Object.values(expr).map(registersIn)].flat() : []);

/** The statements of a block, each before those below it. @type {(block: Statement[]) => any[]} */
const statementsIn = (block) => block.flatMap((statement) => {
  const { If: either = [0, [], []], For: each = [0, 0, []] } = statement.does;
  return [statement, ...statementsIn([...either[1], ...either[2], ...each[2]])];
});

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
      const { If: either, For: each, Set: set } = statement.does;
      if (either) {
        this.#run(either[this.#test(statement, either[0]) ? 1 : 2]);
        continue;
      }
      let note = each ? this.#runLoop(each) : "";
      if (set) {
        const [{ registers }, now] = [this.#frame, this.#value(set[1])];
        if (!isConstant(set[1]) && !this.#member) note = describeChange(registers[set[0]], now);
        registers[set[0]] = now;
      }
      this.#mark(statement, [{ note }]);
    }
  }

  /** Returns its members as text. @param {[number, Expr, Statement[]]} loop */
  #runLoop([local, domain, body]) {
    const [all, outer, { locals }] = [this.#value(domain), this.#member, this.#frame];
    for (const member of all ?? []) {
      if (all.length > 1 && !outer) this.#member = abbreviate(member);
      this.#frame.locals = [...locals.slice(0, local), member];
      this.#run(body);
    }
    [this.#member, this.#frame.locals] = [outer, locals];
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

  /** @type {(expr: Expr, isReached: boolean, marks: Line["marks"]) => boolean} */
  #testClauses(expr, isReached, marks) {
    const [operator, left, right] = expr.Binary ?? [];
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
    const [operator, left, right] = expr.Binary ?? [];
    const sign = SIGNS[operator]?.[Number(holds)];
    const registers = [...new Set(registersIn(expr))];
    if (!sign) return { holds, note: withVerdict(holds, this.#nameValues(registers)) };

    const [one, other] = [this.#value(left), this.#value(right)];
    let values = `${abbreviate(one)} ${SIGNS[operator][1]} ${abbreviate(other)}`;
    // `idle = idle` would say nothing.
    if (isConstant(right) && sign === "=") values = "";
    if (isConstant(right) && sign === "≠") {
      values = fill(word("rule_is"), { value: abbreviate(one) });
    }
    return { holds, note: withVerdict(holds, values), compared: [one, sign, other], registers };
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
    const [rule, index] = [tried[tried.length - 1], this.#nodes.indexOf(node)];
    const earlier = lines.findIndex((it) => it.rule === rule && it.node === index);
    lines[earlier < 0 ? lines.length : earlier] =
      { rule, node: index, marks, holds, isGuard: "condition" in node };
  }

  /** @param {Expr} expr */
  #value(expr) {
    return attempt(() => value(expr, this.#frame), () => null);
  }
}

/** @type {WeakMap<Happening, Trace | undefined>} */
const traces = new WeakMap();

/**
 * Traces an event. Undefined if no rule is for it.
 * @type {(scene: Scene, event: Happening) => Trace | undefined}
 */
export function traceOf(scene, event) {
  if (!traces.has(event)) traces.set(event, runAgain(scene, event));
  return traces.get(event);
}

/** @type {(scene: Scene, event: Happening) => Trace | undefined} */
function runAgain(scene, { what, me, before, envelope: any, lost, rule: ran, locals = [] }) {
  const envelope = /deliver|handle/.test(what) && !lost ? any : undefined;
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
