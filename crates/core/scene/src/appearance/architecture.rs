//! Turns the messages of a story into the wires of its cast, and the direction of its work.

use crate::cast::{Actor, ActorPairs, RoleIndex};
use std::collections::{BTreeMap, BTreeSet};

/// The wires of a cast, and the direction in which its work flows.
#[derive(Clone, Debug, Default)]
pub struct Architecture {
    /// The actors that a message or a channel joins.
    pub wires: ActorPairs,
    /// For each role that only acts once it has got a message: the role that has sent it.
    pub producers: BTreeMap<RoleIndex, RoleIndex>,
}

impl Architecture {
    /// Describes the messages of a story, each with its sender first.
    pub(crate) fn of_messages(messages: impl Iterator<Item = (Actor, Actor)>) -> Architecture {
        let mut architecture = Architecture::default();
        let mut active = BTreeSet::new();
        for (from, to) in messages.filter(|(from, to)| from != to) {
            architecture.wires.insert((from.min(to), from.max(to)));
            active.insert(from.role);
            if active.insert(to.role) {
                architecture.producers.insert(to.role, from.role);
            }
        }
        architecture
    }
}
