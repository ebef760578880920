//! Writes the title, the lines and the links of a slide as an invisible SVG group, for search and
//! screen readers.

use crate::links::Link;
use crate::slide::Slide;
use crate::text::{Line, find_text_in_area};
use crate::title::find_title;
use std::fmt;

/// A link without text that is narrower or lower than this is an icon for navigation, in points.
const ICON_SIZE_MAX: f64 = 14.0;

/// The invisible group of a slide. Displaying it gives its SVG.
pub struct TextLayer<'s> {
    pub slide: &'s Slide<'s>,
    /// The number of the slide.
    pub number: usize,
    /// All links of its page, including those outside the slide.
    pub links: &'s [Link],
}

impl fmt::Display for TextLayer<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let slide = self.slide;
        let (title, lines) = find_title(&slide.lines, slide.area.height());

        writeln!(
            out,
            "<g id=\"page-text\" data-page=\"{}\" display=\"none\">",
            self.number
        )?;
        writeln!(out, "<title>{}</title>", escape_xml(&title))?;
        for line in lines {
            write_line(out, line)?;
        }
        for link in self.links {
            if slide.area.contains(link.area.center()) {
                write_link(out, link, slide)?;
            }
        }
        writeln!(out, "</g>")
    }
}

fn write_line(out: &mut fmt::Formatter<'_>, line: &Line) -> fmt::Result {
    writeln!(
        out,
        "<text x=\"{:.1}\" y=\"{:.1}\" font-size=\"{:.1}\" textLength=\"{:.1}\">{}</text>",
        line.x,
        line.y,
        line.size,
        line.width,
        escape_xml(&line.text)
    )
}

fn write_link(out: &mut fmt::Formatter<'_>, link: &Link, slide: &Slide<'_>) -> fmt::Result {
    let area = link.area - slide.area.origin().to_vec2();
    let label = find_text_in_area(&slide.glyphs, area);

    // Beamer puts twenty tiny arrows on each page, which the slide's own keys replace.
    if label.is_empty() && area.height().min(area.width()) < ICON_SIZE_MAX {
        return Ok(());
    }

    writeln!(
        out,
        "<a href=\"{}\" aria-label=\"{}\">\
         <rect x=\"{:.1}\" y=\"{:.1}\" width=\"{:.1}\" height=\"{:.1}\"/></a>",
        escape_xml(&link.target),
        escape_xml(&label),
        area.x0,
        area.y0,
        area.width(),
        area.height()
    )
}

/// Escapes a text, and drops control characters and those that XML forbids.
fn escape_xml(text: &str) -> String {
    let is_dropped = |sign: char| sign.is_control() || matches!(sign, '\u{fffe}' | '\u{ffff}');
    quick_xml::escape::partial_escape(text.replace(is_dropped, "")).replace('"', "&quot;")
}
