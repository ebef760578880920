//! Runs the `synod` command on a deck in a temporary folder.

use crate::binary::synod_binary;
use crate::deck::HEADER;
use std::fs;
use std::path::Path;
use std::process::{Command, Output};
use tempfile::TempDir;

/// Runs `synod` in `folder`.
pub fn run_synod(folder: &Path, arguments: &[&str]) -> Output {
    synod_command(folder, arguments)
        .output()
        .expect("synod starts")
}

/// Prepares to run `synod` in `folder`.
pub fn synod_command(folder: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(synod_binary());
    command.current_dir(folder).args(arguments);
    command
}

/// Returns standard output and standard error as text.
pub fn stdout_and_stderr(output: &Output) -> (String, String) {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (text(&output.stdout), text(&output.stderr))
}

/// Creates a temporary folder that contains a deck of two slides.
pub fn create_temp_deck() -> TempDir {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let content = folder.path().join("content");
    fs::create_dir(&content).expect("it is new");
    fs::write(content.join("deck.toml"), "title = \"A deck\"\n").expect("it can be written");
    fs::write(
        content.join("slides.tsv"),
        format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tC\tD\t1\t1\t1\t0\n"),
    )
    .expect("it can be written");
    folder
}

pub fn contains_bytes(haystack: &[u8], needle: &[u8]) -> bool {
    haystack
        .windows(needle.len())
        .any(|window| window == needle)
}
