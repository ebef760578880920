//! Estimates the largest font sizes at which the headline and the sentences below a picture fit
//! their boxes on a 1280 by 720 screen, and detects texts that overflow at any size.
//!
//! The numbers match `slide.css`, `plain.css` and `text.css` in `templates/style/`. On slides
//! without a drawn picture, the browser measures the text and picks its size.

use crate::deck::caption::Caption;
use crate::deck::caption::tree::{Kind, Node};
use crate::deck::code::highlight::html_to_plain_text;
use crate::measure::{TextWidth, WordWidths};

/// The length of the CSS variable `--unit` on that screen, in pixels.
pub const UNIT_PX: i32 = 16;

/// The line height, in percent of the font size.
const LINE_HEIGHT_PERCENT: i32 = 132;

/// The width and height of a text box, in pixels.
type BoxSize = (i32, i32);
/// The box below the headline: the width of the screen without two margins of 4 units.
const FULL_BOX: BoxSize = (1152, 540);
/// The box beside images.
const BOX_BESIDE_IMAGES: BoxSize = (520, 540);
/// The width of a slide between its margins.
const SLIDE_WIDTH: i32 = FULL_BOX.0;

/// The smallest font size, in pixels.
const FONT_SIZE_MIN: i32 = 18;
/// HTML with fewer bytes is assumed to fit. Most captions are that short, so few are measured.
const ALWAYS_FITS_BYTES: usize = 500;

/// Whether a text fits below the headline without scrolling, alone or beside images.
pub fn fits_below_headline(text: &Caption, has_images: bool) -> bool {
    // Even a short code block can be too wide.
    if text.html.len() < ALWAYS_FITS_BYTES && !text.tree.has(|it| matches!(it, Kind::Code(_))) {
        return true;
    }

    let (width, height) = if has_images {
        BOX_BESIDE_IMAGES
    } else {
        FULL_BOX
    };
    let blocks = measure_blocks(&text.tree.0);
    // Without images, tables or code, a long text has two columns.
    let needs_full_width =
        |block: &TextBlock| matches!(block, TextBlock::Table(_) | TextBlock::Code(_));
    let has_columns = !has_images && !blocks.iter().any(needs_full_width);

    // Two columns are 2em apart, so each loses 1em of width. Their total height must fit with 1em
    // to spare.
    total_height_if_width_fits(&blocks, width, FONT_SIZE_MIN).is_some_and(|needed| needed <= height)
        || has_columns
            && total_height_if_width_fits(&blocks, width / 2 - FONT_SIZE_MIN, FONT_SIZE_MIN)
                .is_some_and(|needed| needed + FONT_SIZE_MIN <= 2 * height)
}

/// Returns the total height of the blocks, or `None` if one of them is too wide.
fn total_height_if_width_fits<'b>(
    blocks: impl IntoIterator<Item = &'b TextBlock>,
    width: i32,
    font_size: i32,
) -> Option<i32> {
    blocks
        .into_iter()
        .map(|block| block.height_if_width_fits(width, font_size))
        .sum()
}

/// The default font size of sentences below a picture, and the largest that a theme may ask for, in
/// pixels.
const SENTENCE_FONT_SIZES: (i32, i32) = (28, 40);
/// The smallest and the largest font size of headlines, in pixels.
const HEADLINE_FONT_SIZES: (i32, i32) = (34, 54);

/// Returns the largest font size at which a headline fits on one line, or else the smallest, so
/// that larger text takes no space from the picture.
pub fn largest_fitting_headline_size(text: &str) -> i32 {
    let (smallest, largest) = HEADLINE_FONT_SIZES;
    let width = TextWidth::measure(text);
    // Headlines have a negative `letter-spacing`, which makes them about 4 % narrower.
    let fits_on_one_line = |size: &i32| width.bold_at_size(*size) <= SLIDE_WIDTH * 100 / 96;
    (smallest..=largest)
        .rev()
        .find(fits_on_one_line)
        .unwrap_or(smallest)
}

