//! Turns the rows of the table into slides.
//!
//! A row cannot be rendered by itself. Its text may link to a later slide, and the file name of
//! that slide depends on the other rows. So [`parse_slides`] makes two passes. The first builds an
//! `Outline`, which gives each row a number, a position, a scene and a page. The second renders the
//! Markdown in each visible row, and resolves its links against that outline.
//!
//! For example, `content/slides.tsv` has this row (shortened here):
//!
//! ```text
//! page  headline                          subtitle                      scene
//! 15    Prepare: the proposer asks first  ... That is **phase 1**. ...  prepare
//! ```
//!
//! The first pass gives it the number 15, the scene `prepare` and the page `15.html`, to which
//! other rows can link as `15.html` or `prepare.html`. If the cell `page` were empty, the row would
//! get an unused number, and its page would be `prepare.html`. The second pass renders `subtitle`
//! into [`Slide::caption`], with `<strong>phase 1</strong>` in its HTML.
//!
//! The number that identifies a row is called its *state*, after the column `state`, which a table
//! can have instead of `page`. These rules hold for every table:
//!
//! - No two slides have the same state, even if the author has copied a row with its number.
//! - The first visible slide is `index.html`. Apart from that, hiding a slide renames no page.
//! - An invalid number or flag is reported, and the rest of its row is still checked.
//!
//! [`slide_table`] parses the table, `row_order` numbers its rows, [`slide_scenes`] finds their
//! scenes, and [`markup::caption`] renders a cell.

mod cards;
pub(crate) mod cells;
mod hiding_columns;
mod page_names;
pub mod public_table;
mod raw;
mod renumbering;
mod row_order;
pub mod slide_scenes;
pub mod slide_table;
mod unreadable_cells;

pub use raw::{RawSlide, list_raw_slides};

use crate::columns::SlideColumn;
use crate::slides::cells::{RowCells, quote_cell_text};
use crate::slides::page_names::PageNames;
use crate::slides::row_order::{NumberedRow, number_and_sort_rows};
use crate::slides::slide_scenes::{SceneNames, assign_scenes_to_slides};
use crate::slides::slide_table::JoinedTable;
use diagnostic::{Diagnostic, Diagnostics, Span, has_errors, is_diagnostic_limit_reached};
use markup::TextFormat;
use markup::caption::{self, Caption, CaptionContext, LinkTarget, Reveal};
use markup::image::pdf_page;
use std::collections::{BTreeMap, BTreeSet};
use table::translation::Translation;
use table::tsv::{Cell, Table};

/// The Latin, full-width and Arabic question marks.
const QUESTION_MARKS: [char; 3] = ['?', '？', '؟'];
/// The maximum number of words in a heading or caption that counts as a question.
const QUESTION_WORDS_MAX: usize = 25;
/// The highest opacity, which is also the default.
const OPAQUE: f64 = 1.0;

/// The slides of a table.
#[derive(Debug, Default)]
pub struct Slides {
    /// The slides that are not hidden, in order.
    pub visible: Vec<Slide>,
    /// The scene of each row that has one, even if it is hidden, by the row's index in the table.
    pub scenes_by_row: BTreeMap<usize, String>,
}

/// One slide: a row of the table.
#[derive(Debug)]
pub struct Slide {
    /// The number that identifies its row, from the column `state` or `page` if there is one.
    pub state: u32,
    /// Its position in the deck, as readers see it: from 0 if the cover has the state 0, otherwise
    /// from 1.
    pub number: u32,
    /// The file name of its page.
    pub page: String,
    /// The name that earlier versions gave its page, after its state. Old links may still use it.
    pub former_page: Option<String>,
    /// The name of the scene that it shows, if there is one.
    pub scene: Option<String>,
    /// Whether that scene starts again if the slide before has it, too. `None` leaves that to the
    /// scene.
    pub rewinds: Option<bool>,
    /// Its title; may be empty. The name of a section if the slide has a headline.
    pub title: Caption,
    /// The headline; may be empty.
    pub headline: Caption,
    /// The question that replaces the headline until the story has ended; may be empty.
    pub question: Caption,
    /// The text below the picture; may be empty.
    pub caption: Caption,
    /// Whether the points of lists in the caption appear one by one.
    pub is_one_by_one: bool,
    /// Whether it is a flash card. Its answer is what follows the first pause of the caption.
    pub is_card: bool,
    /// Further details for the reader; may be empty.
    pub more: Caption,
    /// The opacity of the caption panel, from 0 to 1.
    pub opacity: f64,
    /// The navigation that it allows.
    pub navigation: Navigation,
    /// The speaker notes, with their text as it is written. They are never part of a slide's page.
    pub notes: Caption,
    /// The span of its state or title, for messages about the whole slide.
    pub span: Span,
}

