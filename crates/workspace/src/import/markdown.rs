//! Turns a Markdown deck of another program into a deck that builds.
//!
//! The package `importer` converts the texts. This module gives it Synod's checks of images and
//! formulas, builds the result, and shows as plain text whatever still has an error.

use diagnostic::{Diagnostic, Severity, Source, format_count_with_noun};
use generator::deck::caption::{CaptionContext, CaptionRoles, render_caption};
use generator::deck::formula::macros::Macros;
use generator::deck::image::{self, Image};
use generator::site::{self, Inputs};
use importer::host::{CopiedImage, Host, TEXT_BYTES_MAX, count_text_bytes, is_too_long};
use importer::{Deck, Slide, escape_line};
use std::cell::Cell as Counter;
use std::collections::BTreeMap;
use std::ops::ControlFlow;
use table::apostrophe::escape_formula;
use table::tsv::Cell;

/// How often single lines are repaired before whole cells are.
const LINE_REPAIRS: usize = 3;
/// The maximum size of a text, which leaves room for quoting it below the limit of a cell.
const CELL_BYTES_MAX: usize = 30_000;
/// How often a deck is built before the import gives up.
const BUILDS_MAX: usize = 8;

/// A loss on more slides than this gets one line for all of them, or it would bury the others.
const REPEATS_MAX: usize = 3;

/// The maximum size of all texts that a deck includes, in bytes. Every use of a file counts.
const INCLUDED_BYTES_MAX: usize = 8 << 20;
/// The maximum size of all files that are read, in bytes. Each use reads an image up to twice.
const READ_BYTES_MAX: usize = 1 << 30;

/// A deck that has been imported.
pub struct ImportedDeck {
    /// The files of its folder `content`.
    pub files: BTreeMap<String, Vec<u8>>,
    /// What has been imported, and what could not be carried over, for the terminal.
    pub report: String,
}

/// Imports the deck in the file `name`. `read_file` takes a path relative to the folder of that
/// file.
///
/// # Errors
///
/// If the file is no deck. The message follows its name.
pub fn import_markdown(
    name: &str,
    bytes: &[u8],
    read_file: &dyn Fn(&str) -> Option<Vec<u8>>,
) -> Result<ImportedDeck, String> {
    if is_too_long(bytes) {
        let limit = TEXT_BYTES_MAX >> 20;
        return Err(format!(
            "has more than {limit} MB of text; split it, or export it as PDF"
        ));
    }
    let source = Source::from_bytes(name, bytes, &mut Vec::new());
    if bytes.starts_with(b"PK\x03\x04")
        || source.text.matches('\u{fffd}').count() > 20 + bytes.len() / 10
    {
        return Err(
            "is neither Markdown nor a PDF; export the slides as PDF, and import that".into(),
        );
    }
    let mut assets = Assets::new(read_file);
    let mut deck = importer::convert_deck(name, &source.text, &mut assets)?;
    if deck.slides.iter().all(|slide| slide.is_hidden) {
        return Err("has no visible slides; import the Markdown file that contains them".into());
    }
    if source.text.contains('\u{fffd}') {
        deck.losses
            .push("some characters cannot be read; save the file as UTF-8".to_string());
    }
    deck.losses.append(&mut assets.losses);
    deck.settings.extend(
        (!assets.definitions.is_empty()).then(|| ("macros", assets.definitions.join("\n"))),
    );

    let n_images = assets.images.len();
    let mut inputs = Inputs::default();
    inputs.content.files = assets.images;
    inputs.extras.notes = true;
    build_and_repair(&mut deck, &mut inputs)?;
    Ok(ImportedDeck {
        files: inputs.content.files,
        report: write_report(&deck, n_images),
    })
}

/// The images and macros of the new deck.
struct Assets<'a> {
    read_file: &'a dyn Fn(&str) -> Option<Vec<u8>>,
    n_read_bytes: Counter<usize>,
    n_included_bytes: Counter<usize>,
    images: BTreeMap<String, Vec<u8>>,
    /// The same images with their sizes.
    copied: BTreeMap<String, CopiedImage>,
    definitions: Vec<String>,
    macros: Macros,
    losses: Vec<String>,
}

