//! Determines which scene each slide shows: its row names the scene, or the scene lists its slides.

use crate::deck::columns::SlideColumn;
use crate::deck::slides::cells::non_empty_cell;
use crate::deck::slides::row_order::NumberedRow;
use crate::diagnostic::{Diagnostic, Diagnostics, suggest, truncate_for_message};
use crate::table::toml_reader::Spanned;
use crate::table::tsv::{Cell, Table};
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

/// Returns the name of the scene for each state that has one. A row's own `scene` cell comes first.
pub(crate) fn assign_scenes_to_slides<'a>(
    scenes: &SceneNames<'a>,
    table: &'a Table,
    rows: &[NumberedRow<'a>],
    diagnostics: &mut Diagnostics,
) -> BTreeMap<u32, &'a str> {
    let mut assigned = read_scene_column(scenes, table, rows, diagnostics);
    let lists = index_slide_lists(scenes, diagnostics);

    // Without numbers, rows count from 1. If the lists need others, the table is for another talk.
    let is_foreign = scenes.last_state.is_some()
        && rows.iter().all(|row| row.written.is_none())
        && (lists.keys()).any(|it| !(1..=rows.len()).contains(&(*it as usize)));
    let listed = rows.iter().filter(|_| !is_foreign).filter_map(|row| {
        let number = row.written.as_ref().map_or(row.state, |it| it.value);
        Some((row.state, lists.get(&number)?.value))
    });
    let (named, unnamed): (Vec<_>, Vec<_>) = listed.partition(|it| assigned.contains_key(&it.0));

    // Scenes may serve two tables: one that names them, and one that only has numbers. In the
    // first, an empty cell means no picture, whatever number its row has been given.
    if named.len() <= unnamed.len() {
        assigned.extend(unnamed);
        if !lists.is_empty() && table.header_span(SlideColumn::State.name()).is_some() {
            diagnostics.extend(renumbering_warning(scenes, rows));
        }
    }
    assigned
}

/// Returns the scenes that rows name, by state. Reports unknown ones.
fn read_scene_column<'a>(
    scenes: &SceneNames<'a>,
    table: &'a Table,
    rows: &[NumberedRow<'a>],
    diagnostics: &mut Diagnostics,
) -> BTreeMap<u32, &'a str> {
    let cells = rows.iter().filter_map(|it| {
        let cell = non_empty_cell(table, it.row, SlideColumn::Scene)?;
        Some((it.state, cell))
    });
    let mut cells: Vec<(u32, Cell<'a>)> = cells.collect();

    // While scenes are missing, an unknown name need not be wrong.
    if scenes.is_complete {
        let names: BTreeSet<&str> = scenes.slides.iter().map(|(name, _)| *name).collect();
        cells = ignore_unrelated_scene_column(cells, &names, diagnostics);
        for (_, cell) in cells.iter().filter(|it| !names.contains(it.1.text.trim())) {
            let name = cell.text.trim();
            let message = format!("unknown scene `{}`", truncate_for_message(name));
            let remedy = suggest::unknown_name_help(name, names.iter().copied());
            diagnostics.push(Diagnostic::error(cell.span.clone(), message).help(remedy));
        }
    }
    let names = cells.into_iter().map(|it| (it.0, it.1.text.trim()));
    names.collect()
}

/// Returns the scene that lists each number in its `slides`. Reports a number that two list.
fn index_slide_lists<'a>(
    scenes: &SceneNames<'a>,
    diagnostics: &mut Diagnostics,
) -> BTreeMap<u32, Spanned<&'a str>> {
    let mut lists = BTreeMap::new();
    for (name, slides) in &scenes.slides {
        for slide in *slides {
            let (value, span) = (*name, slide.span.clone());
            let first = lists.entry(slide.value).or_insert(Spanned { value, span });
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
    let help = "the `scene` column names a picture in the deck's scenes.toml; if you use this \
                column for something else, rename it";
    diagnostics.push(Diagnostic::warning(first.span.clone(), message).help(help));
    Vec::new()
}

/// Returns a warning if the highest state suggests that the rows have been renumbered. Scenes that
/// list their slides stay with the numbers, and would appear under the wrong texts.
fn renumbering_warning(scenes: &SceneNames<'_>, rows: &[NumberedRow<'_>]) -> Option<Diagnostic> {
    let numbers = rows.iter().filter_map(|it| it.written.as_ref());
    let Spanned { value: state, span } = numbers.max_by_key(|it| it.value)?;
    let last = scenes.last_state.as_ref().filter(|it| it.value < *state)?;

    let message = format!(
        "pictures may be on the wrong slides: the states go up to {state}, but scenes expect {}",
        last.value
    );
    let help = format!(
        "to keep each picture with its text, name its scene in a `scene` column; or update \
         `slides` in scenes.toml, and set `last-state = {state}`"
    );
    let warning = Diagnostic::warning(span.clone(), message).help(help);
    Some(warning.with_related_span(last.span.clone(), "expected here"))
}
