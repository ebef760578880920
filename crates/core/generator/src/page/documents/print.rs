//! Turns slides into their print version: each slide, and its story as one picture per sentence.
//!
//! The page of a slide with a scene contains its own print version. `print.html` contains that of
//! the whole deck, with every step of each story as a space-time diagram. At its top, readers can
//! choose slides only, several per sheet, or with notes; CSS does the rest. Several per sheet leave
//! no room for stories, so `web/paper/sheets.js` then puts the last frame of each on its slide.

use crate::page::context::{
    DiagramPart, PrintPage, PrintedFrame, PrintedScene, PrintedStory, Sheet, join_classes,
};
use crate::page::csp::{FinishedPage, insert_csp};
use crate::page::documents::repeated_elements::replace_with_references;
use crate::page::documents::shared_images::SharedImages;
use crate::page::renderer::PageRenderer;
use crate::page::slide::controls::build_answer_contexts;
use crate::page::slide::exercise::build_variant_context;
use crate::page::slide::homework::build_goal_table;
use crate::page::slide::sentences::{
    sentence_html_with_unsaid_verdict, sentence_html_with_verdict,
};
use crate::page::slide::style::word_count_class;
use crate::page::slide::text::{self, TextStyles};
use crate::page::templates::styles;
use crate::rules::algorithm::AlgorithmFigure;
use crate::rules::view;
use diagnostic::Diagnostics;
use draw::diagram::space_time_diagram::{self, DiagramSlice};
use draw::storyboard::Storyboard;
use draw::style::look::RoleLooks;
use memchr::memmem;
use scene::Scene;
use scene::picture::describe;
use scene::play::Play;
use std::sync::Arc;

/// The maximum number of beats per sheet; more would be too small to read.
const FRAMES_PER_SHEET_MAX: usize = 4;
/// If a story has a single beat and at most this many steps, its picture is enough and the diagram
/// is left out.
const SHORT_STORY_STEPS_MAX: usize = 5;

