//! Chooses the register that fills each role of a scene, and colours the values that are not
//! words, so that equal ones look equal and higher counters darker. These colours hold only within
//! the scene.

use crate::moment::fill_source::{self, Mentions};
use crate::protocol::format;
use crate::protocol::program::{MessageId, Program, RegisterId, RoleId};
use crate::scene::picture::palette::{Fill, FillSource, Palette, contains_word, parse_amount};
use crate::scene::picture::reserved_space::{ReservedSpace, SeenValues, ValueKind};
use crate::scene::{DisplayRegister, ParsedScene, ValueForm};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The texts of values that stand for nothing, and leave a shape empty.
pub const EMPTY_VALUES: [&str; 7] = ["none", "nothing", "nobody", "empty", "–", "-", ""];

/// A register with a label, and what the scene says about it.
struct FillCandidate<'a> {
    role: usize,
    /// Its index in [`ParsedScene::registers`].
    index: usize,
    /// The register of the first actor of the role, if it has one.
    display: Option<&'a DisplayRegister>,
    seen: &'a SeenValues,
    /// The text with which all actors of the role begin, if they begin alike.
    common_initial: Option<&'a str>,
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
    /// Whether its values are written beside the actors, or on their time lines.
    is_visible: bool,
}

/// Completes a palette that has the colours of the scene's words.
pub fn add_fills(scene: &ParsedScene, space: &ReservedSpace, palette: &mut Palette) {
    let candidates = list_candidates(scene, space, palette);
    let n_words = palette.words.len();
    colour_actor_names(scene, &candidates, palette);
    let n_names = palette.words.len() - n_words;
    colour_list_entries(&candidates, palette);

    let mut sources: Vec<&FillCandidate<'_>> = Vec::new();
    for (role, (_, count)) in scene.cast.roles.iter().enumerate() {
        let mut of_role = candidates.iter().filter(|it| it.role == role);
        sources.extend(match scene.chosen_fills.get(&role) {
            Some(chosen) => of_role.find(|it| Some(it.index) == *chosen),
            None if scene.options.hidden_roles.contains(&role) => None,
            None => choose_main_register(of_role, *count > 1),
        });
    }
    let (mut shaded, mut compared): (Vec<_>, Vec<_>) = (sources.iter().copied())
        .filter(|it| it.to_source().is_by_equality)
        .partition(|it| it.needs_shades());

    // Numbers that are compared, or copied from such a one, have its colours. They fill a role
    // that has nothing else, and otherwise get a coloured label.
    let originals = compared.clone();
    // In a grid, the entries are what readers compare.
    let has_grid = (scene.diagram.iter()).any(|it| it.continued_role().is_some());
    for number in (candidates.iter()).filter(|it| it.seen.kind == ValueKind::Number && !has_grid) {
        let source = sources.iter().find(|it| it.role == number.role);
        if source.is_some_and(|it| it.index == number.index) || !number.is_visible {
            continue;
        }
        let is_copy = (originals.iter()).any(|original| number.is_copy_of(original, scene));
        if is_copy && source.is_none() && !scene.chosen_fills.contains_key(&number.role) {
            sources.push(number);
        } else if is_copy || number.weight > 0 {
            palette.labelled.insert((number.role, number.index));
        } else {
            continue;
        }
        compared.push(number);
    }
    palette.sources = sources.iter().map(|it| (it.role, it.to_source())).collect();
    colour_compared_values(scene, &compared, palette);

    // A scene that has colours for nothing but names is about its counters.
    if palette.words.len() == n_names && sources.is_empty() && compared.is_empty() {
        shaded.extend((candidates.iter()).filter(|it| it.is_visible && it.needs_shades()));
        (palette.labelled).extend(shaded.iter().map(|it| (it.role, it.index)));
    }
    shade_counters(scene, &shaded, palette);
}

/// Converts the indices of a role in the cast, and of a register among those with a label.
pub fn register_id(
    scene: &ParsedScene,
    program: &Program,
    role: usize,
    index: usize,
) -> Option<(RoleId, RegisterId)> {
    let role = program.find_role(&scene.cast.roles[role].0)?;
    let registers = (0..).map(RegisterId).zip(&program.roles[role].registers);
    let mut labelled = registers.filter(|(_, register)| register.shown.is_some());
    Some((role, labelled.nth(index)?.0))
}

