//! Reads what a browser has drawn, and turns it into PNG and GIF files.

use color_quant::NeuQuant;
use gif::{Encoder, Frame, Repeat};
use hashbrown::HashMap;
use png::{BitDepth, ColorType, Decoder, Transformations};
use rustc_hash::FxBuildHasher;
use std::collections::BTreeMap;
use std::io::Cursor;

/// How many colours a GIF file can have.
const COLOURS_MAX: usize = 256;

/// A raster image.
pub struct Pixels {
    width: usize,
    height: usize,
    /// Three bytes per pixel, or four if some are transparent.
    channels: usize,
    bytes: Vec<u8>,
}

/// A rectangle: its left and top edge, its width and its height.
pub type Rect = [usize; 4];

impl Pixels {
    /// Decodes a PNG file in RGB or RGBA. Returns `None` for anything else.
    pub fn decode_png(png: &[u8]) -> Option<Pixels> {
        let mut decoder = Decoder::new(Cursor::new(png));
        decoder.set_transformations(Transformations::normalize_to_color8());
        let mut reader = decoder.read_info().ok()?;
        let mut bytes = vec![0; reader.output_buffer_size()?];
        let info = reader.next_frame(&mut bytes).ok()?;

        let channels = match info.color_type {
            ColorType::Rgb => 3,
            ColorType::Rgba => 4,
            _ => return None,
        };

        let size = |length: u32| usize::try_from(length).ok();
        Some(Pixels {
            width: size(info.width)?,
            height: size(info.height)?,
            channels,
            bytes,
        })
    }

    /// Returns a part of the image, or `None` if the rectangle reaches beyond the edges.
    pub fn crop(&self, [left, top, width, height]: Rect) -> Option<Pixels> {
        if left + width > self.width || top + height > self.height {
            return None;
        }

        let columns = left * self.channels..(left + width) * self.channels;
        let rows = (top..top + height).map(|y| &self.row(y)[columns.clone()]);
        Some(Pixels {
            width,
            height,
            channels: self.channels,
            bytes: rows.collect::<Vec<_>>().concat(),
        })
    }

    /// Encodes the image as a PNG file.
    pub fn encode_png(&self) -> Option<Vec<u8>> {
        let colour = if self.channels == 3 {
            ColorType::Rgb
        } else {
            ColorType::Rgba
        };
        self.encode_png_data(colour, Vec::new(), &self.bytes)
    }

    /// Encodes the image as a PNG file of at most this size. If necessary, it has fewer colours and
    /// less detail: photos are small only as JPEG files, but people have links to this one.
    pub fn encode_png_within(&self, bytes_max: usize) -> Option<Vec<u8>> {
        // The side of a block in pixels and the number of colours, from the best quality to the
        // worst.
        let coarser = [(1, 256), (1, 64), (2, 256), (2, 64), (4, 64)]
            .into_iter()
            .map(|(block, n_colours)| self.encode_quantized_png(block, n_colours));

        // The chain is lazy, so a coarser version is encoded only if all better ones are too large.
        std::iter::once_with(|| self.encode_png())
            .chain(coarser)
            .flatten()
            .find(|file| file.len() <= bytes_max)
    }

    /// Encodes the image as a PNG file with a palette. All pixels of a square block get the same
    /// colour.
    fn encode_quantized_png(&self, block_size: usize, n_colours: usize) -> Option<Vec<u8>> {
        let opaque: Vec<u8> = self
            .rgb_pixels()
            .flat_map(|[red, green, blue]| [red, green, blue, u8::MAX])
            .collect();
        // The quantizer takes RGBA. It samples every tenth pixel, its usual trade of quality for
        // speed.
        let palette = NeuQuant::new(10, n_colours, &opaque);

        let mut indexes = Vec::with_capacity(self.width * self.height);
        for y in (0..self.height).step_by(block_size) {
            let start = indexes.len();
            for x in (0..self.width).step_by(block_size) {
                // A block takes the colour of its top left pixel. `opaque` has four bytes per
                // pixel.
                let offset = (y * self.width + x) * 4;
                let index = u8::try_from(palette.index_of(&opaque[offset..offset + 4])).ok()?;
                indexes.extend(std::iter::repeat_n(index, block_size.min(self.width - x)));
            }

            // The other rows of the block are the same.
            for _ in 1..block_size.min(self.height - y) {
                indexes.extend_from_within(start..start + self.width);
            }
        }
        self.encode_png_data(ColorType::Indexed, palette.color_map_rgb(), &indexes)
    }

