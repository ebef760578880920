//! Moves, copies, hides, removes and adds slides: rows of the table, with their scenes and files.

use crate::edit::moved_slides::keep_links_and_cover;
use crate::edit::scenes::{
    append_scene_copy, find_scene_name, import_scene, keep_role_looks, parse_slide_number,
    release_scene,
};
use crate::edit::slide_table::change_slides;
use crate::edit::{Edit, EditOutcome};
use crate::error::EditError;
use crate::merge::rows::NEW_TITLE;
use crate::parsed::{ParsedDeck, SlideTable};
use crate::slice::{decode_text_file, scene_names_and_ranges};
use crate::slide_tracker::SlideMove;
use crate::starter::Lesson;
use crate::transaction::Transaction;
use deck::columns::SlideColumn;
use deck::slides::RawSlide;
use diagnostic::Source;
use generator::site::Inputs;
use generator::site::read::deck_files::SCENES_FILE;
use markup::image::has_image_extension;
use patch::toml_patch::read_value;
use patch::toml_value::KeyValue;
use pulldown_cmark::{Event, Parser, Tag};
use scene::schema::SceneKey;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use table::change::Change;

/// An entry in the list of all slides.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SlideSummary {
    /// Its row in the table, from 0.
    pub row: usize,
    /// The first line of its headline, title or text.
    pub name: String,
    /// Whether readers do not see it.
    pub hidden: bool,
    /// Whether it has a scene.
    pub has_scene: bool,
}

/// A lesson from which slides can be copied.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LessonSlides {
    /// Its name in requests.
    pub name: &'static str,
    /// The title of its deck.
    pub title: String,
    /// Its slides.
    pub slides: Vec<SlideSummary>,
}

/// A request to change the list of slides.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ChangeSlideRequest {
    /// The row of the slide.
    pub row: usize,
    /// Its name in the list, which shows that the row still holds the same slide.
    pub name: String,
    /// What to do with it.
    pub action: SlideAction,
}

/// Something that can be done with a slide.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "the names of the fields say it")]
pub enum SlideAction {
    /// Moves it to this index among all slides.
    Move(usize),
    /// Inserts a copy after it, with a scene of its own.
    Copy,
    /// Inserts a copy after it, which has the same scene.
    Split,
    /// Hides it, or shows it again.
    Hide(bool),
    /// Removes it, and its scene unless another slide needs that.
    Remove,
    /// Inserts an empty slide after it.
    Add,
    /// Inserts a copy of a lesson's slide after it.
    Take { lesson: String, row: usize },
}

/// A [`ChangeSlideRequest`] together with the lesson that it copies from, if any.
pub struct SlideEdit {
    request: ChangeSlideRequest,
    lesson: Option<(Inputs, ParsedDeck)>,
}

/// A request to add a slide that shows how a claim breaks.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AddCounterexampleRequest {
    /// The page after which the slide is inserted. If it has no slide, the new one comes last.
    pub page: String,
    /// The scene that came with the error, in TOML. It is named after the claim.
    pub scene: String,
}

/// The cells of a new row, by the name of their column.
type Cells = BTreeMap<&'static str, String>;

/// Lists the slides of a table in their order, including hidden ones.
pub fn list_slides(inputs: &Inputs, table: Option<&SlideTable>) -> Vec<SlideSummary> {
    let listed = list_numbers_with_scene(inputs);
    let is_listed =
        |row: &RawSlide| parse_slide_number(row).is_some_and(|number| listed.contains(&number));
    let rows = table.into_iter().flat_map(|table| &table.rows);
    let summaries = rows.map(|row| SlideSummary {
        row: row.row,
        name: row.name().to_string(),
        hidden: row.is_hidden,
        has_scene: row.non_empty_cell(SlideColumn::Scene).is_some() || is_listed(row),
    });
    summaries.collect()
}

