//! Turns a slide and its scene into the HTML of the slide's page.
//!
//! A page must work when it is sent around alone, so it carries everything that it needs, and no
//! more. For slide 15 of the Paxos deck, that is:
//!
//! - its headline and caption, with the font sizes at which they `fit`;
//! - the SVG of its scene, and the CSS that rearranges it for other windows (`picture`);
//! - the style sheets for a slide that plays, but not those for exercises or covers (`style`);
//! - the scene as JSON, and the parts of the player that it uses (`script`);
//! - its own print version, and links to slides 14 and 16.
//!
//! This module collects these into the variables of `templates/page.html`. A deck may have its own
//! copy of that template, so the variables keep their names; [`SlideContext`] explains each.
//!
//! The finished page gets a content security policy that allows only its own scripts and styles,
//! by their hashes. So nothing that slips through in an author's text can run.

pub(crate) mod controls;
pub(crate) mod exercise;
pub mod fit;
mod heading;
pub(crate) mod homework;
pub mod link_preview;
mod listing;
pub(crate) mod long_caption;
pub(crate) mod order;
mod picture;
mod script;
pub(crate) mod sentences;
pub(crate) mod slide_keys;
pub(crate) mod steps;
pub(crate) mod style;
pub(crate) mod text;

use crate::page::context::{PageHead, RedirectPage, SlideContext, SlidePageContext};
use crate::page::csp::{FinishedPage, insert_csp, insert_csp_allowing_frames};
use crate::page::renderer::PageRenderer;
use crate::page::slide::controls::{build_answer_contexts, build_play_context};
use crate::page::slide::picture::DrawnScene;
use crate::page::slide::script::Player;
use crate::page::slide::steps::{count_text_steps, last_step_url};
use crate::page::slide::style::{fitting_font_size_css, word_count_class};
use crate::page::slide::text::caption_and_standalone_images;
use deck::columns::SlideColumn;
use deck::slides::Slide;
use diagnostic::Diagnostics;
use scene::Scene;
use std::collections::BTreeMap;
use std::mem::take;

