//! Turns the pages of a PDF into slides: those of a new deck, or the changes to an existing one.
//!
//! Each page is a file `FOLDER/page-ID.svg`, and a row whose text is that image. A page keeps its
//! ID when a newer PDF changes or moves it, so its row stays as the lecturer has left it.

use crate::import::page_matching::{PageMatch, match_pages};
use generator::deck::columns::SlideColumn;
use generator::deck::image::pdf_page::{self, PageText};
use generator::deck::settings;
use generator::deck::slides::RawSlide;
use generator::page::templates::built_in;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use table::apostrophe::escape_formula;
use table::change::Change;

type Files = BTreeMap<String, Vec<u8>>;

/// A PDF whose pages `crates/pdf` has converted.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PdfDocument {
    /// The name of its file.
    pub name: String,
    /// Its author; may be empty.
    pub author: String,
    /// Its language tag; may be empty.
    pub language: String,
    /// The SVG of each page.
    pub pages: Vec<String>,
    /// The speaker's notes on each page, as plain text.
    #[serde(default)]
    pub notes: Vec<String>,
}

impl PdfDocument {
    /// Returns the notes on a page as Markdown.
    fn notes_on_page(&self, page: usize) -> String {
        let lines = self.notes.get(page).map_or("", String::as_str).lines();
        lines
            .map(importer::escape_line)
            .collect::<Vec<_>>()
            .join("<br>")
    }
}

/// What an import does to a deck.
#[derive(Default)]
pub struct ImportPlan {
    /// The new contents of files. `None` removes one.
    pub files: BTreeMap<String, Option<Vec<u8>>>,
    /// The changes to the table of slides, in order.
    pub changes: Vec<Change>,
    /// What it amounts to, for the lecturer.
    pub summary: String,
}

/// An earlier version of a PDF in a deck.
#[derive(Default)]
struct EarlierImport {
    folder: String,
    /// The files of its pages, in their order in that PDF.
    paths: Vec<String>,
    /// Those that were already gone from it, and whose slides an import has hidden.
    dropped: BTreeSet<String>,
    /// For each new page, the earlier one that it replaces.
    matches: Vec<Option<PageMatch>>,
}

/// A row of the table after an import.
enum Row<'r> {
    Existing(&'r RawSlide),
    /// The index of a new page.
    New(usize),
}

/// Returns whether a deck has any imported page.
pub fn has_imported_pages(files: &Files) -> bool {
    files
        .values()
        .any(|file| pdf_page::split_page(file).is_some())
}

/// Returns the files of a new deck with these pages.
pub fn create_deck(document: &PdfDocument) -> Files {
    let folder = folder_name(&document.name);
    let paths: Vec<String> = (1..=document.pages.len())
        .map(|id| page_path(&folder, id))
        .collect();
    let titles = list_titles(
        document.pages.iter().map(String::as_bytes),
        stem(&document.name),
    );

    let mut table = csv::WriterBuilder::new()
        .delimiter(b'\t')
        .from_writer(Vec::new());
    let mut write_row =
        |cells: [&str; 3]| table.write_record(cells).expect("memory can be written");
    write_row(["title", "subtitle", "notes"]);
    for (page, (title, path)) in titles.iter().zip(&paths).enumerate() {
        write_row([
            &escape_formula(&escape_markdown(title)),
            &page_text(document, path),
            &escape_formula(&document.notes_on_page(page)),
        ]);
    }

    let quote = |text: &str| serde_json::to_string(text).expect("JSON has the strings of TOML");
    let mut toml = format!(
        "title = {}\n",
        quote(titles.first().map_or("", String::as_str))
    );
    if !document.author.is_empty() {
        toml += &format!("author = {}\n", quote(&document.author));
    }
    // Programs write their own language there, so it only counts if Synod has words for it.
    let templates = built_in::template_files();
    let has_words = words::best_language_match(
        &document.language,
        &words::available_languages(templates.keys()),
    )
    .is_some();
    if has_words && settings::is_language_tag(&document.language) {
        toml += &format!("language = {}\n", quote(&document.language));
    }

    let mut files: Files = write_pages(document, &paths).collect();
    files.insert("deck.toml".to_string(), toml.into_bytes());
    files.insert(
        "slides.tsv".to_string(),
        table.into_inner().unwrap_or_default(),
    );
    files
}

