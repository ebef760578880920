//! The colours of the values in a scene, and the lookups that turn a text into a colour.
//!
//! Everything is keyed by the text that readers see, so one table serves registers, messages,
//! speech bubbles and sentences, in any language. [`crate::picture::colours`] fills it.
//! `web/player/draw/palette.js` has the same lookups.

use crate::appearance::fill::{Fill, FillSource};
use crate::cast::{Actor, RoleIndex};
use crate::play::Play;
use crate::{DisplayRegister, Picture};
use markup::caption::Caption;
use protocol::format;
use protocol::program::MessageId;
use simulation::world::Envelope;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// A decoration that shows the state of an actor without a colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// A crown above the shape.
    Crown,
    /// A dashed outline.
    Dashed,
    /// The shape is filled with the dark colour of its role.
    Solid,
}

impl Mark {
    /// All marks.
    pub const ALL: [Mark; 3] = [Mark::Crown, Mark::Dashed, Mark::Solid];

    /// Returns its name in `deck.toml`, and in the attribute `data-mark`.
    pub fn name(self) -> &'static str {
        match self {
            Mark::Crown => "crown",
            Mark::Dashed => "dashed",
            Mark::Solid => "solid",
        }
    }
}

/// The colours and marks of the values in one scene. Cards have an empty one.
#[derive(Clone, Debug, Default)]
pub struct Palette {
    /// The words that have a colour, longest first, so that `add 10` is found before `add`.
    pub words: Vec<(String, Fill)>,
    /// The words that have a mark.
    pub marks: Vec<(String, Mark)>,
    /// The register that fills each role, by the index of the role in the cast.
    pub sources: BTreeMap<RoleIndex, FillSource>,
    /// The other registers whose values are coloured by equality, by the indices of the role and
    /// of the register.
    pub labelled: BTreeSet<(RoleIndex, usize)>,
    /// The known values of the registers that fill by equality. `None` leaves a shape empty.
    pub compared: Vec<(String, Option<Fill>)>,
    /// The values of messages that are copied from or into such a register, by their position.
    pub carriers: BTreeSet<(MessageId, usize)>,
    /// The amounts with the lightest and the darkest shade, if counters have shades. They differ.
    pub shade_range: Option<(u32, u32)>,
    /// The highest entry in a table of such counters; 0 if there is no table.
    pub entry_max: u32,
}

impl Palette {
    /// Returns whether the shape of an actor can get a colour or a mark.
    pub fn styles_actors(&self) -> bool {
        !(self.words.is_empty() && self.marks.is_empty() && self.sources.is_empty())
    }

    /// Restores the order of `words` after some have been added.
    pub(crate) fn sort_words(&mut self) {
        self.words
            .sort_by_key(|(text, _)| (std::cmp::Reverse(text.len()), text.clone()));
        self.words.dedup();
    }

    /// Returns the colour of the word in a text. A text with several colours gets none, because
    /// `x, y` must not look like `x`.
    pub fn fill_of_text(&self, text: &str) -> Option<Fill> {
        let mut rest = text.to_string();
        let mut found = None;
        for (word, fill) in &self.words {
            while let Some(start) = find_word(&rest, word) {
                if found.is_some_and(|other| other != *fill) {
                    return None;
                }
                found = Some(*fill);
                // The word is blanked out, so that no shorter one is found inside it.
                rest.replace_range(start..start + word.len(), " ");
            }
        }
        found
    }

    /// Returns the colour of a text that is exactly one value, in any case.
    pub fn fill_of_value(&self, text: &str) -> Option<Fill> {
        let lowercase = text.to_lowercase();
        for (word, fill) in &self.words {
            if word.to_lowercase() == lowercase {
                return Some(*fill);
            }
        }
        for (value, fill) in &self.compared {
            if value.to_lowercase() == lowercase {
                return *fill;
            }
        }
        self.shade_of(text)
    }

