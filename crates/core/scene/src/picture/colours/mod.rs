//! Turns the values that the scenes of a deck show into a [`Palette`] for each scene.
//!
//! A word has one colour in the whole deck. This is greedy graph colouring: words take colours in
//! the order in which `scenes.toml` first shows them, and words of one scene must differ. So a new
//! scene at the end recolours nothing, unless it brings together two words of the same colour.
//!
//! In a picture of a system, readers take green for healthy, so only the author gives colours.

pub(crate) mod equality;
pub mod fill_candidate;
mod fill_source;
pub mod palette;

use crate::appearance::fill::Fill;
use crate::picture::colours::equality::EMPTY_VALUES;
use crate::picture::colours::fill_candidate::register_id;
use crate::picture::colours::palette::{Mark, Palette, contains_word};
use crate::picture::space::ReservedSpace;
use crate::picture::wiring::architecture::DeckWiring;
use crate::picture::wiring::shows_system;
use crate::play::Play;
use crate::{ParsedScene, View};
use diagnostic::{Diagnostic, Diagnostics, suggest};
use markup::value_names::NONE;
use markup::value_names::ValueSetting;
use protocol::program::Program;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The name of the setting that takes the colour from a word.
const PLAIN: &str = "plain";

/// The words that stand for no value, and so count as initial states.
const WORDS_FOR_NO_VALUE: [&str; 2] = ["nothing", "nobody"];

/// How a word is shown. A plain one has neither a colour nor a mark.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Style {
    fill: Option<Fill>,
    mark: Option<Mark>,
}

/// A word that a scene shows.
#[derive(Debug)]
struct Word {
    /// Its name in the deck's own language, with spaces for underscores.
    name: String,
    /// The text that readers see.
    text: String,
    /// Whether it gets a colour only if the author or another scene gives it one.
    is_optional: bool,
    /// Whether it is the first of a list of states, or stands for no value. Only its author can
    /// give it a colour.
    is_initial_state: bool,
}

/// A word that the scenes of a deck may show. The fields are those of [`Word`].
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct VocabularyEntry {
    name: String,
    text: String,
}

/// The colours and marks of the words that one scene shows.
pub(crate) struct WordStyles {
    by_text: Vec<(String, Style)>,
    /// Whether the scene has only the colours that its author has asked for.
    is_neutral: bool,
}

/// Chooses the styles of each scene, given the space that has been reserved for it. Errors in
/// `settings` go to `diagnostics`; unknown words are only reported if `are_all_words_known`.
pub(crate) fn choose_word_styles(
    scenes: &[&ParsedScene],
    spaces: &[&ReservedSpace],
    wirings: &[&DeckWiring],
    settings: &[ValueSetting],
    are_all_words_known: bool,
    diagnostics: &mut Diagnostics,
) -> Vec<WordStyles> {
    let vocabulary = list_vocabulary(scenes, settings);
    let words_by_scene: Vec<Vec<Word>> = scenes
        .iter()
        .zip(spaces)
        .map(|(scene, space)| list_words(scene, space, &vocabulary))
        .collect();

    let chosen = parse_styles(settings, diagnostics);
    if are_all_words_known {
        warn_about_unseen_words(settings, &words_by_scene, diagnostics);
    }

    let styles = colour_words(&words_by_scene, &chosen);
    let mut styles_by_scene = Vec::new();
    for (index, mut words) in words_by_scene.into_iter().enumerate() {
        let (scene, space) = (scenes[index], spaces[index]);
        let is_neutral = shows_system(scene, &space.connections, wirings[index]);
        if is_neutral {
            words.retain(|word| {
                chosen.contains_key(&word.name) || is_in_chosen_fill(word, scene, space)
            });
        }
        let by_text = look_up_styles(words, &styles, &chosen);
        styles_by_scene.push(WordStyles {
            by_text,
            is_neutral,
        });
    }
    styles_by_scene
}

/// Builds the palette of a scene, or of one of its variants.
pub(crate) fn build_palette(
    scene: &ParsedScene,
    space: &ReservedSpace,
    styles: &WordStyles,
) -> Palette {
    let mut palette = Palette::default();
    if scene.appearance.view == View::Cards {
        return palette;
    }

    for (text, style) in &styles.by_text {
        match style.fill {
            Some(fill) => palette.words.push((text.clone(), fill)),
            // Without this entry, a number or a name would still get a colour by equality.
            None => palette.compared.push((text.clone(), None)),
        }
        if let Some(mark) = style.mark {
            palette.marks.push((text.clone(), mark));
        }
    }
    palette.sort_words();
    palette.marks.dedup();

    if styles.is_neutral {
        equality::add_chosen_fills(scene, space, &mut palette);
    } else {
        equality::add_fills(scene, space, &mut palette);
    }
    palette
}

