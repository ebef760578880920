//! Gathers the evidence for choosing the register whose value colours an actor's shape.
//!
//! An actor has several registers, but its shape has only one colour. That colour should show what
//! the slide is about, and most authors do not say what that is. So [`weigh_mentions`] scores each
//! register by where it appears: 1 for each mention in a claim, 8 for being the protocol's outcome,
//! and 16 for each mention in the slide's question, which is an answer or the claim to search for.
//!
//! # Example
//!
//! The claims of a protocol compare `a.owner = b.owner` in two places, and one answer on the slide
//! is right if `a.vote = b.vote`. Each comparison mentions its register twice, so `owner` scores
//! 4 × 1 and `vote` scores 2 × 16. Other things being equal, this slide colours the actors by
//! `vote`, and a slide without the question colours them by `owner`.
//!
//! Two more facts affect the colours. [`is_counter`] recognises a register such as a term, which
//! has too many values to give each a colour. [`find_carriers`] finds the messages that transport
//! a register's value, so that the value keeps its colour on the way.
//!
//! Everything here is read from the protocol and the scene, and so is the same for every run.
//! [`super::fill_candidate`] combines it with the values that runs show, and makes the choice.

use crate::answer::RightIf;
use crate::play::Play;
use protocol::ast::{Operator, Quantifier};
use protocol::claim::{ClaimKind, Never};
use protocol::program::{
    Claim, Expr, Instruction, MessageId, Program, RegisterId, RoleId, Trigger,
};
use protocol::value::Value;
use protocol::visit;
use std::collections::{BTreeMap, BTreeSet};

/// The score of a mention in a claim. It is low, because the claims are the same on every slide.
const CLAIM_WEIGHT: u32 = 1;
/// The score of the register that the protocol declares as the outcome of a run.
const OUTCOME_WEIGHT: u32 = 8;
/// The score of a mention in the slide's own question, which says best what the slide is about.
const QUESTION_WEIGHT: u32 = 16;

/// How much a scene is about a register.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Mentions {
    /// The weight of all mentions.
    pub any: u32,
    /// The weight of those that test it for equality.
    pub equality: u32,
    /// Whether a condition adds it up over several actors, as it would the balances of accounts.
    pub is_summed: bool,
}

type MentionsByRegister = BTreeMap<(RoleId, RegisterId), Mentions>;

/// Weighs the mentions of each register in the claims, the outcome and the answers of a scene.
pub(crate) fn weigh_mentions(play: &Play) -> MentionsByRegister {
    let program = play.program();
    let mut mentions = BTreeMap::new();
    for condition in program.claims.iter().flat_map(Claim::conditions) {
        add_mentions(&mut mentions, &condition.body, CLAIM_WEIGHT);
    }

    if let Some(find) = play.search().query() {
        let sought = &program.claims[find.claim].condition;
        add_mentions(&mut mentions, &sought.body, QUESTION_WEIGHT);
    }
    for answer in play.answers() {
        let condition = match &answer.right_if {
            RightIf::Holds(condition) => &**condition,
            RightIf::Always(claim) | RightIf::Breaks(claim) => &program.claims[*claim].condition,
            RightIf::Declared(_) => continue,
        };
        add_mentions(&mut mentions, &condition.body, QUESTION_WEIGHT);
    }

    if let Some(outcome) = program.outcome {
        let entry = mentions.entry(outcome).or_default();
        entry.any += OUTCOME_WEIGHT;
        entry.equality += OUTCOME_WEIGHT;
    }
    mentions
}

/// Returns whether a register counts up, like a term or a clock. Its values are too many for
/// colours, and equal ones mean little.
pub(crate) fn is_counter(program: &Program, role: RoleId, register: RegisterId) -> bool {
    let never_decreases = program.claims.iter().any(|claim| {
        claim.kind == ClaimKind::Never(Never::Decreases) && claim.register == Some((role, register))
    });

    let mut is_incremented = false;
    for rule in &program.roles[role].rules {
        visit::walk_statements(&rule.body, &mut |statement| {
            is_incremented |= increments(&statement.does, register);
        });
    }
    never_decreases || is_incremented
}

/// Finds the arguments of messages that are copied into a register, or from it. Each is returned as
/// the kind of message and the index of the argument.
pub(crate) fn find_carriers(
    program: &Program,
    role: RoleId,
    register: RegisterId,
) -> BTreeSet<(MessageId, usize)> {
    let mut carriers = BTreeSet::new();
    for rule in &program.roles[role].rules {
        visit::walk_sends(&rule.body, &mut |message, values, _| {
            let index = values
                .iter()
                .position(|value| *value == Expr::Register(register));
            carriers.extend(index.map(|index| (message, index)));
        });

        let Trigger::Message {
            message, carries, ..
        } = rule.trigger
        else {
            continue;
        };
        // The values of a message are the first locals of its rule.
        visit::walk_statements(&rule.body, &mut |statement| match statement.does {
            Instruction::Set(to, Expr::Local(local)) if to == register && local < carries => {
                carriers.insert((message, usize::from(local)));
            }
            _ => {}
        });
    }
    carriers
}

/// Adds `weight` for each mention of a register in a condition.
fn add_mentions(mentions: &mut MentionsByRegister, condition: &Expr, weight: u32) {
    visit::walk_expressions(condition, &mut |expr| match expr {
        Expr::RegisterOf(_, role, id) => {
            mentions.entry((*role, *id)).or_default().any += weight;
        }
        Expr::Binary(Operator::Equal | Operator::Unequal, left, right) => {
            for operand in [left, right] {
                if let Expr::RegisterOf(_, role, id) = **operand {
                    mentions.entry((role, id)).or_default().equality += weight;
                }
            }
        }
        Expr::Each(Quantifier::Sum, .., term) => visit::walk_expressions(term, &mut |part| {
            if let Expr::RegisterOf(_, role, id) = part {
                mentions.entry((*role, *id)).or_default().is_summed = true;
            }
        }),
        _ => {}
    });
}

/// Returns whether an instruction sets a register to something plus 1.
fn increments(instruction: &Instruction, register: RegisterId) -> bool {
    let Instruction::Set(target, Expr::Binary(Operator::Plus, base, step)) = instruction else {
        return false;
    };
    // The next place on a ring also ends in `+ 1`, but the remainder keeps it from growing.
    let wraps_around = matches!(**base, Expr::Binary(Operator::Remainder, ..));
    *target == register && **step == Expr::Value(Value::Number(1)) && !wraps_around
}
