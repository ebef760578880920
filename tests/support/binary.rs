//! Builds the `synod` command for the tests that run it.
//!
//! Cargo only builds the binaries of the package under test, and the command is in another one.

use std::env;
use std::process::Command;
use std::sync::LazyLock;

/// The path of the command, built from today's sources with the profile of the tests.
/// `SYNOD_BINARY` names another one.
pub fn synod_binary() -> &'static str {
    static PATH: LazyLock<String> =
        LazyLock::new(|| env::var("SYNOD_BINARY").unwrap_or_else(|_| build()));
    &PATH
}

fn build() -> String {
    // A test is `target/PROFILE/deps/NAME`.
    let test = env::current_exe().expect("the test has a path");
    let folder = test.ancestors().nth(2).expect("the test is in `deps`");
    let profile = folder.file_name().expect("the folder has a name");

    let status = Command::new(env!("CARGO"))
        .args(["build", "--quiet", "--bin", "synod"])
        .arg("--profile")
        .arg(if profile == "debug" {
            "dev".as_ref()
        } else {
            profile
        })
        .arg("--target-dir")
        .arg(folder.parent().expect("the folder is in `target`"))
        .current_dir(env!("SYNOD_ROOT"))
        .status();
    assert!(status.expect("cargo starts").success(), "build failed");

    let binary = folder.join(format!("synod{}", env::consts::EXE_SUFFIX));
    binary.display().to_string()
}
