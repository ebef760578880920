//! Estimates the largest font sizes at which a headline and a row of answers fit a 1280 by 720
//! screen, and how high a text is. Detects texts that overflow at any size.
//!
//! The numbers match `slide.css`, `plain.css` and `text.css` in `templates/style/`. On slides
//! without a drawn picture, the browser measures the text and picks its size.

use deck::slides::Slide;
use draw::number::count_to_i32;
use markup::caption::Caption;
use markup::caption::tree::{Kind, Node};
use markup::code::highlight::html_to_plain_text;
use markup::measure::{TextWidth, WordWidths, bold_text_width, wrap_text};
use std::ops::Range;

/// The length of the CSS variable `--unit` on that screen, in pixels.
pub(crate) const UNIT_PX: i32 = 16;

/// The line height, in percent of the font size.
const LINE_HEIGHT_PERCENT: i32 = 132;

/// The width of the screen without two margins of 4 units, in pixels.
pub(crate) const SLIDE_WIDTH: i32 = 1152;
/// The width of a text beside images, in pixels.
const WIDTH_BESIDE_IMAGES: i32 = 520;
/// The height of the box below the headline, in pixels.
const BODY_HEIGHT: i32 = 540;

/// The smallest font size of a text below the headline, in pixels.
const FONT_SIZE_MIN: i32 = 18;

/// The smallest font size of headlines, in pixels.
pub(crate) const HEADLINE_FONT_SIZE_MIN: i32 = 34;
const SHARED_HEADLINE_FONT_SIZE_MIN: i32 = 27;
const HEADLINE_FONT_SIZE_MAX: i32 = 54;
/// Headlines have a negative `letter-spacing`, which makes them about 4 % narrower.
const HEADLINE_WIDTH_PERCENT: i32 = 96;

/// The room for the title beside the picture of a cover, in pixels. It matches `cover.css`.
const COVER_TITLE_WIDTH: i32 = 485;
const COVER_TITLE_HEIGHT: i32 = 230;
const COVER_TITLE_LINE_HEIGHT_PERCENT: i32 = 104;
const COVER_TITLE_FONT_SIZE_MIN: i32 = 28;
/// It leaves room for a theme with larger text.
const COVER_TITLE_FONT_SIZE_MAX: i32 = 96;

/// The smallest font size of answers in a row, in pixels.
const ANSWER_FONT_SIZE_MIN: i32 = 20;
const ANSWER_FONT_SIZE_MAX: i32 = 34;
/// The width of an answer's letter and its padding.
const ANSWER_PADDING_EM: i32 = 3;
/// The width of an answer's border and the gap to the next, in pixels.
const ANSWER_GAP: i32 = 16;

/// The width of a phone without its margins, in pixels.
pub(crate) const PHONE_WIDTH: i32 = 362;
/// The font sizes of a headline there.
const PHONE_HEADLINE_FONT_SIZE_MIN: i32 = 16;
const PHONE_HEADLINE_FONT_SIZE_MAX: i32 = 18;
/// The font size of answers that share a row there, and what each needs besides its text.
const PHONE_ANSWER_FONT_SIZE: i32 = 15;
const PHONE_ANSWER_PADDING: i32 = 40;

/// Each level of lists and quotes indents by about this share of the font size.
const INDENT_PERCENT: i32 = 125;
/// The space after a paragraph, in percent of the font size.
const PARAGRAPH_GAP_PERCENT: i32 = 60;
/// The share of a line that regular text may fill. Some words are bold, and values have a padding.
const LINE_FILL_PERCENT: i32 = 95;
/// The same where bold words have been measured. Browsers round the widths of letters.
const EXACT_LINE_FILL_PERCENT: i32 = 99;
/// Code is set at 0.72em with a line height of 1.5.
const CODE_LINE_HEIGHT_PERCENT: i32 = 108;
/// The width of a character of code, in percent of the text's font size.
const CODE_CHAR_WIDTH_PERCENT: i32 = 44;
/// The height of a display formula.
const FORMULA_LINES: i32 = 3;
/// Cells have a padding of 0.9em at each side.
const CELL_PADDING_PERCENT: i32 = 180;
/// Long cells wrap, but rows with more lines are hard to read.
const ROW_LINES_MAX: i32 = 3;

