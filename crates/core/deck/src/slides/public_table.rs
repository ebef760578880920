//! Turns the table of slides into a new one that has only what readers see, and the same pages.
//!
//! Nothing is copied from the file: each cell is written from what a visible slide shows. So other
//! columns, rows and sheets, and the comments of a workbook, cannot get into the result.

use crate::columns::SlideColumn;
use crate::slides::Outline;
use crate::slides::row_order::NumberedRow;
use crate::slides::slide_scenes::SceneNames;
use crate::slides::slide_table::{JoinedTable, PAUSE};
use markup::TextFormat;
use markup::markdown::public_text::remove_hidden_text;
use std::collections::BTreeMap;
use table::tsv;

/// The headers of the two sides of a flash card.
const CARD_SIDES: [&str; 2] = ["question details", "answer"];

/// The cells of a row that are not empty, by their header.
type Cells = BTreeMap<&'static str, String>;

/// A table of slides that can be published.
pub struct PublicTable {
    /// Its text, as TSV.
    pub text: String,
    /// The columns that `[columns]` has to name, because their headers are ambiguous in it.
    pub ambiguous_columns: Vec<SlideColumn>,
    /// Each text of the original that is in it, with the form that it has there.
    pub texts: BTreeMap<String, (TextFormat, String)>,
}

/// Writes the visible slides of a valid table, with their speaker notes if `has_notes`. Each row
/// names its own scene.
pub fn write_public_table(
    table: &JoinedTable,
    scenes: &SceneNames<'_>,
    has_notes: bool,
) -> PublicTable {
    let outline = Outline::new(table, scenes, &mut Vec::new());
    let mut texts = BTreeMap::new();
    let rows = outline.visible.iter().enumerate().map(|(position, row)| {
        let mut cells = copy_cells(&outline, row, has_notes, &mut texts);
        if let Some(rewinds) = outline.parse_rewind(position, &mut Vec::new()) {
            cells.insert(SlideColumn::Rewind.name(), u8::from(rewinds).to_string());
        }
        cells
    });
    let rows = number_rows(&outline, rows.collect());

    let is_cards = table.has_answers();
    let mut header = vec![SlideColumn::Page.name(), SlideColumn::Title.name()];
    match is_cards {
        true => header.extend(CARD_SIDES),
        false => header.push(SlideColumn::Subtitle.name()),
    }
    for name in SlideColumn::ALL.iter().map(|column| column.name()) {
        if !header.contains(&name) && rows.iter().any(|row| row.contains_key(name)) {
            header.push(name);
        }
    }

    let mut text = tsv::format_row(header.iter().copied());
    for row in &rows {
        let cell = |name| row.get(name).map_or("", String::as_str);
        text += &tsv::format_row(header.iter().map(cell));
    }
    let mut ambiguous_columns = vec![SlideColumn::Headline, SlideColumn::Question];
    ambiguous_columns.retain(|column| is_cards && header.contains(&column.name()));
    PublicTable {
        text,
        ambiguous_columns,
        texts,
    }
}

/// Returns the cells of a visible slide without its number, and adds its texts to `texts`.
fn copy_cells(
    outline: &Outline<'_>,
    row: &NumberedRow<'_>,
    has_notes: bool,
    texts: &mut BTreeMap<String, (TextFormat, String)>,
) -> Cells {
    let mut cells = Cells::new();
    for &column in SlideColumn::ALL {
        let is_public = match column {
            SlideColumn::Opacity
            | SlideColumn::PrevEnabled
            | SlideColumn::NextEnabled
            | SlideColumn::ResetEnabled
            | SlideColumn::OneByOne => true,
            SlideColumn::Notes => has_notes,
            _ => column.is_public_text() && !row.cells.is_text_hidden(column),
        };
        let Some(cell) = row.cells.non_empty(column).filter(|_| is_public) else {
            continue;
        };
        let mut text = cell.text.to_string();
        if let Some(format) = column.text_format() {
            text = remove_hidden_text(cell.text, format);
            texts.insert(cell.text.to_string(), (format, text.clone()));
        }
        cells.insert(column.name(), text);
    }

    if outline.table.has_answers()
        && let Some(caption) = cells.remove(SlideColumn::Subtitle.name())
    {
        let (front, back) = match outline.table.has_front(row.index) {
            true => caption.split_once(PAUSE).unwrap_or((&caption, "")),
            false => ("", &*caption),
        };
        cells.extend(CARD_SIDES.into_iter().zip([front, back].map(String::from)));
    }
    if let Some(scene) = outline.scene(row) {
        cells.insert(SlideColumn::Scene.name(), scene.to_string());
    }

    // A row without a text or a picture is only a slide if something in it says yes.
    let has_text = |column: &SlideColumn| {
        let cell = cells.get(column.name());
        cell.is_some_and(|text| !text.trim().is_empty())
    };
    let has_content = SlideColumn::text_columns().iter().any(has_text)
        || has_text(&SlideColumn::Scene)
        || cells.contains_key(CARD_SIDES[1]);
    if !has_content {
        let next = cells.entry(SlideColumn::NextEnabled.name());
        next.or_insert("1".to_string());
    }
    cells
}

/// Numbers the cells of the visible rows so that every page keeps its name.
///
/// A page that is named after its scene must not get a number. Its row is counted instead, and its
/// redirect is named after that count. So in such a table, empty hidden rows fill the gaps.
fn number_rows(outline: &Outline<'_>, visible: Vec<Cells>) -> Vec<Cells> {
    let page = SlideColumn::Page.name();
    let is_counted = outline.visible.iter().any(|row| row.page_name.is_some());
    let all = outline.visible.iter().chain(&outline.hidden);
    let counted = all.filter(|row| is_counted && !row.has_explicit_state());
    let first_counted = counted.map(|row| row.state).min().unwrap_or(1);

    let mut rows = Vec::new();
    let mut next = first_counted;
    for (row, mut cells) in outline.visible.iter().zip(visible) {
        if is_counted && !row.has_explicit_state() {
            rows.extend((next..row.state).map(|state| gap_row(outline, state)));
            next = row.state + 1;
        } else {
            cells.insert(page, row.state.to_string());
        }
        rows.push(cells);
    }

    // Counting starts after the highest number.
    let highest = first_counted - 1;
    if highest > 0 && outline.visible.iter().all(|row| row.state != highest) {
        let mut row = gap_row(outline, highest);
        row.insert(page, highest.to_string());
        rows.push(row);
    }
    rows
}

/// Returns a hidden row without texts. It keeps a scene that a visible slide shows, too, because
/// the pages of one scene are told apart by counting.
fn gap_row(outline: &Outline<'_>, state: u32) -> Cells {
    let mut cells = Cells::from([(SlideColumn::Hidden.name(), "1".to_string())]);
    if let Some(&scene) = outline.scene_names.get(&state)
        && (outline.visible.iter()).any(|row| outline.scene(row) == Some(scene))
    {
        cells.insert(SlideColumn::Scene.name(), scene.to_string());
    }
    cells
}
