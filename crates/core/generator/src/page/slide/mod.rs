//! Turns a slide and its scene into the HTML of the slide's page.
//!
//! A page must work when it is sent around alone, so it carries everything that it needs, and no
//! more. For slide 15 of the Paxos deck, that is:
//!
//! - its headline and caption, with the size at which the one fits (`fit`) and the room for the
//!   other (`text_box`);
//! - the SVG of its scene, and the CSS that rearranges it for other windows (`picture`);
//! - the style sheets for a slide that plays, but not those for exercises or covers (`style`);
//! - its runs as a film, and the parts of the replayer that it uses (`baked`); a slide that is not
//!   baked has its scene as JSON and parts of the simulating player instead (`script`);
//! - its own print version, and links to slides 14 and 16.
//!
//! This module collects these into the variables of `templates/page.html`. `SlideContext` explains
//! each.
//!
//! The finished page gets a content security policy that allows only its own scripts and styles,
//! by their hashes. So nothing that slips through in an author's text can run.

pub mod baked;
mod band;
pub(crate) mod controls;
pub(crate) mod exercise;
pub mod fit;
mod heading;
pub(crate) mod homework;
pub mod link_preview;
mod listing;
mod picture;
mod script;
pub(crate) mod sentences;
pub(crate) mod steps;
pub(crate) mod style;
pub(crate) mod text;
pub(crate) mod text_box;

use crate::page::context::{
    CastVariant, PageHead, PlayContext, RedirectPage, SlideContext, SlidePageContext, join_classes,
};
use crate::page::csp::{FinishedPage, insert_csp, insert_csp_allowing_frames};
use crate::page::renderer::PageRenderer;
use crate::page::slide::controls::{build_answer_contexts, build_play_context};
use crate::page::slide::exercise::ExerciseContext;
use crate::page::slide::picture::PictureRoom;
use crate::page::slide::script::Player;
use crate::page::slide::steps::{count_text_steps, last_step_url};
use crate::page::slide::style::{fitting_font_size_css, word_count_class};
use crate::page::slide::text::caption_and_standalone_images;
use bake::shots::BakedSlide;
use deck::columns::SlideColumn;
use deck::slides::Slide;
use diagnostic::Diagnostics;
use draw::storyboard::Storyboard;
use scene::Scene;
use std::collections::BTreeMap;
use std::mem::take;
use std::sync::Arc;

impl PageRenderer<'_> {
    /// Renders the page of the slide at `index`.
    pub fn render_slide(
        &self,
        index: usize,
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        self.render_slide_with(index, self.baked_slide(index), diagnostics)
    }

    /// Renders the same page with the simulator, even if the slide is baked. `deck.html` and the
    /// editor show this.
    pub fn render_simulated_slide(
        &self,
        index: usize,
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        self.render_slide_with(index, None, diagnostics)
    }

    fn render_slide_with(
        &self,
        index: usize,
        baked: Option<&BakedSlide>,
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        let slide = SlidePage::new(self, index);
        let mut content = slide.reuse_or_build_scene_content(baked);
        let style_hashes = take(&mut content.style_hashes);
        let context = slide.build_context(content, baked.is_some());
        let mut page = self.templates.render("page.html", &context, diagnostics)?;
        page.resources.styles.extend(style_hashes);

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
}

/// One slide, with all that the deck has for it.
#[derive(Clone, Copy)]
struct SlidePage<'r, 'deck> {
    renderer: &'r PageRenderer<'deck>,
    /// Its position among the slides, counted from 0.
    index: usize,
    slide: &'r Slide,
    scene: Option<&'r Scene>,
    storyboard: Option<&'r Storyboard<'deck>>,
    /// The key under which a reader's progress records it.
    progress_key: &'r str,
}

/// What a scene adds to its page.
#[derive(Clone)]
struct SceneContent {
    html: Option<String>,
    description: String,
    exercise: Option<ExerciseContext>,
    play: Option<PlayContext>,
    /// Its rules for the style sheet of the page.
    css: String,
    /// The hashes of the `<style>` elements in the pictures that the player can swap.
    style_hashes: Vec<String>,
    /// The names of the scripts that play it.
    bundles: Vec<&'static str>,
}

