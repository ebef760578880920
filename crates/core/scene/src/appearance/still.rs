//! Lets a still picture continue the one before: it inherits what it does not set, and changed
//! values are highlighted.

use crate::DisplayRegister;
use crate::appearance::Appearance;
use crate::appearance::flight::Flight;
use crate::cast::Actor;
use std::collections::{BTreeMap, BTreeSet};

/// The parts of a scene that only a still picture has.
#[derive(Clone, Debug, Default)]
pub struct StillPicture {
    /// The index of the first picture of its series, if it continues another one.
    pub series_start: Option<usize>,
    /// The display names of single actors.
    pub names: BTreeMap<Actor, String>,
    /// The messages in flight.
    pub flights: Vec<Flight>,
    /// The registers that had another value in the picture before, by their index on the card.
    pub changed: BTreeSet<(Actor, usize)>,
}

/// The still picture that the key `after` names.
#[derive(Clone, Copy)]
pub(crate) struct EarlierPicture<'a> {
    pub appearance: &'a Appearance,
    pub still: Option<&'a StillPicture>,
    /// The index of the first picture of its series among the scenes of the deck.
    pub series_start: usize,
}

impl EarlierPicture<'_> {
    /// Returns the picture that continues this one with its own keys. Messages, speech bubbles and
    /// highlights belong to one picture and are not inherited. Crashed actors are, unless the new
    /// picture `has_own_dead_list`.
    pub fn continue_with(
        self,
        own: Appearance,
        own_still: StillPicture,
        has_own_dead_list: bool,
    ) -> (Appearance, StillPicture) {
        let earlier = self.appearance;

        let mut registers = earlier.registers.clone();
        let mut changed = BTreeSet::new();
        for (actor, own_registers) in own.registers {
            let shown = registers.entry(actor).or_default();
            for register in own_registers {
                if let Some(index) = upsert_register(shown, register) {
                    changed.insert((actor, index));
                }
            }
        }

        let mut names = self
            .still
            .map(|still| still.names.clone())
            .unwrap_or_default();
        names.extend(own_still.names);

        let appearance = Appearance {
            dead: if has_own_dead_list {
                own.dead
            } else {
                earlier.dead.clone()
            },
            registers,
            arrows: if own.channels.is_some() {
                own.arrows
            } else {
                earlier.arrows.clone()
            },
            channels: own.channels.or_else(|| earlier.channels.clone()),
            cluster: own.cluster.or_else(|| earlier.cluster.clone()),
            view: earlier.view,
            chosen_fills: earlier.chosen_fills.clone(),
            ..own
        };
        let still = StillPicture {
            series_start: Some(self.series_start),
            names,
            flights: own_still.flights,
            changed,
        };
        (appearance, still)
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