/// Plans an import into a deck. If the deck has an earlier version of the PDF, that is updated.
/// Otherwise, the pages are inserted before the row `position`.
pub fn plan_import(
    document: &PdfDocument,
    files: &Files,
    rows: &[RawSlide],
    position: usize,
) -> ImportPlan {
    let mut rows: Vec<&RawSlide> = rows.iter().collect();
    rows.sort_by_key(|row| row.row);
    let earlier = find_earlier_import(document, files, &rows);
    let mut unused = (1..)
        .map(|id| page_path(&earlier.folder, id))
        .filter(|it| !files.contains_key(it));
    let paths: Vec<String> = (earlier.matches.iter())
        .filter_map(|it| {
            it.map(|it| earlier.paths[it.index].clone())
                .or_else(|| unused.next())
        })
        .collect();

    let mut plan = ImportPlan::default();
    plan.files
        .extend(write_pages(document, &paths).map(|(path, svg)| (path, Some(svg))));
    let titles = list_titles(
        document.pages.iter().map(String::as_bytes),
        stem(&document.name),
    );
    let n_other_notes = add_missing_notes(&mut plan, document, &rows, &paths);
    let (n_removed, hidden) =
        update_earlier_rows(&mut plan, &earlier, files, &mut rows, (&paths, &titles));

    // Removing has shifted the rows, so they are now known by their place in `current`.
    let mut current: Vec<Option<usize>> = rows.iter().map(|row| Some(row.row)).collect();
    for (index, row) in order_rows(&rows, &earlier, &paths, position)
        .iter()
        .enumerate()
    {
        match row {
            Row::New(page) => {
                let cells = cells_of_new_page(document, *page, &titles[*page], &paths[*page]);
                plan.changes.push(Change::InsertRow { index, cells });
                current.insert(index, None);
            }
            Row::Existing(row) => {
                let from = current
                    .iter()
                    .position(|it| *it == Some(row.row))
                    .unwrap_or(index);
                current[index..=from].rotate_right(1);
                plan.changes
                    .extend((from != index).then_some(Change::MoveRow {
                        row: from,
                        to: index,
                    }));
            }
        }
    }

    let is_new = |path: &&String| !files.contains_key(*path);
    let is_changed =
        |path: &&String| !is_new(path) && files.get(*path) != plan.files[*path].as_ref();
    let is_left_out = |path: &&String| !is_new(path) && !rows.iter().any(|row| shows(row, path));
    let counts = [
        (paths.iter().filter(is_new).count(), "added"),
        (
            paths
                .iter()
                .filter(is_changed)
                .filter(|it| !is_left_out(it))
                .count(),
            "updated",
        ),
        (n_removed, "removed"),
        (
            n_other_notes,
            "with other notes in the PDF; those in the deck were kept",
        ),
        (
            hidden,
            "no longer in the PDF, but hidden rather than removed to keep your additions",
        ),
        (
            paths.iter().filter(is_left_out).count(),
            "skipped, as you deleted the slide earlier",
        ),
    ];
    plan.summary = format_summary(&document.name, &counts);
    plan
}

fn cells_of_new_page(
    document: &PdfDocument,
    page: usize,
    title: &str,
    path: &str,
) -> Vec<(String, String)> {
    let cells = [
        (SlideColumn::Title, escape_markdown(title)),
        (SlideColumn::Subtitle, page_text(document, path)),
        (SlideColumn::Notes, document.notes_on_page(page)),
    ];
    let cells = cells.into_iter().filter(|(_, text)| !text.is_empty());
    cells
        .map(|(column, text)| (column.name().into(), text))
        .collect()
}

