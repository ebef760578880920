//! Writes the SVG of the part of a page that the audience sees.

use crate::erase::erase_marks;
use crate::hairlines::widen_hairlines;
use crate::hidden::find_hidden_marks;
use crate::mark::{Mark, MarkKind};
use crate::scan::PageScan;
use crate::text::{self, Line, PlacedGlyph};
use hayro_svg::hayro_interpret::kurbo::Rect;
use hayro_svg::hayro_interpret::{InterpreterSettings, InterpreterWarning};
use hayro_svg::hayro_syntax::page::Page;
use hayro_svg::{RenderCache, SvgRenderSettings};
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};

/// The length from which a hidden text that is also visible counts as a copy of it, in bytes.
const COPY_BYTES_MIN: usize = 3;
/// The maximum number of characters that a warning quotes.
const EXCERPT_CHARS_MAX: usize = 50;

/// An area of a page.
pub struct Slide<'s> {
    marks: &'s [Mark],
    /// For each mark, whether it cannot be seen in the area.
    hidden: Vec<bool>,
    /// Where it is on its page.
    pub area: Rect,
    /// The visible glyphs, relative to the corner of the area.
    pub glyphs: Vec<PlacedGlyph>,
    /// The lines that they make.
    pub lines: Vec<Line>,
}

impl Slide<'_> {
    /// Finds what can be seen in an area of a page.
    pub fn new(scan: &PageScan, area: Rect) -> Slide<'_> {
        let marks = &scan.marks;
        let hidden = find_hidden_marks(marks, area);
        let glyphs = select_glyphs(marks, area, |index, _| !hidden[index]);
        let lines = text::join_into_lines(glyphs.iter());
        Slide {
            marks,
            hidden,
            area,
            glyphs,
            lines,
        }
    }

    /// Returns the visible lines.
    pub fn plain_text(&self) -> String {
        text::join_texts(&self.lines, "\n")
    }

    /// Returns the SVG up to its text layer, and what is missing from it. `footers` are those of
    /// all slides.
    pub fn draw<'a>(
        &self,
        page: &'a Page<'a>,
        cache: &RenderCache<'a>,
        footers: &BTreeSet<String>,
    ) -> (String, Vec<String>) {
        let (svg, read_problems) = draw_page(page, cache);

        // The library's root element is for the whole page, so we replace it.
        let (_, content) = svg.split_once('\n').unwrap_or_default();
        let content = content.trim_end_matches("</svg>\n");
        let (content, erase_problems) = erase_marks(content, self.marks, &self.hidden);
        let content = widen_hairlines(&content, self.area.width());

        let mut problems: Vec<String> = read_problems.into_iter().map(String::from).collect();
        problems.extend(erase_problems);
        problems.extend(self.describe_lost_text(footers));

        (start_svg(self.area) + &content, problems)
    }

    /// Returns the visible lines of the footer, without their digits.
    pub fn list_footers(&self) -> impl Iterator<Item = String> {
        self.lines.iter().filter_map(|line| self.as_footer(line))
    }

    fn as_footer(&self, line: &Line) -> Option<String> {
        line.is_footer(self.area.height())
            .then(|| line.text.replace(char::is_numeric, ""))
    }

    fn describe_lost_text(&self, footers: &BTreeSet<String>) -> Vec<String> {
        let mut problems = Vec::new();
        if let Some(text) = excerpt(&self.find_lines_without_font()) {
            problems.push(format!(
                "`{text}` cannot be drawn, because the PDF lacks its font; embed all fonts"
            ));
        }
        if let Some(text) = excerpt(&self.find_hidden_lines(footers)) {
            problems.push(format!("hidden text is left out: `{text}`"));
        }
        if text::has_unknown_symbols(&self.glyphs) {
            problems.push(
                "search and screen readers miss some symbols, because the PDF does not name them"
                    .into(),
            );
        }
        problems
    }

    fn find_lines_without_font(&self) -> Vec<Line> {
        let glyphs = select_glyphs(self.marks, self.area, |index, mark| {
            !self.hidden[index] && matches!(&mark.kind, MarkKind::Glyph(glyph) if glyph.is_missing)
        });
        text::join_into_lines(glyphs.iter())
    }

    /// Returns the hidden lines that deserve a warning.
    fn find_hidden_lines(&self, footers: &BTreeSet<String>) -> Vec<Line> {
        // Of a line that runs over the edge of a frame, only the lowest letters count as hidden.
        // Such glyphs are not reported.
        let glyphs = select_glyphs(self.marks, self.area, |index, mark| {
            self.hidden[index] && !mark.regions.iter().any(|region| region.cuts(mark.bounds))
        });
        let mut lines = text::join_into_lines(glyphs.iter());

        // Programs draw a text twice for its outline, its shadow or an animation.
        let visible = self.plain_text();
        lines.retain(|line| line.text.len() < COPY_BYTES_MIN || !visible.contains(&line.text));

        // A large picture covers the footer that other slides show.
        lines.retain(|line| {
            self.as_footer(line)
                .is_none_or(|footer| !footers.contains(&footer))
        });
        lines
    }
}

