//! Reads the files of a studio from the folder that `src/studio/build` has written.

use crate::cli::core::fs::disk;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::failure::Failure;
use generator::archive::Files;
use std::path::Path;

const PAGE: &str = "index.html";
/// The files in the folder of a version, which the page names.
const VERSIONED_FILES: [&str; 9] = [
    "code.js",
    "edit.js",
    "lessons.tar.xz",
    "loader.js",
    "main.js",
    "pdf.wasm.xz",
    "pdf_worker.js",
    "synod.wasm.xz",
    "worker.js",
];
/// The files beside the page.
const SHARED_FILES: [&str; 4] = [
    "service.js",
    "LICENSE-APACHE",
    "LICENSE-MIT",
    "THIRD-PARTY-NOTICES.txt",
];
/// The maximum size of a file, in bytes.
const BYTES_MAX: u64 = 1 << 24;

/// Reads the page and the files of its version, by their paths. The folder may have others, too.
pub fn read_studio_files(folder: &Path) -> Result<Files, Failure> {
    let missing = |name: &str| {
        let folder = folder.shown();
        Failure::System(format!(
            "`{folder}` has no {name}; unzip a release's studio there, or build it with \
             `src/studio/build {folder}`"
        ))
    };
    let read = |name: &str| {
        disk::read_file_with_limit(&folder.join(name), BYTES_MAX)?.ok_or_else(|| missing(name))
    };

    let page = read(PAGE)?;
    let version = find_version(&String::from_utf8_lossy(&page)).ok_or_else(|| missing("studio"))?;
    let mut files = Files::from([(PAGE.to_string(), page)]);
    let versioned = VERSIONED_FILES.map(|name| format!("{version}/{name}"));
    for name in SHARED_FILES.map(String::from).into_iter().chain(versioned) {
        let bytes = read(&name)?;
        files.insert(name, bytes);
    }
    Ok(files)
}

/// Returns the name of the folder from which the page loads its script.
fn find_version(page: &str) -> Option<String> {
    let (before, _) = page.rsplit_once("/main.js\"")?;
    let (_, hash) = before.rsplit_once("src=\"v-")?;
    let is_hash = hash.bytes().all(|byte| byte.is_ascii_hexdigit());
    is_hash.then(|| format!("v-{hash}"))
}

#[cfg(test)]
mod tests {
    use super::{PAGE, SHARED_FILES, VERSIONED_FILES, read_studio_files};
    use std::fs;

    #[test]
    fn only_the_files_of_the_version_that_the_page_names_are_read() {
        let folder = tempfile::tempdir().expect("a folder can be made");
        let write = |name: &str, text: &str| {
            let path = folder.path().join(name);
            fs::create_dir_all(path.parent().expect("it is inside")).expect("it can be made");
            fs::write(path, text).expect("it can be written");
        };
        for name in SHARED_FILES {
            write(name, "");
        }
        for prefix in ["v-0a/", "v-1b/"] {
            write(PAGE, &format!("<script src=\"{prefix}main.js\"></script>"));
            assert!(read_studio_files(folder.path()).is_err());

            let names = VERSIONED_FILES.map(|name| format!("{prefix}{name}"));
            for name in &names {
                write(name, "");
            }
            let files = read_studio_files(folder.path()).ok();
            let files = files.expect("it is complete");
            assert_eq!(files.len(), 1 + SHARED_FILES.len() + names.len());
            assert!(names.iter().all(|name| files.contains_key(name)));
        }
    }
}
