//! What the keys of a scene say about its picture, as plain data.
//!
//! [`crate::parse`] produces these types, and [`crate::picture`] builds on them once the runs are
//! known. Neither needs to know the other.

pub mod architecture;
pub mod callout;
pub mod fill;
pub mod flight;
pub mod options;
pub mod still;

use crate::cast::{Actor, ActorPairs, RoleIndex};
use crate::{ClusterBox, DisplayRegister, View};
use std::collections::{BTreeMap, BTreeSet};

/// How the actors of a scene look when it opens, and what stands around them.
#[derive(Clone, Debug)]
pub struct Appearance {
    /// How they are drawn.
    pub view: View,
    /// The actors that are down.
    pub dead: BTreeSet<Actor>,
    /// The actors in the key `lit`.
    pub highlighted: BTreeSet<Actor>,
    /// The registers of each actor, each only as wide as its value.
    pub registers: BTreeMap<Actor, Vec<DisplayRegister>>,
    /// The value of the key `fill`: for a role, the index of a register, or `None` for no colour.
    pub chosen_fills: BTreeMap<RoleIndex, Option<usize>>,
    /// The texts of the key `says`.
    pub bubbles: BTreeMap<Actor, String>,
    /// The box around some roles.
    pub cluster: Option<ClusterBox>,
    /// The connections in the key `channels`. Without these, the protocol decides.
    pub channels: Option<ActorPairs>,
    /// Those of them that have a direction. A still picture draws them like messages that have
    /// arrived.
    pub arrows: Vec<flight::Flight>,
    /// The author's own description of the picture.
    pub description: Option<String>,
}

impl Appearance {
    /// Returns it with no register beside any actor, for a picture that shows them elsewhere.
    pub(crate) fn with_hidden_registers(mut self) -> Appearance {
        for register in self.registers.values_mut().flatten() {
            register.is_hidden = true;
        }
        self
    }

    /// Returns it without the bubbles and the registers of the actors of these roles.
    pub(crate) fn without_texts_of(mut self, roles: &BTreeSet<RoleIndex>) -> Appearance {
        self.bubbles.retain(|actor, _| !roles.contains(&actor.role));
        for (actor, registers) in &mut self.registers {
            for register in registers {
                register.is_hidden |= roles.contains(&actor.role);
            }
        }
        self
    }
}
