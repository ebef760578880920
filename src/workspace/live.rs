//! Turns the pages of a deck into pages that follow its author: they show mistakes, load themselves
//! again after a change, and can be edited.

use crate::deck::code::escaped;
use crate::diagnostic::{Diagnostics, report};
use crate::page::contents::Contents;
use crate::page::{policy, wire};
use crate::site::Site;
use anstream::adapter::strip_str;
use serde_json::json;
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

/// The script that is added to every page.
const LIVE: &str = include_str!("../../web/bundles/live.js");
/// The scripts that a page loads, by name: when somebody edits it, and when somebody changes a
/// protocol.
pub const SCRIPTS: [(&str, &str); 2] = [
    (".edit.js", include_str!("../../web/bundles/edit.js")),
    (".code.js", include_str!("../../web/bundles/code.js")),
];
/// What follows the `?` in the address of a slide whose story is being recorded.
const RECORDS: &str = "record";
/// The pages on which nobody edits, because an audience may see them.
const SHOWN: [&str; 3] = ["present.html", "print.html", "deck.html"];
/// What there is to see until the first build succeeds.
const EMPTY: &str = "<!doctype html><html lang=\"en\"><title>Synod</title><body></body></html>";

/// A deck that somebody is writing.
#[derive(Clone, Debug, Default)]
pub struct LiveDeck {
    /// Its pages by name.
    pages: BTreeMap<String, Arc<LivePage>>,
    /// The mistakes in the current inputs; empty if there are none.
    mistakes: String,
    /// A scene that shows one of them, as `scenes.toml` would have it.
    scene: Option<String>,
    /// The warnings about these pages.
    warnings: String,
}

/// A page, with a hash by which an open one notices that it has changed.
#[derive(Debug)]
struct LivePage {
    hash: String,
    contents: Contents,
}

impl LiveDeck {
    /// The deck that follows this one. They share the pages that have not changed.
    pub fn next(&self, site: &Site, warnings: &Diagnostics) -> LiveDeck {
        // Nobody here needs the pictures for chats.
        let pages = site
            .all_files()
            .into_iter()
            .filter(|(name, _)| name.ends_with(".html"));
        LiveDeck {
            pages: pages.map(|(name, page)| self.served(name, page)).collect(),
            mistakes: String::new(),
            scene: None,
            warnings: strip_str(&report::render(warnings)).to_string(),
        }
    }

    /// This deck with some pages of the next one. `None` if they are the same, or if this deck has
    /// mistakes: only a whole build can say that they are gone.
    pub fn with(&self, pages: &BTreeMap<String, Contents>) -> Option<LiveDeck> {
        let is_new = |(name, page)| self.known(name, page).is_none();
        if !self.mistakes.is_empty() || !pages.iter().any(is_new) {
            return None;
        }

        let mut deck = self.clone();
        let pages = pages.iter();
        deck.pages
            .extend(pages.map(|(name, page)| self.served(name.clone(), page)));
        Some(deck)
    }

    /// The page that this deck has with this name, if it has these contents.
    fn known(&self, name: &String, contents: &Contents) -> Option<&Arc<LivePage>> {
        let known = self.pages.get(name);
        known.filter(|known| known.contents == *contents)
    }

    /// A page with its hash, and its name.
    fn served(&self, name: String, contents: &Contents) -> (String, Arc<LivePage>) {
        let page = self.known(&name, contents).cloned().unwrap_or_else(|| {
            Arc::new(LivePage {
                hash: hash(&contents.bytes()),
                contents: contents.clone(),
            })
        });
        (name, page)
    }

    /// The same pages, with messages about why there are no newer ones, and a scene that shows one
    /// of the mistakes.
    pub fn mistaken(&self, mistakes: &str, scene: Option<String>) -> LiveDeck {
        LiveDeck {
            pages: self.pages.clone(),
            mistakes: strip_str(mistakes).to_string(),
            scene,
            warnings: String::new(),
        }
    }

    /// What pages have to know to follow their author, as JSON.
    pub fn news(&self) -> String {
        let pages: BTreeMap<&String, &String> = self
            .pages
            .iter()
            .map(|(name, page)| (name, &page.hash))
            .collect();
        let news = json!({
            "pages": pages,
            "mistakes": self.mistakes,
            "scene": self.scene,
            "warnings": self.warnings,
        });
        news.to_string()
    }

    /// The page at this path and with this query. If there is a token, the page can be edited.
    pub fn page(&self, path: &str, query: Option<&str>, token: &str) -> Option<String> {
        let name = name(path);
        let Some(LivePage { hash, contents }) = self.pages.get(name).map(Arc::as_ref) else {
            let waits = self.pages.is_empty() && name == "index.html";
            return waits.then(|| with_live(name, "", "", EMPTY));
        };

        let page = contents.text();
        let records = query == Some(RECORDS);
        let untold = records.then(|| wire::untold(&page)).flatten();
        let page = untold.as_deref().unwrap_or(&page);

        let is_shown = SHOWN.iter().any(|shown| name.ends_with(shown));
        Some(with_live(
            name,
            hash,
            if is_shown { "" } else { token },
            page,
        ))
    }
}

/// The name of the page at a path.
fn name(path: &str) -> &str {
    if path.is_empty() { "index.html" } else { path }
}

/// The same, unless that page is about all slides.
pub fn slide(path: &str) -> Option<&str> {
    let file = path.rsplit('/').next().unwrap_or_default();
    let is_about_all = SHOWN.contains(&file) || file == "overview.html";
    (!is_about_all).then(|| name(path))
}

/// A short text that is different for other contents.
fn hash(bytes: &[u8]) -> String {
    let mut hasher = DefaultHasher::new();
    bytes.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}

/// Adds the script that keeps a page up to date, and allows it in the page's policy. With a token,
/// the page can also be edited.
fn with_live(name: &str, hash: &str, token: &str, page: &str) -> String {
    let (own, token) = if token.is_empty() {
        ("", String::new())
    } else {
        ("'self' ", format!(" data-token=\"{token}\""))
    };
    let live = policy::source(LIVE);
    let allowed = format!("connect-src 'self'; script-src {own}{live} ");
    // The page of a translation is named after its file, which may have any name.
    let name = escaped(name).replace('"', "&quot;");
    let script =
        format!("<script data-page=\"{name}\" data-build=\"{hash}\"{token}>{LIVE}</script>");
    // A page without scripts has a policy that allows none.
    let page = page
        .replacen("script-src 'none'", "script-src ", 1)
        .replacen("script-src ", &allowed, 1);
    match page.rfind("</body>") {
        Some(end) => format!("{}{script}{}", &page[..end], &page[end..]),
        None => page,
    }
}

#[cfg(test)]
mod tests {
    use super::with_live;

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
            let served = with_live("1.html", "ab", "", page);
            assert!(served.starts_with(expected), "{served}");
            assert!(
                served.contains("<script data-page=\"1.html\" data-build=\"ab\">"),
                "{served}"
            );
            assert!(!served.contains("'none'"), "{served}");
        }
    }
}
