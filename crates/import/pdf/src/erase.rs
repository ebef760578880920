//! Removes hidden marks from the SVG of a page, or anybody could uncover them.
//!
//! That SVG has one line for each mark, in order, and then the definitions. So the nth mark of a
//! kind is drawn by the nth element of that kind, provided that there are equally many.

use crate::mark::{Mark, MarkKind};
use std::collections::BTreeMap;

/// Returns the SVG without the hidden marks, and warnings about what else had to go.
pub fn erase_marks(svg: &str, marks: &[Mark], hidden: &[bool]) -> (String, Vec<String>) {
    let (body, definitions) = svg.split_at(svg.find("<defs").unwrap_or(svg.len()));
    let mut lines: Vec<&str> = body.split_inclusive('\n').collect();
    let mut problems = Vec::new();

    for kind in [ElementKind::Glyph, ElementKind::Image, ElementKind::Shape] {
        let mut hidden_flags = marks
            .iter()
            .zip(hidden)
            .filter(|(mark, _)| kind.draws(mark))
            .map(|(_, is_hidden)| *is_hidden);
        let n_marks = hidden_flags.clone().count();
        let n_elements = lines.iter().filter(|line| kind.matches(line)).count();

        // The numbers can differ, because an image that cannot be read has no element.
        if n_marks == n_elements {
            lines.retain(|line| !kind.matches(line) || hidden_flags.next() == Some(false));
        } else if n_elements > 0 && hidden_flags.any(|is_hidden| is_hidden) {
            lines.retain(|line| !kind.matches(line));
            problems.push(format!(
                "all {} are left out, because the hidden ones cannot be told from the others",
                kind.plural()
            ));
        }
    }

    let body = remove_empty_groups(lines).concat();
    let definitions = remove_unused_definitions(definitions, &body);
    (body + &definitions, problems)
}

/// The kinds of SVG elements that draw marks.
#[derive(Clone, Copy)]
enum ElementKind {
    Glyph,
    Image,
    Shape,
}

impl ElementKind {
    fn draws(self, mark: &Mark) -> bool {
        match self {
            ElementKind::Glyph => matches!(mark.kind, MarkKind::Glyph(_)),
            ElementKind::Image => matches!(mark.kind, MarkKind::Image),
            ElementKind::Shape => matches!(mark.kind, MarkKind::Fill | MarkKind::Stroke(_)),
        }
    }

    /// Whether a line of the SVG is such an element.
    fn matches(self, line: &str) -> bool {
        match self {
            ElementKind::Glyph => line.starts_with("<use "),
            ElementKind::Image => line.starts_with("<image "),
            ElementKind::Shape => line.starts_with("<path ") || line.starts_with("<rect "),
        }
    }

    /// Returns its name in a warning.
    fn plural(self) -> &'static str {
        match self {
            ElementKind::Glyph => "letters",
            ElementKind::Image => "images",
            ElementKind::Shape => "shapes",
        }
    }
}

/// Removes empty groups. One would still refer to its mask, which may be the hidden picture itself.
fn remove_empty_groups(lines: Vec<&str>) -> Vec<&str> {
    let mut kept: Vec<&str> = Vec::with_capacity(lines.len());
    for line in lines {
        if line == "</g>\n" && kept.last().is_some_and(|last| depth_change(last) > 0) {
            kept.pop();
        } else {
            kept.push(line);
        }
    }
    kept
}

/// Removes the definitions that cannot be reached from the body, by mark and sweep. Outlines would
/// give away the letters of a hidden text, and patterns and masks a hidden picture.
fn remove_unused_definitions(definitions: &str, body: &str) -> String {
    let fragments = split_definitions(definitions);
    let mut unvisited: BTreeMap<&str, usize> = BTreeMap::new();
    for (index, fragment) in fragments.iter().enumerate() {
        if fragment.is_definition
            && let Some(id) = read_id(&fragment.svg)
        {
            unvisited.insert(id, index);
        }
    }

    // A definition that is used may refer to further ones.
    let mut is_used = vec![false; fragments.len()];
    let mut pending = vec![body];
    while let Some(svg) = pending.pop() {
        for id in list_referenced_ids(svg) {
            if let Some(index) = unvisited.remove(id) {
                is_used[index] = true;
                pending.push(&fragments[index].svg);
            }
        }
    }

    let mut output = String::new();
    for (index, fragment) in fragments.iter().enumerate() {
        if is_used[index] || !fragment.is_definition {
            output.push_str(&fragment.svg);
        }
    }
    output
}

/// A definition, which is a whole child of `<defs>`, or else a tag of `<defs>` itself.
struct Fragment {
    svg: String,
    is_definition: bool,
}

fn split_definitions(definitions: &str) -> Vec<Fragment> {
    let mut fragments: Vec<Fragment> = Vec::new();
    let mut depth = 0;
    for line in definitions.split_inclusive('\n') {
        match fragments.last_mut() {
            Some(open) if depth > 1 => open.svg.push_str(line),
            _ => fragments.push(Fragment {
                svg: line.to_string(),
                is_definition: depth != 0 && !line.starts_with("</"),
            }),
        }
        depth += depth_change(line);
    }
    fragments
}

fn read_id(element: &str) -> Option<&str> {
    let (_, rest) = element.split_once(" id=\"")?;
    rest.split('"').next()
}

fn list_referenced_ids(svg: &str) -> impl Iterator<Item = &str> {
    let links = svg.split("href=\"#").skip(1);
    let urls = svg.split("url(#").skip(1);
    links
        .chain(urls)
        .filter_map(|rest| rest.split(['"', ')']).next())
}

/// Returns 1 for a line with a start tag, -1 for an end tag, and 0 for an empty element.
fn depth_change(line: &str) -> i32 {
    if line.starts_with("</") {
        -1
    } else if line.ends_with("/>\n") {
        0
    } else {
        1
    }
}

#[cfg(test)]
mod tests {
    use super::erase_marks;
    use crate::mark::{Mark, MarkKind};
    use hayro_svg::hayro_interpret::kurbo::Rect;

    #[test]
    fn images_that_cannot_be_told_apart_are_all_removed_and_reported() {
        let marks = [(); 2].map(|()| Mark {
            kind: MarkKind::Image,
            bounds: Rect::ZERO,
            regions: Vec::new(),
            colour: None,
            opacity: 1.0,
            is_blended: false,
        });
        let (svg, problems) = erase_marks("<image href=\"a\"/>\n", &marks, &[true, false]);
        assert_eq!(svg, "");
        assert!(problems[0].starts_with("all images are left out"));
    }
}