/// Returns the largest font size at which no sentence is taller than two lines of the default size,
/// so that the picture has the same position on every slide. It is at most 4 pixels below the
/// default. Long captions have font sizes of their own.
pub fn largest_fitting_sentence_size<'a>(sentences: impl Iterator<Item = &'a [Node]>) -> i32 {
    let mut sentences: Vec<Vec<TextBlock>> = sentences.map(measure_blocks).collect();
    for blocks in &mut sentences {
        blocks.retain(|block| *block != TextBlock::Gap);
    }

    let (normal, largest) = SENTENCE_FONT_SIZES;
    let height_max = 2 * (normal * LINE_HEIGHT_PERCENT / 100);
    let fits = |size: &i32| {
        let mut heights = sentences
            .iter()
            .map(|blocks| total_height_if_width_fits(blocks, SLIDE_WIDTH, *size));
        heights.all(|heights| heights.is_some_and(|height| height <= height_max))
    };
    (normal - 4..=largest)
        .rev()
        .find(fits)
        .unwrap_or(normal - 4)
}

/// The smallest and the largest font size of answers, in pixels.
const ANSWER_FONT_SIZES: (i32, i32) = (20, 34);

/// Returns the largest font size at which answers fit in one row, or else the smallest.
pub fn largest_fitting_answer_size(answers: &[String]) -> i32 {
    let (smallest, largest) = ANSWER_FONT_SIZES;
    // Its letter and its padding take 3em, and its border and the gap to the next 16 pixels.
    let width = |text: &String, size| TextWidth::measure(text).bold_at_size(size) + 3 * size + 16;
    let fits = |size: &i32| answers.iter().map(|it| width(it, *size)).sum::<i32>() <= SLIDE_WIDTH;
    (smallest..=largest).rev().find(fits).unwrap_or(smallest)
}

/// The most answers that stand below each other, their font size, and the height of their band.
const STACKED_ANSWERS: (usize, i32, i32) = (3, 21, 140);

/// How texts fit beside a stack of answers.
#[derive(Clone, Copy)]
pub struct BesideAnswers {
    /// Whether two lines are high enough for all of it.
    pub is_low: bool,
}

/// Returns how texts fit beside a stack of answers, if they do.
pub fn fit_beside_answers(texts: &[&[Node]], answers: &[String]) -> Option<BesideAnswers> {
    let (n_max, size, height_max) = STACKED_ANSWERS;
    let widths = answers
        .iter()
        .map(|it| TextWidth::measure(it).bold_at_size(size));
    // An answer's letter and padding take 3em, and the gap before it 3 units.
    let width = SLIDE_WIDTH - widths.max()? - 3 * size - 3 * UNIT_PX;
    let texts: Vec<Vec<TextBlock>> = texts.iter().map(|it| measure_blocks(it)).collect();
    let fits = |size: i32, height_max: i32| {
        texts.iter().all(|blocks| {
            let blocks = blocks.iter().filter(|it| **it != TextBlock::Gap);
            total_height_if_width_fits(blocks, width, size).is_some_and(|it| it <= height_max)
        })
    };
    let normal = SENTENCE_FONT_SIZES.0;
    // Beside two answers, a third line would take room from the picture.
    let two_lines = 2 * normal * LINE_HEIGHT_PERCENT / 100;
    let is_low = answers.len() == 2 && fits(normal, two_lines);
    (answers.len() <= n_max && fits(normal, height_max)).then_some(BesideAnswers { is_low })
}

/// Returns the height of a text in a column, or `None` if a table or a line of code is too wide.
pub fn text_height(text: &[Node], width: i32, font_size: i32) -> Option<i32> {
    let blocks = measure_blocks(text);
    let blocks = blocks.strip_suffix(&[TextBlock::Gap]).unwrap_or(&blocks);
    total_height_if_width_fits(blocks, width, font_size)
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
        let line_height = font_size * LINE_HEIGHT_PERCENT / 100;
        match self {
            TextBlock::Text(text, depth) => {
                // Each level of nesting indents by about 1.25em.
                Some(line_height * count_lines(text, width - depth * font_size * 5 / 4, font_size))
            }
            TextBlock::Table(rows) => table_height_if_width_fits(rows, width, font_size),
            TextBlock::Code(n_chars) => {
                // Code is set at 0.72em with a line height of 1.5, so a line takes 1.08em, and a
                // monospace character about 0.44em. The rest is padding.
                let n_chars = i32::try_from(*n_chars).unwrap_or(i32::MAX / 10_000);
                let needed = n_chars * font_size * 44 / 100 + 2 * font_size;
                (needed <= width).then_some(font_size * 108 / 100)
            }
            TextBlock::Formula => Some(3 * line_height),
            TextBlock::Gap => Some(font_size * 6 / 10),
        }
    }
}

