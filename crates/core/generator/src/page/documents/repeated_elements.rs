//! Stores once what the pictures of a story repeat. From one frame to the next, most actors stay as
//! they are, so a later copy of an element becomes a reference: `<use href="#p1"/>`.
//!
//! The style sheets do not reach into a `<use>`, so the page's script puts the copies back before
//! it prints.

use rustc_hash::FxHashMap;
use std::fmt::Write;
use std::ops::Range;

/// An element with fewer bytes is hardly longer than a reference.
const LENGTH_MIN: usize = 40;

/// A part of a picture after its repeated elements have been found.
enum Fragment<'a> {
    Markup(&'a str),
    /// The place for the id of this element, in case it is repeated.
    Id(&'a str),
    Reference(usize),
}

/// Rewrites pictures from `markup`, which begins a line with each tag outside of texts.
pub(crate) fn replace_with_references(pictures: &[&str]) -> Vec<String> {
    // Every element seen so far. It gets an id when it first recurs, which may be in a later
    // picture, so no picture is written before all have been split.
    let mut ids: FxHashMap<&str, Option<usize>> = FxHashMap::default();
    let mut n_ids = 0;
    let mut all_fragments = Vec::new();

    for svg in pictures {
        let mut fragments = Vec::new();
        let mut copied_until = 0;
        for range in list_elements(svg) {
            // An element may be inside one that has been replaced.
            if range.start < copied_until || range.len() < LENGTH_MIN {
                continue;
            }
            let element = &svg[range.clone()];
            if let Some(id) = ids.get_mut(element) {
                n_ids += usize::from(id.is_none());
                fragments.extend([
                    Fragment::Markup(&svg[copied_until..range.start]),
                    Fragment::Reference(*id.get_or_insert(n_ids)),
                ]);
                copied_until = range.end;
            } else {
                ids.insert(element, None);
                let name_end = range.start + element.find([' ', '>']).unwrap_or(0);
                fragments.extend([
                    Fragment::Markup(&svg[copied_until..name_end]),
                    Fragment::Id(element),
                ]);
                copied_until = name_end;
            }
        }
        fragments.push(Fragment::Markup(&svg[copied_until..]));
        all_fragments.push(fragments);
    }

    all_fragments
        .iter()
        .map(|fragments| join(fragments, &ids))
        .collect()
}

fn join(fragments: &[Fragment<'_>], ids: &FxHashMap<&str, Option<usize>>) -> String {
    let mut svg = String::new();
    for fragment in fragments {
        let _ = match fragment {
            Fragment::Markup(markup) => svg.write_str(markup),
            Fragment::Id(element) => ids[element].map_or(Ok(()), |id| write!(svg, " id=\"p{id}\"")),
            Fragment::Reference(id) => write!(svg, "<use href=\"#p{id}\"/>"),
        };
    }
    svg
}

/// Lists the groups and the elements of one line, each before its children.
fn list_elements(svg: &str) -> Vec<Range<usize>> {
    let mut elements: Vec<Range<usize>> = Vec::new();
    let mut open_groups = Vec::new();
    let mut start = 0;
    for line in svg.split('\n') {
        let end = start + line.len();
        let is_self_closing = line.starts_with('<') && line.ends_with("/>");
        let is_text = line.starts_with("<text") && line.ends_with("</text>");
        if is_self_closing || is_text {
            elements.push(start..end);
        } else if line.starts_with("<g") {
            open_groups.push(elements.len());
            elements.push(start..start);
        } else if line == "</g>"
            && let Some(index) = open_groups.pop()
        {
            elements[index].end = end;
        }
        start = end + 1;
    }
    elements
}

#[cfg(test)]
mod tests {
    use super::replace_with_references;

    #[test]
    fn the_largest_repeated_element_becomes_a_reference() {
        let name = "<text class=\"label\" dy=\".35em\">promised</text>";
        let picture = |value| format!("<svg>\n<g>\n{name}\n<text>{value}</text>\n</g>\n</svg>");
        let shared = replace_with_references(&[&picture(1), &picture(1), &picture(2)]);

        assert!(shared[0].starts_with("<svg>\n<g id=\"p1\">\n<text id=\"p2\" class"));
        assert_eq!(shared[1], "<svg>\n<use href=\"#p1\"/>\n</svg>");
        assert_eq!(shared[2], picture(2).replace(name, "<use href=\"#p2\"/>"));
    }
}
