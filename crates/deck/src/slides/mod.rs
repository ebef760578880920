//! Turns the table of slides into slides, in their order.

mod cards;
pub mod cells;
pub mod page_names;
pub mod row_order;
pub mod slide_scenes;
pub mod slide_table;

use crate::caption::{self, Caption, CaptionContext, LinkTarget, Reveal};
use crate::columns::{SlideColumn, TextFormat};
use crate::image::{pdf_page, uses};
use crate::markdown::html_tags::find_tags;
use crate::slides::cells::{cell_in_column, non_empty_cell, parse_flag, quote_cell_text};
use crate::slides::page_names::PageNames;
use crate::slides::row_order::{NUMBER_COLUMNS, NumberedRow, number_and_sort_rows};
use crate::slides::slide_scenes::SceneNames;
use crate::slides::slide_table::JoinedTable;
use diagnostic::{Diagnostic, Diagnostics, Source, Span, has_errors, is_diagnostic_limit_reached};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use table::translation::Translation;
use table::tsv::{Cell, Row, Table};

/// The Latin, full-width and Arabic question marks.
const QUESTION_MARKS: [char; 3] = ['?', '？', '؟'];
/// The maximum number of words in a heading or caption that counts as a question.
const QUESTION_WORDS_MAX: usize = 25;

/// The slides of a table.
#[derive(Debug, Default)]
pub struct Slides {
    /// The slides that are not hidden, in order.
    pub visible: Vec<Slide>,
    /// The scenes that only hidden slides show.
    pub hidden_scenes: BTreeSet<String>,
}

/// One slide: a row of the table.
#[derive(Debug)]
pub struct Slide {
    /// The number of its row, unique in the deck.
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

    /// Returns the heading as plain text.
    pub fn heading_text(&self) -> &str {
        &self.heading().text
    }

    /// Whether the slide asks something to which the answers of a guess can refer. A question
    /// amid a long caption is rhetorical.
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

/// Parses all slides. They can show any of `scenes`, and their captions may link to each other.
/// With `has_numbered_pages`, no page is named after its scene. Errors go to `diagnostics`.
pub fn parse_slides(
    source: &Arc<Source>,
    scenes: &SceneNames<'_>,
    captions: &CaptionContext<'_>,
    has_numbered_pages: bool,
    diagnostics: &mut Diagnostics,
) -> Slides {
    let joined = JoinedTable::parse(source, captions.files, diagnostics);
    let table = &joined.table;
    warn_about_hidden_columns(table, diagnostics);

    let last_state = scenes.last_state.as_ref().map(|state| state.value);
    let rows = number_and_sort_rows(table, last_state, diagnostics);
    let shown = slide_scenes::assign_scenes_to_slides(scenes, table, &rows, diagnostics);
    let order = OrderedRows::new(table, rows, shown, has_numbered_pages, diagnostics);

    if order.rows.is_empty() && !order.hidden.is_empty() {
        let help = "clear a cell in the `hidden` column, or unhide a row in the spreadsheet";
        let all = Diagnostic::error(source.span(0..0), "every slide is hidden").help(help);
        diagnostics.push(all);
    }

    if let Some(error) = uses::find_size_error(order.block_texts(), captions.files) {
        diagnostics.push(error);
        return Slides::default();
    }

    let targets = order.list_link_targets(scenes);
    let captions = CaptionContext {
        resolve_page: &|name| resolve_page(&targets, name),
        preserves_line_breaks: true,
        ..*captions
    };

    let mut slides = Vec::with_capacity(order.rows.len());
    let mut has_failed = has_errors(diagnostics);
    for index in 0..order.rows.len() {
        // Stop early only after errors: a deck with nothing but warnings is published, so it needs
        // all of its slides.
        if has_failed && is_diagnostic_limit_reached(diagnostics) {
            break;
        }
        let n_before = diagnostics.len();
        slides.push(order.build_slide(index, &joined, &captions, diagnostics));
        has_failed |= has_errors(&diagnostics[n_before..]);
    }

    if let Some(translation) = captions.translation {
        order.mark_hidden_texts_as_used(translation);
    }

    // A scene that only a hidden slide shows must not be reported as unused.
    let hidden = order
        .hidden
        .iter()
        .filter_map(|row| order.scene_names.get(&row.state));
    Slides {
        visible: slides,
        hidden_scenes: hidden.map(ToString::to_string).collect(),
    }
}

/// Returns where a link leads, or `None` if its target cannot be the name of a slide.
fn resolve_page(targets: &BTreeMap<String, LinkTarget>, name: &str) -> Option<LinkTarget> {
    let name = name.strip_suffix(".html").unwrap_or(name);
    if let Some(target) = targets.get(name) {
        return Some(target.clone());
    }

    // The page of a row with the number `007` is `7.html`.
    if let Ok(number) = name.parse::<u32>()
        && let Some(target) = targets.get(&number.to_string())
    {
        return Some(target.clone());
    }

    let is_plain = |character: char| character.is_alphanumeric() || matches!(character, '-' | '_');
    let is_slide_name = !name.is_empty() && name.chars().all(is_plain);
    is_slide_name.then_some(LinkTarget::Unknown)
}

/// The rows of a table in the order of the slides, with the names of their pages.
struct OrderedRows<'t> {
    table: &'t Table,
    /// The rows of the visible slides, in their order.
    rows: Vec<NumberedRow<'t>>,
    /// The rows of the hidden slides.
    hidden: Vec<NumberedRow<'t>>,
    /// The name of the scene that each slide shows, by state.
    scene_names: BTreeMap<u32, &'t str>,
}

