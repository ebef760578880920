//! Turns the blocks of a slide into the cells of its row: it finds the title, and decides which
//! images Synod arranges.

use crate::blocks::{Block, Column, Image, Inline, List, apply_style, plain_text};
use crate::convert::{Converter, SlideBlocks};
use crate::css::Length;
use crate::source::SourceSlide;
use crate::style::TextStyle;
use crate::writer::{write_blocks, write_single_line};

/// The deepest level of a heading in a column that can be the title of the slide.
const TITLE_LEVEL_MAX: u8 = 2;
/// The width that the images of one row share.
const IMAGE_ROW_PERCENT: f64 = 96.0;
/// A bitmap with fewer pixels for each percent of its share keeps its natural width.
const STRETCH_PIXELS_PER_PERCENT_MIN: f64 = 6.0;
/// An image is large if it reaches this width or this height.
const LARGE_WIDTH_PX: f64 = 500.0;
const LARGE_HEIGHT_PX: f64 = 300.0;
/// The rough size of one percent, for deciding whether an image is large.
const PIXELS_PER_PERCENT: f64 = 10.0;

/// A slide in the Markdown of Synod.
#[derive(Clone, Debug, Default)]
pub struct Slide {
    /// Its title, or nothing.
    pub title: String,
    /// Its text.
    pub text: String,
    /// The notes for the speaker.
    pub notes: String,
    /// Whether the points of its list appear one by one.
    pub is_one_by_one: bool,
    /// Whether it is left out.
    pub is_hidden: bool,
    /// What could not be carried over.
    pub losses: Vec<String>,
}

/// Converts a slide.
pub fn convert(source: &SourceSlide, converter: &mut Converter<'_>) -> Slide {
    let SlideBlocks { mut blocks, notes } = converter.convert_slide(source);

    // The images in a title move to the text.
    let title = take_title(&mut blocks).unwrap_or_default();
    let (images, title): (Vec<_>, Vec<_>) = title.into_iter().partition(Inline::is_image);
    if !images.is_empty() {
        blocks.insert(0, Block::Paragraph(images));
    }

    // Placed images come first, because after a pause they would lose their side.
    blocks.sort_by_key(|block| !has_only_placed_images(block));
    demote_last_headings(&mut blocks);
    let is_one_by_one = use_one_by_one(&mut blocks);
    normalize(&mut blocks);
    remove_last_pause(&mut blocks);
    place_images(&mut blocks);

    // Synod lays a slide out as a section's title if all of its text is small.
    let has_only_lines = blocks
        .iter()
        .all(|block| matches!(block, Block::Paragraph(_)));
    if source.is_opener && has_only_lines && !title.is_empty() {
        apply_style(&mut blocks, TextStyle::Small);
    }

    Slide {
        title: write_single_line(&title),
        text: write_blocks(&blocks),
        notes: write_blocks(&notes),
        is_one_by_one,
        is_hidden: source.is_hidden,
        losses: [source.losses.clone(), converter.take_losses()].concat(),
    }
}

/// Removes the heading with which a slide or its first column begins.
fn take_title(blocks: &mut Vec<Block>) -> Option<Vec<Inline>> {
    let index = blocks
        .iter()
        .position(|block| !is_image_or_placeholder(block))?;
    match &mut blocks[index] {
        Block::Heading(_, title) => {
            let title = std::mem::take(title);
            blocks.remove(index);
            Some(title)
        }
        Block::Columns(columns) => take_title_from_columns(columns),
        _ => None,
    }
}

/// Removes the highest heading with which a column begins. Headings of equal rank stay.
fn take_title_from_columns(columns: &mut [Column]) -> Option<Vec<Inline>> {
    let top_level = columns.iter().filter_map(heading_level).min()?;
    if top_level > TITLE_LEVEL_MAX {
        return None;
    }

    let mut candidates = columns
        .iter_mut()
        .filter(|column| heading_level(column) == Some(top_level));
    let column = candidates.next()?;
    if candidates.next().is_some() {
        return None;
    }
    take_title(&mut column.blocks)
}

fn heading_level(column: &Column) -> Option<u8> {
    match column.blocks.first()? {
        Block::Heading(level, _) => Some(*level),
        _ => None,
    }
}

/// Whether a block holds images, or the words that stand for one that could not be copied.
fn is_image_or_placeholder(block: &Block) -> bool {
    match block {
        Block::Images(_) => true,
        Block::Paragraph(line) => plain_text(line)
            .trim_start_matches('(')
            .starts_with("Image: "),
        _ => false,
    }
}

fn has_only_placed_images(block: &Block) -> bool {
    match block {
        Block::Images(images) => images.iter().all(|image| image.place.is_some()),
        _ => false,
    }
}

/// Leaves the steps to the column `onebyone` if only a list at the end has any. Returns whether
/// that is so.
fn use_one_by_one(blocks: &mut [Block]) -> bool {
    let Some((Block::List(list), above)) = blocks.split_last_mut() else {
        return false;
    };
    let is_simple = above.iter().all(|block| {
        matches!(
            block,
            Block::Paragraph(_) | Block::Heading(..) | Block::Images(_)
        )
    });
    let is_one_by_one = is_simple && list.is_incremental;
    if is_one_by_one {
        list.is_incremental = false;
    }
    is_one_by_one
}

