//! Joins the strips of both layouts into a figure, with a list of its steps for screen readers.

use crate::diagram::Diagram;
use crate::draw::{Painter, Strip};
use crate::layout::Layout;
use crate::text::{Measure, escape};

/// Returns the HTML of a figure. If it follows so many other steps of its slide, each of its rows
/// gets `data-step`, the step at which it appears.
pub fn to_html(diagram: &Diagram, n_steps_before: Option<usize>, measure: Measure) -> String {
    let step_attribute = |step: usize| {
        n_steps_before.map_or(String::new(), |n_before| {
            format!(r#" data-step="{}""#, n_before + step)
        })
    };

    let names = diagram
        .participants
        .iter()
        .map(|participant| participant.name.as_str());
    let label = [&diagram.title, diagram.description.trim()]
        .into_iter()
        .chain(names);
    let label: Vec<&str> = label.filter(|part| !part.is_empty()).collect();
    // It can have the focus, so that keys can scroll it.
    let mut html = format!(
        r#"<figure class="mermaid" tabindex="0" aria-label="{}"><ol class="unseen">"#,
        escape(&label.join(", ").replace('\n', " "))
    );
    for (step, line) in (1..).zip(diagram.describe_steps()) {
        html += &format!("<li{}>{}</li>", step_attribute(step), escape(&line));
    }
    html += "</ol>";

    let layouts = [
        ("for-wide", Layout::wide(diagram, measure)),
        ("for-narrow", Layout::narrow(diagram, measure)),
    ];
    for (class, layout) in layouts {
        let mut painter = Painter::new(diagram, &layout, measure);
        let head = painter.draw_head();
        let (width, mut height) = (layout.width, head.height);
        let mut strips = strip_svg(&head, width, "");
        for (row, step) in diagram.steps_of_rows().into_iter().enumerate() {
            let strip = painter.draw_row(row);
            height += strip.height;
            strips += &strip_svg(&strip, width, &step_attribute(step));
        }
        html += &format!(
            "<div class=\"{class}\" aria-hidden=\"true\" \
             style=\"--w:{width};--h:{height}\">{strips}</div>"
        );
    }
    html + "</figure>"
}

fn strip_svg(strip: &Strip, width: i32, step_attribute: &str) -> String {
    let Strip {
        height,
        backdrop,
        content,
        is_shaded,
    } = strip;
    let class = if *is_shaded { r#" class="shaded""# } else { "" };
    format!(
        "<svg{class} viewBox=\"0 0 {width} {height}\">{backdrop}\
             <g{step_attribute}>{content}</g></svg>"
    )
}
