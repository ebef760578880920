//! Turns a deck into the files for giving a talk: `present.html`, a window that shows the pages in
//! a frame, and `deck.html`, the same with all pages inside, to send by mail.

use crate::diagnostic::Diagnostics;
use crate::page::contents::Contents;
use crate::page::context::{Sheet, TalkPage};
use crate::page::embed;
use crate::page::policy::seal_around;
use crate::page::slide::{self, Pages};
use crate::scene::Scene;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The file name of the overview.
const OVERVIEW: &str = "overview.html";

impl Pages<'_> {
    /// Makes the window for giving a talk, with speaker notes if `has_notes`.
    pub fn present(
        &self,
        scenes: &[Option<&Scene>],
        has_notes: bool,
        found: &mut Diagnostics,
    ) -> Option<Contents> {
        let templates = self.templates;
        let notes = self
            .deck
            .slides
            .iter()
            .filter(|_| has_notes)
            .map(|it| it.notes.html.as_str());
        let style = templates
            .styles
            .with(&[slide::text_style(notes), "present"]);

        let pages = self.list(scenes, has_notes, |_| None);
        let talk = json!({ "pages": pages, "hasNotes": has_notes });
        let words = self.talk_words(&style, &talk, Vec::new(), false);
        let page = templates.fill("present.html", &words, found)?;
        Some(seal_around(page, &[]))
    }

    /// Makes the deck as one document: the window of a talk, or a printable version where scripts
    /// are disabled. `pages` are the finished pages, by name.
    pub fn single(
        &self,
        scenes: &[Option<&Scene>],
        pages: &[(&str, String)],
        has_notes: bool,
        found: &mut Diagnostics,
    ) -> Option<Contents> {
        let templates = self.templates;
        // An image is on its slide and in the overview.
        let slides = self.deck.slides.iter();
        let images: BTreeSet<&str> = slides
            .flat_map(|slide| slide.caption.images.split('"'))
            .filter(|part| part.starts_with("data:"))
            .collect();

        let scripts =
            ["first", "reader", "basic", "lists", "player"].map(|name| templates.scripts.get(name));
        let scripts = scripts.iter().filter_map(|script| script.as_str());
        let mut all: Vec<&str> = scripts.chain(templates.styles.used()).collect();
        all.push(&self.deck.logo);
        all.extend(images);
        // What several pages contain is in the document once.
        let shared = all.into_iter().filter(|text| !text.is_empty());
        let shared: Vec<&str> = shared
            .filter(|text| pages.iter().any(|(_, page)| page.contains(text)))
            .collect();

        let html = |name: &str| {
            let (_, page) = pages.iter().find(|(page, _)| *page == name)?;
            Some(parts(page, &shared))
        };

        let style = self.paper_style(scenes) + templates.styles.get("present");
        let talk = json!({
            "pages": self.list(scenes, has_notes, html),
            "overview": html(OVERVIEW),
            "shared": shared,
            "hasNotes": has_notes,
        });

        let sheets = self.sheets(scenes, has_notes);
        let words = self.talk_words(&style, &talk, sheets, has_notes);
        let inner: Vec<&str> = pages.iter().map(|(_, page)| page.as_str()).collect();
        let page = templates.fill("deck.html", &words, found)?;
        Some(seal_around(page, &inner))
    }

    fn talk_words<'s>(
        &'s self,
        style: &str,
        talk: &Value,
        sheets: Vec<Sheet<'s>>,
        has_notes: bool,
    ) -> TalkPage<'s> {
        let slides = self.deck.slides.iter().filter(|_| talk["hasNotes"] == true);
        let title = self.words.title.clone();
        TalkPage {
            notes: slides.map(|slide| slide.notes.html.as_str()).collect(),
            head: self.head(title, tera::Value::safe_string(style), "".into()),
            sheets,
            has_notes,
            talk: embed::json(talk),
            present_script: self.templates.scripts.get("present"),
        }
    }

    /// Every slide in order, in the form that the script of a talk reads.
    fn list(
        &self,
        scenes: &[Option<&Scene>],
        has_notes: bool,
        html: impl Fn(&str) -> Option<Value>,
    ) -> Vec<Value> {
        self.deck
            .slides
            .iter()
            .zip(scenes)
            .map(|(slide, scene)| {
                let mut page = json!({
                    "name": slide.page,
                    "title": self.title(slide),
                    "heading": self.heading(slide),
                    "place": format!("{} / {}", slide.number, self.words.last),
                    "beats": slide::beats(slide, *scene),
                });

                if has_notes {
                    page["notes"] = slide.notes.text.as_str().into();
                }
                if let Some(html) = html(&slide.page) {
                    page["html"] = html;
                }
                page
            })
            .collect()
    }
}

/// Splits a page into its own texts and indexes into `shared`, the texts that pages have in common.
fn parts(page: &str, shared: &[&str]) -> Value {
    let shared: Vec<(usize, &&str)> = shared
        .iter()
        .enumerate()
        .filter(|(_, text)| !text.is_empty() && page.contains(**text))
        .collect();

    let mut parts = Vec::new();
    let mut rest = page;

    loop {
        let found = shared
            .iter()
            .filter_map(|(nth, text)| Some((rest.find(**text)?, *nth, text)));
        let Some((at, nth, text)) = found.min() else {
            parts.push(Value::from(rest));
            return parts.into();
        };

        parts.push(rest[..at].into());
        parts.push(nth.into());
        rest = &rest[at + text.len()..];
    }
}

#[cfg(test)]
mod tests {
    use super::parts;
    use serde_json::json;

    #[test]
    fn what_pages_share_is_named_by_its_position() {
        let shared = ["long script", "", "style"];
        for (page, expected) in [
            ("<style></style>", json!(["<", 2, "></", 2, ">"])),
            ("no such thing", json!(["no such thing"])),
            ("long script", json!(["", 0, ""])),
        ] {
            assert_eq!(parts(page, &shared), expected);
        }
    }
}
