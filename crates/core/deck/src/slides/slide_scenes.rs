//! Determines which scene each slide shows: its row names the scene, or the scene lists its slides.

use crate::columns::SlideColumn;
use crate::settings::Numbering;
use crate::slides::renumbering::{find_renumbering, report_repeated_numbers};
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
    /// What the deck says about the table for which these lists were written.
    pub numbering: Numbering,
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
    let by_number = find_scenes_by_number(&lists, &scenes.numbering, rows, &assigned);

    let has_states = table.header_span(SlideColumn::State.name()).is_some();
    report_repeated_numbers(rows, &by_number, has_states, diagnostics);
    if !by_number.is_empty() {
        diagnostics.extend(find_renumbering(&scenes.numbering, rows, has_states));
    }
    assigned.extend(by_number);
    assigned
}

/// Returns the scenes that rows get from `lists`, by state. The rows in `named` have their own.
fn find_scenes_by_number<'a>(
    lists: &BTreeMap<u32, Spanned<&'a str>>,
    numbering: &Numbering,
    rows: &[NumberedRow<'a>],
    named: &BTreeMap<u32, &'a str>,
) -> BTreeMap<u32, &'a str> {
    // Without numbers, rows count from 1. If the lists need others, the table is for another talk.
    let is_row_number = |number: &u32| (1..=rows.len()).contains(&(*number as usize));
    let is_foreign = numbering.last_state.is_some()
        && rows.iter().all(|row| row.written.is_none())
        && !lists.keys().all(is_row_number);

    let listed = rows.iter().filter_map(|row| {
        let number = row.written.as_ref().map(|written| written.value);
        Some((row.state, lists.get(&number.unwrap_or(row.state))?.value))
    });
    let (overruled, needed): (BTreeMap<_, _>, BTreeMap<_, _>) =
        listed.partition(|(state, _)| named.contains_key(state));

    // Scenes may serve two tables: one that names them, and one that only has numbers. In the
    // first, an empty cell means no picture, whatever number its row has been given.
    if is_foreign || overruled.len() > needed.len() {
        return BTreeMap::new();
    }
    needed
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
        if names.is_empty() {
            diagnostics.extend(cells.first().map(unrelated_column_warning));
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

/// Returns the warning for a deck without scenes, whose column may be meant for something else.
fn unrelated_column_warning(first: &SceneCell<'_>) -> Diagnostic {
    let message = format!("unknown scene `{}`", truncate_for_message(first.name));
    let help = "the `scene` column names a picture in the deck's scenes.toml; if you use this \
                column for something else, rename it";
    Diagnostic::warning(first.span.clone(), message).help(help)
}