/// Stands for a count beyond `i32`. It leaves room to multiply by a line height without overflow.
const SATURATED_COUNT: i32 = i32::MAX / 10_000;
/// HTML with fewer bytes is assumed to fit. Most captions are that short, so few are measured.
const ALWAYS_FITS_BYTES: usize = 500;
/// The same for one paragraph of words that has the slide to itself.
const PARAGRAPH_FITS_BYTES: usize = 1_000;

/// Whether a text fits below the headline without scrolling, alone or beside images.
pub(crate) fn fits_below_headline(text: &Caption, has_images: bool) -> bool {
    // Even a short code block can be too wide.
    if text.html.len() < ALWAYS_FITS_BYTES && !text.tree.has(|kind| matches!(kind, Kind::Code(_))) {
        return true;
    }

    let is_more_than_words = |kind: &Kind| {
        use Kind::{Link, Paragraph, Role, Styled, Text};
        !matches!(kind, Paragraph | Text(_) | Styled(_) | Role(_) | Link(_))
    };
    let is_one_paragraph = text.tree.0.len() == 1 && !text.tree.has(is_more_than_words);
    if is_one_paragraph && !has_images && text.text.len() < PARAGRAPH_FITS_BYTES {
        return true;
    }

    let width = if has_images {
        WIDTH_BESIDE_IMAGES
    } else {
        SLIDE_WIDTH
    };
    let blocks = measure_blocks(&text.tree.0);
    if fits_in_box(&blocks, width, BODY_HEIGHT, FONT_SIZE_MIN) {
        return true;
    }

    // Without images, tables or code, a long text has two columns.
    let needs_full_width =
        |block: &TextBlock| matches!(block, TextBlock::Table(_) | TextBlock::Code(_));
    if has_images || blocks.iter().any(needs_full_width) {
        return false;
    }

    // Two columns are 2em apart, so each loses 1em of width. Their total height must fit with 1em
    // to spare.
    let column_width = width / 2 - FONT_SIZE_MIN;
    let total_height = 2 * BODY_HEIGHT - FONT_SIZE_MIN;
    fits_in_box(&blocks, column_width, total_height, FONT_SIZE_MIN)
}

/// Returns the largest font size at which a headline fits on one line, or else the smallest, so
/// that larger text takes no space from the picture.
pub(crate) fn largest_fitting_headline_size(text: &str, width: i32) -> i32 {
    // A headline that shares its line with the section is smaller anyway.
    let size_min = if width < SLIDE_WIDTH {
        SHARED_HEADLINE_FONT_SIZE_MIN
    } else {
        HEADLINE_FONT_SIZE_MIN
    };
    let text = TextWidth::measure(text);
    largest_size_where(size_min, HEADLINE_FONT_SIZE_MAX, |size| {
        text.bold_at_size(size) <= width * 100 / HEADLINE_WIDTH_PERCENT
    })
}

/// Returns the largest font size at which a title fits beside the picture of a cover without a
/// broken word, or else the smallest.
pub(crate) fn largest_fitting_cover_title_size(title: &str) -> i32 {
    let width_max = COVER_TITLE_WIDTH * 100 / HEADLINE_WIDTH_PERCENT;
    let fits = |size| {
        let lines = wrap_text(title, size, width_max);
        let line_height = size * COVER_TITLE_LINE_HEIGHT_PERCENT / 100;
        let is_narrow_enough = |line: &String| bold_text_width(line, size) <= width_max;
        count_to_i32(lines.len()) <= COVER_TITLE_HEIGHT / line_height
            && lines.iter().all(is_narrow_enough)
    };
    largest_size_where(COVER_TITLE_FONT_SIZE_MIN, COVER_TITLE_FONT_SIZE_MAX, fits)
}

/// Returns the font size of a slide's headline and its question on a phone, and their number of
/// lines. They are a little smaller if that saves a line.
pub(crate) fn fit_headline_on_phone(slide: &Slide) -> (i32, usize) {
    let texts = [slide.heading_text(), &slide.question.text].map(WordWidths::measure);
    let count_lines = |size| {
        let width = PHONE_WIDTH * 100 / HEADLINE_WIDTH_PERCENT;
        let [heading, question] = texts
            .each_ref()
            .map(|text| text.count_wrapped_lines(size, width));
        heading.max(question)
    };
    let n_lines = count_lines(PHONE_HEADLINE_FONT_SIZE_MIN);
    let size = largest_size_where(
        PHONE_HEADLINE_FONT_SIZE_MIN,
        PHONE_HEADLINE_FONT_SIZE_MAX,
        |size| count_lines(size) == n_lines,
    );
    (size, n_lines)
}

