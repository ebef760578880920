//! Lets a still picture continue the one before: it inherits what it does not set, changed values
//! are highlighted, and no actor moves from one picture to the next.

use crate::cast::Actor;
use crate::picture::flight::Flight;
use crate::picture::space::{ReservedSpace, ValueKind};
use crate::picture::wiring::architecture::Architecture;
use crate::{DisplayRegister, ParsedScene};
use std::collections::{BTreeMap, BTreeSet};

/// The parts of a scene that only a still picture has.
#[derive(Clone, Debug, Default)]
pub struct StillPicture {
    /// The index of the first picture of its series, if it continues another one.
    pub series_start: Option<usize>,
    /// The actors that a channel or a message joins in any picture of its series, the lower first.
    pub series_wires: BTreeSet<(Actor, Actor)>,
    /// How the services of its cast are joined on all slides that have no protocol.
    pub architecture: Architecture,
    /// The display names of single actors.
    pub names: BTreeMap<Actor, String>,
    /// The messages in flight.
    pub flights: Vec<Flight>,
    /// The registers that had another value in the picture before, by their index on the card.
    pub changed: BTreeSet<(Actor, usize)>,
}

/// Lets a scene inherit from the picture that it continues. Messages, speech bubbles and highlights
/// belong to one picture and are not inherited. Crashed actors are, unless it `has_own_dead_list`.
pub(crate) fn inherit_picture(
    scene: &mut ParsedScene,
    earlier: &ParsedScene,
    earlier_index: usize,
    has_own_dead_list: bool,
) {
    scene.still.series_start = Some(earlier.still.series_start.unwrap_or(earlier_index));
    if !has_own_dead_list {
        scene.dead.clone_from(&earlier.dead);
    }
    scene.channels = scene.channels.take().or_else(|| earlier.channels.clone());

    scene.view = earlier.view;
    scene.chosen_fills.clone_from(&earlier.chosen_fills);
    scene.cluster = scene.cluster.take().or_else(|| earlier.cluster.clone());
    for (actor, name) in &earlier.still.names {
        let names = &mut scene.still.names;
        names.entry(*actor).or_insert_with(|| name.clone());
    }

    let own_registers = std::mem::replace(&mut scene.registers, earlier.registers.clone());

    for (actor, registers) in own_registers {
        let shown = scene.registers.entry(actor).or_default();
        for register in registers {
            if let Some(earlier_index) = upsert_register(shown, register) {
                scene.still.changed.insert((actor, earlier_index));
            }
        }
    }
}

/// Replaces the register with the same name, or adds one. Returns its index if its value is new.
fn upsert_register(
    registers: &mut Vec<DisplayRegister>,
    register: DisplayRegister,
) -> Option<usize> {
    let Some(index) = registers
        .iter()
        .position(|known| known.name == register.name)
    else {
        registers.push(register);
        return Some(registers.len() - 1);
    };
    let is_new = registers[index].value != register.value;
    // A new value does not undo the earlier scene's `show`.
    registers[index] = DisplayRegister {
        is_hidden: registers[index].is_hidden,
        ..register
    };
    is_new.then_some(index)
}

/// Reserves the same space for all pictures of a series, so that no actor moves between them.
/// Returns it by [`series_start_index`].
pub(crate) fn reserve_space_per_series(scenes: &[ParsedScene]) -> BTreeMap<usize, ReservedSpace> {
    let mut spaces: BTreeMap<usize, ReservedSpace> = BTreeMap::new();
    for (index, scene) in scenes.iter().enumerate() {
        if scene.play.is_some() {
            continue;
        }

        let space = spaces.entry(series_start_index(index, scene)).or_default();
        space
            .failing_roles
            .extend(scene.dead.iter().map(|actor| actor.role));
        for (actor, shown) in &scene.registers {
            space.reserve_for_registers(*actor, shown.iter().map(|register| &register.form));
            for (index, register) in shown.iter().enumerate() {
                let is_word = register.raw.starts_with(char::is_alphabetic);
                let kind = if is_word {
                    ValueKind::Word
                } else {
                    ValueKind::Number
                };
                space.note_value(*actor, index, &register.value, kind);
            }
        }
        for flight in &scene.still.flights {
            space.reserve_for_message(flight.from, flight.to, &flight.label);
        }
    }
    spaces
}

/// Tells each still picture about the wires of its series, so that all get the same columns.
pub(crate) fn share_wires(scenes: &mut [ParsedScene]) {
    let mut by_series = vec![BTreeSet::new(); scenes.len()];
    for (index, scene) in scenes.iter().enumerate() {
        let wires = &mut by_series[series_start_index(index, scene)];
        wires.extend(scene.channels.iter().flatten().copied());
        for flight in &scene.still.flights {
            wires.insert((flight.from.min(flight.to), flight.from.max(flight.to)));
        }
    }
    for (index, scene) in scenes.iter_mut().enumerate() {
        scene.still.series_wires = by_series[series_start_index(index, scene)].clone();
    }
}

/// Returns the index of the first picture of the series to which a scene belongs.
pub(crate) fn series_start_index(scene_index: usize, scene: &ParsedScene) -> usize {
    scene.still.series_start.unwrap_or(scene_index)
}
