//! Leaves out the elements of pasted HTML that are plainly hidden, and refuses those whose style
//! may hide them.

use crate::markdown::foreign_markup::HIDDEN_CLASSES;
use crate::markdown::html_losses::{Loss, Losses};
use crate::markdown::html_tags::{FoundTag, has_visible_text};
use crate::markdown::html_tree::{HtmlNode, Mark, ROOT, find_ancestors};

/// The classes with which CSS frameworks hide an element, or leave it to screen readers.
const FRAMEWORK_CLASSES: [&str; 8] = [
    "d-none",
    "hide",
    "invisible",
    "is-hidden",
    "is-invisible",
    "screen-reader-text",
    "sr-only",
    "visually-hidden",
];

/// Whether the readers of a page see the content of a start tag.
#[derive(PartialEq, Eq)]
pub(super) enum Visibility {
    Shown,
    Hidden,
    /// This part of its style may hide it.
    Doubtful(String),
}

/// Whether a tag says in so many words that it is not shown.
pub(super) fn is_plainly_hidden(tag: &FoundTag) -> bool {
    let is_hiding = |class: &str| {
        // Word shows a reviewer's comment in the margin, but copies it with the text.
        HIDDEN_CLASSES.contains(&class.to_lowercase().as_str())
            || FRAMEWORK_CLASSES.contains(&class)
            || class.starts_with("MsoComment")
    };
    // `d-none d-md-block` is only hidden on phones.
    let shows_if_wide = |class: &str| {
        let widths = ["d-sm-", "d-md-", "d-lg-", "d-xl-"];
        widths.iter().any(|width| class.starts_with(width)) && !class.ends_with("none")
    };
    let word_element = tag.style("mso-element").unwrap_or_default();

    tag.attribute("hidden").is_some()
        || tag.attribute("popover").is_some()
        || tag.has_style("display", "none")
        || word_element.starts_with("comment")
        || (tag.classes().any(is_hiding) && !tag.classes().any(shows_if_wide))
}

/// Marks the hidden nodes of a tree as removed. Returns their tags, and the doubtful ones.
pub(super) fn mark_hidden_nodes(
    nodes: &mut [HtmlNode],
    tags: &[FoundTag],
    visibilities: &[Visibility],
) -> Losses {
    let mut losses = Losses::new();
    for (index, tag) in tags.iter().enumerate() {
        if let Visibility::Doubtful(style) = &visibilities[index]
            && tag.is_among("col colgroup link style")
        {
            losses.insert((index, Loss::UnsafeStyle(style.clone())));
        }
    }

    // A style cannot hide anything in an empty element, such as an icon or an anchor.
    let has_content = find_ancestors(nodes, |node| {
        has_visible_text(&nodes[node].text) || nodes[node].tag.name == "img"
    });
    let mut pending = vec![ROOT];
    while let Some(index) = pending.pop() {
        let node = &mut nodes[index];
        if let Some(source) = node.source.filter(|_| node.mark == Mark::Kept) {
            let loss = match &visibilities[source] {
                Visibility::Hidden => Some(Loss::Hidden),
                Visibility::Doubtful(style) if has_content[index] => {
                    Some(Loss::UnsafeStyle(style.clone()))
                }
                _ => None,
            };
            if let Some(loss) = loss {
                node.mark = Mark::Removed;
                losses.insert((source, loss));
            }
        }
        if node.mark == Mark::Kept {
            pending.extend(&node.children);
        }
    }
    losses
}
