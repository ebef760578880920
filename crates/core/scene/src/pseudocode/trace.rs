//! The marks of an event on the lines of its rules: which ran, and what each condition saw.

use crate::pseudocode::relation::ValueRelation;
use protocol::program::RegisterId;
use protocol::value::Value;
use std::collections::BTreeMap;

/// What an event has done in the rules for it.
#[derive(Default)]
pub struct Trace {
    /// The rules whose guards were evaluated, in order.
    pub tried: Vec<usize>,
    /// The last of them, if its guards held.
    pub ran: Option<usize>,
    /// The marks on the rows of each line that was reached, by its offset in the source.
    pub marks: BTreeMap<usize, Vec<Option<RowMark>>>,
    /// The conditions that were evaluated, in order.
    pub conditions: Vec<Condition>,
    /// The values of the message, or the parameter of the action.
    pub arguments: Vec<Value>,
}

/// A guard, or the condition of an `if`.
pub struct Condition {
    /// The index of its rule.
    pub(super) rule: usize,
    /// Its offset in the source.
    pub offset: usize,
    /// Its position among the guards of its rule, if it is one.
    pub(super) guard: Option<usize>,
    /// Its value.
    pub holds: bool,
}

/// Two values that a condition has compared.
#[derive(Clone)]
pub struct Comparison {
    /// The value on the left of the operator.
    pub left: Value,
    /// The value on the right of the operator.
    pub right: Value,
    /// The relation that is true between them.
    pub relation: ValueRelation,
    /// The registers that it has read.
    pub registers: Vec<RegisterId>,
}

/// What happened in a row.
#[derive(Clone)]
pub struct RowMark {
    /// The value of its condition; `None` for a statement.
    pub holds: Option<bool>,
    /// The values that it saw or made.
    pub note: String,
    /// What it has compared, if it is a comparison.
    pub comparison: Option<Comparison>,
}

impl Trace {
    /// Returns whether the line at this offset is a guard that was false.
    pub fn is_failed_guard(&self, offset: usize) -> bool {
        self.conditions
            .iter()
            .any(|condition| condition.offset == offset && condition.is_failed_guard())
    }

    /// Returns the condition with a comparison that has decided which way the rules went.
    pub(crate) fn deciding_condition(&self) -> Option<&Condition> {
        // A rule that failed after its first guard was the one for this case, so that counts most.
        self.find_last_comparing(|condition| !condition.holds && condition.guard > Some(0))
            .or_else(|| self.find_last_comparing(|condition| Some(condition.rule) == self.ran))
            .or_else(|| self.find_last_comparing(Condition::is_failed_guard))
    }

    /// Returns the last comparison that came out like its whole condition, with its row's index.
    pub(crate) fn deciding_comparison(
        &self,
        condition: &Condition,
    ) -> Option<(usize, &Comparison)> {
        let marks = self.marks.get(&condition.offset)?;
        for (row, mark) in marks.iter().enumerate().rev() {
            if let Some(mark) = mark
                && mark.holds == Some(condition.holds)
                && let Some(comparison) = &mark.comparison
            {
                return Some((row, comparison));
            }
        }
        None
    }

    /// Returns the last condition that matches and has compared two values.
    fn find_last_comparing(&self, matches: impl Fn(&Condition) -> bool) -> Option<&Condition> {
        self.conditions.iter().rfind(|condition| {
            let mut marks = self.marks[&condition.offset].iter().flatten();
            matches(condition) && marks.any(|mark| mark.comparison.is_some())
        })
    }
}

impl Condition {
    fn is_failed_guard(&self) -> bool {
        self.guard.is_some() && !self.holds
    }
}

impl RowMark {
    /// Returns the mark of a statement that has run.
    pub fn ran(note: String) -> RowMark {
        RowMark {
            holds: None,
            note,
            comparison: None,
        }
    }
}
