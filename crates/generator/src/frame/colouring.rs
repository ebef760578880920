//! Turns the values that the scenes of a deck show into a [`Palette`] for each scene.
//!
//! A word has one colour in the whole deck. This is greedy graph colouring: words take colours in
//! the order in which `scenes.toml` first shows them, and words of one scene must differ. So a new
//! scene at the end recolours nothing, unless it brings together two words of the same colour.

use crate::deck::settings::ValueSetting;
use crate::diagnostic::{Diagnostic, Diagnostics, suggest};
use crate::frame::equality::{self, EMPTY_VALUES, register_id};
use crate::frame::fill_source;
use crate::protocol::program::Program;
use crate::scene::cast::Actor;
use crate::scene::picture::palette::{Fill, Mark, Palette, contains_word};
use crate::scene::play::Play;
use crate::scene::{Scene, View};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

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

/// Gives each scene its palette. Errors in `settings` go to `diagnostics`; unknown words are only
/// reported if `are_all_words_known`.
pub fn assign_palettes(
    scenes: &mut [Scene],
    settings: &[ValueSetting],
    are_all_words_known: bool,
    diagnostics: &mut Diagnostics,
) {
    let vocabulary = list_vocabulary(scenes, settings);
    let words: Vec<Vec<Word>> = (scenes.iter())
        .map(|scene| list_words(scene, &vocabulary))
        .collect();
    let chosen = parse_styles(settings, diagnostics);
    if are_all_words_known {
        warn_about_unseen_words(settings, &words, diagnostics);
    }
    let styles = colour_words(&words, &chosen);

    for (scene, words) in scenes.iter_mut().zip(&words) {
        let styled = words.iter().filter_map(|word| {
            let is_plain = word.is_initial_state && !chosen.contains_key(&word.name);
            Some((word.text.as_str(), *styles.get(&word.name)?)).filter(|_| !is_plain)
        });
        let styled: Vec<(&str, Style)> = styled.collect();
        set_palette(scene, &styled);
        for variant in scene.play.iter_mut().flat_map(|it| &mut it.number_variants) {
            set_palette(variant, &styled);
        }
    }
}

fn parse_styles(
    settings: &[ValueSetting],
    diagnostics: &mut Diagnostics,
) -> BTreeMap<String, Style> {
    let mut styles = BTreeMap::new();
    for ValueSetting { word, style } in settings {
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
            "use a colour ({}), a form ({}), one of each, like \"yellow crown\", or `{PLAIN}`",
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
fn list_vocabulary(scenes: &[Scene], settings: &[ValueSetting]) -> BTreeSet<(String, String)> {
    let programs = scenes
        .iter()
        .filter_map(|it| Some(&it.play.as_ref()?.program));
    let mut words: BTreeSet<_> = programs
        .flat_map(|program| names_and_texts(program))
        .collect();
    for name in settings.iter().map(|it| with_spaces(&it.word.value)) {
        if words.iter().all(|(known, _)| *known != name) {
            words.insert((name.clone(), name));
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
fn list_words(scene: &Scene, vocabulary: &BTreeSet<(String, String)>) -> Vec<Word> {
    let mut words = match &scene.play {
        Some(play) => list_protocol_words(scene, play),
        None => list_still_words(scene),
    };

    let flights = scene.still.flights.iter().map(|flight| &flight.label);
    let values = scene
        .seen_values
        .values()
        .flat_map(|it| it.texts_with_words());
    let texts = (scene
        .bubbles
        .values()
        .chain(flights)
        .chain(&scene.seen_messages))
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

fn list_protocol_words(scene: &Scene, play: &Play) -> Vec<Word> {
    let program = &play.program;
    let states = program.ast.roles.iter().flat_map(|role| &role.registers);
    let initial_states: Vec<String> = states
        .filter(|register| register.display.is_some() && register.any_of.is_none())
        .filter_map(|register| Some(with_spaces(&register.words.first()?.text)))
        .collect();

    let mentions = fill_source::weigh_mentions(play);
    let mut weighted = Vec::new();
    for (name, text) in names_and_texts(program) {
        let holders = scene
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
fn list_still_words(scene: &Scene) -> Vec<Word> {
    let mut words = Vec::new();
    for (actor, registers) in &scene.registers {
        for (index, register) in registers.iter().enumerate() {
            let seen = scene.seen_values.get(&(actor.role, index));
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

/// Returns the words with a mark that a role holds only in registers that are not shown.
fn find_hidden_words(scene: &Scene, palette: &Palette) -> BTreeSet<(usize, String)> {
    let mut is_hidden = BTreeMap::new();
    for (&(role, index), seen) in &scene.seen_values {
        let registers = scene.registers.get(&Actor { role, number: 1 });
        let register = registers.and_then(|it| it.get(index));
        for (word, _) in &palette.marks {
            if seen.texts.iter().any(|it| contains_word(it, word)) {
                let entry = is_hidden.entry((role, word.clone())).or_insert(true);
                *entry &= register.is_some_and(|it| it.is_hidden);
            }
        }
    }
    is_hidden.retain(|_, it| *it);
    is_hidden.into_keys().collect()
}

fn set_palette(scene: &mut Scene, styled: &[(&str, Style)]) {
    if scene.view == View::Cards {
        return;
    }
    let mut palette = Palette::default();
    for (text, Style { fill, mark }) in styled {
        palette.words.extend(fill.map(|it| (text.to_string(), it)));
        palette.marks.extend(mark.map(|it| (text.to_string(), it)));
        if fill.is_none() {
            // Otherwise a number or a name would still get a colour by equality.
            palette.compared.push((text.to_string(), None));
        }
    }
    palette.sort_words();
    palette.marks.dedup();

    equality::add_fills(scene, &mut palette);
    scene.options.hidden_words = find_hidden_words(scene, &palette);

    if let Some(play) = &mut scene.play {
        for beat in &mut play.story.beats {
            if let Some(sentence) = (beat.say.as_ref()).and_then(|it| play.sentences.get(&it.value))
            {
                beat.html = palette.colour_bold_values(sentence).into_owned();
            }
        }
    }
    for flight in &mut scene.still.flights {
        flight.fill = palette.fill_of_text(&flight.label);
    }
    scene.palette = Arc::new(palette);
}
