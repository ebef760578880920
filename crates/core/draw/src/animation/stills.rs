//! Turns an animated SVG into still pictures, from which PNG and GIF files are made.
//!
//! A still has only the parts that are visible at its time, and no animations. So a browser draws
//! it in the same time, however long the story is.

use crate::animation::AnimatedSvg;
use crate::animation::canvas::WIDTH;
use std::ops::Range;
use svg::node::element::Style;

/// A still has the light colours and its subtitle, whatever the author's system prefers.
const STILL_CSS: &str = ":root{color-scheme:light!important}.said{display:inline!important}\
                         .picture{transform:none!important}";

/// Draws the stills of one animation.
pub struct Stills<'a> {
    animation: &'a AnimatedSvg,
    /// The range in its SVG of everything that is drawn, without the transcript.
    body: Range<usize>,
    /// The range of each group that has an animation, in order, with the name of that.
    timed_groups: Vec<(Range<usize>, String)>,
}

impl<'a> Stills<'a> {
    /// Finds the parts of an animation.
    pub fn new(animation: &'a AnimatedSvg) -> Stills<'a> {
        let document = roxmltree::Document::parse(&animation.svg).expect("we have written it");
        let start_of = |class| {
            let mut children = document.root_element().children();
            let child = children.find(|child| child.attribute("class") == Some(class));
            child.expect("every animation has it").range().start
        };
        let timed_groups = document.descendants().filter_map(|node| {
            let classes = node.attribute("class")?.strip_prefix("timed ")?;
            Some((node.range(), classes.rsplit(' ').next()?.to_string()))
        });
        Stills {
            animation,
            body: start_of("back")..start_of("all"),
            timed_groups: timed_groups.collect(),
        }
    }

    /// Returns the elements that are visible at a time. They are equal while nothing changes.
    pub fn draw_at(&self, time_ms: u32) -> String {
        let AnimatedSvg { svg, timings, .. } = self.animation;
        let mut still = String::new();
        let mut position = self.body.start;
        for (range, name) in &self.timed_groups {
            // It lies within a hidden group.
            if range.start < position {
                continue;
            }
            still += &svg[position..range.start];
            position = range.end;
            if let Some(style) = timings[name].style_at(time_ms) {
                let start_tag = svg[range.clone()].split_inclusive('>').next();
                position = range.start + start_tag.map_or(0, str::len);
                still += &format!("<g style=\"{style}\">");
            }
        }
        still + &svg[position..self.body.end]
    }

    /// Returns an SVG with these stills below each other, enlarged by `scale`.
    pub fn join_into_sheet(&self, stills: &[&str], scale: u32, background: &str) -> String {
        let animation = self.animation;
        let (width, height) = (scale * animation.size.0, scale * animation.size.1);
        let css = format!(
            "{}{STILL_CSS}:root{{background:{background}}}",
            animation.css
        );
        let (attributes, view_height) = (&animation.text_attributes, animation.view_height);
        let total_height = height as usize * stills.len();

        let mut sheet = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" \
             height=\"{total_height}\" {attributes}>{}",
            Style::new(css)
        );
        for (y, still) in (0..).step_by(height as usize).zip(stills) {
            sheet += &format!(
                "<svg y=\"{y}\" width=\"{width}\" height=\"{height}\" \
                 viewBox=\"0 0 {WIDTH} {view_height}\">{still}</svg>"
            );
        }
        sheet + "</svg>"
    }
}
