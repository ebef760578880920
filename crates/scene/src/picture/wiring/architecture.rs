//! Collects how the services of a cast are joined on all slides of a deck.
//!
//! One slide shows one worker at work, and the next shows two. If each were arranged by its own
//! messages, the services would change places in between. So both get the wires of both.

use crate::ParsedScene;
use crate::cast::{Actor, Cast, RoleIndex};
use crate::picture::wiring::ActorPairs;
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

/// Gives all scenes without a protocol that have the same cast the same architecture.
pub(crate) fn share_architectures(scenes: &mut [ParsedScene]) {
    let has_no_protocol =
        |scene: &&mut ParsedScene| scene.play.is_none() || scene.options.is_scripted;
    let mut by_cast: BTreeMap<_, Architecture> = BTreeMap::new();
    for scene in scenes.iter_mut().filter(has_no_protocol) {
        let shared = by_cast.entry(scene.cast.role_sizes().to_vec()).or_default();
        let own = &scene.still.architecture;
        let wires = &own.wires | &scene.still.series_wires;
        shared.wires.extend(with_twins(scene, &wires));
        for (consumer, producer) in &own.producers {
            shared.producers.entry(*consumer).or_insert(*producer);
        }
    }
    for scene in scenes.iter_mut().filter(has_no_protocol) {
        scene.still.architecture = by_cast[scene.cast.role_sizes()].clone();
    }
}

/// Adds wires so that twins have the same ones to each single service: an idle worker could use the
/// database, too. Actors with names of their own, or with wires among them, are no twins.
pub(super) fn with_twins(scene: &ParsedScene, wires: &ActorPairs) -> ActorPairs {
    let cast: &Cast = &scene.cast;
    let are_twins = |role: RoleIndex| {
        let called = cast.display_names().get(cast.name_of_role(role));
        called.is_none_or(|called| called.names.is_empty())
            && wires
                .iter()
                .all(|(one, other)| one.role != role || other.role != role)
    };

    let mut all = wires.clone();
    for (twin, single) in wires
        .iter()
        .flat_map(|&(one, other)| [(one, other), (other, one)])
    {
        if cast.role_size(single.role) == 1 && are_twins(twin.role) {
            let twins = cast.actors_of_role(twin.role);
            all.extend(twins.map(|twin| (twin.min(single), twin.max(single))));
        }
    }
    all
}
