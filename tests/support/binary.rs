//! Builds the `synod` command for the tests that run it.
//!
//! Cargo only builds the binaries of the package under test, and the command is in another one.

use escargot::CargoBuild;
use std::env;
use std::path::Path;
use std::sync::LazyLock;

/// The path of the command, built from today's sources with the profile of the tests.
/// `SYNOD_BINARY` names another one.
pub fn synod_binary() -> &'static str {
    static PATH: LazyLock<String> =
        LazyLock::new(|| env::var("SYNOD_BINARY").unwrap_or_else(|_| build()));
    &PATH
}

fn build() -> String {
    let root = Path::new(env!("SYNOD_ROOT"));
    let mut cargo = CargoBuild::new()
        .manifest_path(root.join("Cargo.toml"))
        .bin("synod");
    if env!("SYNOD_PROFILE") == "release" {
        cargo = cargo.release();
    }
    // Tests run in `tests/`, where a relative path would name another folder.
    if let Some(folder) = env::var_os("CARGO_TARGET_DIR") {
        cargo = cargo.target_dir(root.join(folder));
    }

    let built = cargo.run().unwrap_or_else(|error| panic!("{error}"));
    built.path().display().to_string()
}