/// Returns the glyphs in an area, relative to its corner. `is_wanted` gets each mark and its index.
fn select_glyphs(
    marks: &[Mark],
    area: Rect,
    is_wanted: impl Fn(usize, &Mark) -> bool,
) -> Vec<PlacedGlyph> {
    let corner = area.origin().to_vec2();
    let mut glyphs = Vec::new();
    for (index, mark) in marks.iter().enumerate() {
        if let Some(glyph) = mark.glyph()
            && is_wanted(index, mark)
            && area.contains(glyph.centre())
            && glyph.size > 0.0
        {
            glyphs.push(PlacedGlyph {
                origin: glyph.origin - corner,
                ..glyph.clone()
            });
        }
    }
    glyphs
}

/// Returns the start tag of an SVG that shows `area`, and its white background.
fn start_svg(area: Rect) -> String {
    let x = area.x0 as f32;
    let y = area.y0 as f32;
    let width = area.width() as f32;
    let height = area.height() as f32;
    let size = format!("width=\"{width}\" height=\"{height}\"");

    // The background is a rectangle, because PowerPoint may draw one in a style as black.
    format!(
        "<svg viewBox=\"{x} {y} {width} {height}\" {size} xmlns=\"http://www.w3.org/2000/svg\" \
         xmlns:xlink=\"http://www.w3.org/1999/xlink\">\n\
         <rect x=\"{x}\" y=\"{y}\" {size} fill=\"#ffffff\"/>\n"
    )
}

/// Returns the start of these lines for a warning, unless they are empty.
fn excerpt(lines: &[Line]) -> Option<String> {
    let mut text = text::join_texts(lines, " ");
    if let Some((end, _)) = text.char_indices().nth(EXCERPT_CHARS_MAX) {
        text.replace_range(end.., "…");
    }
    (!text.is_empty()).then_some(text)
}

/// Returns a page as SVG, and what is missing from it.
fn draw_page<'a>(page: &'a Page<'a>, cache: &RenderCache<'a>) -> (String, Vec<&'static str>) {
    let problems = Arc::new(Mutex::new(Vec::new()));
    let sink = Arc::clone(&problems);
    let settings = InterpreterSettings {
        warning_sink: Arc::new(move |warning| {
            let problem = match warning {
                InterpreterWarning::UnsupportedFont => "a font cannot be read",
                InterpreterWarning::ImageDecodeFailure => "an image cannot be read",
                _ => return,
            };
            let mut problems = sink.lock().unwrap_or_else(PoisonError::into_inner);
            if !problems.contains(&problem) {
                problems.push(problem);
            }
        }),
        ..InterpreterSettings::default()
    };

    let svg = hayro_svg::convert(page, cache, &settings, &SvgRenderSettings::default());
    let mut problems = problems.lock().unwrap_or_else(PoisonError::into_inner);
    if page.raw().contains_key("Contents") && page.page_stream().is_none() {
        problems.push("its contents cannot be read");
    }

    // The drawing has no text, so indentation only takes up space.
    let lines = svg.lines().flat_map(|line| [line.trim_start(), "\n"]);
    (lines.collect(), problems.clone())
}