impl Slide {
    /// Returns the rendered text of a column, or `None` if it is not a text column.
    pub fn text(&self, column: SlideColumn) -> Option<&Caption> {
        // No wildcard: a new column must not compile before it is listed here.
        match column {
            SlideColumn::Title => Some(&self.title),
            SlideColumn::Headline => Some(&self.headline),
            SlideColumn::Question => Some(&self.question),
            SlideColumn::Subtitle => Some(&self.caption),
            SlideColumn::More => Some(&self.more),
            SlideColumn::Notes => Some(&self.notes),
            SlideColumn::State
            | SlideColumn::Opacity
            | SlideColumn::PrevEnabled
            | SlideColumn::NextEnabled
            | SlideColumn::ResetEnabled
            | SlideColumn::Scene
            | SlideColumn::Rewind
            | SlideColumn::Hidden
            | SlideColumn::OneByOne
            | SlideColumn::Page => None,
        }
    }

    /// Returns the rendered texts of the columns that pass a test, in the order of the schema.
    pub fn texts_where(
        &self,
        test: fn(SlideColumn) -> bool,
    ) -> impl Iterator<Item = (SlideColumn, &Caption)> {
        let columns = SlideColumn::ALL.iter().filter(move |column| test(**column));
        columns.filter_map(|column| Some((*column, self.text(*column)?)))
    }

    /// Returns the headline of the slide, or else its title. May be empty.
    pub fn heading(&self) -> &Caption {
        if self.headline.text.is_empty() {
            &self.title
        } else {
            &self.headline
        }
    }

    /// Returns the name of its section: the title, if a headline has taken its place. May be empty.
    pub fn section(&self) -> &Caption {
        if self.headline.text.is_empty() {
            &self.headline
        } else {
            &self.title
        }
    }

    /// Returns the heading as plain text.
    pub fn heading_text(&self) -> &str {
        &self.heading().text
    }

    /// Whether the slide asks the reader a question, for which its scene can offer answers. A
    /// question in the middle of a long caption is taken to be rhetorical.
    pub fn asks_question(&self) -> bool {
        let asks = |text: &str| {
            text.contains(QUESTION_MARKS) && text.split_whitespace().count() <= QUESTION_WORDS_MAX
        };
        !self.question.text.is_empty() || asks(self.heading_text()) || asks(&self.caption.text)
    }
}

/// The navigation that a slide allows its reader, whether by button, key or swipe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Navigation {
    /// Whether the reader may go back.
    pub back: bool,
    /// Whether the reader may go on.
    pub next: bool,
    /// Whether the reader may reset the picture.
    pub reset: bool,
}

impl Navigation {
    /// Parses the navigation of a slide. Everything is allowed unless the row says otherwise.
    fn parse(cells: RowCells<'_>, diagnostics: &mut Diagnostics) -> Navigation {
        let mut allows = |column| cells.flag(column, diagnostics).unwrap_or(true);
        Navigation {
            back: allows(SlideColumn::PrevEnabled),
            next: allows(SlideColumn::NextEnabled),
            reset: allows(SlideColumn::ResetEnabled),
        }
    }
}

/// Builds the slides of a table, and reports its errors. The slides can show any of `scenes`.
pub fn parse_slides(
    table: &JoinedTable,
    scenes: &SceneNames<'_>,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Slides {
    table.report(diagnostics);
    warn_about_hidden_columns(&table.table, diagnostics);
    let outline = Outline::new(table, scenes, diagnostics);

    let targets = LinkTargets::new(&outline, scenes);
    let captions = CaptionContext {
        resolve_page: &|name| targets.resolve(name),
        preserves_line_breaks: true,
        ..*captions
    };
    let visible = outline.render_slides(&captions, diagnostics);

    if let Some(translation) = captions.translation {
        outline.mark_hidden_texts_as_used(translation);
    }
    Slides {
        visible,
        scenes_by_row: outline.scenes_by_row(),
    }
}

/// What is known about the slides before any text is rendered: their order, scenes and pages.
///
/// Each row is either visible or hidden, and no two rows have the same state.
struct Outline<'t> {
    table: &'t JoinedTable,
    /// The rows of the visible slides, in their order. A `position` is an index into this list.
    visible: Vec<NumberedRow<'t>>,
    /// The rows of the hidden slides.
    hidden: Vec<NumberedRow<'t>>,
    /// The name of the scene that each slide shows, by state.
    scene_names: BTreeMap<u32, &'t str>,
}

