//! Turns a deck into the files for giving a talk: `present.html`, a window that shows the pages in
//! a frame, and `deck.html`, the same with all pages embedded, to send by email.

use crate::page::context::{Sheet, TalkPage};
use crate::page::csp::{FinishedPage, insert_csp_allowing_frames};
use crate::page::documents::dedup::SharedStrings;
use crate::page::documents::print::list_sheet_html;
use crate::page::documents::shared_images::{SharedImages, image_selector};
use crate::page::embed;
use crate::page::renderer::PageRenderer;
use crate::page::slide::steps::count_steps;
use crate::page::slide::text::TextStyles;
use diagnostic::Diagnostics;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The file name of the overview.
const OVERVIEW: &str = "overview.html";

/// Returns whether a page from `PageRenderer::render_presenter_page` was rendered with speaker
/// notes.
pub fn page_includes_speaker_notes(page: &[u8]) -> bool {
    memchr::memmem::find(page, br#""hasNotes":true"#).is_some()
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

        let mut talk = json!({ "hasNotes": has_notes });
        talk["pages"] = self.slide_list_json(has_notes, |_| None).into();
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
        let mut encode_page =
            |name: &str| Some(shared.encode_page_with_references(pages.get(name)?.html.chunks()));

        let mut talk = json!({ "hasNotes": has_notes });
        talk["pages"] = self.slide_list_json(has_notes, &mut encode_page).into();
        talk["overview"] = encode_page(OVERVIEW).into();
        // This must come last: the table fills up while the pages above are encoded.
        let mut images = SharedImages::default();
        let strings = shared.used_strings().iter();
        talk["shared"] = strings
            .map(|text| self.encode_shared_string(text, &mut images))
            .collect();

        let mut sheets = self.build_print_sheets(has_notes);
        for html in list_sheet_html(&mut sheets) {
            images.replace_in(html);
        }
        let style =
            self.print_css(&self.scenes) + templates.styles.get("present") + &images.to_css();
        let context = self.build_presenter_page_context(&style, &talk, sheets, has_notes);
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
        // A deck's own script may be a copy of an earlier one, which only knows strings.
        if self.templates.has_custom_code {
            text.into()
        } else {
            json!({ "after": rule })
        }
    }

    fn build_presenter_page_context<'s>(
        &'s self,
        style: &str,
        talk: &Value,
        sheets: Vec<Sheet<'s>>,
        has_notes: bool,
    ) -> TalkPage<'s> {
        let mut notes = Vec::new();
        if talk["hasNotes"] == true {
            for slide in &self.deck.slides {
                notes.push(slide.notes.html.as_str());
            }
        }

        let title = self.deck_context.title.clone();
        TalkPage {
            notes,
            head: self.build_page_head(title, tera::Value::safe_string(style), "".into()),
            sheets,
            has_notes,
            talk: embed::to_script_safe_json(talk),
            present_script: self.templates.scripts.get("present"),
        }
    }

    /// Lists the slides in the form that the presenter script reads. `page_html` returns the
    /// embedded page for a file name, if pages are embedded.
    fn slide_list_json(
        &self,
        has_notes: bool,
        mut page_html: impl FnMut(&str) -> Option<Value>,
    ) -> Vec<Value> {
        let mut pages = Vec::with_capacity(self.scenes.len());
        for (slide, scene) in self.deck.slides.iter().zip(&self.scenes) {
            let mut page = json!({
                "name": slide.page,
                "title": self.window_title(slide),
                "heading": self.heading_text(slide),
                "place": format!("{} / {}", slide.number, self.deck_context.last),
                "beats": count_steps(slide, *scene),
            });

            if has_notes {
                page["notes"] = slide.notes.text.as_str().into();
            }
            if let Some(page_html) = page_html(&slide.page) {
                page["html"] = page_html;
            }
            pages.push(page);
        }
        pages
    }
}
