//! Checks the rules for our source code: layers, sizes, and which modules may do input and output.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Each module of `src/lib.rs` and its layer. Modules may use lower layers.
const FLOORS: [(&str, u8); 19] = [
    ("cli", 9),
    ("studio", 9),
    ("workspace", 8),
    ("site", 7),
    ("archive", 7),
    ("page", 6),
    ("tla", 6),
    ("trace", 6),
    ("draw", 5),
    ("verify", 5),
    ("scene", 4),
    ("deck", 3),
    ("checker", 3),
    ("story", 3),
    ("simulation", 2),
    ("words", 2),
    ("protocol", 1),
    ("table", 1),
    ("diagnostic", 0),
];

/// The modules that are packages of their own. Cargo makes sure that none uses what is above it.
const PACKAGES: [&str; 9] = [
    "checker",
    "diagnostic",
    "protocol",
    "simulation",
    "story",
    "studio",
    "table",
    "tla",
    "words",
];

#[test]
fn a_module_uses_lower_floors_and_its_own_folder_only() {
    for (path, text) in sources() {
        let Some(module) = module(&path) else {
            continue;
        };
        assert!(
            !text.contains("super::super"),
            "{} reaches above its folder",
            path.display()
        );
        if PACKAGES.contains(&module.as_str()) {
            continue;
        }

        for (at, _) in text.match_indices("crate::") {
            let used: String = text[at + 7..]
                .chars()
                .take_while(|c| c.is_ascii_lowercase() || *c == '_')
                .collect();
            let is_own = used == module;
            assert!(
                is_own || floor(&used) < floor(&module),
                "{} uses {used}",
                path.display()
            );
        }
    }
}

/// A file may use its folder's `mod.rs`, which is there for what the files have in common.
#[test]
fn no_two_files_depend_on_each_other() {
    let src = root().join("src");
    let mut files: BTreeMap<String, BTreeSet<String>> = sources()
        .iter()
        .filter_map(|(path, text)| {
            let name = path
                .strip_prefix(&src)
                .ok()?
                .with_extension("")
                .display()
                .to_string();
            // In a package of its own, a module is the crate.
            let package = module(path).filter(|it| PACKAGES.contains(&it.as_str()));
            let text = match package {
                Some(package) => text.replace("crate::", &format!("crate::{package}::")),
                None => text.clone(),
            };
            Some((name.replace('/', "::"), paths(&text)))
        })
        .collect();
    let names: Vec<String> = files.keys().cloned().collect();
    for uses in files.values_mut() {
        let is_inside = |used: &String, name: &String| {
            used == name
                || used
                    .strip_prefix(name.as_str())
                    .is_some_and(|it| it.starts_with("::"))
        };
        let all = uses
            .iter()
            .filter_map(|used| names.iter().find(|name| is_inside(used, name)));
        *uses = all.cloned().collect();
    }
    // Whatever uses no file that is left cannot be part of a circle.
    loop {
        let left: BTreeSet<String> = files.keys().cloned().collect();
        files.retain(|name, uses| uses.iter().any(|used| used != name && left.contains(used)));
        if files.len() == left.len() {
            break;
        }
    }
    assert!(
        files.is_empty(),
        "these files, or files that they use, form a circle: {files:#?}"
    );
}