impl<'t> Outline<'t> {
    /// Numbers and sorts the rows, finds their scenes, and names their pages.
    fn new(
        table: &'t JoinedTable,
        scenes: &SceneNames<'t>,
        diagnostics: &mut Diagnostics,
    ) -> Outline<'t> {
        let last_state = scenes
            .numbering
            .last_state
            .as_ref()
            .map(|state| state.value);
        let rows = number_and_sort_rows(&table.table, last_state, diagnostics);
        let states: BTreeSet<u32> = rows.iter().map(|row| row.state).collect();
        assert_eq!(states.len(), rows.len(), "two rows have the same state");

        let scene_names = assign_scenes_to_slides(scenes, &table.table, &rows, diagnostics);
        let mut outline = Outline {
            table,
            visible: rows,
            hidden: Vec::new(),
            scene_names,
        };

        // Hidden rows get names too, so that hiding a slide does not pass its name on to another.
        outline.name_pages_after_scenes();
        outline.separate_hidden_rows(diagnostics);
        outline
    }

    /// Names the page of each row that has a scene, unless the author has given it a number.
    fn name_pages_after_scenes(&mut self) {
        let mut names = PageNames::new();
        for row in &mut self.visible {
            if !row.has_explicit_state()
                && let Some(scene) = self.scene_names.get(&row.state)
            {
                row.page_name = names.assign_unique_name(scene);
            }
        }
    }

    /// Sets aside the rows that are hidden, whether by the column `hidden` or by a spreadsheet.
    fn separate_hidden_rows(&mut self, diagnostics: &mut Diagnostics) {
        let mut hidden_by_spreadsheet = Vec::new();
        for row in std::mem::take(&mut self.visible) {
            if row.cells.flag(SlideColumn::Hidden, diagnostics) == Some(true) {
                self.hidden.push(row);
            } else if row.cells.is_hidden_in_spreadsheet() {
                hidden_by_spreadsheet.push(row.cells.span());
                self.hidden.push(row);
            } else {
                self.visible.push(row);
            }
        }
        warn_about_hidden_rows(&hidden_by_spreadsheet, diagnostics);

        if self.visible.is_empty() && !self.hidden.is_empty() {
            let start = self.table.table.source.span(0..0);
            let help = "clear a cell in the `hidden` column, or unhide a row in the spreadsheet";
            diagnostics.push(Diagnostic::error(start, "every slide is hidden").help(help));
        }
    }

    /// Renders the visible slides, in order.
    fn render_slides(
        &self,
        captions: &CaptionContext<'_>,
        diagnostics: &mut Diagnostics,
    ) -> Vec<Slide> {
        let mut slides = Vec::with_capacity(self.visible.len());
        let mut has_failed = has_errors(diagnostics);
        for position in 0..self.visible.len() {
            // Stop early only after errors: a deck with nothing but warnings is published, so it
            // needs all of its slides.
            if has_failed && is_diagnostic_limit_reached(diagnostics) {
                break;
            }
            let n_before = diagnostics.len();
            slides.push(self.render_slide(position, captions, diagnostics));
            has_failed |= has_errors(&diagnostics[n_before..]);
        }
        slides
    }

    /// Renders the texts of one visible slide, and parses its other cells.
    fn render_slide(
        &self,
        position: usize,
        captions: &CaptionContext<'_>,
        diagnostics: &mut Diagnostics,
    ) -> Slide {
        let row = &self.visible[position];
        let cells = row.cells;
        let reveal = self.parse_reveal(row, diagnostics);
        let captions = CaptionContext {
            reveal,
            ..*captions
        };
        let mut render = |column| match cells.get(column) {
            Some(cell) if !cells.is_text_hidden(column) => {
                render_cell(&cell, column, &captions, diagnostics)
            }
            _ => Caption::default(),
        };

        // The first slide is always `index.html`, so its state never named its page.
        let is_renamed = position > 0 && row.page_name.is_some();
        Slide {
            state: row.state,
            number: self.displayed_number(position),
            page: self.page_file_name(position),
            former_page: is_renamed.then(|| format!("{}.html", row.state)),
            scene: self.scene(row).map(String::from),
            title: render(SlideColumn::Title),
            headline: render(SlideColumn::Headline),
            question: render(SlideColumn::Question),
            caption: render(SlideColumn::Subtitle),
            more: render(SlideColumn::More),
            notes: render(SlideColumn::Notes),
            rewinds: self.parse_rewind(position, diagnostics),
            is_one_by_one: reveal.is_one_by_one,
            is_card: reveal.is_card,
            opacity: cells
                .non_empty(SlideColumn::Opacity)
                .map_or(OPAQUE, |cell| parse_opacity(&cell, diagnostics)),
            navigation: Navigation::parse(cells, diagnostics),
            span: cells.span(),
        }
    }

    /// Parses the column `rewind` of a visible slide. A scene whose `slides` list this slide after
    /// the one before is meant to play on both.
    fn parse_rewind(&self, position: usize, diagnostics: &mut Diagnostics) -> Option<bool> {
        let row = &self.visible[position];
        let is_listed =
            self.scene(row).is_some() && row.cells.non_empty(SlideColumn::Scene).is_none();
        let is_repeated =
            position > 0 && self.scene(&self.visible[position - 1]) == self.scene(row);
        let written = row.cells.flag(SlideColumn::Rewind, diagnostics);
        written.or((is_listed && is_repeated).then_some(true))
    }

    /// Decides in which steps the caption of a row appears.
    ///
    /// In a table with a column of answers, each row that asks something is a flash card, and a
    /// pause hides its answer. If the caption includes the front of the card, such as its choices,
    /// it has that pause already. Otherwise all of it is the answer, so the pause comes first.
    fn parse_reveal(&self, row: &NumberedRow<'_>, diagnostics: &mut Diagnostics) -> Reveal {
        let has = |column| row.cells.non_empty(column).is_some();
        let has_front = self.table.has_front(row.index);
        let has_question = has_front || has(SlideColumn::Title) || has(SlideColumn::Headline);
        let is_card = self.table.has_answers() && has_question;
        Reveal {
            is_one_by_one: row.cells.flag(SlideColumn::OneByOne, diagnostics) == Some(true),
            is_card,
            begins_with_pause: is_card && !has_front,
        }
    }

    /// Returns the number that readers see on a slide. Unlike states, these numbers have no gaps.
    fn displayed_number(&self, position: usize) -> u32 {
        // Counting starts at 0 if the first slide has the state 0, and otherwise at 1.
        let first = self.visible[0].state.min(1);
        first + u32::try_from(position).expect("the number of rows is limited")
    }

    /// Returns the file name of the page of a visible slide.
    fn page_file_name(&self, position: usize) -> String {
        if position == 0 {
            return "index.html".to_string();
        }
        let row = &self.visible[position];
        match &row.page_name {
            Some(name) => format!("{name}.html"),
            None => format!("{}.html", row.state),
        }
    }

    /// Returns the name of the scene that a row shows.
    fn scene(&self, row: &NumberedRow<'_>) -> Option<&'t str> {
        self.scene_names.get(&row.state).copied()
    }

    /// Returns the names that a link can use for a row, besides its state: those of its scene, of
    /// its page, and of the imported PDF page that it shows.
    fn link_names<'r>(&'r self, row: &'r NumberedRow<'_>) -> impl Iterator<Item = &'r str> {
        // Falling back on the cell keeps links working when a table is built without its scenes.
        let scene_cell = row.cells.non_empty(SlideColumn::Scene);
        let scene = self.scene(row).or(scene_cell.map(|cell| cell.text.trim()));

        let caption = row.cells.get(SlideColumn::Subtitle);
        let image = caption.and_then(|cell| pdf_page::find_page_name(cell.text));
        [scene, row.page_name.as_deref(), image]
            .into_iter()
            .flatten()
    }

    /// Returns the scenes of all rows, by their index in the table.
    fn scenes_by_row(&self) -> BTreeMap<usize, String> {
        let rows = self.visible.iter().chain(&self.hidden);
        rows.filter_map(|row| Some((row.index, self.scene(row)?.to_string())))
            .collect()
    }

    /// Looks up the texts of hidden slides, because a translation reports the entries that nobody
    /// has looked up as obsolete.
    fn mark_hidden_texts_as_used(&self, translation: &Translation) {
        let columns = SlideColumn::text_columns();
        for row in &self.hidden {
            for cell in columns.iter().filter_map(|column| row.cells.get(*column)) {
                translation.translate_if_available(cell.text);
            }
        }
    }
}

