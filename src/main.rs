//! The `synod` command; see [`synod_slides::cli`].

use include_dir::{Dir, include_dir};
use std::process::ExitCode;

/// The deck about Paxos and the lessons, which `synod new` copies. They are embedded here rather
/// than in the library, so that changing a caption recompiles only this file.
static CONTENT: Dir<'static> = include_dir!("$CARGO_MANIFEST_DIR/content");
static LESSONS: Dir<'static> = include_dir!("$CARGO_MANIFEST_DIR/lessons");

fn main() -> ExitCode {
    synod_slides::cli::run(&CONTENT, &LESSONS)
}
