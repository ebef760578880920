//! Moves, copies, hides, removes and adds slides: rows of the table, with what belongs to them.

use crate::deck::columns;
use crate::deck::image;
use crate::deck::slides::{self, WrittenSlide};
use crate::diagnostic::{Diagnostics, Source};
use crate::site::Inputs;
use crate::site::content;
use crate::table::change::{Change, changed};
use crate::table::strings::{
    CopiedTable, Edit, KeyValue, KeyedString, strings, with_copy, with_key,
};
use crate::workspace::edit::story;
use crate::workspace::edit::text::{Changed, Refusal, apply, checked, source};
use crate::workspace::slice::{SCENES, text};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A slide in the list of all slides.
#[derive(Debug, Serialize)]
pub struct ListedSlide {
    /// Its row in the table, from 0.
    pub row: usize,
    /// Its headline, or its title.
    pub name: String,
    /// Whether readers do not see it.
    pub hidden: bool,
}

/// What an author wants to do with a slide.
#[derive(Debug, Deserialize)]
pub struct SlideChange {
    /// Its row.
    pub row: usize,
    /// Its name, by which we know that the row has not changed.
    pub name: String,
    /// What to do.
    pub act: SlideAct,
}

/// What can be done with a slide.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "the names of the fields say it")]
pub enum SlideAct {
    /// It gets this position among all slides, from 0.
    Move(usize),
    /// There is a copy behind it, with a scene of its own.
    Copy,
    /// Readers do not see it for now, or see it again.
    Hide(bool),
    /// It goes. Its scene stays.
    Remove,
    /// There is an empty slide behind it.
    Add,
    /// There is a slide of a lesson behind it: that in this row.
    Take { lesson: String, row: usize },
}

/// The slides of a deck in their order, with those that are hidden.
pub fn listed(deck: &Inputs) -> Vec<ListedSlide> {
    let Some(table) = Table::of(deck) else {
        return Vec::new();
    };
    let slide = |slide: &WrittenSlide| ListedSlide {
        row: slide.row,
        name: name(slide),
        hidden: slide.is_hidden,
    };
    table.slides.iter().map(slide).collect()
}

fn name(slide: &WrittenSlide) -> String {
    let text = |column| {
        slide
            .cells
            .get(column)
            .map_or("", |text: &String| text.trim())
    };
    let named = ["headline", "title", "subtitle"].map(text);
    let first = named.into_iter().find(|text| !text.is_empty());
    first
        .unwrap_or_default()
        .lines()
        .next()
        .unwrap_or_default()
        .to_string()
}

/// The table of slides, as it is and as it becomes.
struct Table {
    file: String,
    bytes: Vec<u8>,
    slides: Vec<WrittenSlide>,
}

impl Table {
    fn of(deck: &Inputs) -> Option<Table> {
        let file = content::table_file(&deck.content, "slides")?;
        let source = content::table(&deck.content, "slides", "en", &mut Diagnostics::new())?;
        Some(Table {
            bytes: deck.content.files[&file].clone(),
            slides: slides::written(&source),
            file,
        })
    }

    fn change(&mut self, change: &Change) -> Result<(), Refusal> {
        let changed = changed(&self.file, &self.bytes, columns::COLUMNS, change);
        self.bytes = changed.map_err(Refusal::Cannot)?;
        Ok(())
    }

    /// Lets the rows decide about the order, if the numbers of the slides did so far. The numbers
    /// stay, because they are in the addresses of pages.
    fn order_by_rows(&mut self) -> Result<(), Refusal> {
        let is_numbered = |slide: &WrittenSlide| {
            let state = slide.cells.get("state");
            state.is_some_and(|state| !state.trim().is_empty())
        };
        if !self.slides.iter().all(is_numbered) {
            return Ok(());
        }

        let mut rows: Vec<usize> = self.slides.iter().map(|slide| slide.row).collect();
        for to in 0..rows.len() {
            let row = rows[to];
            if row != to {
                self.change(&Change::Move { row, to })?;
                // The rows in between have moved on.
                let between = rows.iter_mut().filter(|it| (to..row).contains(it));
                between.for_each(|it| *it += 1);
                rows[to] = to;
            }
        }
        self.change(&Change::Rename {
            column: "state".to_string(),
            name: "page".to_string(),
        })
    }
}

