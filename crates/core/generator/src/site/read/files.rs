//! Finds the tables and other files of a deck by name, and gives advice about misnamed ones.

use crate::site::inputs::{Folder, Inputs, TRANSLATIONS_DIR, is_slide_table};
use diagnostic::{Diagnostic, Diagnostics, Source};
use std::collections::BTreeSet;
use std::sync::Arc;
use table::schema::Schema;
use table::sheet;

/// The file extensions of tables.
pub const TABLE_EXTENSIONS: [&str; 5] = ["tsv", "csv", "xlsx", "xlsm", "ods"];

/// Returns the name of the file from which the table `name` is read.
pub fn find_table_file(content: &Folder, name: &str) -> Option<String> {
    table_file_candidates(name)
        .into_iter()
        .find(|file| content.files.contains_key(file))
}

/// Returns whether two versions of a deck have the same files, apart from the table of slides.
pub(crate) fn differ_only_in_slides(before: &Inputs, now: &Inputs) -> bool {
    let table = find_table_file(&now.content, "slides");
    let [old_files, new_files] = [before, now].map(|inputs| {
        let files = inputs.content.files.iter();
        files.filter(|(name, _)| Some(*name) != table.as_ref())
    });
    old_files.eq(new_files) && before.templates == now.templates && before.checks == now.checks
}

/// Returns whether the file of a table is named as a spreadsheet, as opposed to text.
pub(super) fn has_spreadsheet_extension(file: &str) -> bool {
    sheet::EXTENSIONS
        .iter()
        .any(|extension| file.ends_with(extension))
}

