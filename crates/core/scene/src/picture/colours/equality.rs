//! Chooses the register that fills each role of a scene, and colours the values that are not
//! words, so that equal ones look equal and higher counters darker. These colours hold only within
//! the scene.

use crate::ParsedScene;
use crate::appearance::fill::Fill;
use crate::cast::RoleIndex;
use crate::picture::colours::fill_candidate::{
    FillCandidate, choose_main_register, list_candidates,
};
use crate::picture::colours::palette::{Palette, contains_word, parse_amount};
use crate::picture::space::{ReservedSpace, ValueKind};
use protocol::format;

/// The texts of values that stand for nothing, and leave a shape empty.
pub(crate) const EMPTY_VALUES: [&str; 7] = ["none", "nothing", "nobody", "empty", "–", "-", ""];

/// Completes a palette that has the colours of the scene's words.
pub(crate) fn add_fills(scene: &ParsedScene, space: &ReservedSpace, palette: &mut Palette) {
    let candidates = list_candidates(scene, space, palette);

    let n_words = palette.words.len();
    colour_actor_names(scene, &candidates, palette);
    let n_names = palette.words.len() - n_words;
    colour_list_entries(&candidates, palette);
    let colours_only_names = palette.words.len() == n_names;

    let mut registers = ColouredRegisters::choose_sources(scene, &candidates);
    // In a grid, the entries are what readers compare.
    let has_grid = scene
        .diagram()
        .is_some_and(|diagram| diagram.continued_role().is_some());
    if !has_grid {
        registers.add_numbers(scene, &candidates);
    }
    // A scene that has colours for nothing but names is about its counters.
    if colours_only_names && registers.sources.is_empty() && registers.compared.is_empty() {
        registers.add_counters(&candidates);
    }

    colour_registers(&registers, scene, palette);
}

/// Like [`add_fills`], but only the registers that the key `fill` names get new colours. Other
/// roles are filled by the words that have one already.
pub(crate) fn add_chosen_fills(scene: &ParsedScene, space: &ReservedSpace, palette: &mut Palette) {
    let is_chosen = |role: RoleIndex| scene.appearance.chosen_fills.contains_key(&role);
    let mut candidates = list_candidates(scene, space, palette);
    candidates
        .retain(|candidate| is_chosen(candidate.role) || !candidate.to_source().is_by_equality);
    let registers = ColouredRegisters::choose_sources(scene, &candidates);
    colour_registers(&registers, scene, palette);
}

fn colour_registers(registers: &ColouredRegisters<'_>, scene: &ParsedScene, palette: &mut Palette) {
    palette.sources = registers
        .sources
        .iter()
        .map(|source| (source.role, source.to_source()))
        .collect();
    for register in &registers.labelled {
        palette.labelled.insert((register.role, register.index));
    }
    for register in registers.compared.iter().chain(&registers.shaded) {
        palette.carriers.extend(register.carriers(scene));
    }
    colour_compared_values(&registers.compared, palette);
    shade_counters(&registers.shaded, palette);
}

/// The registers that get colours, by where these appear and by what they mean.
#[derive(Default)]
struct ColouredRegisters<'a> {
    /// Those that fill the shapes of their role.
    sources: Vec<&'a FillCandidate<'a>>,
    /// Those that only colour their label.
    labelled: Vec<&'a FillCandidate<'a>>,
    /// Those in which equal values have the same colour.
    compared: Vec<&'a FillCandidate<'a>>,
    /// Those in which higher values are darker.
    shaded: Vec<&'a FillCandidate<'a>>,
}

impl<'a> ColouredRegisters<'a> {
    /// Starts with the register that fills each role: the author's choice, or else its main one.
    fn choose_sources(scene: &ParsedScene, candidates: &'a [FillCandidate<'a>]) -> Self {
        let mut registers = ColouredRegisters::default();
        for role in scene.cast.roles() {
            let n_actors = scene.cast.role_size(role);
            let mut of_role = candidates.iter().filter(|candidate| candidate.role == role);
            let source = match scene.appearance.chosen_fills.get(&role) {
                Some(chosen) => of_role.find(|candidate| Some(candidate.index) == *chosen),
                None if scene.options.hidden_roles.contains(&role) => None,
                None => choose_main_register(of_role, n_actors > 1),
            };
            let Some(source) = source else { continue };

            registers.sources.push(source);
            if !source.to_source().is_by_equality {
                continue;
            }
            if source.needs_shades() {
                registers.shaded.push(source);
            } else {
                registers.compared.push(source);
            }
        }
        registers
    }

    /// Adds the numbers that the scene compares, and the copies of compared sources. A copy fills
    /// a role that has nothing else, and the others get a coloured label.
    fn add_numbers(&mut self, scene: &ParsedScene, candidates: &'a [FillCandidate<'a>]) {
        let originals = self.compared.clone();
        let numbers = candidates
            .iter()
            .filter(|candidate| candidate.is_visible && candidate.seen.kind == ValueKind::Number);

        for number in numbers {
            let source = self
                .sources
                .iter()
                .find(|source| source.role == number.role);
            if source.is_some_and(|source| source.index == number.index) {
                continue;
            }

            let is_copy = originals
                .iter()
                .any(|original| number.is_copy_of(original, scene));
            if !is_copy && !number.is_compared() {
                continue;
            }

            let needs_source =
                source.is_none() && !scene.appearance.chosen_fills.contains_key(&number.role);
            if is_copy && needs_source {
                self.sources.push(number);
            } else {
                self.labelled.push(number);
            }
            self.compared.push(number);
        }
    }

    /// Gives each visible counter a shaded label.
    fn add_counters(&mut self, candidates: &'a [FillCandidate<'a>]) {
        for candidate in candidates {
            if candidate.is_visible && candidate.needs_shades() {
                self.shaded.push(candidate);
                self.labelled.push(candidate);
            }
        }
    }
}