/// Changes the slides of a deck. `lesson` finds the lessons by name.
///
/// # Errors
///
/// If that cannot be done.
pub fn rearrange(
    deck: &Inputs,
    wanted: &SlideChange,
    lesson: &dyn Fn(&str) -> Option<Inputs>,
) -> Result<Changed, Refusal> {
    let gone = || Refusal::Cannot("the slides have changed; reload the page".to_string());
    let mut table = Table::of(deck).ok_or_else(gone)?;

    let is_it = |slide: &WrittenSlide| slide.row == wanted.row && name(slide) == wanted.name;
    let at = table.slides.iter().position(is_it).ok_or_else(gone)?;
    let row = wanted.row;

    let mut files = BTreeMap::new();
    match &wanted.act {
        SlideAct::Move(to) => {
            table.order_by_rows()?;
            let is_sorted = table
                .slides
                .iter()
                .enumerate()
                .all(|(nth, it)| it.row == nth);
            let row = if is_sorted { row } else { at };
            table.change(&Change::Move { row, to: *to })?;
        }

        SlideAct::Hide(is_hidden) => {
            if !is_hidden {
                table.change(&Change::Unhide { row })?;
            }
            table.change(&Change::Cell {
                row,
                column: "hidden".to_string(),
                text: if *is_hidden { "1" } else { "" }.to_string(),
            })?;
        }

        SlideAct::Remove => table.change(&Change::Remove { row })?,
        SlideAct::Add => table.change(&Change::Insert {
            at: row + 1,
            cells: vec![("title".to_string(), "New slide".to_string())],
        })?,

        SlideAct::Copy => {
            let cells = copied(deck, deck, &table.slides[at], &mut files)?;
            table.change(&Change::Insert { at: row + 1, cells })?;
        }

        SlideAct::Take {
            lesson: name,
            row: nth,
        } => {
            let from = lesson(name).ok_or_else(gone)?;
            let slides = Table::of(&from).ok_or_else(gone)?.slides;
            let slide = slides
                .iter()
                .find(|slide| slide.row == *nth)
                .ok_or_else(gone)?;

            let cells = copied(deck, &from, slide, &mut files)?;
            table.change(&Change::Insert { at: row + 1, cells })?;
        }
    }
    let place = table.file.clone();
    files.insert(table.file, table.bytes);
    checked(deck, "", files, place)
}

/// A scene that shows how a claim breaks, as the mistake about it has it.
#[derive(Debug, Deserialize)]
pub struct Kept {
    /// The page behind which there is to be a slide with it.
    pub page: String,
    /// The lines of the scene.
    pub scene: String,
}

/// Adds a slide with a scene.
///
/// # Errors
///
/// If the deck could no longer be built.
pub fn keep(deck: &Inputs, kept: &Kept) -> Result<Changed, Refusal> {
    let cannot = || Refusal::Cannot("the scene cannot be added".to_string());
    let (header, lines) = kept.scene.split_once('\n').ok_or_else(cannot)?;
    let claim = header.trim_matches(['[', ']']).trim_start_matches("scene.");
    let scenes = text(deck, SCENES).map_or(String::new(), |it| it.text.clone());
    let name = unused_scene(&scenes, claim);
    let end = scenes.len();
    let scenes = edit_scenes(deck, (end..end, format!("\n[scene.{name}]\n{lines}")))?;

    let title = format!("How “{}” breaks", claim.replace('_', " "));
    let table = insert_slide(deck, &kept.page, name, title)?;
    let files = [table, (SCENES.to_string(), scenes)];
    checked(deck, "", files.into(), "the next slide".to_string())
}

/// Inserts a slide with a scene after the slide of `page`. Returns the table's name and contents.
pub(super) fn insert_slide(
    deck: &Inputs,
    page: &str,
    scene: String,
    title: String,
) -> Result<(String, Vec<u8>), Refusal> {
    let cannot = || Refusal::Cannot("the slide cannot be added".to_string());
    let mut table = Table::of(deck).ok_or_else(cannot)?;
    let shown = story::content(deck).deck.ok_or_else(cannot)?.slides;
    let shown = shown.iter().find(|slide| slide.page == page);
    let is_it = |slide: &&WrittenSlide| shown.is_some_and(|it| it.place.range == slide.place.range);
    let before = table.slides.iter().find(is_it).or(table.slides.last());
    let at = before.map_or(0, |slide| slide.row + 1);

    let cells = vec![("scene".to_string(), scene), ("title".to_string(), title)];
    table.change(&Change::Insert { at, cells })?;
    Ok((table.file, table.bytes))
}

/// Files of a deck that are still to be written.
type Files = BTreeMap<String, Vec<u8>>;