/// Returns the largest font size at which answers fit in one row, or else the smallest.
pub(crate) fn largest_fitting_answer_size(answers: &[String]) -> i32 {
    largest_size_where(ANSWER_FONT_SIZE_MIN, ANSWER_FONT_SIZE_MAX, |size| {
        row_width(answers, size) <= SLIDE_WIDTH
    })
}

/// Whether the answers fit in one row on a phone, with at most two lines each.
pub(crate) fn answers_share_row_on_phone(answers: &[String]) -> bool {
    if answers.is_empty() {
        return false;
    }
    let width = PHONE_WIDTH / count_to_i32(answers.len()) - PHONE_ANSWER_PADDING;
    let fits = |words: &[&str]| {
        TextWidth::measure(&words.join(" ")).bold_at_size(PHONE_ANSWER_FONT_SIZE) <= width
    };
    answers.iter().all(|answer| {
        let words: Vec<&str> = answer.split_whitespace().collect();
        (0..words.len()).any(|split| fits(&words[..split]) && fits(&words[split..]))
    })
}

/// Returns the number of rows that answers take in a band of this width.
pub(crate) fn count_answer_rows(answers: &[String], width: i32) -> i32 {
    if answers_share_row_on_phone(answers) {
        return 1;
    }

    let font_size = if width > PHONE_WIDTH {
        ANSWER_FONT_SIZE_MIN
    } else {
        PHONE_ANSWER_FONT_SIZE
    };
    let (mut n_rows, mut room) = (0, 0);
    for answer in answers {
        let needed = row_width(std::slice::from_ref(answer), font_size);
        if needed > room {
            n_rows += 1;
            room = width;
        }
        room -= needed;
    }
    n_rows
}

/// Returns the height of a line of text.
pub(crate) fn line_height(font_size: i32) -> i32 {
    font_size * LINE_HEIGHT_PERCENT / 100
}

/// Returns the height of a text in a column. A table or a line of code that is too wide counts as
/// two lines.
pub fn text_height(text: &[Node], width: i32, font_size: i32) -> i32 {
    sum_heights(&measure_blocks(text), width, font_size)
}

/// Like [`text_height`], but measures the bold words. In a long text, the usual allowance for those
/// would cost a whole line.
pub(crate) fn exact_text_height(text: &[Node], width: i32, font_size: i32) -> i32 {
    let measurer = Measurer {
        bold: Some(Vec::new()),
        ..Measurer::default()
    };
    let width = width * EXACT_LINE_FILL_PERCENT / LINE_FILL_PERCENT;
    sum_heights(&measurer.into_blocks(text), width, font_size)
}

fn sum_heights(blocks: &[TextBlock], width: i32, font_size: i32) -> i32 {
    let blocks = blocks.strip_suffix(&[TextBlock::Gap]).unwrap_or(blocks);
    let height_of = |block: &TextBlock| {
        let height = block.height_if_width_fits(width, font_size);
        height.unwrap_or(2 * line_height(font_size))
    };
    blocks.iter().map(height_of).fold(0, i32::saturating_add)
}

/// Returns the largest font size that fits, or else the smallest.
fn largest_size_where(smallest: i32, largest: i32, fits: impl Fn(i32) -> bool) -> i32 {
    (smallest..=largest)
        .rfind(|size| fits(*size))
        .unwrap_or(smallest)
}

fn row_width(answers: &[String], font_size: i32) -> i32 {
    let padding = ANSWER_PADDING_EM * font_size + ANSWER_GAP;
    answers
        .iter()
        .map(|answer| TextWidth::measure(answer).bold_at_size(font_size) + padding)
        .sum()
}

fn fits_in_box(blocks: &[TextBlock], width: i32, height: i32, font_size: i32) -> bool {
    total_height_if_width_fits(blocks, width, font_size).is_some_and(|needed| needed <= height)
}

