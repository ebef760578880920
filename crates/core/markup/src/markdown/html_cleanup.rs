//! Finds what pasted HTML has only for the page that it came from, and what a slide cannot keep.

use crate::links;
use crate::markdown::html_losses::{Loss, Losses};
use crate::markdown::html_styles;
use crate::markdown::html_tags::FoundTag;
use crate::markdown::html_tree::{
    HtmlNode, Mark, ROOT, collect_text, find_ancestors, list_descendants,
};

/// The elements around a node that tell what it is for.
#[derive(Clone, Copy, Default)]
struct Surroundings {
    div: bool,
    pre: bool,
    code: bool,
}

/// Marks line numbers, buttons that copy code, and the permalinks of headings as removed.
pub(super) fn mark_page_controls(nodes: &mut [HtmlNode], tags: &[FoundTag]) {
    let has_image = find_ancestors(nodes, |node| nodes[node].tag.name == "img");
    let mut pending = vec![(ROOT, Surroundings::default())];

    while let Some((index, around)) = pending.pop() {
        let node = &nodes[index];
        let text = || collect_text(nodes, node);
        let is_control = match node.source.map(|source| &tags[source]) {
            Some(tag) if is_link_within_site(tag) => {
                (["", "#", "¶", "§"].contains(&text().trim()) && !has_image[index])
                    || tag.classes().any(|class| class == "headerlink")
            }
            Some(tag) if tag.name == "button" => {
                (around.div || around.pre) && !around.code && text().to_lowercase().contains("copy")
            }
            Some(tag) => html_styles::is_line_number(tag) && (around.code || around.pre),
            None => false,
        };
        if is_control {
            nodes[index].mark = Mark::Removed;
            continue;
        }

        let inner = Surroundings {
            div: around.div || node.tag.name == "div",
            pre: around.pre || node.tag.name == "pre",
            code: around.code || node.tag.name == "code",
        };
        pending.extend(node.children.iter().map(|child| (*child, inner)));
    }
}

/// Lists the tags whose meaning the Markdown will lack, apart from those that have been removed.
pub(super) fn list_lost_styles(nodes: &[HtmlNode], tags: &[FoundTag]) -> Losses {
    let is_marker = |node: usize| html_styles::is_word_list_marker(&nodes[node].tag);
    let has_marker = find_ancestors(nodes, is_marker);

    // For each tag that is still there, whether it holds the bullet of a list from Word. One that
    // has never become an element holds nothing.
    let mut remaining = vec![Some(false); tags.len()];
    for source in nodes.iter().filter_map(|node| node.source) {
        remaining[source] = None;
    }
    for node in list_descendants(nodes, ROOT) {
        if let Some(source) = nodes[node].source {
            *remaining[source].get_or_insert(false) |= has_marker[node];
        }
    }

    let tags = tags.iter().zip(remaining).enumerate();
    tags.filter_map(|(index, (tag, has_marker))| Some((index, find_loss(tag, has_marker?)?)))
        .collect()
}

fn find_loss(tag: &FoundTag, has_word_marker: bool) -> Option<Loss> {
    if is_link_within_site(tag) {
        Some(Loss::Link)
    } else if html_styles::has_other_numbering(tag) && tag.partner.is_some() {
        Some(Loss::Numbering)
    } else if html_styles::is_styled_as_code(tag) {
        Some(Loss::Code)
    } else if has_word_marker {
        None
    } else if html_styles::chooses_picture_font(tag) {
        Some(Loss::PictureFont)
    } else {
        html_styles::word_list_level(tag).map(|_| Loss::WordList)
    }
}

/// Whether a tag begins a link that only works on the site from which it was copied.
pub(super) fn is_link_within_site(tag: &FoundTag) -> bool {
    let target = tag.attribute("href").unwrap_or_default().trim();
    let path = target
        .trim_start_matches("./")
        .split('#')
        .next()
        .unwrap_or_default();
    let is_relative = target.starts_with(['#', '/']) || (path.contains('/') && !path.contains(':'));
    let is_ours = target == links::MORE
        || links::is_page_of_other_deck(target)
        || links::is_link_from_translation(target);
    tag.name == "a" && !tag.is_end && tag.partner.is_some() && is_relative && !is_ours
}
