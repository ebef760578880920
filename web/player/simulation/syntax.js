/**
 * Answers questions about the form of expressions and statements, without running them.
 *
 * An expression is an object whose only key is its kind: `count < 2` is
 * `{ Binary: ["Less", { Register: 0 }, { Value: { Number: 2 } }] }`. decode.js says why it stays in
 * that form.
 *
 * @import { Expr, Statement } from "../types.js"
 */

/**
 * The parts of an expression with an operator. For any other, they are undefined.
 * @type {(expr: Expr) => { operator?: string, left?: Expr, right?: Expr }}
 */
export function asBinary(expr) {
  const [operator, left, right] = expr.Binary ?? [];
  return { operator, left, right };
}

/**
 * The parts of a condition about each single actor of a role, if it is one.
 * @type {(expr?: Expr) => { role?: number, body?: Expr }}
 */
export function asClaimAboutEach(expr) {
  const [quantifier, , names, domain, body] = expr?.Each ?? [];
  return quantifier === "All" && names.length <= 1 ? { role: domain.Everyone, body } : {};
}

/** The role of a table's keys, if it makes a table. @type {(expr: Expr) => number | undefined} */
export function roleOfTable(expr) {
  const [role] = expr.Table ?? [];
  return role;
}

/** @param {Expr} expr */
export const isConstant = (expr) => (expr.Negative ?? expr).Value !== undefined;

/** The registers that an expression reads, in order. @type {(expr: Expr) => number[]} */
export function registersIn(expr) {
  if (!expr || typeof expr !== "object") return [];
  if (expr.Register !== undefined) return [expr.Register];
  return Object.values(expr).flatMap(registersIn);
}

/**
 * The statements of a block and of all blocks within it, in the order of the source.
 * @type {(block: Statement[]) => Statement[]}
 */
export const statementsIn = (block) => block.flatMap((statement) => {
  const body = "body" in statement ? statement.body : [];
  const otherwise = statement.kind === "If" ? statement.otherwise : [];
  return [statement, ...statementsIn(body), ...statementsIn(otherwise)];
});
