//! Turns slides into one page with sheets in the shape of a screen, from which a browser makes a
//! PDF file or measures a PowerPoint file. A story gets a sheet for each sentence.
//!
//! The page is no part of a site.

use crate::page::context::{HeadingContext, PageHead};
use crate::page::csp::{FinishedPage, insert_csp};
use crate::page::renderer::PageRenderer;
use crate::page::slide::controls::build_answer_contexts;
use crate::page::slide::exercise::{AnswerFormat, VariantContext, build_variant_context};
use crate::page::slide::homework::build_goal_table;
use crate::page::slide::sentences::sentence_html_with_unsaid_verdict;
use crate::page::slide::text;
use crate::page::templates::styles;
use crate::rules::algorithm::AlgorithmFigure;
use crate::rules::view;
use deck::slides::Slide;
use diagnostic::Diagnostics;
use draw::layout::viewport::{BESIDE_PANEL, WIDE};
use draw::storyboard::Storyboard;
use scene::picture::describe;
use scene::play::Play;
use scene::{Picture, Scene};
use serde::Serialize;
use story::sentences;
use tera::Value;

/// The style sheets of the page. Those for paper are left out, because it looks like the screen.
const STYLES: [&str; 19] = [
    "font",
    "theme",
    "page",
    "roles",
    "colours",
    "own-colours",
    "logo",
    "stage",
    "history",
    "player",
    "values",
    "shapes",
    "emphasis",
    "tokens",
    "cards",
    "text",
    "plain",
    "blocks",
    "mermaid",
];

/// The data for `screen.html`.
#[derive(Serialize)]
struct ScreenPage<'a> {
    #[serde(flatten)]
    head: PageHead<'a>,
    slides: Vec<ScreenSlide<'a>>,
    /// Whether it has all slides of the deck, so that their numbers mean something.
    is_whole: bool,
    script: Value,
}

/// A slide with its sheets.
#[derive(Serialize)]
struct ScreenSlide<'a> {
    /// The file name of its page, which is also the anchor for links within the document.
    page: &'a str,
    /// Its position in the deck, as readers see it.
    state: u32,
    #[serde(flatten)]
    headings: HeadingContext<'a>,
    /// The classes of its sheets.
    class: &'static str,
    /// Whether it is a flash card, for which the script adds a sheet without the answer.
    is_card: bool,
    /// The speaker's notes as sanitized HTML, or empty.
    notes: &'a str,
    /// The URL of its page without the scheme, as the text of links to it.
    address: String,
    sheets: Vec<ScreenSheet>,
}

/// One state of a slide.
#[derive(Clone, Default, Serialize)]
struct ScreenSheet {
    /// The number of sentences that have been told.
    beat: usize,
    /// Whether the question stands in the place of the headline, which would answer it.
    asks: bool,
    /// Whether the question is still to come, so that the section stands there.
    waits: bool,
    /// The caption or the sentence, as sanitized HTML.
    text: String,
    /// The answers from which the audience chooses, as sanitized HTML.
    answers: Vec<String>,
    /// The picture as SVG, or the images of a slide without a scene.
    picture: String,
    /// The rule beside the picture as HTML, or empty.
    rule: String,
    /// A description of a drawn picture in words.
    described: String,
    /// The URL of the published slide at this beat, or empty.
    link: String,
}

