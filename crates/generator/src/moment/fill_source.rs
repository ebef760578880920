//! Finds the register that is the main value of a role: the one that the scene compares.

use crate::protocol::ast::{Operator, Quantifier};
use crate::protocol::claim::{ClaimKind, Never};
use crate::protocol::program::{
    Claim, Expr, Instruction, MessageId, Program, RegisterId, RoleId, Trigger,
};
use crate::protocol::value::Value;
use crate::protocol::visit;
use crate::scene::answer::RightIf;
use crate::scene::play::Play;
use std::collections::{BTreeMap, BTreeSet};

/// How much it says about a register that a scene mentions it. The question on the slide matters
/// more than the claims of the protocol, which are the same on every slide.
const CLAIM_WEIGHT: u32 = 1;
const OUTCOME_WEIGHT: u32 = 8;
const QUESTION_WEIGHT: u32 = 16;

/// How much a scene is about a register.
#[derive(Clone, Copy, Debug, Default)]
pub struct Mentions {
    /// The weight of all mentions.
    pub any: u32,
    /// The weight of those that test it for equality.
    pub equality: u32,
    /// Whether one adds it up over several actors.
    pub is_summed: bool,
}

/// Weighs the mentions of each register in the claims, the outcome and the answers of a scene.
pub fn weigh_mentions(play: &Play) -> BTreeMap<(RoleId, RegisterId), Mentions> {
    let program = &play.program;
    let mut mentions: BTreeMap<_, Mentions> = BTreeMap::new();
    let mut add = |condition: &Expr, weight: u32| {
        visit::walk_expressions(condition, &mut |expr| match expr {
            Expr::RegisterOf(_, role, id) => {
                mentions.entry((*role, *id)).or_default().any += weight;
            }
            Expr::Binary(Operator::Equal | Operator::Unequal, a, b) => {
                for operand in [a, b] {
                    if let Expr::RegisterOf(_, role, id) = **operand {
                        mentions.entry((role, id)).or_default().equality += weight;
                    }
                }
            }
            Expr::Each(Quantifier::Sum, .., term) => visit::walk_expressions(term, &mut |expr| {
                if let Expr::RegisterOf(_, role, id) = expr {
                    mentions.entry((*role, *id)).or_default().is_summed = true;
                }
            }),
            _ => {}
        });
    };

    for condition in program.claims.iter().flat_map(Claim::conditions) {
        add(&condition.body, CLAIM_WEIGHT);
    }
    let sought = play
        .find
        .iter()
        .map(|find| &program.claims[find.claim].condition);
    let answers = play.answers.iter().filter_map(|it| match &it.right_if {
        RightIf::Holds(condition) => Some(&**condition),
        RightIf::Always(claim) | RightIf::Breaks(claim) => Some(&program.claims[*claim].condition),
        RightIf::Declared(_) => None,
    });
    for condition in sought.chain(answers) {
        add(&condition.body, QUESTION_WEIGHT);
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
pub fn is_counter(program: &Program, role: RoleId, register: RegisterId) -> bool {
    let never_decreases = program.claims.iter().any(|claim| {
        claim.kind == ClaimKind::Never(Never::Decreases) && claim.register == Some((role, register))
    });

    let mut is_incremented = false;
    for rule in &program.roles[role].rules {
        visit::walk_statements(&rule.body, &mut |statement| {
            is_incremented |= matches!(
                &statement.does,
                Instruction::Set(to, Expr::Binary(Operator::Plus, base, step))
                    if *to == register
                        && **step == Expr::Value(Value::Number(1))
                        // The next place on a ring wraps around.
                        && !matches!(**base, Expr::Binary(Operator::Remainder, ..))
            );
        });
    }
    never_decreases || is_incremented
}

/// Finds the values of messages that are copied into a register, or from it, by their position.
pub fn find_carriers(
    program: &Program,
    role: RoleId,
    register: RegisterId,
) -> BTreeSet<(MessageId, usize)> {
    let mut carriers = BTreeSet::new();
    for rule in &program.roles[role].rules {
        visit::walk_sends(&rule.body, &mut |message, values, _| {
            let index = values.iter().position(|it| *it == Expr::Register(register));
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
