//! Turns the files of an uploaded archive into the files of a project.

use generator::archive::Files;
use generator::site::read::deck_files::{
    CONTENT_FOLDER, SETTINGS_FILE, TEMPLATES_FOLDER, classify_file, is_dotfile_or_node_modules,
    marks_deck, split_folder_and_name,
};

/// Finds the deck in an archive, whether the author has packed the project or only its `content/`.
/// Returns its files by their paths in a project, and the names of the files that are left out.
pub fn split_project_and_omitted_files(archive: Files) -> (Files, Vec<String>) {
    let Some(deck_folder) = find_deck_folder(&archive) else {
        return Default::default();
    };
    let (root, prefix) = match deck_folder.strip_suffix(CONTENT_FOLDER) {
        Some(root) => (root, ""),
        None => (deck_folder.as_str(), CONTENT_FOLDER),
    };

    let mut project = Files::new();
    let mut omitted = Vec::new();
    for (name, bytes) in archive {
        let relative = name.strip_prefix(root);
        let path = relative.map(|name| format!("{prefix}{name}"));
        match path.filter(|path| is_deck_or_template_path(path)) {
            Some(path) => {
                project.insert(path, bytes);
            }
            None => omitted.extend(omitted_file_display_name(relative.unwrap_or(&name))),
        }
    }
    omitted.dedup();
    (project, omitted)
}

/// If there are several decks, the outermost one with settings is meant.
fn find_deck_folder(archive: &Files) -> Option<String> {
    let (folder, _) = archive
        .keys()
        .map(|path| split_folder_and_name(path))
        .filter(|(_, name)| marks_deck(name))
        .min_by_key(|&(folder, name)| {
            let lacks_settings = name != SETTINGS_FILE;
            (lacks_settings, folder.len(), folder)
        })?;
    Some(folder.to_string())
}

fn is_deck_or_template_path(path: &str) -> bool {
    match path.strip_prefix(CONTENT_FOLDER) {
        Some(name) => classify_file(name).is_some(),
        None => path.starts_with(TEMPLATES_FOLDER),
    }
}

/// Returns the name under which to report a file that is left out, or `None` if it is generated. A
/// hidden folder such as `.git` is reported as a whole.
fn omitted_file_display_name(path: &str) -> Option<String> {
    let mut name = String::new();
    for part in path.split_inclusive('/') {
        if ["__MACOSX/", ".DS_Store", "dist/"].contains(&part) || part.starts_with("._") {
            return None;
        }
        name.push_str(part);
        if is_dotfile_or_node_modules(part) {
            break;
        }
    }
    Some(name)
}
