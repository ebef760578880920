//! Chooses the style sheets of a slide, and writes the CSS that fits its texts into their places.

use crate::page::player::parts;
use crate::page::renderer::{PageRenderer, SlideStyle};
use crate::page::slide::fit::UNIT_PX;
use crate::page::slide::long_caption::{LongCaption, SHORT_WORDS_MAX};
use crate::page::slide::text::TextStyles;
use crate::page::slide::{fit, long_caption, text};
use deck::code::highlight::html_to_plain_text;
use deck::slides::Slide;
use draw::layout::viewport::WIDE;
use draw::number::format_two_decimals_max;
use draw::storyboard::Storyboard;
use scene::Scene;
use scene::run::Run;
use tera::Value;

/// The most words in a text of each length class but the last.
const LENGTH_CLASS_WORDS_MAX: [usize; 3] = [long_caption::BRIEF_WORDS_MAX, SHORT_WORDS_MAX, 70];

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
        let beside_answers = self.scenes[index].and_then(|scene| fit_beside_answers(slide, scene));
        if let Some(fit::BesideAnswers { is_low }) = beside_answers {
            // Copies of an earlier `answers.css` read the size of the text, too.
            text_css += &format!(".said{{--fits-beside:1.75;--is-low:{}}}", u8::from(is_low));
            // They also expect no verdict, below which `playing.css` widens the answers.
            text_css += "#slide .guess{width:auto}";
        }

        if slide.opacity < 1.0 {
            let opacity = format_two_decimals_max(slide.opacity);
            text_css.insert_str(0, &format!("[role=status]{{opacity:{opacity}}}"));
        }
        let mut stylesheets = self.select_stylesheets(index, beside_answers.is_some());
        stylesheets.extend(is_baked.then_some("replay"));
        self.cached_css(SlideStyle {
            stylesheets,
            text_css,
            picture_css,
        })
    }

    /// Returns the names of the style sheets that the slide at `index` needs.
    fn select_stylesheets(&self, index: usize, has_answers_beside: bool) -> Vec<&'static str> {
        let slide = &self.deck.slides[index];
        let scene = self.scenes[index];
        let is_cover = self.is_cover(index);
        let has_custom_code = self.templates.has_custom_code;
        let [rich_text, blocks, mermaid] = TextStyles::of_slide(slide, scene).names();

        let is_drawn = scene.is_some();
        let plays = scene.is_some_and(|scene| scene.run.is_some());
        let is_exercise = scene.is_some_and(|scene| scene.parsed.exercise().is_some());
        let has_neighbours = self
            .storyboards
            .of_slide(index)
            .is_some_and(Storyboard::has_neighbours);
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
            ("pictured", is_drawn || is_cover),
            ("parts", scene.is_some_and(parts::has_extra_controls)),
            ("playing", plays),
            ("answers", has_answers_beside),
            ("plain", !is_drawn),
            (rich_text, true),
            (blocks, true),
            (mermaid, true),
            ("backdrop", text::find_backdrop(slide, scene).is_some()),
            ("stage", is_drawn),
            ("history", has_sequence_diagram),
            ("player", plays),
            ("values", is_drawn),
            ("shapes", is_drawn),
            ("emphasis", is_drawn),
            ("tokens", is_drawn),
            ("earlier-players", is_drawn && has_custom_code),
            ("cards", is_drawn),
            ("neighbours", has_neighbours && !is_cover),
            ("queue", scene.is_some_and(parts::has_queues)),
            (diagram.unwrap_or_default(), diagram.is_some()),
            ("exercise", is_exercise),
            ("homework", scene.is_some_and(is_homework)),
            ("progress", self.shows_progress(index)),
            ("embed", is_drawn),
            ("narration", plays),
            ("rule", plays),
            ("caption-beside", self.has_caption_beside(index)),
            ("takeaways", self.build_takeaways(index).is_some()),
            ("algorithm", scene.is_some_and(has_algorithm)),
            ("hint", self.shows_legend(index)),
            ("paper", is_drawn),
            ("cover-sheet", is_drawn && is_cover),
        ];
        let used = candidates.into_iter().filter(|(_, is_used)| *is_used);
        used.map(|(name, _)| name).collect()
    }
}