fn list_candidates<'a>(
    scene: &'a ParsedScene,
    space: &'a ReservedSpace,
    palette: &Palette,
) -> Vec<FillCandidate<'a>> {
    let mentions = scene.play.as_ref().map(fill_source::weigh_mentions);
    let program = scene.play.as_ref().map(|play| &play.program);
    let mixes_colours = |text: &String| {
        (palette.words.iter()).any(|(word, _)| contains_word(text, word))
            && palette.fill_of_text(text).is_none()
    };
    let candidate = |(&(role, index), seen): (&(usize, usize), &'a SeenValues)| {
        let id = program.and_then(|program| register_id(scene, program, role, index));
        let mentions = id.and_then(|id| mentions.as_ref()?.get(&id).copied());
        let Mentions {
            any,
            equality,
            is_summed,
        } = mentions.unwrap_or_default();
        let has_colours = (seen.texts.iter()).any(|text| palette.fill_of_text(text).is_some());
        let is_counter = program.zip(id).is_some_and(|(program, (role, register))| {
            seen.kind == ValueKind::Number && fill_source::is_counter(program, role, register)
        });
        let is_table_of_numbers = seen.kind == ValueKind::Nothing
            && (seen.texts.iter()).all(|text| text.contains(',') && parse_amount(text).is_some());
        let actors = scene.cast.actors_of_role(role);
        let mut displays = actors.map(|actor| scene.registers.get(&actor)?.get(index));
        let display = displays.next().flatten();
        let initial = display.map(|it| it.value.as_str());
        let is_common = displays.all(|other| other.map(|it| it.value.as_str()) == initial);
        let is_visible = |it: &DisplayRegister| match &scene.sequence_diagram {
            Some(lines) => {
                let name = format!("{}.{}", scene.cast.roles[role].0, it.register);
                !lines.hidden.contains(&name)
            }
            None => !it.is_hidden,
        };
        FillCandidate {
            role,
            index,
            display,
            seen,
            common_initial: initial.filter(|_| is_common),
            weight: match seen.kind {
                ValueKind::Number if !is_counter => equality,
                ValueKind::Word if has_colours => any,
                ValueKind::Other => any,
                _ => 0,
            },
            has_colours,
            mixes_colours: seen.texts.iter().any(mixes_colours),
            is_share: is_summed && !scene.chosen_fills.contains_key(&role),
            is_counter: is_counter || is_table_of_numbers,
            is_visible: display.is_some_and(is_visible),
        }
    };
    space.seen_values.iter().map(candidate).collect()
}

impl FillCandidate<'_> {
    fn is_word(&self) -> bool {
        self.seen.kind == ValueKind::Word
    }

    /// Colours that keep changing their meaning say nothing about a measurement.
    fn is_measurement(&self) -> bool {
        self.seen.kind == ValueKind::Number && self.seen.n_in_story > Fill::ALL.len() + 1
    }

    /// Returns whether it matters more which of its values is higher than which are equal.
    fn needs_shades(&self) -> bool {
        (self.is_counter || self.is_share || self.is_measurement()) && self.amount_range().is_some()
    }

    /// Returns its lowest and its highest amount in the story, if it has different ones.
    fn amount_range(&self) -> Option<(u32, u32)> {
        let in_story = self.seen.texts[..self.seen.n_in_story].iter();
        let amounts = in_story.filter_map(|text| parse_amount(text));
        let (low, high) = (amounts.clone().min()?, amounts.max()?);
        // The smallest share is still something, and must not look like an empty shape.
        (low < high).then_some((if self.is_share { 0 } else { low }, high))
    }

    /// Returns whether it holds the numbers of another role's register: it has the same label, or
    /// a message carries a value from one to the other.
    fn is_copy_of(&self, original: &FillCandidate<'_>, scene: &ParsedScene) -> bool {
        let [own, other] = [self, original].map(|it| it.display.map(|it| &it.name));
        let has_same_label = own == other && own.is_some_and(|it| !it.is_empty());
        self.role != original.role
            && original.seen.kind == ValueKind::Number
            && (has_same_label || !self.carriers(scene).is_disjoint(&original.carriers(scene)))
    }

    fn carriers(&self, scene: &ParsedScene) -> BTreeSet<(MessageId, usize)> {
        let carriers = scene.play.as_ref().and_then(|play| {
            let (role, register) = register_id(scene, &play.program, self.role, self.index)?;
            Some(fill_source::find_carriers(&play.program, role, register))
        });
        carriers.unwrap_or_default()
    }

    fn to_source(&self) -> FillSource {
        FillSource {
            index: self.index,
            is_by_equality: !self.is_word()
                && (self.weight > 0 || !self.has_colours || self.mixes_colours),
        }
    }
}

