//! Turns a deck into one page to read from top to bottom.
//!
//! A slide becomes a passage of an article: set-up, question, steps and then the answer. It has one
//! still picture for each scene, and no player. A click on a sentence puts the slide's
//! own page over that picture, so the page stays quick however many scenes it has.

use crate::deck::caption::links::MORE;
use crate::diagnostic::Diagnostics;
use crate::draw::still;
use crate::moment::key_frames::build_key_frames;
use crate::moment::preview::frame_alt_text;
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
use crate::scene::Scene;
use serde::Serialize;
use tera::Value;

/// The data for `read.html`.
#[derive(Debug, Serialize)]
pub struct ReadingPage<'a> {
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
pub struct ReadingSection<'a> {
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
}

impl PageRenderer<'_> {
    /// Renders the page to read. `scenes` has one entry per slide.
    pub fn render_reading_page(
        &self,
        scenes: &[Option<&Scene>],
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        let sections = scenes.iter().enumerate();
        let mut slides: Vec<_> = sections
            .map(|(index, it)| self.build_section(index, *it))
            .collect();
        let mut section = "";
        for slide in &mut slides {
            let name = slide.headings.section;
            slide.opens_section = std::mem::replace(&mut section, name) != name && !name.is_empty();
        }

        let pairs = self.deck.slides.iter().zip(scenes);
        let texts = pairs.map(|(slide, scene)| text::TextStyles::of_slide(slide, *scene));
        let mut names = vec![
            "stage", "history", "player", "values", "shapes", "emphasis", "tokens", "cards",
        ];
        names.extend(texts.collect::<text::TextStyles>().names());
        names.extend(styles::diagram_styles(scenes.iter().flatten().copied()));
        names.extend(["algorithm", "homework", "read"]);
        let style = self.templates.styles.concat_with_common(&names)
            + &SharedImages::extract_repeated(
                slides.iter_mut().map(|it| &mut it.caption).collect(),
            );

        let (title, scripts) = (self.deck_context.title.clone(), &self.templates.scripts);
        let context = ReadingPage {
            head: self.build_page_head(title, Value::safe_string(&style), scripts.get("first")),
            script: scripts.get("read"),
            has_stories: slides.iter().any(|it| !it.told.is_empty()),
            slides,
            learn: &self.deck.settings.learn,
            algorithms: self.render_offered_algorithms(scenes),
            onward: self.next_deck_link(),
        };
        let page = self.templates.render("read.html", &context, diagnostics)?;
        Some(insert_csp_allowing_frames(page, &[]))
    }

    /// Lets the links to our slides lead to their sections. Below a picture that plays, small print
    /// says what to click, which only works on the slide.
    fn adapt_to_page(&self, html: &str, own_page: &str, plays: bool) -> String {
        let mut html = html.to_string();
        while let Some((start, end)) = html.find("<small>").zip(html.find("</small>"))
            && plays
            && start < end
        {
            let before = html[..start].trim_end();
            let start = before.strip_suffix("<br>").map_or(start, str::len);
            html.replace_range(start..end + "</small>".len(), "");
        }
        rewrite_links(&html, |target| {
            let page = match target.strip_suffix(MORE) {
                Some("") => own_page,
                page => page.unwrap_or(target),
            };
            let slide = self.deck.slides.iter().find(|it| it.page == page)?;
            let is_more = target.ends_with(MORE) && !slide.more.html.is_empty();
            let suffix = if is_more { "-more" } else { "" };
            Some(format!("{LINK_PREFIX}#s{}{suffix}", slide.number))
        })
    }

    fn build_section<'s>(&'s self, index: usize, scene: Option<&'s Scene>) -> ReadingSection<'s> {
        let (slide, cover) = (&self.deck.slides[index], self.is_cover(index));
        let (caption, images) = text::caption_and_standalone_images(slide, scene);
        let scene = scene.filter(|_| !cover);
        let algorithm =
            scene.and_then(|it| Some((it.parsed.algorithm.as_ref()?, &it.picture.words)));
        let variant = scene.and_then(Scene::first_variant_as_still_picture);
        let shown = variant.as_ref().or(scene).filter(|_| algorithm.is_none());
        let play = scene.and_then(Scene::play);
        // The text beside it ends with the answer, and so does the picture.
        let end = (scene.zip(play).filter(|_| variant.is_none()))
            .and_then(|(scene, play)| build_key_frames(&scene.picture, play).pop());
        let pictures = shown.map(|it| still::draw_reading_pictures(it, end.as_ref(), self.looks));
        let (picture, tall_picture) = pictures.unzip();
        let adapt = |html: &str| self.adapt_to_page(html, &slide.page, play.is_some());
        let answers = build_answer_contexts(slide, scene).into_iter();
        let told = scene.zip(play).into_iter().flat_map(|(scene, play)| {
            (0..play.story.beats.len()).map(|it| sentence_html_with_unsaid_verdict(scene, play, it))
        });

        ReadingSection {
            page: &slide.page,
            state: slide.number,
            headings: self.build_heading_context(index, scene),
            cover,
            caption: adapt(&caption) + &images.unwrap_or_default(),
            picture: picture.unwrap_or_default(),
            tall_picture: tall_picture.flatten().unwrap_or_default(),
            described: shown
                .map(|it| frame_alt_text(it, end.as_ref()))
                .unwrap_or_default(),
            algorithm: algorithm.map_or(String::new(), |(algorithm, words)| {
                AlgorithmFigure::new(algorithm, words).render_whole(self.looks)
            }),
            told: told.map(|it| adapt(&it)).collect(),
            n_before_question: scene.and_then(|it| it.picture.options.ask).unwrap_or(0),
            answer: answers.filter(|it| it.right).map(|it| it.say).collect(),
            opens_section: false,
            ask: scene
                .and_then(|it| it.exercise_variants().first())
                .map_or("", |it| &it.ask),
            goal: play.and_then(build_goal_table),
            interactive: play
                .is_some_and(|it| it.story.beats.is_empty() || !it.controls.buttons.is_empty()),
            more: adapt(&slide.more.html),
        }
    }
}
