//! Turns a deck into one page to read from top to bottom.
//!
//! A slide becomes a passage of an article: set-up, question, steps and then the answer. It has one
//! still picture for each scene, and no player. A click on a sentence puts the slide's
//! own page over that picture, so the page stays quick however many scenes it has.

use crate::page::context::{ExitLink, HeadingContext, PageHead};
use crate::page::csp::{FinishedPage, insert_csp_allowing_frames};
use crate::page::documents::links::{LINK_PREFIX, rewrite_links};
use crate::page::documents::shared_images::SharedImages;
use crate::page::renderer::PageRenderer;
use crate::page::slide::controls::build_answer_contexts;
use crate::page::slide::homework::{GoalTable, build_goal_table};
use crate::page::slide::sentences::sentence_html_with_unsaid_verdict;
use crate::page::slide::text;
use crate::page::templates::styles;
use crate::rules::algorithm::AlgorithmFigure;
use diagnostic::Diagnostics;
use draw::storyboard::Storyboard;
use markup::links::MORE;
use scene::Scene;
use serde::Serialize;
use std::sync::Arc;
use tera::Value;

/// The data for `read.html`.
#[derive(Debug, Serialize)]
pub(crate) struct ReadingPage<'a> {
    /// The data that every page needs.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// For the `<script>` at the end.
    pub script: Value,
    /// All slides in order.
    pub slides: Vec<ReadingSection<'a>>,
    /// Whether any of them has a story.
    pub has_stories: bool,
    /// What readers will understand, point by point.
    pub learn: &'a [String],
    /// The figures of the algorithms that slides offer without showing them, as HTML.
    pub algorithms: Vec<String>,
    /// The link to the next deck, if there is one.
    pub onward: Option<ExitLink>,
}

/// One slide on that page.
#[derive(Debug, Serialize)]
pub(crate) struct ReadingSection<'a> {
    /// The file name of its own page.
    pub page: &'a str,
    /// Its position in the deck, as readers see it.
    pub state: u32,
    /// Its headings.
    #[serde(flatten)]
    pub headings: HeadingContext<'a>,
    /// Whether it is the cover, whose headline is the title of the page.
    pub cover: bool,
    /// Its caption and its images as sanitized HTML.
    pub caption: String,
    /// The picture of its scene as SVG, or empty.
    pub picture: String,
    /// The same for phones, or empty if `picture` serves them too.
    pub tall_picture: String,
    /// A description of the picture in words.
    pub described: String,
    /// The figure of its algorithm as HTML, or empty.
    pub algorithm: String,
    /// The sentences of its story as sanitized HTML.
    pub told: Vec<String>,
    /// The number of those that come before its question.
    pub n_before_question: usize,
    /// The right answer to that as sanitized HTML, or empty.
    pub answer: String,
    /// Whether it is the first slide of its section.
    pub opens_section: bool,
    /// The question of its exercise as sanitized HTML, or empty.
    pub ask: &'a str,
    /// The values that its homework asks for.
    pub goal: Option<GoalTable>,
    /// Whether it is about what readers do, as an exercise or a game is.
    pub interactive: bool,
    /// Its *More* text as sanitized HTML, or empty.
    pub more: String,
    /// Whether `more` ends its text. That of the cover, or of an algorithm, stands elsewhere.
    pub more_in_text: bool,
    /// Whether its headline comes last, as the answer to its question.
    pub asks: bool,
    /// Whether it begins with its headline.
    pub heading_first: bool,
    /// Whether the table of contents lists it.
    pub in_contents: bool,
    /// Whether it ends with its number, as a link to its own page.
    pub shows_number: bool,
}

/// What a section shows of its scene. The fields are those of [`ReadingSection`].
#[derive(Clone, Default)]
struct SectionFigure {
    picture: String,
    tall_picture: String,
    described: String,
    algorithm: String,
}