impl PageRenderer<'_> {
    /// Renders the page of the slide at `index`.
    pub fn render_slide(
        &self,
        index: usize,
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        let mut style_hashes = Vec::new();
        let drawn = self.draw_scene(index, &mut style_hashes);
        let context = self.build_slide_page_context(index, drawn);
        let mut page = self.templates.render("page.html", &context, diagnostics)?;
        // Pictures that the player can swap have `<style>` elements of their own.
        page.resources.styles.append(&mut style_hashes);

        // In full screen, a page shows the next slides in a frame.
        Some(insert_csp_allowing_frames(page, &[]))
    }

    /// Renders the page under the name that an earlier version gave to a slide. It redirects to the
    /// current page, and keeps the query and the fragment, which describe the run.
    pub fn render_redirect_to_slide(
        &self,
        slide: &Slide,
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        let head = self.build_page_head(self.window_title(slide), "".into(), "".into());
        let context = RedirectPage::new(head, &slide.page);
        let page = self.templates.render("moved.html", &context, diagnostics)?;
        Some(insert_csp(page))
    }

    /// Builds the template variables for the slide at `index`.
    fn build_slide_page_context(
        &self,
        index: usize,
        mut drawn: DrawnScene,
    ) -> SlidePageContext<'_> {
        let slide = &self.deck.slides[index];
        let scene = self.scenes[index];

        let storyboard = self.storyboards.of_slide(index);
        let caption_height = self.caption_height(index);
        let sizes =
            fitting_font_size_css(self.heading_text(slide), slide, storyboard, caption_height);
        let style = self.slide_css(index, sizes, take(&mut drawn.css));

        // An exercise has a script and data of its own.
        let is_exercise = drawn.exercise.is_some();
        let player = match scene {
            Some(scene) if !is_exercise => self.prepare_player(index, scene, take(&mut drawn.data)),
            _ => None,
        };

        let early_script = self.templates.scripts.get("first");
        SlidePageContext {
            head: PageHead {
                is_index: index == 0,
                preview: self.build_link_preview(slide),
                ..self.build_page_head(self.window_title(slide), style, early_script)
            },
            script: self.select_script(index, scene, player.as_ref(), is_exercise),
            slide: self.build_slide_context(index, drawn, player),
            sheet: scene.map(|scene| self.build_minified_print_sheet(index, scene)),
        }
    }

    /// Builds the variable `slide`, which has all that is visible on the page.
    fn build_slide_context(
        &self,
        index: usize,
        drawn: DrawnScene,
        player: Option<Player>,
    ) -> SlideContext<'_> {
        let slides = &self.deck.slides;
        let slide = &slides[index];
        let scene = self.scenes[index];
        let is_cover = self.is_cover(index);
        let is_last = index + 1 == slides.len();
        let shows_progress = self.shows_progress(index);
        let (caption, images) = caption_and_standalone_images(slide, scene);

        // The last slide of a lesson leads to the next lesson, or else back to the course.
        let onward = if is_last {
            self.next_deck_link().or_else(|| self.front_page_link())
        } else {
            None
        };

        let mut play = None;
        if let Some(scene) = scene
            && let Some(run) = &scene.run
            && let Some(player) = player
        {
            let answers = build_answer_contexts(slide, Some(scene));
            play = Some(build_play_context(
                scene,
                run,
                answers,
                drawn.casts,
                self.looks,
                player.json,
            ));
        }

        SlideContext {
            state: slide.number,
            page: &slide.page,
            headings: self.build_heading_context(index, scene),
            score: is_last && has_guesses(slides, &self.scenes),
            summary: is_last && !is_cover && !slide.more.html.is_empty(),
            pages: shows_progress.then(|| self.list_pages()),
            keys: shows_progress.then(|| self.slide_keys.join(" ")),
            key: &self.slide_keys[index],
            cover: is_cover,
            poster: self.build_poster_context(index),
            caption,
            points: count_text_steps(slide, scene),
            length: word_count_class(&slide.caption.text),
            plain: scene.is_none() && !is_cover,
            opens: self.is_opening(index, scene),
            text_cover: self.is_text_cover(index, scene),
            filled: text::find_backdrop(slide, scene).is_some(),
            // Only copies of earlier templates read this.
            beside: false,
            columns: column_html_for_templates(slide),
            prev: self.previous_url(index),
            next: self.next_url(index),
            first: index == 0,
            onward,
            reset: slide.navigation.reset,
            hint: self.shows_legend(index),
            stage: drawn.html.or(images),
            described: drawn.description,
            exercise: drawn.exercise.map(Box::new),
            play,
        }
    }

    /// Returns where Back leads, if the slide has that button: to the slide before, with all its
    /// points already shown.
    fn previous_url(&self, index: usize) -> Option<String> {
        let slides = &self.deck.slides;
        let previous = index.checked_sub(1)?;
        let has_button = slides[index].navigation.back;
        has_button.then(|| last_step_url(&slides[previous], self.scenes[previous]))
    }

    /// Returns where Next leads, if the slide has that button.
    fn next_url(&self, index: usize) -> Option<String> {
        let slides = &self.deck.slides;
        match slides.get(index + 1) {
            Some(following) => slides[index]
                .navigation
                .next
                .then(|| following.page.clone()),
            None => self.next_deck_link().map(|link| link.page),
        }
    }
}

/// Returns the HTML of the columns that templates get under their own name.
fn column_html_for_templates(slide: &Slide) -> BTreeMap<&'static str, &str> {
    let texts = slide.texts_where(SlideColumn::is_text_passed_to_template);
    texts
        .map(|(column, text)| (column.name(), text.html.as_str()))
        .collect()
}

/// Whether readers can guess on any slide.
fn has_guesses(slides: &[Slide], scenes: &[Option<&Scene>]) -> bool {
    let mut pairs = slides.iter().zip(scenes);
    pairs.any(|(slide, scene)| scene.is_some_and(|scene| !scene.answers_on(slide).is_empty()))
}
