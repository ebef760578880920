//! Turns all that a slide may show below its picture into the height of the band that holds it.

use crate::page::slide::controls::describe_message_faults;
use crate::page::slide::fit::{self, SLIDE_WIDTH};
use crate::page::slide::sentences::list_earlier_violations;
use crate::page::slide::text::visible_blocks;
use crate::page::slide_parts::Band;
use deck::slides::Slide;
use draw::number::{count_to_i32, format_two_decimals_max};
use markup::caption::tree::Node;
use markup::code::highlight::html_to_plain_text;
use markup::measure::WordWidths;
use protocol::claim::ClaimKind;
use protocol::program::TextPart;
use scene::Scene;
use scene::play::Play;

/// What a verdict or the buttons of an ending take from the sentence in a wide window, where they
/// stand beside it. The same for the controls of a dare, and of homework.
const OUTCOME_WIDTH: i32 = 300;
const DARE_WIDTH: i32 = 270;
const HOMEWORK_WIDTH: i32 = 470;

/// The height of a line of a sentence, of a hint or an instruction, and of the violation that stays
/// above a sentence, in percent of the font size. It matches the style sheets.
const LINE_PERCENT: i32 = 130;
const SMALL_LINE_PERCENT: i32 = 115;
/// The same for the padding of the band.
const PADDING_PERCENT: i32 = 90;
/// Stands for a value in a sentence that is only known during a run.
const TYPICAL_VALUE: &str = "Request 1";

/// A typical window of one of the four shapes, in pixels.
#[derive(Clone, Copy)]
pub struct Window {
    /// Its position in [`WINDOWS`].
    pub index: usize,
    /// The name of its shape in the style sheet.
    pub shape: &'static str,
    /// The width of the panel, and how much of that is the padding of the band.
    pub width: i32,
    padding: i32,
    /// The value of `--large-text`.
    pub large_font_size: i32,
    /// The height of a row of buttons.
    pub row_height: i32,
    /// The number of lines for a sentence that is not known in advance.
    n_sentence_lines: i32,
}

/// 1280 by 720.
pub(super) const WIDE_WINDOW: Window = Window {
    index: 0,
    shape: "wide",
    width: SLIDE_WIDTH,
    padding: 39,
    large_font_size: 26,
    row_height: 50,
    n_sentence_lines: 2,
};
/// A little narrower than 1024 by 768, because a tablet has shorter lines.
const SQUARE_WINDOW: Window = Window {
    index: 1,
    shape: "square",
    width: 936,
    ..WIDE_WINDOW
};
/// 390 by 664. No text is smaller than 16 pixels.
pub(super) const TALL_WINDOW: Window = Window {
    index: 2,
    shape: "tall",
    width: fit::PHONE_WIDTH,
    padding: 0,
    large_font_size: 16,
    row_height: 50,
    n_sentence_lines: 3,
};
/// 1440 by 720, which has the shape of a browser's window on a laptop.
pub(super) const LOW_WINDOW: Window = Window {
    index: 3,
    shape: "low",
    width: SLIDE_WIDTH + 160,
    ..WIDE_WINDOW
};
pub(super) const WINDOWS: [Window; 4] = [WIDE_WINDOW, SQUARE_WINDOW, TALL_WINDOW, LOW_WINDOW];

impl Band {
    /// Returns the one that needs most room.
    pub fn highest(bands: impl IntoIterator<Item = Band>, window: Window, font_size: i32) -> Band {
        let highest = bands
            .into_iter()
            .max_by_key(|band| band.height(window, font_size));
        highest.unwrap_or_default()
    }

    /// Returns its height with its padding.
    pub fn height(self, window: Window, font_size: i32) -> i32 {
        if self == Band::default() {
            return 0;
        }
        let font_size = font_size.min(window.large_font_size);
        font_size * (self.text_percent + PADDING_PERCENT) / 100 + self.n_rows * window.row_height
    }

    /// Returns its height without the padding, for use in `calc()`.
    pub fn to_css(self) -> String {
        let text = format_two_decimals_max(f64::from(self.text_percent) / 100.0);
        match self.n_rows {
            0 => format!("{text}em"),
            n_rows => format!("{text}em + {n_rows}*var(--row)"),
        }
    }

