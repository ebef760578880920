//! Finds the lessons that an earlier build of a site has published, and that it no longer has.

use crate::cli::fs::disk;
use crate::cli::fs::output::read_deck_manifest;
use generator::page::course::series::STUDIO_FOLDER;
use percent_encoding::percent_decode;
use same_file::is_same_file;
use std::fs;
use std::path::Path;

/// Only the pages of a site's own lessons have this link. A deck that somebody has built into the
/// same folder by itself does not.
const LINK_TO_FRONT_PAGE: &str = "<a href=\"../index.html\">";

/// The names of the folders in a site that hold a lesson which it does not have.
pub struct StrayLessons {
    /// Those that its front page still lists.
    pub withdrawn: Vec<String>,
    /// The others. Somebody may have copied them there on purpose.
    pub unknown: Vec<String>,
}

/// Looks at the folders in `site` that are none of the `current` ones.
pub fn find_stray_lessons(site: &Path, current: &[&Path]) -> StrayLessons {
    let entries = fs::read_dir(site).into_iter().flatten().flatten();
    let folders = entries.filter(|it| it.file_type().is_ok_and(|kind| kind.is_dir()));
    let names = folders.filter_map(|it| it.file_name().into_string().ok());
    let mut names: Vec<String> = names.filter(|it| it != STUDIO_FOLDER).collect();
    names.retain(|name| {
        let folder = site.join(name);
        // Some file systems ignore the case of a name.
        let is_current = |it: &&Path| is_same_file(it, &folder).unwrap_or(false);
        !current.iter().any(is_current) && is_lesson(&folder)
    });
    names.sort();

    let front = (names.first()).map_or(String::new(), |_| read_page(&site.join("index.html")));
    let (withdrawn, unknown) = names.into_iter().partition(|name| {
        front.contains(&format!("data-folder=\"{name}/\""))
            || front.contains(&format!("</b> <a href=\"{name}/index.html\""))
    });
    StrayLessons { withdrawn, unknown }
}

fn is_lesson(folder: &Path) -> bool {
    let manifest = read_deck_manifest(folder);
    let names = manifest.file_names().into_iter();
    let mut pages = names.filter(|it| it.ends_with(".html") && !it.contains('/'));
    pages.any(|name| read_page(&folder.join(name)).contains(LINK_TO_FRONT_PAGE))
}

/// Returns the text of a page with its addresses decoded, or nothing.
fn read_page(path: &Path) -> String {
    let bytes = disk::read_non_symlink_file(path).ok().flatten();
    (percent_decode(&bytes.unwrap_or_default()).decode_utf8_lossy()).into_owned()
}