    /// Returns the colour of a message: that of the value that it names or carries.
    pub(crate) fn fill_of_message(
        &self,
        play: &Play,
        envelope: &Envelope,
        label: &str,
    ) -> Option<Fill> {
        if self.words.is_empty() && self.carriers.is_empty() {
            return None;
        }

        // A shortened label may name only the first of several values.
        if !label.contains('…')
            && let Some(fill) = self.fill_of_text(label)
        {
            return Some(fill);
        }

        let message = &envelope.message;
        let carried: Vec<String> = message
            .carries
            .iter()
            .map(|value| format::format_value(play.program(), play.cluster(), value))
            .collect();
        let is_compared = |index: &usize| self.carriers.contains(&(message.name, *index));
        let Some(index) = (0..carried.len()).find(is_compared) else {
            return self.fill_of_text(&carried.join(", "));
        };

        // A picture may write the value in its own way, `10:00` for 10, and so may the label.
        self.fill_of_value(&carried[index])
            .or_else(|| label.split(' ').find_map(|part| self.fill_of_value(part)))
    }

    /// Returns the colour of an actor in the scene's current state.
    pub fn fill_of_actor(&self, picture: &Picture, actor: Actor) -> Option<Fill> {
        let Some((source, text)) = self.source_value(picture, actor) else {
            return self.fill_of_text(picture.bubble(actor)?);
        };
        if !source.is_by_equality {
            return self.fill_of_text(text);
        }
        self.look_up_compared(text)
            .unwrap_or_else(|| self.lend_fill(picture, text))
    }

    /// Returns the colour behind the value of an actor's register with this index.
    pub fn fill_of_register(&self, picture: &Picture, actor: Actor, index: usize) -> Option<Fill> {
        let source = self.sources.get(&actor.role);
        if source.is_some_and(|source| source.index == index) {
            return self.fill_of_actor(picture, actor);
        }
        let text = &picture.registers(actor).get(index)?.value;
        if self.labelled.contains(&(actor.role, index)) {
            return self.look_up_compared(text)?;
        }
        self.fill_of_text(text)
    }

    /// Returns the mark of an actor with these registers.
    pub fn mark_of(&self, registers: &[DisplayRegister]) -> Option<Mark> {
        for (word, mark) in &self.marks {
            if registers
                .iter()
                .any(|register| contains_word(&register.value, word))
            {
                return Some(*mark);
            }
        }
        None
    }

    /// Returns the mark of the word in a text.
    pub fn mark_of_text(&self, text: &str) -> Option<Mark> {
        let mut marks = self.marks.iter();
        let (_, mark) = marks.find(|(word, _)| contains_word(text, word))?;
        Some(*mark)
    }

    /// Returns the HTML of a text in which the values in bold are coloured labels.
    pub fn colour_bold_values<'c>(&self, text: &'c Caption) -> Cow<'c, str> {
        text.html_with_fills(&|bold| Some(self.fill_of_value(bold)?.name()))
    }

    /// Lists the values that [`Palette::colour_bold_values`] colours, with their colours.
    pub fn list_bold_values<'c>(&self, text: &'c Caption) -> Vec<(&'c str, Fill)> {
        let mut values = Vec::new();
        text.tree.for_each(|node| {
            if let Some(bold) = node.as_bold_text()
                && let Some(fill) = self.fill_of_value(bold)
            {
                values.push((bold, fill));
            }
        });
        values
    }

    /// Returns a shade for each entry of a table of counters, and none for any other text. Two
    /// vector clocks with the same sum then look different.
    pub fn shades_of_entries(&self, text: &str) -> Vec<Fill> {
        let is_table = self.entry_max > 0 && text.contains(',');
        if !is_table {
            return Vec::new();
        }
        let shade = |entry| shade_in_range(parse_amount(entry)?, 0, self.entry_max);
        let shades: Option<Vec<Fill>> = text.split(", ").map(shade).collect();
        shades.unwrap_or_default()
    }

    /// Returns the register that fills an actor, and its value.
    fn source_value<'s>(
        &self,
        picture: &'s Picture,
        actor: Actor,
    ) -> Option<(FillSource, &'s str)> {
        let source = *self.sources.get(&actor.role)?;
        let register = picture.registers(actor).get(source.index)?;
        Some((source, &register.value))
    }

    /// Returns the colour of a value that is coloured by equality: `Some(None)` if it is known to
    /// have none, and `None` if the build has not seen it.
    fn look_up_compared(&self, text: &str) -> Option<Option<Fill>> {
        match self.compared.iter().find(|(value, _)| value == text) {
            Some((_, fill)) => Some(*fill),
            None => self.shade_of(text).map(Some),
        }
    }

    fn shade_of(&self, text: &str) -> Option<Fill> {
        let (low, high) = self.shade_range?;
        shade_in_range(parse_amount(text)?, low, high)
    }

    /// Readers can reach values that the build has not seen. These borrow the colours that nobody
    /// has at the moment, so that different values never look equal.
    fn lend_fill(&self, picture: &Picture, text: &str) -> Option<Fill> {
        let mut taken: BTreeSet<Fill> = self.words.iter().map(|(_, fill)| *fill).collect();
        for (role, index) in &self.labelled {
            for actor in picture.cast().actors_of_role(*role) {
                if let Some(register) = picture.registers(actor).get(*index) {
                    taken.extend(self.look_up_compared(&register.value).flatten());
                }
            }
        }

        let mut unknown = BTreeSet::new();
        for actor in picture.cast().actors() {
            if let Some((source, value)) = self.source_value(picture, actor)
                && source.is_by_equality
            {
                match self.look_up_compared(value) {
                    Some(fill) => taken.extend(fill),
                    None => {
                        unknown.insert(value);
                    }
                }
            }
        }

        // The unknown values get the free colours in alphabetical order.
        let mut free = Fill::ALL.into_iter().filter(|fill| !taken.contains(fill));
        free.nth(unknown.iter().position(|value| *value == text)?)
    }
}

