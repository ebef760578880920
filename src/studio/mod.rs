//! Keeps a deck that somebody writes where there is no disk, such as in a web page. Its files come
//! in, and its pages and whatever has changed in the files go out.
//!
//! Questions and answers are JSON, with files beside it. `web/studio/types.js` describes them.
//!
//! **Invariant:** the pages that the studio shows contain no script or markup from the deck's own
//! templates. They share its origin, and with it the storage of all lessons, and any deck may come
//! from a stranger.

use crate::archive::{self, Files};
use crate::deck::{image, photo};
use crate::diagnostic::{Diagnostics, report};
use crate::site::content::{TABLES, TRANSLATIONS};
use crate::site::{self, Extras, Inputs, OnBuild, Progress};
use crate::verify::Searches;
use crate::verify::cache::ResultCache;
use crate::workspace::Workspace;
use crate::workspace::api::FileChange;
use crate::workspace::live::LiveDeck;
use crate::workspace::starter::{self, Lesson};
use anstream::adapter::strip_str;
use serde::Deserialize;
use serde_json::{Value, json};
use std::hash::{DefaultHasher, Hash, Hasher};

/// The folder of the deck in the folder that its author sees.
const CONTENT: &str = "content/";
/// The folder of templates beside it.
const TEMPLATES: &str = "templates/";
/// The file with the results of searches.
const CHECKS: &str = ".checks";

/// What a page asks for.
#[derive(Deserialize)]
#[serde(tag = "do", rename_all = "lowercase")]
enum Request {
    /// To remember the lessons in these files. Decks can start from them, and slides can come from
    /// there.
    Lessons,
    /// The files of a new deck.
    New { lesson: Option<String> },
    /// To forget the deck.
    Close,
    /// To take these files into the deck, and to forget the `removed` ones.
    Files { removed: Vec<String> },
    /// The pages, without waiting for searches.
    Build,
    /// A page.
    Page { path: String, query: String },
    /// What somebody asks who edits on a page.
    Edit { question: Value },
    /// All searches, and the deck as a file.
    Finish { makes: Option<Makes> },
    /// To remember the results of searches.
    Learn {
        found: String,
        mistakes: String,
        scene: Option<String>,
    },
    /// All files of the deck, and what searches have found.
    Copy,
    /// An archive of all its files.
    Pack,
    /// The files of the deck in an archive, and the names of the others.
    Unpack,
}

/// What a finished deck can be.
#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Makes {
    /// An archive of pages to give away.
    Zip,
    /// All slides in one document.
    Single,
}

/// An answer, and the files that belong to it.
pub type Answer = (Value, Files);

/// A deck that somebody writes.
pub struct Studio {
    lessons: &'static [Lesson],
    /// The deck as its pages show it: its templates are only styles and words.
    deck: Inputs,
    /// The other files in its folder of templates. Only saved copies and exports get them.
    withheld: Files,
    workspace: Workspace,
    /// The results of all searches, also of those that have found mistakes.
    found: ResultCache,
    /// What was searched last, the mistakes that came out, and a scene that shows one of them.
    broken: (String, String, Option<String>),
    live: LiveDeck,
}

impl Default for Studio {
    /// No deck yet.
    fn default() -> Studio {
        Studio {
            lessons: &[],
            deck: no_deck(),
            withheld: Files::new(),
            workspace: Workspace::new(&[]),
            found: ResultCache::default(),
            broken: Default::default(),
            live: LiveDeck::default(),
        }
    }
}