impl<'t> OrderedRows<'t> {
    /// Names the pages, and separates the hidden slides. These get names, too, so that hiding a
    /// slide renames no other page.
    fn new(
        table: &'t Table,
        mut rows: Vec<NumberedRow<'t>>,
        scene_names: BTreeMap<u32, &'t str>,
        has_numbered_pages: bool,
        diagnostics: &mut Diagnostics,
    ) -> OrderedRows<'t> {
        let mut names = PageNames::new();
        for row in &mut rows {
            let is_named_by_number = has_numbered_pages || row.has_explicit_state();
            if !is_named_by_number && let Some(scene) = scene_names.get(&row.state) {
                row.page_name = names.assign_unique_name(scene);
            }
        }

        let mut visible = Vec::new();
        let mut hidden = Vec::new();
        let mut unflagged = Vec::new();
        for numbered in rows {
            let is_flagged =
                parse_flag(table, numbered.row, SlideColumn::Hidden, diagnostics).unwrap_or(false);
            if numbered.row.is_hidden && !is_flagged {
                unflagged.push(number_or_title_cell(table, numbered.row).span);
            }

            if numbered.row.is_hidden || is_flagged {
                hidden.push(numbered);
            } else {
                visible.push(numbered);
            }
        }
        warn_about_hidden_rows(&unflagged, diagnostics);

