//! The lines of a printed rule, and the rows in which they are shown.

use crate::pseudocode::code::Code;
use protocol::program::Expr;
use std::ops::Range;

/// Rows are shown with no deeper indentation than this.
pub const DEPTH_MAX: usize = 4;

/// A guard or a statement, or a line that only stands between them.
pub struct RuleLine<'p> {
    /// What the line does.
    pub kind: LineKind,
    /// The offset in the source of its guard or statement.
    pub offset: Option<usize>,
    /// Its own label comes first, and then those of the lines that it is below.
    pub labels: Vec<&'p str>,
    /// Whether the first of them is its own.
    pub has_own_label: bool,
    /// Whether it changes a register that pictures do not show.
    pub is_internal: bool,
    /// A condition has a row for each operand of `and` and `or`. Other lines have one.
    pub rows: Vec<RuleRow>,
}

/// What a line does, as far as its style depends on that.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LineKind {
    /// A condition for the lines below it.
    Guard,
    /// An `else`, or an `otherwise` without a guard.
    Else,
    /// The only line of a rule that does nothing.
    Idle,
    /// A statement that changes a register.
    Assignment,
    /// A statement that sends a message.
    Send,
    /// Any other statement.
    Other,
}

/// A statement, or one clause of a condition.
pub struct RuleRow {
    /// Its printed text.
    pub code: Code,
    /// Its level of indentation.
    pub depth: usize,
    /// If it is a comparison, those of its two sides that a card could show: a register, or the
    /// count of one.
    pub operands: [Option<Expr>; 2],
    /// Its source, if it is an operand of a top-level `and`, but not the first.
    pub further_condition: Option<Range<usize>>,
}
