//! Finds a sum that an invariant compares with a fixed number, such as all coins in a snapshot. No
//! single actor shows whether it is right, so a scene without settings gets a chart of it.

use protocol::ast::{Operator, Quantifier};
use protocol::claim::ClaimKind;
use protocol::program::{Condition, Expr, Program, RegisterId, RoleId};
use protocol::value::Value;
use protocol::visit;

/// A sum of registers over all actors of a role, and the number that it is compared with.
pub(super) struct ConservedSum {
    /// The sum, in which `none` counts as 0.
    pub sum: Condition,
    pub target: Condition,
    pub role: RoleId,
    /// The registers that are added up.
    pub registers: Vec<RegisterId>,
}

/// Returns the first such sum in the invariants of a program.
pub(super) fn find(program: &Program) -> Option<ConservedSum> {
    let claims = program.claims.iter();
    let invariants = claims.filter(|claim| claim.kind == ClaimKind::Invariant);
    let mut found = None;
    for condition in invariants.map(|claim| &claim.condition) {
        visit::walk_expressions(&condition.body, &mut |expr| {
            if let Expr::Binary(operator, a, b) = expr
                && matches!(
                    operator,
                    Operator::Equal | Operator::LessOrEqual | Operator::GreaterOrEqual
                )
                && found.is_none()
            {
                found = match_sum(condition, a, b).or_else(|| match_sum(condition, b, a));
            }
        });
    }
    found
}

/// Checks whether one side of a comparison is such a sum, and the other is fixed.
fn match_sum(condition: &Condition, sum: &Expr, target: &Expr) -> Option<ConservedSum> {
    // With the first local, the sum is inside no other quantifier, and can stand alone.
    let Expr::Each(Quantifier::Sum, 0, names, domain, term) = sum else {
        return None;
    };
    let (Expr::Everyone(role), [_]) = (&**domain, &names[..]) else {
        return None;
    };

    let mut is_fixed = true;
    visit::walk_expressions(target, &mut |expr| {
        is_fixed &= !matches!(expr, Expr::RegisterOf(..) | Expr::UnderWay(_));
    });
    if !is_fixed {
        return None;
    }

    let registers = list_addends(term)?;
    let addends = registers
        .iter()
        .map(|register| register_or_zero(*role, *register));
    let term = addends.reduce(|a, b| Expr::Binary(Operator::Plus, Box::new(a), Box::new(b)))?;
    let sum = Expr::Each(
        Quantifier::Sum,
        0,
        names.clone(),
        domain.clone(),
        Box::new(term),
    );
    let [sum, target] = [sum, target.clone()].map(|body| Condition {
        body,
        depth: 0,
        range: condition.range.clone(),
    });
    Some(ConservedSum {
        sum,
        target,
        role: *role,
        registers,
    })
}

/// Builds `0 if a.register = none else a.register`, where `a` is the actor of the sum.
fn register_or_zero(role: RoleId, register: RegisterId) -> Expr {
    let value = Box::new(Expr::RegisterOf(Box::new(Expr::Local(0)), role, register));
    let none = Box::new(Expr::Value(Value::None));
    let is_none = Expr::Binary(Operator::Equal, value.clone(), none);
    let zero = Expr::Value(Value::Number(0));
    Expr::Conditional(Box::new(is_none), Box::new(zero), value)
}

/// Returns the registers that a term adds up, unless it computes anything else: then their labels
/// would not say what the number is.
fn list_addends(term: &Expr) -> Option<Vec<RegisterId>> {
    match term {
        Expr::RegisterOf(actor, _, register) if **actor == Expr::Local(0) => Some(vec![*register]),
        Expr::Binary(Operator::Plus, a, b) => Some([list_addends(a)?, list_addends(b)?].concat()),
        _ => None,
    }
}
