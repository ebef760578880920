//! Turns `course.toml` into the title, the parts and the lessons of a course, and its moved slides
//! into pages that redirect.

use crate::page::chunks::Contents;
use crate::page::course::front_page;
use crate::page::course::series::encode_path_segment;
use crate::site::front_page::load_site_templates;
use crate::site::inputs::Folder;
use crate::site::output::Site;
use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, Diagnostics, Source, suggest};
use percent_encoding::percent_decode_str;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use table::toml_reader::{self, Spanned, TableReader};

/// The name of the file.
pub const COURSE_FILE: &str = "course.toml";

/// A course as it is written.
#[derive(Debug, Default)]
pub struct Course {
    /// Its title, if it has one.
    pub title: Option<String>,
    /// Its lessons in order.
    pub lessons: Vec<CourseLesson>,
    /// The earlier and the current path of each slide that has moved, such as `raft/3.html`.
    pub moved: Vec<(Spanned<String>, Spanned<String>)>,
}

/// A lesson of a course.
#[derive(Debug)]
pub struct CourseLesson {
    /// `DIR` or `NAME=DIR`, as on the command line.
    pub folder: Spanned<String>,
    /// The title of the part that begins with it, or empty.
    pub part: String,
}

/// Parses a course. Adds errors to `diagnostics`.
pub fn parse_course(source: &Arc<Source>, diagnostics: &mut Diagnostics) -> Course {
    toml_reader::parse(source, diagnostics, read_course).unwrap_or_default()
}

fn read_course(mut keys: TableReader<'_>) -> Course {
    let reader = keys.reader;
    let title = keys.take_string("title").map(|title| title.value);
    let mut lessons = read_lessons(&mut keys, String::new());
    for mut part in keys.take_tables("part") {
        let title = part.take_string("title");
        if title.is_none() || !part.has_list("lessons") {
            let help = "write `title = \"Consensus\"` and `lessons = [\"paxos\", \"raft\"]`";
            reader.error(
                part.span(),
                "a part needs a title and a list of lessons",
                help,
            );
        }
        let title = title.map(|title| title.value).unwrap_or_default();
        lessons.extend(read_lessons(&mut part, title));
        part.report_unknown_keys();
    }

    let moved = keys.take_table("moved");
    let mut moved = moved
        .map(TableReader::into_string_entries)
        .unwrap_or_default();
    // Unlike `&&`, `&` reports both paths if both are wrong.
    moved.retain(|(from, to)| check_path(from, reader) & check_path(to, reader));
    keys.report_unknown_keys();

    if lessons.is_empty() {
        let help = "list their folders in order: `lessons = [\"clocks\", \"locks\"]`";
        reader.error(&reader.span(0..0), "this course has no lessons", help);
    }
    Course {
        title,
        lessons,
        moved,
    }
}

/// Reads a list of lessons. Only the first one gets the title of the `part`.
fn read_lessons(keys: &mut TableReader<'_>, mut part: String) -> Vec<CourseLesson> {
    let folders = keys.take_strings("lessons").into_iter();
    let lessons = folders.map(|folder| CourseLesson {
        folder,
        part: std::mem::take(&mut part),
    });
    lessons.collect()
}

/// Checks that a path names a page in a folder of the site, and so cannot lead out of it.
fn check_path(path: &Spanned<String>, reader: &Reader) -> bool {
    let segments: Vec<&str> = path.value.split('/').collect();
    let is_valid = match segments[..] {
        [lesson, page] => is_folder_name(lesson) && is_page_name(page),
        [lesson, language, page] => {
            is_folder_name(lesson) && is_folder_name(language) && is_page_name(page)
        }
        _ => false,
    };
    if !is_valid {
        let help = "name the lesson and its page: `\"gossip/7.html\" = \"crdts/2.html\"`";
        reader.error(&path.span, "this is not the address of a slide", help);
    }
    is_valid
}

fn is_folder_name(name: &str) -> bool {
    is_plain_name(name) && !name.ends_with(".html")
}

fn is_page_name(name: &str) -> bool {
    is_plain_name(name) && name.ends_with(".html")
}

fn is_plain_name(name: &str) -> bool {
    let is_allowed = |character: char| character.is_alphanumeric() || "-_. ".contains(character);
    !name.is_empty() && !name.starts_with('.') && name.chars().all(is_allowed)
}

/// Renders a page at the earlier path of each moved slide in each language, and returns them by
/// path. `sites` are the lessons by the names of their folders. Adds errors to `diagnostics`.
pub fn build_redirects(
    course: &Course,
    sites: &[(&str, &Site)],
    own_templates: &Folder,
    diagnostics: &mut Diagnostics,
) -> BTreeMap<String, Contents> {
    let mut pages = BTreeMap::new();
    if course.moved.is_empty() {
        return pages;
    }

    // The front page has the same templates, and reports what is wrong with them.
    let first = sites.first().map(|(_, site)| &site.card);
    let templates = load_site_templates(own_templates, first, &mut Diagnostics::new());

    for (path, target) in resolve_moves(course, sites, diagnostics) {
        let site = find_site_with_page(sites, &target).expect("it has been found");
        let segments: Vec<String> = target.split('/').map(encode_path_segment).collect();
        let url = "../".repeat(path.matches('/').count()) + &segments.join("/");
        let is_index = path.ends_with("/index.html");
        let page = front_page::render_redirect(&templates, &site.card, &url, is_index, diagnostics);
        if let Some(page) = page {
            pages.insert(path, page);
        }
    }
    pages
}