/// Returns the number of lines after wrapping.
fn count_lines(text: &WordWidths, width: i32, font_size: i32) -> i32 {
    // Some words are bold, and values have a padding.
    let lines = text.count_regular_lines(font_size, width * 95 / 100);
    // The fallback leaves room to multiply by a line height without overflow.
    i32::try_from(lines.max(1)).unwrap_or(i32::MAX / 10_000)
}

/// Returns the height of a table, or `None` if it is too wide. Cells may wrap only in a box with
/// the full width of the slide.
fn table_height_if_width_fits(rows: &[Vec<TextWidth>], width: i32, font_size: i32) -> Option<i32> {
    // Cells have a padding of 0.9em at each side, and of 0.25em above and below.
    let cell_width = |cell: &TextWidth| cell.regular_at_size(font_size) + font_size * 9 / 5;
    let columns = rows.iter().map(Vec::len).max().unwrap_or(0);
    let total_width: i32 = (0..columns)
        .filter_map(|column| {
            rows.iter()
                .filter_map(|row| row.get(column))
                .map(cell_width)
                .max()
        })
        .sum();

    // Long cells wrap, but rows of more than three lines are hard to read.
    // The total width divided by that of the box, rounded up, estimates the lines per row.
    let lines = if width > BOX_BESIDE_IMAGES.0 {
        (total_width + width - 1) / width.max(1)
    } else {
        1
    };
    if total_width > width * lines || lines > 3 {
        return None;
    }

    let count = i32::try_from(rows.len()).unwrap_or(i32::MAX / 10_000);
    Some(count * (font_size * LINE_HEIGHT_PERCENT / 100 * lines.max(1) + font_size / 2))
}

/// Splits a text into lines and other blocks.
fn measure_blocks(nodes: &[Node]) -> Vec<TextBlock> {
    let mut measurer = Measurer::default();
    measurer.add_nodes(nodes);
    measurer.flush_line();
    measurer.blocks
}

#[derive(Default)]
struct Measurer {
    blocks: Vec<TextBlock>,
    /// The current line.
    text: String,
    /// The number of lists and quotes around it.
    depth: i32,
}

impl Measurer {
    fn add_nodes(&mut self, nodes: &[Node]) {
        for node in nodes {
            match &node.kind {
                Kind::Text(words) => self.text.push_str(words),
                Kind::SoftBreak => self.text.push(' '),
                Kind::Break => self.flush_line(),
                Kind::FootnoteMark(number) => self.text.push_str(&number.to_string()),
                Kind::Image(figure) => self.text.push_str(&figure.title),
                Kind::Formula(formula) => {
                    self.blocks
                        .extend(formula.is_block.then_some(TextBlock::Formula));
                    self.text.push_str(&html_to_plain_text(&formula.mathml));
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
                let lines = code.lines.iter().map(|line| html_to_plain_text(line));
                (self.blocks).extend(lines.map(|line| TextBlock::Code(line.chars().count())));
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
        let measure = |cell: &Node| {
            self.add_nodes(&cell.children);
            TextWidth::measure(std::mem::take(&mut self.text).trim())
        };
        row.children.iter().map(measure).collect()
    }

    fn flush_line(&mut self) {
        let line = std::mem::take(&mut self.text);
        if !line.trim().is_empty() {
            self.blocks
                .push(TextBlock::Text(WordWidths::measure(&line), self.depth));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::deck::caption::render_for_test;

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
