//! Finds browsers and their drivers. `tests/install` looks in the same places.

use crate::browser::decks::repository_root;
use std::env;
use std::path::PathBuf;

const CHROME_NAMES: [&str; 7] = [
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "chrome",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
];

pub fn chrome() -> PathBuf {
    from_variable("CHROME_PATH").unwrap_or_else(|| require(&CHROME_NAMES))
}

/// Prefers the build without a user interface, unless a browser has been named.
pub fn headless_chrome() -> PathBuf {
    from_variable("CHROME_PATH")
        .or_else(|| find("chromium-headless-shell"))
        .unwrap_or_else(chrome)
}

/// Returns a driver. A variable such as `CHROMEDRIVER_PATH` can name it.
pub fn driver(name: &str) -> PathBuf {
    let variable = format!("{}_PATH", name.to_uppercase());
    from_variable(&variable).unwrap_or_else(|| require(&[name]))
}

/// Returns the first of these programs that is installed.
pub fn require(names: &[&str]) -> PathBuf {
    let found = names.iter().find_map(|name| find(name));
    found.unwrap_or_else(|| panic!("cannot find `{}`; run `tests/install`", names[0]))
}

/// Looks among our own tools, and then on the `PATH`. The name may also be a full path.
pub fn find(name: &str) -> Option<PathBuf> {
    let mut folders = vec![repository_root().join("target/tools/bin")];
    folders.extend(env::split_paths(&env::var_os("PATH")?));
    let mut paths = folders.iter().map(|folder| folder.join(name));
    paths.find(|path| path.is_file())
}

fn from_variable(variable: &str) -> Option<PathBuf> {
    let name = env::var(variable).ok().filter(|name| !name.is_empty())?;
    Some(require(&[&name]))
}
