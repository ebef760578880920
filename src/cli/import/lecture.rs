//! Turns a lecture from another program into a new deck, or adds the pages of a PDF to a deck.

use crate::cli::arguments::Options;
use crate::cli::core::fs::{disk, files, locate};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_unless_quiet, print_warning, shell_quote};
use crate::cli::edit::new_deck::{command_to_watch, write_deck_folder};
use crate::cli::edit::watch::save::save_files;
use crate::cli::failure::Failure;
use crate::cli::import::pdf_reader::{self, SlidePart, convert_pdf};
use diagnostic::format_count_with_noun;
use editor::Workspace;
use editor::error::EditError;
use generator::site::Inputs;
use generator::site::read::files::TABLE_EXTENSIONS;
use lecture::markdown::{MARP_SETTINGS, import_markdown};
use lecture::pdf::{self, PdfDocument};
use markup::image;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The extensions of the files of other programs, which can all export a PDF.
const EXPORTING_FORMATS: [&str; 8] = ["key", "odp", "pps", "ppsx", "ppt", "pptx", "tex", "typ"];
/// The files and folders that mark the root of a repository.
const ROOT_MARKERS: [&str; 3] = [".git", "_quarto.yml", "package.json"];
/// The number of levels below a folder of themes in which style sheets are looked for.
const SHEET_FOLDER_DEPTH_MAX: usize = 8;

/// Imports the lecture in `file`.
pub fn import_lecture(
    options: &Options,
    file: &Path,
    dir: Option<PathBuf>,
    part: Option<SlidePart>,
) -> Result<(), Failure> {
    let fail = |message: &str| Failure::System(format!("`{}` {message}", file.shown()));
    let refuse = |message: &str| Failure::Usage(fail(message).into_message());
    let extension = file
        .extension()
        .unwrap_or_default()
        .to_string_lossy()
        .to_lowercase();
    if EXPORTING_FORMATS.contains(&extension.as_str()) {
        return Err(refuse(
            "is in an unsupported format; export it as PDF and import that",
        ));
    }
    if TABLE_EXTENSIONS.contains(&extension.as_str()) {
        let table = shell_quote(&file.to_string_lossy());
        return Err(refuse(&format!(
            "is a table, which needs no import; run `synod build {table}`"
        )));
    }
    let bytes = disk::read_file_with_limit(file, pdf_reader::FILE_BYTES_MAX as u64)
        .map_err(|failure| failure.with_note("nothing was imported"))?
        .ok_or_else(|| fail("does not exist; check the path"))?;

    let name = file.file_name().unwrap_or_default().to_string_lossy();
    let default_dir = || PathBuf::from(file.file_stem().unwrap_or_default());
    if extension != "pdf" && !bytes.starts_with(b"%PDF-") {
        if part.is_some() {
            return Err(refuse("is not a PDF; leave out `--slide`"));
        }
        let lecture =
            LectureFiles::new(file).map_err(|it| fail(&format!("cannot be read: {it}")))?;
        let list_sheets = |folder: &str| lecture.list_sheets(folder, SHEET_FOLDER_DEPTH_MAX);
        let deck = import_markdown(&name, &bytes, &|path| lecture.read(path), &list_sheets)
            .map_err(|it| fail(format!("{it}\n{}", lecture.report()).trim_end()))?;
        let dir = dir.unwrap_or_else(default_dir);
        write_deck_folder(&dir, deck.files)?;
        return print_next_step(options, &(deck.report + &lecture.report()), &dir);
    }

    let (document, warnings) = convert_pdf(&name, bytes, part).map_err(|it| fail(&it))?;
    for warning in warnings {
        print_warning(options, &warning);
    }
    let has_pages = |deck: Inputs| pdf::has_imported_pages(&deck.content.files);
    if dir.is_none() && files::read_deck(options).is_ok_and(has_pages) {
        return import_into_deck(options, document);
    }

    let dir = dir.unwrap_or_else(default_dir);
    let deck_options = locate::options_for_deck(options, &dir);
    if deck_options.table.is_some() || locate::is_deck_folder(&deck_options.content) {
        return import_into_deck(&deck_options, document);
    }
    write_deck_folder(&dir, pdf::create_deck(&document))?;
    let n_slides = format_count_with_noun(document.pages.len(), "slide");
    print_next_step(options, &format!("{name}: {n_slides}"), &dir)
}

/// Reads the files that a lecture refers to. A lecture from a stranger must not be able to quote
/// private files, so its text files have to be in its repository once links are resolved.
struct LectureFiles {
    folder: PathBuf,
    root: PathBuf,
    refused: RefCell<BTreeSet<String>>,
}

