//! Reads folders of the repository, without what a file manager has left in them.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// macOS and Windows write these into the folders that somebody looks at.
const STRAY_FILES: [&str; 3] = [".DS_Store", "Thumbs.db", "desktop.ini"];

/// Returns the paths of a folder's entries, by name.
pub fn list_folder(folder: &Path) -> BTreeMap<String, PathBuf> {
    let mut paths = BTreeMap::new();
    for entry in fs::read_dir(folder).expect("the folder is there") {
        let entry = entry.expect("it can be listed");
        let name = entry.file_name().to_string_lossy().into_owned();
        if !STRAY_FILES.contains(&name.as_str()) {
            paths.insert(name, entry.path());
        }
    }
    paths
}

/// Adds all files below `folder` to `files`, keyed by `prefix` and their relative path.
pub fn read_files_recursively(folder: &Path, prefix: &str, files: &mut BTreeMap<String, Vec<u8>>) {
    for (name, path) in list_folder(folder) {
        let name = format!("{prefix}{name}");
        if path.is_dir() {
            read_files_recursively(&path, &format!("{name}/"), files);
        } else {
            files.insert(name, fs::read(&path).expect("it can be read"));
        }
    }
}
