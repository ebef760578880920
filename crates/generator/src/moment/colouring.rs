//! Turns the values that the scenes of a deck show into a [`Palette`] for each scene.
//!
//! A word has one colour in the whole deck. This is greedy graph colouring: words take colours in
//! the order in which `scenes.toml` first shows them, and words of one scene must differ. So a new
//! scene at the end recolours nothing, unless it brings together two words of the same colour.

use crate::deck::settings::ValueSetting;
use crate::diagnostic::{Diagnostic, Diagnostics, suggest};
use crate::moment::equality::{self, EMPTY_VALUES, register_id};
use crate::moment::fill_source;
use crate::protocol::program::Program;
use crate::scene::picture::palette::{Fill, Mark, Palette, contains_word};
use crate::scene::picture::reserved_space::ReservedSpace;
use crate::scene::play::Play;
use crate::scene::{ParsedScene, View};
use std::collections::{BTreeMap, BTreeSet};

/// The name of the setting that takes the colour from a word.
const PLAIN: &str = "plain";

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

/// The colours and marks of the words that one scene shows, by their texts.
pub struct WordStyles(Vec<(String, Style)>);

/// Chooses the styles of each scene, given the space that has been reserved for it. Errors in
/// `settings` go to `diagnostics`; unknown words are only reported if `are_all_words_known`.
pub fn choose_word_styles(
    scenes: &[ParsedScene],
    spaces: &[&ReservedSpace],
    settings: &[ValueSetting],
    are_all_words_known: bool,
    diagnostics: &mut Diagnostics,
) -> Vec<WordStyles> {
    let vocabulary = list_vocabulary(scenes, settings);
    let words: Vec<Vec<Word>> = (scenes.iter().zip(spaces))
        .map(|(scene, space)| list_words(scene, space, &vocabulary))
        .collect();
    let chosen = parse_styles(settings, diagnostics);
    if are_all_words_known {
        warn_about_unseen_words(settings, &words, diagnostics);
    }
    let styles = colour_words(&words, &chosen);

    let style_word = |word: Word| {
        let is_plain = word.is_initial_state && !chosen.contains_key(&word.name);
        Some((word.text, *styles.get(&word.name)?)).filter(|_| !is_plain)
    };
    let style_scene = |words: Vec<Word>| words.into_iter().filter_map(style_word).collect();
    words.into_iter().map(style_scene).map(WordStyles).collect()
}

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
            quote(&Fill::ALL.map(Fill::name)),
            quote(&Mark::ALL.map(Mark::name)),
        );
        diagnostics.push(Diagnostic::error(style.span.clone(), message).help(help));
    }
    styles
}

/// Parses a colour, a form, one of each in any order, or `plain`.
fn parse_style(text: &str) -> Option<Style> {
    let names: Vec<&str> = text.split_whitespace().collect();
    let style = Style {
        fill: Fill::ALL.into_iter().find(|it| names.contains(&it.name())),
        mark: Mark::ALL.into_iter().find(|it| names.contains(&it.name())),
    };
    let n_known = usize::from(style.fill.is_some()) + usize::from(style.mark.is_some());
    (text == PLAIN || n_known > 0 && n_known == names.len()).then_some(style)
}