impl PageRenderer<'_> {
    /// Renders the printable document, with speaker notes if `has_notes`.
    pub fn render_print_page(
        &self,
        has_notes: bool,
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        let words = &self.templates.words;
        let title = words.format_text("on_paper", &[("deck", &self.deck_context.title)]);
        let mut sheets = self.build_print_sheets(has_notes);
        let style = self.print_css(&self.scenes)
            + &SharedImages::extract_repeated(list_sheet_html(&mut sheets));
        let context = PrintPage {
            head: self.build_page_head(
                title,
                self.templates.styles.finish(&style),
                // The address has to be right before the first image is asked for.
                self.templates.scripts.get("address"),
            ),
            sheets,
            algorithms: self.render_offered_algorithms(),
            has_notes,
            script: self.templates.scripts.get("paper"),
        };

        let page = self.templates.render("print.html", &context, diagnostics)?;
        Some(insert_csp(page))
    }

    /// Renders the figures that slides offer, unless a slide shows them.
    pub(crate) fn render_offered_algorithms(&self) -> Vec<String> {
        let scenes = || self.scenes.iter().flatten();
        let mut printed: Vec<_> = scenes()
            .flat_map(|scene| scene.parsed.algorithm())
            .collect();
        let mut figures = Vec::new();
        let offers = scenes()
            .filter_map(|scene| Some((scene.play()?, scene.run.as_ref()?.algorithm.as_ref()?)));
        for (play, offered) in offers {
            if !printed.iter().any(|earlier| Arc::ptr_eq(earlier, offered)) {
                printed.push(offered);
                let figure = AlgorithmFigure::offered_by(play, offered);
                figures.push(figure.render_whole(self.looks));
            }
        }
        figures
    }

    /// Returns the CSS for the print version of the whole deck.
    pub(crate) fn print_css(&self, scenes: &[Option<&Scene>]) -> String {
        let [text, blocks, mermaid] = self.find_text_style_names(scenes);
        let has_backdrop = self
            .deck
            .slides
            .iter()
            .any(|slide| slide.caption.images.backdrop.is_some());
        let logo = if self.deck.logo.is_empty() {
            ""
        } else {
            "logo"
        };
        let names = [
            logo,
            "stage",
            "history",
            "player",
            "values",
            "shapes",
            "emphasis",
            "tokens",
            "cards",
            text,
            "paper",
            "cover-sheet",
            "handouts",
            "rule",
            "algorithm",
            "homework",
            "plain",
            blocks,
            mermaid,
            if has_backdrop { "backdrop" } else { "" },
        ];
        let diagrams = styles::diagram_styles(scenes.iter().flatten().copied());
        let names: Vec<&str> = names.into_iter().chain(diagrams).collect();
        self.templates.styles.concat_with_common(&names) + &self.deck.logo
    }

    /// Returns the names of the style sheets that any text in the deck needs.
    fn find_text_style_names(&self, scenes: &[Option<&Scene>]) -> [&'static str; 3] {
        let slides = self.deck.slides.iter().zip(scenes);
        let texts = slides.map(|(slide, scene)| TextStyles::of_slide(slide, *scene));
        let notes = self
            .deck
            .slides
            .iter()
            .map(|slide| TextStyles::of_text(&slide.notes));
        texts.chain(notes).collect::<TextStyles>().names()
    }

    /// Builds the print version of every slide, with the diagrams of their stories.
    pub(crate) fn build_print_sheets(&self, has_notes: bool) -> Vec<Sheet<'_>> {
        let mut sheets = Vec::with_capacity(self.scenes.len());
        for (index, scene) in self.scenes.iter().enumerate() {
            let mut sheet = self.build_print_sheet(index, *scene);
            let slide = &self.deck.slides[index];
            if has_notes {
                sheet.notes.clone_from(&slide.notes.text);
                sheet.notes_html.clone_from(&slide.notes.html);
            }

            // The one picture of a short story is enough.
            if let Some(story) = &mut sheet.play
                && let Some(scene) = scene
                && let Some(play) = play_if_it_has_story(scene)
                && story.only.is_none()
            {
                story.parts = draw_print_diagram_parts(slide.number, scene, play, self.looks);
            }
            sheets.push(sheet);
        }
        sheets
    }

    /// Like [`PageRenderer::build_print_sheet`], but smaller, for the slide's own page. That page
    /// shows the sheet only while its script runs, and so with its CSS, which makes presentation
    /// attributes redundant.
    pub(crate) fn build_minified_print_sheet(&self, index: usize, scene: &Scene) -> Sheet<'_> {
        let mut sheet = self.build_print_sheet(index, Some(scene));
        let frames = sheet
            .play
            .iter_mut()
            .flat_map(|play| play.frames.iter_mut().flatten().chain(&mut play.only));
        let pictures: Vec<&mut String> = sheet
            .picture
            .iter_mut()
            .chain(frames.map(|frame| &mut frame.picture))
            .collect();

        let mut minified: Vec<String> = pictures
            .iter()
            .map(|svg| strip_redundant_attributes(svg))
            .collect();
        if scene.parsed.algorithm().is_none() {
            minified =
                replace_with_references(&Vec::from_iter(minified.iter().map(String::as_str)));
        }
        for (picture, shorter) in pictures.into_iter().zip(minified) {
            *picture = shorter;
        }
        sheet
    }

    /// Builds the print version of a slide, with a picture for each sentence of its story.
    pub(crate) fn build_print_sheet(&self, index: usize, scene: Option<&Scene>) -> Sheet<'_> {
        let slide = &self.deck.slides[index];
        let (caption, images) = text::caption_and_standalone_images(slide, scene);

        // The page of a slide and the printable document show the same pictures.
        let printed = self.storyboards.of_slide(index).map(|storyboard| {
            let is_cover = self.is_cover(index);
            let draw = || draw_printed_scene(storyboard, is_cover);
            let reuse = || self.reuse_or_make(index, is_cover, draw);
            PrintedScene::clone(self.print_cache[index].get_or_init(reuse))
        });
        let PrintedScene {
            picture,
            description: described,
            play,
            exercise,
        } = printed.unwrap_or_default();
        let headings = self.build_heading_context(index, scene);
        let answers = build_answer_contexts(slide, scene);
        let is_cover = self.is_cover(index);
        let is_filled = text::find_backdrop(slide, scene).is_some();
        // The end of a story would answer the slide's question, and a cover has its poster.
        let has_ending = play.is_some()
            && scene.and_then(Scene::play_with_ending).is_some()
            && !slide.asks_question()
            && !is_cover;

        Sheet {
            page: &slide.page,
            state: slide.number,
            is_quiz: !headings.question.is_empty() || !answers.is_empty() || slide.is_card,
            headings,
            answers,
            cover: is_cover,
            class: join_classes(&[
                ("sheet", true),
                ("cover", is_cover),
                ("plain", scene.is_none() && !is_cover),
                ("text-cover", self.is_text_cover(index, scene)),
                ("filled", is_filled),
                ("has-ending", has_ending),
                ("opening", !is_filled && self.is_opening(index, scene)),
            ]),
            is_card: slide.is_card,
            caption: caption.into_owned()
                + &scene.and_then(write_asking_sentence).unwrap_or_default(),
            length: word_count_class(&slide.caption.text),
            picture: picture.or(images),
            described,
            notes: String::new(),
            notes_html: String::new(),
            exercise,
            play,
            goal: scene.and_then(|scene| build_goal_table(scene.play()?)),
        }
    }
}