impl<'a> Assets<'a> {
    fn new(read_file: &'a dyn Fn(&str) -> Option<Vec<u8>>) -> Assets<'a> {
        Assets {
            read_file,
            n_read_bytes: Counter::new(0),
            n_included_bytes: Counter::new(0),
            images: BTreeMap::new(),
            copied: BTreeMap::new(),
            definitions: Vec::new(),
            macros: Macros::default(),
            losses: Vec::new(),
        }
    }

    /// Returns the first error in a text, if it has one.
    fn find_error(&self, text: &str) -> Option<String> {
        let context = CaptionContext {
            resolve_page: &|_| None,
            preserves_line_breaks: true,
            roles: &CaptionRoles::default(),
            language: "en",
            macros: &self.macros,
            files: &self.images,
            translation: None,
        };
        let (span, mut diagnostics) = (Source::new("", text).span(0..text.len()), Vec::new());
        render_caption(&Cell { text, span }, &context, &mut diagnostics);
        let error = diagnostics
            .into_iter()
            .find(|it| it.severity == Severity::Error);
        error.map(|error| error.message)
    }

    /// Returns a name for an image that needs no escapes, and that no other image has.
    fn choose_image_path(&self, path: &str, bytes: &[u8]) -> String {
        let name = path.rsplit('/').next().unwrap_or_default().to_lowercase();
        let name = name.replace(
            |it: char| !it.is_ascii_alphanumeric() && !"._".contains(it),
            "-",
        );
        let (stem, extension) = name.rsplit_once('.').unwrap_or((&name, ""));
        let stem = stem.trim_matches(['-', '.', '_']);
        let stem = if stem.is_empty() {
            "image"
        } else {
            &stem[..stem.len().min(80)]
        };
        let mut paths = (1..).map(|number| match number {
            1 => format!("images/{stem}.{extension}"),
            _ => format!("images/{stem}-{number}.{extension}"),
        });
        paths
            .find(|path| self.images.get(path).is_none_or(|it| it == bytes))
            .unwrap_or_default()
    }
}

impl Host for Assets<'_> {
    fn read_file(&self, path: &str) -> Option<Vec<u8>> {
        self.check_limits().ok()?;
        let bytes = (self.read_file)(path)?;
        self.n_read_bytes.update(|it| it + bytes.len());
        // A text that is too long by itself is skipped and reported, such as a whole library.
        if !image::has_image_extension(path) && !is_too_long(&bytes) {
            self.n_included_bytes
                .update(|it| it + count_text_bytes(&bytes));
        }
        Some(bytes)
    }

    fn check_limits(&self) -> Result<(), String> {
        let limit = if self.n_included_bytes.get() > INCLUDED_BYTES_MAX {
            format!("{} MB of text", INCLUDED_BYTES_MAX >> 20)
        } else if self.n_read_bytes.get() > READ_BYTES_MAX {
            format!("{} MB of images", READ_BYTES_MAX >> 21)
        } else {
            return Ok(());
        };
        Err(format!(
            "includes more than {limit}; split it, or export it as PDF"
        ))
    }

    fn add_image(&mut self, path: &str, bytes: Vec<u8>) -> Result<CopiedImage, String> {
        let path = self.choose_image_path(path, &bytes);
        if let Some(known) = self.copied.get(&path) {
            return Ok(known.clone());
        }
        let others = self.images.iter().filter(|(name, _)| **name != path);
        let total = bytes.len() + others.map(|(_, image)| image.len()).sum::<usize>();
        if bytes.len() > image::FILE_BYTES_MAX || total > image::TOTAL_BYTES_MAX {
            let (file, all) = (image::FILE_BYTES_MAX >> 20, image::TOTAL_BYTES_MAX >> 20);
            return Err(format!(
                "exceeds the limit of {file} MB per image or {all} MB in total; scale it down"
            ));
        }
        self.images.insert(path.clone(), bytes);
        let Ok(image) = Image::load(&path, &self.images) else {
            self.images.remove(&path);
            return Err("cannot be read; save it as PNG".to_string());
        };
        let (width, height) = image.size();
        let copied = CopiedImage {
            path: path.clone(),
            width,
            height,
        };
        self.copied.insert(path, copied.clone());
        Ok(copied)
    }