/// Loads the table `name`, which has the columns of `schema`. Spreadsheet cells are formatted for
/// `language`.
///
/// Reports an error and returns `None` if several files or sheets could be meant: an old one may
/// show what its author has hidden since, and an edit may go to the wrong one.
pub fn load_table(
    content: &Folder,
    name: &str,
    schema: &dyn Schema,
    language: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Arc<Source>> {
    let candidates = table_file_candidates(name);
    let Some(file) = find_table_file(content, name) else {
        return load_required_file(content, &candidates[0], diagnostics);
    };

    let mut is_ambiguous = false;
    for other in content.files.keys().filter(|other| **other != file) {
        // Windows and macOS ignore the case of names, and a deck must mean the same everywhere.
        if (candidates.iter()).any(|candidate| candidate.eq_ignore_ascii_case(other)) {
            is_ambiguous = true;
            diagnostics.push(ambiguous_table_error(content, &file, other));
        } else if is_copy_of_table(other, name) {
            diagnostics.push(ignored_copy_warning(content, name, &file, other));
        }
    }

    let (path, bytes) = (content.display_path(&file), &content.files[&file]);
    if is_ambiguous {
        None
    } else if has_spreadsheet_extension(&file) {
        sheet::read_unambiguous_spreadsheet(&path, bytes, schema, language, diagnostics)
    } else if sheet::is_spreadsheet(&file, bytes) {
        diagnostics.push(misnamed_spreadsheet_error(path));
        None
    } else {
        load_required_file(content, &file, diagnostics)
    }
}

/// Builds the error for `other`, which could be the same table as `file`.
fn ambiguous_table_error(content: &Folder, file: &str, other: &str) -> Diagnostic {
    let span = Source::new(other_table_path(content, other), "").span(0..0);
    let message = format!("cannot tell whether to read `{file}` or `{other}`");
    Diagnostic::error(span, message)
        .help("keep the one that you edit, and delete the other or move it to another folder")
}

/// Builds the error for a spreadsheet that has been copied over a table of text.
fn misnamed_spreadsheet_error(path: String) -> Diagnostic {
    let span = Source::new(path, "").span(0..0);
    Diagnostic::error(span, "this is a spreadsheet with the name of a text file")
        .help("rename it so that it ends in `.xlsx`, or in `.ods` if it is from LibreOffice")
}

/// Builds the warning for `copy`, which seems to be a copy of `file`, the table `name`.
fn ignored_copy_warning(content: &Folder, name: &str, file: &str, copy: &str) -> Diagnostic {
    let mut help = "keep only the one that you edit".to_string();
    if let Some(hint) = table_conversion_hint(copy, name) {
        help += &format!("; to use this one, remove `{file}` and {hint}");
    }
    let span = Source::new(other_table_path(content, copy), "").span(0..0);
    let message = format!("this table is ignored, because `{file}` also exists");
    Diagnostic::warning(span, message).help(help)
}

/// Returns the path of a table that is not read, for messages.
fn other_table_path(content: &Folder, file: &str) -> String {
    // A table of slides would be shown with the path of the one that is read.
    if is_slide_table(file) {
        format!("{}/{file}", content.name)
    } else {
        content.display_path(file)
    }
}

/// Returns the text of a file, which is empty if the file is missing. That is an error only if
/// another file has nearly its name.
pub(crate) fn load_optional_file(
    content: &Folder,
    name: &str,
    diagnostics: &mut Diagnostics,
) -> Arc<Source> {
    let is_intended =
        content.files.contains_key(name) || misnamed_file_hint(content, name).is_some();
    let source = is_intended.then(|| load_required_file(content, name, diagnostics));
    (source.flatten()).unwrap_or_else(|| Source::new(content.display_path(name), ""))
}

/// Returns the text of a required file. Reports an error if it is missing.
pub(crate) fn load_required_file(
    content: &Folder,
    name: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Arc<Source>> {
    let path = content.display_path(name);
    if let Some(bytes) = content.files.get(name) {
        return Some(Source::from_bytes(&path, bytes, diagnostics));
    }

    let empty_source = Source::new(path.as_str(), "");
    let missing = Diagnostic::error(empty_source.span(0..0), format!("`{path}` is missing"));

    let language = name
        .strip_prefix(TRANSLATIONS_DIR)
        .and_then(|name| name.split('.').next());
    let help = match (misnamed_file_hint(content, name), language) {
        (Some(help), _) => help,
        (None, Some(language)) => format!("to create it, run `synod translate {language}`"),
        (None, None) => "to create a deck, run `synod new DIR`".to_string(),
    };
    diagnostics.push(missing.help(help));
    None
}

/// Returns the tags of the languages that have a table in the folder `translations`.
pub fn translation_languages(content: &Folder) -> BTreeSet<&str> {
    let names = content
        .files
        .keys()
        .filter_map(|name| name.strip_prefix(TRANSLATIONS_DIR));
    // A copy may be called `de (1).csv`.
    names
        .filter(|name| has_table_extension(name))
        .filter_map(|name| name.split(['.', ' ']).next())
        .collect()
}

/// Warns about translations in an unsupported format, such as Excel's `de.txt`.
pub(crate) fn warn_about_ignored_translations(content: &Folder, diagnostics: &mut Diagnostics) {
    for path in content
        .files
        .keys()
        .filter(|path| !has_table_extension(path))
    {
        let name = path.strip_prefix(TRANSLATIONS_DIR);
        let language = name.and_then(|name| name.split(['.', ' ']).next());
        // Unlike a `readme.txt`, a translation begins with a language code.
        let is_code =
            |tag: &&str| matches!(tag.split(['-', '_']).next().map(str::len), Some(2 | 3));
        let Some(language) = language.filter(is_code) else {
            continue;
        };

        let table = format!("{TRANSLATIONS_DIR}{language}");
        let help =
            table_conversion_hint(path, &table).unwrap_or(format!("rename it to `{table}.tsv`"));
        let file = Source::new(format!("{}/{path}", content.name), "");
        let warning = Diagnostic::warning(file.span(0..0), "this translation is ignored");
        diagnostics.push(warning.help(help));
    }
}

fn has_table_extension(file_name: &str) -> bool {
    let extension = file_name.rsplit('.').next().unwrap_or_default();
    TABLE_EXTENSIONS.contains(&extension.to_lowercase().as_str())
}

/// Returns the possible file names of the table `name`.
fn table_file_candidates(name: &str) -> [String; 5] {
    TABLE_EXTENSIONS.map(|extension| format!("{name}.{extension}"))
}

/// Returns a hint if another file is probably meant to be `name`: it has nearly this name, or is
/// the only table.
fn misnamed_file_hint(content: &Folder, name: &str) -> Option<String> {
    let (stem, extension) = name.rsplit_once('.')?;
    if extension == "toml" {
        let is_near = |other: &&String| other.to_lowercase().starts_with(name);
        let other = content.files.keys().find(is_near)?;
        return Some(format!(
            "rename `{other}` to `{name}`; Windows may hide the file extension"
        ));
    }

    let folder = stem.rfind('/').map_or("", |end| &stem[..=end]);
    let mut tables = content.files.keys().filter(|other| {
        let rest = other.strip_prefix(folder);
        rest.is_some_and(|rest| !rest.contains('/')) && intended_table_extension(other).is_some()
    });
    let other = tables
        .clone()
        .find(|other| is_copy_of_table(other, stem))
        // Any table in the deck's own folder may be the slides, but another translation is just
        // another language.
        .or_else(|| tables.next().filter(|_| folder.is_empty()));
    if let Some(other) = other {
        return table_conversion_hint(other, stem);
    }

    // Excel saves tab-separated tables as `.txt`, but so many other files have that extension that
    // the hint is only conditional.
    let names = content.files.keys().filter(|_| folder.is_empty());
    let texts = names.filter(|other| other.to_lowercase().ends_with(".txt"));
    let text = texts.min_by_key(|other| !other.to_lowercase().contains(stem))?;
    Some(format!("if `{text}` is the table, rename it to `{name}`"))
}

/// Returns whether a file seems to be a copy of the table `name`: `slides (1).csv`,
/// `Lecture - slides.csv`, `slides.xlsx.csv`.
fn is_copy_of_table(file: &str, name: &str) -> bool {
    let (folder, name) = name.split_at(name.rfind('/').map_or(0, |end| end + 1));
    let file = file.strip_prefix(folder).unwrap_or_default();

    let lower = file.to_lowercase();
    let mut words = lower.split(|letter: char| !letter.is_alphanumeric() && letter != '/');
    intended_table_extension(file).is_some() && words.any(|word| word == name.to_lowercase())
}

/// Returns the extension that a table file should have, or an empty string if it has to be
/// converted by another program. Returns `None` if the file is not a table.
fn intended_table_extension(file: &str) -> Option<&'static str> {
    let lower = file.to_lowercase();
    let mut extensions = lower.rsplit('.');
    let known = |extension: &str| {
        TABLE_EXTENSIONS
            .into_iter()
            .find(|known| *known == extension)
    };
    match extensions.next()? {
        "xls" | "xlsb" | "xltx" | "fods" | "ots" | "numbers" | "gsheet" => Some(""),
        "tab" | "slides" => Some("tsv"),
        "txt" => match extensions.next()? {
            // Excel saves tab-separated tables under this name, and a browser may add a number.
            stem if stem.trim_end_matches(|letter: char| !letter.is_alphabetic()) == "slides" => {
                Some("tsv")
            }
            // Windows hides extensions, so `slides.tsv.txt` looks like `slides.tsv`.
            extension => known(extension),
        },
        extension => known(extension),
    }
}

/// Returns a hint on how to turn `file` into the table `name`.
fn table_conversion_hint(file: &str, name: &str) -> Option<String> {
    Some(match intended_table_extension(file)? {
        "" => {
            format!(
                "open `{file}` in your spreadsheet program and save it as an Excel workbook, \
                 `{name}.xlsx`"
            )
        }
        extension => format!("rename `{file}` to `{name}.{extension}`"),
    })
}
