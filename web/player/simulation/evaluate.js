/**
 * Evaluates expressions and rules, in the same way as crates/core/protocol/src/eval_expr.rs and
 * evaluate.rs.
 *
 * An actor is an object from `scene.actors`, a set is an array of them in order, and a list is an
 * array. Nothing is represented by null. A record is an array of its fields with the flag
 * `isRecord`, and a table is an array of its values with the property `role`. The program has been
 * type-checked, so the only operand of an unexpected type is null.
 *
 * @import { Actor, Constant, Expr, Frame, List, Part, Rule, Scene, Statement,
 *   Value } from "../types.js"
 */
import { fill, word } from "../../shared/words.js";

/** An error in a computation, such as taking the first item of an empty list. */
export class Fault extends Error {}

/** Throws a [Fault], which ends the run. @type {(words: string) => never} */
export const fault = (words) => {
  throw new Fault(words);
};

/**
 * The result of `does`, or that of `otherwise` if there was a fault. If `otherwise` returns
 * undefined, the error is thrown again.
 * @template T
 * @param {() => T} does
 * @param {(error: Fault) => T | undefined} otherwise
 * @returns {T}
 */
export function attempt(does, otherwise) {
  try {
    return does();
  } catch (error) {
    const instead = error instanceof Fault ? otherwise(error) : undefined;
    if (instead === undefined) throw error;
    return instead;
  }
}

/** The empty set, as distinct from an empty list. @type {List} */
const NOBODY = [];

/**
 * Whether two values are the same, or two lists of anything.
 * @type {(a: any, b: any) => boolean}
 */
export const same = (a, b) =>
  a === b ||
  (Array.isArray(a) &&
    Array.isArray(b) &&
    a.length === b.length &&
    a.every((value, at) => same(value, b[at])));

/** @type {(value: Value) => number} */
export const numeric = (value) => (typeof value === "number" ? value : fault(word("not_a_number")));
/** @type {(value: any) => Actor} */
export const actual = (value) => (value?.name ? value : fault(word("not_an_actor")));
/** @type {(value: any) => any} */
export const asked = (value) => value ?? fault(word("not_asked"));
/** @type {(value: any) => List} */
export const members = (value) => value || fault(word("not_a_set"));
/** Limits results to 32 bits, like numbers in Rust. @type {(value: number) => number} */
const small = (value) => (value === (value | 0) ? value : fault(word("too_large")));
/** @type {(set: List, less: List) => List} */
const without = (set, less) => {
  const rest = set.filter((actor) => !less.includes(actor));
  return rest.length ? rest : NOBODY;
};
/** The set of these actors. @type {(actors: Actor[]) => List} */
const setOf = (actors) => {
  const all = [...new Set(actors)].sort((a, b) => a.id - b.id);
  return all.length ? all : NOBODY;
};
/** @type {(does: (a: number, b: number) => Value) => (a: Value, b: Value) => Value} */
const numbers = (does) => (a, b) => does(numeric(a), numeric(b));

/** @typedef {Record<string, (a: any, b: any, scene: Scene) => Value>} Functions */

/** The operators, by their names in crates/core/protocol/src/ast.rs. @type {Functions} */
const OPERATORS = {
  Equal: same,
  Unequal: (a, b) => !same(a, b),
  Less: numbers((a, b) => a < b),
  LessOrEqual: numbers((a, b) => a <= b),
  Greater: numbers((a, b) => a > b),
  GreaterOrEqual: numbers((a, b) => a >= b),
  Plus: numbers((a, b) => small(a + b)),
  Minus: numbers((a, b) => small(a - b)),
  Times: numbers((a, b) => small(a * b)),
  Divided: numbers((a, b) => (b ? small(Math.floor(a / b)) : fault(word("divided_by_zero")))),
  Remainder: numbers((a, b) => (b ? a - b * Math.floor(a / b) : fault(word("divided_by_zero")))),
  In: (a, b) => actual(a) && members(b).includes(a),
};

