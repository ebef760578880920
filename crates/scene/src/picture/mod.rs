//! What there is to draw of a scene: a [`Picture`], with its labels, its connections, the room that
//! values need, and the table of colours.

pub mod beats;
pub mod callout;
pub mod channels;
pub mod colouring;
pub mod describe;
pub mod equality;
pub mod exercise;
pub mod fill_candidate;
mod fill_source;
pub mod flight;
pub mod key_frames;
pub mod labels;
pub mod moment;
mod numbering;
pub mod opening;
pub mod options;
pub mod outlines;
pub mod overlay;
pub mod palette;
pub mod poster;
pub mod reason;
pub mod record_sequence;
pub mod reserved_space;
pub mod resting;
pub mod sequence_diagram;
pub mod space;
pub mod still;
pub mod system;
pub mod traffic;

use crate::cast::{Actor, Cast};
use crate::diagram::Diagram;
use crate::picture::options::PictureOptions;
use crate::picture::palette::Palette;
use crate::picture::sequence_diagram::SequenceDiagram;
use crate::picture::still::StillPicture;
use crate::picture::system::System;
use crate::picture::traffic::Traffic;
use crate::{ClusterBox, DisplayRegister, View};
use simulation::settle::Drive;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use words::Words;

/// The actors of a scene at one moment, with room for everything that readers may see later.
#[derive(Clone, Debug)]
pub struct Picture {
    /// The cast, by role, in the direction of the messages.
    pub cast: Cast,
    /// The plural of each role of its protocol.
    pub plurals: Arc<BTreeMap<String, String>>,
    /// The actors that have crashed.
    pub dead: BTreeSet<Actor>,
    /// The actors that are cut off from the network.
    pub isolated: BTreeSet<Actor>,
    /// The highlighted actors; if there are any, all others are dimmed.
    pub highlighted: BTreeSet<Actor>,
    /// The registers of each actor, in the order in which they are shown.
    pub registers: BTreeMap<Actor, Vec<DisplayRegister>>,
    /// The speech bubbles of actors.
    pub bubbles: BTreeMap<Actor, String>,
    /// The box around some roles.
    pub cluster: Option<ClusterBox>,
    /// The pairs of actors between which messages travel, each in the order of the cast.
    pub connections: BTreeSet<(Actor, Actor)>,
    /// The connections that shapes show even without a message: a ring, a chain, or the `channels`
    /// of a still picture. Cards show all.
    pub permanent_connections: BTreeSet<(Actor, Actor)>,
    /// The pairs that exchange messages, but that `channels` leaves out.
    pub omitted_connections: BTreeSet<(Actor, Actor)>,
    /// The connections that a partition or an isolation blocks.
    pub blocked_connections: BTreeSet<(Actor, Actor)>,
    /// The text for readers who cannot see it, unless that is to be generated.
    pub description: Option<String>,
    /// The widest message label between each pair of roles, as indices in the cast with the lower
    /// one first. Empty if no message travels in the picture.
    pub widest_messages: BTreeMap<(usize, usize), String>,
    /// The roles whose actors send messages to themselves.
    pub self_sending_roles: BTreeSet<usize>,
    /// The roles whose actors may crash or be isolated.
    pub failing_roles: BTreeSet<usize>,
    /// The words that the actors of a role may hold in registers that are not shown.
    pub hidden_words: BTreeSet<(usize, String)>,
    /// What its messages are like.
    pub traffic: Arc<Traffic>,
    /// How its actors are drawn.
    pub view: View,
    /// How it arranges services, if it shows a system of them.
    pub system: Option<System>,
    /// What it outlines, hides and makes room for.
    pub options: PictureOptions,
    /// The colours of its values.
    pub palette: Arc<Palette>,
    /// The value of the key `fill`: for a role, the index of a register, or `None` for no colour.
    pub chosen_fills: BTreeMap<usize, Option<usize>>,
    /// The diagram that is shown with the actors.
    pub diagram: Option<Diagram>,
    /// The sequence diagram, if the scene has `picture = "lines"`.
    pub sequence_diagram: Option<SequenceDiagram>,
    /// The parts that only a still picture has.
    pub still: StillPicture,
    /// What advances it in the page. `None` if it stays as it is.
    pub drive: Option<Drive>,
    /// The words of its page, in the deck's language.
    pub words: Arc<Words>,
}

impl Picture {
    /// Returns the roles in each column, unless each has a lane of its own.
    pub fn columns(&self) -> Option<&[Vec<usize>]> {
        self.system.as_ref()?.columns.as_deref()
    }

    /// Whether the actors of a role have a shape. A service has one only if its author chose it.
    pub fn has_shape(&self, role: usize) -> bool {
        self.system.is_none() || self.options.shaped_roles.contains(&role)
    }

    /// Whether a script changes it, so that it must also contain what is not visible yet.
    pub fn plays(&self) -> bool {
        self.drive.is_some()
    }

    /// Returns the registers of an actor that it shows, with their indices.
    pub fn visible_registers(
        &self,
        actor: Actor,
    ) -> impl Iterator<Item = (usize, &DisplayRegister)> {
        let registers = self.registers.get(&actor).into_iter().flatten();
        registers
            .enumerate()
            .filter(|(_, register)| !register.is_hidden && !self.is_check_mark(register))
    }

    /// Returns the register that an actor shows as a check mark on its shape, instead of a row.
    pub fn check_mark_register(&self, actor: Actor) -> Option<&DisplayRegister> {
        let mut registers = self.registers.get(&actor)?.iter();
        registers.find(|register| !register.is_hidden && self.is_check_mark(register))
    }

    fn is_check_mark(&self, register: &DisplayRegister) -> bool {
        register.is_served_flag && self.view == View::Shapes && self.sequence_diagram.is_none()
    }
}
