//! Measures and draws the header of a chart: its title, and beside that the current number.

use crate::diagram::chart::curve::{count_characters, format_number};
use crate::diagram::elements::{BOLD, DY_CENTRED, text_at};
use crate::geometry::{Point, Rect, point};
use crate::layout::card::FontMetrics;
use crate::number::Percent;
use markup::measure;
use scene::diagram::chart::Chart;
use svg::node::element::{Group, Text};

/// The font size of the current number, in percent of that of values.
const NUMBER_SIZE: Percent = Percent(210);
/// The number of its characters that fit at that size. A longer number is scaled down.
const NUMBER_CHARS: i32 = 2;
/// The room for each of these characters, in percent of their font size.
const NUMBER_CHAR_WIDTH: Percent = Percent(78);
/// The line height of the title, in percent of its font size.
const LINE_HEIGHT: Percent = Percent(120);

/// Returns the width at which the longest word of the title fits beside the number.
pub(crate) fn width_min(chart: &Chart, font: FontMetrics) -> i32 {
    let words = chart.title.split_whitespace();
    let widths = words.map(|word| measure::bold_text_width(word, font.label_font_size()));
    widths.max().unwrap_or(0) + number_width(font)
}

/// Returns the height of a header of this width.
pub(crate) fn height(chart: &Chart, font: FontMetrics, width: i32) -> i32 {
    let n_lines = i32::try_from(title_lines(chart, font, width).len()).unwrap_or(1);
    let title_height = LINE_HEIGHT.of(n_lines * font.label_font_size());
    title_height.max(font.percent_of_value_size(NUMBER_SIZE))
}

/// Draws the header at the top of the chart's area.
pub(crate) fn draw(chart: &Chart, current: Option<i32>, font: FontMetrics, area: Rect) -> Group {
    let middle = area.top() + height(chart, font, area.width) / 2;
    let lines = title_lines(chart, font, area.width);
    Group::new()
        .add(draw_title(&lines, font, point(area.left(), middle)))
        .add(draw_number(current, font, point(area.right(), middle)))
}

fn draw_title(lines: &[String], font: FontMetrics, start: Point) -> Group {
    let n_lines = i32::try_from(lines.len()).unwrap_or(1);
    let line_height = LINE_HEIGHT.of(font.label_font_size());
    let first_y = start.y - line_height * (n_lines - 1) / 2;

    let mut title = Group::new()
        .set("class", "chart-title")
        .set("font-size", font.label_font_size())
        .set("text-anchor", "start");
    for (index, line) in (0..).zip(lines) {
        title = title.add(text_at(line, point(start.x, first_y + index * line_height)));
    }
    title
}

fn draw_number(value: Option<i32>, font: FontMetrics, end: Point) -> Group {
    let text = format_number(value);
    let scale_percent = Percent::ratio(NUMBER_CHARS, count_characters(&text)).min(Percent::FULL);
    let scale = scale_percent.to_factor();
    let number = Text::new(text)
        .set("transform", format!("scale({scale})"))
        .set("dy", DY_CENTRED);

    Group::new()
        .set("class", "chart-number")
        .set("font-size", font.percent_of_value_size(NUMBER_SIZE))
        .set("font-weight", BOLD)
        .set("text-anchor", "end")
        .set("transform", end.to_svg_translate())
        .add(number)
}

fn title_lines(chart: &Chart, font: FontMetrics, header_width: i32) -> Vec<String> {
    let room = header_width - number_width(font);
    measure::wrap_text(&chart.title, font.label_font_size(), room)
}

fn number_width(font: FontMetrics) -> i32 {
    font.percent_of_value_size(Percent(NUMBER_CHAR_WIDTH.of(NUMBER_CHARS * NUMBER_SIZE.0)))
}