/** The functions, by their names in crates/core/protocol/src/builtin.rs. @type {Functions} */
export const FUNCTIONS = {
  Count: (a) => asked(a).length,
  Majority: (a) => (asked(a).length >> 1) + 1,
  Number: (a) => asked(a).number,
  Next: (a, _, scene) => around(scene, asked(a), 1),
  Previous: (a, _, scene) => around(scene, asked(a), -1),
  Max: numbers((a, b) => Math.max(a, b)),
  Min: numbers((a, b) => Math.min(a, b)),
  Except: (a, b) => without(asked(a), [actual(b)]),
  Minus: (a, b) => without(asked(a), asked(b)),
  With: (a, b) => setOf([...asked(a), actual(b)]),
  Union: (a, b) => setOf([...asked(a), ...asked(b)]),
};

/** @type {(scene: Scene, role: number) => Actor[]} */
export const everyone = (scene, role) => scene.actors.filter((actor) => actor.role === role);

/**
 * The actor some steps further in the ring of its role.
 * @type {(scene: Scene, actor: Actor, steps: number) => Actor}
 */
const around = (scene, { role, number }, steps) => {
  const ring = everyone(scene, role);
  return ring[(number - 1 + steps + ring.length) % ring.length];
};

/**
 * A constant of a program. The only set among them is the empty one.
 * @type {(scene: Pick<Scene, "actors" | "program">, constant: Constant) => Value}
 */
export function constantOf(scene, constant) {
  if (constant === "None") return null;
  const { Number: number, Truth: truth, Word: nth, Actor: id, List: list } = constant;
  if (nth !== undefined) return scene.program.words[nth];
  if (id !== undefined) return scene.actors[id];
  /** @param {Constant} one */
  const each = (one) => constantOf(scene, one);
  return number ?? truth ?? list?.map(each) ?? NOBODY;
}

/** @typedef {(frame: Frame) => any} Computation */

/**
 * Turns the parts of an expression into a function that computes it, by the names of `Expr` in
 * crates/core/protocol/src/program.rs.
 * @type {Record<string, (parts: any) => Computation>}
 */
export const EXPRESSIONS = {
  Value: (constant) => ({ scene }) => constantOf(scene, constant),
  Register: (at) => ({ me, registers, read }) => {
    read?.push({ actor: me, register: at });
    return registers[at];
  },
  Local: (at) => ({ locals }) => locals[at],
  Everyone: (role) => ({ scene }) => {
    const all = everyone(scene, role);
    return all.length ? all : NOBODY;
  },
  Limit: (at) => ({ scene }) => scene.limits[at].value,
  Function: ([name, inner]) =>
    computed(inner, (value, { scene, world, read }) => {
      if (name !== "Alive") return FUNCTIONS[name](value, undefined, scene);
      const { id } = asked(value);
      read?.push({ actor: scene.actors[id], register: -1 });
      return world.actors[id].alive;
    }),
  BinaryFunction: ([name, a, b]) => withBoth(FUNCTIONS[name], a, b),
  Binary: ([name, a, b]) => {
    if (!OPERATORS[name]) return decided(name === "Or", a, b);
    const isBounded = name.startsWith("Less") && a.Each?.[0] === "Count";
    return isBounded ? bounded(OPERATORS[name], a.Each, b) : withBoth(OPERATORS[name], a, b);
  },
  Conditional: ([condition, then, otherwise]) => {
    const [holds, a, b] = [condition, then, otherwise].map(compile);
    return (frame) => (holds(frame) ? a : b)(frame);
  },
  Actor: ([role, inner]) =>
    computed(inner, (value, { scene }) => {
      const n = numeric(value);
      const { name } = scene.roles[role];
      return everyone(scene, role)[n - 1] || fault(fill(word("no_such_actor"), { role: name, n }));
    }),
  Not: (inner) => computed(inner, (value) => !value),
  Negative: (inner) => computed(inner, (value) => small(0 - numeric(value))),
  RegisterOf: ([inner, role, register]) =>
    computed(inner, (value, { world, read }) => {
      const actor = actual(value);
      if (actor.role !== role) fault(word("not_asked"));
      read?.push({ actor, register });
      return world.actors[actor.id].registers[register];
    }),
  Each: ([how, from, names, domain, body]) => {
    const [all, holds] = [domain, body].map(compile);
    if (/First|Last/.test(how)) {
      return (frame) => oneOf(how === "Last", from, members(all(frame)), holds, frame);
    }
    return (frame) => overEach(how, from, from + names.length, members(all(frame)), holds, frame);
  },
};