    fn with_text(self, percent: i32) -> Band {
        Band {
            text_percent: self.text_percent + percent,
            ..self
        }
    }

    fn with_rows(self, n_rows: i32) -> Band {
        Band {
            n_rows: self.n_rows + n_rows,
            ..self
        }
    }
}

/// All that a slide shows in its band at one time or another.
pub(super) struct BandTexts<'a> {
    pub slide: &'a Slide,
    pub scene: &'a Scene,
    /// Whether the caption stands below the panel instead.
    pub caption_stays: bool,
    /// Whether there is room below the panel, perhaps for a neighbour's caption.
    pub has_caption_room: bool,
    /// The line of the caption that says what to click.
    pub instruction: Option<&'a Node>,
    pub shows_hint: bool,
}

/// The room for a text.
#[derive(Clone, Copy)]
struct Column {
    width: i32,
    font_size: i32,
}

impl Column {
    fn narrowed(self, by: i32) -> Column {
        Column {
            width: self.width - by,
            ..self
        }
    }

    fn measure(self, text: &[Node]) -> Band {
        let height = fit::exact_text_height(text, self.width, self.font_size);
        Band::default().with_text(height * LINE_PERCENT / fit::line_height(self.font_size))
    }

    fn measure_words(self, text: &str) -> Band {
        let n_lines = fit::count_lines(&WordWidths::measure(text), self.width, self.font_size);
        Band::default().with_text(n_lines * LINE_PERCENT)
    }
}