impl Studio {
    /// Answers a question. Calls `on_progress` while searches run, which can stop them.
    pub fn answer(
        &mut self,
        question: &[u8],
        files: Files,
        on_progress: &mut OnBuild<'_>,
    ) -> Answer {
        let request = match serde_json::from_slice(question) {
            Ok(request) => request,
            Err(error) => return cannot(&error.to_string()),
        };

        match request {
            Request::Lessons => {
                // They stay until the program ends.
                self.lessons = starter::loaded(Box::leak(Box::new(files))).leak();
                self.workspace = Workspace::new(self.lessons);
                let lesson = |one: &Lesson| json!({ "name": one.name, "title": one.title() });
                let lessons: Vec<Value> = self.lessons.iter().map(lesson).collect();
                (json!({ "lessons": lessons }), Files::new())
            }

            Request::New { lesson } => {
                let files = starter::files(
                    lesson.and_then(|name| self.lessons.iter().find(|one| one.name == name)),
                )
                .into_iter()
                .map(|(name, bytes)| (format!("{CONTENT}{name}"), bytes));
                (json!({}), files.collect())
            }

            Request::Close => {
                let lessons = self.lessons;
                *self = Studio::default();
                (self.lessons, self.workspace) = (lessons, Workspace::new(lessons));
                (json!({}), Files::new())
            }

            Request::Files { removed } => {
                self.take(files, &removed);
                (json!({}), Files::new())
            }
            Request::Build => self.build(on_progress),

            Request::Page { path, query } => {
                let page = self.live.page(&path, query.strip_prefix('?'), TOKEN);
                (json!({ "page": page }), Files::new())
            }

            Request::Edit { question } => self.edit(&question),
            Request::Finish { makes } => self.finish(makes, on_progress),

            Request::Learn {
                found,
                mistakes,
                scene,
            } => {
                self.broken = (searched(&self.deck), mistakes, scene);
                self.found.facts.extend(ResultCache::read(&found).facts);
                (json!({}), Files::new())
            }

            Request::Copy => (json!({ "found": self.found.write() }), self.files()),

            Request::Pack => {
                let folder = archive::folder(&site::title(&self.deck).unwrap_or_default());
                match archive::pack(&folder, &self.files()) {
                    Ok(bytes) => (json!({}), [(format!("{folder}.zip"), bytes)].into()),
                    Err(error) => cannot(&error.to_string()),
                }
            }

            Request::Unpack => {
                let bytes = files.into_values().next().unwrap_or_default();
                match archive::unpack(&bytes) {
                    Ok(files) => deck_folder(files),
                    Err(error) => cannot(&error.to_string()),
                }
            }
        }
    }

    /// Takes over what has changed in the folder of the deck.
    fn take(&mut self, files: Files, removed: &[String]) {
        let Inputs {
            content,
            templates,
            checks,
            ..
        } = &mut self.deck;

        for name in removed.iter().map(|name| photo::composed(name)) {
            if let Some(name) = name.strip_prefix(TEMPLATES) {
                templates.files.remove(name);
                self.withheld.remove(name);
            } else if let Some(name) = name.strip_prefix(CONTENT) {
                content.files.remove(name);
            }
        }

        for (name, bytes) in files {
            // A Mac stores `ö` as two characters, and authors type it as one.
            let name = photo::composed(&name);
            if let Some(name) = name.strip_prefix(TEMPLATES) {
                if is_style_or_words(name) {
                    templates.files.insert(name.to_string(), bytes);
                } else {
                    self.withheld.insert(name.to_string(), bytes);
                }
            } else if let Some(name) = name.strip_prefix(CONTENT) {
                if name == CHECKS {
                    *checks = String::from_utf8(bytes).unwrap_or_default();
                } else if is_part(name) {
                    content.files.insert(name.to_string(), bytes);
                }
            }
        }
    }

    /// All files of the deck, including the withheld ones.
    fn files(&self) -> Files {
        let mut deck = self.deck.clone();
        deck.templates.files.extend(self.withheld.clone());
        all_files(&deck)
    }

    /// The withheld files that the command would read as templates.
    fn withheld_templates(&self) -> impl Iterator<Item = (&String, &Vec<u8>)> {
        let endings = ["html", "css", "js", "toml"];
        let files = self.withheld.iter();
        files.filter(move |(name, _)| !is_hidden(name) && has_ending(name, &endings))
    }

    /// What earlier searches have found.
    fn known(&self) -> String {
        let mut known = ResultCache::read(&self.deck.checks);
        known.facts.extend(self.found.facts.clone());
        known.write()
    }

    /// Builds the pages. Searches without a result are left for [`Request::Finish`].
    fn build(&mut self, on_progress: &mut OnBuild<'_>) -> Answer {
        let inputs = Inputs {
            checks: self.known(),
            searches: Searches::Later,
            ..self.deck.clone()
        };

        let mut unsearched = 0;
        let mut diagnostics = Diagnostics::new();
        let mut count = |progress: Progress<'_>| {
            if let Progress::Searched { left, .. } = progress {
                unsearched = left.max(unsearched);
            }
            on_progress(progress)
        };
        let site = site::build(&inputs, &mut count, &mut diagnostics);