/** @type {(expr: Expr) => Computation} */
export function compile(expr) {
  if (expr === "Me") return ({ me }) => me;
  const [[kind, parts]] = Object.entries(expr);
  return EXPRESSIONS[kind](parts);
}

/**
 * A computation with the value of another expression.
 * @type {(expr: Expr, does: (value: any, frame: Frame) => any) => Computation}
 */
export function computed(expr, does) {
  const of = compile(expr);
  return (frame) => does(of(frame), frame);
}

/** @type {(does: Functions[string], a: Expr, b: Expr) => Computation} */
function withBoth(does, a, b) {
  const [left, right] = [a, b].map(compile);
  return (frame) => does(left(frame), right(frame), frame.scene);
}

/**
 * A count with an upper bound. If it is too high, only the members that it counts are recorded as
 * read.
 * @type {(does: Functions[string], each: any[], bound: Expr) => Computation}
 */
function bounded(does, [, ...each], bound) {
  const [all, counted] =
    ["Count", "Counted"].map((how) => withBoth(does, { Each: [how, ...each] }, bound));
  return (frame) => {
    const start = frame.read?.length || 0;
    const holds = all(frame);
    if (holds || !frame.read) return holds;
    frame.read.length = start;
    return counted(frame);
  };
}

/**
 * `and` or `or`. If one side decides the result, only that side is recorded as read.
 * @type {(isOr: boolean, a: Expr, b: Expr) => Computation}
 */
function decided(isOr, a, b) {
  const [left, right] = [a, b].map(compile);
  return (frame) => {
    const { read } = frame;
    const start = read?.length || 0;
    const one = left(frame);
    if (one === isOr) return one;
    const mid = read?.length || 0;
    const other = right(frame);
    if (other !== one) read?.splice(start, mid - start);
    return other;
  };
}

/**
 * Evaluates an expression for each member of a set: whether it holds for all or some of them, how
 * many it holds for, the sum, or the members it holds for.
 *
 * A fault for one member only counts if no other member decides the result, whatever the order.
 * @param {"All" | "Some" | "Count" | "Counted" | "Sum" | "Filter"} how
 * @param {number} from the position of the first local that stands for a member
 * @param {number} to the position after the last
 * @param {List} all
 * @param {Computation} body
 * @param {Frame} frame
 * @returns {Value}
 */
function overEach(how, from, to, all, body, frame) {
  const { read } = frame;
  const wanted = how === "All" ? false : how === "Some" || undefined;

  // When a claim is evaluated, the members that decide it stay in the locals, so that its sentence
  // can name them.
  const inside = read ? frame : { ...frame, locals: [...frame.locals] };

  /** @type {List} */
  const those = [];
  let sum = 0;

  /** @type {(at: number) => Value} */
  const each = (at) => {
    if (at === to) {
      const before = read?.length || 0;
      const holds = body(inside);
      if (how === "Counted" && !holds) read?.splice(before);
      sum += how === "Sum" ? numeric(holds) : holds ? 1 : 0;
      if (holds) those.push(inside.locals[from]);
      return holds;
    }

    // One member at a time, and for each of them the next local.
    let missed;
    const start = read?.length || 0;

    for (const member of all) {
      const mid = read?.length || 0;
      inside.locals[at] = member;
      const holds = attempt(() => each(at + 1), (error) => ((missed ??= error), !wanted));
      if (holds === wanted) {
        read?.splice(start, mid - start);
        return wanted;
      }
    }

    if (missed) throw missed;
    return !wanted;
  };

  const holds = each(from);
  if (how === "Filter") return those.length ? those : NOBODY;
  return wanted === undefined ? small(sum) : holds;
}

