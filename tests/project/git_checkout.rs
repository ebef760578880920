//! Checks that Git leaves our line endings alone under `core.autocrlf`, its default on Windows.

use std::fs;
use std::path::Path;
use std::process::Command;
use tempfile::TempDir;

#[test]
fn a_checkout_on_windows_has_the_same_bytes() {
    let root = Path::new(env!("SYNOD_ROOT"));
    let folder = TempDir::new().expect("a folder can be made");
    let files = [
        ".gitattributes",
        "content/slides.tsv",
        "web/bundles/live.js",
        "templates/style/page.css",
        "tests/spreadsheets/excel-german.csv",
    ];
    for file in files {
        let copy = folder.path().join(file);
        fs::create_dir_all(copy.parent().expect("it has one")).expect("it can be made");
        fs::copy(root.join(file), copy).expect("it can be copied");
    }

    for command in ["init", "add .", "checkout-index --all --prefix=windows/"] {
        let output = Command::new("git")
            .args(["-c", "core.autocrlf=true"])
            .args(command.split(' '))
            .current_dir(folder.path())
            .output();
        let output = output.expect("git is installed, as by `tests/run`");
        assert!(output.status.success(), "{output:?}");
    }

    for file in files {
        let read = |folder: &Path| fs::read(folder.join(file)).expect("it is there");
        assert!(read(root) == read(&folder.path().join("windows")), "{file}");
    }
}