/// Gives slides without notes those of their pages. Returns how many slides have other notes, which
/// the lecturer may have written.
fn add_missing_notes(
    plan: &mut ImportPlan,
    document: &PdfDocument,
    rows: &[&RawSlide],
    paths: &[String],
) -> usize {
    let mut n_others = 0;
    for row in rows {
        let page = paths.iter().position(|path| shows(row, path));
        let text = page
            .map(|it| document.notes_on_page(it))
            .unwrap_or_default();
        match row.non_empty_cell(SlideColumn::Notes) {
            _ if text.is_empty() => {}
            Some(own) => n_others += usize::from(own != text),
            None => plan.changes.push(Change::SetCell {
                row: row.row,
                column: SlideColumn::Notes.name().to_string(),
                text,
            }),
        }
    }
    n_others
}

fn format_summary(name: &str, counts: &[(usize, &str)]) -> String {
    let counts = counts.iter().filter(|(count, _)| *count > 0);
    let parts: Vec<String> = counts
        .map(|(count, verb)| format!("{count} page{} {verb}", if *count == 1 { "" } else { "s" }))
        .collect();
    if parts.is_empty() {
        return format!("{name}: no pages changed");
    }
    format!("{name}: {}", parts.join("; "))
}

/// Finds the folder whose pages are most like the new ones. Without one, chooses a new folder.
fn find_earlier_import(document: &PdfDocument, files: &Files, rows: &[&RawSlide]) -> EarlierImport {
    let mut folders: BTreeMap<&str, Vec<(usize, &String)>> = BTreeMap::new();
    for (path, file) in files {
        if let Some(((folder, _), page)) = path.rsplit_once('/').zip(PageText::parse(file)) {
            folders.entry(folder).or_default().push((page.number, path));
        }
    }

    let name = folder_name(&document.name);
    let new: Vec<&[u8]> = document.pages.iter().map(String::as_bytes).collect();
    let candidates = folders.into_iter().filter_map(|(folder, mut pages)| {
        pages.sort();
        let dropped: BTreeSet<String> = (pages.iter())
            .filter(|(number, _)| *number == pdf_page::DROPPED)
            .map(|(_, path)| (*path).clone())
            .collect();
        let paths: Vec<String> = pages.into_iter().map(|(_, path)| path.clone()).collect();
        let old: Vec<&[u8]> = paths.iter().map(|path| files[path].as_slice()).collect();
        let has_slide = |index: usize| {
            !dropped.contains(&paths[index]) && rows.iter().any(|row| shows(row, &paths[index]))
        };
        let matches = match_pages(&old, &new, &has_slide);
        // Two lectures may have the same file name, or share a few slides.
        let n_similar = matches.iter().flatten().filter(|it| it.is_similar).count();
        let is_version = n_similar * if folder == name { 3 } else { 2 } > old.len() - dropped.len();
        let is_used = (0..old.len()).any(has_slide);
        let folder = folder.to_string();
        (is_version && is_used).then_some((
            n_similar,
            EarlierImport {
                folder,
                paths,
                dropped,
                matches,
            },
        ))
    });

    let best = candidates.max_by_key(|(n_similar, _)| *n_similar);
    best.map(|(_, earlier)| earlier).unwrap_or_else(|| {
        let mut names = [name.clone()]
            .into_iter()
            .chain((2..).map(|it| format!("{name}-{it}")));
        let is_free = |name: &String| !files.keys().any(|it| it.starts_with(&format!("{name}/")));
        EarlierImport {
            folder: names.find(is_free).unwrap_or_default(),
            matches: vec![None; new.len()],
            ..EarlierImport::default()
        }
    })
}

