//! Turns the pages of a deck into pages with live reload: they show errors, reload after a change,
//! and lead to the editor. `web/watch/live.js` is the other side.
//!
//! **Invariant:** a script that the deck brings never gets the token with which files are changed.
//! The editor shows pages that are built without such scripts.

use crate::error::Problem;
use crate::parsed::page_file_name;
use crate::problems;
use crate::rebuild::{Build, ErrorReport, SearchStatus};
use anstream::adapter::strip_str;
use diagnostic::report;
use generator::page::chunks::Contents;
use generator::page::csp;
use generator::site::preview::{self, Preview, PreviewPage};
use generator::site::read::deck_files::is_style_or_words;
use generator::site::{Inputs, Progress, Site};
use markup::code::highlight::escape_html;
use serde::Serialize;
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::iter::{once, zip};
use std::ops::ControlFlow;
use std::sync::{Arc, OnceLock};

/// The script that is added to every page.
const LIVE_SCRIPT: &str = embed!("web/bundles/live.js");
/// The scripts of the editor, by path. The one for protocols is loaded on demand.
pub const EDITOR_SCRIPTS: [(&str, &str); 2] = [
    (".edit.js", embed!("web/bundles/edit.js")),
    (".code.js", embed!("web/bundles/code.js")),
];
/// The path of the editor's page.
pub const EDITOR_PAGE: &str = ".editor";
/// The folder with the pages that the editor shows. They do not reload, and a talk has its notes.
const PREVIEW_FOLDER: &str = ".preview/";
/// The query in the address of a slide whose story is being recorded.
const RECORDING_QUERY: &str = "record";
/// The pages that offer no editing, because an audience may see them.
const READ_ONLY_PAGES: [&str; 3] = ["present.html", "print.html", "deck.html"];
/// The page that is served until the first build succeeds.
const BLANK_PAGE: &str =
    "<!doctype html><html lang=\"en\"><title>Synod</title><body></body></html>";
/// The page for an address that the deck does not have.
const MISSING_PAGE: &str = "<!doctype html><html lang=\"en\"><title>Synod</title><body>\
    <p>Page not found. It will appear here once the deck has it. \
    <a href=\"index.html\">Go to the first slide</a></body></html>";

/// The event that open pages get after each build.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LiveStatus {
    /// The hash of each page, by name. A page reloads if its own differs.
    pub pages: BTreeMap<String, String>,
    /// The pages of the slides in order, followed by those of each translation.
    pub slides: Vec<String>,
    /// The key of each of those slides, by which an open page follows it when it moves.
    pub keys: Vec<String>,
    /// The errors in the current files, as text. Empty if there are none.
    pub errors: String,
    /// A scene that replays the first counterexample, as TOML for `scenes.toml`.
    pub scene: Option<String>,
    /// The warnings about the pages, as text.
    pub warnings: String,
    /// The errors and warnings for the editor.
    pub problems: Vec<Problem>,
    /// How far the searches are.
    pub search: SearchStatus,
    /// The deck's own scripts and templates, which the editor does not use.
    pub own_templates: Vec<String>,
    /// The files in which another program has overwritten edits.
    pub overwritten: Vec<String>,
}

/// The pages that are being served, with the errors of any later build. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct LiveDeck {
    pages: BTreeMap<String, Arc<LivePage>>,
    slides: Vec<String>,
    keys: Vec<String>,
    /// The files from which the pages were built.
    inputs: Arc<Inputs>,
    errors: Option<ErrorReport>,
    warnings: String,
    /// The warnings, and the errors of a search that is being repeated.
    problems: Vec<Problem>,
    search: SearchStatus,
    /// The site with built-in templates and with notes. It is built when the editor first needs it.
    trusted_site: Arc<OnceLock<Option<Site>>>,
}

#[derive(Debug)]
struct LivePage {
    hash: String,
    contents: Contents,
    /// The same slide with the simulator, if it is baked. The editor works with any run.
    simulated: Option<Contents>,
}