        let mut files = Files::new();
        self.live = match &site {
            None => {
                let scene = shown(&diagnostics);
                self.live.mistaken(&report::render(&diagnostics), scene)
            }
            Some(site) => {
                if unsearched == 0 && site.checks != self.deck.checks {
                    self.deck.checks.clone_from(&site.checks);
                    let name = format!("{CONTENT}{CHECKS}");
                    files.insert(name, site.checks.clone().into_bytes());
                }
                self.live.next(site, &diagnostics)
            }
        };

        // Only a search knows which run breaks a claim.
        let (subject, mistakes, scene) = &self.broken;
        let is_broken = !mistakes.is_empty() && *subject == searched(&self.deck);
        if site.is_some() && is_broken {
            self.live = self.live.mistaken(mistakes, scene.clone());
        }

        let withheld: Vec<&String> = self.withheld_templates().map(|(name, _)| name).collect();
        let answer = json!({
            "news": self.live.news(),
            "withheld": withheld,
            "title": site::title(&self.deck),
            "unsearched": unsearched,
            "searched": searched(&self.deck),
        });
        (answer, files)
    }

    /// Answers a page on which somebody edits. The changed files are still to be saved.
    fn edit(&mut self, question: &Value) -> Answer {
        let mut written: Vec<FileChange> = Vec::new();
        let write = &mut |files: &[FileChange]| {
            written = files.to_vec();
            Ok(())
        };
        let question = question.to_string();
        self.workspace.set_inputs(self.deck.clone());
        let (answer, _) = self.workspace.handle_request(question.as_bytes(), write);

        let (mut files, mut removed) = (Files::new(), Vec::new());
        for FileChange { name, after, .. } in written {
            let path = format!("{CONTENT}{name}");
            match after {
                Some(bytes) => {
                    files.insert(path, bytes.clone());
                    self.deck.content.files.insert(name, bytes);
                }
                None => {
                    removed.push(path);
                    self.deck.content.files.remove(&name);
                }
            }
        }
        (json!({ "answer": answer, "removed": removed }), files)
    }

    /// Builds the deck as `synod` does, with all its searches. Returns their results, and what was
    /// to be made.
    fn finish(&mut self, makes: Option<Makes>, on_progress: &mut OnBuild<'_>) -> Answer {
        let extras = Extras {
            single: matches!(makes, Some(Makes::Single)),
            ..Extras::default()
        };
        let mut inputs = Inputs {
            checks: self.known(),
            searches: Searches::Now,
            extras,
            ..self.deck.clone()
        };
        // An export is only downloaded, never shown.
        if makes.is_some() {
            let withheld = self.withheld_templates();
            let withheld = withheld.map(|(name, bytes)| (name.clone(), bytes.clone()));
            inputs.templates.files.extend(withheld);
        }

        let mut results = ResultCache::default();
        let mut collect = |progress: Progress<'_>| {
            if let Progress::Searched { found, .. } = progress {
                results.facts.extend(found.facts.clone());
            }
            on_progress(progress)
        };

        let mut diagnostics = Diagnostics::new();
        let site = site::build(&inputs, &mut collect, &mut diagnostics);

        let mistakes = match &site {
            Some(_) => String::new(),
            None => strip_str(&report::render(&diagnostics)).to_string(),
        };

        let mut files = Files::new();
        if let (Some(makes), Some(mut site)) = (makes, site) {
            let folder = archive::folder(&site.title);
            let made = match makes {
                Makes::Zip => {
                    let bytes = archive::zip(&folder, &site.title, site.all_bytes());
                    bytes.ok().map(|bytes| (format!("{folder}.zip"), bytes))
                }
                Makes::Single => {
                    let page = site.files.remove("deck.html");
                    page.map(|page| (format!("{folder}.html"), page.bytes().into_owned()))
                }
            };
            files.extend(made);
        }

        let answer = json!({
            "found": results.write(), "mistakes": mistakes, "scene": shown(&diagnostics),
        });
        (answer, files)
    }
}

/// The token of pages that can be edited. It is no secret: only our own scripts run on them.
const TOKEN: &str = "here";

fn no_deck() -> Inputs {
    let mut deck = Inputs {
        extras: Extras {
            advice: true,
            ..Extras::default()
        },
        ..Inputs::default()
    };
    deck.content.name = CONTENT.trim_end_matches('/').to_string();
    deck.templates.name = TEMPLATES.trim_end_matches('/').to_string();
    deck
}