/// Reads the key `slides` of all scenes. Parsing the scenes of every lesson would take seconds.
fn list_numbers_with_scene(inputs: &Inputs) -> Vec<i64> {
    let scenes =
        decode_text_file(inputs, SCENES_FILE).map(|source| read_value(&source, &["scene"]));
    let Some(KeyValue::Table { entries: scenes }) = scenes else {
        return Vec::new();
    };

    let mut numbers = Vec::new();
    for (_, scene) in scenes {
        let KeyValue::Table { entries } = scene else {
            continue;
        };
        for (key, value) in entries {
            if key == SceneKey::Slides.name()
                && let KeyValue::Numbers(listed) = value
            {
                numbers.extend(listed);
            }
        }
    }
    numbers
}

impl LessonSlides {
    /// Lists the slides of a lesson.
    pub fn new(lesson: &Lesson) -> LessonSlides {
        let inputs = lesson.to_inputs();
        LessonSlides {
            name: lesson.name,
            title: lesson.title(),
            slides: list_slides(&inputs, SlideTable::parse(&inputs.content).as_ref()),
        }
    }
}

impl SlideEdit {
    /// Parses the lesson that the request names, if it names one of `lessons`.
    pub fn new(request: ChangeSlideRequest, lessons: &[Lesson]) -> SlideEdit {
        let lesson = match &request.action {
            SlideAction::Take { lesson, .. } => lessons.iter().find(|known| known.name == lesson),
            _ => None,
        };
        let lesson = lesson.map(Lesson::to_inputs).map(|mut inputs| {
            let deck = ParsedDeck::parse(&mut inputs, None);
            (inputs, deck)
        });
        SlideEdit { request, lesson }
    }
}

impl Edit for SlideEdit {
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let stale = || EditError::from_message("the slides have just changed; try again");
        let ChangeSlideRequest { row, name, action } = &self.request;
        let row = *row;
        let table = deck.table.as_ref().ok_or_else(stale)?;
        let mut rows = table.rows.iter();
        let index = rows.position(|slide| slide.row == row && slide.name() == name);
        let index = index.ok_or_else(stale)?;

        let mut changes = match action {
            SlideAction::Move(to) => changes_to_move_slide(table, index, *to),
            SlideAction::Hide(true) => vec![cell_change(row, SlideColumn::Hidden, "1")],
            SlideAction::Hide(false) => {
                vec![
                    Change::UnhideRow { row },
                    cell_change(row, SlideColumn::Hidden, ""),
                ]
            }
            SlideAction::Remove => {
                release_scene(transaction, deck, &table.rows[index])?;
                vec![Change::RemoveRow { row }]
            }
            SlideAction::Add => {
                let title = (SlideColumn::Title.name(), NEW_TITLE.to_string());
                vec![row_insertion_change(row + 1, [title].into())]
            }
            SlideAction::Copy => {
                let cells = duplicate_slide_with_scene(transaction, deck, &table.rows[index])?;
                vec![row_insertion_change(row + 1, cells)]
            }
            SlideAction::Split => {
                let cells = cells_for_second_half(deck, &table.rows[index]);
                vec![row_insertion_change(row + 1, cells)]
            }
            SlideAction::Take { row: source, .. } => {
                let (inputs, lesson) = self.lesson.as_ref().ok_or_else(stale)?;
                let mut rows = lesson.table.iter().flat_map(|table| &table.rows);
                let source = rows.find(|slide| slide.row == *source).ok_or_else(stale)?;
                let cells = import_lesson_slide(transaction, inputs, lesson, source)?;
                vec![row_insertion_change(row + 1, cells)]
            }
        };
        // Tables often switch *Next* off on their last slide, which now has one after it.
        let is_insertion = matches!(changes[..], [Change::InsertRow { .. }]);
        let next = table.rows[index].non_empty_cell(SlideColumn::NextEnabled);
        if is_insertion && index + 1 == table.rows.len() && next.is_some() {
            changes.insert(0, cell_change(row, SlideColumn::NextEnabled, "1"));
        }
        for change in &changes {
            change_slides(transaction, &table.file, change)?;
        }
        if matches!(action, SlideAction::Take { .. } | SlideAction::Remove) {
            keep_role_looks(transaction, deck)?;
        }

