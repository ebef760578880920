//! Determines which scene each slide shows: its row names the scene, or the scene lists its slides.

use crate::columns::SlideColumn;
use crate::slides::row_order::NumberedRow;
use diagnostic::{Diagnostic, Diagnostics, Span, suggest, truncate_for_message};
use std::collections::{BTreeMap, BTreeSet};
use table::toml_reader::Spanned;
use table::tsv::Table;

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

/// Returns the name of the scene for each state that has one. A row's own `scene` cell comes first.
pub(crate) fn assign_scenes_to_slides<'a>(
    scenes: &SceneNames<'a>,
    table: &'a Table,
    rows: &[NumberedRow<'a>],
    diagnostics: &mut Diagnostics,
) -> BTreeMap<u32, &'a str> {
    let mut assigned = read_scene_column(scenes, rows, diagnostics);
    let lists = index_slide_lists(scenes, diagnostics);

    // Without numbers, rows count from 1. If the lists need others, the table is for another talk.
    let is_row_number = |number: &u32| (1..=rows.len()).contains(&(*number as usize));
    let is_foreign = scenes.last_state.is_some()
        && rows.iter().all(|row| row.written.is_none())
        && !lists.keys().all(is_row_number);
    if is_foreign {
        return assigned;
    }

    // Of the rows that a scene lists, some name a scene themselves, and the others need the list.
    let mut n_named = 0;
    let mut unnamed = Vec::new();
    for row in rows {
        let number = row
            .written
            .as_ref()
            .map_or(row.state, |written| written.value);
        let Some(scene) = lists.get(&number) else {
            continue;
        };
        if assigned.contains_key(&row.state) {
            n_named += 1;
        } else {
            unnamed.push((row.state, scene.value));
        }
    }

    // Scenes may serve two tables: one that names them, and one that only has numbers. In the
    // first, an empty cell means no picture, whatever number its row has been given.
    if n_named <= unnamed.len() {
        assigned.extend(unnamed);
        if !lists.is_empty() && table.header_span(SlideColumn::State.name()).is_some() {
            diagnostics.extend(renumbering_warning(scenes, rows));
        }
    }
    assigned
}

/// A cell of the `scene` column that is not empty.
struct SceneCell<'a> {
    /// The state of its row.
    state: u32,
    name: &'a str,
    span: Span,
}

/// Returns the scenes that rows name, by state. Reports unknown ones.
fn read_scene_column<'a>(
    scenes: &SceneNames<'a>,
    rows: &[NumberedRow<'a>],
    diagnostics: &mut Diagnostics,
) -> BTreeMap<u32, &'a str> {
    let mut cells = Vec::new();
    for row in rows {
        if let Some(cell) = row.cells.non_empty(SlideColumn::Scene) {
            cells.push(SceneCell {
                state: row.state,
                name: cell.text.trim(),
                span: cell.span,
            });
        }
    }

    // While scenes are missing, an unknown name need not be wrong.
    if scenes.is_complete {
        let names: BTreeSet<&str> = scenes.slides.iter().map(|(name, _)| *name).collect();
        if let Some(warning) = unrelated_column_warning(&cells, &names) {
            diagnostics.push(warning);
            return BTreeMap::new();
        }

        for cell in cells.iter().filter(|cell| !names.contains(cell.name)) {
            let message = format!("unknown scene `{}`", truncate_for_message(cell.name));
            let remedy = suggest::unknown_name_help(cell.name, names.iter().copied());
            diagnostics.push(Diagnostic::error(cell.span.clone(), message).help(remedy));
        }
    }
    cells.iter().map(|cell| (cell.state, cell.name)).collect()
}

/// Returns the scene that lists each number in its `slides`. Reports a number that two list.
fn index_slide_lists<'a>(
    scenes: &SceneNames<'a>,
    diagnostics: &mut Diagnostics,
) -> BTreeMap<u32, Spanned<&'a str>> {
    let mut lists = BTreeMap::new();
    for (name, slides) in &scenes.slides {
        for slide in *slides {
            let first = lists.entry(slide.value).or_insert(Spanned {
                value: *name,
                span: slide.span.clone(),
            });
            if first.value != *name {
                let message = format!("slide {} has two scenes", slide.value);
                let error = Diagnostic::error(slide.span.clone(), message)
                    .with_related_span(first.span.clone(), "first assigned here");
                diagnostics.push(error.help("keep one of them"));
            }
        }
    }
    lists
}

/// Returns a warning if no cell even resembles a scene name. Such a column was made for something
/// else, before Synod gave `scene` a meaning.
fn unrelated_column_warning(cells: &[SceneCell<'_>], names: &BTreeSet<&str>) -> Option<Diagnostic> {
    let first = cells.first()?;
    let resembles_scene =
        |name: &str| suggest::closest_match(name, names.iter().copied()).is_some();
    if cells.iter().any(|cell| resembles_scene(cell.name)) {
        return None;
    }

    let message = format!("unknown scene `{}`", truncate_for_message(first.name));
    let help = "the `scene` column names a picture in the deck's scenes.toml; if you use this \
                column for something else, rename it";
    Some(Diagnostic::warning(first.span.clone(), message).help(help))
}

/// Returns a warning if the highest state suggests that the rows have been renumbered, after one
/// was inserted or deleted. Scenes that list their slides stay with the numbers, and would appear
/// under the wrong texts.
fn renumbering_warning(scenes: &SceneNames<'_>, rows: &[NumberedRow<'_>]) -> Option<Diagnostic> {
    let numbers = rows.iter().filter_map(|row| row.written.as_ref());
    let Spanned { value: state, span } = numbers.max_by_key(|number| number.value)?;
    let last = scenes.last_state.as_ref()?;
    if *state == last.value {
        return None;
    }

    let message = format!(
        "pictures may be on the wrong slides: the states go up to {state}, but scenes expect {}",
        last.value
    );
    let renumbering = if *state > last.value {
        "and leave the `state` of each new row empty"
    } else {
        "with a gap for each deleted row"
    };
    let help = format!(
        "to keep each picture with its text, give the rows their old numbers, {renumbering}; or \
         name each scene in a `scene` column; or update `slides` in scenes.toml, and set \
         `last-state = {state}`"
    );
    let warning = Diagnostic::warning(span.clone(), message).help(help);
    Some(warning.with_related_span(last.span.clone(), "expected here"))
}
