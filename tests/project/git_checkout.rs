//! Checks what Git does with our files: it must leave their line endings alone under
//! `core.autocrlf`, its default on Windows, and ignore built pages only where they are built.

use std::fs;
use std::path::Path;
use std::process::Command;
use tempfile::TempDir;

fn run_git(folder: &Path, command: &str) -> String {
    let output = Command::new("git")
        .args(command.split(' '))
        .current_dir(folder)
        .output();
    let output = output.expect("git is installed, as by `tests/run`");
    assert!(output.status.success(), "{output:?}");
    String::from_utf8_lossy(&output.stdout).into_owned()
}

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
        run_git(folder.path(), &format!("-c core.autocrlf=true {command}"));
    }

    for file in files {
        let read = |folder: &Path| fs::read(folder.join(file)).expect("it is there");
        assert!(read(root) == read(&folder.path().join("windows")), "{file}");
    }
}

#[test]
fn built_pages_are_ignored_here_but_not_in_a_copy_of_their_folder() {
    let root = Path::new(env!("SYNOD_ROOT"));
    let folder = TempDir::new().expect("a folder can be made");
    let dist = folder.path().join("dist");
    fs::create_dir(&dist).expect("it can be made");
    for file in [".gitignore", "dist/.gitkeep"] {
        fs::copy(root.join(file), folder.path().join(file)).expect("it can be copied");
    }
    assert!(!root.join("dist/.gitignore").exists());
    for file in [".synod", "index.html"] {
        fs::write(dist.join(file), "").expect("it can be written");
    }

    for (repository, expected) in [
        (folder.path(), ".gitignore\ndist/.gitkeep\n"),
        (&dist, ".gitkeep\n.synod\nindex.html\n"),
    ] {
        run_git(repository, "init");
        run_git(repository, "add -A");
        assert_eq!(run_git(repository, "ls-files"), expected);
    }
}