impl<'r, 'deck> SlidePage<'r, 'deck> {
    fn new(renderer: &'r PageRenderer<'deck>, index: usize) -> Self {
        SlidePage {
            renderer,
            index,
            slide: &renderer.deck.slides[index],
            scene: renderer.scenes[index],
            storyboard: renderer.storyboards.of_slide(index),
            progress_key: &renderer.slide_keys[index],
        }
    }

    fn reuse_or_build_scene_content(self, baked: Option<&BakedSlide>) -> SceneContent {
        let (renderer, index, slide) = (self.renderer, self.index, self.slide);
        let room = (renderer.caption_height(index), renderer.picture_room(index));
        let has_texts = [&slide.caption, &slide.question].map(|text| !text.html.is_empty());
        let flags = [
            baked.is_some(),
            slide.asks_question(),
            renderer.is_cover(index),
            renderer.shows_hint(index),
            index + 1 == renderer.deck.slides.len(),
        ];
        let options = (room, has_texts, flags, renderer.scene_mode);
        let content = renderer.reuse_or_make(index, options, || self.build_scene_content(baked));
        Arc::unwrap_or_clone(content)
    }

    fn build_scene_content(self, baked: Option<&BakedSlide>) -> SceneContent {
        let (renderer, index) = (self.renderer, self.index);
        let mut style_hashes = Vec::new();
        let drawn = renderer.draw_scene(index, baked, &mut style_hashes);

        // An exercise has a script and data of its own.
        let player = match self.scene {
            Some(_) if drawn.replayer.is_some() => drawn.replayer,
            Some(scene) if drawn.exercise.is_none() => {
                renderer.prepare_player(index, scene, drawn.data)
            }
            _ => None,
        };
        let bundles = match &player {
            Some(player) => player.bundles.clone(),
            None if drawn.exercise.is_some() => vec!["exercise"],
            None => Vec::new(),
        };
        SceneContent {
            html: drawn.html,
            description: drawn.description,
            exercise: drawn.exercise,
            play: player.and_then(|player| self.build_controls(player, drawn.casts)),
            css: drawn.css,
            style_hashes,
            bundles,
        }
    }