/// Updates the titles that the lecturer has not changed, takes away the pages that are gone, and
/// shows those that are back. Returns how many rows are removed, and how many are hidden instead.
fn update_earlier_rows(
    plan: &mut ImportPlan,
    earlier: &EarlierImport,
    files: &Files,
    rows: &mut Vec<&RawSlide>,
    (paths, titles): (&[String], &[String]),
) -> (usize, usize) {
    let set_cell = |row: &RawSlide, column: SlideColumn, text: String| Change::SetCell {
        row: row.row,
        column: column.name().to_string(),
        text,
    };
    let old_titles = list_titles(earlier.paths.iter().map(|it| files[it].as_slice()), "");
    let (mut removed, mut n_hidden) = (BTreeSet::new(), 0);

    for (path, old_title) in earlier.paths.iter().zip(&old_titles) {
        let page = paths.iter().position(|it| it == path);
        for row in rows.iter().filter(|row| shows(row, path)) {
            let title = row.non_empty_cell(SlideColumn::Title).unwrap_or_default();
            let has_old_title = title == escape_markdown(old_title);
            // Pages without any text are named after the file of their first import.
            let has_file_name = old_title.is_empty()
                && (earlier.folder).starts_with(&folder_name(&format!("{title}.pdf")));
            if page.is_some() && earlier.dropped.contains(path) {
                plan.changes
                    .push(set_cell(row, SlideColumn::Hidden, String::new()));
            }
            match page {
                Some(page) if has_old_title => {
                    let title = escape_markdown(&titles[page]);
                    plan.changes.push(set_cell(row, SlideColumn::Title, title));
                }
                Some(_) => {}
                None if (has_old_title || has_file_name) && has_only_page(row) => {
                    removed.insert(row.row);
                }
                None if row.is_hidden => {}
                None => {
                    plan.changes
                        .push(set_cell(row, SlideColumn::Hidden, "1".to_string()));
                    let file = pdf_page::mark_as_dropped(&files[path]);
                    plan.files.insert(path.clone(), Some(file));
                    n_hidden += 1;
                }
            }
        }

        let mut remaining = rows.iter().filter(|row| !removed.contains(&row.row));
        if page.is_none() && !remaining.any(|row| row.cells.values().any(|it| it.contains(path))) {
            plan.files.insert(path.clone(), None);
        }
    }

    rows.retain(|row| !removed.contains(&row.row));
    plan.changes.extend(
        removed
            .iter()
            .rev()
            .map(|row| Change::RemoveRow { row: *row }),
    );
    (removed.len(), n_hidden)
}

/// Puts each new or moved page after the one that precedes it in the PDF. The lecturer's own slides
/// stay with the page that they follow.
fn order_rows<'r>(
    rows: &[&'r RawSlide],
    earlier: &EarlierImport,
    paths: &[String],
    position: usize,
) -> Vec<Row<'r>> {
    let mut order: Vec<Row<'r>> = rows.iter().map(|row| Row::Existing(row)).collect();
    let find = |order: &[Row<'_>], page: usize| {
        order.iter().position(|row| match row {
            Row::Existing(row) => shows(row, &paths[page]),
            Row::New(other) => *other == page,
        })
    };
    let group_end = |order: &[Row<'_>], start: usize| {
        let is_own = |row: &&Row<'_>| matches!(row, Row::Existing(row) if find_page(row).is_none());
        let is_new = matches!(order[start], Row::New(_));
        start
            + 1
            + order[start + 1..]
                .iter()
                .take_while(|row| !is_new && is_own(row))
                .count()
    };

    let is_earlier = |row: &&RawSlide| earlier.paths.iter().any(|path| shows(row, path));
    let first = rows.iter().position(is_earlier).unwrap_or(position);
    for (page, matched) in earlier.matches.iter().enumerate() {
        let group: Vec<Row<'r>> = match (matched, find(&order, page)) {
            (None, _) => vec![Row::New(page)],
            (Some(it), Some(start)) if it.has_moved => {
                order.drain(start..group_end(&order, start)).collect()
            }
            _ => continue,
        };
        let previous = (0..page).rev().find_map(|page| find(&order, page));
        let index = previous.map_or(first.min(order.len()), |it| group_end(&order, it));
        order.splice(index..index, group);
    }
    order
}

