//! Chooses the style sheets of a slide, and writes the CSS that fits its texts into their places.

use crate::page::player::parts;
use crate::page::renderer::{PageRenderer, SlideStyle};
use crate::page::slide::fit::UNIT_PX;
use crate::page::slide::text::TextStyles;
use crate::page::slide::text_box::BRIEF_WORDS_MAX;
use crate::page::slide::{fit, text};
use crate::page::slide_parts::TextBox;
use deck::slides::Slide;
use draw::number::format_two_decimals_max;
use draw::storyboard::Storyboard;
use markup::code::highlight::html_to_plain_text;
use scene::Scene;
use tera::Value;

/// The most words in a text of each length class but the last.
const LENGTH_CLASS_WORDS_MAX: [usize; 3] = [BRIEF_WORDS_MAX, 40, 70];

impl PageRenderer<'_> {
    /// Returns the CSS of a slide: the style sheets that it needs, and the generated rules for its
    /// texts and its picture.
    pub(super) fn slide_css(
        &self,
        index: usize,
        is_baked: bool,
        mut text_css: String,
        picture_css: String,
    ) -> Value {
        let slide = &self.deck.slides[index];
        if slide.opacity < 1.0 {
            let opacity = format_two_decimals_max(slide.opacity);
            text_css.insert_str(0, &format!("[role=status],.lasting{{opacity:{opacity}}}"));
        }
        let mut stylesheets = self.select_stylesheets(index);
        stylesheets.extend(is_baked.then_some("replay"));
        self.cached_css(SlideStyle {
            stylesheets,
            text_css,
            picture_css,
        })
    }

    /// Returns the names of the style sheets that the slide at `index` needs.
    fn select_stylesheets(&self, index: usize) -> Vec<&'static str> {
        let slide = &self.deck.slides[index];
        let scene = self.scenes[index];
        let is_cover = self.is_cover(index);
        let [rich_text, blocks, mermaid] = TextStyles::of_slide(slide, scene).names();

        let is_drawn = scene.is_some();
        let plays = scene.is_some_and(|scene| scene.run.is_some());
        let is_ending = scene.is_some_and(|scene| scene.ending.is_some());
        let is_exercise = scene.is_some_and(|scene| scene.parsed.exercise().is_some());
        let answers = scene.map(|scene| plain_answers(slide, scene));
        let has_short_answers = answers.is_some_and(|all| fit::answers_share_row_on_phone(&all));
        let has_sequence_diagram =
            scene.is_some_and(|scene| scene.picture.sequence_diagram().is_some());
        let diagram = scene.and_then(|scene| Some(scene.picture.diagram()?.name()));

        // The sheets are concatenated in this order, so later ones win ties in the cascade.
        let candidates = [
            ("logo", !self.deck.logo.is_empty()),
            ("slide", true),
            ("cover", is_cover),
            ("explore", plays || !slide.more.html.is_empty()),
            ("footer", !self.deck.footer.html.is_empty()),
            ("pictured", is_drawn && !is_cover),
            ("parts", scene.is_some_and(parts::has_extra_controls)),
            ("playing", plays),
            ("answers", has_short_answers),
            ("plain", !is_drawn),
            (rich_text, true),
            (blocks, true),
            (mermaid, true),
            ("backdrop", text::find_backdrop(slide, scene).is_some()),
            ("stage", is_drawn),
            ("history", has_sequence_diagram),
            ("player", plays || is_ending),
            ("values", is_drawn),
            ("shapes", is_drawn),
            ("emphasis", is_drawn),
            ("tokens", is_drawn),
            ("cards", is_drawn),
            ("queue", scene.is_some_and(parts::has_queues)),
            (diagram.unwrap_or_default(), diagram.is_some()),
            ("exercise", is_exercise),
            ("homework", scene.is_some_and(is_homework)),
            ("progress", self.shows_progress(index)),
            ("embed", is_drawn),
            ("narration", plays),
            ("rule", plays),
            ("takeaways", self.build_takeaways(index).is_some()),
            ("algorithm", scene.is_some_and(has_algorithm)),
            ("paper", is_drawn),
            ("cover-sheet", is_drawn && is_cover),
        ];
        let used = candidates.into_iter().filter(|(_, is_used)| *is_used);
        used.map(|(name, _)| name).collect()
    }
}

/// Returns the CSS rules that fit the texts of a slide. `--fits` is the largest font size at which
/// a headline has one line, or the title of a cover fits its column, in multiples of `--unit`.
pub(super) fn fitting_font_size_css(
    heading: &str,
    is_cover: bool,
    slide: &Slide,
    storyboard: Option<&Storyboard<'_>>,
    text_box: Option<TextBox>,
) -> String {
    let units = |size: i32| format_two_decimals_max(f64::from(size) / f64::from(UNIT_PX));
    // A question has the place of the headline until it is answered.
    let width = text_box.map_or(fit::SLIDE_WIDTH, TextBox::headline_width);
    let fitting_size = |text: &str| fit::largest_fitting_headline_size(text, width);
    let headline = units(if is_cover {
        fit::largest_fitting_cover_title_size(heading)
    } else {
        fitting_size(heading).min(fitting_size(&slide.question.text))
    });
    let mut css = format!("h1{{--fits:{headline}}}");
    let Some((storyboard, text_box)) = storyboard.zip(text_box) else {
        return css;
    };

    let scene = storyboard.scene();
    css += &text_box.to_css();

    let variants = scene.exercise_variants().iter();
    let sizes = variants.map(|variant| fitting_size(&html_to_plain_text(&variant.ask)));
    if let Some(size) = sizes.min() {
        css += &format!(".question{{--fits:{}}}", units(size));
    }

    let answers = plain_answers(slide, scene);
    if !answers.is_empty() {
        let size = units(fit::largest_fitting_answer_size(&answers));
        css += &format!(".guess{{--answers-fit:{size}}}");
    }
    css
}

/// Returns the length class of a text, from 1 to 4, for the templates' variable `length`.
pub(crate) fn word_count_class(text: &str) -> usize {
    let words = text.split_whitespace().count();
    1 + LENGTH_CLASS_WORDS_MAX
        .iter()
        .filter(|limit| words > **limit)
        .count()
}

/// Returns the answers from which readers choose, without markup.
fn plain_answers(slide: &Slide, scene: &Scene) -> Vec<String> {
    let answers = scene.answers_on(slide).iter();
    answers
        .map(|answer| html_to_plain_text(&answer.html))
        .collect()
}

fn is_homework(scene: &Scene) -> bool {
    scene.play().is_some_and(|play| play.homework().is_some())
}

/// Whether a scene shows the figure of an algorithm, or offers one.
fn has_algorithm(scene: &Scene) -> bool {
    scene.parsed.algorithm().is_some() || scene.run.iter().any(|run| run.algorithm.is_some())
}
