//! Finds what earlier builds have published and what has since been withdrawn: the files of slides
//! that no manifest lists, and the lessons that a site no longer has.

use crate::cli::core::fs::disk;
use crate::cli::core::fs::manifest::{
    DECK_MANIFEST, Manifest, has_generator_mark, read_deck_manifest,
};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::failure::Failure;
use deck::settings::is_language_tag;
use generator::page::course::series::{SOURCE_ARCHIVE, STUDIO_FOLDER};
use generator::page::documents::talk::is_page_of_whole_talk;
use markup::image::{IMAGES_FOLDER, is_published_image_name};
use percent_encoding::percent_decode;
use same_file::is_same_file;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Only the pages of a site's own lessons have this link. A deck that somebody has built into the
/// same folder by itself does not.
const LINK_TO_FRONT_PAGE: &str = "<a href=\"../index.html\">";

/// Fails if there are files that must not stay public, and that Synod may not remove.
pub fn refuse_leftovers(paths: impl Iterator<Item = PathBuf>) -> Result<(), Failure> {
    let names: BTreeSet<String> = paths.map(|path| format!("`{}`", path.shown())).collect();
    if names.is_empty() {
        return Ok(());
    }
    Err(Failure::System(format!(
        "what is no longer part of the slides would stay public: {}; Synod only removes files that \
         are unedited and listed in `{DECK_MANIFEST}`, so delete these or move them out of the \
         output folder; nothing was changed",
        Vec::from_iter(names).join(", ")
    )))
}

/// Lists the files in the folder of a deck that look as if a build wrote them, although neither
/// the `earlier` nor the `next` manifest has them. The manifest is a hidden file, which is easily
/// lost, and earlier versions dropped edited pages from it.
pub fn list_unlisted_files(folder: &Path, earlier: &Manifest, next: &Manifest) -> Vec<String> {
    // People also export into this folder, so downloads only count if a build's list is lost.
    let is_list_lost =
        earlier.file_names().is_empty() && has_generator_mark(&read(&folder.join("index.html")));
    let is_unlisted = |name: &String| !earlier.has_file(name) && !next.has_file(name);

    let mut names = list_names(folder, fs::FileType::is_file);
    for language in list_names(folder, fs::FileType::is_dir) {
        let subfolder = folder.join(&language);
        let is_translation = |name: &String| {
            let attribute = format!("<html lang=\"{language}\"");
            name.ends_with(".html") && read_page(&subfolder.join(name)).contains(&attribute)
        };
        // A folder with a manifest is another deck.
        if is_language_tag(&language) && !subfolder.join(DECK_MANIFEST).exists() {
            let inner = list_names(&subfolder, fs::FileType::is_file);
            let paths = inner
                .iter()
                .map(|name| (format!("{language}/{name}"), name));
            let paths = paths.filter(|(path, name)| is_unlisted(path) && is_translation(name));
            names.extend(paths.map(|(path, _)| path));
        }
    }

    names.retain(|name| is_unlisted(name) && is_built_file(&folder.join(name), is_list_lost));
    // The picture for a link preview shows its slide, too.
    let pictures = names.iter().filter_map(|name| name.strip_suffix(".html"));
    let mut pictures: Vec<String> = pictures.map(|stem| format!("{stem}.png")).collect();
    pictures.retain(|name| is_unlisted(name) && folder.join(name).is_file());

    let images = list_names(&folder.join(IMAGES_FOLDER), fs::FileType::is_file).into_iter();
    let images = images.filter(|name| is_published_image_name(name));
    let images = images.map(|name| format!("{IMAGES_FOLDER}{name}"));
    [names, pictures, images.filter(is_unlisted).collect()].concat()
}

/// Returns whether a file has a name and contents that a build could have given it.
fn is_built_file(path: &Path, counts_downloads: bool) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    match name.rsplit_once('.') {
        Some(("deck" | "present", "html")) => has_generator_mark(&read(path)),
        // Only its author gives a whole talk another name.
        Some((_, "html")) => {
            let page = read(path);
            has_generator_mark(&page) && !is_page_of_whole_talk(&page)
        }
        Some((_, "pdf" | "pptx")) => counts_downloads && has_generator_mark(&read(path)),
        _ => name == SOURCE_ARCHIVE && has_generator_mark(&read(path)),
    }
}

/// The names of the folders in a site that hold a lesson which it does not have.
pub struct StrayLessons {
    /// Those that its front page still lists.
    pub withdrawn: Vec<String>,
    /// The others. Somebody may have copied them there, so they are not removed.
    pub unknown: Vec<String>,
}

/// Looks at the folders in `site` that are none of the `current` ones.
pub fn find_stray_lessons(site: &Path, current: &[&Path]) -> StrayLessons {
    let own_files = read_deck_manifest(site);
    let mut names = list_names(site, fs::FileType::is_dir);
    names.retain(|name| name != STUDIO_FOLDER);
    names.retain(|name| {
        let folder = site.join(name);
        // Some file systems ignore the case of a name.
        let is_current = |it: &&Path| is_same_file(it, &folder).unwrap_or(false);
        let is_page_of_lesson = |page: &String| {
            let path = folder.join(page);
            page.ends_with(".html")
                && !own_files.has_file(&format!("{name}/{page}"))
                && read_page(&path).contains(LINK_TO_FRONT_PAGE)
                && has_generator_mark(&read(&path))
        };
        !current.iter().any(is_current)
            && (list_names(&folder, fs::FileType::is_file).iter()).any(is_page_of_lesson)
    });

    let listed = list_lessons_of_site(site);
    let (withdrawn, unknown) = names.into_iter().partition(|name| listed.contains(name));
    StrayLessons { withdrawn, unknown }
}

/// Lists the folders in `site` that have a lesson to which its front page leads.
pub fn list_lessons_of_site(site: &Path) -> Vec<String> {
    let mut names = list_names(site, fs::FileType::is_dir);
    let front = (names.first()).map_or(String::new(), |_| read_page(&site.join("index.html")));
    names.retain(|name| {
        front.contains(&format!("data-folder=\"{name}/\""))
            || front.contains(&format!("</b> <a href=\"{name}/index.html\""))
    });
    names
}

/// Returns the sorted names of the entries of one kind in a folder. Links are not followed.
fn list_names(folder: &Path, is_wanted: fn(&fs::FileType) -> bool) -> Vec<String> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let wanted = entries.filter(|entry| entry.file_type().is_ok_and(|kind| is_wanted(&kind)));
    let names = wanted.filter_map(|entry| entry.file_name().into_string().ok());
    Vec::from_iter(names.collect::<BTreeSet<String>>())
}

/// Returns the bytes of a file, or nothing.
fn read(path: &Path) -> Vec<u8> {
    let bytes = disk::read_non_symlink_file(path);
    bytes.ok().flatten().unwrap_or_default()
}

/// Returns the text of a page with its addresses decoded, or nothing.
fn read_page(path: &Path) -> String {
    percent_decode(&read(path)).decode_utf8_lossy().into_owned()
}
