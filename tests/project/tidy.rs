//! Checks the rules for our source code that Cargo and Clippy cannot: layers within a package,
//! import cycles, and which modules may do input and output.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use support::files::list_folder;

/// The modules of the generator. Each may use the layers before its own, and other packages.
const LAYERS: [&[&str]; 10] = [
    &["measure"],
    &["deck"],
    &["scene"],
    &["pseudocode"],
    &["moment"],
    &["assemble", "authoring"],
    &["draw", "verify"],
    &["rules"],
    &["page"],
    &["archive", "site"],
];
const GENERATOR: &str = "crates/generator/src";

/// The modules that their own parts import in turn: a `Scene` holds its diagram, palette and
/// exercise, which are computed from it. Modules leave this list, and none joins it.
const KNOWN_CYCLES: [&str; 2] = ["scene", "scene::exercise"];

#[test]
fn modules_import_only_from_lower_layers() {
    for (path, text) in files(&[GENERATOR], "rs") {
        let Some(module) = top_module(&path) else {
            continue;
        };
        let own_layer = layer(&module).unwrap_or_else(|| panic!("`{module}` has no layer"));
        let path = path.display();
        assert!(!text.contains("super::super"), "{path} hides an import");

        for import in imports(&text) {
            let used = import.split("::").next().unwrap_or_default();
            // What has no layer is a package in `crates/`.
            let is_lower = layer(used).is_none_or(|layer| layer < own_layer);
            assert!(used == module || is_lower, "{path} uses {used}");
        }
    }
}

#[test]
fn imports_form_no_cycle() {
    let packages = list_folder(&root().join("crates")).into_values();
    for package in packages.chain([root()]) {
        let mut graph = import_graph(&package.join("src"));

        // A module that imports none of the remaining ones is not on a cycle.
        loop {
            let remaining: BTreeSet<String> = graph.keys().cloned().collect();
            graph.retain(|_, used| !used.is_disjoint(&remaining));
            if graph.len() == remaining.len() {
                break;
            }
        }
        assert!(
            graph.is_empty(),
            "in {}, these modules are on a cycle or lead to one: {graph:#?}",
            package.display()
        );
    }
}

/// Maps each module of a package to the other modules that it imports.
fn import_graph(src: &Path) -> BTreeMap<String, BTreeSet<String>> {
    let mut modules = BTreeMap::new();
    for (path, text) in files(&[src.to_str().expect("it is text")], "rs") {
        let path = path.strip_prefix(src).expect("it is inside");
        let name = path.with_extension("").display().to_string();
        let name = name.replace(['/', '\\'], "::");
        modules.insert(name.trim_end_matches("::mod").to_string(), imports(&text));
    }

    let is_within =
        |path: &str, module: &str| format!("{path}::").starts_with(&format!("{module}::"));
    let mut graph = BTreeMap::new();
    for (name, imports) in &modules {
        // The names are sorted, so the last match is the innermost module.
        let used = imports
            .iter()
            .filter_map(|path| modules.keys().rfind(|module| is_within(path, module)))
            .filter(|module| *module != name)
            .filter(|module| !KNOWN_CYCLES.contains(&module.as_str()) || !is_within(name, module));
        graph.insert(name.clone(), used.cloned().collect());
    }
    graph
}

/// The paths after `crate::` in a file without its tests, with `{…}` expanded.
fn imports(text: &str) -> BTreeSet<String> {
    let code = text
        .split("#[cfg(test)]")
        .next()
        .unwrap_or_default()
        .lines();
    let code = code
        .filter(|line| !line.trim_start().starts_with("//") && !line.contains("#[cfg_attr(test"))
        .collect::<String>();
    let is_path = |c: char| c.is_alphanumeric() || matches!(c, '_' | ':');
    let path = |from: &str| from.chars().take_while(|c| is_path(*c)).collect::<String>();
    let mut all = BTreeSet::new();
    for (at, _) in code.match_indices("crate::") {
        let rest = &code[at + 7..];
        let whole = path(rest);
        match rest[whole.len()..]
            .strip_prefix('{')
            .and_then(|inner| inner.split_once('}'))
        {
            Some((inner, _)) => {
                all.extend(
                    inner
                        .split(',')
                        .map(|item| format!("{whole}{}", path(item.trim()))),
                );
            }
            None => {
                all.insert(whole);
            }
        }
    }
    all
}