/// Reports each link from one of the lessons to a page that another of them lacks.
pub fn check_links_between_lessons(
    course: &Course,
    sites: &[(&str, &Site)],
    diagnostics: &mut Diagnostics,
) {
    let originals = sites.iter().map(|(_, site)| *site);
    let editions = originals.flat_map(|site| [site].into_iter().chain(site.translations.values()));
    let mut checked = BTreeSet::new();
    for link in editions.flat_map(|site| &site.links_to_other_decks) {
        let path = link.value.split(['#', '?']).next().unwrap_or_default();
        let path = percent_decode_str(path).decode_utf8_lossy().into_owned();
        // Whether the other files are written depends on the command.
        let is_slide = path.ends_with(".html") && !path.ends_with("/deck.html");
        let is_missing = find_site_with_page(sites, follow_moves(course, &path)).is_none();
        let place = (link.span.source.path.clone(), link.span.range.start);
        if is_slide && is_missing && checked.insert((place, path.clone())) {
            let (value, span) = (path, link.span.clone());
            diagnostics.push(missing_page_error(&Spanned { value, span }, sites));
        }
    }
}

/// Maps each earlier path, in each language, to the path of a page that exists.
fn resolve_moves(
    course: &Course,
    sites: &[(&str, &Site)],
    diagnostics: &mut Diagnostics,
) -> BTreeMap<String, String> {
    let mut targets = BTreeMap::new();
    for (from, to) in &course.moved {
        if find_site_with_page(sites, &from.value).is_some() {
            let message = format!("`{}` still exists, so it cannot redirect", from.value);
            let help = "remove this line, or give the slide that has this page now another `page`";
            diagnostics.push(Diagnostic::error(from.span.clone(), message).help(help));
        }
        let target = follow_moves(course, &to.value);
        if find_site_with_page(sites, target).is_none() {
            diagnostics.push(missing_page_error(to, sites));
            continue;
        }

        // A move that names a language takes precedence over one derived from the original's.
        targets.insert(from.value.clone(), target.to_string());
        for language in list_languages_at(&from.value, sites) {
            let path = translated_path(&from.value, language);
            let translated = translated_path(target, language);
            let has_language = find_site_with_page(sites, &translated).is_some();
            let target = if has_language { &translated } else { target };
            targets.entry(path).or_insert(target.to_string());
        }
    }

    targets
}

/// Returns the lesson, or the translation of one, that has a page at `path`.
fn find_site_with_page<'a>(sites: &[(&str, &'a Site)], path: &str) -> Option<&'a Site> {
    let (folder, page) = path.split_once('/')?;
    let (_, site) = sites.iter().find(|(name, _)| *name == folder)?;
    let (site, page) = match page.split_once('/') {
        Some((language, page)) => (site.translations.get(language)?, page),
        None => (*site, page),
    };
    site.files.contains_key(page).then_some(site)
}

/// Inserts a language after the lesson: `raft/3.html` becomes `raft/de/3.html`.
fn translated_path(path: &str, language: &str) -> String {
    path.replacen('/', &format!("/{language}/"), 1)
}

/// Returns where a slide is now, if it has moved several times. In a circle, that is nowhere.
fn follow_moves<'a>(course: &'a Course, mut path: &'a str) -> &'a str {
    for _ in &course.moved {
        match course.moved.iter().find(|(from, _)| from.value == path) {
            Some((_, to)) => path = &to.value,
            None => break,
        }
    }
    path
}

/// Returns the translations that the page at `path` may have had. If its lesson is gone, these are
/// those of all other lessons.
fn list_languages_at<'a>(path: &str, sites: &[(&str, &'a Site)]) -> BTreeSet<&'a String> {
    let Some((folder, _)) = path.split_once('/').filter(|(_, page)| !page.contains('/')) else {
        return BTreeSet::new();
    };
    let lesson = sites.iter().find(|(name, _)| *name == folder);
    let lessons = lesson.map_or(sites, std::slice::from_ref).iter();
    lessons
        .flat_map(|(_, site)| site.translations.keys())
        .collect()
}

fn missing_page_error(path: &Spanned<String>, sites: &[(&str, &Site)]) -> Diagnostic {
    let mut paths = Vec::new();
    for (folder, site) in sites {
        for slide in &site.slides {
            paths.push(format!("{folder}/{}", slide.page));
        }
    }

    let help = suggest::unknown_name_help(&path.value, paths.iter().map(String::as_str));
    let message = format!("this course has no page `{}`", path.value);
    Diagnostic::error(path.span.clone(), message).help(help)
}
