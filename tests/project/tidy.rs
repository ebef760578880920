//! Checks the rules for the repository that Cargo, Clippy and ESLint cannot.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;
use std::process::Command;
use support::files::list_folder;

/// The folders in `crates/` that have several packages.
const GROUPS: [&str; 4] = ["core", "edit", "import", "export"];

/// The core turns a deck into pages, and can be read without any other product.
#[test]
fn the_core_depends_on_no_package_outside_it() {
    let core = root().join("crates/core");
    let names = list_folder(&core).into_keys();
    let arguments = Vec::from_iter(names.map(|name| format!("--package=synod-{name}")));
    let arguments = arguments.iter().map(String::as_str);
    let used = features(&Vec::from_iter(
        arguments.chain(["--edges=normal,build,dev"]),
    ));

    let ours = Vec::from_iter(used.iter().filter(|line| line.starts_with("synod-")));
    assert!(ours.len() > 10, "packages are named differently now");
    for package in ours {
        assert!(package.contains(&*core.to_string_lossy()), "{package}");
    }
}

/// Otherwise the command and its tests would each compile whatever uses such a package.
#[test]
fn the_command_and_its_tests_use_the_same_features() {
    let in_tests = features(&["--workspace", "--edges=normal,build,dev"]);
    let missing: Vec<String> = features(&["--edges=normal,build"])
        .difference(&in_tests)
        .cloned()
        .collect();
    assert!(
        missing.is_empty(),
        "tests turn on more features of these; add them to tests/Cargo.toml: {missing:#?}"
    );
}

#[test]
fn only_the_feature_tools_compiles_the_driver_of_browsers() {
    let plain = features(&["--edges=normal,build"]);
    let with_tools = features(&["--edges=normal,build", "--features=tools"]);
    let has_driver =
        |packages: &BTreeSet<String>| packages.iter().any(|line| line.starts_with("fantoccini "));
    assert!(!has_driver(&plain) && has_driver(&with_tools));

    // Only the command uses these, so little else is compiled twice.
    let may_differ = ["hyper ", "hyper-util ", "time ", "synod-test"];
    for package in plain.difference(&with_tools) {
        let is_known = may_differ.iter().any(|name| package.starts_with(name));
        assert!(is_known, "`tools` turns on more features of {package}");
    }
}

/// rustfmt leaves long comments and strings alone.
#[test]
fn files_have_a_summary_and_short_lines() {
    for (path, text) in sources() {
        let path = path.display();
        assert!(text.starts_with("//! "), "{path} does not say what it is");

        let code = text.split("#[cfg(test)]\nmod ").next().unwrap_or_default();
        for (number, line) in (1..).zip(code.lines()) {
            let is_table = line.trim_start().starts_with("(\"") || line.contains("include_str!");
            assert!(
                line.chars().count() <= 100 || is_table,
                "{path}:{number} has more than 100 characters; wrap it"
            );
        }
    }
}

#[test]
fn the_architecture_map_names_every_folder() {
    let page = fs::read_to_string(root().join("docs/architecture.md")).expect("it is there");
    for (parent, indent) in [
        ("", ""),
        ("src", "  "),
        ("src/cli", "    "),
        ("crates", "  "),
    ]
    .into_iter()
    .map(|(parent, indent)| (parent.to_string(), indent))
    .chain(GROUPS.map(|group| (format!("crates/{group}"), "    ")))
    {
        for entry in fs::read_dir(root().join(&parent)).expect("the folder is there") {
            let entry = entry.expect("it can be listed");
            let name = entry.file_name().to_string_lossy().into_owned();
            if entry.path().is_dir() && !name.starts_with('.') && name != "target" {
                let is_named = page.contains(&format!("\n{indent}{name}/ "));
                assert!(is_named, "the map leaves out {parent}/{name}");
            }
        }
    }
}

/// A lesson consists only of a deck, including its cached search results.
#[test]
fn a_lesson_is_a_folder_with_the_files_of_a_deck() {
    for folder in list_folder(&root().join("lessons")).into_values() {
        let mut names: Vec<String> = list_folder(&folder).into_keys().collect();
        // A lesson may bring drawings, if its slides show them.
        let slides = fs::read_to_string(folder.join("slides.tsv")).expect("it has slides");
        names.retain(|name| !name.ends_with(".svg") || !slides.contains(&format!("]({name}")));
        let deck = [
            ".checks",
            "deck.toml",
            "protocols",
            "scenes.toml",
            "slides.tsv",
        ];
        assert_eq!(names, deck, "{}", folder.display());
    }
}

#[test]
fn every_golden_message_belongs_to_a_test() {
    let tests = include_str!("../bad_input/diagnostics.rs");
    for file in list_folder(&root().join("tests/golden/diagnostics")).into_keys() {
        let quoted = format!("\"{}\"", file.trim_end_matches(".txt"));
        assert!(tests.contains(&quoted), "no test is about {file}");
    }
}

/// Lists the packages that `cargo tree` prints with these arguments, each with its features.
fn features(arguments: &[&str]) -> BTreeSet<String> {
    let tree = Command::new(env!("CARGO"))
        .args(["tree", "--offline", "--locked", "--quiet"])
        .args(["--prefix=none", "--format={p} [{f}]"])
        .args(arguments)
        .current_dir(root())
        .output()
        .expect("cargo starts");
    assert!(
        tree.status.success(),
        "{}",
        String::from_utf8_lossy(&tree.stderr)
    );
    let tree = String::from_utf8(tree.stdout).expect("it is text");
    tree.lines()
        .map(|line| line.trim_end_matches(" (*)").to_string())
        .collect()
}

fn sources() -> Vec<(PathBuf, String)> {
    let files = files(&["src", "crates"], "rs");
    assert!(files.len() > 20, "the sources are somewhere else");
    files
}

/// The files in these folders and their subfolders that have this extension.
pub fn files(folders: &[&str], extension: &str) -> Vec<(PathBuf, String)> {
    let mut files = Vec::new();
    let mut folders: Vec<PathBuf> = folders.iter().map(|folder| root().join(folder)).collect();
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("the folder is there") {
            let path = entry.expect("it can be listed").path();
            if path.is_dir() {
                let is_ours = !path.ends_with("node_modules") && !path.is_symlink();
                folders.extend(is_ours.then_some(path));
            } else if path.extension().is_some_and(|it| it == extension) {
                let text = fs::read_to_string(&path).expect("sources are text");
                files.push((path, text));
            }
        }
    }
    files
}

pub fn root() -> PathBuf {
    PathBuf::from(env!("SYNOD_ROOT"))
}