impl LiveDeck {
    /// Returns the deck that serves `site`, which `build` has made.
    pub fn with_site(&self, site: &Site, build: &Build) -> LiveDeck {
        let problems = match &build.previous_errors {
            Some(errors) => errors.problems.clone(),
            None => problems::describe_all(&build.inputs.content, &build.diagnostics),
        };
        // The other files are images. Served pages embed theirs, and none needs a link preview.
        let pages = site
            .all_files()
            .into_iter()
            .filter(|(name, _)| name.ends_with(".html"));
        LiveDeck {
            pages: pages
                .map(|(name, page)| {
                    let simulated = site.simulated_page(&name);
                    self.page_entry_with_hash(name, page, simulated)
                })
                .collect(),
            slides: list_slide_pages(site),
            keys: (once(site).chain(site.translations.values()))
                .flat_map(|site| site.slide_keys.clone())
                .collect(),
            inputs: build.inputs.clone(),
            errors: None,
            warnings: strip_str(&report::render(&build.diagnostics)).to_string(),
            problems,
            search: build.search.clone(),
            trusted_site: Arc::default(),
        }
    }

    /// Returns this deck with the pages of a preview. Returns `None` if none of them has changed,
    /// or if this deck has errors: only a whole build can tell that they are gone. The same holds
    /// if slides have moved, because an open page would show another slide until then.
    pub fn with_preview(&self, preview: &Preview) -> Option<LiveDeck> {
        let is_changed = |(name, page): (&String, &PreviewPage)| {
            self.find_equal_page(name, &page.contents).is_none()
        };
        let have_moved = self.have_slides_moved(preview);
        if self.errors.is_some() || have_moved || !preview.pages.iter().any(is_changed) {
            return None;
        }

        let mut deck = self.clone();
        let pages = preview.pages.iter();
        deck.pages.extend(pages.map(|(name, page)| {
            self.page_entry_with_hash(name.clone(), &page.contents, page.simulated.as_ref())
        }));
        deck.inputs = preview.inputs.clone();
        deck.trusted_site = Arc::default();
        Some(deck)
    }

    /// Whether a preview has other slides than this deck in its language, or another order.
    fn have_slides_moved(&self, preview: &Preview) -> bool {
        fn language_of(page: &str) -> Option<&str> {
            page.split_once('/').map(|(folder, _)| folder)
        }
        let first_page = preview.pages.keys().next();
        let language = first_page.and_then(|page| language_of(page));
        let old_keys: Vec<&String> = zip(&self.slides, &self.keys)
            .filter(|(page, _)| language_of(page) == language)
            .map(|(_, key)| key)
            .collect();

        // An edited heading changes one key, and a move at least two.
        let changed = zip(&old_keys, &preview.slide_keys).filter(|(old, new)| **old != *new);
        old_keys.len() != preview.slide_keys.len() || changed.count() > 1
    }

    /// Returns this deck with the errors that explain why there are no newer pages.
    pub fn with_errors(&self, errors: ErrorReport) -> LiveDeck {
        LiveDeck {
            errors: Some(errors),
            warnings: String::new(),
            search: SearchStatus::Done,
            ..self.clone()
        }
    }

    /// Returns this deck with the progress of its search, unless that has ended.
    pub fn with_progress(&self, subject: String, states: u64) -> Option<LiveDeck> {
        matches!(self.search, SearchStatus::Running { .. }).then(|| LiveDeck {
            search: SearchStatus::Running { subject, states },
            ..self.clone()
        })
    }

    /// Returns whether its pages are those of the current files.
    pub fn is_current(&self) -> bool {
        self.errors.is_none() && !self.pages.is_empty()
    }

    /// Returns the files from which the pages were built, with all known search results.
    pub fn inputs(&self) -> &Inputs {
        &self.inputs
    }

    fn own_templates(&self) -> impl Iterator<Item = &String> {
        self.inputs
            .templates
            .files
            .keys()
            .filter(|name| !is_style_or_words(name))
    }

    /// Returns whether its pages may run scripts that are not ours.
    pub fn has_own_templates(&self) -> bool {
        self.own_templates().next().is_some()
    }

