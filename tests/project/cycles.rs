//! Checks that the modules of each package import each other in one direction. Cargo only does that
//! between packages.
//!
//! A module here is a file or a folder directly in `src`. The files of one folder belong together,
//! and may use each other freely.

use crate::tidy::{files, root};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use support::files::list_folder;

/// For each module, the other modules that it uses.
type Graph = BTreeMap<String, BTreeSet<String>>;

#[test]
fn the_modules_of_a_package_form_no_cycle() {
    let groups = list_folder(&root().join("crates")).into_values();
    let packages = groups
        .filter(|group| group.is_dir())
        .flat_map(|group| list_folder(&group).into_values());
    let mut n_imports = 0;
    for package in packages
        .chain([root()])
        .filter(|path| path.join("src").is_dir())
    {
        let graph = read_graph(&package.join("src"));
        n_imports += graph.values().flatten().count();
        let cycles = keep_cycles(graph);
        let package = package.display();
        assert!(cycles.is_empty(), "{package} has a cycle: {cycles:#?}");
    }
    assert!(n_imports > 300, "imports are written differently now");
}

#[test]
fn a_cycle_is_found_in_grouped_imports_but_not_in_tests() {
    let uses = |code| BTreeSet::from_iter(names_after_crate(code));
    let graph = Graph::from([
        ("a".into(), uses("use crate::{b::{One, Two}, c};")),
        ("b".into(), uses("fn f() { crate::a::g() }")),
        (
            "c".into(),
            uses("// crate::a\n#[cfg(test)]\nmod tests { use crate::a; }"),
        ),
        ("d".into(), uses("use crate::a::One;")),
    ]);
    assert_eq!(Vec::from_iter(keep_cycles(graph).into_keys()), ["a", "b"]);
}

fn read_graph(src: &Path) -> Graph {
    let mut graph = Graph::new();
    let mut root_text = String::new();
    for (path, text) in files(&[src.to_str().expect("it is text")], "rs") {
        let inside = path.strip_prefix(src).expect("it is inside");
        let first = Path::new(inside.iter().next().expect("it has a name"));
        match &*first.with_extension("").to_string_lossy() {
            "lib" | "main" => root_text += &text,
            module => {
                let used = graph.entry(module.to_string()).or_default();
                used.extend(names_after_crate(&text));
            }
        }
    }

    // After `pub use crate::parsed::ParsedScene`, `crate::ParsedScene` is a use of `parsed`.
    let origins = list_reexports(&root_text);
    for (module, used) in &mut graph {
        let resolved = used.iter().map(|name| origins.get(name).unwrap_or(name));
        *used = resolved.filter(|name| *name != module).cloned().collect();
    }
    graph
}

/// Returns the module of each item that the root of a package exports again.
fn list_reexports(root_text: &str) -> BTreeMap<String, String> {
    let mut origins = BTreeMap::new();
    for rest in root_text.split("\npub use ").skip(1) {
        let path = rest.split(';').next().unwrap_or_default();
        let mut names = words(path).filter(|word| *word != "crate");
        let module = names.next().unwrap_or_default();
        let types = names.filter(|name| name.starts_with(char::is_uppercase));
        origins.extend(types.map(|name| (name.to_string(), module.to_string())));
    }
    origins
}

/// Lists the first name of each path that begins with `crate::`, outside of comments and tests.
fn names_after_crate(text: &str) -> Vec<String> {
    let code = text.split("#[cfg(test)]\nmod ").next().unwrap_or_default();
    let is_code = |line: &&str| !line.trim().starts_with("//") && !line.contains("cfg_attr(test");
    let code: String = code.lines().filter(is_code).collect();

    let mut names = Vec::new();
    for rest in code.split("crate::").skip(1) {
        names.extend(words(rest).next());
        if !rest.starts_with('{') {
            continue;
        }

        // In `{a::{B, C}, d}`, another path begins after each comma between the outer braces.
        let mut depth = 0;
        for (index, sign) in rest.char_indices() {
            match sign {
                '{' => depth += 1,
                '}' if depth == 1 => break,
                '}' => depth -= 1,
                ',' if depth == 1 && !rest[index + 1..].trim().starts_with('}') => {
                    names.extend(words(&rest[index..]).next());
                }
                _ => {}
            }
        }
    }
    names.into_iter().map(String::from).collect()
}

fn words(code: &str) -> impl Iterator<Item = &str> {
    let parts = code.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
    parts.filter(|part| !part.is_empty())
}

/// Removes the modules that use none of the others or that none of them uses, until there are no
/// more. What remains is on a cycle, or between two.
fn keep_cycles(mut graph: Graph) -> Graph {
    loop {
        let modules: BTreeSet<String> = graph.keys().cloned().collect();
        let used: BTreeSet<String> = graph.values().flatten().cloned().collect();
        graph.retain(|module, uses| {
            uses.retain(|other| modules.contains(other));
            !uses.is_empty() && used.contains(module)
        });
        if graph.len() == modules.len() {
            return graph;
        }
    }
}