/// Returns the total height of the blocks, or `None` if one of them is too wide.
fn total_height_if_width_fits(blocks: &[TextBlock], width: i32, font_size: i32) -> Option<i32> {
    blocks
        .iter()
        .map(|block| block.height_if_width_fits(width, font_size))
        .sum()
}

/// A block of text, measured once for all font sizes.
#[derive(Debug, PartialEq, Eq)]
enum TextBlock {
    /// A line or a paragraph, with its nesting depth in lists and quotes.
    Text(WordWidths, i32),
    /// The cells of a table, row by row.
    Table(Vec<Vec<TextWidth>>),
    /// A line of code, with its number of characters.
    Code(usize),
    /// A display formula.
    Formula,
    /// The space after a paragraph.
    Gap,
}

impl TextBlock {
    /// Returns the height of the block, or `None` if it is too wide.
    fn height_if_width_fits(&self, width: i32, font_size: i32) -> Option<i32> {
        let line_height = line_height(font_size);
        match self {
            TextBlock::Text(text, depth) => {
                let indent = depth * font_size * INDENT_PERCENT / 100;
                Some(line_height * count_lines(text, width - indent, font_size))
            }
            TextBlock::Table(rows) => table_height_if_width_fits(rows, width, font_size),
            TextBlock::Code(n_chars) => {
                let n_chars = i32::try_from(*n_chars).unwrap_or(SATURATED_COUNT);
                let padding = 2 * font_size;
                let needed = n_chars * font_size * CODE_CHAR_WIDTH_PERCENT / 100 + padding;
                (needed <= width).then_some(font_size * CODE_LINE_HEIGHT_PERCENT / 100)
            }
            TextBlock::Formula => Some(FORMULA_LINES * line_height),
            TextBlock::Gap => Some(font_size * PARAGRAPH_GAP_PERCENT / 100),
        }
    }
}

/// Returns the number of lines after wrapping.
pub(crate) fn count_lines(text: &WordWidths, width: i32, font_size: i32) -> i32 {
    let lines = text.count_regular_lines(font_size, width * LINE_FILL_PERCENT / 100);
    i32::try_from(lines.max(1)).unwrap_or(SATURATED_COUNT)
}

/// Returns the height of a table, or `None` if it is too wide. Cells may wrap only in a box with
/// the full width of the slide.
fn table_height_if_width_fits(rows: &[Vec<TextWidth>], width: i32, font_size: i32) -> Option<i32> {
    let padding = font_size * CELL_PADDING_PERCENT / 100;
    let n_columns = rows.iter().map(Vec::len).max().unwrap_or(0);
    let mut total_width = 0;
    for column in 0..n_columns {
        let cells = rows.iter().filter_map(|row| row.get(column));
        let widths = cells.map(|cell| cell.regular_at_size(font_size) + padding);
        total_width += widths.max().unwrap_or(0);
    }

    // The total width divided by that of the box, rounded up, estimates the lines per row.
    let lines = if width > WIDTH_BESIDE_IMAGES {
        (total_width + width - 1) / width.max(1)
    } else {
        1
    };
    if total_width > width * lines || lines > ROW_LINES_MAX {
        return None;
    }

    // Cells have a padding of 0.25em above and below.
    let row_height = line_height(font_size) * lines.max(1) + font_size / 2;
    let n_rows = i32::try_from(rows.len()).unwrap_or(SATURATED_COUNT);
    Some(n_rows * row_height)
}

/// Splits a text into lines and other blocks.
fn measure_blocks(nodes: &[Node]) -> Vec<TextBlock> {
    Measurer::default().into_blocks(nodes)
}

#[derive(Default)]
struct Measurer {
    blocks: Vec<TextBlock>,
    /// The current line.
    text: String,
    /// The number of lists and quotes around it.
    depth: i32,
    /// Its bold parts, if those are measured.
    bold: Option<Vec<Range<usize>>>,
}

impl Measurer {
    fn into_blocks(mut self, nodes: &[Node]) -> Vec<TextBlock> {
        self.add_nodes(nodes);
        self.flush_line();
        self.blocks
    }