/// Returns the CSS rules that set `--fits`: the largest font sizes at which the headline and the
/// sentences below a picture fit, in multiples of `--unit`.
pub(super) fn fitting_font_size_css(
    heading: &str,
    slide: &Slide,
    storyboard: Option<&Storyboard<'_>>,
    caption_height: i32,
) -> String {
    let units = |size: i32| format_two_decimals_max(f64::from(size) / f64::from(UNIT_PX));
    // A question has the place of the headline until it is answered.
    let heading_size = fit::largest_fitting_headline_size(heading);
    let question_size = fit::largest_fitting_headline_size(&slide.question.text);
    let headline = units(heading_size.min(question_size));
    let Some(storyboard) = storyboard else {
        return format!("h1{{--fits:{headline}}}");
    };

    let scene = storyboard.scene();
    let sentences = scene
        .run
        .iter()
        .flat_map(|run| run.texts.sentences.values());
    let sentences = sentences.map(|sentence| sentence.tree.0.as_slice());
    // A longer caption gets its size from its length class, so it must not shrink the sentences.
    let is_short = word_count_class(&slide.caption.text) == 1;
    let short = is_short.then(|| text::visible_blocks(slide)).into_iter();
    let size = units(fit::largest_fitting_sentence_size(short.chain(sentences)));
    let mut css = format!("h1{{--fits:{headline}}}[role=status],#told{{--fits:{size}}}");

    if caption_height > 0 {
        let band = units(long_caption::USUAL_BAND_HEIGHT + caption_height);
        css += &format!("main{{--shared-height:{band}}}");
    }
    if storyboard.has_neighbours() {
        // Its place must not depend on the texts around it; see `neighbours.css`.
        let for_controls = storyboard.count_control_rows() * WIDE.control_row_height;
        let height = units(WIDE.height - for_controls - caption_height);
        css += &format!("main{{--picture-height:{height}}}");
    }
    if let Some(long) = LongCaption::measure(slide, storyboard) {
        css += &format!(".under{{--long-size:calc({}/{UNIT_PX})}}", long.font_size);
        css += &format!(".under{{--long-columns:{}}}", long.n_columns);
    }

    let variants = scene.exercise_variants().iter();
    let sizes = variants
        .map(|variant| fit::largest_fitting_headline_size(&html_to_plain_text(&variant.ask)));
    if let Some(size) = sizes.min() {
        css += &format!(".question{{--fits:{}}}", units(size));
    }

    let answers = plain_answers(slide, scene);
    if !answers.is_empty() {
        let size = units(fit::largest_fitting_answer_size(&answers));
        css += &format!(".guess{{--answers-fit:{size}}}");
        if fit::answers_share_row_on_phone(&answers) {
            css += ".guess{--answer-basis:0px}";
        }
    }
    css
}

/// Returns the length class of a text, from 1 to 4, which determines its font size.
pub(crate) fn word_count_class(text: &str) -> usize {
    let words = text.split_whitespace().count();
    1 + LENGTH_CLASS_WORDS_MAX
        .iter()
        .filter(|limit| words > **limit)
        .count()
}

/// Returns how the text of a slide fits beside its answers, if they have room there. They are seen
/// with the sentence that asks or else the caption, and with the last one.
fn fit_beside_answers(slide: &Slide, scene: &Scene) -> Option<fit::BesideAnswers> {
    let Run {
        play,
        findings,
        texts,
        ..
    } = scene.run.as_ref()?;
    let n_verdicts = play.displayed_judge_claims().count();
    let is_place_taken = n_verdicts > 1
        || findings.dare.is_some()
        || word_count_class(&slide.caption.text) > 2
        || !play.numbers().is_empty()
        || !play.controls().buttons.is_empty();
    if is_place_taken {
        return None;
    }

    let beats = &play.story().beats;
    let asking = scene
        .picture
        .options()
        .ask
        .and_then(|number| beats.get(number - 1));
    let sentences = asking.into_iter().chain(beats.last());
    let sentences = sentences.filter_map(|beat| Some(texts.sentence_of(beat)?.tree.0.as_slice()));
    let caption = asking.is_none().then(|| text::visible_blocks(slide));
    let texts: Vec<_> = sentences.chain(caption).collect();
    let beside = fit::fit_beside_answers(&texts, &plain_answers(slide, scene))?;

    // A verdict needs a line above the answers, and a longer caption needs the full height.
    let is_low = beside.is_low && n_verdicts == 0 && word_count_class(&slide.caption.text) < 2;
    Some(fit::BesideAnswers { is_low })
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