/// The names by which a text can link to a slide, and where each of them leads.
struct LinkTargets {
    by_name: BTreeMap<String, LinkTarget>,
}

impl LinkTargets {
    /// Collects the names in order of precedence. A scene that several slides show leads to the
    /// first of them that is visible.
    fn new(outline: &Outline<'_>, scenes: &SceneNames<'_>) -> LinkTargets {
        let mut targets = LinkTargets {
            by_name: BTreeMap::new(),
        };
        for name in ["index", "overview"] {
            targets.add(name, &LinkTarget::Page(format!("{name}.html")));
        }

        let mut rows = Vec::new();
        for (position, row) in outline.visible.iter().enumerate() {
            rows.push((row, LinkTarget::Page(outline.page_file_name(position))));
        }
        rows.extend(outline.hidden.iter().map(|row| (row, LinkTarget::Hidden)));

        // States go first, so that they win over a scene with a number as its name.
        for (row, target) in &rows {
            targets.add(row.state.to_string(), target);
        }
        for (row, target) in &rows {
            for name in outline.link_names(row) {
                targets.add(name, target);
            }
        }

        // A name that only `scenes.toml` knows is not a typo: its row was left out of this table.
        for (scene, slides) in &scenes.slides {
            targets.add(*scene, &LinkTarget::LeftOut);
            for slide in *slides {
                targets.add(slide.value.to_string(), &LinkTarget::LeftOut);
            }
        }
        targets
    }

