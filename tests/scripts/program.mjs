/** Builds parts of a program, as crates/core/protocol/src/program.rs writes them into a page. */

const expr = (given) => (typeof given === "number" ? { Value: { Number: given } } : given);
export const none = { Value: "None" };
export const nobody = { Value: { Set: 0 } };
export const empty = { Value: { List: [] } };
export const truth = (value) => ({ Value: { Truth: value } });
export const register = (at) => ({ Register: at });
export const local = (at) => ({ Local: at });
export const everyone = (role) => ({ Everyone: role });
export const actor = (role, number) => ({ Actor: [role, expr(number)] });
export const registerOf = (who, at, role = 1) => ({ RegisterOf: [who, role, at] });
/** An operator between two expressions. */
export const binary = (operator, a, b) => ({ Binary: [operator, expr(a), expr(b)] });
/** A function of one or two expressions. */
export const call = (name, ...all) =>
  ({ [all[1] === undefined ? "Function" : "BinaryFunction"]: [name, ...all.map(expr)] });
export const each = (how, names, all, body) => ({ Each: [how, 0, names, all, expr(body)] });

/** A text, of words and expressions; `"Me"` is the name of the actor itself. */
export const text = (...parts) =>
  parts.map((part) =>
    typeof part === "string" && part !== "Me" ? { Words: part } : { Value: part });

const does = (kind) => (...parts) => ({ does: { [kind]: parts } });
export const set = (at, value) => does("Set")(at, expr(value));
export const send = does("Send");
export const either = does("If");
export const forEach = does("For");
export const say = (...parts) => ({ does: { Say: text(...parts) } });

const rule = (trigger) => (guards, body) =>
  ({ trigger, guards: guards.map((condition) => ({ condition })), body });
/** An action; `after` is the shortest and the longest wait in milliseconds. */
export const action = (name, isByHand, after = null) =>
  rule({ Action: { name, by_hand: isByHand, after } });
export const onMessage = (message, carries) =>
  rule({ Message: { message, carries, queued: false } });

/** A role. Each register is its name, its initial value and whether it is durable. */
export const role = (name, registers, rules, outside = false) => ({
  name,
  plural: `${name}s`,
  outside,
  registers: registers.map(([name, first, durable]) =>
    ({ name, first: expr(first), durable, shown: { name, value: [] } })),
  rules,
});

/** A line with a label, by its position among those of the program. */
export const labelled = (label, line) => ({ ...line, label });
