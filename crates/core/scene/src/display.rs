//! How actors and their registers are displayed. Parsed scenes and pictures share these types.

use crate::cast::{Actor, RoleIndex};
use protocol::format::with_minus_sign;
use std::collections::BTreeSet;

/// A way to draw actors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// As large shapes in the colour of their main value.
    Shapes,
    /// As cards with a label for each value.
    Cards,
}

/// A register as a picture displays it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct DisplayRegister {
    /// Its label in the picture.
    pub name: String,
    /// Its value as text; `none` if it is empty.
    pub value: String,
    /// Its value for tests and scripts, in which a set is written as the numbers of its actors.
    pub raw: String,
    /// Its name in the protocol, or its name in the picture if there is no protocol.
    pub register: String,
    /// How the picture shows the value.
    pub form: ValueForm,
    /// Whether the key `show` leaves it out. It can still fill its actor.
    pub is_hidden: bool,
    /// Whether it holds a set of actors.
    pub is_set: bool,
    /// Whether it tells that a client is served, which a shape shows as a check mark.
    pub is_served_flag: bool,
    /// What the deck writes for `none`, if not a dash.
    pub none_name: Option<String>,
}

impl DisplayRegister {
    /// Returns what stands in the place of the dash, if the register is empty and the deck has a
    /// name for that.
    pub fn placeholder(&self) -> Option<String> {
        let name = self.none_name.as_ref().filter(|_| self.value == "none")?;
        Some(placeholder_for(&self.raw, name))
    }
}

/// A number that its label treats as `none`, such as −1, is shown as it is, and anything else by
/// the name for `none`. `web/player/draw/figure.js` does the same.
pub(crate) fn placeholder_for(raw: &str, none_name: &str) -> String {
    match raw.parse::<i64>() {
        Ok(_) => with_minus_sign(raw),
        Err(_) => none_name.to_string(),
    }
}

/// The way in which a picture displays the value of a register, with the space reserved for it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ValueForm {
    /// Text. The string is the widest value that has to fit.
    Text(String),
    /// A list as a row of cells.
    Cells {
        /// The contents of the cells.
        items: Vec<String>,
        /// The maximum length of the list while the scene plays.
        len_max: usize,
        /// The widest content of a cell.
        widest: String,
    },
    /// A set as a row of dots.
    Dots {
        /// Whether each dot is filled.
        members: Vec<bool>,
        /// What they stand for.
        meaning: DotMeaning,
    },
}

/// What the dots of a set stand for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DotMeaning {
    /// Each is an actor of the role of its members.
    Members,
    /// The same, and the protocol compares their count with a majority.
    Majority,
    /// There are as many as the set needs, and they fill from the left.
    Tally,
}

/// A box around some roles, or an outline around some actors.
#[derive(Clone, Debug)]
pub struct ClusterBox {
    /// The title of the box.
    pub title: String,
    /// The indices of the roles in the cast.
    pub roles: BTreeSet<RoleIndex>,
    /// The actors, if it is an outline. They have the same role, and `roles` is empty.
    pub actors: Vec<Actor>,
}