/// Joins what belongs together, and moves pauses to where Synod reads them.
fn normalize(blocks: &mut Vec<Block>) {
    for mut block in std::mem::take(blocks) {
        match &mut block {
            Block::List(list) => {
                if move_pauses_between_items(list) {
                    blocks.push(Block::Pause);
                }
                list.items.iter_mut().for_each(normalize);
            }
            Block::Quote(quote) => normalize(&mut quote.blocks),
            Block::Columns(columns) => {
                for column in columns {
                    normalize(&mut column.blocks);
                }
            }
            _ => {}
        }

        match (blocks.last_mut(), block) {
            (Some(Block::Pause), Block::Pause) => {}
            (Some(Block::Images(images)), Block::Caption(line))
                if images.len() == 1 && images[0].caption.is_empty() && is_plain(&line) =>
            {
                images[0].caption = plain_text(&line);
            }
            (Some(Block::List(list)), Block::List(more)) if continues(list, &more) => {
                list.items.extend(more.items);
            }
            (_, block) => blocks.push(block),
        }
    }
}

/// Whether a list goes on where the one above it ends.
fn continues(above: &List, list: &List) -> bool {
    let next = above.start.map(|start| start as usize + above.items.len());
    list.start.map(|start| start as usize) == next || list.start == above.start
}

/// Makes paragraphs of the headings that head nothing: authors use them for large text.
fn demote_last_headings(blocks: &mut [Block]) {
    let is_tail = |block: &&mut Block| matches!(block, Block::Heading(..) | Block::Pause);
    for block in blocks.iter_mut().rev().take_while(is_tail) {
        if let Block::Heading(_, line) = block {
            *block = Block::Paragraph(std::mem::take(line));
        }
    }
}

/// Whether a line loses nothing as the caption of an image, which has no markup.
fn is_plain(line: &[Inline]) -> bool {
    line.iter().all(|inline| match inline {
        Inline::Styled(_, inner) => is_plain(inner),
        inline => matches!(inline, Inline::Text(_) | Inline::Break),
    })
}

/// Moves the pause before each item to the end of the one above. Returns whether the first has one.
fn move_pauses_between_items(list: &mut List) -> bool {
    let mut is_first_paused = false;
    for index in 0..list.items.len() {
        let item = &mut list.items[index];
        let n_pauses = item
            .iter()
            .take_while(|block| **block == Block::Pause)
            .count();
        item.drain(..n_pauses);
        if n_pauses > 0 || list.is_incremental {
            match index.checked_sub(1) {
                Some(above) => list.items[above].push(Block::Pause),
                None => is_first_paused = true,
            }
        }
    }
    is_first_paused
}

/// Removes a pause after which nothing appears, because Synod would show its dots.
fn remove_last_pause(blocks: &mut Vec<Block>) {
    while blocks.pop_if(|block| *block == Block::Pause).is_some() {}
    let inner = match blocks.last_mut() {
        Some(Block::List(list)) => list.items.last_mut(),
        Some(Block::Quote(quote)) => Some(&mut quote.blocks),
        Some(Block::Columns(columns)) => columns.last_mut().map(|column| &mut column.blocks),
        _ => None,
    };
    if let Some(inner) = inner {
        remove_last_pause(inner);
    }
}

/// Leaves large images at either end of a slide to Synod, which makes them as large as possible.
/// All others get a width, with which they stay where they are.
fn place_images(blocks: &mut [Block]) {
    let is_text = |block: &Block| !matches!(block, Block::Images(_));
    let first_text = blocks.iter().position(is_text);
    let last_text = blocks.iter().rposition(is_text);
    let n_image_rows = blocks.iter().filter(|block| !is_text(block)).count();
    let has_fixed_layout = blocks
        .iter()
        .any(|block| matches!(block, Block::Caption(_) | Block::Columns(_)));
    let all_stay = has_fixed_layout || (n_image_rows > 1 && first_text.is_some());

    for (index, block) in blocks.iter_mut().enumerate() {
        let Block::Images(images) = block else {
            continue;
        };
        let is_inside_text = first_text.is_some_and(|first| first < index)
            && last_text.is_some_and(|last| index < last);
        let share_percent = IMAGE_ROW_PERCENT / images.len() as f64;

        for image in images.iter_mut().filter(|image| image.place.is_none()) {
            if all_stay || is_inside_text {
                image.width = Some(width_in_row(image, share_percent));
            } else if is_large(image) {
                image.width = None;
            }
        }
    }
}

/// Returns the width of an image that stays in the text. Narrow bitmaps are not stretched.
fn width_in_row(image: &Image, share_percent: f64) -> Length {
    let natural_px = image.file.width as f64;
    let is_narrow = natural_px < STRETCH_PIXELS_PER_PERCENT_MIN * share_percent;
    match image.width {
        Some(width) => width,
        None if is_narrow && !image.file.path.ends_with(".svg") => Length::Pixels(natural_px),
        None => Length::Percent(share_percent),
    }
}

/// Whether an image takes so much of its slide that its exact size does not matter.
fn is_large(image: &Image) -> bool {
    let width_px = match image.width {
        Some(Length::Percent(percent)) => PIXELS_PER_PERCENT * percent,
        Some(Length::Pixels(pixels)) => pixels,
        None => return true,
    };
    let is_tall = width_px * image.file.height as f64 >= LARGE_HEIGHT_PX * image.file.width as f64;
    width_px >= LARGE_WIDTH_PX || is_tall
}
