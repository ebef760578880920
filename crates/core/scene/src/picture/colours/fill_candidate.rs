//! Turns the labelled registers of a scene into candidates for filling the shapes of their role,
//! and picks the best of them.

use crate::appearance::fill::{Fill, FillSource};
use crate::cast::RoleIndex;
use crate::picture::colours::fill_source::{self, Mentions};
use crate::picture::colours::palette::{Palette, contains_word, parse_amount};
use crate::picture::space::{ReservedSpace, SeenValues, ValueKind};
use crate::{DisplayRegister, ParsedScene, ValueForm};
use protocol::program::{MessageId, Program, RegisterId, RoleId};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// A register with a label, and what the scene says about it.
pub(super) struct FillCandidate<'a> {
    /// The index of its role in the cast.
    pub role: RoleIndex,
    /// Its index in [`ParsedScene::registers`].
    pub index: usize,
    pub seen: &'a SeenValues,
    /// The text with which all actors of the role begin, if they begin alike.
    pub common_initial: Option<&'a str>,
    /// Whether its values are written beside the actors, or on their time lines.
    pub is_visible: bool,
    /// The register of the first actor of the role, if it has one.
    display: Option<&'a DisplayRegister>,
    /// How much the scene compares it; 0 if it does not.
    weight: u32,
    /// Whether it holds words with colours.
    has_colours: bool,
    /// Whether one of its values has words of several colours, like a log.
    mixes_colours: bool,
    /// Whether it counts up, or is a table of numbers, like a vector clock.
    is_counter: bool,
    /// Whether it is a share of a sum. Actors with different shares do not disagree.
    is_share: bool,
}

/// Lists a candidate for each register whose values readers may see.
pub(super) fn list_candidates<'a>(
    scene: &'a ParsedScene,
    space: &'a ReservedSpace,
    palette: &Palette,
) -> Vec<FillCandidate<'a>> {
    let all_mentions = scene
        .play()
        .map(fill_source::weigh_mentions)
        .unwrap_or_default();

    let mut candidates = Vec::new();
    for (&(role, index), seen) in &space.seen_values {
        // A still picture has no protocol that could say anything about its registers.
        let mut mentions = Mentions::default();
        let mut counts_up = false;
        if let Some(play) = scene.play()
            && let Some((role_id, register)) = register_id(scene, play.program(), role, index)
        {
            mentions = all_mentions
                .get(&(role_id, register))
                .copied()
                .unwrap_or_default();
            counts_up = seen.kind == ValueKind::Number
                && fill_source::is_counter(play.program(), role_id, register);
        }

        let has_colours = seen
            .texts
            .iter()
            .any(|text| palette.fill_of_text(text).is_some());
        let weight = match seen.kind {
            ValueKind::Number if !counts_up => mentions.equality,
            ValueKind::Word if has_colours => mentions.any,
            ValueKind::Other => mentions.any,
            _ => 0,
        };

        let display = register_of_each_actor(scene, role, index).next().flatten();
        candidates.push(FillCandidate {
            role,
            index,
            seen,
            common_initial: find_common_initial(scene, role, index),
            is_visible: display.is_some_and(|display| is_visible(scene, role, display)),
            display,
            weight,
            has_colours,
            mixes_colours: seen.texts.iter().any(|text| mixes_colours(palette, text)),
            is_counter: counts_up || is_table_of_numbers(seen),
            is_share: mentions.is_summed && !scene.appearance.chosen_fills.contains_key(&role),
        });
    }
    candidates
}

/// Chooses the register that the scene compares most, or else the first that holds a word, or else
/// the first in which the actors of a role can differ.
pub(super) fn choose_main_register<'c, 'a>(
    candidates: impl Iterator<Item = &'c FillCandidate<'a>>,
    has_peers: bool,
) -> Option<&'c FillCandidate<'a>> {
    // Readers compare the copies of peers with each other, even where no claim does.
    let suitable = candidates.filter(|candidate| {
        candidate.is_compared()
            || candidate.has_colours
            || (has_peers && candidate.may_be_replicated())
    });
    // Unlike `max_by_key`, this lets the first of equals win.
    suitable.min_by_key(|candidate| Reverse(candidate.rank()))
}

/// Converts the index of a role in the cast, and that of a register among those with a label, to
/// their IDs in the protocol.
pub fn register_id(
    scene: &ParsedScene,
    program: &Program,
    role: RoleIndex,
    index: usize,
) -> Option<(RoleId, RegisterId)> {
    let role_name = scene.cast.name_of_role(role);
    let role = program.find_role(role_name)?;

    let registers = (0..).map(RegisterId).zip(&program.roles[role].registers);
    let mut labelled = registers.filter(|(_, register)| register.shown.is_some());
    let (register, _) = labelled.nth(index)?;
    Some((role, register))
}