/**
 * The member for which a number is smallest, or largest; null if there are no members.
 * @param {boolean} isLast
 * @param {number} from the position of the local that stands for it
 * @param {List} all
 * @param {Computation} number
 * @param {Frame} frame
 * @returns {Value}
 */
function oneOf(isLast, from, all, number, frame) {
  /** @type {{ best: number, member: Value } | undefined} */
  let chosen;
  for (const member of all) {
    const locals = [...frame.locals.slice(0, from), member];
    const here = numeric(number({ ...frame, locals }));
    if (!chosen || (isLast ? here >= chosen.best : here < chosen.best)) {
      chosen = { best: here, member };
    }
  }
  return chosen ? chosen.member : null;
}

/**
 * The computations of expressions that were evaluated before.
 * @type {WeakMap<object, Computation>}
 */
const computations = new WeakMap();

/** The value of an expression. @type {(expr: Expr, frame: Partial<Frame>) => any} */
export function value(expr, frame) {
  if (expr === "Me") return frame.me;
  let computation = computations.get(expr);
  if (!computation) computations.set(expr, (computation = compile(expr)));
  return computation(/** @type {Frame} */ (frame));
}

/**
 * The same, or [MISSING] if it cannot be computed.
 * @type {(expr: Expr, frame: Partial<Frame>) => any}
 */
export const valueOrMissing = (expr, frame) => attempt(() => value(expr, frame), () => MISSING);

/** A value as text for readers. @type {(value: any) => string} */
export const show = (value) => textOf(value, word("register_values") ?? {});

/** The same in the language of the protocol. @type {(value: any) => string} */
export const untranslated = (value) => textOf(value);

/** @type {(value: any, words?: Record<string, string>) => string} */
function textOf(value, words) {
  if (Array.isArray(value)) {
    const all = value.map((one) => textOf(one, words));
    return all.join(/** @type {List} */ (value).isRecord ? ":" : ", ")
      || (value === NOBODY ? "none" : "empty");
  }
  if (value === null) return "none";
  if (typeof value === "string") {
    const text = value.replaceAll("_", " ");
    return words?.[text] ?? text;
  }
  // Cached outcomes call even the only guest `guest 1`.
  if (!words && value.written === `${value.name} 1`) return value.written;
  return value.name || (value < 0 ? `−${-value}` : String(value));
}

/**
 * The parameter of an action, with the names of actors for readers or as authors write them. What
 * an actor tells each receiver is listed one by one; readers see only the numbers of receivers.
 * @type {(scene: Scene, value: any, how: "name" | "written") => string}
 */
export function chosen(scene, value, how) {
  if (value?.[how]) return value[how];
  if (how === "written" && typeof value === "string") return value;
  if (value?.role === undefined) return show(value);
  const each = everyone(scene, value.role).map((it, at) => {
    const to = how === "name" ? it.number : it.written;
    return value[at] === null ? "" : `${to}: ${chosen(scene, value[at], how)}`;
  });
  return each.filter(Boolean).join(", ");
}

/** @type {(all: (string | number)[]) => string} */
export const joined = (all) =>
  all.length > 1
    ? fill(word("and"), { first: all.slice(0, -1).join(", "), last: all[all.length - 1] })
    : `${all[0]}`;

/**
 * A value in a sentence, formatted as in crates/core/protocol/src/format.rs: actors of the same
 * role share its name, as in `acceptors 1 and 3`, and a dash in a list stands for nothing.
 * @type {(value: any) => string}
 */
export function spoken(value) {
  if (!value?.length || !Array.isArray(value)) return show(value);
  const { isRecord, role } = /** @type {List} */ (value);
  if (isRecord) return show(value);
  if (role !== undefined || !value.every((one) => one?.plural)) {
    return value.map((one) => (one === null ? "–" : show(one))).join(", ");
  }
  const roles = [...new Set(value.map((actor) => actor.role))].sort((a, b) => a - b);
  return joined(roles.map((role) => {
    const all = value.filter((actor) => actor.role === role);
    return all[1] ? `${all[0].plural} ${joined(all.map(({ number }) => number))}` : all[0].name;
  }));
}