impl PageRenderer<'_> {
    /// Renders the sheets of all slides, or of the first one that shows the scene `only`.
    pub fn render_screen_page(
        &self,
        only: Option<&str>,
        has_notes: bool,
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        let mut indices: Vec<usize> = (0..self.scenes.len()).collect();
        if let Some(name) = only {
            indices
                .retain(|index| self.scenes[*index].is_some_and(|scene| scene.parsed.name == name));
            // A cover may share its scene with a slide that tells the story.
            indices.sort_by_key(|index| self.is_cover(*index));
            indices.truncate(1);
        }
        let slides = indices.into_iter().map(|index| {
            let is_cover = self.is_cover(index) && only.is_none();
            self.build_screen_slide(index, self.scenes[index], is_cover, has_notes)
        });

        let diagrams = styles::diagram_styles(self.scenes.iter().flatten().copied());
        let names = STYLES.into_iter().chain(diagrams);
        let names = names.chain(["backdrop", "rule", "algorithm", "screen"]);
        let style: String = names.map(|name| self.templates.styles.get(name)).collect();
        let style = self.templates.styles.finish(&(style + &self.deck.logo));
        let context = ScreenPage {
            head: self.build_page_head(self.deck_context.title.clone(), style, "".into()),
            slides: slides.collect(),
            is_whole: only.is_none(),
            script: self.templates.scripts.get("screen"),
        };
        let page = self
            .templates
            .render("screen.html", &context, diagnostics)?;
        Some(insert_csp(page))
    }

    fn build_screen_slide(
        &self,
        index: usize,
        scene: Option<&Scene>,
        is_cover: bool,
        has_notes: bool,
    ) -> ScreenSlide<'_> {
        let slide = &self.deck.slides[index];
        let (caption, images) = text::caption_and_standalone_images(slide, scene);
        let goal = scene.and_then(|scene| build_goal_table(scene.play()?));
        let goal = goal.map(|table| table.to_paragraph(self.templates.words.text("goal")));

        let opening = ScreenSheet {
            text: caption.into_owned() + &goal.unwrap_or_default(),
            picture: images.unwrap_or_default(),
            ..ScreenSheet::default()
        };
        let mut sheets = match self.storyboards.of_slide(index) {
            Some(storyboard) => self.build_scene_sheets(storyboard, opening, is_cover, slide),
            None => vec![opening],
        };

        let base = &self.deck.settings.address;
        let url = format!("{base}{}", slide.page);
        if !base.is_empty() && scene.is_some_and(|scene| scene.run.is_some()) {
            for sheet in &mut sheets {
                sheet.link = match sheet.beat {
                    0 => url.clone(),
                    beat => format!("{url}#beat={beat}"),
                };
            }
        }
        ScreenSlide {
            page: &slide.page,
            state: slide.number,
            headings: self.build_heading_context(index, scene),
            class: self.screen_sheet_class(index, scene, is_cover),
            is_card: slide.is_card,
            notes: if has_notes { &slide.notes.html } else { "" },
            address: url.split("://").last().unwrap_or_default().to_string(),
            sheets,
        }
    }

    /// Returns the CSS classes that choose the layout of a slide's sheets.
    fn screen_sheet_class(
        &self,
        index: usize,
        scene: Option<&Scene>,
        is_cover: bool,
    ) -> &'static str {
        let is_filled = text::find_backdrop(&self.deck.slides[index], scene).is_some();
        let is_text_cover = self.is_text_cover(index, scene);
        if is_cover {
            return if is_filled {
                "cover filled"
            } else if is_text_cover {
                "cover text-cover"
            } else {
                "cover"
            };
        }

        let opens_rule = scene
            .and_then(Scene::play)
            .is_some_and(|play| play.controls().opens_rule);
        match scene {
            Some(_) if opens_rule => "drawn with-rule",
            Some(_) => "drawn",
            None if is_filled => "arranged filled",
            None if is_text_cover => "opening text-cover",
            None if self.is_opening(index, scene) => "opening",
            None => "arranged",
        }
    }

    /// Adds the picture to the opening sheet, and a sheet for each sentence of the story. A cover
    /// tells no story.
    fn build_scene_sheets(
        &self,
        storyboard: &Storyboard<'_>,
        opening: ScreenSheet,
        is_cover: bool,
        slide: &Slide,
    ) -> Vec<ScreenSheet> {
        let scene = storyboard.scene();
        if let Some(figure) = AlgorithmFigure::on_slide(slide, Some(scene)) {
            let steps = figure.render_each_step(self.looks).into_iter();
            let sheets = steps.map(|picture| ScreenSheet {
                picture,
                ..opening.clone()
            });
            return sheets.collect();
        }

        // A file cannot check answers, so an exercise becomes its first variant and the answer.
        if let Some(variant) = scene.exercise_variants().first()
            && let Some(still) = storyboard.first_variant()
        {
            let context = build_variant_context(scene, variant, still.scene(), String::new());
            let mut sheets = self.build_scene_sheets(still, opening, is_cover, slide);
            add_exercise_and_answer(&mut sheets, &context);
            return sheets;
        }

        let play = if is_cover { None } else { scene.play() };
        let frames = if is_cover {
            &[]
        } else {
            storyboard.key_frames()
        };
        let is_narrow = is_cover || play.is_some_and(|play| play.controls().opens_rule);
        let viewport = if is_narrow { BESIDE_PANEL } else { WIDE };
        let mut pictures = storyboard.draw_frames_for_screen(frames, viewport);

        if is_cover && let Some(poster) = storyboard.draw_poster() {
            pictures[0] = poster;
        }

        let mut sheets = vec![ScreenSheet {
            picture: pictures.remove(0),
            described: storyboard.alt_text(storyboard.preview()),
            ..opening
        }];
        let Some(play) = play else {
            return sheets;
        };

        let mut rules = view::render_rule_of_each_beat(scene).into_iter();
        for (index, (picture, frame)) in pictures.into_iter().zip(frames).enumerate() {
            let sentence = sentence_html_with_unsaid_verdict(scene, play, index);
            sheets.push(ScreenSheet {
                beat: index + 1,
                text: sentence,
                rule: rules.next().unwrap_or_default(),
                picture,
                described: describe_beat(&frame.picture, play, index),
                ..ScreenSheet::default()
            });
        }
        // Without a story, the same picture follows with the headline that answers the question.
        if !slide.question.text.is_empty() && frames.is_empty() {
            sheets.push(sheets[0].clone());
        }

        add_question(&mut sheets, slide, scene);
        sheets
    }
}

