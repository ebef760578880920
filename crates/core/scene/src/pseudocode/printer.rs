//! Decides which lines and conditions of a protocol are printed.

use crate::play::Play;
use protocol::ast::{ExprKind, ExprNode, Ident, Label, Operator, RoleNode};
use protocol::lexer::{Token, tokenize};
use protocol::program::{Program, RoleId};
use std::ops::Range;
use words::Words;

/// The protocol to print, and what to leave out.
#[derive(Clone, Copy)]
pub struct Printer<'p> {
    /// The compiled protocol.
    pub program: &'p Program,
    /// The built-in texts, in the deck's language.
    pub words: &'p Words,
    /// The labels of lines that are left out.
    pub absent_labels: &'p [&'p str],
    /// The registers, limits and messages that are left out, with the lines about them.
    pub absent_names: &'p [&'p str],
}

impl<'p> Printer<'p> {
    /// Returns a printer for the whole protocol of a scene, except the lines with these labels.
    pub fn for_play(play: &'p Play, absent_labels: &'p [&'p str]) -> Printer<'p> {
        Printer {
            program: play.switches().full(),
            words: play.words(),
            absent_labels,
            absent_names: &[],
        }
    }

    /// Returns the syntax tree of a role.
    pub fn role_node(self, role: RoleId) -> &'p RoleNode {
        &self.program.ast.roles[usize::from(role.0)]
    }

    /// Whether a line with this label is left out.
    pub(crate) fn omits_label(self, label: Option<&Label>) -> bool {
        label.is_some_and(|label| self.absent_labels.contains(&label.name.text.as_str()))
    }

    /// Whether the lines about this register or message are left out.
    pub fn omits_name(self, name: &Ident) -> bool {
        self.absent_names.contains(&name.text.as_str())
    }

    /// Whether the source at `range` has one of these names.
    pub fn mentions(self, range: Range<usize>, names: &[&str]) -> bool {
        if names.is_empty() {
            return false;
        }
        let tokens = tokenize(&self.program.source, range);
        tokens.iter().any(|spanned| match &spanned.token {
            Token::Name(name) => names.contains(&name.as_str()),
            _ => false,
        })
    }

    /// Removes the operands of `and` that are about absent names. Returns `None` if all are.
    pub(crate) fn without_absent_names(self, condition: &ExprNode) -> Option<ExprNode> {
        let ExprKind::Binary(Operator::And, left, right) = &condition.kind else {
            let is_absent = self.mentions(condition.range.clone(), self.absent_names);
            return (!is_absent).then(|| condition.clone());
        };

        let left = self.without_absent_names(left);
        let right = self.without_absent_names(right);
        match (left, right) {
            (Some(left), Some(right)) => Some(ExprNode {
                kind: ExprKind::Binary(Operator::And, left.into(), right.into()),
                range: condition.range.clone(),
            }),
            (left, right) => left.or(right),
        }
    }
}

/// Returns the labels of the lines that a scene does not print. Lines that are `off` exist only if
/// the scene puts them in, or lets readers do so.
pub fn absent_labels(play: &Play) -> Vec<&str> {
    let absent = play.switches().full().labels.iter().filter(|label| {
        play.switches().is_off_by_default(label)
            && play.switches().omits(label)
            && !play.switches().offers(label)
    });
    absent.map(String::as_str).collect()
}