        OrderedRows {
            table,
            rows: visible,
            hidden,
            scene_names,
        }
    }

    /// Returns where each name that a link may use leads: a page, the state of a slide, or a scene
    /// or an imported page, which leads to the first slide that shows it.
    fn list_link_targets(&self, scenes: &SceneNames<'_>) -> BTreeMap<String, LinkTarget> {
        let page = |name: &str| (name.to_string(), LinkTarget::Page(format!("{name}.html")));
        let mut targets = BTreeMap::from(["index", "overview"].map(page));

        let shown = self
            .rows
            .iter()
            .enumerate()
            .map(|(index, row)| (row, LinkTarget::Page(self.page_file_name(index))));
        let hidden = self.hidden.iter().map(|row| (row, LinkTarget::Hidden));
        let all: Vec<(&NumberedRow<'_>, LinkTarget)> = shown.chain(hidden).collect();

        // States go first, so that they win over a scene with a number as its name.
        for (row, target) in &all {
            targets.insert(row.state.to_string(), target.clone());
        }

        for (row, target) in all {
            for name in self.link_names(row) {
                targets
                    .entry(name.to_string())
                    .or_insert_with(|| target.clone());
            }
        }

        for (scene, slides) in &scenes.slides {
            let numbers = slides.iter().map(|slide| slide.value.to_string());
            for name in numbers.chain([scene.to_string()]) {
                targets.entry(name).or_insert(LinkTarget::LeftOut);
            }
        }
        targets
    }

    /// Returns the names of a slide besides its state: of its scene, page and imported image.
    fn link_names<'r>(&'r self, row: &'r NumberedRow<'_>) -> impl Iterator<Item = &'r str> {
        // The cell also counts if the table is built without its scenes.
        let scene_cell = non_empty_cell(self.table, row.row, SlideColumn::Scene);
        let assigned_scene = self.scene_names.get(&row.state).copied();
        let scene = assigned_scene.or(scene_cell.map(|cell| cell.text.trim()));

        let caption = cell_in_column(self.table, row.row, SlideColumn::Subtitle);
        let image = caption.and_then(|cell| pdf_page::find_page_name(cell.text));
        [scene, row.page_name.as_deref(), image]
            .into_iter()
            .flatten()
    }

    /// Keeps the translations of hidden slides from being reported as obsolete.
    fn mark_hidden_texts_as_used(&self, translation: &Translation) {
        let columns = SlideColumn::text_columns();
        for NumberedRow { row, .. } in &self.hidden {
            let cells = columns
                .iter()
                .filter_map(|column| cell_in_column(self.table, row, *column));
            for cell in cells {
                translation.translate_if_available(cell.text);
            }
        }
    }

    /// Returns the file name of the page of a visible slide.
    fn page_file_name(&self, index: usize) -> String {
        if index == 0 {
            return "index.html".to_string();
        }
        let row = &self.rows[index];
        match &row.page_name {
            Some(name) => format!("{name}.html"),
            None => format!("{}.html", row.state),
        }
    }

    /// Returns the cells of the visible slides that can have images.
    fn block_texts(&self) -> impl Iterator<Item = Cell<'t>> {
        let columns = SlideColumn::ALL
            .iter()
            .filter(|column| column.is_block_text());
        self.rows.iter().flat_map(move |numbered| {
            columns
                .clone()
                .filter_map(|column| cell_in_column(self.table, numbered.row, *column))
        })
    }

    fn build_slide(
        &self,
        index: usize,
        joined: &JoinedTable,
        captions: &CaptionContext<'_>,
        diagnostics: &mut Diagnostics,
    ) -> Slide {
        let table = self.table;
        let NumberedRow {
            row,
            state,
            page_name: name,
            ..
        } = &self.rows[index];

        // The first slide is always `index.html`, so its state never named its page.
        let is_renamed = index > 0 && name.is_some();
        let is_one_by_one =
            parse_flag(table, row, SlideColumn::OneByOne, diagnostics) == Some(true);
        let has = |column| non_empty_cell(table, row, column).is_some();
        let has_front = joined.has_front(self.rows[index].index);
        let has_question = has_front || has(SlideColumn::Title) || has(SlideColumn::Headline);
        let is_card = joined.has_answers() && has_question;
        let reveal = Reveal {
            is_one_by_one,
            is_card,
            begins_with_pause: is_card && !has_front,
        };
        let captions = &CaptionContext {
            reveal,
            ..*captions
        };
        let mut render = |column| match cell_unless_column_hidden(table, row, column) {
            Some(cell) => render_cell(&cell, column, captions, diagnostics),
            None => Caption::default(),
        };

        Slide {
            state: *state,
            // Counting starts at 0 if the first slide has the state 0, and otherwise at 1.
            number: self.rows[0].state.min(1)
                + u32::try_from(index).expect("a table has fewer rows"),
            page: self.page_file_name(index),
            former_page: is_renamed.then(|| format!("{state}.html")),
            scene: self.scene_names.get(state).map(ToString::to_string),
            title: render(SlideColumn::Title),
            headline: render(SlideColumn::Headline),
            question: render(SlideColumn::Question),
            caption: render(SlideColumn::Subtitle),
            more: render(SlideColumn::More),
            notes: render(SlideColumn::Notes),
            is_one_by_one,
            is_card,
            opacity: non_empty_cell(table, row, SlideColumn::Opacity)
                .map_or(1.0, |cell| parse_opacity(&cell, diagnostics)),
            navigation: parse_navigation(table, row, diagnostics),
            span: number_or_title_cell(table, row).span,
        }
    }
}

/// A row of the table with the source of its cells, for editing.
pub struct RawSlide {
    /// Its index in the table.
    pub row: usize,
    /// The span that it has in common with its [`Slide`].
    pub span: Span,
    /// Whether the slide is hidden.
    pub is_hidden: bool,
    /// Its cells by column.
    pub cells: BTreeMap<&'static str, String>,
}

impl RawSlide {
    /// Returns the trimmed text of a cell, unless it is empty.
    pub fn non_empty_cell(&self, column: SlideColumn) -> Option<&str> {
        let text = self.cells.get(column.name())?.trim();
        (!text.is_empty()).then_some(text)
    }

