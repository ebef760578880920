//! Turns the sentences of a story into the text of an animated SVG: subtitles above a progress bar,
//! and a transcript for readers who prefer reduced motion. Lengths are in SVG user units.

use crate::animation::canvas::{MARGIN, WIDTH};
use crate::animation::keyframes::Keyframes;
use crate::animation::timing::beat_interval_ms;
use crate::number::{Percent, count_to_i32};
use markup::measure::{self, WordWidths};
use scene::appearance::fill::Fill;
use scene::picture::colours::palette::{Palette, find_word};
use scene::play::Play;
use scene::run::Run;
use std::cmp::Reverse;
use std::ops::Range;
use svg::node::element::{Group, Rectangle, TSpan, Text};

/// The font size of subtitles, and the largest one of the transcript.
const FONT_SIZE: i32 = 17;
/// The line height of subtitles.
const LINE_HEIGHT: i32 = 23;
/// The font weight of the values in a subtitle.
const BOLD_WEIGHT: i32 = 700;
/// The margin at each side of a text.
const TEXT_MARGIN: i32 = 2 * MARGIN;
/// The width of the longest line.
const TEXT_WIDTH: i32 = WIDTH - 2 * TEXT_MARGIN;
/// The step between the widths that are tried for a subtitle. It keeps the search short.
const WRAP_WIDTH_STEP: usize = 10;

/// The height of the progress bar.
const BAR_HEIGHT: i32 = 4;
/// The inset at each end of one of its segments, which separates it from the next.
const SEGMENT_INSET: i32 = 2;

/// The smallest font size of the transcript. If even that does not fit, it overflows.
const TRANSCRIPT_FONT_SIZE_MIN: i32 = 6;
/// Its line height, in percent of its font size.
const TRANSCRIPT_LINE_HEIGHT: Percent = Percent(125);

/// Returns the sentence of each beat, followed by the verdict if the run reaches one in that beat.
pub(super) fn list_sentences(play: &Play) -> Vec<String> {
    let mut sentences = Vec::new();
    for (index, beat) in play.story().beats.iter().enumerate() {
        sentences.push(match play.story().verdict_in_beat(index) {
            Some(verdict) => format!("{} {}", beat.text, verdict.text),
            None => beat.text.clone(),
        });
    }
    sentences
}

/// The sentences of a run, one for each beat.
pub(super) struct SubtitleTrack<'a> {
    pub run: &'a Run,
    pub palette: &'a Palette,
    pub sentences: &'a [String],
    pub is_right_to_left: bool,
}

/// An occurrence of a coloured value in a line.
struct SubtitleValue<'a> {
    /// Its byte offset.
    start: usize,
    text: &'a str,
    fill: Fill,
}