fn warn_about_unseen_words(
    settings: &[ValueSetting],
    words: &[Vec<Word>],
    diagnostics: &mut Diagnostics,
) {
    let seen: BTreeSet<String> = (words.iter().flatten())
        .map(|word| word.name.replace(' ', "_"))
        .collect();
    for ValueSetting { word, .. } in settings {
        if !seen.contains(&word.value.replace(' ', "_")) {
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
        let shared = (scenes.iter()).filter(|words| words.iter().any(|it| it.name == word.name));
        let taken: Vec<Fill> = (shared.flatten())
            .filter_map(|other| styles.get(&other.name)?.fill)
            .collect();
        let free = Fill::ALL.into_iter().filter(|it| !taken.contains(it));
        let n_uses = |fill: &Fill| styles.values().filter(|it| it.fill == Some(*fill)).count();
        let fill = free.min_by_key(n_uses);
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
    scenes: &[ParsedScene],
    settings: &[ValueSetting],
) -> BTreeSet<(String, String)> {
    let programs = scenes
        .iter()
        .filter_map(|it| Some(&it.play.as_ref()?.program));
    let mut words: BTreeSet<_> = programs
        .flat_map(|program| names_and_texts(program))
        .collect();
    for setting in settings {
        let name = with_spaces(&setting.word.value);
        if words.iter().all(|(known, _)| *known != name) {
            words.insert((name.clone(), setting.name.clone().unwrap_or(name)));
        }
    }
    words
}

fn names_and_texts(program: &Program) -> impl Iterator<Item = (String, String)> {
    program.words.iter().enumerate().map(|(index, name)| {
        let text = program.translated_words.get(index).unwrap_or(name);
        (with_spaces(name), with_spaces(text))
    })
}

/// Lists the words that a scene shows, those that matter most first. Its texts may also name
/// words from elsewhere in the deck.
fn list_words(
    scene: &ParsedScene,
    space: &ReservedSpace,
    vocabulary: &BTreeSet<(String, String)>,
) -> Vec<Word> {
    let mut words = match &scene.play {
        Some(play) => list_protocol_words(scene, play, space),
        None => list_still_words(scene, space),
    };

    let flights = scene.still.flights.iter().map(|flight| &flight.label);
    let values = space
        .seen_values
        .values()
        .flat_map(|it| it.texts_with_words());
    let texts = (scene
        .bubbles
        .values()
        .chain(flights)
        .chain(&space.message_labels))
    .chain(values);
    let texts = texts.map(String::as_str).collect::<Vec<_>>().join("\n");
    for (name, text) in vocabulary {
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

fn list_protocol_words(scene: &ParsedScene, play: &Play, space: &ReservedSpace) -> Vec<Word> {
    let program = &play.program;
    let states = program.ast.roles.iter().flat_map(|role| &role.registers);
    let initial_states: Vec<String> = states
        .filter(|register| register.display.is_some() && register.any_of.is_none())
        .filter_map(|register| Some(with_spaces(&register.words.first()?.text)))
        .collect();

    let mentions = fill_source::weigh_mentions(play);
    let mut weighted = Vec::new();
    for (name, text) in names_and_texts(program) {
        let holders = space
            .seen_values
            .iter()
            .filter(|(_, seen)| (seen.texts_with_words()).any(|value| contains_word(value, &text)));
        let weights = holders.map(|((role, index), _)| {
            let id = register_id(scene, program, *role, *index);
            id.and_then(|id| mentions.get(&id)).map_or(0, |it| it.any)
        });
        if let Some(weight) = weights.max() {
            let word = Word {
                is_initial_state: initial_states.contains(&name)
                    || ["nothing", "nobody"].contains(&name.as_str()),
                name,
                text,
                is_optional: false,
            };
            weighted.push((std::cmp::Reverse(weight), word));
        }
    }
    weighted.sort_by_key(|(weight, _)| *weight);
    weighted.into_iter().map(|(_, word)| word).collect()
}

/// A still picture has no vocabulary, so every value that is not a number counts as a word. It
/// needs a colour if its register has other values, too: in other actors, or later in the series.
fn list_still_words(scene: &ParsedScene, space: &ReservedSpace) -> Vec<Word> {
    let mut words = Vec::new();
    for (actor, registers) in &scene.registers {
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

/// Builds the palette of a scene, or of one of its variants.
pub fn build_palette(scene: &ParsedScene, space: &ReservedSpace, styles: &WordStyles) -> Palette {
    let mut palette = Palette::default();
    if scene.view == View::Cards {
        return palette;
    }
    for (text, Style { fill, mark }) in &styles.0 {
        palette.words.extend(fill.map(|it| (text.clone(), it)));
        palette.marks.extend(mark.map(|it| (text.clone(), it)));
        if fill.is_none() {
            // Otherwise a number or a name would still get a colour by equality.
            palette.compared.push((text.clone(), None));
        }
    }
    palette.sort_words();
    palette.marks.dedup();

    equality::add_fills(scene, space, &mut palette);
    palette
}
