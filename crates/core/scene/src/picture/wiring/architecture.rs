//! Collects how the services of a cast are joined on all slides of a deck.
//!
//! One slide shows one worker at work, and the next shows two. If each were arranged by its own
//! messages, the services would change places in between. So both get the wires of both.

use crate::ParsedScene;
use crate::appearance::architecture::Architecture;
use crate::cast::ActorPairs;
use crate::cast::{Cast, RoleIndex};
use std::collections::BTreeMap;

/// What the other scenes of a deck contribute to the arrangement of one scene.
#[derive(Clone, Debug, Default)]
pub struct DeckWiring {
    /// The actors that a channel or a message joins in any picture of its series.
    pub series_wires: ActorPairs,
    /// How the services of its cast are joined on all slides that have no protocol.
    pub architecture: Architecture,
}

/// Returns the wiring of each of these scenes.
pub(crate) fn share_wires(scenes: &[ParsedScene]) -> Vec<DeckWiring> {
    let series_wires = list_series_wires(scenes);

    let mut by_cast: BTreeMap<_, Architecture> = BTreeMap::new();
    for (scene, series_wires) in scenes.iter().zip(&series_wires) {
        if scene.has_protocol() {
            continue;
        }
        let own = scene.architecture().cloned().unwrap_or_default();
        let shared = by_cast.entry(scene.cast.role_sizes()).or_default();
        let wires = &own.wires | series_wires;
        shared.wires.extend(with_twins(scene, &wires));
        for (consumer, producer) in own.producers {
            shared.producers.entry(consumer).or_insert(producer);
        }
    }

    let mut wirings = Vec::new();
    for (scene, series_wires) in scenes.iter().zip(series_wires) {
        let architecture = if scene.has_protocol() {
            Architecture::default()
        } else {
            by_cast[scene.cast.role_sizes()].clone()
        };
        wirings.push(DeckWiring {
            series_wires,
            architecture,
        });
    }
    wirings
}

/// Returns for each scene the wires of its whole series, so that all its pictures get the same
/// columns.
fn list_series_wires(scenes: &[ParsedScene]) -> Vec<ActorPairs> {
    let mut by_series = vec![ActorPairs::new(); scenes.len()];
    for (index, scene) in scenes.iter().enumerate() {
        let wires = &mut by_series[scene.series_start(index)];
        wires.extend(scene.appearance.channels.iter().flatten().copied());
        for flight in scene.still().iter().flat_map(|still| &still.flights) {
            wires.insert((flight.from.min(flight.to), flight.from.max(flight.to)));
        }
    }

    let numbered = scenes.iter().enumerate();
    numbered
        .map(|(index, scene)| by_series[scene.series_start(index)].clone())
        .collect()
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