    /// Encodes other pixel data as a PNG file with the size of this image.
    fn encode_png_data(
        &self,
        colour: ColorType,
        palette: Vec<u8>,
        bytes: &[u8],
    ) -> Option<Vec<u8>> {
        let width = u32::try_from(self.width).ok()?;
        let height = u32::try_from(self.height).ok()?;
        let mut file = Vec::new();

        let mut encoder = png::Encoder::new(&mut file, width, height);
        encoder.set_color(colour);
        encoder.set_depth(BitDepth::Eight);
        if colour == ColorType::Indexed {
            encoder.set_palette(palette);
        }

        let mut writer = encoder.write_header().ok()?;
        writer.write_image_data(bytes).ok()?;
        writer.finish().ok()?;
        Some(file)
    }

    fn rgb_pixels(&self) -> impl Iterator<Item = [u8; 3]> {
        self.bytes
            .chunks_exact(self.channels)
            .map(|pixel| [pixel[0], pixel[1], pixel[2]])
    }

    /// Returns the smallest rectangle that contains all differences from an image of the same size.
    fn difference_bounds(&self, other: &Pixels) -> Option<Rect> {
        let is_different = |y: &usize| self.row(*y) != other.row(*y);
        let top = (0..self.height).find(is_different)?;
        let bottom = (0..self.height).rfind(is_different)?;

        // Of each row, the first and the last pixel that differ.
        let edges = (top..=bottom).filter_map(|y| {
            let mut bytes = self.row(y).iter().zip(other.row(y));
            let first = bytes.clone().position(|(one, other)| one != other)?;
            let last = bytes.rposition(|(one, other)| one != other)?;
            Some((first / self.channels, last / self.channels))
        });

        let (left, right) =
            edges.reduce(|(left, right), (first, last)| (left.min(first), right.max(last)))?;
        Some([left, top, right + 1 - left, bottom + 1 - top])
    }

    fn row(&self, y: usize) -> &[u8] {
        let length = self.width * self.channels;
        &self.bytes[y * length..(y + 1) * length]
    }
}

/// An animation. Each frame stores only the rectangle that has changed.
#[derive(Default)]
pub struct Animation {
    last: Option<Pixels>,
    changes: Vec<FrameDelta>,
}

/// The pixels that change in a frame, and how long the picture then stays, in hundredths of a
/// second.
struct FrameDelta {
    rect: Rect,
    pixels: Pixels,
    centiseconds: u16,
}

impl Animation {
    /// Adds a frame. If it equals the previous one, that one lasts longer instead.
    pub fn add_frame(&mut self, frame: Pixels, centiseconds: u16) {
        let part = match &self.last {
            Some(last) => last.difference_bounds(&frame),
            None => Some([0, 0, frame.width, frame.height]),
        };
        let change = part.and_then(|rect| {
            let pixels = frame.crop(rect)?;
            Some(FrameDelta {
                rect,
                pixels,
                centiseconds,
            })
        });

        if let Some(change) = change {
            self.changes.push(change);
        } else if let Some(change) = self.changes.last_mut() {
            change.centiseconds = change.centiseconds.saturating_add(centiseconds);
        }
        self.last = Some(frame);
    }

    /// Encodes the animation as a GIF file that loops. Returns `None` if it is empty or too large.
    pub fn encode_gif(&self) -> Option<Vec<u8>> {
        // GIF stores sizes and positions in 16 bits.
        let size = |length: usize| u16::try_from(length).ok();
        let last = self.last.as_ref()?;

        let mut palette = Palette::from_frames(&self.changes);
        let colours = palette.colours.concat();
        let (width, height) = (size(last.width)?, size(last.height)?);
        let mut encoder = Encoder::new(Vec::new(), width, height, &colours).ok()?;
        encoder.set_repeat(Repeat::Infinite).ok()?;

        for FrameDelta {
            rect: [left, top, width, height],
            pixels,
            centiseconds: delay,
        } in &self.changes
        {
            let indexes: Vec<u8> = pixels
                .rgb_pixels()
                .map(|colour| palette.nearest_colour_index(colour))
                .collect();

            let frame = Frame {
                left: size(*left)?,
                top: size(*top)?,
                width: size(*width)?,
                height: size(*height)?,
                delay: *delay,
                buffer: indexes.into(),
                ..Frame::default()
            };
            encoder.write_frame(&frame).ok()?;
        }
        encoder.into_inner().ok()
    }
}

