//! Lets a still picture continue the one before: it inherits what it does not set, changed values
//! are highlighted, and no actor moves from one picture to the next.

use crate::scene::cast::Actor;
use crate::scene::flight::Flight;
use crate::scene::room::Room;
use crate::scene::{Scene, ShownRegister};
use std::collections::{BTreeMap, BTreeSet};

/// The parts of a scene that only a still picture has.
#[derive(Debug, Default)]
pub struct Still {
    /// The index of the first picture of its series, if it continues another one.
    pub begins: Option<usize>,
    /// The display names of single actors.
    pub names: BTreeMap<Actor, String>,
    /// The messages in flight.
    pub flights: Vec<Flight>,
    /// The registers that had another value in the picture before, by their index on the card.
    pub changed: BTreeSet<(Actor, usize)>,
}

/// Lets a scene inherit from the picture that it continues. Messages, speech bubbles and highlights
/// belong to one picture and are not inherited. Crashed actors are, unless the scene `lists_dead`.
pub(super) fn go_on(scene: &mut Scene, earlier: &Scene, at: usize, lists_dead: bool) {
    scene.still.begins = Some(earlier.still.begins.unwrap_or(at));
    if !lists_dead {
        scene.dead.clone_from(&earlier.dead);
    }
    if !scene.are_connections_chosen {
        scene.connections.clone_from(&earlier.connections);
        scene.are_connections_chosen = earlier.are_connections_chosen;
    }

    scene.cluster = scene.cluster.take().or_else(|| earlier.cluster.clone());
    for (actor, name) in &earlier.still.names {
        let names = &mut scene.still.names;
        names.entry(*actor).or_insert_with(|| name.clone());
    }

    let written = std::mem::replace(&mut scene.registers, earlier.registers.clone());

    for (actor, registers) in written {
        let shown = scene.registers.entry(actor).or_default();
        for register in registers {
            if let Some(at) = put(shown, register) {
                scene.still.changed.insert((actor, at));
            }
        }
    }
}

/// Replaces the register with the same name, or adds one. Returns its index if its value is new.
fn put(shown: &mut Vec<ShownRegister>, register: ShownRegister) -> Option<usize> {
    let Some(at) = shown.iter().position(|known| known.name == register.name) else {
        shown.push(register);
        return Some(shown.len() - 1);
    };
    let is_new = shown[at].value != register.value;
    shown[at] = register;
    is_new.then_some(at)
}

/// Reserves the same space in all pictures of a series, so that no actor moves between them.
pub(super) fn make_room(scenes: &mut [Scene]) {
    let mut rooms: BTreeMap<usize, Room> = BTreeMap::new();
    for (nth, scene) in scenes.iter().enumerate() {
        if scene.play.is_some() {
            continue;
        }

        let room = rooms.entry(series(nth, scene)).or_default();
        for (actor, shown) in &scene.registers {
            room.hold(*actor, shown.iter().map(|register| &register.form));
        }
        for Flight {
            from, to, label, ..
        } in &scene.still.flights
        {
            room.carry(*from, *to, label);
        }
    }

    for (nth, scene) in scenes.iter_mut().enumerate() {
        if let Some(room) = rooms.get(&series(nth, scene)) {
            room.give(scene);
        }
    }
}

/// Returns the index of the first picture of the series to which a scene belongs.
fn series(nth: usize, scene: &Scene) -> usize {
    scene.still.begins.unwrap_or(nth)
}
