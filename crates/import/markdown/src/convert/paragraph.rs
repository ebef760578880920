//! Decides where running text ends, and turns it into a paragraph, a row of images or a list.

use crate::blocks::{Block, Inline, List, trim_line};
use crate::convert::image_label::is_background;
use crate::convert::media::is_icon;
use crate::css;
use crate::dom::{Element, Node, is_block_tag, is_one_of};

/// Whether an element is a block or a figure, or contains a block.
pub fn is_block(element: &Element) -> bool {
    has_block_tag(element)
        || (element.name != "x-image" && element.has_descendant(&has_block_tag))
        || (element.is_image() && (is_background(element) || element.has("data-figure")))
}

/// Whether an element ends `line`, the text before it. A step does if it begins a new line.
pub fn ends_paragraph(element: &Element, line: &[Inline]) -> bool {
    let begins_line = || line.last() == Some(&Inline::Break) || line.iter().all(Inline::is_blank);
    is_block(element) || (css::is_step(element) && begins_line())
}

/// Whether an element is a step, and the nodes `after` it have more words of the same line.
pub fn is_step_inside_line(element: &Element, after: &[Node]) -> bool {
    if !css::is_step(element) || is_block(element) {
        return false;
    }
    match after.iter().find(|node| !node.is_blank()) {
        Some(Node::Text(_)) => true,
        Some(Node::Element(next)) => {
            !is_block(next) && !is_one_of(&next.name, "br img x-image v-click")
        }
        None => false,
    }
}

/// Makes blocks of `line`, and empties it.
pub fn flush(line: &mut Vec<Inline>, blocks: &mut Vec<Block>) {
    let line = trim_line(std::mem::take(line));
    if line.is_empty() {
        return;
    }

    let has_only_images = line.iter().all(|part| part.is_image() || part.is_blank());
    if has_only_images {
        // Images on a line of their own are a block, even without a blank line.
        let images = line.into_iter().filter_map(|part| match part {
            Inline::Image(image) => Some(image),
            _ => None,
        });
        blocks.push(Block::Images(images.collect()));
    } else if line.iter().any(is_large_image) {
        // An image that does not fit between words splits the paragraph.
        for run in line.chunk_by(|one, other| is_large_image(one) == is_large_image(other)) {
            flush(&mut run.to_vec(), blocks);
        }
    } else if let Some(list) = parse_typed_item(&line) {
        blocks.push(Block::List(list));
    } else {
        blocks.push(Block::Paragraph(line));
    }
}

fn has_block_tag(element: &Element) -> bool {
    is_block_tag(&element.name) || element.name == "x-pause"
}

fn is_large_image(inline: &Inline) -> bool {
    matches!(inline, Inline::Image(image) if !is_icon(image))
}

/// Makes a list of a single line that imitates one, with a typed bullet or number.
fn parse_typed_item(line: &[Inline]) -> Option<List> {
    let [Inline::Text(text), rest @ ..] = line else {
        return None;
    };
    if rest.contains(&Inline::Break) {
        return None;
    }

    let (marker, words) = text.trim_start().split_once(' ')?;
    let start = if marker == "•" {
        None
    } else {
        let number: u8 = marker.strip_suffix('.')?.parse().ok()?;
        Some(u32::from(number))
    };

    let item = [&[Inline::Text(words.to_string())], rest].concat();
    Some(List {
        start,
        items: vec![vec![Block::Paragraph(item)]],
        is_incremental: false,
    })
}
