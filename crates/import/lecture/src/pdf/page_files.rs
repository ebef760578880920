//! Chooses the names of the files of imported pages, and writes their contents.

use std::collections::BTreeMap;

/// The name of a PDF whose own name is of no use.
const DEFAULT_NAME: &str = "lecture";

/// The files of a deck, by their paths.
pub type Files = BTreeMap<String, Vec<u8>>;

/// Returns the path and the contents of the file of each page.
pub fn write_pages(svgs: &[String], paths: &[String]) -> impl Iterator<Item = (String, Vec<u8>)> {
    paths
        .iter()
        .zip(svgs)
        .map(|(path, svg)| (path.clone(), resolve_page_links(svg, paths).into_bytes()))
}

/// Returns the path of the page with this ID.
pub fn page_path(folder: &str, id: usize) -> String {
    format!("{folder}/page-{id}.svg")
}

/// Returns the name of a file without its extension. It is never empty.
pub fn stem(name: &str) -> &str {
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem).trim();
    if stem.is_empty() { DEFAULT_NAME } else { stem }
}

/// Returns a name for the folder of a PDF that needs no escaping, and has no other meaning in a
/// deck.
pub fn folder_name(file_name: &str) -> String {
    let words: Vec<&str> = stem(file_name)
        .split(|letter: char| !letter.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    let name = words.join("-").to_lowercase();

    match name.as_str() {
        "" | "protocols" | "translations" => DEFAULT_NAME.to_string(),
        _ => name,
    }
}

/// Returns the first of `name`, `name-2`, `name-3` and so on that is not yet a folder of the deck.
pub fn find_unused_folder(name: &str, files: &Files) -> String {
    let mut folder = name.to_string();
    let mut number = 1;
    while has_folder(files, &folder) {
        number += 1;
        folder = format!("{name}-{number}");
    }
    folder
}

fn has_folder(files: &Files, folder: &str) -> bool {
    let prefix = format!("{folder}/");
    files.keys().any(|path| path.starts_with(&prefix))
}

/// Replaces each link to `#page=N` with a link to the file of that page.
fn resolve_page_links(svg: &str, paths: &[String]) -> String {
    let mut parts = svg.split("<a href=\"#page=");
    let mut output = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let (number, rest) = part.split_once('"').unwrap_or_default();
        let file_name = file_name_of_page(number, paths).unwrap_or_default();
        output.extend(["<a href=\"", file_name, "\"", rest]);
    }
    output
}

fn file_name_of_page<'p>(number: &str, paths: &'p [String]) -> Option<&'p str> {
    let number: usize = number.parse().ok()?;
    let path = paths.get(number.checked_sub(1)?)?;
    path.rsplit('/').next()
}