/// The cells of a slide for its copy in `deck`. Adds what the copy needs to `files`: its scene, the
/// protocol, images.
fn copied(
    deck: &Inputs,
    from: &Inputs,
    slide: &WrittenSlide,
    files: &mut Files,
) -> Result<Vec<(String, String)>, Refusal> {
    let mut cells = slide.cells.clone();
    // Another number would be another address.
    cells.retain(|column, _| !["state", "page"].contains(column));
    // The new row is not hidden in the spreadsheet, even if this one is.
    if slide.is_hidden {
        cells.insert("hidden", "1".to_string());
    }
    if let Some(scene) = scene_of(from, slide) {
        let name = copy_scene(deck, from, &scene, files)?;
        cells.insert("scene", name);
    }

    let names = from.content.files.keys();
    for image in names.filter(|name| image::ENDINGS.iter().any(|ending| name.ends_with(ending))) {
        let is_used = cells.values().any(|text| text.contains(image.as_str()));
        if is_used && !deck.content.files.contains_key(image) {
            files.insert(image.clone(), from.content.files[image].clone());
        }
    }
    Ok(cells
        .into_iter()
        .map(|(column, text)| (column.to_string(), text))
        .collect())
}

/// The name of the scene that a slide shows.
fn scene_of(deck: &Inputs, slide: &WrittenSlide) -> Option<String> {
    let own = slide
        .cells
        .get("scene")
        .filter(|scene| !scene.trim().is_empty());
    if let Some(scene) = own {
        return Some(scene.trim().to_string());
    }
    let shown = story::content(deck)
        .deck?
        .slides
        .into_iter()
        .find(|it| it.place.range == slide.place.range)?;
    shown.scene
}

/// Copies a scene with its protocol. Returns the name of the copy.
fn copy_scene(
    deck: &Inputs,
    from: &Inputs,
    name: &str,
    files: &mut Files,
) -> Result<String, Refusal> {
    let origin = source(from, SCENES)?;
    let (new, mut written) = append_scene(deck, &origin, name, &[])?;

    let protocol = strings(&origin)
        .into_iter()
        .find(|it| it.keys == ["scene", name, "protocol"]);
    if let Some(KeyedString { text, .. }) = protocol {
        let called = copy_protocol(deck, from, &text.value, files);
        if called != text.value {
            let scenes = Source::read("scenes.toml", &written, &mut Diagnostics::new());
            let edit = with_key(
                &scenes,
                &["scene", &new, "protocol"],
                &KeyValue::Text(called),
            );
            written = apply(SCENES, &written, &[edit.ok_or_else(|| cannot_copy(name))?])?;
        }
    }
    files.insert("scenes.toml".to_string(), written);
    Ok(new)
}

/// Appends a copy of a scene in `origin` to the scenes of a deck, `without` some of its keys.
/// Returns the name of the copy, and the new `scenes.toml`.
pub(super) fn append_scene(
    deck: &Inputs,
    origin: &Source,
    name: &str,
    without: &[&str],
) -> Result<(String, Vec<u8>), Refusal> {
    let scenes = text(deck, SCENES).unwrap_or_else(|| Source::new(SCENES, ""));
    let new = unused_scene(&scenes.text, name);
    let copied = CopiedTable {
        source: origin,
        kind: "scene",
        name,
        new: &new,
        without: &[without, &["slides"]].concat(),
    };
    let copy = with_copy(&scenes, &copied).ok_or_else(|| cannot_copy(name))?;
    Ok((new, edit_scenes(deck, copy)?))
}

fn cannot_copy(scene: &str) -> Refusal {
    Refusal::Cannot(format!("the scene `{scene}` cannot be copied"))
}

/// `scenes.toml` after an edit. The deck may not have that file yet.
fn edit_scenes(deck: &Inputs, edit: Edit) -> Result<Vec<u8>, Refusal> {
    let bytes = deck.content.files.get(SCENES);
    apply(SCENES, bytes.map_or(&[], Vec::as_slice), &[edit])
}

fn unused_scene(scenes: &str, name: &str) -> String {
    unused(name, |name| scenes.contains(&format!("[scene.{name}")))
}

/// Copies a protocol, unless the deck has the same one. Returns the name that it has there.
fn copy_protocol(deck: &Inputs, from: &Inputs, name: &str, files: &mut Files) -> String {
    let path = |name: &str| format!("protocols/{name}.protocol");
    let Some(text) = from.content.files.get(&path(name)) else {
        return name.to_string();
    };
    let own = &deck.content.files;
    let is_other = |name: &str| own.get(&path(name)).is_some_and(|it| it != text);
    let called = unused(name, is_other);
    files.insert(path(&called), text.clone());
    called
}

/// A name that is not taken yet: this one, or else with a number behind it.
fn unused(name: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let numbered = (2..).map(|number| format!("{name}-{number}"));
    let mut names = [name.to_string()].into_iter().chain(numbered);
    names
        .find(|name| !is_taken(name))
        .expect("there are enough numbers")
}