/// Returns the parts of sheets that can have images.
pub(crate) fn list_sheet_html<'s>(sheets: &'s mut [Sheet<'_>]) -> Vec<&'s mut String> {
    let mut parts = Vec::new();
    for sheet in sheets {
        parts.push(&mut sheet.caption);
        parts.extend(&mut sheet.picture);
    }
    parts
}

/// The SVG attributes that CSS overrides, or that only scripts read.
const REDUNDANT_ATTRIBUTES: [&str; 9] = [
    "data-from",
    "data-nth",
    "data-to",
    "data-between",
    "data-register",
    "data-value",
    "fill",
    "stroke",
    "text-anchor",
];

/// Removes [`REDUNDANT_ATTRIBUTES`] from an SVG picture.
fn strip_redundant_attributes(svg: &str) -> String {
    let mut output = String::with_capacity(svg.len());
    let mut copied_until = 0;

    for offset in memmem::find_iter(svg.as_bytes(), "=\"") {
        let value_start = offset + "=\"".len();
        // A match can also be the end of a value that was just removed, so the range may be
        // reversed.
        let before = svg.get(copied_until..offset).unwrap_or_default();
        if let Some((kept, name)) = before.rsplit_once(' ')
            && REDUNDANT_ATTRIBUTES.contains(&name)
            && let Some(length) = svg[value_start..].find('"')
        {
            output.push_str(kept);
            // Skips the value and its closing quote.
            copied_until = value_start + length + 1;
        }
    }

    output + &svg[copied_until..]
}

/// Draws the print version of a scene.
fn draw_printed_scene(storyboard: &Storyboard<'_>, is_cover: bool) -> PrintedScene {
    let scene = storyboard.scene();
    if let Some(algorithm) = scene.parsed.algorithm() {
        return PrintedScene {
            picture: Some(
                AlgorithmFigure::new(algorithm, scene.picture.words())
                    .render_whole(storyboard.looks()),
            ),
            ..PrintedScene::default()
        };
    }

    // An exercise is printed as its first variant.
    let variant = scene.exercise_variants().first();
    let shown = storyboard.for_paper();
    let exercise =
        variant.map(|variant| build_variant_context(scene, variant, shown.scene(), String::new()));

    let asked = shown.asked_frame();
    let picture = if is_cover && let Some(poster) = storyboard.draw_poster() {
        poster
    } else {
        shown.draw_print_picture(asked)
    };
    PrintedScene {
        exercise: exercise.map(Into::into),
        picture: Some(picture),
        description: shown.alt_text(asked),
        play: play_if_it_has_story(scene).map(|play| draw_story_frames(storyboard, play)),
    }
}

/// Returns the sentence that leads to the question. Without it, a quiz could not be answered.
fn write_asking_sentence(scene: &Scene) -> Option<String> {
    let play = scene.play()?;
    let number = scene.picture.options().ask?;
    let sentence = sentence_html_with_unsaid_verdict(scene, play, number - 1);
    Some(format!("<span class=\"lead-in\">{sentence}</span>"))
}

/// Returns the play of a scene if it has a story.
fn play_if_it_has_story(scene: &Scene) -> Option<&Play> {
    let play = scene.play();
    play.filter(|play| !play.story().beats.is_empty())
}

/// Draws a story as one picture per beat.
fn draw_story_frames(storyboard: &Storyboard<'_>, play: &Play) -> PrintedStory {
    let scene = storyboard.scene();
    let pictures = storyboard.draw_key_frames_for_print();
    let mut rules = view::render_rule_of_each_beat(scene).into_iter();
    let mut frames: Vec<PrintedFrame> = pictures
        .into_iter()
        .enumerate()
        .map(|(index, picture)| PrintedFrame {
            number: index + 1,
            told: sentence_html_with_verdict(scene, play, index),
            rule: rules.next().unwrap_or_default(),
            picture,
        })
        .collect();

    let is_short =
        frames.len() == 1 && describe::describe_story_events(play).len() <= SHORT_STORY_STEPS_MAX;
    let only = if is_short { frames.pop() } else { None };
    PrintedStory {
        only,
        frames: distribute_over_sheets(frames),
        parts: Vec::new(),
    }
}

/// Draws every step of a story as a space-time diagram, split over sheets.
fn draw_print_diagram_parts(
    slide_number: u32,
    scene: &Scene,
    play: &Play,
    looks: &RoleLooks,
) -> Vec<DiagramPart> {
    let story = describe::describe_story_events(play);
    let id = format!("lanes-{slide_number}");
    let slices =
        space_time_diagram::draw_diagram_in_page_slices(&scene.picture, play, looks, &story, &id);

    let mut parts = Vec::new();
    for DiagramSlice { svg, sentences } in slices {
        let from = sentences.start + 1;
        let told = story[sentences]
            .iter()
            .map(|moment| moment.sentence.clone());
        parts.push(DiagramPart {
            lanes: svg,
            from,
            told: told.collect(),
        });
    }
    parts
}

/// Distributes key frames evenly over sheets: their counts differ by at most one.
fn distribute_over_sheets(frames: Vec<PrintedFrame>) -> Vec<Vec<PrintedFrame>> {
    let n_frames = frames.len();
    let n_sheets = n_frames.div_ceil(FRAMES_PER_SHEET_MAX);
    let mut frames = frames.into_iter();
    let mut sheets = Vec::with_capacity(n_sheets);
    for index in 0..n_sheets {
        // The numerator shrinks by one per sheet, so the first sheets take the remainder: 7 frames
        // become 4 and 3.
        let count = (n_frames + n_sheets - 1 - index) / n_sheets;
        sheets.push(frames.by_ref().take(count).collect());
    }
    sheets
}