impl FillCandidate<'_> {
    /// Returns the texts of the values that it has during the story.
    pub fn texts_in_story(&self) -> &[String] {
        &self.seen.texts[..self.seen.n_in_story]
    }

    /// Returns whether a claim, an answer or the outcome compares it.
    pub fn is_compared(&self) -> bool {
        self.weight > 0
    }

    /// Returns whether it is a list in which nothing has a colour.
    pub fn is_plain_list(&self) -> bool {
        let form = self.display.map(|display| &display.form);
        matches!(form, Some(ValueForm::Cells { .. })) && !self.has_colours && !self.mixes_colours
    }

    /// Returns whether it matters more which of its values is higher than which are equal.
    pub fn needs_shades(&self) -> bool {
        (self.is_counter || self.is_share || self.is_measurement()) && self.amount_range().is_some()
    }

    /// Returns its lowest and its highest amount in the story, if it has different ones.
    pub fn amount_range(&self) -> Option<(u32, u32)> {
        let amounts = self
            .texts_in_story()
            .iter()
            .filter_map(|text| parse_amount(text));
        let low = amounts.clone().min()?;
        let high = amounts.max()?;
        if low == high {
            return None;
        }

        // The smallest share is still something, and must not look like an empty shape.
        let low = if self.is_share { 0 } else { low };
        Some((low, high))
    }

    /// Returns whether it holds the numbers of another role's register: it has the same label, or
    /// a message carries a value from one to the other.
    pub fn is_copy_of(&self, original: &FillCandidate<'_>, scene: &ParsedScene) -> bool {
        if self.role == original.role || original.seen.kind != ValueKind::Number {
            return false;
        }

        let has_same_label = match (self.display, original.display) {
            (Some(own), Some(other)) => own.name == other.name && !own.name.is_empty(),
            _ => false,
        };
        has_same_label || !self.carriers(scene).is_disjoint(&original.carriers(scene))
    }

    /// Returns the values of messages that are copied into it or from it, by their position.
    pub fn carriers(&self, scene: &ParsedScene) -> BTreeSet<(MessageId, usize)> {
        if let Some(play) = scene.play()
            && let Some((role, register)) =
                register_id(scene, play.program(), self.role, self.index)
        {
            return fill_source::find_carriers(play.program(), role, register);
        }
        BTreeSet::new()
    }

    /// Returns how it fills the shapes of its role, once it is chosen.
    pub fn to_source(&self) -> FillSource {
        FillSource {
            index: self.index,
            is_by_equality: !self.is_word()
                && (self.is_compared() || !self.has_colours || self.mixes_colours),
        }
    }

    fn rank(&self) -> FillRank {
        let is_coloured_word = self.is_word() && self.has_colours;
        let fills_shapes = is_coloured_word || self.varies();
        FillRank {
            shows_comparison: self.is_compared() && fills_shapes,
            is_coloured_word,
            fills_shapes,
            weight: self.weight,
            has_colours: self.has_colours,
            changes_in_story: self.seen.changes_in_story,
        }
    }

    /// Returns whether it looks like a value of which each actor of its role keeps a copy.
    fn may_be_replicated(&self) -> bool {
        matches!(self.seen.kind, ValueKind::Number | ValueKind::Other)
            && !self.is_counter
            && !self.is_measurement()
            && self.varies()
    }

    /// Returns whether it has more numbers than colours can tell apart. Colours that keep changing
    /// their meaning say nothing.
    fn is_measurement(&self) -> bool {
        self.seen.kind == ValueKind::Number && self.seen.n_in_story > Fill::ALL.len() + 1
    }

    fn is_word(&self) -> bool {
        self.seen.kind == ValueKind::Word
    }

    fn varies(&self) -> bool {
        self.seen.n_in_story > 1
    }
}

/// How well a register is suited to fill its role. Each field outweighs all those below it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct FillRank {
    shows_comparison: bool,
    /// A compared word beats a compared number: `decision`, not `balance`.
    is_coloured_word: bool,
    /// A number that stays the same throughout the story would leave all shapes empty.
    fills_shapes: bool,
    weight: u32,
    has_colours: bool,
    changes_in_story: bool,
}

fn register_of_each_actor(
    scene: &ParsedScene,
    role: RoleIndex,
    index: usize,
) -> impl Iterator<Item = Option<&DisplayRegister>> {
    let actors = scene.cast.actors_of_role(role);
    actors.map(move |actor| scene.appearance.registers.get(&actor)?.get(index))
}

fn find_common_initial(scene: &ParsedScene, role: RoleIndex, index: usize) -> Option<&str> {
    let mut registers = register_of_each_actor(scene, role, index);
    let first = registers.next().flatten()?;
    for other in registers {
        if other?.value != first.value {
            return None;
        }
    }
    Some(&first.value)
}

fn is_visible(scene: &ParsedScene, role: RoleIndex, display: &DisplayRegister) -> bool {
    let Some(diagram) = scene.sequence_diagram() else {
        return !display.is_hidden;
    };
    let role_name = scene.cast.name_of_role(role);
    let name = format!("{role_name}.{}", display.register);
    !diagram.hidden.contains(&name)
}

fn mixes_colours(palette: &Palette, text: &str) -> bool {
    let has_coloured_word = palette
        .words
        .iter()
        .any(|(word, _)| contains_word(text, word));
    has_coloured_word && palette.fill_of_text(text).is_none()
}

fn is_table_of_numbers(seen: &SeenValues) -> bool {
    let lists_numbers = |text: &String| text.contains(',') && parse_amount(text).is_some();
    seen.kind == ValueKind::Nothing && seen.texts.iter().all(lists_numbers)
}
