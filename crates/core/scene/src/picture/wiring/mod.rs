//! Decides which actors a picture connects, and whether they form a system of services.
//!
//! `channels` reads from a protocol who may send to whom. [`Connections`] combines that with what
//! runs have shown and what the author has chosen. `system` arranges the result in columns, with
//! the wires that `architecture` has collected from other slides.

pub mod architecture;
pub(crate) mod system;

use crate::ParsedScene;
use crate::cast::ActorPairs;
use crate::cast::{Actor, Cast};
use crate::channels;
use crate::picture::wiring::architecture::{DeckWiring, share_wires};
use crate::picture::wiring::system::System;
use crate::play::Play;
use protocol::program::RoleId;
use simulation::world::World;
use std::collections::BTreeSet;

/// The pairs of actors that a picture connects. No pair is both drawn and omitted.
#[derive(Clone, Debug)]
pub struct Connections {
    drawn: ActorPairs,
    permanent: ActorPairs,
    omitted: ActorPairs,
}

impl Connections {
    /// Returns the connections that the author has chosen, or else those along which messages
    /// travel. `seen` has the pairs that have exchanged messages in runs.
    pub(super) fn find(scene: &ParsedScene, play: Option<&Play>, seen: &ActorPairs) -> Connections {
        let cast = &scene.cast;
        let Some(play) = play else {
            let chosen = scene.appearance.channels.clone().unwrap_or_default();
            return Connections {
                drawn: chosen.clone(),
                permanent: chosen,
                omitted: BTreeSet::new(),
            };
        };

        // Runs may have missed some connections, so those that the protocol's `send` statements
        // imply are added.
        let implied = channels::infer_channels_from_sends(play.program());
        let mut permanent = BTreeSet::new();
        for role in implied.rings {
            if let Some(ring) = actors_of_role(cast, play, role) {
                permanent.extend(channels::ring_connections(&ring));
            }
        }
        let mut used = seen | &permanent;
        used.extend(connect_roles(cast, play, implied.to_all));
        if scene.options.is_scripted {
            used = architecture::with_twins(scene, &used);
        }

        let drawn = scene.appearance.channels.clone().unwrap_or(used);
        permanent.extend(channels::chain_connections(cast, &drawn));
        Connections {
            omitted: seen - &drawn,
            drawn,
            permanent,
        }
    }

    /// Returns the pairs that get a line. Cards always show all of them.
    pub fn drawn(&self) -> &ActorPairs {
        &self.drawn
    }

    /// Returns the pairs that shapes connect even without a message: a ring, a chain, or the
    /// `channels` of a still picture.
    pub fn permanent(&self) -> &ActorPairs {
        &self.permanent
    }

    /// Returns the pairs that exchange messages, but that the key `channels` leaves out.
    pub fn omitted(&self) -> &ActorPairs {
        &self.omitted
    }

    /// Whether two actors, in the order of the cast, exchange messages without a line.
    pub fn is_omitted(&self, one: Actor, other: Actor) -> bool {
        self.omitted.contains(&(one, other))
    }

    /// Returns the drawn pairs between which no message gets through in a world.
    pub(super) fn blocked_in(&self, play: &Play, world: &World) -> ActorPairs {
        let roster = play.roster();
        let is_blocked = |&(one, other): &(Actor, Actor)| {
            if !roster.contains(one) || !roster.contains(other) {
                return false;
            }
            let cut_off =
                world.find_disconnected_endpoint(play.rules(), roster.id(one), roster.id(other));
            cut_off.is_some()
        };
        self.drawn.iter().copied().filter(is_blocked).collect()
    }

    /// Returns all pairs that need a route for messages, with or without a line.
    pub fn with_omitted(&self) -> ActorPairs {
        &self.drawn | &self.omitted
    }
}

/// Returns whether the picture of a scene will be that of a [`System`], given the pairs that have
/// exchanged messages in its runs. Colours depend on this, and are chosen before there is a picture
/// to ask.
pub(super) fn shows_system(scene: &ParsedScene, seen: &ActorPairs, deck: &DeckWiring) -> bool {
    forms_system(scene, deck, |play| {
        Connections::find(scene, Some(play), seen).drawn
    })
}

/// Returns the scenes that are a `System` if every `send` statement of their protocol is used. The
/// looks of roles depend on this, and are chosen before there are runs. A picture may decide
/// otherwise, if no run reaches one of these statements.
pub fn find_described_systems(scenes: &[ParsedScene]) -> Vec<&ParsedScene> {
    let mut systems = Vec::new();
    for (scene, deck) in scenes.iter().zip(share_wires(scenes)) {
        let infer_wires = |play: &Play| {
            let implied = channels::infer_channels_from_sends(play.program());
            connect_roles(&scene.cast, play, implied.any)
        };
        if forms_system(scene, &deck, infer_wires) {
            systems.push(scene);
        }
    }
    systems
}

/// Returns whether a scene is a [`System`] with the author's wires, or else with inferred ones.
fn forms_system(
    scene: &ParsedScene,
    deck: &DeckWiring,
    infer_wires: impl FnOnce(&Play) -> ActorPairs,
) -> bool {
    // Two roles never share a column, which spares most scenes the search for their wires.
    if !scene.options.is_scripted && scene.cast.n_roles() <= 2 {
        return false;
    }
    let chosen = scene.appearance.channels.clone();
    let wires = chosen.or_else(|| scene.play().map(infer_wires));
    System::find(scene, &wires.unwrap_or_default(), deck).is_some()
}

/// Connects every actor of each sending role to every actor of its receiving role.
fn connect_roles(
    cast: &Cast,
    play: &Play,
    roles: impl IntoIterator<Item = (RoleId, RoleId)>,
) -> ActorPairs {
    let mut pairs = BTreeSet::new();
    for (from, to) in roles {
        if let Some(senders) = actors_of_role(cast, play, from)
            && let Some(receivers) = actors_of_role(cast, play, to)
        {
            pairs.extend(channels::connections_between(&senders, &receivers));
        }
    }
    pairs
}

/// Returns the actors of a role of the protocol, if the cast has that role.
fn actors_of_role(cast: &Cast, play: &Play, role: RoleId) -> Option<Vec<Actor>> {
    let index = cast.role_index(&play.program().roles[role].name)?;
    Some(cast.actors_of_role(index).collect())
}