/// Returns the file of each page, in which links to other pages name their files.
fn write_pages(
    document: &PdfDocument,
    paths: &[String],
) -> impl Iterator<Item = (String, Vec<u8>)> {
    paths.iter().zip(&document.pages).map(|(path, svg)| {
        let mut parts = svg.split("<a href=\"#page=");
        let mut output = parts.next().unwrap_or_default().to_string();
        for part in parts {
            let (number, rest) = part.split_once('"').unwrap_or_default();
            let target = number
                .parse::<usize>()
                .ok()
                .and_then(|it| paths.get(it.checked_sub(1)?));
            let name = target.and_then(|path| path.rsplit('/').next());
            output.extend(["<a href=\"", name.unwrap_or_default(), "\"", rest]);
        }
        (path.clone(), output.into_bytes())
    })
}

/// Returns the title of each page. One without text continues the page before it.
fn list_titles<'p>(pages: impl Iterator<Item = &'p [u8]>, fallback: &str) -> Vec<String> {
    let mut title = fallback.to_string();
    let next_title = |page| {
        if let Some(page) = PageText::parse(page).filter(|page| !page.title.is_empty()) {
            title = page.title;
        }
        title.clone()
    };
    pages.map(next_title).collect()
}

/// Escapes the characters that could be markup in this title, and no others.
fn escape_markdown(title: &str) -> String {
    let escape = |letter: char| match letter {
        '*' | '_' | '`' | '$' | '~' if title.matches(letter).count() > 1 => format!("\\{letter}"),
        '=' if title.contains("==") => "\\=".to_string(),
        '&' if title.contains(';') => "&amp;".to_string(),
        '[' if title.contains("](") || title.contains("[^") => "&#91;".to_string(),
        '<' => "&lt;".to_string(),
        '\\' => "&#92;".to_string(),
        _ => letter.to_string(),
    };
    title.chars().map(escape).collect()
}

fn page_text(document: &PdfDocument, path: &str) -> String {
    format!("![fill: {}.pdf]({path})", folder_name(&document.name))
}

fn find_page(row: &RawSlide) -> Option<&str> {
    pdf_page::find_page_name(row.non_empty_cell(SlideColumn::Subtitle)?)
}

fn shows(row: &RawSlide, path: &str) -> bool {
    find_page(row) == Some(path)
}

/// Whether a row has nothing but a title and its page.
fn has_only_page(row: &RawSlide) -> bool {
    let text = row
        .non_empty_cell(SlideColumn::Subtitle)
        .unwrap_or_default();
    let others = SlideColumn::text_columns()
        .into_iter()
        .chain([SlideColumn::Scene]);
    let n_cells = others
        .filter_map(|column| row.non_empty_cell(column))
        .count();
    n_cells == 2 && text.starts_with("![") && text.find(')') == Some(text.len() - 1)
}

fn page_path(folder: &str, id: usize) -> String {
    format!("{folder}/page-{id}.svg")
}

fn stem(name: &str) -> &str {
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem).trim();
    if stem.is_empty() { "lecture" } else { stem }
}

/// Returns a name that needs no escaping, and that has no other meaning in a deck.
fn folder_name(name: &str) -> String {
    let words = stem(name).split(|letter: char| !letter.is_ascii_alphanumeric());
    let name = words
        .filter(|word| !word.is_empty())
        .collect::<Vec<_>>()
        .join("-")
        .to_lowercase();
    match name.as_str() {
        "" | "protocols" | "translations" => "lecture".to_string(),
        _ => name,
    }
}