impl PageRenderer<'_> {
    /// Renders the page to read.
    pub fn render_reading_page(&self, diagnostics: &mut Diagnostics) -> Option<FinishedPage> {
        let mut slides = Vec::with_capacity(self.scenes.len());
        let mut previous_section = "";
        for (index, scene) in self.scenes.iter().enumerate() {
            let mut slide = self.build_section(index, *scene);
            let section = slide.headings.section;
            slide.opens_section = section != previous_section && !section.is_empty();
            previous_section = section;
            slides.push(slide);
        }

        let captions = slides.iter_mut().map(|slide| &mut slide.caption).collect();
        let style = self.reading_css() + &SharedImages::extract_repeated(captions);

        let title = self.deck_context.title.clone();
        let scripts = &self.templates.scripts;
        let context = ReadingPage {
            head: self.build_page_head(
                title,
                self.templates.styles.finish(&style),
                scripts.get("first"),
            ),
            script: scripts.get("read"),
            has_stories: slides.iter().any(|slide| !slide.told.is_empty()),
            slides,
            learn: &self.deck.settings.learn,
            algorithms: self.render_offered_algorithms(),
            onward: self.next_deck_link(),
        };
        let page = self.templates.render("read.html", &context, diagnostics)?;
        Some(insert_csp_allowing_frames(page, &[]))
    }

    fn reading_css(&self) -> String {
        let slides = self.deck.slides.iter().zip(&self.scenes);
        let text_styles: text::TextStyles = slides
            .map(|(slide, scene)| text::TextStyles::of_slide(slide, *scene))
            .collect();

        let mut names = vec![
            "stage", "history", "player", "values", "shapes", "emphasis", "tokens", "cards",
        ];
        names.extend(text_styles.names());
        names.extend(styles::diagram_styles(
            self.scenes.iter().flatten().copied(),
        ));
        names.extend(["algorithm", "homework", "read"]);
        self.templates.styles.concat_with_common(&names)
    }

    /// Lets the links to our slides lead to their sections. Below a picture that plays, small print
    /// says what to click, which only works on the slide.
    fn adapt_to_page(&self, html: &str, own_page: &str, plays: bool) -> String {
        let mut html = html.to_string();
        if plays {
            remove_small_print(&mut html);
        }

        rewrite_links(&html, |target| {
            let page = match target.strip_suffix(MORE) {
                Some("") => own_page,
                page => page.unwrap_or(target),
            };
            let slide = self.deck.slides.iter().find(|slide| slide.page == page)?;
            let is_more = target.ends_with(MORE) && !slide.more.html.is_empty();
            let suffix = if is_more { "-more" } else { "" };
            Some(format!("{LINK_PREFIX}#s{}{suffix}", slide.number))
        })
    }

    fn build_section<'s>(&'s self, index: usize, scene: Option<&'s Scene>) -> ReadingSection<'s> {
        let slide = &self.deck.slides[index];
        let (caption, images) = text::caption_and_standalone_images(slide, scene);

        // The cover becomes the title of the page, without its scene.
        let is_cover = self.is_cover(index);
        let storyboard = self.storyboards.of_slide(index).filter(|_| !is_cover);
        let scene = storyboard.map(Storyboard::scene);
        let figure = storyboard
            .map(|storyboard| {
                self.reuse_or_make(index, (), || self.draw_section_figure(storyboard))
            })
            .map(Arc::unwrap_or_clone)
            .unwrap_or_default();

        let play = scene.and_then(Scene::play);
        let adapt = |html: &str| self.adapt_to_page(html, &slide.page, play.is_some());
        let sentences = scene.map(list_sentences).unwrap_or_default();

        let answers = build_answer_contexts(slide, scene);
        let right_answers = answers.into_iter().filter(|answer| answer.right);
        let first_variant = scene.and_then(|scene| scene.exercise_variants().first());
        let is_interactive = play.is_some_and(|play| {
            play.story().beats.is_empty() || !play.controls().buttons.is_empty()
        });
        let headings = self.build_heading_context(index, scene);
        let asks = !headings.question.is_empty() && (!sentences.is_empty() || is_interactive);
        let more = adapt(&slide.more.html);

        ReadingSection {
            page: &slide.page,
            state: slide.number,
            more_in_text: !more.is_empty() && figure.algorithm.is_empty() && !is_cover,
            asks,
            heading_first: !is_cover && !asks,
            in_contents: !is_cover && !headings.untitled,
            shows_number: !is_cover && !is_interactive,
            headings,
            cover: is_cover,
            caption: adapt(&caption) + &images.unwrap_or_default(),
            picture: figure.picture,
            tall_picture: figure.tall_picture,
            described: figure.described,
            algorithm: figure.algorithm,
            told: sentences.iter().map(|html| adapt(html)).collect(),
            n_before_question: scene
                .and_then(|scene| scene.picture.options().ask)
                .unwrap_or(0),
            answer: right_answers.map(|answer| answer.say).collect(),
            opens_section: false,
            ask: first_variant.map_or("", |variant| &variant.ask),
            goal: play.and_then(build_goal_table),
            interactive: is_interactive,
            more,
        }
    }

    /// Draws a scene's algorithm, the first variant of its exercise, or the end of its story.
    fn draw_section_figure(&self, storyboard: &Storyboard<'_>) -> SectionFigure {
        let scene = storyboard.scene();
        if let Some(algorithm) = scene.parsed.algorithm() {
            let figure = AlgorithmFigure::new(algorithm, scene.picture.words());
            return SectionFigure {
                algorithm: figure.render_whole(self.looks),
                ..SectionFigure::default()
            };
        }

        let shown = storyboard.for_paper();
        // The text beside it ends with the answer, and so does the picture.
        let last_frame = shown.key_frames().last();
        let (picture, tall_picture) = shown.draw_reading_pictures(last_frame);
        SectionFigure {
            picture,
            tall_picture: tall_picture.unwrap_or_default(),
            described: shown.alt_text(last_frame),
            algorithm: String::new(),
        }
    }
}

/// Returns the sentences of a scene's story as HTML.
fn list_sentences(scene: &Scene) -> Vec<String> {
    let Some(play) = scene.play() else {
        return Vec::new();
    };
    (0..play.story().beats.len())
        .map(|beat_index| sentence_html_with_unsaid_verdict(scene, play, beat_index))
        .collect()
}

/// Removes each `<small>` element, with the line break before it.
fn remove_small_print(html: &mut String) {
    while let Some(start) = html.find("<small>")
        && let Some(end) = html.find("</small>")
        && start < end
    {
        let before = html[..start].trim_end();
        let start = before.strip_suffix("<br>").map_or(start, str::len);
        html.replace_range(start..end + "</small>".len(), "");
    }
}