    /// Adds a name, unless it is taken.
    fn add(&mut self, name: impl Into<String>, target: &LinkTarget) {
        self.by_name
            .entry(name.into())
            .or_insert_with(|| target.clone());
    }

    /// Returns where a link leads, or `None` if its target cannot be the name of a slide.
    fn resolve(&self, name: &str) -> Option<LinkTarget> {
        let name = name.strip_suffix(".html").unwrap_or(name);
        if let Some(target) = self.by_name.get(name) {
            return Some(target.clone());
        }

        // The page of a row with the number `007` is `7.html`.
        if let Ok(number) = name.parse::<u32>()
            && let Some(target) = self.by_name.get(&number.to_string())
        {
            return Some(target.clone());
        }

        let is_plain =
            |character: char| character.is_alphanumeric() || matches!(character, '-' | '_');
        let is_slide_name = !name.is_empty() && name.chars().all(is_plain);
        is_slide_name.then_some(LinkTarget::Unknown)
    }
}

/// Translates the Markdown in a text column and renders it in the format that the schema gives.
fn render_cell(
    cell: &Cell<'_>,
    column: SlideColumn,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let rendered = match column.text_format().expect("it is a text column") {
        TextFormat::Line => cards::render_heading(cell, captions, diagnostics),
        TextFormat::Caption => caption::render_slide_text(cell, captions, diagnostics),
        TextFormat::Block => caption::render_caption(cell, captions, diagnostics),
        TextFormat::Notes => caption::render_speaker_notes(cell, captions, diagnostics),
    };
    if column.is_public_text() {
        cards::report_gaps_and_sounds(cell, &rendered, diagnostics);
    }
    rendered
}

/// Warns about rows that only a spreadsheet hides: their author may have forgotten them.
fn warn_about_hidden_rows(rows: &[Span], diagnostics: &mut Diagnostics) {
    let Some(first) = rows.first() else {
        return;
    };

    let message = match rows.len() - 1 {
        0 => "this row is hidden in the spreadsheet, so it is skipped".to_string(),
        more => {
            format!("this row and {more} more are hidden in the spreadsheet, so they are skipped")
        }
    };
    let help =
        "unhide the rows in the spreadsheet; to hide a slide, write 1 in its `hidden` column";
    diagnostics.push(Diagnostic::warning(first.clone(), message).help(help));
}

/// Warns about texts that readers would see if a spreadsheet did not hide their column.
fn warn_about_hidden_columns(table: &Table, diagnostics: &mut Diagnostics) {
    let columns = SlideColumn::text_columns().into_iter();
    for column in columns.filter(|column| column.is_public_text()) {
        let name = column.name();
        let first_hidden = RowCells::all(table).find(|cells| cells.is_text_hidden(column));
        if let Some(Cell { span, .. }) = first_hidden.and_then(|cells| cells.get(column)) {
            let message = format!(
                "the `{name}` column is hidden in the spreadsheet, so its text is not shown"
            );
            let help = "unhide the column in the spreadsheet, or remove it";
            diagnostics.push(Diagnostic::warning(span, message).help(help));
        }
    }
}

/// Parses an opacity, in which a spreadsheet may have written a decimal comma.
fn parse_opacity(cell: &Cell<'_>, diagnostics: &mut Diagnostics) -> f64 {
    match cell.text.trim().replace(',', ".").parse() {
        Ok(opacity) if (0.0..=OPAQUE).contains(&opacity) => opacity,
        _ => {
            let message = format!("{} is not a valid opacity", quote_cell_text(cell.text));
            let help = "write a number from 0 (transparent) to 1 (opaque), like `0.8`";
            diagnostics.push(Diagnostic::error(cell.span.clone(), message).help(help));
            OPAQUE
        }
    }
}
