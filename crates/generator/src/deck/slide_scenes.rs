//! Determines which scene each slide shows: its row names the scene, or the scene lists its slides.

use crate::diagnostic::{Diagnostic, Diagnostics, Source, suggest, truncate_for_message};
use crate::table::toml_reader::Spanned;
use crate::table::tsv::Cell;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

/// The scenes that slides can show.
#[derive(Debug, Default)]
pub struct SceneNames<'a> {
    /// The name of each scene, and the slides that it lists.
    pub slides: Vec<(&'a str, &'a [Spanned<u32>])>,
    /// Whether these are all scenes. Some may be missing if their file has errors.
    pub is_complete: bool,
    /// The highest state of the table for which these lists were written, if the deck says so.
    pub last_state: Option<Spanned<u32>>,
}

/// Returns the scene name for each slide number that has one. `scene_cells` has the slides whose
/// rows name a scene.
pub fn assign_scenes_to_slides<'a>(
    scenes: &SceneNames<'a>,
    scene_cells: Vec<(u32, Cell<'a>)>,
    diagnostics: &mut Diagnostics,
) -> BTreeMap<u32, &'a str> {
    let names: BTreeSet<&str> = scenes.slides.iter().map(|(name, _)| *name).collect();
    let mut assigned = BTreeMap::new();
    // While scenes are missing, an unknown name need not be wrong.
    let scene_cells = if scenes.is_complete {
        ignore_unrelated_scene_column(scene_cells, &names, diagnostics)
    } else {
        scene_cells
    };

    for (number, Cell { text, span }) in scene_cells {
        let name = text.trim();
        if scenes.is_complete && !names.contains(name) {
            let message = format!("unknown scene `{}`", truncate_for_message(name));
            let remedy = suggest::unknown_name_help(name, names.iter().copied());
            diagnostics.push(Diagnostic::error(span.clone(), message).help(remedy));
        }
        assigned.insert(number, Spanned { value: name, span });
    }

    for (name, slides) in &scenes.slides {
        for slide in *slides {
            match assigned.entry(slide.value) {
                Entry::Vacant(vacant) => {
                    vacant.insert(Spanned {
                        value: name,
                        span: slide.span.clone(),
                    });
                }
                Entry::Occupied(first) if first.get().value != *name => diagnostics.push(
                    Diagnostic::error(
                        slide.span.clone(),
                        format!("slide {} has two scenes", slide.value),
                    )
                    .with_related_span(first.get().span.clone(), "first assigned here")
                    .help("keep one of them"),
                ),
                Entry::Occupied(_) => {}
            }
        }
    }

    assigned
        .into_iter()
        .map(|(number, scene)| (number, scene.value))
        .collect()
}

/// Returns `scene_cells`, or warns and returns nothing if no cell even resembles a scene name. Such
/// a column was made for something else, before Synod gave `scene` a meaning.
fn ignore_unrelated_scene_column<'a>(
    scene_cells: Vec<(u32, Cell<'a>)>,
    names: &BTreeSet<&str>,
    diagnostics: &mut Diagnostics,
) -> Vec<(u32, Cell<'a>)> {
    let is_similar = |(_, cell): &(u32, Cell<'_>)| {
        suggest::closest_match(cell.text.trim(), names.iter().copied()).is_some()
    };

    let Some((_, first)) = scene_cells
        .first()
        .filter(|_| !scene_cells.iter().any(is_similar))
    else {
        return scene_cells;
    };

    let message = format!(
        "unknown scene `{}`",
        truncate_for_message(first.text.trim())
    );
    let help = "the `scene` column names the scene that a slide shows; if you use this column for \
                something else, rename it";
    diagnostics.push(Diagnostic::warning(first.span.clone(), message).help(help));
    Vec::new()
}

/// Reports each slide that a scene lists although it is not among the `slide_numbers` of `table`.
pub fn report_unknown_slides(
    scenes: &SceneNames<'_>,
    slide_numbers: &BTreeSet<u32>,
    table: &Source,
    diagnostics: &mut Diagnostics,
) {
    for slide in scenes.slides.iter().flat_map(|(_, slides)| *slides) {
        let (number, path) = (slide.value, &table.path);
        if !slide_numbers.contains(&number) {
            let message = format!("there is no slide {number}");
            let help = format!(
                "add a row {number} to {path}, or {}",
                suggest_slide_numbers(slide_numbers)
            );
            diagnostics.push(Diagnostic::error(slide.span.clone(), message).help(help));
        }
    }
}

/// Warns if the `highest` state of the table suggests that its rows have been renumbered. Scenes
/// that list their slides stay with the numbers, and would appear under the wrong texts.
pub fn warn_if_renumbered(
    scenes: &SceneNames<'_>,
    highest: Spanned<u32>,
    diagnostics: &mut Diagnostics,
) {
    let uses_numbers = scenes.slides.iter().any(|(_, slides)| !slides.is_empty());
    let Spanned { value: state, span } = highest;
    let Some(last) = scenes
        .last_state
        .as_ref()
        .filter(|last| uses_numbers && last.value < state)
    else {
        return;
    };

    let message = format!(
        "pictures may be on the wrong slides: the states go up to {state}, but scenes expect {}",
        last.value
    );
    let help = format!(
        "a picture stays with its number, so give the rows their old numbers, and leave the \
         `state` of a new row empty; or check `slides` in scenes.toml, and set \
         `last-state = {state}`"
    );
    let warning = Diagnostic::warning(span, message).help(help);
    diagnostics.push(warning.with_related_span(last.span.clone(), "expected here"));
}

/// Returns a hint that lists the slides, `choose 1, 2 or 3`, or gives their range if there are
/// many.
fn suggest_slide_numbers(numbers: &BTreeSet<u32>) -> String {
    if let (Some(first), Some(last), 7..) = (numbers.first(), numbers.last(), numbers.len()) {
        return format!("choose one from {first} to {last}");
    }
    let numbers: Vec<String> = numbers.iter().map(u32::to_string).collect();
    match &numbers[..] {
        [] => "remove this number".to_string(),
        [only] => format!("choose {only}"),
        [others @ .., last] => format!("choose {} or {last}", others.join(", ")),
    }
}
