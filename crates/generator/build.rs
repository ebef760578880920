//! Sets `SYNOD_FILES` to the folder with the templates and scripts that this package embeds.
//!
//! A published package has its own copies, which Cargo makes from the links in this folder. A
//! checkout cannot rely on those links, because Git on Windows turns them into text files.

use std::path::PathBuf;

fn main() {
    let mut folder = PathBuf::from(std::env::var_os("CARGO_MANIFEST_DIR").expect("Cargo sets it"));
    if !folder.join("templates").is_dir() {
        folder.push("../..");
    }
    let folder = folder.display();
    println!("cargo::rustc-env=SYNOD_FILES={folder}");
    // `include_dir!` does not notice new files.
    println!("cargo::rerun-if-changed={folder}/templates");
}