    fn add_formula(&mut self, latex: &str, is_display: bool) -> Result<String, String> {
        if latex.contains("`r ") {
            return Err("it contains R code, which the import does not run".to_string());
        }
        let (rest, definitions) = Macros::split_off_definitions(latex);
        for definition in definitions {
            if self.definitions.iter().any(|known| known == definition) {
                continue;
            }
            let name = macro_name(definition);
            if self
                .definitions
                .iter()
                .any(|known| macro_name(known) == name)
            {
                self.losses.push(format!(
                    "`\\{name}` is redefined; all slides use its last definition"
                ));
            }
            self.definitions.push(definition.to_string());
            self.macros = Macros::parse(&self.definitions.join("\n")).0;
        }
        let (rest, dollars) = (rest.trim(), if is_display { "$$" } else { "$" });
        let error =
            (!rest.is_empty()).then(|| self.find_error(&format!("{dollars}{rest}{dollars}")));
        error.flatten().map_or(Ok(rest.to_string()), Err)
    }
}

/// Returns the name that a definition such as `\def\vc{…}` defines.
fn macro_name(definition: &str) -> &str {
    let name = definition.split('\\').nth(2).unwrap_or_default();
    name.split(|it: char| !it.is_alphabetic())
        .next()
        .unwrap_or_default()
}

/// Writes the deck into `inputs`, and changes it until it builds.
fn build_and_repair(deck: &mut Deck, inputs: &mut Inputs) -> Result<(), String> {
    let mut message = String::new();
    for round in 0..BUILDS_MAX {
        deck.slides.iter_mut().for_each(truncate_long_cells);
        let (table, cells) = write_table(&deck.slides);
        let settings: String = deck.settings.iter().map(write_setting).collect();
        inputs
            .content
            .files
            .insert("slides.tsv".to_string(), table.clone().into_bytes());
        inputs
            .content
            .files
            .insert("deck.toml".to_string(), settings.clone().into_bytes());
        let mut diagnostics = Vec::new();
        if site::build(
            inputs,
            None,
            &mut |_| ControlFlow::Continue(()),
            &mut diagnostics,
        )
        .is_some()
        {
            return Ok(());
        }

        diagnostics.retain(|it| it.severity == Severity::Error);
        // From the end, and one error in each line, so that the positions of the others stay true.
        diagnostics.sort_by_key(|it| std::cmp::Reverse(it.place.range.start));
        diagnostics.dedup_by_key(|it| (it.place.source.path.clone(), it.place.line_and_column().0));
        for error in &diagnostics {
            let offset = error.place.range.start;
            let cell = cells.iter().rfind(|cell| cell.start <= offset);
            if error.place.source.path.ends_with("deck.toml") {
                remove_setting(deck, error);
            } else if let Some(cell) = cell {
                let line = table
                    .get(cell.start..offset)
                    .unwrap_or_default()
                    .matches('\n')
                    .count();
                repair_cell(
                    &mut deck.slides[cell.slide],
                    cell.column,
                    line,
                    round,
                    &error.message,
                );
            }
            message.clone_from(&error.message);
        }
    }
    Err(format!(
        "cannot be converted to a deck: {message}; export it as PDF and import that"
    ))
}

fn truncate_long_cells(slide: &mut Slide) {
    let cells = [
        ("title", &mut slide.title),
        ("text", &mut slide.text),
        ("notes", &mut slide.notes),
    ];
    for (name, cell) in cells
        .into_iter()
        .filter(|(_, cell)| cell.len() > CELL_BYTES_MAX)
    {
        cell.truncate(cell.floor_char_boundary(CELL_BYTES_MAX));
        let loss = format!("only the first {CELL_BYTES_MAX} bytes of the {name} were imported");
        if !slide.losses.contains(&loss) {
            slide.losses.push(loss);
        }
    }
}

/// Removes the setting that has an error. The title is replaced, because a deck needs one.
fn remove_setting(deck: &mut Deck, error: &Diagnostic) {
    let mut end = 0;
    let index = deck.settings.iter().position(|setting| {
        end += write_setting(setting).len();
        error.place.range.start < end
    });
    let Some(index) = index else { return };
    let (key, value) = deck.settings.remove(index);
    deck.losses.push(format!(
        "the {key} `{value}` was skipped: {}",
        error.message
    ));
    if key == "title" {
        deck.settings.insert(0, (key, "Slides".to_string()));
    }
}

