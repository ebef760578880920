//! Collects the largest values and messages of several pictures, so that all of them reserve the
//! same space and no actor moves from one to the next.

use crate::scene::cast::Actor;
use crate::scene::{Scene, ValueForm};
use std::collections::{BTreeMap, BTreeSet};

/// The largest values and messages seen so far.
#[derive(Default)]
pub(crate) struct ReservedSpace {
    /// By the index of the actor's role and the index of the register on its card.
    registers: BTreeMap<(usize, usize), WidestValue>,
    widest_messages: BTreeMap<(usize, usize), String>,
    self_sending_roles: BTreeSet<usize>,
    /// The actors between which messages travelled, each pair in the order of the cast.
    pub connections: BTreeSet<(Actor, Actor)>,
}

/// The largest value that a register has had, for each form of display.
#[derive(Default)]
struct WidestValue {
    text: String,
    cells: usize,
    cell: String,
}

impl ReservedSpace {
    /// Reserves space for the registers of an actor.
    pub fn reserve_for_registers<'f>(
        &mut self,
        actor: Actor,
        forms: impl IntoIterator<Item = &'f ValueForm>,
    ) {
        for (index, form) in forms.into_iter().enumerate() {
            let widest = self.registers.entry((actor.role, index)).or_default();
            match form {
                ValueForm::Text(text) => keep_longer_text(&mut widest.text, text),
                ValueForm::Cells {
                    len_max: most,
                    widest: cell,
                    ..
                } => widest.reserve_cells(*most, cell),
                ValueForm::Dots { .. } => {}
            }
        }
    }

    /// Reserves space for a message. One that an actor sends to itself appears next to it.
    pub fn reserve_for_message(&mut self, from: Actor, to: Actor, label: &str) {
        if from == to {
            self.self_sending_roles.insert(from.role);
            return;
        }
        self.connections.insert((from.min(to), from.max(to)));
        let roles = (from.role.min(to.role), from.role.max(to.role));
        keep_longer_text(self.widest_messages.entry(roles).or_default(), label);
    }

    /// Reserves everything that `other` has reserved.
    pub fn merge(&mut self, other: &ReservedSpace) {
        for (key, more) in &other.registers {
            let widest = self.registers.entry(*key).or_default();
            keep_longer_text(&mut widest.text, &more.text);
            widest.reserve_cells(more.cells, &more.cell);
        }

        for (roles, label) in &other.widest_messages {
            keep_longer_text(self.widest_messages.entry(*roles).or_default(), label);
        }
        self.self_sending_roles.extend(&other.self_sending_roles);
        self.connections.extend(&other.connections);
    }

    /// Widens the registers and messages of a scene to this space.
    pub fn apply_to_scene(&self, scene: &mut Scene) {
        for (actor, shown) in &mut scene.registers {
            for (index, register) in shown.iter_mut().enumerate() {
                let Some(known) = self.registers.get(&(actor.role, index)) else {
                    continue;
                };
                match &mut register.form {
                    ValueForm::Text(text) => keep_longer_text(text, &known.text),
                    ValueForm::Cells {
                        len_max: most,
                        widest,
                        ..
                    } => {
                        *most = (*most).max(known.cells);
                        keep_longer_text(widest, &known.cell);
                    }
                    ValueForm::Dots { .. } => {}
                }
            }
        }

        scene.widest_messages.extend(self.widest_messages.clone());
        scene.self_sending_roles.extend(&self.self_sending_roles);
    }
}

/// Replaces `longest` if `text` has more characters.
fn keep_longer_text(longest: &mut String, text: &str) {
    if text.chars().count() > longest.chars().count() {
        *longest = text.to_string();
    }
}

impl WidestValue {
    /// Reserves space for `count` cells, the widest of which holds this text.
    fn reserve_cells(&mut self, count: usize, widest: &str) {
        self.cells = self.cells.max(count);
        keep_longer_text(&mut self.cell, widest);
    }
}
