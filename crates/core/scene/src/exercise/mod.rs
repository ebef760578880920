//! Exercises: a question that an author describes once, and its variants with their answers.
//!
//! `parse::exercise` checks its table against the protocol. `verify::exercise` generates states and
//! solves them. `run::variants` turns these into answers, reasons and runs, and `picture::exercise`
//! into pictures.

pub mod formula;
pub mod variant;

use crate::exercise::formula::{Formula, Template};
use crate::play::Play;
use diagnostic::Span;
use protocol::program::{Program, RegisterId, RoleId, Rule};
use protocol::value::Value;
use serde::Serialize;
use simulation::world::{Rules, World};
use std::sync::Arc;
use table::toml_reader::Spanned;

/// The maximum number of options or values in a question.
pub const MEMBERS_MAX: usize = 9;

/// A question with variants.
#[derive(Clone, Debug)]
pub struct Exercise {
    /// The span of its table.
    pub span: Span,
    /// Everything that decides which variants it has, and their answers.
    pub problem: Problem,
    /// The text of the question.
    pub ask: Template,
    /// The name of an option or a field.
    pub label: Option<Template>,
    /// The reasons for a "no" or for a value, of which the first that applies counts.
    pub why: Vec<Reason>,
    /// The same for a "yes".
    pub because: Vec<Reason>,
}

/// The part of an exercise that searches depend on. Its serialized form is in the keys of
/// `.checks`.
#[derive(Clone, Debug, Serialize)]
pub struct Problem {
    /// The kind of question.
    pub question: Question,
    /// The members that the question is about.
    pub members: Option<Formula>,
    /// The least and the greatest number of random steps that lead to a state.
    pub steps: [u32; 2],
    /// The actions that may be among them; `None` for all.
    pub before: Option<Vec<String>>,
    /// What becomes of the messages that are then in flight.
    pub messages: MessageFate,
    /// A condition that every state must meet.
    pub given: Option<Formula>,
    /// The case that half of the variants must have.
    pub tricky: Option<TrickyCase>,
    /// The number of variants.
    pub n_variants: usize,
    /// How few will do. It cannot change the variants, and so is no part of a key.
    #[serde(skip)]
    pub n_variants_min: usize,
    /// The protocol of the random steps.
    #[serde(skip)]
    pub setup_program: Arc<Program>,
    /// The protocol that is searched: without claims, and without actions that may not happen.
    #[serde(skip)]
    pub search_program: Arc<Program>,
}

/// The kinds of questions.
#[derive(Clone, Debug, Serialize)]
pub enum Question {
    /// Can this become true?
    Can(Formula),
    /// What is this value, now or whenever a condition holds?
    Value {
        /// The value.
        value: Formula,
        /// The condition.
        once: Option<Formula>,
    },
    /// Can the real protocol reach a state with the same values in these registers?
    Occur(Vec<(RoleId, RegisterId)>),
}

/// What becomes of the messages in flight at the end of the random steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[allow(missing_docs, reason = "the names say it")]
pub enum MessageFate {
    Kept,
    Delivered,
    Lost,
}

/// A case that students tend to get wrong.
#[derive(Clone, Debug, Serialize)]
pub struct TrickyCase {
    /// The condition that some member must meet.
    pub when: Formula,
    /// The answer that this member must have, if that matters.
    pub answer: Option<bool>,
}

/// The explanation of an answer.
#[derive(Clone, Debug)]
pub struct Reason {
    /// The condition under which it applies; always if there is none.
    pub when: Option<Formula>,
    /// Its text.
    pub say: Template,
}

impl Exercise {
    /// Returns its texts in Markdown.
    pub(crate) fn texts(&self) -> impl Iterator<Item = &Spanned<String>> {
        let reasons = self.why.iter().chain(&self.because);
        std::iter::once(&self.ask)
            .chain(&self.label)
            .chain(reasons.map(|reason| &reason.say))
            .map(|template| &template.text)
    }
}

impl Problem {
    /// Returns the rules of the random steps.
    pub fn setup_rules<'a>(&'a self, play: &'a Play) -> Rules<'a> {
        Rules {
            program: &self.setup_program,
            cluster: play.cluster(),
        }
    }

    /// Returns the rules of the search.
    pub fn search_rules<'a>(&'a self, play: &'a Play) -> Rules<'a> {
        Rules {
            program: &self.search_program,
            cluster: play.cluster(),
        }
    }

    /// Returns whether readers answer in the picture: in fields, or by picking actors.
    pub(crate) fn is_answered_in_picture(&self, play: &Play) -> bool {
        let members = self
            .members_in(play, play.opening().world())
            .unwrap_or_default();
        matches!(self.question, Question::Value { .. })
            || matches!(members.first(), Some(Some(Value::Actor(_))))
    }

    /// Returns the member that each part of the question is about in a state. Without `for`, there
    /// is one part without a member. Returns `None` if they cannot be computed.
    pub fn members_in(&self, play: &Play, world: &World) -> Option<Vec<Option<Value>>> {
        let Some(members) = &self.members else {
            return Some(vec![None]);
        };
        let members = members.evaluate(play.rules(), world, None).ok()?;
        let members = protocol::eval_expr::collection_members(&members).ok()?;
        Some(members.into_iter().map(Some).collect())
    }
}

/// Returns the name of an action, unless it only chooses an initial value.
pub fn name_of_action(rule: &Rule) -> Option<&str> {
    if rule.register_chosen_at_start().is_some() {
        return None;
    }
    rule.action_name()
}