    /// Returns the classes of the tags in its text, such as `proposer`.
    pub fn caption_classes(&self) -> impl Iterator<Item = String> {
        let text = self.non_empty_cell(SlideColumn::Subtitle).unwrap_or("");
        find_tags(text)
            .into_iter()
            .filter_map(|tag| tag.attribute("class").map(String::from))
    }

    /// Returns the first line of its headline, title or text.
    pub fn name(&self) -> &str {
        use SlideColumn::{Headline, Subtitle, Title};
        let mut texts = [Headline, Title, Subtitle].into_iter();
        let text = texts.find_map(|column| self.non_empty_cell(column));
        text.and_then(|text| text.lines().next()).unwrap_or("")
    }
}

/// Returns all rows of a table in the order of the slides, including hidden ones. Ignores errors.
pub fn parse_raw_slides(source: &Arc<Source>, files: &BTreeMap<String, Vec<u8>>) -> Vec<RawSlide> {
    let mut ignored = Diagnostics::new();
    let table = JoinedTable::parse(source, files, &mut ignored).table;
    let rows = number_and_sort_rows(&table, None, &mut ignored);

    let mut slides = Vec::with_capacity(rows.len());
    for numbered in rows {
        let is_flagged =
            parse_flag(&table, numbered.row, SlideColumn::Hidden, &mut ignored) == Some(true);
        let cells = SlideColumn::ALL.iter().filter_map(|column| {
            let cell = cell_in_column(&table, numbered.row, *column)?;
            Some((column.name(), cell.text.to_string()))
        });
        slides.push(RawSlide {
            row: numbered.index,
            span: number_or_title_cell(&table, numbered.row).span,
            is_hidden: is_flagged || numbered.row.is_hidden,
            cells: cells.collect(),
        });
    }
    slides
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
        cards::warn_about_gaps_and_sounds(cell, &rendered, diagnostics);
    }
    rendered
}

/// Parses the navigation of a slide. Everything is allowed unless the row says otherwise.
fn parse_navigation(table: &Table, row: &Row, diagnostics: &mut Diagnostics) -> Navigation {
    let mut allows = |column| parse_flag(table, row, column, diagnostics).unwrap_or(true);
    Navigation {
        back: allows(SlideColumn::PrevEnabled),
        next: allows(SlideColumn::NextEnabled),
        reset: allows(SlideColumn::ResetEnabled),
    }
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

/// Returns the cell that stands for the whole row in messages: its number, or else its title.
fn number_or_title_cell<'t>(table: &'t Table, row: &'t Row) -> Cell<'t> {
    let first = NUMBER_COLUMNS
        .iter()
        .find_map(|column| cell_in_column(table, row, *column))
        .or_else(|| cell_in_column(table, row, SlideColumn::Title));
    first.expect("every row has a title")
}

/// Returns the cell, unless it is a text for readers and a spreadsheet hides its column.
fn cell_unless_column_hidden<'t>(
    table: &'t Table,
    row: &'t Row,
    column: SlideColumn,
) -> Option<Cell<'t>> {
    cell_in_column(table, row, column)
        .filter(|cell| !(column.is_public_text() && is_in_hidden_column(cell)))
}

fn is_in_hidden_column(cell: &Cell<'_>) -> bool {
    let place = cell.span.cell();
    !cell.text.trim().is_empty() && place.is_some_and(|cell| cell.is_column_hidden)
}

/// Warns about texts that readers would see if a spreadsheet did not hide their column.
fn warn_about_hidden_columns(table: &Table, diagnostics: &mut Diagnostics) {
    let columns = SlideColumn::text_columns().into_iter();
    for column in columns.filter(|column| column.is_public_text()) {
        let name = column.name();
        let cells = table
            .rows
            .iter()
            .filter_map(|row| cell_in_column(table, row, column));
        if let Some(Cell { span, .. }) = cells.into_iter().find(is_in_hidden_column) {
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
        Ok(opacity) if (0.0..=1.0).contains(&opacity) => opacity,
        _ => {
            let message = format!("{} is not a valid opacity", quote_cell_text(cell.text));
            let help = "write a number from 0 (transparent) to 1 (opaque), like `0.8`";
            diagnostics.push(Diagnostic::error(cell.span.clone(), message).help(help));
            1.0
        }
    }
}
