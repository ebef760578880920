//! Sets `SYNOD_FILES` to the folder with the templates and scripts that this package embeds. It
//! is relative to the package, because Cargo does not run this again when a checkout is renamed.
//!
//! A published package has its own copies, which Cargo makes from the links in this folder. A
//! checkout cannot rely on those links, because Git on Windows turns them into text files.

#![expect(clippy::disallowed_macros, reason = "Cargo reads what this prints")]

use std::path::Path;

fn main() {
    let has_copies = Path::new("templates").is_dir();
    let folder = if has_copies { "." } else { "../../.." };
    println!("cargo::rustc-env=SYNOD_FILES={folder}");
    // `include_dir!` does not notice new files.
    println!("cargo::rerun-if-changed={folder}/templates");
    println!("cargo::rerun-if-changed={folder}/web/bundles/css");
}
