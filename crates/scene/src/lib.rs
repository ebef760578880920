//! Parses the keys of `scenes.toml`, and defines what becomes of them. Each stage has a type of its
//! own, and only reads those before it:
//!
//! 1. A [`ParsedScene`] is what the keys say; [`parse`] builds it. Searches start from it.
//! 2. Its [`Run`] has their results, and the story as readers see it; [`run`] builds it.
//! 3. A [`Picture`] is what there is to draw at one moment of that.
//!
//! [`schema`] lists the keys. Invalid scenes become diagnostics, never panics.

pub mod algorithm;
pub mod answer;
pub mod assemble;
pub mod cast;
pub mod controls;
pub mod diagram;
pub mod exercise;
pub mod homework;
pub mod parse;
mod parsed;
pub mod picture;
pub mod play;
pub mod pseudocode;
pub mod run;
pub mod schema;
pub mod texts;

pub use crate::parsed::ParsedScene;
pub use crate::picture::Picture;

use crate::cast::Actor;
use crate::exercise::variant::Variant;
use crate::play::Play;
use crate::run::{JudgedAnswer, Run};
use deck::code::highlight::escape_html;
use deck::slides::Slide;
use std::collections::BTreeSet;
use std::sync::Arc;
use story::Beat;
use table::toml_reader::Spanned;

/// A scene with everything that its pages need.
#[derive(Clone, Debug)]
pub struct Scene {
    /// What its keys say.
    pub parsed: Arc<ParsedScene>,
    /// What happens in it. `None` for a still picture.
    pub run: Option<Run>,
    /// Its picture before anything has happened.
    pub picture: Picture,
    /// A scene for each of [`ParsedScene::number_variants`].
    pub number_variants: Vec<Scene>,
}

/// A way to draw actors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// As large shapes in the colour of their main value.
    Shapes,
    /// As cards with a label for each value.
    Cards,
}

impl Scene {
    /// Returns its protocol with the story that readers see, unless it is a still picture.
    pub fn play(&self) -> Option<&Play> {
        Some(&self.run.as_ref()?.play)
    }

    /// Returns the answers that readers choose from on a slide: none, unless it asks a question.
    pub fn answers_on(&self, slide: &Slide) -> &[JudgedAnswer] {
        match &self.run {
            Some(run) if slide.asks_question() => &run.answers,
            _ => &[],
        }
    }

    /// Returns the sentence of a beat as HTML. Generated sentences are plain text.
    pub fn sentence_html(&self, beat: &Beat) -> String {
        let run = self.run.as_ref();
        match run.and_then(|run| run.texts.sentence_of(beat)) {
            Some(sentence) => self.picture.palette().colour_bold_values(sentence).into(),
            None => escape_html(&beat.text),
        }
    }

    /// Lists the sentences, answers and controls that the author has written, each with its HTML.
    pub fn list_texts_with_html(&self) -> Vec<(&Spanned<String>, String)> {
        let Some(Run { play, texts, .. }) = &self.run else {
            return Vec::new();
        };

        let mut list = Vec::new();
        for beat in &play.story().beats {
            if let Some(sentence) = &beat.say {
                list.push((sentence, self.sentence_html(beat)));
            }
        }
        for text in play.answer_and_control_texts() {
            list.push((text, texts.html_of(text).to_string()));
        }
        list
    }

    /// Returns the variants of its exercise.
    pub fn exercise_variants(&self) -> &[Variant] {
        self.run.as_ref().map_or(&[], |run| &run.exercise_variants)
    }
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
    /// A set of actors as a row of dots, one for each actor of their role.
    Dots {
        /// Whether each of them is in the set.
        members: Vec<bool>,
        /// Whether the protocol compares their count with a majority.
        shows_majority: bool,
    },
}

/// A box around some roles, or an outline around some actors.
#[derive(Clone, Debug)]
pub struct ClusterBox {
    /// The title of the box.
    pub title: String,
    /// The indices of the roles in the cast.
    pub roles: BTreeSet<usize>,
    /// The actors, if it is an outline. They have the same role, and `roles` is empty.
    pub actors: Vec<Actor>,
}