/// Puts the question of an exercise on its sheet, and adds a copy of that with the answer.
fn add_exercise_and_answer(sheets: &mut Vec<ScreenSheet>, variant: &VariantContext) {
    sheets.push(sheets[0].clone());

    // An option that is an actor is already in the picture.
    if variant.kind == AnswerFormat::Options {
        let options = variant.parts.iter().filter(|part| part.actor.is_empty());
        sheets[0].answers = options.map(|part| part.label.clone()).collect();
    }

    let question = format!("<p><strong>{}</strong></p>", variant.ask);
    sheets[0].text += &question;
    sheets[1].text = format!("{question}<p>✓ {}</p>", variant.answer);
}

/// Puts the answers on the sheet that asks. If the slide has a question, only the last sheet keeps
/// the headline, which answers it.
fn add_question(sheets: &mut [ScreenSheet], slide: &Slide, scene: &Scene) {
    let answers = build_answer_contexts(slide, Some(scene));
    let asking_beat = scene.picture.options().ask.unwrap_or(0);
    sheets[asking_beat].answers = answers.into_iter().map(|answer| answer.say).collect();

    let has_question = !slide.question.text.is_empty();
    for sheet in sheets.iter_mut().rev().skip(1) {
        sheet.asks = has_question;
        sheet.waits = has_question && sheet.beat < asking_beat && !slide.headline.text.is_empty();
    }
}

/// Describes the picture at the end of a beat, and the events that its arrows show.
fn describe_beat(end: &Picture, play: &Play, beat_index: usize) -> String {
    let events = play.story().events_of_beat(beat_index);
    let moments = sentences::describe_events(play.words(), play.rules(), events, None);
    let mut sentences = vec![describe::picture_alt_text(end)];
    sentences.extend(moments.into_iter().map(|moment| moment.sentence));
    sentences.join(" ")
}