/// Otherwise the command and its tests would each compile whatever uses such a package.
#[test]
fn the_command_and_its_tests_use_the_same_features() {
    let features = |arguments: &[&str]| -> BTreeSet<String> {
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
    };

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
fn only_the_command_line_does_input_and_output() {
    let forbidden = [
        "std::fs",
        "std::net",
        "std::env",
        "std::process",
        "std::time",
        "println!",
        "eprint",
        "std::io::std",
    ];
    for (path, text) in sources() {
        let is_tool = path.ends_with("build.rs") || path.ends_with("script_types.rs");
        if path.starts_with(root().join("src")) || is_tool {
            continue;
        }
        for name in forbidden {
            assert!(!text.contains(name), "{} uses {name}", path.display());
        }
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
        ("crates", "  "),
        (GENERATOR, "    "),
    ] {
        for entry in fs::read_dir(root().join(parent)).expect("the folder is there") {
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

#[test]
fn scripts_have_a_summary_and_short_lines_and_functions() {
    let mut scripts = files(&["src", "tools", "web"], "js");
    scripts.retain(|(path, _)| !path.starts_with(root().join("web/bundles")));
    assert!(scripts.len() > 30, "the modules are somewhere else");
    for (path, text) in scripts {
        assert!(
            text.trim_start_matches("#!/usr/bin/env node\n")
                .starts_with("/**"),
            "{} does not say what it is",
            path.display()
        );
        for (number, line) in (1..).zip(text.lines()) {
            assert!(
                line.chars().count() <= 100,
                "{}:{number} is too long",
                path.display()
            );
        }
        let long = long_blocks(&text);
        assert!(
            long.is_empty(),
            "{} has long functions: {long:#?}",
            path.display()
        );
    }
}

/// What plays a run can then be read and tested without a page.
#[test]
fn scripts_that_play_runs_know_nothing_of_the_page() {
    for (path, text) in files(&["web/player/playback", "web/player/simulation"], "js") {
        let is_import = |line: &&str| line.contains(" from \"") && !line.starts_with(" *");
        for line in text.lines().filter(is_import) {
            let allowed = ["./", "../simulation/", "../../words.js"];
            let is_own = (allowed.iter()).any(|it| line.contains(&format!("from \"{it}")));
            assert!(is_own, "{}: {line}", path.display());
        }
        assert!(
            !text.contains("document."),
            "{} uses the page",
            path.display()
        );
    }
}

/// The first lines of functions with more than 60 lines of code. A function ends where the
/// indentation of its first line returns.
fn long_blocks(script: &str) -> Vec<&str> {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let lines: Vec<&str> = script.lines().collect();
    let opens = |line: &str| {
        let ends = [") {", "=> {", "=> ({", "=> [", "=>"];
        !line.trim_start().starts_with('*') && ends.iter().any(|end| line.ends_with(end))
    };
    let is_code = |line: &&&str| !line.is_empty() && !line.trim_start().starts_with('/');
    let is_long = |(at, line): &(usize, &&str)| {
        let inside = |other: &&&str| other.is_empty() || indent(other) > indent(line);
        let body = lines[at + 1..].iter().take_while(inside);
        opens(line) && body.filter(is_code).count() >= 60
    };
    lines
        .iter()
        .enumerate()
        .filter(is_long)
        .map(|(_, line)| *line)
        .collect()
}

#[test]
fn long_functions_in_scripts_are_found() {
    let function = |lines: usize| format!("const a = () => {{\n{}}};\n", "  b();\n".repeat(lines));
    assert_eq!(long_blocks(&function(59)), [""; 0]);
    assert_eq!(long_blocks(&function(60)), ["const a = () => {"]);

    // As in Rust, there may be as many blank lines and comments as a function needs.
    let in_steps = function(59).replacen("  b();\n", "  b();\n\n  // Why.\n", 9);
    assert_eq!(long_blocks(&in_steps), [""; 0]);
}

fn layer(module: &str) -> Option<usize> {
    LAYERS.iter().position(|layer| layer.contains(&module))
}

/// The folder of the generator that a file is in; none for `lib.rs`.
fn top_module(path: &Path) -> Option<String> {
    let first = path
        .strip_prefix(root().join(GENERATOR))
        .ok()?
        .iter()
        .next()?;
    let first = first.to_string_lossy().into_owned();
    (!first.ends_with(".rs")).then_some(first)
}

fn sources() -> Vec<(PathBuf, String)> {
    let files = files(&["src", "crates"], "rs");
    assert!(files.len() > 20, "the sources are somewhere else");
    files
}

/// The files in these folders and their subfolders that have this extension.
fn files(folders: &[&str], extension: &str) -> Vec<(PathBuf, String)> {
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

fn root() -> PathBuf {
    PathBuf::from(env!("SYNOD_ROOT"))
}
