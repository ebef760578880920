//! Collects the largest values and messages of several pictures, so that all of them reserve the
//! same space and no actor moves from one to the next.

use crate::scene::cast::Actor;
use crate::scene::{Scene, ValueForm};
use std::collections::{BTreeMap, BTreeSet};

/// The largest values and messages seen so far.
#[derive(Default)]
pub(super) struct Room {
    /// By the index of the actor's role and the index of the register on its card.
    registers: BTreeMap<(usize, usize), Widest>,
    widest_messages: BTreeMap<(usize, usize), String>,
    soliloquists: BTreeSet<usize>,
    /// The actors between which messages travelled, each pair in the order of the cast.
    pub connections: BTreeSet<(Actor, Actor)>,
}

/// The largest value that a register has had, for each form of display.
#[derive(Default)]
struct Widest {
    text: String,
    cells: usize,
    cell: String,
}

impl Room {
    /// Reserves space for the registers of an actor.
    pub fn hold<'f>(&mut self, actor: Actor, forms: impl IntoIterator<Item = &'f ValueForm>) {
        for (nth, form) in forms.into_iter().enumerate() {
            let widest = self.registers.entry((actor.role, nth)).or_default();
            match form {
                ValueForm::Text(text) => longest(&mut widest.text, text),
                ValueForm::Cells {
                    most, widest: cell, ..
                } => widest.cells(*most, cell),
                ValueForm::Dots { .. } => {}
            }
        }
    }

    /// Reserves space for a message. One that an actor sends to itself appears next to it.
    pub fn carry(&mut self, from: Actor, to: Actor, label: &str) {
        if from == to {
            self.soliloquists.insert(from.role);
            return;
        }
        self.connections.insert((from.min(to), from.max(to)));
        let roles = (from.role.min(to.role), from.role.max(to.role));
        longest(self.widest_messages.entry(roles).or_default(), label);
    }

    /// Reserves everything that `other` has reserved.
    pub fn add(&mut self, other: &Room) {
        for (at, more) in &other.registers {
            let widest = self.registers.entry(*at).or_default();
            longest(&mut widest.text, &more.text);
            widest.cells(more.cells, &more.cell);
        }

        for (roles, label) in &other.widest_messages {
            longest(self.widest_messages.entry(*roles).or_default(), label);
        }
        self.soliloquists.extend(&other.soliloquists);
        self.connections.extend(&other.connections);
    }

    /// Widens the registers and messages of a scene to this space.
    pub fn give(&self, scene: &mut Scene) {
        for (actor, shown) in &mut scene.registers {
            for (nth, register) in shown.iter_mut().enumerate() {
                let Some(known) = self.registers.get(&(actor.role, nth)) else {
                    continue;
                };
                match &mut register.form {
                    ValueForm::Text(text) => longest(text, &known.text),
                    ValueForm::Cells { most, widest, .. } => {
                        *most = (*most).max(known.cells);
                        longest(widest, &known.cell);
                    }
                    ValueForm::Dots { .. } => {}
                }
            }
        }

        scene.widest_messages.extend(self.widest_messages.clone());
        scene.soliloquists.extend(&self.soliloquists);
    }
}

/// Replaces `longest` if `text` has more characters.
fn longest(known: &mut String, text: &str) {
    if text.chars().count() > known.chars().count() {
        *known = text.to_string();
    }
}

impl Widest {
    /// Reserves space for `count` cells, the widest of which holds this text.
    fn cells(&mut self, count: usize, widest: &str) {
        self.cells = self.cells.max(count);
        longest(&mut self.cell, widest);
    }
}