/// Escapes the line of a cell that has an error. Later rounds escape all lines, and then replace
/// the characters that are not ASCII with entities.
fn repair_cell(slide: &mut Slide, column: usize, line: usize, round: usize, message: &str) {
    let cell = match column {
        0 => &mut slide.title,
        1 => &mut slide.text,
        _ => &mut slide.notes,
    };
    let encode = |it: char| {
        if it.is_ascii_alphanumeric() || it == ' ' {
            it.to_string()
        } else {
            format!("&#{};", u32::from(it))
        }
    };
    let lines = cell.lines().enumerate().map(|(index, text)| match round {
        _ if round > LINE_REPAIRS => text.trim().chars().map(encode).collect(),
        _ if round == LINE_REPAIRS || index == line => escape_line(text),
        _ => text.to_string(),
    });
    *cell = lines.collect::<Vec<_>>().join("\n");
    let loss = format!("some markup is shown as plain text: {message}");
    if !slide.losses.contains(&loss) {
        slide.losses.push(loss);
    }
}

/// The place of a cell in the text of the table.
struct CellPosition {
    slide: usize,
    /// 0 for the title, 1 for the text, and more for the notes and the flags.
    column: usize,
    start: usize,
}

/// Writes `slides.tsv` with the columns that the slides need.
fn write_table(slides: &[Slide]) -> (String, Vec<CellPosition>) {
    const NAMES: [&str; 5] = ["title", "subtitle", "notes", "onebyone", "hidden"];
    let flag = |is_set: bool| if is_set { "1" } else { "" };
    let rows: Vec<[&str; 5]> = slides
        .iter()
        .map(|it| {
            [
                &it.title,
                &it.text,
                &*it.notes,
                flag(it.is_one_by_one),
                flag(it.is_hidden),
            ]
        })
        .collect();
    let is_used = |column: &usize| *column < 2 || rows.iter().any(|row| !row[*column].is_empty());
    let columns: Vec<usize> = (0..NAMES.len()).filter(is_used).collect();

    let header: Vec<&str> = columns.iter().map(|column| NAMES[*column]).collect();
    let (mut table, mut cells) = (header.join("\t"), Vec::new());
    for (slide, row) in rows.iter().enumerate() {
        for &column in &columns {
            table.push(if column == 0 { '\n' } else { '\t' });
            let start = table.len();
            // A tab would make the lines of a cell look like rows.
            let text = escape_formula(row[column]).replace('\t', "    ");
            if text.contains(['\n', '"']) {
                table += &format!("\"{}\"", text.replace('"', "\"\""));
            } else {
                table += &text;
            }
            cells.push(CellPosition {
                slide,
                column,
                start,
            });
        }
    }
    (table + "\n", cells)
}

fn write_setting((key, value): &(&str, String)) -> String {
    if *key == "macros" && !value.contains("'''") {
        return format!("{key} = '''\n{value}\n'''\n");
    }
    // A string of JSON is also one of TOML.
    format!("{key} = {}\n", serde_json::Value::from(value.as_str()))
}

fn write_report(deck: &Deck, n_images: usize) -> String {
    let slides = format_count_with_noun(deck.slides.len(), "slide");
    let (images, program) = (
        format_count_with_noun(n_images, "image"),
        deck.dialect.name(),
    );
    let mut report =
        format!("imported {slides} and {images} from {program}\n\nnot carried over:\n");
    report += "  deck: the theme, with its fonts, colours, logos, alignment and transitions\n";
    report.extend(deck.losses.iter().map(|loss| format!("  deck: {loss}\n")));
    let losses = deck.slides.iter().zip(1_usize..);
    let losses = losses.flat_map(|(slide, number)| slide.losses.iter().map(move |it| (it, number)));
    let mut places: BTreeMap<&String, Vec<usize>> = BTreeMap::new();
    for (loss, number) in losses.clone() {
        places.entry(loss).or_default().push(number);
    }
    for (loss, number) in losses {
        let all = &places[loss];
        if all.len() <= REPEATS_MAX {
            report += &format!("  slide {number}: {loss}\n");
        } else if all[0] == number {
            let numbers: Vec<String> = all.iter().map(usize::to_string).collect();
            report += &format!("  slides {}: {loss}\n", numbers.join(", "));
        }
    }
    report.replace(|it: char| it.is_control() && it != '\n', " ")
}
