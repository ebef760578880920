//! Overwrites the pixels of an image that cannot be seen, or anybody could uncover them.

use crate::visible_pixels::{OPACITY_MIN, VisiblePixels};
use image::DynamicImage;

/// How far the visible colours are continued into a blank area, in pixels. Scaling and JPEG mix
/// neighbouring pixels, so a white one right beside the edge would show as a seam.
const BORDER_MIN: usize = 16;
/// The border of a large image is wider by one pixel for every so many, as it is scaled down more.
const PIXELS_PER_BORDER_PIXEL: usize = 100;

/// Returns an image without the pixels that are not `visible`, and without the colours of those
/// that are transparent. Returns `None` if it has no such pixels.
pub fn blank_hidden_pixels(
    image: &DynamicImage,
    visible: Option<&VisiblePixels>,
) -> Option<DynamicImage> {
    let width = image.width() as usize;
    let mut is_visible = vec![visible.is_none(); width * image.height() as usize];
    for (row, spans) in is_visible
        .chunks_mut(width)
        .zip(visible.into_iter().flatten())
    {
        for span in spans {
            row[span.start.min(width)..span.end.min(width)].fill(true);
        }
    }
    if !is_visible.contains(&true) {
        return Some(DynamicImage::new_rgba8(1, 1));
    }
    let is_cut = is_visible.contains(&false);
    if !is_cut && !image.color().has_alpha() {
        return None;
    }

    let mut blanked = image.clone();
    let n_channels = usize::from(image.color().channel_count());
    let bytes: &mut [u8] = match &mut blanked {
        DynamicImage::ImageLuma8(pixels) => pixels,
        DynamicImage::ImageRgb8(pixels) => pixels,
        DynamicImage::ImageRgba8(pixels) => pixels,
        // The library writes no other kind.
        _ => return Some(DynamicImage::new_rgba8(1, 1)),
    };
    if is_cut {
        overwrite(bytes, width, is_visible, n_channels);
    }
    if image.color().has_alpha() {
        let alpha_min = (OPACITY_MIN * f64::from(u8::MAX)).ceil() as u8;
        let pixels = bytes.chunks_exact(n_channels);
        let has_colour = pixels
            .map(|pixel| pixel[n_channels - 1] >= alpha_min)
            .collect();
        overwrite(bytes, width, has_colour, n_channels - 1);
    }
    (blanked != *image).then_some(blanked)
}

/// Overwrites the first `n_channels` of each pixel that is not kept: with those of the nearest kept
/// pixel within the border, by a breadth-first search, and with white beyond it.
fn overwrite(bytes: &mut [u8], width: usize, mut is_kept: Vec<bool>, n_channels: usize) {
    let n_pixels = is_kept.len();
    let stride = bytes.len() / n_pixels;
    let neighbours = |index: usize| {
        let left = if index.is_multiple_of(width) {
            index
        } else {
            index - 1
        };
        let right = if (index + 1).is_multiple_of(width) {
            index
        } else {
            index + 1
        };
        let above = if index < width { index } else { index - width };
        let below = if index + width < n_pixels {
            index + width
        } else {
            index
        };
        [left, right, above, below]
    };

    let mut frontier = Vec::new();
    for index in (0..n_pixels).filter(|index| !is_kept[*index]) {
        bytes[index * stride..][..n_channels].fill(u8::MAX);
        for neighbour in neighbours(index) {
            if is_kept[neighbour] {
                frontier.push(neighbour);
            }
        }
    }

    for _ in 0..BORDER_MIN + width.max(n_pixels / width) / PIXELS_PER_BORDER_PIXEL {
        for source in std::mem::take(&mut frontier) {
            for target in neighbours(source) {
                if !is_kept[target] {
                    let start = source * stride;
                    bytes.copy_within(start..start + n_channels, target * stride);
                    is_kept[target] = true;
                    frontier.push(target);
                }
            }
        }
    }
}
