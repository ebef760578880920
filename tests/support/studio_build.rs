//! Reads the studio that `src/studio/build` has built.

use generator::archive::Files;
use std::fs;
use std::path::Path;

/// Returns the name of the version's folder, and the files of that version by their paths.
pub fn read_built_studio() -> (String, Files) {
    let folder = Path::new(env!("SYNOD_ROOT")).join("target/studio/page");
    let read = |name: &str| fs::read(folder.join(name)).expect("`src/studio/build` has built it");
    let page = String::from_utf8(read("index.html")).expect("it is text");
    let mut values = page.split('"');
    let version = values.find_map(|value| value.strip_suffix("/main.js"));
    let version = version.expect("`src/studio/build` has put the script into a folder");

    let entries = fs::read_dir(folder.join(version)).expect("the page names its folder");
    let names = entries.map(|entry| entry.expect("it can be listed").file_name());
    let names = names.map(|name| format!("{version}/{}", name.to_string_lossy()));
    let names = names.chain(["index.html", "service.js"].map(String::from));
    let files = names.map(|name| (name.clone(), read(&name)));
    (version.to_string(), files.collect())
}