/// The colours of an animation. All frames share them, so that nothing flickers.
struct Palette {
    colours: Vec<[u8; 3]>,
    /// A cache of the index of the nearest colour.
    nearest_cache: HashMap<[u8; 3], u8, FxBuildHasher>,
}

impl Palette {
    /// Chooses the colours that occur most often.
    fn from_frames(changes: &[FrameDelta]) -> Palette {
        let mut counts: BTreeMap<[u8; 3], u64> = BTreeMap::new();
        for FrameDelta { pixels, .. } in changes {
            // Most pixels have the colour of the one before, so counting runs saves lookups.
            let mut run = ([0; 3], 0);
            for colour in pixels.rgb_pixels() {
                if colour != run.0 {
                    *counts.entry(run.0).or_default() += run.1;
                    run = (colour, 0);
                }
                run.1 += 1;
            }
            *counts.entry(run.0).or_default() += run.1;
        }

        let mut counts: Vec<([u8; 3], u64)> = counts.into_iter().collect();
        // The most frequent colour comes first.
        counts.sort_by_key(|(colour, count)| (u64::MAX - count, *colour));

        let colours = counts
            .into_iter()
            .take(COLOURS_MAX)
            .map(|(colour, _)| colour)
            .collect();

        Palette {
            colours,
            nearest_cache: HashMap::default(),
        }
    }

    fn nearest_colour_index(&mut self, colour: [u8; 3]) -> u8 {
        let Palette {
            colours,
            nearest_cache: known,
        } = self;
        *known.entry(colour).or_insert_with(|| {
            let colours = (0..=u8::MAX).zip(colours.iter());
            let nearest = colours.min_by_key(|(_, other)| squared_colour_distance(**other, colour));
            nearest.map_or(0, |(index, _)| index)
        })
    }
}

fn squared_colour_distance(first: [u8; 3], second: [u8; 3]) -> u32 {
    let parts = first.into_iter().zip(second);
    parts
        .map(|(first, second)| u32::from(first.abs_diff(second)).pow(2))
        .sum()
}

#[cfg(test)]
mod tests {
    use super::{Animation, Pixels};

    fn pixels(rows: &[&[u8]]) -> Pixels {
        let bytes = rows.concat().iter().flat_map(|grey| [*grey; 3]).collect();
        Pixels {
            width: rows[0].len(),
            height: rows.len(),
            channels: 3,
            bytes,
        }
    }

    #[test]
    fn a_picture_is_the_same_after_it_was_written() {
        let picture = pixels(&[&[1, 2, 3], &[4, 5, 6]]);
        let read = Pixels::decode_png(&picture.encode_png().expect("it is small"))
            .expect("it is a picture");
        assert_eq!((read.width, read.height, read.bytes), (3, 2, picture.bytes));
        assert!(Pixels::decode_png(b"no picture").is_none());
    }

    #[test]
    fn a_photo_becomes_as_small_as_necessary() {
        // Nothing is harder to compress than noise.
        let mut noise = 1_u32;
        let mut next = || {
            noise = noise.wrapping_mul(1_103_515_245).wrapping_add(12_345);
            (noise >> 16) as u8
        };
        let photo = Pixels {
            width: 299,
            height: 157,
            channels: 3,
            bytes: (0..299 * 157 * 3).map(|_| next()).collect(),
        };
        // A picture of 1200 × 630 pixels may have 300 kB.
        let file = photo.encode_png_within(18_000).expect("it can be written");
        assert!(file.len() <= 18_000);
        let read = png::Decoder::new(std::io::Cursor::new(file)).read_info();
        let size = read.expect("it is a picture").info().size();
        assert_eq!(size, (299, 157));
    }

    #[test]
    fn a_film_has_a_frame_for_each_change_and_nothing_else() {
        let mut film = Animation::default();
        for (rows, lasts) in [
            ([[0, 0, 0], [0, 0, 0]], 10),
            ([[0, 0, 0], [0, 0, 0]], 10),
            ([[0, 9, 0], [0, 0, 9]], 10),
        ] {
            film.add_frame(pixels(&[&rows[0], &rows[1]]), lasts);
        }
        let file = film.encode_gif().expect("it is small");
        let mut reader = gif::DecodeOptions::new()
            .read_info(&file[..])
            .expect("it is a GIF");
        let mut frames = Vec::new();
        while let Some(frame) = reader.next_frame_info().expect("it can be read") {
            frames.push((
                frame.left,
                frame.top,
                frame.width,
                frame.height,
                frame.delay,
            ));
        }
        assert_eq!(frames, [(0, 0, 3, 2, 20), (1, 0, 2, 2, 10)]);
    }
}
