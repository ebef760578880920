//! Finds out whether the result of a `for` over a set depends on the order of its members.
//!
//! A set has no order; a loop over it uses the order of its actors' numbers. Treating actors as
//! interchangeable, or exporting a loop as one step of TLA+, is valid only if no result depends on
//! this order.

use crate::program::{BinaryFunction, Expr, Instruction, Program, Statement};
use crate::visit;

/// Returns whether a statement is a loop over a set whose result may depend on the order of the
/// members. The order of numbers, `1 to 3`, does not depend on which actor is which.
pub fn depends_on_loop_order(program: &Program, statement: &Statement) -> bool {
    let Instruction::For(member, _, domain, block) = &statement.does else {
        return false;
    };
    let is_independent = are_iterations_independent(*member, block)
        && iterations_use_separate_channels(program, *member, block);
    !is_independent && !domain.is_range()
}

/// Returns whether no two iterations send on the same channel, or channels keep no order anyway.
fn iterations_use_separate_channels(
    program: &Program,
    loop_variable: u8,
    block: &[Statement],
) -> bool {
    let mut is_separate = true;
    visit::walk_sends(block, &mut |_, _, to| {
        is_separate &= *to == Expr::Local(loop_variable);
    });

    is_separate || !program.has_fifo_channels()
}

/// Returns whether each iteration only sends, changes its member's entry in a table, or adds to a
/// set, and none reads what another has changed: then each does the same as if it were first.
/// Everything else counts as dependent on the order, even if every iteration sets a register to the
/// same value.
pub fn are_iterations_independent(loop_variable: u8, block: &[Statement]) -> bool {
    let mut changed = Vec::new();
    visit::walk_statements(block, &mut |statement| {
        if let Instruction::Set(register, _) = &statement.does {
            changed.push(*register);
        }
    });

    let is_changed = |expr: &Expr| matches!(expr, Expr::Register(key) if changed.contains(key));
    let is_unread = |expr: &Expr| !reads_changed_register(expr, loop_variable, &is_changed);

    let mut is_independent = true;
    visit::walk_statements(block, &mut |statement| {
        is_independent &= match &statement.does {
            // Each iteration writes only its own member's entry, so none overwrites another.
            Instruction::Set(register, Expr::Put(container, key, value)) => {
                **container == Expr::Register(*register)
                    && **key == Expr::Local(loop_variable)
                    && is_unread(value)
            }

            // Additions to a set commute.
            Instruction::Set(
                register,
                Expr::BinaryFunction(BinaryFunction::With, container, value),
            ) => **container == Expr::Register(*register) && is_unread(value),

            Instruction::Send(..)
            | Instruction::If(..)
            | Instruction::For(..)
            | Instruction::Reset(_)
            | Instruction::Say(_) => visit::statement_operands(statement)
                .into_iter()
                .all(is_unread),
            // The value of the last member would remain.
            _ => false,
        };
    });

    is_independent
}

/// Returns whether an expression reads something that `is_changed`, other than the current member's
/// entry in a table.
fn reads_changed_register(
    expr: &Expr,
    loop_variable: u8,
    is_changed: &dyn Fn(&Expr) -> bool,
) -> bool {
    match expr {
        Expr::BinaryFunction(BinaryFunction::Item, table, key)
            if is_changed(table) && **key == Expr::Local(loop_variable) =>
        {
            false
        }
        _ if is_changed(expr) => true,
        _ => visit::child_expressions(expr)
            .into_iter()
            .any(|inner| reads_changed_register(inner, loop_variable, is_changed)),
    }
}

#[cfg(test)]
mod tests {
    use crate::program::Instruction;
    use crate::{compile, order};
    use diagnostic::Source;

    /// Returns whether the order matters for a loop over `seen` with these lines.
    fn order_matters(lines: &str) -> bool {
        order_matters_with_line("", lines)
    }

    /// Does the same for a protocol with an additional top-level line.
    fn order_matters_with_line(line: &str, lines: &str) -> bool {
        let lines: String = lines
            .lines()
            .map(|line| format!("            {line}\n"))
            .collect();
        let text = format!(
            "{line}role node\n    seen = {{}}\n    more = {{}}\n    lead = none\n    total = 0\n    \
             next[node] = 0\n    on hello(n, whom) from o\n        add o to seen\n        \
             lead = whom\n        for f in seen\n{lines}        send hello(total, self) to o\n"
        );
        let source = Source::new("order.protocol", text);
        let program = compile(&source).unwrap_or_else(|diagnostics| panic!("{diagnostics:?}"));
        let body = &program.roles[0].rules[0].body;
        let ordered = body
            .iter()
            .filter(|it| matches!(it.does, Instruction::For(..)));
        ordered
            .map(|it| order::depends_on_loop_order(&program, it))
            .next()
            .expect("a loop")
    }

    #[test]
    fn order_matters_where_a_member_reads_or_replaces_what_another_has_changed() {
        assert!(!order_matters("send hello(total, f) to f"));
        assert!(!order_matters("next[f] = next[f] + 1"));
        assert!(!order_matters("add f to more"));
        assert!(!order_matters("if next[f] = 0\n    add f to more"));
        assert!(order_matters("lead = f"));
        assert!(order_matters("total = number(f)"));
        assert!(order_matters("total = 2 * total + 1"));
        assert!(order_matters(
            "if total = 0\n    total = 1\nelse\n    total = 2"
        ));
        assert!(order_matters("next[f] = total\ntotal = 1"));
        assert!(order_matters("next[f] = count(more)\nadd f to more"));
        assert!(order_matters("next[lead] = next[f]"));
        assert!(order_matters("if f in more\n    add lead to more"));
    }

    #[test]
    fn order_matters_on_a_channel_that_keeps_it() {
        let order = "channels keep order\n";
        assert!(!order_matters("send hello(1, f) to self"));
        assert!(order_matters_with_line(order, "send hello(1, f) to self"));
        assert!(!order_matters_with_line(order, "send hello(1, self) to f"));
    }
}
