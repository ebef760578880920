//! How a scene shows its run: with its actors alone, with a diagram, or on timelines.

use crate::DisplayRegister;
use crate::appearance::Appearance;
use crate::cast::Cast;
use crate::diagram::{Diagram, DiagramKind};
use crate::play::Play;
use std::collections::BTreeSet;

/// The way in which a scene with a protocol shows what happens.
#[derive(Clone, Debug)]
pub enum Depiction {
    /// Messages travel between the actors.
    Actors,
    /// A diagram goes with the actors. Each picture draws its own story with these settings.
    Diagram(Diagram),
    /// Each actor has a timeline: `picture = "lines"`.
    Lines(SequenceDiagramSettings),
}

/// What the keys of a scene say about its sequence diagram.
#[derive(Clone, Debug)]
pub struct SequenceDiagramSettings {
    /// The registers that the key `show` leaves out, each as `role.register`.
    pub hidden: BTreeSet<String>,
}

impl Depiction {
    /// Returns the diagram, if there is one.
    pub fn diagram(&self) -> Option<&Diagram> {
        match self {
            Depiction::Diagram(diagram) => Some(diagram),
            Depiction::Actors | Depiction::Lines(_) => None,
        }
    }

    /// Returns the settings of the timelines, if there are any.
    pub fn sequence_diagram(&self) -> Option<&SequenceDiagramSettings> {
        match self {
            Depiction::Lines(settings) => Some(settings),
            Depiction::Actors | Depiction::Diagram(_) => None,
        }
    }

    /// Whether the picture shows the run so far, and not only the present state.
    pub fn shows_history(&self) -> bool {
        match self {
            Depiction::Actors => false,
            Depiction::Lines(_) => true,
            Depiction::Diagram(diagram) => match &*diagram.kind {
                DiagramKind::Chart(_) => true,
                DiagramKind::Bars(bars) => bars.subdivisions().is_none(),
                _ => false,
            },
        }
    }

    /// Returns how the actors look in it. Timelines show values at their events, so none stand
    /// beside the actors.
    pub(crate) fn take_over(&self, play: &Play, appearance: Appearance) -> Appearance {
        match self {
            Depiction::Actors => appearance,
            Depiction::Diagram(diagram) => diagram.take_over(play, appearance),
            Depiction::Lines(_) => appearance.with_hidden_registers(),
        }
    }

    /// Whether a register of a role is written beside its actors, or beside their events.
    pub(crate) fn shows_register(&self, role: &str, register: &DisplayRegister) -> bool {
        match self.sequence_diagram() {
            Some(lines) => !lines
                .hidden
                .contains(&format!("{role}.{}", register.register)),
            None => !register.is_hidden,
        }
    }

    /// Returns the roles and names of all registers that are written in one of these places.
    pub(crate) fn shown_register_names<'a>(
        &self,
        cast: &'a Cast,
        appearance: &'a Appearance,
    ) -> BTreeSet<(&'a str, &'a str)> {
        let mut names = BTreeSet::new();
        for (actor, registers) in &appearance.registers {
            let role = cast.role_name(*actor);
            for register in registers {
                if self.shows_register(role, register) {
                    names.insert((role, register.register.as_str()));
                }
            }
        }
        names
    }
}