        let (from, to) = match action {
            SlideAction::Move(to) => (Some(index), Some((*to).min(table.rows.len() - 1))),
            SlideAction::Remove => (Some(index), None),
            SlideAction::Hide(_) => (Some(index), Some(index)),
            _ => (None, Some(index + 1)),
        };
        let moved = SlideMove { from, to };
        keep_links_and_cover(transaction, deck, table, moved)?;
        Ok(EditOutcome {
            moved_slide: Some(moved),
            ..EditOutcome::new(transaction.inputs().content.display_name(&table.file))
        })
    }
}

impl Edit for AddCounterexampleRequest {
    fn page(&self) -> Option<&str> {
        Some(&self.page)
    }

    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let source = Source::new(SCENES_FILE, self.scene.as_str());
        let scenes = scene_names_and_ranges(&source.text);
        let Some((claim, _)) = scenes.first() else {
            return Err(EditError::from_message("the scene cannot be added"));
        };
        let scene = append_scene_copy(transaction, &source, claim, &[])?;

        let title = format!("How “{}” breaks", claim.replace('_', " "));
        insert_scene_slide(transaction, deck, &self.page, scene, title)?;
        Ok(EditOutcome::new("the next slide"))
    }
}

/// Inserts a slide that shows `scene` after the slide of `page`, or else at the end.
pub(super) fn insert_scene_slide(
    transaction: &mut Transaction<'_>,
    deck: &ParsedDeck,
    page: &str,
    scene: String,
    title: String,
) -> Result<(), EditError> {
    let table = deck.table.as_ref();
    let table = table.ok_or_else(|| EditError::from_message("the slide cannot be added"))?;
    let previous = deck.find_slide(page).and_then(|slide| deck.find_row(slide));
    let row = previous
        .or(table.rows.last())
        .map_or(0, |slide| slide.row + 1);

    let cells = [
        (SlideColumn::Scene.name(), scene),
        (SlideColumn::Title.name(), title),
    ];
    change_slides(
        transaction,
        &table.file,
        &row_insertion_change(row, cells.into()),
    )
}

fn cell_change(row: usize, column: SlideColumn, text: &str) -> Change {
    Change::SetCell {
        row,
        column: column.name().to_string(),
        text: text.to_string(),
    }
}

fn row_insertion_change(row: usize, cells: Cells) -> Change {
    let cells = cells
        .into_iter()
        .map(|(column, text)| (column.to_string(), text));
    Change::InsertRow {
        index: row,
        cells: cells.collect(),
    }
}

/// Returns the changes that move the slide at index `from` to index `to`.
fn changes_to_move_slide(table: &SlideTable, from: usize, to: usize) -> Vec<Change> {
    let mut changes = Vec::new();

    // If `state` sorts the slides, moving a row has no effect. So the rows are sorted first, and
    // the column becomes `page`, which keeps the numbers in the URLs but does not sort.
    let has_state = |row: &RawSlide| row.non_empty_cell(SlideColumn::State).is_some();
    let mut rows: Vec<usize> = table.rows.iter().map(|slide| slide.row).collect();
    if table.rows.iter().all(has_state) {
        for index in 0..rows.len() {
            let row = rows[index];
            if row != index {
                changes.push(Change::MoveRow { row, to: index });
                // Moving a row up pushes down those that it passes, so their positions change too.
                for other in &mut rows {
                    if (index..row).contains(other) {
                        *other += 1;
                    }
                }
                rows[index] = index;
            }
        }
        changes.push(Change::RenameColumn {
            column: SlideColumn::State.name().to_string(),
            name: SlideColumn::Page.name().to_string(),
        });
    }
    // The table may have rows that are no slides.
    let to = rows.get(to).copied().unwrap_or(to);
    changes.push(Change::MoveRow {
        row: rows[from],
        to,
    });
    changes
}