/// Everything of the crate that the code of a file names, with all items of `{…}`.
fn paths(text: &str) -> BTreeSet<String> {
    let code = text
        .split("#[cfg(test)]")
        .next()
        .unwrap_or_default()
        .lines();
    let code = code
        .filter(|line| !line.trim_start().starts_with("//"))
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

#[test]
fn every_module_of_the_crate_has_a_floor() {
    let lib = fs::read_to_string(root().join("src/lib.rs")).expect("it is there");
    let mut modules: Vec<&str> = lib
        .lines()
        .filter_map(|line| line.strip_prefix("pub mod ")?.strip_suffix(';'))
        .chain(PACKAGES)
        .collect();
    modules.sort_unstable();
    let mut floors: Vec<&str> = FLOORS.iter().map(|(module, _)| *module).collect();
    floors.sort_unstable();
    assert_eq!(modules, floors);
}

/// Otherwise the command and its tests would each compile whatever uses such a package.
#[test]
fn tests_turn_on_no_features_that_the_command_does_not() {
    let features = |edges: &str| -> BTreeSet<String> {
        let tree = Command::new(env!("CARGO"))
            .args(["tree", "--workspace", "--offline", "--locked", "--quiet"])
            .args(["--prefix=none", "--format={p} [{f}]"])
            .arg(format!("--edges={edges}"))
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

    let in_tests = features("normal,build,dev");
    let missing: Vec<String> = features("normal,build")
        .difference(&in_tests)
        .cloned()
        .collect();
    assert!(
        missing.is_empty(),
        "tests turn on more features of these; add them to Cargo.toml: {missing:#?}"
    );
}

#[test]
fn only_the_command_line_touches_the_world() {
    let world = [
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
        if module(&path).is_none_or(|module| module == "cli") {
            continue;
        }
        for touch in world {
            assert!(!text.contains(touch), "{} touches {touch}", path.display());
        }
    }
}

/// The maximum number of lines with code in a function.
const LINES_MAX: usize = 60;

#[test]
fn functions_and_lines_stay_short() {
    for (path, text) in sources() {
        let path = path.display();
        let code = text.split("#[cfg(test)]").next().unwrap_or_default();
        assert!(text.starts_with("//! "), "{path} does not say what it is");
        let mut open = None;
        let mut lines = 0;
        for (number, line) in (1..).zip(code.lines()) {
            let is_table = line.trim_start().starts_with("(\"") || line.contains("include_str!");
            assert!(
                line.chars().count() <= 100 || is_table,
                "{path}:{number} is too long"
            );
            let words = line.trim_start();
            let opens = ["fn ", "pub fn ", "pub(super) fn ", "pub(crate) fn "];
            if opens.iter().any(|open| words.starts_with(open)) {
                let indent = &line[..line.len() - words.len()];
                open = Some((number, format!("{indent}}}")));
                lines = 0;
            }
            // A function may have as many blank lines and comments as it needs.
            let is_code = words.contains(char::is_alphanumeric) && !words.starts_with("//");
            lines += usize::from(is_code);
            if let Some((start, _)) = open.take_if(|(_, end)| line == end) {
                assert!(lines <= LINES_MAX, "{path}:{start} is a long function");
            }
        }
    }
}

#[test]
fn the_tour_of_the_architecture_knows_every_folder() {
    let page = fs::read_to_string(root().join("docs/architecture.md")).expect("it is there");
    let tour = page.split("## Folders").nth(1).expect("there is a tour");
    for entry in fs::read_dir(root()).expect("the folder is there") {
        let entry = entry.expect("it can be listed");
        let name = entry.file_name().to_string_lossy().into_owned();
        if entry.path().is_dir() && !name.starts_with('.') && name != "target" {
            assert!(
                tour.contains(&format!("\n{name}/  ")),
                "the tour leaves out {name}/"
            );
        }
    }
    for (module, _) in FLOORS {
        assert!(
            tour.contains(&format!("\n  {module}/  ")),
            "the tour leaves out src/{module}/"
        );
    }
}

/// A lesson consists only of a deck, including its cached search results.
#[test]
fn a_lesson_is_a_folder_with_the_files_of_a_deck() {
    for entry in fs::read_dir(root().join("lessons")).expect("the folder is there") {
        let folder = entry.expect("it can be listed").path();
        let entries = fs::read_dir(&folder).expect("a lesson is a folder");
        let mut names: Vec<String> = entries
            .map(|entry| {
                entry
                    .expect("it can be listed")
                    .file_name()
                    .to_string_lossy()
                    .into()
            })
            .collect();
        names.sort();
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
fn names_say_what_things_are() {
    for (path, _) in sources() {
        for word in ["util", "helper", "common", "manager", "misc"] {
            assert!(!path.to_string_lossy().contains(word), "{}", path.display());
        }
    }
}

#[test]
fn modules_of_scripts_say_what_they_are_and_stay_short() {
    let mut scripts = files(&["src", "web"], "js");
    scripts.retain(|(path, _)| !path.to_string_lossy().contains("/bundles/"));
    assert!(scripts.len() > 30, "the modules are somewhere else");
    for (path, text) in scripts {
        assert!(
            text.starts_with("/**"),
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
    for (path, text) in files(&["web/player/simulation"], "js") {
        let is_import = |line: &&str| line.contains(" from \"") && !line.starts_with(" *");
        for line in text.lines().filter(is_import) {
            let is_own = line.contains("from \"./") || line.ends_with("from \"../../words.js\";");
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

fn floor(module: &str) -> u8 {
    let known = FLOORS.iter().find(|(name, _)| *name == module);
    known.unwrap_or_else(|| panic!("`{module}` has no floor")).1
}

/// The module of the crate that a file belongs to; none for `lib.rs` and `main.rs`.
fn module(path: &Path) -> Option<String> {
    let inside = path.strip_prefix(root().join("src")).ok()?;
    let first = inside
        .components()
        .next()?
        .as_os_str()
        .to_string_lossy()
        .into_owned();
    (!first.ends_with(".rs")).then_some(first)
}

fn sources() -> Vec<(PathBuf, String)> {
    let files = files(&["src"], "rs");
    assert!(files.len() > 20, "the sources are somewhere else");
    files
}

/// The files in these folders and their subfolders that have this ending.
fn files(folders: &[&str], ending: &str) -> Vec<(PathBuf, String)> {
    let mut files = Vec::new();
    let mut folders: Vec<PathBuf> = folders.iter().map(|folder| root().join(folder)).collect();
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("the folder is there") {
            let path = entry.expect("it can be listed").path();
            if path.is_dir() {
                folders.extend((!path.ends_with("node_modules")).then_some(path));
            } else if path.extension().is_some_and(|it| it == ending) {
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
