//! Explains why a state space is large: counts the distinct values of each register and message.

use crate::transitions::TransitionTable;
use protocol::program::{MessageId, RoleId};
use protocol::value::Value;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The number of distinct values that a search has found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DistinctValueCounts {
    /// For each register, by role and index.
    pub registers: BTreeMap<(usize, usize), usize>,
    /// For each message: the number of different contents.
    pub messages: BTreeMap<MessageId, usize>,
}

/// The cause of an infinite state space.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Unbounded {
    /// The thing that grows without bound.
    pub what: Grows,
    /// The role and the rule that make it grow.
    pub by: (usize, usize),
    /// Whether each round of growth needs a click.
    pub clicks: bool,
}

/// Something that grows without bound.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Grows {
    /// A register of a role.
    Register(usize, usize),
    /// The number of messages with this name that are in flight.
    Messages(MessageId),
}

/// Counts the distinct values among the interned local states and messages.
pub fn count_distinct_values(table: &TransitionTable<'_>) -> DistinctValueCounts {
    let mut registers = BTreeMap::new();
    for (role, definition) in table.program().roles.iter().enumerate() {
        for register in 0..definition.registers.len() {
            let values: BTreeSet<&Value> = table
                .local_states(RoleId(role as u8))
                .iter()
                .map(|local| &local.registers[register])
                .collect();
            registers.insert((role, register), values.len());
        }
    }

    let mut messages: BTreeMap<MessageId, BTreeSet<&Vec<Value>>> = BTreeMap::new();
    for sent in table.messages().iter() {
        let message = &sent.message;
        let contents = messages.entry(message.name).or_default();
        contents.insert(&message.carries);
    }

    let counts = messages
        .into_iter()
        .map(|(name, distinct)| (name, distinct.len()));
    DistinctValueCounts {
        registers,
        messages: counts.collect(),
    }
}