    /// Returns the event for open pages. Offers do not depend on a build, so the host adds those.
    pub fn status(&self) -> LiveStatus {
        let pages = self.pages.iter();
        let pages = pages.map(|(name, page)| (name.clone(), page.hash.clone()));
        let errors = self.errors.clone().unwrap_or_else(|| ErrorReport {
            problems: self.problems.clone(),
            ..ErrorReport::default()
        });
        LiveStatus {
            pages: pages.collect(),
            slides: self.slides.clone(),
            keys: self.keys.clone(),
            errors: errors.text,
            scene: errors.scene,
            warnings: self.warnings.clone(),
            problems: errors.problems,
            search: self.search.clone(),
            own_templates: self.own_templates().cloned().collect(),
            overwritten: Vec::new(),
        }
    }

    /// Returns the HTML to serve for an address. The page leads to the editor unless `token` is
    /// empty.
    pub fn render_page(&self, path: &str, query: Option<&str>, token: &str) -> Option<String> {
        if let Some(name) = path.strip_prefix(PREVIEW_FOLDER) {
            return self.render_for_editor(name, query == Some(RECORDING_QUERY));
        }
        let name = page_name_or_index(path);
        let Some(LivePage { hash, contents, .. }) = self.pages.get(name).map(Arc::as_ref) else {
            let awaits_build = self.pages.is_empty() && name == "index.html";
            return awaits_build.then(|| inject_live_reload_script(name, "", "", BLANK_PAGE));
        };

        let attributes = if token.is_empty() || is_read_only_page(name) {
            String::new()
        } else if self.has_own_templates() {
            " data-editable".to_string()
        } else {
            format!(" data-editable data-token=\"{token}\"")
        };
        Some(inject_live_reload_script(
            name,
            hash,
            &attributes,
            &contents.standalone_text(),
        ))
    }

    fn render_for_editor(&self, name: &str, is_recording: bool) -> Option<String> {
        let served = self.pages.get(name)?;
        if is_recording {
            let inputs = Arc::new(self.trusted_inputs());
            let page = preview::render_slide_for_story_recording(&inputs, name)?;
            return Some(page.standalone_text());
        }
        if !self.has_own_templates() && !is_read_only_page(name) {
            let page = served.simulated.as_ref().unwrap_or(&served.contents);
            return Some(page.standalone_text());
        }
        let site = self.trusted_site.get_or_init(|| {
            let on_progress = &mut |_: Progress<'_>| ControlFlow::Continue(());
            let (build, _results) = Build::run(Arc::new(self.trusted_inputs()), on_progress);
            build.site
        });
        let site = site.as_ref()?;
        let page = site
            .simulated_page(name)
            .or(site.all_files().remove(name))?;
        Some(page.standalone_text())
    }

    /// Returns the inputs for the editor's pages: with notes, and without the deck's own scripts.
    fn trusted_inputs(&self) -> Inputs {
        let mut inputs = Inputs::clone(&self.inputs);
        inputs
            .templates
            .files
            .retain(|name, _| is_style_or_words(name));
        inputs.extras.notes = true;
        inputs
    }

    fn find_equal_page(&self, name: &str, contents: &Contents) -> Option<&Arc<LivePage>> {
        let page = self.pages.get(name);
        page.filter(|page| page.contents == *contents)
    }

    /// Returns an entry for `pages`. Most pages survive an edit, and those are not hashed again.
    fn page_entry_with_hash(
        &self,
        name: String,
        contents: &Contents,
        simulated: Option<&Contents>,
    ) -> (String, Arc<LivePage>) {
        let unchanged = self.find_equal_page(&name, contents).cloned();
        let page = unchanged.unwrap_or_else(|| {
            let mut hasher = DefaultHasher::new();
            contents.bytes().hash(&mut hasher);
            Arc::new(LivePage {
                hash: format!("{:016x}", hasher.finish()),
                contents: contents.clone(),
                simulated: simulated.cloned(),
            })
        });
        (name, page)
    }
}