impl BandTexts<'_> {
    /// Returns the band at its fullest moment.
    pub fn measure_band(&self, window: Window, font_size: i32) -> Band {
        let (game_width, n_game_rows) = match self.scene.play() {
            Some(play) if play.homework().is_some() => (HOMEWORK_WIDTH, 2),
            Some(play) if play.search().is_dare() => (DARE_WIDTH, 1),
            _ => (0, 0),
        };
        let is_wide = window.width >= WIDE_WINDOW.width;
        let column = Column {
            width: window.width - window.padding - i32::from(is_wide) * game_width,
            font_size: font_size.min(window.large_font_size),
        };

        let mut moments = vec![self.measure_opening(window, column)];
        if self.scene.parsed.exercise().is_some() {
            moments.extend(self.measure_explanations(column));
            return Band::highest(moments, window, font_size).with_rows(1);
        }
        let Some(play) = self.scene.play() else {
            return moments[0];
        };
        moments.extend(self.measure_story(play, window, column));
        if !play.controls().is_guided && !play.is_scripted() {
            let any_sentence = Band::default().with_text(window.n_sentence_lines * LINE_PERCENT);
            moments.push(any_sentence);
            // On a phone, an ending pushes the caption down instead, which leaves the picture
            // alone.
            if window.index != TALL_WINDOW.index || !self.has_caption_room {
                let column = column.narrowed(i32::from(is_wide && game_width == 0) * OUTCOME_WIDTH);
                let endings = measure_endings(play, column).chain([any_sentence]);
                moments.extend(endings.map(|ending| ending.with_rows(i32::from(!is_wide))));
            }
        }

        // These are there all the time.
        let has_message_hint = describe_message_faults(play).is_some();
        let n_button_rows = i32::from(!play.controls().buttons.is_empty());
        let text = Band::highest(moments, window, font_size)
            .with_text(i32::from(has_message_hint) * SMALL_LINE_PERCENT);
        let game = Band::default()
            .with_text(LINE_PERCENT / 2)
            .with_rows(n_game_rows);
        let band = if is_wide {
            Band::highest([text, game], window, font_size)
        } else {
            text.with_rows(n_game_rows)
        };
        band.with_rows(n_button_rows)
    }

    fn count_answer_rows(&self, window: Window) -> i32 {
        let answers = self.scene.answers_on(self.slide).iter();
        let answers: Vec<_> = answers
            .map(|answer| html_to_plain_text(&answer.html))
            .collect();
        fit::count_answer_rows(&answers, window.width - window.padding)
    }

    fn measure_opening(&self, window: Window, column: Column) -> Band {
        let text = if self.caption_stays {
            column.measure(self.instruction.map_or(&[], std::slice::from_ref))
        } else {
            column.measure(visible_blocks(self.slide))
        };
        // A hint takes two lines on a phone.
        let has_message_hint = self
            .scene
            .play()
            .and_then(describe_message_faults)
            .is_some();
        let n_hint_lines =
            i32::from(self.shows_hint && !has_message_hint) * (window.n_sentence_lines - 1);
        let hint_line = if text == Band::default() {
            LINE_PERCENT
        } else {
            SMALL_LINE_PERCENT
        };
        let asks = self.scene.picture.options().ask.unwrap_or(0) == 0;
        text.with_text(n_hint_lines * hint_line)
            .with_rows(i32::from(asks) * self.count_answer_rows(window))
    }

    /// Lists the explanations of an exercise.
    fn measure_explanations(&self, column: Column) -> impl Iterator<Item = Band> {
        let variants = self.scene.exercise_variants().iter();
        variants
            .flat_map(|variant| &variant.parts)
            .map(move |part| {
                // A verdict, the solution and a hint of about these lengths surround it.
                let (label, reason) = (&part.label, &part.reason);
                let html = format!("✕ Not quite. {label}: Yes. {reason} Select another for more.");
                column.measure_words(&html_to_plain_text(&html))
            })
    }

    /// Lists the ends of the story's sentences.
    fn measure_story(&self, play: &Play, window: Window, column: Column) -> Vec<Band> {
        let Some(run) = &self.scene.run else {
            return Vec::new();
        };
        let story = play.story();
        let asking = self.scene.picture.options().ask.unwrap_or(0);
        let n_answer_rows = self.count_answer_rows(window);
        let has_verdicts = play.displayed_judge_claims().next().is_some();
        let is_wide = window.width >= WIDE_WINDOW.width;

        let mut moments = Vec::new();
        let causes = list_earlier_violations(story);
        for ((number, beat), cause) in (1..).zip(&story.beats).zip(causes) {
            // A story shows only the verdicts that are bad, which it leads up to.
            let is_last = number == story.beats.len();
            let shows_verdict = has_verdicts && (is_last || !cause.is_empty());
            let column = column.narrowed(i32::from(shows_verdict && is_wide) * OUTCOME_WIDTH);
            let sentence = match run.texts.sentence_of(beat) {
                Some(sentence) => column.measure(&sentence.tree.0),
                None => column.measure_words(&beat.text),
            };
            let sentence = sentence.with_text(i32::from(shows_verdict && !is_wide) * LINE_PERCENT);

            // The answers, if a reader has them, take the place of the cause.
            if number == asking || is_last {
                moments.push(sentence.with_rows(n_answer_rows));
            }
            moments.push(sentence.with_text(measure_cause(&cause, column)));
        }
        moments
    }
}

/// Returns the height of the sentence that broke a claim, which stays above the later ones in
/// smaller, bold type.
fn measure_cause(cause: &str, column: Column) -> i32 {
    if cause.is_empty() {
        return 0;
    }
    let font_size = column.font_size * SMALL_LINE_PERCENT / LINE_PERCENT;
    let words = WordWidths::measure(&format!("✕ {cause}"));
    SMALL_LINE_PERCENT * count_to_i32(words.count_wrapped_lines(font_size, column.width))
}

/// Lists the sentences with which the protocol's judges end a reader's own run.
fn measure_endings(play: &Play, column: Column) -> impl Iterator<Item = Band> {
    let claims = play.program().claims.iter();
    let judges = claims.filter(|claim| matches!(claim.kind, ClaimKind::Judge { .. }));
    judges.map(move |judge| {
        let parts = judge.say.iter().map(|part| match part {
            TextPart::Words(words) => words.as_str(),
            TextPart::Value(_) => TYPICAL_VALUE,
        });
        column.measure_words(&parts.collect::<String>())
    })
}
