//! Replaces values with the display names that `[value]` in `deck.toml` gives them.

use crate::deck::settings::ValueSetting;
use crate::protocol::program::{Instruction, Program, Statement, TextPart};
use crate::table::translation::Translation;

/// The values that have a display name.
#[derive(Clone, Debug, Default)]
pub struct ValueNames(Vec<NamedValue>);

#[derive(Clone, Debug)]
struct NamedValue {
    /// The value as readers would otherwise see it, such as `add 10`, in lower case.
    text: String,
    name: String,
}

impl ValueNames {
    /// Collects the names for a deck in the language of `translation`, if there is one.
    pub fn new(settings: &[ValueSetting], translation: Option<&Translation>) -> ValueNames {
        let named = settings.iter().filter_map(|setting| {
            let (mut text, mut name) =
                (setting.word.value.replace('_', " "), setting.name.clone()?);
            if let Some(translation) = translation {
                text = translation.translate_if_available(&text);
                name = translation.translate(&name);
            }
            (!text.is_empty()).then(|| NamedValue {
                text: text.to_lowercase(),
                name,
            })
        });
        let mut named: Vec<NamedValue> = named.collect();
        // `add 10` must be found before `add`.
        named.sort_by_key(|value| std::cmp::Reverse(value.text.len()));
        ValueNames(named)
    }

    /// Whether no value has a name.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the name for a text that is just a value, in any case.
    pub fn find(&self, text: &str) -> Option<&str> {
        let value = self
            .0
            .iter()
            .find(|value| value.text == text.replace(['_', '\u{a0}'], " ").to_lowercase())?;
        Some(&value.name)
    }

    /// Makes a program show the names. They count as translations, which no search depends on.
    pub fn apply_to(&self, mut program: Program) -> Program {
        if self.is_empty() {
            return program;
        }
        if program.translated_words.is_empty() {
            let words = program.words.iter().map(|word| word.replace('_', " "));
            program.translated_words = words.collect();
        }
        for word in &mut program.translated_words {
            self.rename(word);
        }
        for rule in program.roles.iter_mut().flat_map(|role| &mut role.rules) {
            self.rename_labels(&mut rule.body);
        }
        program
    }

    /// Renames the messages whose label spells out a value, as in `send … as "add 10"`.
    fn rename_labels(&self, block: &mut [Statement]) {
        for statement in block {
            match &mut statement.does {
                Instruction::Send(.., labels) => {
                    for (_, label) in labels {
                        if let [TextPart::Words(text)] = &mut label[..] {
                            self.rename(text);
                        }
                    }
                }
                Instruction::If(_, then, otherwise) => {
                    self.rename_labels(then);
                    self.rename_labels(otherwise);
                }
                Instruction::For(.., body) => self.rename_labels(body),
                _ => {}
            }
        }
    }

    fn rename(&self, text: &mut String) {
        if let Some(name) = self.find(text) {
            *text = name.to_string();
        }
    }

    /// Replaces the values that stand as whole words in a text of a picture.
    pub fn replace_in(&self, text: &str) -> String {
        let mut replaced = String::new();
        let mut rest = text;
        while let Some(letter) = rest.chars().next() {
            let is_word_start = !text[..text.len() - rest.len()].ends_with(char::is_alphanumeric);
            let found = self.0.iter().filter(|_| is_word_start).find_map(|value| {
                let (start, after) = rest.split_at_checked(value.text.len())?;
                let is_whole =
                    start.to_lowercase() == value.text && !after.starts_with(char::is_alphanumeric);
                is_whole.then_some((value.name.as_str(), after))
            });
            let (shown, after) = found.unwrap_or_else(|| rest.split_at(letter.len_utf8()));
            replaced += shown;
            rest = after;
        }
        replaced
    }
}