fn list_slide_pages(site: &Site) -> Vec<String> {
    let mut pages = Vec::from_iter(site.slides.iter().map(|slide| slide.page.clone()));
    for (language, translation) in &site.translations {
        let translated = translation.slides.iter();
        pages.extend(translated.map(|slide| format!("{language}/{}", slide.page)));
    }
    pages
}

/// Returns a page that waits until the deck has one at `path`, if that could be one of its pages.
pub fn render_missing_page(path: &str) -> Option<String> {
    let is_page = path.ends_with(".html") && !path.starts_with(PREVIEW_FOLDER);
    is_page.then(|| inject_live_reload_script(path, "", "", MISSING_PAGE))
}

/// Returns the editor's page. Drafts in the browser are stored under `deck`, which names the deck.
pub fn render_editor_page(token: &str, deck: &str, has_own_scripts: bool) -> String {
    let page = include_str!("editor.html");
    page.replace("{token}", token)
        .replace("{deck}", deck)
        .replace("{own}", &has_own_scripts.to_string())
}

fn is_read_only_page(path: &str) -> bool {
    READ_ONLY_PAGES.contains(&page_file_name(path))
}

fn page_name_or_index(path: &str) -> &str {
    if path.is_empty() { "index.html" } else { path }
}

/// Returns the name of the page at `path`, unless that page is about the whole deck.
pub fn slide_page_name(path: &str) -> Option<&str> {
    let path = path.strip_prefix(PREVIEW_FOLDER).unwrap_or(path);
    let is_about_deck = is_read_only_page(path) || page_file_name(path) == "overview.html";
    (!is_about_deck).then(|| page_name_or_index(path))
}

/// Adds the script for live reload to a page, and allows it in the content security policy.
fn inject_live_reload_script(name: &str, hash: &str, attributes: &str, page: &str) -> String {
    let live_source = csp::csp_hash(LIVE_SCRIPT);
    // Browsers complain about a directive that is there twice.
    let head = page.split("<title>").next().unwrap_or_default();
    let connect = if head.contains("connect-src ") {
        ""
    } else {
        "connect-src 'self'; "
    };
    let directives = format!("{connect}script-src {live_source} ");
    // The page of a translation is named after its file, which may have any name.
    let name = escape_html(name).replace('"', "&quot;");
    let script = format!(
        "<script data-page=\"{name}\" data-build=\"{hash}\"{attributes}>{LIVE_SCRIPT}</script>"
    );
    // The policy comes before any text of the deck, which may quote one.
    let page = match page.split_once("script-src ") {
        // A page without scripts has `'none'`, which cannot be combined with other sources.
        Some((before, rest)) => [before, &directives, rest.trim_start_matches("'none'")].concat(),
        None => page.to_string(),
    };
    match page.rfind("</body>") {
        Some(end) => format!("{}{script}{}", &page[..end], &page[end..]),
        None => page,
    }
}

#[cfg(test)]
mod tests {
    use super::{inject_live_reload_script, is_read_only_page};

    #[test]
    fn a_slide_whose_name_ends_like_a_read_only_page_can_be_edited() {
        assert!(is_read_only_page("print.html") && is_read_only_page("de/print.html"));
        assert!(!is_read_only_page("footprint.html"));
    }

    #[test]
    fn a_slide_can_quote_a_policy() {
        let page = "script-src 'a'; <body>script-src 'none'</body>";
        let served = inject_live_reload_script("1.html", "ab", "", page);
        assert!(served.contains("<body>script-src 'none'<"), "{served}");
    }

    #[test]
    fn a_served_page_runs_one_script_more_and_nothing_else() {
        for (page, expected) in [
            (
                "script-src 'none'; x<body></body>",
                "connect-src 'self'; script-src 'sha256-",
            ),
            (
                "script-src 'a'; x<body></body>",
                "connect-src 'self'; script-src 'sha256-",
            ),
        ] {
            let served = inject_live_reload_script("1.html", "ab", "", page);
            assert!(served.starts_with(expected), "{served}");
            assert!(
                served.contains("<script data-page=\"1.html\" data-build=\"ab\">"),
                "{served}"
            );
            assert!(!served.contains("'none'"), "{served}");
        }
    }
}
