//! Replaces values with the display names that `[value]` in `deck.toml` gives them.

use protocol::program::{Instruction, Program, Statement, TextPart};
use table::toml_reader::Spanned;
use table::translation::Translation;

/// The key in `[value]` that names the absence of a value.
pub const NONE: &str = "none";

/// An entry of the table `[value]`: how pictures show a word.
#[derive(Clone, Debug)]
pub struct ValueSetting {
    /// The word.
    pub word: Spanned<String>,
    /// The name of its colour or form.
    pub style: Option<Spanned<String>>,
    /// Its display name.
    pub name: Option<String>,
}

/// The values that have a display name.
#[derive(Clone, Debug, Default)]
pub struct ValueNames {
    values: Vec<NamedValue>,
    /// This is only for registers, because in a text, “none” is an ordinary word.
    none_name: Option<String>,
}

#[derive(Clone, Debug)]
struct NamedValue {
    /// The value as readers would otherwise see it, such as `add 10`, in lower case.
    text: String,
    name: String,
}

impl ValueNames {
    /// Collects the names for a deck in the language of `translation`, if there is one.
    pub fn new(settings: &[ValueSetting], translation: Option<&Translation>) -> ValueNames {
        let mut values = Vec::new();
        let mut none_name = None;
        for setting in settings {
            let Some(mut name) = setting.name.clone() else {
                continue;
            };
            let mut text = setting.word.value.replace('_', " ");
            if let Some(translation) = translation {
                text = translation.translate_if_available(&text);
                name = translation.translate(&name);
            }
            if setting.word.value == NONE {
                none_name = Some(name);
            } else if !text.is_empty() {
                let text = text.to_lowercase();
                values.push(NamedValue { text, name });
            }
        }

        // `add 10` must be found before `add`.
        values.sort_by_key(|value| std::cmp::Reverse(value.text.len()));
        ValueNames { values, none_name }
    }

    /// Whether no value has a name, apart from `none`.
    pub fn is_empty(&self) -> bool {
        self.values.is_empty()
    }

    /// Returns the name for a text that is just a value, in any case.
    pub(crate) fn find(&self, text: &str) -> Option<&str> {
        if self.is_empty() {
            return None;
        }
        let wanted = text.replace(['_', '\u{a0}'], " ").to_lowercase();
        let value = self.values.iter().find(|value| value.text == wanted)?;
        Some(&value.name)
    }

    /// Makes a program show the names. They count as translations, which no search depends on.
    pub fn apply_to(&self, mut program: Program) -> Program {
        program.none_name.clone_from(&self.none_name);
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
        while let Some(character) = rest.chars().next() {
            let before = &text[..text.len() - rest.len()];
            let is_word_start = !before.ends_with(char::is_alphanumeric);
            if is_word_start && let Some(value) = self.value_at_start_of(rest) {
                replaced.push_str(&value.name);
                rest = &rest[value.text.len()..];
            } else {
                replaced.push(character);
                rest = &rest[character.len_utf8()..];
            }
        }
        replaced
    }

    /// Returns the longest value that makes up the first words of a text.
    fn value_at_start_of(&self, text: &str) -> Option<&NamedValue> {
        self.values.iter().find(|value| {
            let Some((start, after)) = text.split_at_checked(value.text.len()) else {
                return false;
            };
            start.to_lowercase() == value.text && !after.starts_with(char::is_alphanumeric)
        })
    }
}