/// Returns whether a register that the key `fill` names ever holds this word.
fn is_in_chosen_fill(word: &Word, scene: &ParsedScene, space: &ReservedSpace) -> bool {
    scene
        .appearance
        .chosen_fills
        .iter()
        .filter_map(|(&role, &index)| space.seen_values.get(&(role, index?)))
        .flat_map(|seen| &seen.texts)
        .any(|text| contains_word(text, &word.text))
}

/// Looks up the words of one scene in the `styles` of the deck, of which the author has `chosen`
/// some.
fn look_up_styles(
    words: Vec<Word>,
    styles: &BTreeMap<String, Style>,
    chosen: &BTreeMap<String, Style>,
) -> Vec<(String, Style)> {
    let mut by_text = Vec::new();
    for word in words {
        let is_plain = word.is_initial_state && !chosen.contains_key(&word.name);
        if !is_plain && let Some(style) = styles.get(&word.name) {
            by_text.push((word.text, *style));
        }
    }
    by_text
}

/// Returns the styles that the author has chosen, by the names of their words.
fn parse_styles(
    settings: &[ValueSetting],
    diagnostics: &mut Diagnostics,
) -> BTreeMap<String, Style> {
    let mut styles = BTreeMap::new();
    for ValueSetting { word, style, .. } in settings {
        let Some(style) = style else { continue };
        if let Some(style) = parse_style(&style.value) {
            styles.insert(with_spaces(&word.value), style);
            continue;
        }

        let quote = |names: &[&str]| format!("`{}`", names.join("`, `"));
        let message = format!(
            "`{}` is not a valid colour or form for a value",
            style.value
        );
        let help = format!(
            "use a colour ({}), a form ({}), one of each, like \"yellow crown\", \
             or `{PLAIN}`; for a \
             display name, write `{{ name = \"…\", colour = \"yellow\" }}`",
            quote(&Vec::from_iter(Fill::choices().map(Fill::name))),
            quote(&Mark::ALL.map(Mark::name)),
        );
        diagnostics.push(Diagnostic::error(style.span.clone(), message).help(help));
    }
    styles
}

/// Whether `[value]` in `deck.toml` can give a value this colour or form.
pub fn is_value_style(text: &str) -> bool {
    parse_style(text).is_some()
}

/// Parses a colour, a form, one of each in any order, or `plain`.
fn parse_style(text: &str) -> Option<Style> {
    if text == PLAIN {
        return Some(Style::default());
    }

    let text = text.replace("gray", "grey");
    let names: Vec<&str> = text.split_whitespace().collect();
    let fill = Fill::choices().find(|fill| names.contains(&fill.name()));
    let mark = Mark::ALL
        .into_iter()
        .find(|mark| names.contains(&mark.name()));

    let n_known = usize::from(fill.is_some()) + usize::from(mark.is_some());
    let is_valid = n_known > 0 && n_known == names.len();
    is_valid.then_some(Style { fill, mark })
}

fn warn_about_unseen_words(
    settings: &[ValueSetting],
    words: &[Vec<Word>],
    diagnostics: &mut Diagnostics,
) {
    let seen: BTreeSet<String> = words
        .iter()
        .flatten()
        .map(|word| word.name.replace(' ', "_"))
        .collect();
    for ValueSetting { word, name, .. } in settings {
        let names_none = word.value == NONE && name.is_some();
        if !names_none && !seen.contains(&word.value.replace(' ', "_")) {
            let message = format!("no picture shows the value `{}`", word.value);
            let mut help = suggest::unknown_name_help(&word.value, seen.iter().map(String::as_str));
            help.text += " (only values in messages and in labelled registers count)";
            diagnostics.push(Diagnostic::warning(word.span.clone(), message).help(help));
        }
    }
}

/// Gives each word the least used colour that no word of the same scene has. If there is none, it
/// stays plain: no colour is better than that of another value.
fn colour_words(scenes: &[Vec<Word>], chosen: &BTreeMap<String, Style>) -> BTreeMap<String, Style> {
    let mut styles = chosen.clone();
    let needs_colour = |word: &&Word| !word.is_optional && !word.is_initial_state;
    for word in scenes.iter().flatten().filter(needs_colour) {
        if styles.contains_key(&word.name) {
            continue;
        }

        let neighbours = scenes
            .iter()
            .filter(|words| words.iter().any(|other| other.name == word.name))
            .flatten();
        let taken: Vec<Fill> = neighbours
            .filter_map(|other| styles.get(&other.name)?.fill)
            .collect();

        let free = Fill::ALL.into_iter().filter(|fill| !taken.contains(fill));
        let fill = free.min_by_key(|&fill| {
            let uses = styles.values().filter(|style| style.fill == Some(fill));
            uses.count()
        });
        styles.insert(word.name.clone(), Style { fill, mark: None });
    }
    styles
}

fn with_spaces(word: &str) -> String {
    word.replace('_', " ")
}

