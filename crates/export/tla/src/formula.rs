//! Turns a condition of a protocol into a TLA+ formula, laid out in lists if it is long.

use crate::term::{Precedence, Term, TermScope, Translator, join_with_commas};
use protocol::ast::{Operator, Quantifier};
use protocol::program::{Expr, Function};
use protocol::value::Value;

/// The maximum length of a line, in characters, before a formula is split.
const WIDTH: usize = 88;

impl Translator<'_> {
    /// Translates a condition whose first line begins at this column, and wraps it if it is too
    /// long.
    pub fn translate_with_line_wrapping(
        &mut self,
        expr: &Expr,
        column: usize,
        scope: &mut TermScope,
    ) -> String {
        // The attempt on one line may add `LET` names, which must be undone before a second
        // attempt.
        let saved_scope = scope.clone();
        let line = self.translate_expr(expr, scope).text;
        if column + line.chars().count() <= WIDTH {
            return line;
        }

        match expr {
            Expr::Binary(operator @ (Operator::Or | Operator::And), ..) => {
                *scope = saved_scope;
                let sign = if *operator == Operator::Or {
                    r"\/"
                } else {
                    r"/\"
                };

                let mut lines = Vec::new();
                for part in flatten_operands(expr, *operator) {
                    // The bullet `/\ ` is three columns wide, and TLA+ reads lists by their
                    // alignment.
                    let part = self.translate_with_line_wrapping(part, column + 3, scope);
                    lines.push(format!("{sign} {part}"));
                }
                lines.join(&format!("\n{}", " ".repeat(column)))
            }

            Expr::Each(each @ (Quantifier::All | Quantifier::Some), _, names, domain, body) => {
                *scope = saved_scope;
                // The body goes on a line of its own, indented by four columns.
                let column = column + 4;
                let (bound, set) = self.enter_quantifier(names, domain, scope);
                let body = self.translate_with_line_wrapping(body, column, scope);
                self.leave_quantifier(names.len(), scope);

                let sign = if *each == Quantifier::All {
                    r"\A"
                } else {
                    r"\E"
                };
                let bound = join_with_commas(bound);
                format!("{sign} {bound} \\in {set} :\n{}{body}", " ".repeat(column))
            }
            _ => line,
        }
    }

    /// Translates a guard to conjuncts of an action.
    ///
    /// TLC treats a disjunction in an action as a choice between two steps and tries both sides,
    /// even if the first one holds. If the second side may then cause an error, the disjunction
    /// must be kept together: `(A \/ B) = TRUE` is one value.
    pub fn translate_conjuncts(&mut self, condition: &Expr, scope: &mut TermScope) -> Vec<String> {
        let mut translated = Vec::new();
        for part in flatten_operands(condition, Operator::And) {
            translated.push(self.translate_conjunct(part, scope));
        }
        translated
    }

    /// Translates the negation of the conjunction of these conditions.
    pub fn translate_negated_conjunction(
        &mut self,
        conditions: &[&Expr],
        scope: &mut TermScope,
    ) -> String {
        let mut terms = Vec::new();
        for condition in conditions {
            let parts = flatten_operands(condition, Operator::And);
            terms.extend(
                parts
                    .into_iter()
                    .map(|part| self.translate_expr(part, scope)),
            );
        }

        if let [only] = &terms[..] {
            return negate_term(only);
        }
        let terms: Vec<String> = terms
            .iter()
            .map(|term| term.parenthesize_for(Precedence::Not))
            .collect();
        format!("~({})", terms.join(r" /\ "))
    }

    fn translate_conjunct(&mut self, condition: &Expr, scope: &mut TermScope) -> String {
        let disjuncts = flatten_operands(condition, Operator::Or);
        let term = self.translate_expr(condition, scope);
        // The first disjunct is evaluated in any case, so only the later ones need protection.
        if disjuncts[1..].iter().any(|disjunct| may_fail(disjunct)) {
            format!("({}) = TRUE", term.text)
        } else {
            term.text
        }
    }
}

/// Returns the negation of a condition.
pub fn negate_term(term: &Term) -> String {
    format!("~{}", term.parenthesize_for(Precedence::Atom))
}

/// Returns the operands of a chain of one operator.
fn flatten_operands(expr: &Expr, operator: Operator) -> Vec<&Expr> {
    match expr {
        Expr::Binary(this, a, b) if *this == operator => {
            let mut operands = flatten_operands(a, operator);
            operands.extend(flatten_operands(b, operator));
            operands
        }
        _ => vec![expr],
    }
}

/// Returns whether evaluating an expression may cause an error. In doubt, it may.
fn may_fail(expr: &Expr) -> bool {
    match expr {
        Expr::Value(_)
        | Expr::Register(_)
        | Expr::Local(_)
        | Expr::Me
        | Expr::Everyone(_)
        | Expr::Limit(_) => false,
        Expr::Not(inner) => may_fail(inner),
        Expr::Function(Function::Count | Function::Majority, inner) => may_fail(inner),
        // Any other actor may be `none`, but the actor itself never is.
        Expr::Function(Function::Number | Function::Next | Function::Previous, inner) => {
            !matches!(**inner, Expr::Me)
        }
        Expr::Binary(Operator::Or | Operator::And | Operator::Equal | Operator::Unequal, a, b) => {
            may_fail(a) || may_fail(b)
        }
        // Ordering fails on `none`, which equality does not.
        Expr::Binary(
            Operator::Less | Operator::LessOrEqual | Operator::Greater | Operator::GreaterOrEqual,
            a,
            b,
        ) => !is_known_number(a) || !is_known_number(b),
        _ => true,
    }
}

/// Returns whether an expression is certainly a number, and never `none`.
fn is_known_number(expr: &Expr) -> bool {
    match expr {
        Expr::Value(Value::Number(_)) | Expr::Limit(_) => true,
        Expr::Function(Function::Count | Function::Majority | Function::Number, _) => {
            !may_fail(expr)
        }
        _ => false,
    }
}
