//! Turns `scenes.toml` into scenes: the cast, who has crashed, who is highlighted, what actors hold
//! and say, and what they play: the protocol, the world in which the slide opens, and its demo.
//!
//! Contains nothing about SVG or HTML. Mistakes in a scene become diagnostics, never panics.

pub mod answer;
pub mod cast;
pub mod channels;
pub mod controls;
pub mod dare;
pub mod describe;
pub mod endings;
pub mod findings;
pub mod flight;
pub mod frames;
pub mod guess;
pub mod history;
pub mod lines;
pub mod link;
pub mod numbers;
mod open;
mod opening;
pub mod play;
pub mod proof;
pub mod random_runs;
pub mod read;
pub mod record;
mod room;
pub mod schema;
pub mod shown;
pub mod still;
mod story;
pub mod switches;
pub mod verdict;
pub mod written;

use crate::diagnostic::Place;
use crate::scene::cast::{Actor, Cast};
use crate::scene::history::History;
use crate::scene::play::Play;
use crate::scene::still::Still;
use crate::table::keyed::Placed;
use crate::words::Words;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Turns a sentence into HTML, and into its text if that differs from the one without markup.
pub type ToHtml<'a> = dyn FnMut(&Placed<String>) -> (String, Option<String>) + 'a;

/// A picture of a cluster.
#[derive(Debug)]
pub struct Scene {
    /// The name after `scene.` in `scenes.toml`.
    pub name: String,
    /// Where it begins in the file.
    pub place: Place,
    /// The states of the slides that it lists. Other slides may name it.
    pub slides: Vec<Placed<u32>>,
    /// The cast, by role, in the direction of the messages.
    pub cast: Cast,
    /// The actors that have crashed.
    pub dead: BTreeSet<Actor>,
    /// The actors whose channels are cut.
    pub isolated: BTreeSet<Actor>,
    /// The highlighted actors; if there are any, all others are dimmed.
    pub lit: BTreeSet<Actor>,
    /// The registers of each actor, in the order in which they are shown.
    pub registers: BTreeMap<Actor, Vec<ShownRegister>>,
    /// What actors say, in a bubble.
    pub says: BTreeMap<Actor, String>,
    /// The roles in one box, and the title of the box.
    pub cluster: Option<ClusterBox>,
    /// The pairs of actors between which messages travel, each in the order of the cast.
    pub connections: BTreeSet<(Actor, Actor)>,
    /// The connections on which no message gets through.
    pub cut: BTreeSet<(Actor, Actor)>,
    /// Whether the author has chosen the connections, and not the protocol.
    pub are_connections_chosen: bool,
    /// The author's own description, for readers who cannot see the picture.
    pub description: Option<String>,
    /// The longest text that a message shows between two roles, which are in the order of the cast.
    /// Empty if no message travels in the picture.
    pub widest_messages: BTreeMap<(usize, usize), String>,
    /// The roles whose actors send messages to themselves.
    pub soliloquists: BTreeSet<usize>,
    /// If the picture has a line for each actor, along which time runs: what the lines show.
    pub history: Option<History>,
    /// What it shows if it stands still.
    pub still: Still,
    /// What it plays, if it is more than a picture.
    pub play: Option<Play>,
    /// The words of its page, in the deck's language.
    pub words: Arc<Words>,
}

impl Scene {
    /// Puts the words of a picture that stands still into another language. Those of one that plays
    /// are in its protocol.
    pub fn translate(&mut self, translated: &dyn Fn(&str) -> String) {
        let titles = self.cluster.iter_mut().map(|cluster| &mut cluster.title);
        let texts = titles
            .chain(&mut self.description)
            .chain(self.says.values_mut())
            .chain(self.still.names.values_mut());

        for text in texts {
            *text = translated(text);
        }

        for flight in &mut self.still.flights {
            flight.label = translated(&flight.label);
        }

        if self.play.is_some() {
            return;
        }

        for register in self.registers.values_mut().flatten() {
            register.name = translated(&register.name);
            register.value = translated(&register.value);
            register.form = ValueForm::Text(register.value.clone());
        }
    }

    /// Adds the HTML of everything that its author says while it plays. `about` has what each
    /// protocol says to readers.
    pub fn typeset(&mut self, about: &BTreeMap<&str, String>, html: &mut ToHtml<'_>) {
        let Some(play) = &mut self.play else {
            return;
        };

        for beat in &mut play.story.beats {
            let Some(say) = &beat.say else { continue };
            let text;
            (beat.html, text) = html(say);
            beat.text = text.unwrap_or(std::mem::take(&mut beat.text));
        }

        for answer in &mut play.answers {
            answer.html = html(&answer.say).0;
        }
        for text in play.controls.texts_mut() {
            text.html = html(&text.source).0;
        }

        let about = about.get(play.protocol.as_str());
        play.about = about.cloned().unwrap_or_default();
    }
}

/// A named value that an actor holds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ShownRegister {
    /// What the picture calls it.
    pub name: String,
    /// Its value as text; `none` if it is empty.
    pub value: String,
    /// The same for tests and scripts: a set is written as the numbers of its actors.
    pub raw: String,
    /// Its name in the protocol, or its name in the picture if there is no protocol.
    pub register: String,
    /// How the picture shows the value.
    pub form: ValueForm,
}

/// How a picture shows the value of a register, and the most room that this takes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ValueForm {
    /// As text, with the longest text that it must have room for.
    Text(String),
    /// A list as a row of cells.
    Cells {
        /// The contents of the cells.
        items: Vec<String>,
        /// The maximum length of the list while the scene plays.
        most: usize,
        /// The longest content of a cell.
        widest: String,
    },
    /// A set of actors as a row of dots, one for each actor of their role.
    Dots {
        /// Whether each of them is in the set.
        members: Vec<bool>,
        /// Whether the protocol asks for a majority of them.
        asks_majority: bool,
    },
}

/// A box around some roles.
#[derive(Clone, Debug)]
pub struct ClusterBox {
    /// The title of the box.
    pub title: String,
    /// The positions of the roles in the cast.
    pub roles: BTreeSet<usize>,
}