/// Chooses the register that the scene compares most, or else the first that holds a word, or else
/// the first in which the actors of a role can differ.
fn choose_main_register<'c, 'a>(
    candidates: impl Iterator<Item = &'c FillCandidate<'a>>,
    has_peers: bool,
) -> Option<&'c FillCandidate<'a>> {
    let varies = |it: &FillCandidate<'_>| it.seen.n_in_story > 1;
    // Readers compare copies with each other, even where no claim does.
    let is_copy = |it: &FillCandidate<'_>| {
        has_peers
            && it.seen.kind > ValueKind::Word
            && !it.is_counter
            && !it.is_measurement()
            && varies(it)
    };
    let suitable = candidates.filter(|it| it.weight > 0 || it.has_colours || is_copy(it));
    // The first of equals wins.
    suitable.min_by_key(|it| {
        // A compared word beats a compared number: `decision`, not `balance`. And a number that
        // stays the same throughout the story would leave all shapes empty.
        let is_word = it.is_word() && it.has_colours;
        let is_compared = it.weight > 0;
        Reverse((
            is_compared && (is_word || varies(it)),
            is_word,
            varies(it) || is_word,
            it.weight,
            it.has_colours,
            it.seen.changes_in_story,
        ))
    })
}

fn unused_fills(palette: &Palette) -> Vec<Fill> {
    let is_unused = |fill: &Fill| palette.words.iter().all(|(_, used)| used != fill);
    Fill::ALL.into_iter().filter(is_unused).collect()
}

/// Gives a colour to each actor whose name a visible register holds, as in a queue, if there are
/// enough colours for all of them.
fn colour_actor_names(
    scene: &ParsedScene,
    candidates: &[FillCandidate<'_>],
    palette: &mut Palette,
) {
    let Some(play) = &scene.play else { return };
    let holders = candidates
        .iter()
        .filter(|it| it.is_visible && it.seen.kind == ValueKind::Other);
    let texts: Vec<&String> = holders.flat_map(|it| &it.seen.texts).collect();
    if texts.is_empty() {
        return;
    }
    let names: Vec<String> = (play.cluster.actors())
        .map(|actor| format::actor_display_name(&play.program, &play.cluster, actor))
        .filter(|name| palette.fill_of_value(name).is_none())
        .filter(|name| palette.compared.iter().all(|(plain, _)| plain != name))
        .filter(|name| texts.iter().any(|text| contains_word(text, name)))
        .collect();
    colour_all_or_none(names, palette);
}

/// Gives a colour to each entry of the visible lists that has none, such as a record of numbers,
/// so that the order of two lists can be compared.
fn colour_list_entries(candidates: &[FillCandidate<'_>], palette: &mut Palette) {
    let is_list = |it: &DisplayRegister| matches!(it.form, ValueForm::Cells { .. });
    let lists = (candidates.iter())
        .filter(|it| it.is_visible && it.display.is_some_and(is_list))
        .filter(|it| !it.has_colours && !it.mixes_colours);
    let mut entries: Vec<String> = Vec::new();
    let texts = lists.flat_map(|it| &it.seen.texts[..it.seen.n_in_story]);
    for entry in texts.flat_map(|text| text.split(", ")) {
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

fn shade_counters(scene: &ParsedScene, counters: &[&FillCandidate<'_>], palette: &mut Palette) {
    let ranges = counters.iter().filter_map(|it| it.amount_range());
    palette.shade_range = ranges.reduce(|(a, b), (c, d)| (a.min(c), b.max(d)));
    let texts = (counters.iter()).flat_map(|it| &it.seen.texts[..it.seen.n_in_story]);
    let entries = (texts.filter(|text| text.contains(','))).flat_map(|text| text.split(", "));
    palette.entry_max = entries.filter_map(parse_amount).max().unwrap_or(0);
    (palette.carriers).extend(counters.iter().flat_map(|it| it.carriers(scene)));
}

/// Gives colours to the values of these registers, in the order in which the story shows them. The
/// value with which all actors of a role begin has none, so that a change stands out, unless the
/// actors of another role begin with that value and with others.
fn colour_compared_values(
    scene: &ParsedScene,
    registers: &[&FillCandidate<'_>],
    palette: &mut Palette,
) {
    if registers.is_empty() {
        return;
    }
    let seen = registers.iter().map(|it| it.seen);
    let mut blank: Vec<&str> = EMPTY_VALUES.into();
    let is_contested = |text: &str| {
        registers
            .iter()
            .any(|it| it.common_initial.is_none() && it.seen.texts.iter().any(|it| it == text))
    };
    let initial = registers.iter().filter_map(|it| it.common_initial);
    blank.extend(initial.filter(|text| !is_contested(text)));
    let mut unused = unused_fills(palette).into_iter();

    let mut compared = palette.compared.clone();
    let in_story = seen.clone().flat_map(|it| &it.texts[..it.n_in_story]);
    let texts = in_story.chain(seen.flat_map(|it| &it.texts));
    for text in blank.iter().copied().chain(texts.map(String::as_str)) {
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
    (palette.carriers).extend(registers.iter().flat_map(|it| it.carriers(scene)));
}