/// Gives a colour to each actor whose name a visible register holds, as in a queue, if there are
/// enough colours for all of them.
fn colour_actor_names(
    scene: &ParsedScene,
    candidates: &[FillCandidate<'_>],
    palette: &mut Palette,
) {
    let Some(play) = scene.play() else { return };
    let texts: Vec<&String> = candidates
        .iter()
        .filter(|candidate| candidate.is_visible && candidate.seen.kind == ValueKind::Other)
        .flat_map(|candidate| &candidate.seen.texts)
        .collect();
    if texts.is_empty() {
        return;
    }

    let mut names = Vec::new();
    for actor in play.cluster().actors() {
        let name = format::actor_display_name(play.program(), play.cluster(), actor);
        let has_style = palette.fill_of_value(&name).is_some()
            || palette.compared.iter().any(|(plain, _)| *plain == name);
        if !has_style && texts.iter().any(|text| contains_word(text, &name)) {
            names.push(name);
        }
    }
    colour_all_or_none(names, palette);
}

/// Gives a colour to each entry of the visible lists that has none, such as a record of numbers,
/// so that the order of two lists can be compared.
fn colour_list_entries(candidates: &[FillCandidate<'_>], palette: &mut Palette) {
    let lists = candidates
        .iter()
        .filter(|candidate| candidate.is_visible && candidate.is_plain_list())
        .flat_map(FillCandidate::texts_in_story);

    let mut entries: Vec<String> = Vec::new();
    for entry in lists.flat_map(|list| list.split(", ")) {
        // A plain number would colour that number wherever it occurs, and words are dealt with.
        let is_record = entry.contains(':') && !entry.contains(char::is_alphabetic);
        if is_record && !entries.iter().any(|known| known == entry) {
            entries.push(entry.to_string());
        }
    }
    colour_all_or_none(entries, palette);
}

/// If only some of these texts had a colour, the others would seem to be something else.
fn colour_all_or_none(texts: Vec<String>, palette: &mut Palette) {
    let unused = unused_fills(palette);
    if texts.len() <= unused.len() {
        palette.words.extend(texts.into_iter().zip(unused));
        palette.sort_words();
    }
}

/// Gives colours to the values of these registers, in the order in which the story shows them.
fn colour_compared_values(registers: &[&FillCandidate<'_>], palette: &mut Palette) {
    if registers.is_empty() {
        return;
    }

    let blank = list_blank_values(registers);
    let in_story = registers
        .iter()
        .flat_map(|register| register.texts_in_story());
    let in_any_run = registers.iter().flat_map(|register| &register.seen.texts);
    let texts = in_story.chain(in_any_run).map(String::as_str);

    let mut unused = unused_fills(palette).into_iter();
    let mut compared = palette.compared.clone();
    for text in blank.iter().copied().chain(texts) {
        if compared.iter().any(|(known, _)| known == text) {
            continue;
        }
        // A list of one word looks like that word.
        if let Some(fill) = palette.fill_of_value(text) {
            compared.push((text.to_string(), Some(fill)));
        } else if blank.contains(&text) {
            compared.push((text.to_string(), None));
        } else if let Some(fill) = unused.next() {
            compared.push((text.to_string(), Some(fill)));
        }
    }
    palette.compared = compared;
}

/// Lists the values that get no colour. The one with which all actors of a role begin is among
/// them, so that a change stands out, unless it also occurs in a role whose actors begin unalike.
fn list_blank_values<'a>(registers: &[&FillCandidate<'a>]) -> Vec<&'a str> {
    let mut blank = EMPTY_VALUES.to_vec();
    for initial in registers
        .iter()
        .filter_map(|register| register.common_initial)
    {
        let is_contested = registers
            .iter()
            .filter(|other| other.common_initial.is_none())
            .any(|other| other.seen.texts.iter().any(|text| text == initial));
        if !is_contested {
            blank.push(initial);
        }
    }
    blank
}

/// Sets the scale of shades so that it covers all of these counters.
fn shade_counters(counters: &[&FillCandidate<'_>], palette: &mut Palette) {
    palette.shade_range = counters
        .iter()
        .filter_map(|counter| counter.amount_range())
        .reduce(|(lowest, highest), (low, high)| (lowest.min(low), highest.max(high)));

    let texts = counters.iter().flat_map(|counter| counter.texts_in_story());
    let tables = texts.filter(|text| text.contains(','));
    let entries = tables.flat_map(|table| table.split(", "));
    palette.entry_max = entries.filter_map(parse_amount).max().unwrap_or(0);
}

fn unused_fills(palette: &Palette) -> Vec<Fill> {
    let is_unused = |fill: &Fill| palette.words.iter().all(|(_, used)| used != fill);
    Fill::ALL.into_iter().filter(is_unused).collect()
}