impl SubtitleTrack<'_> {
    /// Draws each sentence below `top` while it is current, above a progress bar with one segment
    /// per sentence. Also returns the height of the whole picture.
    pub fn draw_with_progress_bar(&self, top: i32, keyframes: &mut Keyframes) -> (Group, i32) {
        let wrapped: Vec<Vec<String>> = self
            .sentences
            .iter()
            .map(|sentence| wrap_into_even_lines(sentence))
            .collect();

        // The bar stays in one place, below the longest sentence.
        let n_lines_max = wrapped.iter().map(Vec::len).max().unwrap_or(1);
        let bar_top = top + LINE_HEIGHT * count_to_i32(n_lines_max) + MARGIN;

        let mut group = Group::new().set("class", "said");
        for (beat_index, lines) in wrapped.iter().enumerate() {
            let interval = beat_interval_ms(&self.run.play, beat_index, keyframes.duration_ms);
            let subtitle = self.draw_subtitle(beat_index, lines, top);
            group = group.add(keyframes.show_during(subtitle, &interval));

            // The segment of a sentence is filled once it has begun.
            let segment = self.draw_bar_segment(beat_index, bar_top);
            let filled = Group::new().add(segment.clone().set("class", "done"));
            let rest_of_loop = interval.start..keyframes.duration_ms;
            group = group
                .add(segment.set("class", "mark"))
                .add(keyframes.show_during(filled, &rest_of_loop));
        }
        (group, bar_top + BAR_HEIGHT + MARGIN)
    }

    /// Draws all sentences as a numbered list, in the largest font that fits into `y_range`.
    pub fn draw_transcript(&self, y_range: Range<i32>) -> Group {
        let items: Vec<String> = (1..)
            .zip(self.sentences)
            .map(|(number, sentence)| format!("{number}. {sentence}"))
            .collect();
        let font_size = choose_transcript_font_size(&items, y_range.end - y_range.start - MARGIN);
        let lines = items
            .iter()
            .flat_map(|item| measure::wrap_text(item, font_size, TEXT_WIDTH));

        let x = if self.is_right_to_left {
            WIDTH - TEXT_MARGIN
        } else {
            TEXT_MARGIN
        };
        let mut group = Group::new().set("class", "all").set("font-size", font_size);
        for (line_number, line) in (1..).zip(lines) {
            let y = y_range.start + transcript_height(line_number, font_size);
            group = group.add(Text::new(line).set("x", x).set("y", y));
        }
        group
    }

    fn draw_subtitle(&self, beat_index: usize, lines: &[String], top: i32) -> Group {
        let beat = &self.run.play.story().beats[beat_index];
        let values = match self.run.texts.sentence_of(beat) {
            Some(sentence) => self.palette.list_bold_values(sentence),
            None => Vec::new(),
        };

        let mut group = Group::new();
        for (line_number, line) in (1..).zip(lines) {
            let text = draw_line(line, &values)
                .set("x", WIDTH / 2)
                .set("y", top + line_number * LINE_HEIGHT);
            group = group.add(text);
        }
        group
    }

    fn draw_bar_segment(&self, beat_index: usize, top: i32) -> Rectangle {
        let n_segments = self.sentences.len();
        let pitch = (WIDTH - 2 * MARGIN) / count_to_i32(n_segments);
        let position = if self.is_right_to_left {
            n_segments - 1 - beat_index
        } else {
            beat_index
        };
        Rectangle::new()
            .set("x", MARGIN + count_to_i32(position) * pitch + SEGMENT_INSET)
            .set("y", top)
            .set("width", pitch - 2 * SEGMENT_INSET)
            .set("height", BAR_HEIGHT)
            .set("rx", BAR_HEIGHT / 2)
    }
}

/// Draws a line of text in which these values are bold, after a dot in their colour. A box would
/// not fit them, because their width depends on the reader's font.
fn draw_line(line: &str, values: &[(&str, Fill)]) -> Text {
    let mut text = Text::new("");
    let mut rest = line;
    while let Some(value) = find_first_value(rest, values) {
        let dot = TSpan::new("●")
            .set("class", "swatch")
            .set("data-fill", value.fill.name());
        text = text
            .add(svg::node::Text::new(&rest[..value.start]))
            .add(dot)
            .add(TSpan::new(value.text).set("font-weight", BOLD_WEIGHT));
        rest = &rest[value.start + value.text.len()..];
    }
    text.add(svg::node::Text::new(rest))
}

/// Finds the first of these values in a line. Of two that begin together, the longer one wins.
fn find_first_value<'a>(line: &str, values: &[(&'a str, Fill)]) -> Option<SubtitleValue<'a>> {
    let occurrences = values.iter().filter_map(|&(text, fill)| {
        let start = find_word(line, text)?;
        Some(SubtitleValue { start, text, fill })
    });
    occurrences.min_by_key(|value| (value.start, Reverse(value.text.len())))
}

/// Wraps a subtitle into as few lines as possible, all of about the same length.
fn wrap_into_even_lines(text: &str) -> Vec<String> {
    let words = WordWidths::measure(text);
    let n_lines_min = words.count_wrapped_lines(FONT_SIZE, TEXT_WIDTH);

    // The narrowest width that needs no extra line evens out the lines.
    let width = (TEXT_WIDTH / 2..TEXT_WIDTH)
        .step_by(WRAP_WIDTH_STEP)
        .find(|width| words.count_wrapped_lines(FONT_SIZE, *width) == n_lines_min)
        .unwrap_or(TEXT_WIDTH);
    measure::wrap_text(text, FONT_SIZE, width)
}

fn choose_transcript_font_size(items: &[String], available_height: i32) -> i32 {
    let measured: Vec<_> = items.iter().map(|item| WordWidths::measure(item)).collect();
    for font_size in (TRANSCRIPT_FONT_SIZE_MIN..=FONT_SIZE).rev() {
        let n_lines = measured
            .iter()
            .map(|words| words.count_wrapped_lines(font_size, TEXT_WIDTH))
            .sum();
        if transcript_height(n_lines, font_size) < available_height {
            return font_size;
        }
    }
    TRANSCRIPT_FONT_SIZE_MIN
}

fn transcript_height(n_lines: usize, font_size: i32) -> i32 {
    TRANSCRIPT_LINE_HEIGHT.of(count_to_i32(n_lines) * font_size)
}