/// All files of a deck, in a folder as `synod new` makes it.
pub fn all_files(deck: &Inputs) -> Files {
    let in_folder = |folder: &'static str, files: &Files| {
        files
            .clone()
            .into_iter()
            .map(move |(name, bytes)| (format!("{folder}{name}"), bytes))
    };
    let mut files: Files = in_folder(CONTENT, &deck.content.files).collect();
    files.extend(in_folder(TEMPLATES, &deck.templates.files));
    if !deck.checks.is_empty() {
        let checks = deck.checks.clone().into_bytes();
        files.insert(format!("{CONTENT}{CHECKS}"), checks);
    }
    files
}

/// The first scene that shows a mistake.
fn shown(diagnostics: &Diagnostics) -> Option<String> {
    diagnostics.iter().find_map(|one| one.scene.clone())
}

fn cannot(why: &str) -> Answer {
    (json!({ "cannot": why }), Files::new())
}

/// Whether a file in the folder of a deck belongs to it.
fn is_part(name: &str) -> bool {
    let is_in = |endings: &[&str]| !is_hidden(name) && has_ending(name, endings);
    if name.starts_with(TRANSLATIONS) {
        return is_in(&TABLES);
    }
    match name.matches('/').count() {
        // Excel saves a table with tabs as `slides.txt`, which gets a hint.
        0 => is_in(&["toml", "txt"]) || is_in(&TABLES) || is_in(&image::ENDINGS),
        1 => is_in(&["protocol"]) || is_in(&image::ENDINGS),
        depth => depth <= image::DEPTH_MAX && is_in(&image::ENDINGS),
    }
}

/// Whether a template is data that pages escape, so that it cannot add a script to them.
fn is_style_or_words(name: &str) -> bool {
    let is_words = name.starts_with("words/") && name.ends_with(".toml");
    !is_hidden(name) && (is_words || name.ends_with(".css"))
}

/// Whether the command skips this path. An archive from a Mac has a `._NAME` for many files.
fn is_hidden(name: &str) -> bool {
    let mut parts = name.split('/');
    parts.any(|part| part.starts_with('.') || part == "node_modules")
}

fn has_ending(name: &str, endings: &[&str]) -> bool {
    let ending = name.rsplit('.').next().unwrap_or_default();
    endings.contains(&ending.to_lowercase().as_str())
}

/// The deck in the files of an archive, laid out as by `synod new`, and the names of the others.
fn deck_folder(files: Files) -> Answer {
    let is_settings = |name: &&String| name.rsplit('/').next() == Some("deck.toml");
    let settings = files.keys().filter(is_settings);
    let first = settings.min_by_key(|name| name.len());
    let Some(place) = first.map(|name| name.trim_end_matches("deck.toml").to_string()) else {
        return (json!({}), Files::new());
    };
    let (root, prefix) = match place.strip_suffix(CONTENT) {
        Some(root) => (root, ""),
        None => (place.as_str(), CONTENT),
    };

    let is_kept = |path: &String| match path.strip_prefix(CONTENT) {
        Some(name) => name == CHECKS || is_part(name),
        None => path.starts_with(TEMPLATES),
    };
    let (mut kept, mut omitted) = (Files::new(), Vec::new());
    for (name, bytes) in files {
        let inner = name.strip_prefix(root);
        match inner.map(|name| format!("{prefix}{name}")).filter(is_kept) {
            Some(path) => drop(kept.insert(path, bytes)),
            None => omitted.extend(omitted_name(inner.unwrap_or(&name))),
        }
    }
    omitted.dedup();
    (json!({ "omitted": omitted }), kept)
}

/// How to report a file that is left out, unless it is generated. A folder such as `.git` is
/// reported as a whole.
fn omitted_name(path: &str) -> Option<String> {
    let mut name = String::new();
    for part in path.split_inclusive('/') {
        if ["__MACOSX/", ".DS_Store", "dist/"].contains(&part) || part.starts_with("._") {
            return None;
        }
        name.push_str(part);
        if is_hidden(part) {
            break;
        }
    }
    Some(name)
}

/// A number that is different if a deck needs other searches.
fn searched(deck: &Inputs) -> String {
    let mut hasher = DefaultHasher::new();
    deck.searched().for_each(|file| file.hash(&mut hasher));
    format!("{:x}", hasher.finish())
}