/// Parses a natural number, or adds up a list of them, such as a vector clock.
pub(crate) fn parse_amount(text: &str) -> Option<u32> {
    let mut sum: u32 = 0;
    for part in text.split(", ") {
        if !part.bytes().all(|byte| byte.is_ascii_digit()) {
            return None;
        }
        sum = sum.checked_add(part.parse().ok()?)?;
    }
    Some(sum)
}

/// Returns whether `word` occurs in `text`, and not as a part of a longer word.
pub(crate) fn contains_word(text: &str, word: &str) -> bool {
    find_word(text, word).is_some()
}

/// Returns the offset at which `contains_word` finds a word.
pub fn find_word(text: &str, word: &str) -> Option<usize> {
    if word.trim().is_empty() {
        return None;
    }
    let is_letter = |character: Option<char>| character.is_some_and(char::is_alphanumeric);
    let mut starts = text.match_indices(word).map(|(start, _)| start);
    starts.find(|start| {
        let before = &text[..*start];
        let after = &text[start + word.len()..];
        !is_letter(before.chars().last()) && !is_letter(after.chars().next())
    })
}

/// Spreads the amounts from `low` to `high` over the shades. Rounding up leaves the lightest shade
/// to the lowest amount alone.
fn shade_in_range(amount: u32, low: u32, high: u32) -> Option<Fill> {
    let above = u64::from(amount.clamp(low, high) - low);
    let index = (above * (Fill::SHADES.len() as u64 - 1)).div_ceil(u64::from(high - low));
    Fill::SHADES.get(usize::try_from(index).ok()?).copied()
}

#[cfg(test)]
mod tests {
    use super::{Fill, Palette};

    fn palette() -> Palette {
        let words = [
            ("add 10", Fill::Yellow),
            ("add", Fill::Green),
            ("x", Fill::Blue),
        ];
        Palette {
            words: words.map(|(word, fill)| (word.to_string(), fill)).into(),
            ..Palette::default()
        }
    }

    #[test]
    fn a_text_has_the_colour_of_the_one_word_that_it_names() {
        for (text, expected) in [
            ("vote for add 10", Some(Fill::Yellow)),
            ("add 100", Some(Fill::Green)),
            ("1:x, 2:x", Some(Fill::Blue)),
            ("next", None),
            ("x, add 10", None),
        ] {
            assert_eq!(palette().fill_of_text(text), expected, "{text}");
        }
    }

    #[test]
    fn only_a_bold_text_that_is_a_value_is_coloured() {
        let text = markup::caption::render_for_test("**Add 10**, x and **not x**");
        let expected = "<strong data-fill=\"yellow\">Add 10</strong>, x and <strong>not x</strong>";
        assert_eq!(palette().colour_bold_values(&text), expected);
        assert_eq!(
            palette().list_bold_values(&text),
            [("Add 10", Fill::Yellow)]
        );
    }
}