/** A value as text for tests, with actors as numbers. @type {(value: any) => string} */
export function raw(value) {
  if (Array.isArray(value)) {
    return value.map(raw).join(/** @type {List} */ (value).isRecord ? ":" : ",");
  }
  return value === null ? "none" : String(value.number || value);
}

/**
 * Joins texts and values into one text. If `instead` is given, it replaces values that cannot be
 * computed.
 * @type {(parts: Part[], frame: Partial<Frame>, instead?: string) => string}
 */
export const text = (parts, frame, instead) =>
  parts
    .map(({ Words: words, Value: expr }) =>
      expr ? attempt(() => spoken(value(expr, frame)), () => instead) : words)
    .join("");

/**
 * The text for a value that cannot be computed; the same as in crates/core/protocol/src/format.rs.
 */
export const MISSING = "—";

/** A text as the picture shows it, with a dash for each `none`. @type {(text: string) => string} */
export const withDashes = (text) =>
  text.split(", ").map((part) => (part === "none" ? "–" : part)).join(", ");

/**
 * What the picture writes about a register of an actor with these registers.
 * @type {(scene: Scene, me: Actor, registers: Value[], at: number) => string}
 */
export function pictured(scene, me, registers, at) {
  const { value: parts } = /** @type {{ value: Part[] }} */ (me.registers[at].shown);
  // If a part of it cannot be computed, the rest would say little: `–` rather than `–/3`.
  const words = text(parts, { scene, me, registers, locals: [] }, "\0");
  return parts.length && !words.includes("\0") ? words : show(parts.length ? null : registers[at]);
}

/**
 * Executes a rule. Returns the new registers, the messages sent, the actions whose timers restart,
 * and what the actor says.
 * @param {Rule} rule
 * @param {Omit<Frame, "flying">} frame
 */
export function effect({ body }, frame) {
  const registers = [...frame.registers];
  const sendsMax = frame.scene.constants.sends;

  /** @type {{ to: Actor, name: number, carries: Value[], shown: string }[]} */
  const sends = [];
  /** @type {number[]} */
  const resets = [];
  /** @type {string[]} */
  const said = [];

  /** @type {(statements: Statement[], locals: Value[]) => void} */
  const block = (statements, locals) => {
    const inside = { ...frame, registers, locals };
    const of = (/** @type {Expr} */ expr) => value(expr, inside);

    /**
     * What each statement does, by the names of `Instruction` in
     * crates/core/protocol/src/program.rs.
     * @type {{ [Kind in Statement["kind"]]: (statement: Statement & { kind: Kind }) => void }}
     */
    const INSTRUCTIONS = {
      Set({ register, value: expr }) {
        registers[register] = of(expr);
      },
      Send({ message, values, receivers, texts }) {
        const carries = values.map(of);
        const shown = texts.find(({ condition }) => attempt(() => of(condition), () => false));
        const says = shown ? text(shown.parts, inside, MISSING) : "";

        for (const to of [of(receivers) ?? fault(word("nobody_to_send_to"))].flat()) {
          sends.push({ to, name: message, carries, shown: says });
        }
        if (sends.length > sendsMax) fault(fill(word("many_messages"), { n: sendsMax }));
      },
      If: ({ condition, body, otherwise }) => block(of(condition) ? body : otherwise, locals),
      For({ local, domain, body }) {
        for (const member of members(of(domain))) block(body, [...locals.slice(0, local), member]);
      },
      Reset: ({ rule }) => resets.push(rule),
      Say: ({ parts }) => said.push(text(parts, inside)),
    };

    for (const statement of statements) {
      INSTRUCTIONS[statement.kind](/** @type {any} */ (statement));
    }
  };

  block(body, frame.locals);
  return { registers, sends, resets, said: said.join(" ") };
}