    /// Builds all variables of the template.
    fn build_context(self, mut content: SceneContent, is_baked: bool) -> SlidePageContext<'r> {
        let (renderer, index, scene) = (self.renderer, self.index, self.scene);
        SlidePageContext {
            head: self.build_head(take(&mut content.css), is_baked),
            script: renderer.select_script(index, &content.bundles, is_baked),
            slide: self.build_slide_context(content),
            sheet: scene.map(|scene| renderer.build_minified_print_sheet(index, scene)),
        }
    }

    /// Builds the variables of the `<head>`, whose style sheet includes `picture_css`.
    fn build_head(self, picture_css: String, is_baked: bool) -> PageHead<'r> {
        let (renderer, slide) = (self.renderer, self.slide);
        let heading = renderer.heading_text(slide);
        let text_box = renderer.text_box(self.index);
        let is_cover = renderer.is_cover(self.index);
        let text_css = fitting_font_size_css(heading, is_cover, slide, self.storyboard, text_box);
        let style = renderer.slide_css(self.index, is_baked, text_css, picture_css);

        let early_script = renderer.templates.scripts.get("first");
        PageHead {
            is_index: self.index == 0,
            preview: renderer.build_link_preview(slide),
            ..renderer.build_page_head(renderer.window_title(slide), style, early_script)
        }
    }

    /// Builds the story, the buttons and the data of a scene that plays.
    fn build_controls(self, player: Player, casts: Vec<CastVariant>) -> Option<PlayContext> {
        let scene = self.scene?;
        let run = scene.run.as_ref()?;
        let answers = build_answer_contexts(self.slide, Some(scene));
        let looks = self.renderer.looks;
        let controls = build_play_context(scene, run, answers, casts, looks, player);
        Some(controls)
    }

    /// Builds the variable `slide`, which has all that is visible on the page.
    fn build_slide_context(self, content: SceneContent) -> SlideContext<'r> {
        let SlidePage {
            renderer,
            index,
            slide,
            scene,
            ..
        } = self;
        let slides = &renderer.deck.slides;
        let is_cover = renderer.is_cover(index);
        let is_last = index + 1 == slides.len();
        let shows_progress = renderer.shows_progress(index);
        let (caption, images) = caption_and_standalone_images(slide, scene);
        let stage = content.html.or(images);
        let play = content.play.as_ref();
        let has_panel = play.is_some() || !slide.more.html.is_empty();

        let caption_stays = renderer
            .text_box(index)
            .is_some_and(|text| text.caption_stays);

        // The last slide of a lesson leads to the next lesson, or else back to the course.
        let onward = if is_last {
            renderer
                .next_deck_link()
                .or_else(|| renderer.front_page_link())
        } else {
            None
        };

        SlideContext {
            number: slide.number,
            page: &slide.page,
            headings: renderer.build_heading_context(index, scene),
            shows_score: is_last && has_guesses(slides, &renderer.scenes),
            summary: is_last && !is_cover && !slide.more.html.is_empty(),
            takeaways: renderer.build_takeaways(index),
            pages: shows_progress.then(|| renderer.list_pages()),
            keys: shows_progress.then(|| renderer.slide_keys.join(" ")),
            key: self.progress_key,
            cover: is_cover,
            poster: renderer.build_poster_context(index),
            caption,
            points: count_text_steps(slide, scene),
            caption_length_class: word_count_class(&slide.caption.text),
            class: self.body_classes(stage.is_some(), has_panel),
            asks: play.is_some_and(|play| !play.told.is_empty() || play.dare.is_some()),
            has_panel,
            progress_under_text: shows_progress && !is_cover,
            columns: column_html_for_templates(slide),
            prev: self.previous_url(),
            next: self.next_url(),
            first: index == 0,
            onward,
            reset: slide.navigation.reset,
            shows_hint: renderer.shows_hint(index),
            is_plain: scene.is_none() && !is_cover,
            caption_stays,
            has_lasting: renderer.picture_room(index) == PictureRoom::Low,
            instructs: caption_stays && text_box::find_instruction(slide, scene).is_some(),
            stage,
            described: content.description,
            exercise: content.exercise.map(Box::new),
            play: content.play,
        }
    }

    /// Returns the classes by which the style sheets choose the layout.
    fn body_classes(self, has_stage: bool, has_panel: bool) -> String {
        let (renderer, index, scene) = (self.renderer, self.index, self.scene);
        let is_cover = renderer.is_cover(index);
        // Without a drawn picture, text and images share the space.
        let is_plain = scene.is_none() && !is_cover;
        join_classes(&[
            ("slide", true),
            ("footed", !renderer.deck.footer.html.is_empty()),
            ("cover", is_cover),
            ("text-cover", renderer.is_text_cover(index, scene)),
            ("filled", text::find_backdrop(self.slide, scene).is_some()),
            ("plain", is_plain),
            ("opens", renderer.is_opening(index, scene)),
            ("pictured", has_stage && !is_plain),
            ("has-panel", has_panel),
        ])
    }

    /// Returns where Back leads, if the slide has that button: to the slide before, with all its
    /// points already shown.
    fn previous_url(self) -> Option<String> {
        let previous = SlidePage::new(self.renderer, self.index.checked_sub(1)?);
        let has_button = self.slide.navigation.back;
        has_button.then(|| last_step_url(previous.slide, previous.scene))
    }

    /// Returns where Next leads: to the following slide if this one has that button, and from the
    /// last slide always to the next deck.
    fn next_url(self) -> Option<String> {
        match self.renderer.deck.slides.get(self.index + 1) {
            Some(following) => self.slide.navigation.next.then(|| following.page.clone()),
            None => self.renderer.next_deck_link().map(|link| link.page),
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
