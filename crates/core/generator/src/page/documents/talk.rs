//! Turns a deck into the files for giving a talk: `present.html`, a window that shows the pages in
//! a frame, and `deck.html`, the same with all pages embedded, to send by email.

use crate::page::context::{Sheet, TalkPage};
use crate::page::csp::{FinishedPage, insert_csp_allowing_frames};
use crate::page::documents::dedup::{PagePart, SharedStrings};
use crate::page::documents::print::list_sheet_html;
use crate::page::documents::shared_images::{SharedImages, image_selector};
use crate::page::embed;
use crate::page::renderer::PageRenderer;
use crate::page::slide::steps::count_steps;
use crate::page::slide::text::TextStyles;
use diagnostic::Diagnostics;
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The file name of the overview.
const OVERVIEW: &str = "overview.html";

/// A deck as `web/present/frame.js` reads it.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Talk<'t> {
    has_notes: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    overview: Option<Vec<PagePart<'t>>>,
    pages: Vec<TalkSlide<'t>>,
    /// Only a single file has this, `overview`, and the HTML of its slides.
    #[serde(skip_serializing_if = "Option::is_none")]
    shared: Option<Vec<Value>>,
}

#[derive(Serialize)]
struct TalkSlide<'t> {
    beats: usize,
    heading: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    html: Option<Vec<PagePart<'t>>>,
    name: &'t str,
    #[serde(skip_serializing_if = "Option::is_none")]
    notes: Option<&'t str>,
    place: String,
    title: String,
}

/// Returns whether a page is the presenter window or the single file, which have the whole talk.
pub fn is_page_of_whole_talk(page: &[u8]) -> bool {
    memchr::memmem::find(page, br#""hasNotes":"#).is_some()
}

impl PageRenderer<'_> {
    /// Renders the presenter window, with speaker notes if `has_notes`.
    pub fn render_presenter_page(
        &self,
        has_notes: bool,
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        let templates = self.templates;
        let mut note_styles = TextStyles::default();
        if has_notes {
            let notes = self.deck.slides.iter().map(|slide| &slide.notes);
            note_styles = notes.map(TextStyles::of_text).collect();
        }
        let [rich_text, blocks, mermaid] = note_styles.names();
        let stylesheets = [rich_text, blocks, mermaid, "present"];
        let style = templates.styles.concat_with_common(&stylesheets);

        let talk = self.describe_talk(has_notes, |_| None);
        let context = self.build_presenter_page_context(&style, &talk, Vec::new(), false);
        let page = templates.render("present.html", &context, diagnostics)?;
        Some(insert_csp_allowing_frames(page, &[]))
    }

    /// Renders the deck as a single file: the presenter window, or the print version if scripts are
    /// disabled. `pages` are the finished pages, by file name.
    pub fn render_deck_as_single_file(
        &self,
        pages: &BTreeMap<&str, &FinishedPage>,
        has_notes: bool,
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        let templates = self.templates;
        // The script of a diagram has the same name as its style sheet.
        let scripts = templates.scripts.used_scripts();
        let code = scripts.chain(templates.styles.used_stylesheets());
        let mut shared = SharedStrings::new(code);
        let mut split_page = |name: &str| Some(shared.split_page(pages.get(name)?.html.chunks()));

        let mut talk = self.describe_talk(has_notes, &mut split_page);
        talk.overview = split_page(OVERVIEW);
        // This must come last: the table fills up while the pages above are encoded.
        let mut images = SharedImages::default();
        let strings = shared.used_strings().iter();
        let strings = strings.map(|text| self.encode_shared_string(text, &mut images));
        talk.shared = Some(strings.collect());

        let mut sheets = self.build_print_sheets(has_notes);
        for html in list_sheet_html(&mut sheets) {
            images.replace_in(html);
        }
        let style =
            self.print_css(&self.scenes) + templates.styles.get("present") + &images.to_css();
        let context = self.build_presenter_page_context(&style, &talk, sheets, has_notes);
        // Rendering is when a long deck needs the most memory.
        drop(talk);
        let page = templates.render("deck.html", &context, diagnostics)?;

        let embedded: Vec<&FinishedPage> = pages.values().copied().collect();
        Some(insert_csp_allowing_frames(page, &embedded))
    }

    /// Returns a string that pages share, as the presenter script reads it. The style sheet needs
    /// the images for the print version, so the script takes them from there.
    fn encode_shared_string(&self, text: &str, images: &mut SharedImages) -> Value {
        if !text.starts_with("data:") {
            return text.into();
        }

        // The script finds the URL by the CSS that precedes it.
        let logo_css = &self.deck.logo;
        let rule = if logo_css.contains(text) {
            logo_css
                .split("url(")
                .next()
                .unwrap_or_default()
                .to_string()
        } else {
            image_selector(images.add(text))
        };
        json!({ "after": rule })
    }

    fn build_presenter_page_context<'s>(
        &'s self,
        style: &str,
        talk: &Talk<'_>,
        sheets: Vec<Sheet<'s>>,
        has_notes: bool,
    ) -> TalkPage<'s> {
        let mut notes = Vec::new();
        if talk.has_notes {
            for slide in &self.deck.slides {
                notes.push(slide.notes.html.as_str());
            }
        }

        let title = self.deck_context.title.clone();
        TalkPage {
            notes,
            head: self.build_page_head(title, self.templates.styles.finish(style), "".into()),
            sheets,
            has_notes,
            talk: tera::Value::safe_string(&embed::to_script_safe_json(talk)),
            present_script: self.templates.scripts.get("present"),
        }
    }

    /// Lists the slides. `page_html` returns the embedded page for a file name, if there is one.
    fn describe_talk<'t>(
        &'t self,
        has_notes: bool,
        mut page_html: impl FnMut(&str) -> Option<Vec<PagePart<'t>>>,
    ) -> Talk<'t> {
        let slides = self.deck.slides.iter().zip(&self.scenes);
        let pages = slides.map(|(slide, scene)| TalkSlide {
            beats: count_steps(slide, *scene),
            heading: self.heading_text(slide).to_string(),
            html: page_html(&slide.page),
            name: &slide.page,
            notes: has_notes.then_some(&slide.notes.text),
            place: format!("{} / {}", slide.number, self.deck_context.last),
            title: self.window_title(slide),
        });
        Talk {
            has_notes,
            overview: None,
            pages: pages.collect(),
            shared: None,
        }
    }
}