/// Copies the scene of a slide in the same deck. Returns the cells for the copy of the slide.
fn duplicate_slide_with_scene(
    transaction: &mut Transaction<'_>,
    deck: &ParsedDeck,
    row: &RawSlide,
) -> Result<Cells, EditError> {
    let mut cells = cells_for_duplicate_slide(row);
    if let Some(scene) = find_scene_name(deck, row) {
        let scenes = transaction.read_text(SCENES_FILE)?;
        let copy = append_scene_copy(transaction, &scenes, scene, &[])?;
        cells.insert(SlideColumn::Scene.name(), copy);
    }
    Ok(cells)
}

/// Returns the cells for a slide that goes on from the picture of `row`. A scene that readers can
/// play freely starts again, because the end of its text is likely to ask for a click.
fn cells_for_second_half(deck: &ParsedDeck, row: &RawSlide) -> Cells {
    let mut cells = cells_for_duplicate_slide(row);
    if let Some(scene) = find_scene_name(deck, row) {
        let mut scenes = deck.content.scenes.iter();
        let rewinds = scenes.any(|it| it.parsed.name == scene && it.lets_readers_choose());
        cells.insert(SlideColumn::Scene.name(), scene.to_string());
        cells.insert(SlideColumn::Rewind.name(), u8::from(rewinds).to_string());
    }
    cells
}

/// Copies the scene, the protocol and the images of a lesson's slide. Returns the cells for the
/// copy of the slide.
fn import_lesson_slide(
    transaction: &mut Transaction<'_>,
    inputs: &Inputs,
    lesson: &ParsedDeck,
    row: &RawSlide,
) -> Result<Cells, EditError> {
    let mut cells = cells_for_duplicate_slide(row);
    // The last slide of a lesson may have no way on, but here other slides follow it.
    cells.remove(SlideColumn::PrevEnabled.name());
    cells.remove(SlideColumn::NextEnabled.name());
    for text in cells.values_mut() {
        *text = remove_links_to_slides(text);
    }
    for (name, bytes) in &inputs.content.files {
        if has_image_extension(name) && cells.values().any(|text| text.contains(name)) {
            transaction.add_file_if_missing(name, bytes.clone());
        }
    }

    if let Some(scene) = find_scene_name(lesson, row) {
        let copy = import_scene(transaction, inputs, scene)?;
        cells.insert(SlideColumn::Scene.name(), copy);
    }
    Ok(cells)
}

/// Keeps only the words of links to other slides, whose numbers mean nothing in another deck.
fn remove_links_to_slides(text: &str) -> String {
    let mut output = text.to_string();
    let links = Parser::new(text).into_offset_iter().filter(|(event, _)| {
        matches!(event, Event::Start(Tag::Link { dest_url, .. }) if !dest_url.contains([':', '@']))
    });
    // Replacing from the end keeps the other ranges valid.
    for (_, range) in links.collect::<Vec<_>>().into_iter().rev() {
        if let Some((words, _)) = text[range.start + 1..range.end].rsplit_once("](") {
            output.replace_range(range, words);
        }
    }
    output
}

fn cells_for_duplicate_slide(row: &RawSlide) -> Cells {
    let mut cells = row.cells.clone();
    // Two slides cannot have the same number.
    cells.remove(SlideColumn::State.name());
    cells.remove(SlideColumn::Page.name());
    // Only a cover can do without any text.
    if row.name().is_empty() {
        cells.insert(SlideColumn::Title.name(), NEW_TITLE.to_string());
    }
    // The new row is not hidden in the spreadsheet, even if this one is.
    if row.is_hidden {
        cells.insert(SlideColumn::Hidden.name(), "1".to_string());
    }
    cells
}