impl LectureFiles {
    fn new(file: &Path) -> std::io::Result<LectureFiles> {
        let folder = disk::parent_folder(file).canonicalize()?;
        let is_root = |it: &&Path| ROOT_MARKERS.iter().any(|name| it.join(name).exists());
        let root = folder
            .ancestors()
            .find(is_root)
            .unwrap_or(&folder)
            .to_path_buf();
        Ok(LectureFiles {
            folder,
            root,
            refused: RefCell::default(),
        })
    }

    fn read(&self, path: &str) -> Option<Vec<u8>> {
        let exact = self.folder.join(path).canonicalize().ok();
        let real = exact.or_else(|| find_ignoring_case(&self.folder, path)?.canonicalize().ok())?;
        let extension = path.rsplit('.').next().unwrap_or_default().to_lowercase();
        // A link with a harmless name can point to `.env`. The lecture's own folders may be hidden.
        let is_marp_settings =
            |name: &&str| real.ends_with(name) && Path::new(path).ends_with(name);
        let is_hidden = real
            .ancestors()
            .skip(usize::from(MARP_SETTINGS.iter().any(is_marp_settings)))
            .take_while(|it| !self.folder.starts_with(it))
            .filter_map(Path::file_name)
            .any(|name| name.to_string_lossy().starts_with('.'));
        if !image::EXTENSIONS.contains(&extension.as_str())
            && (is_hidden || !real.starts_with(&self.root))
        {
            self.refused
                .borrow_mut()
                .insert(path.replace(char::is_control, " "));
            return None;
        }
        disk::read_file_with_limit(&real, image::FILE_BYTES_MAX as u64).ok()?
    }

    /// Lists the CSS files in a folder of the repository, and `depth` levels below it.
    fn list_sheets(&self, folder: &str, depth: usize) -> Vec<String> {
        let real = self.folder.join(folder).canonicalize().ok();
        let inside = real.filter(|real| real.starts_with(&self.root));
        let entries = inside.and_then(|real| real.read_dir().ok());

        let mut sheets = Vec::new();
        for entry in entries.into_iter().flatten().flatten() {
            let name = entry.file_name().to_string_lossy().into_owned();
            if name.starts_with('.') || name == "node_modules" {
                continue;
            }
            // A link does not count as a folder, so there are no cycles.
            if depth > 0 && entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                sheets.extend(self.list_sheets(&format!("{folder}{name}/"), depth - 1));
            } else if name.to_lowercase().ends_with(".css") {
                sheets.push(format!("{folder}{name}"));
            }
        }
        sheets.sort();
        sheets
    }

    /// Returns a line of the report for each file that was refused.
    fn report(&self) -> String {
        let root = self.root.shown();
        let describe = |path: &String| {
            format!(
                "  deck: `{path}` was skipped: it is hidden or outside {root}; copy it into that \
                 folder\n"
            )
        };
        self.refused.borrow().iter().map(describe).collect()
    }
}

/// Finds a file as Windows and macOS do, on which most lectures are written.
fn find_ignoring_case(folder: &Path, path: &str) -> Option<PathBuf> {
    path.split('/')
        .try_fold(folder.to_path_buf(), |folder, name| {
            if folder.join(name).exists() {
                return Some(folder.join(name));
            }
            let entries = folder.read_dir().ok()?.flatten();
            let matching = entries.filter(|it| it.file_name().eq_ignore_ascii_case(name));
            let found = matching.map(|entry| entry.path()).min();
            found.or_else(|| find_extension_of_any_owner(&folder, name))
        })
}

/// Quarto installs an extension from GitHub as `_extensions/OWNER/NAME`, but decks only say `NAME`.
fn find_extension_of_any_owner(folder: &Path, name: &str) -> Option<PathBuf> {
    if !folder.ends_with("_extensions") {
        return None;
    }
    let owners = folder.read_dir().ok()?.flatten();
    let paths = owners.map(|owner| owner.path().join(name));
    paths.filter(|path| path.is_dir()).min()
}

fn print_next_step(options: &Options, report: &str, dir: &Path) -> Result<(), Failure> {
    let (report, command) = (report.trim_end(), command_to_watch(dir));
    let next = "To edit it and add interactive slides, run:";
    let text = format!(
        "{report}\n\nThe deck is in {}. {next}\n\n  {command}\n",
        dir.shown()
    );
    print_unless_quiet(options, &text)
}

fn import_into_deck(options: &Options, document: PdfDocument) -> Result<(), Failure> {
    let mut workspace = Workspace::default();
    workspace.set_inputs(files::read_deck(options)?);
    let summary = workspace
        .import_pdf(document, &mut |changes| save_files(options, changes))
        .map_err(|error| {
            Failure::System(describe_error(error)).with_note("nothing was imported")
        })?;
    print_unless_quiet(options, &format!("{summary}\n"))
}

fn describe_error(error: EditError) -> String {
    let EditError::Rejected { problems } = error else {
        return "the deck changed during the import".to_string();
    };
    let messages: Vec<String> = problems
        .into_iter()
        .map(|problem| problem.message)
        .collect();
    messages.join("; ")
}