    fn add_nodes(&mut self, nodes: &[Node]) {
        for node in nodes {
            match &node.kind {
                Kind::Text(words) => self.text.push_str(words),
                Kind::SoftBreak => self.text.push(' '),
                Kind::Break => self.flush_line(),
                Kind::FootnoteMark(number) => self.text.push_str(&number.to_string()),
                Kind::Image(figure) => self.text.push_str(&figure.title),
                Kind::Formula(formula) => {
                    if formula.is_block {
                        self.blocks.push(TextBlock::Formula);
                    }
                    self.text.push_str(&html_to_plain_text(&formula.mathml));
                }
                Kind::Role(_) | Kind::Styled("strong" | "b") => {
                    let start = self.text.len();
                    self.add_nodes(&node.children);
                    if let Some(bold) = &mut self.bold {
                        bold.push(start..self.text.len());
                    }
                }
                kind if kind.is_block() => self.add_block(node),
                _ => self.add_nodes(&node.children),
            }
        }
    }

    fn add_block(&mut self, node: &Node) {
        self.flush_line();
        match &node.kind {
            Kind::Code(code) => {
                for line in &code.lines {
                    let n_chars = html_to_plain_text(line).chars().count();
                    self.blocks.push(TextBlock::Code(n_chars));
                }
            }
            Kind::Table => {
                let rows = node.children.iter().map(|row| self.measure_cells(row));
                let table = TextBlock::Table(rows.collect());
                self.blocks.push(table);
            }
            kind => {
                let indentation = i32::from(matches!(kind, Kind::List(_) | Kind::Quote(_)));
                self.depth += indentation;
                self.add_nodes(&node.children);
                self.flush_line();
                self.depth -= indentation;
            }
        }

        // Only blocks at the top level are followed by a gap, not those inside lists and quotes.
        let has_gap = !matches!(node.kind, Kind::Heading | Kind::Columns | Kind::Column(_));
        if self.depth == 0 && has_gap {
            self.blocks.push(TextBlock::Gap);
        }
    }

    /// Measures the last line of each cell. The lines above it count as blocks of their own.
    fn measure_cells(&mut self, row: &Node) -> Vec<TextWidth> {
        let mut widths = Vec::with_capacity(row.children.len());
        for cell in &row.children {
            self.add_nodes(&cell.children);
            widths.push(TextWidth::measure(self.text.trim()));
            self.text.clear();
        }
        widths
    }

    fn flush_line(&mut self) {
        let line = std::mem::take(&mut self.text);
        let bold = self.bold.as_mut().map(std::mem::take);
        if !line.trim().is_empty() {
            let widths = match bold {
                Some(bold) => WordWidths::measure_with_bold(&line, &bold),
                None => WordWidths::measure(&line),
            };
            self.blocks.push(TextBlock::Text(widths, self.depth));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use markup::caption::render_for_test;

    #[test]
    fn a_text_is_split_into_lines_rows_and_paragraphs() {
        let text = |words: &str, depth| TextBlock::Text(WordWidths::measure(words), depth);
        let measure = |text| measure_blocks(&render_for_test(text).tree.0);
        let expected = [
            text("One two", 0),
            text("three", 0),
            TextBlock::Gap,
            text("four", 1),
            TextBlock::Gap,
        ];
        assert_eq!(measure("One **two**\nthree\n- four"), expected);
        let table = TextBlock::Table(vec![vec![TextWidth::measure("a"), TextWidth::measure("b")]]);
        let [c, d] = [1, 3].map(TextBlock::Code);
        assert_eq!(
            measure("|a|b|\n|-|-|\n```\nc\n<&d\n```"),
            [table, TextBlock::Gap, c, d, TextBlock::Gap]
        );
    }

    #[test]
    fn only_very_long_texts_do_not_fit() {
        let words = "Twelve words make a sentence that is as long as this one. ";
        let is_whole =
            |count: usize| fits_below_headline(&render_for_test(&words.repeat(count)), false);
        assert!(is_whole(2) && is_whole(40) && !is_whole(80));
        let points = |count: usize| render_for_test(&"- Point\n".repeat(count));
        assert!(
            super::fits_below_headline(&points(36), false)
                && !super::fits_below_headline(&points(60), false)
        );
        assert!(
            super::fits_below_headline(&points(18), true)
                && !super::fits_below_headline(&points(36), true)
        );
    }
}