/// Lists the name and the text of each word in the protocols of a deck. Its settings may add other
/// values, such as a number or the name of an actor.
fn list_vocabulary(
    scenes: &[&ParsedScene],
    settings: &[ValueSetting],
) -> BTreeSet<VocabularyEntry> {
    let plays = scenes.iter().filter_map(|scene| scene.play());
    let mut vocabulary: BTreeSet<_> = plays
        .flat_map(|play| vocabulary_of(play.program()))
        .collect();

    for setting in settings.iter().filter(|setting| setting.word.value != NONE) {
        let name = with_spaces(&setting.word.value);
        if vocabulary.iter().all(|known| known.name != name) {
            let text = setting.name.as_ref().unwrap_or(&name).clone();
            vocabulary.insert(VocabularyEntry { name, text });
        }
    }
    vocabulary
}

fn vocabulary_of(program: &Program) -> impl Iterator<Item = VocabularyEntry> {
    program.words.iter().enumerate().map(|(index, name)| {
        let text = program.translated_words.get(index).unwrap_or(name);
        VocabularyEntry {
            name: with_spaces(name),
            text: with_spaces(text),
        }
    })
}

/// Lists the words that a scene shows, those that matter most first. Its texts may also name
/// words from elsewhere in the deck.
fn list_words(
    scene: &ParsedScene,
    space: &ReservedSpace,
    vocabulary: &BTreeSet<VocabularyEntry>,
) -> Vec<Word> {
    let mut words = match scene.play() {
        Some(play) => list_protocol_words(scene, play, space),
        None => list_still_words(scene, space),
    };

    let texts = join_visible_texts(scene, space);
    for VocabularyEntry { name, text } in vocabulary {
        if contains_word(&texts, text) && words.iter().all(|word| word.name != *name) {
            words.push(Word {
                name: name.clone(),
                text: text.clone(),
                is_optional: true,
                is_initial_state: false,
            });
        }
    }
    words
}

/// Returns the texts of all speech bubbles, messages and values of a scene, one per line.
fn join_visible_texts(scene: &ParsedScene, space: &ReservedSpace) -> String {
    let mut texts: Vec<&str> = scene
        .appearance
        .bubbles
        .values()
        .map(String::as_str)
        .collect();
    for flight in scene.still().iter().flat_map(|still| &still.flights) {
        texts.push(&flight.label);
    }
    texts.extend(space.message_labels.iter().map(String::as_str));
    for seen in space.seen_values.values() {
        texts.extend(seen.texts_with_words().map(String::as_str));
    }
    texts.join("\n")
}

/// Lists the words that registers hold, beginning with the registers that the scene mentions most.
fn list_protocol_words(scene: &ParsedScene, play: &Play, space: &ReservedSpace) -> Vec<Word> {
    let program = play.program();
    let initial_states = list_initial_states(program);
    let mentions = fill_source::weigh_mentions(play);

    let mut weighted = Vec::new();
    for VocabularyEntry { name, text } in vocabulary_of(program) {
        let holders = space.seen_values.iter().filter(|(_, seen)| {
            seen.texts_with_words()
                .any(|value| contains_word(value, &text))
        });
        let weights = holders.map(|(&(role, index), _)| {
            register_id(scene, program, role, index)
                .and_then(|id| mentions.get(&id))
                .map_or(0, |mentions| mentions.any)
        });
        let Some(weight) = weights.max() else {
            continue;
        };

        let is_initial_state =
            initial_states.contains(&name) || WORDS_FOR_NO_VALUE.contains(&name.as_str());
        let word = Word {
            name,
            text,
            is_optional: false,
            is_initial_state,
        };
        weighted.push((weight, word));
    }

    weighted.sort_by_key(|(weight, _)| Reverse(*weight));
    weighted.into_iter().map(|(_, word)| word).collect()
}

/// Lists the first word of each labelled register that is declared as a list of states.
fn list_initial_states(program: &Program) -> Vec<String> {
    let registers = program.ast.roles.iter().flat_map(|role| &role.registers);
    registers
        .filter(|register| register.display.is_some() && register.any_of.is_none())
        .filter_map(|register| register.words.first())
        .map(|word| with_spaces(&word.text))
        .collect()
}

/// A still picture has no vocabulary, so every value that is not a number counts as a word. It
/// needs a colour if its register has other values, too: in other actors, or later in the series.
fn list_still_words(scene: &ParsedScene, space: &ReservedSpace) -> Vec<Word> {
    let mut words = Vec::new();
    for (actor, registers) in &scene.appearance.registers {
        for (index, register) in registers.iter().enumerate() {
            let seen = space.seen_values.get(&(actor.role, index));
            let is_word = register.raw.starts_with(char::is_alphabetic);
            if is_word && !EMPTY_VALUES.contains(&register.raw.as_str()) {
                words.push(Word {
                    name: with_spaces(&register.raw),
                    text: register.value.clone(),
                    is_optional: seen.is_none_or(|seen| seen.texts.len() < 2),
                    is_initial_state: false,
                });
            }
        }
    }
    words
}
