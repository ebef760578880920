//! Turns a JPEG from a camera into an upright one with as many pixels as a slide needs.
//!
//! The result is the same on every processor: the decoder uses no vector instructions, and the
//! filter is a polynomial. The colour values are never converted, and keep their profile.
//!
//! This is a package of its own so that it can be optimised when the rest of the program is not.
//! The generic code of its libraries is compiled here.

use jpeg_encoder::{ChromaSubsamplingMethod, ColorType, Encoder, SamplingFactor};
use resize::{Pixel, Type};
use rgb::FromSlice;
use std::ops::RangeInclusive;
use std::sync::{Condvar, Mutex, PoisonError};
use zune_jpeg::zune_core::bytestream::ZCursor;
use zune_jpeg::zune_core::colorspace::ColorSpace;
use zune_jpeg::zune_core::options::DecoderOptions;
use zune_jpeg::{JpegDecoder, SampleRatios};

/// Changes whenever [`scale_down`] gives other bytes, so that nobody reuses its earlier results.
pub const VERSION: u8 = 1;

/// The numbers of pixels at which a photo is scaled.
const SCALED_PIXELS: RangeInclusive<usize> = 8_000_001..=128_000_000;
/// The memory that all threads together may use for scaling, in bytes. A photo that needs more by
/// itself keeps its pixels.
const MEMORY_MAX: usize = 900_000_000;
/// The number of pixels that a scaled photo has: enough for a 4K screen, or for A4 at 220 dpi.
const TARGET_PIXELS: f64 = 5e6;
/// A panorama keeps this height, because it may be cropped to fill a slide.
const SHORT_SIDE_MIN: f64 = 1_200.0;
/// The quality of the result, from 1 to 100.
const QUALITY: u8 = 85;

/// Returns whether [`scale_down`] applies to a JPEG with this width and height, as far as its
/// header tells.
pub fn should_scale_down(jpeg: &[u8], size: (usize, usize)) -> bool {
    let n_bytes = choose_size(size).and_then(|scaled_size| {
        let (mut decoder, _) = open_decoder(jpeg, size)?;
        estimate_memory(&mut decoder, size, scaled_size)
    });
    n_bytes.is_some()
}

/// Returns the most bytes that [`scale_down`] needs at once, unless they exceed [`MEMORY_MAX`].
fn estimate_memory(
    decoder: &mut JpegDecoder<ZCursor<&[u8]>>,
    from: (usize, usize),
    to: (usize, usize),
) -> Option<usize> {
    let n_channels = usize::from(decoder.info()?.components);
    // A progressive file is decoded from all its coefficients, which have two bytes and one bit.
    let mut decoding = 0;
    if decoder.buffers_all_coefficients()? {
        let planes = decoder.raw_output().layout()?;
        decoding = planes.iter().map(|plane| plane.byte_size / 8 * 17).sum();
    }
    // The rows are narrowed first, and kept as floating-point numbers.
    let resampling = to.0 * from.1 * n_channels * size_of::<f32>();
    // The result is turned, and the encoder keeps all its coefficients.
    let result = to.0 * to.1 * n_channels * 4;
    let n_bytes = from.0 * from.1 * n_channels + decoding.max(resampling) + result;
    (n_bytes <= MEMORY_MAX).then_some(n_bytes)
}

/// The bytes of all reservations.
static RESERVED: Mutex<usize> = Mutex::new(0);
/// Signals the end of one.
static RELEASED: Condvar = Condvar::new();

/// A part of [`MEMORY_MAX`], in bytes.
struct Reservation(usize);

impl Reservation {
    /// Waits until other threads have left enough.
    fn wait_for(n_bytes: usize) -> Reservation {
        let reserved = RESERVED.lock().unwrap_or_else(PoisonError::into_inner);
        let reserved = RELEASED.wait_while(reserved, |others| *others + n_bytes > MEMORY_MAX);
        *reserved.unwrap_or_else(PoisonError::into_inner) += n_bytes;
        Reservation(n_bytes)
    }
}

impl Drop for Reservation {
    fn drop(&mut self) {
        *RESERVED.lock().unwrap_or_else(PoisonError::into_inner) -= self.0;
        RELEASED.notify_all();
    }
}

fn choose_size((width, height): (usize, usize)) -> Option<(usize, usize)> {
    // The studio is loaded over a network, and stays smaller without the code for this.
    if cfg!(target_family = "wasm") || !SCALED_PIXELS.contains(&(width * height)) {
        return None;
    }
    let factor = (TARGET_PIXELS / (width * height) as f64).sqrt();
    let factor = factor.max(SHORT_SIDE_MIN / width.min(height) as f64);
    let scale = |length: usize| (length as f64 * factor).round() as usize;
    (factor < 1.0).then(|| (scale(width), scale(height)))
}

/// Scales down a JPEG of this size, and turns it as its Exif `orientation` (1 to 8) says. Waits
/// while other threads use the memory for that.
///
/// Returns `None` if the file should stay as it is: it is damaged, it has the colours of a printing
/// press, which browsers convert in different ways, or it would only grow.
pub fn scale_down(jpeg: &[u8], size: (usize, usize), orientation: u8) -> Option<Vec<u8>> {
    let (width, height) = choose_size(size)?;
    let (mut decoder, colour_type) = open_decoder(jpeg, size)?;
    let _memory = Reservation::wait_for(estimate_memory(&mut decoder, size, (width, height))?);
    let pixels = decoder.decode().ok()?;
    let (sample_ratio, profile) = (decoder.info()?.sample_ratio, decoder.icc_profile());
    drop(decoder);
    let scaled = resample(&pixels, size, (width, height))?;
    drop(pixels);
    let (upright, (width, height)) = turn_upright(scaled, (width, height), orientation);

    let mut file = Vec::new();
    let mut encoder = Encoder::new(&mut file, QUALITY);
    encoder.set_optimized_huffman_tables(true);
    encoder.set_chroma_subsampling_method(ChromaSubsamplingMethod::Average);
    // A file with a colour for every pixel may have coloured text, which must stay sharp.
    encoder.set_sampling_factor(match sample_ratio {
        SampleRatios::None => SamplingFactor::R_4_4_4,
        _ => SamplingFactor::R_4_2_0,
    });
    if let Some(profile) = profile {
        encoder.add_icc_profile(&profile).ok()?;
    }
    let (width, height) = (width.try_into().ok()?, height.try_into().ok()?);
    encoder.encode(&upright, width, height, colour_type).ok()?;
    (file.len() < jpeg.len()).then_some(file)
}

/// Reads the header, and returns a decoder that leaves the colours as they are, with their type.
fn open_decoder(
    jpeg: &[u8],
    size: (usize, usize),
) -> Option<(JpegDecoder<ZCursor<&[u8]>>, ColorType)> {
    let options = DecoderOptions::default()
        .set_use_unsafe(false)
        .set_strict_mode(true)
        .set_max_width(size.0)
        .set_max_height(size.1);
    let mut decoder = JpegDecoder::new_with_options(ZCursor::new(jpeg), options);
    decoder.decode_headers().ok()?;
    let colour_space = decoder.input_colorspace()?;
    let colour_type = match colour_space {
        ColorSpace::YCbCr => ColorType::Ycbcr,
        ColorSpace::RGB => ColorType::Rgb,
        ColorSpace::Luma => ColorType::Luma,
        _ => return None,
    };
    decoder.set_options(options.jpeg_set_out_colorspace(colour_space));
    Some((decoder, colour_type))
}

/// Resamples pixels that have one byte each, or three.
fn resample(pixels: &[u8], from: (usize, usize), to: (usize, usize)) -> Option<Vec<u8>> {
    let n_channels = pixels.len() / (from.0 * from.1);
    let mut scaled = vec![0; to.0 * to.1 * n_channels];
    let result = if n_channels == 1 {
        let resizer = resize::new(from.0, from.1, to.0, to.1, Pixel::Gray8, Type::Catrom);
        resizer.ok()?.resize(pixels.as_gray(), scaled.as_gray_mut())
    } else {
        let resizer = resize::new(from.0, from.1, to.0, to.1, Pixel::RGB8, Type::Catrom);
        resizer.ok()?.resize(pixels.as_rgb(), scaled.as_rgb_mut())
    };
    result.ok().map(|()| scaled)
}

/// Applies an Exif orientation, and returns the pixels with their new width and height.
fn turn_upright(
    pixels: Vec<u8>,
    (width, height): (usize, usize),
    orientation: u8,
) -> (Vec<u8>, (usize, usize)) {
    if orientation == 1 {
        return (pixels, (width, height));
    }
    let swaps_axes = orientation >= 5;
    let mirrors_x = [2, 3, 7, 8].contains(&orientation);
    let mirrors_y = [3, 4, 6, 7].contains(&orientation);
    let swap = |x, y| if swaps_axes { (y, x) } else { (x, y) };

    let n_channels = pixels.len() / (width * height);
    let (n_columns, n_rows) = swap(width, height);
    let mut upright = Vec::with_capacity(pixels.len());
    for row in 0..n_rows {
        for column in 0..n_columns {
            let (x, y) = swap(column, row);
            let x = if mirrors_x { width - 1 - x } else { x };
            let y = if mirrors_y { height - 1 - y } else { y };
            upright.extend(&pixels[(y * width + x) * n_channels..][..n_channels]);
        }
    }
    (upright, (n_columns, n_rows))
}

#[cfg(test)]
mod tests {
    use super::{ColorType, Encoder, JpegDecoder, MEMORY_MAX, RESERVED, Reservation};
    use super::{SamplingFactor, VERSION, ZCursor};
    use super::{choose_size, scale_down, should_scale_down, turn_upright};

    const SIZE: (usize, usize) = (3_280, 2_460);

    /// Returns a JPEG in which the colour of each pixel follows from its column.
    fn encode_photo(colour_type: ColorType, colour_at: fn(usize) -> Vec<u8>) -> Vec<u8> {
        let row: Vec<u8> = (0..SIZE.0).flat_map(colour_at).collect();
        let mut file = Vec::new();
        let mut encoder = Encoder::new(&mut file, 95);
        encoder.add_icc_profile(b"a profile").expect("it is short");
        let result = encoder.encode(&row.repeat(SIZE.1), 3_280, 2_460, colour_type);
        result.expect("it has that size");
        file
    }

    #[test]
    fn only_photos_with_too_many_pixels_get_another_size() {
        for (size, expected) in [
            ((4_032, 3_024), Some((2_582, 1_936))),
            ((4_000, 2_000), None),
            ((12_000, 2_000), Some((7_200, 1_200))),
            ((1_000, 20_000), None),
            ((65_000, 65_000), None),
        ] {
            assert_eq!(choose_size(size), expected, "{size:?}");
        }
    }

    #[test]
    fn a_photo_that_needs_too_much_memory_keeps_its_pixels() {
        for (is_progressive, [width, height], expected) in [
            (false, [12_000_u16, 9_000], true),
            (true, [8_000, 6_000], true),
            (true, [12_000, 9_000], false),
            (false, [64_000, 2_000], false),
        ] {
            let mut file = Vec::new();
            let mut encoder = Encoder::new(&mut file, 95);
            encoder.set_progressive(is_progressive);
            encoder.set_sampling_factor(SamplingFactor::R_4_4_4);
            let result = encoder.encode(&[0; 3 * 7 * 9], 7, 9, ColorType::Rgb);
            result.expect("it has that size");

            // Only the header is read, which has the height and then the width.
            let start = file.windows(5).position(|it| it == [8, 0, 9, 0, 7]);
            let size = [height, width].map(u16::to_be_bytes);
            file[start.expect("it has a header") + 1..][..4].copy_from_slice(size.as_flattened());
            let size = (width.into(), height.into());
            assert_eq!(should_scale_down(&file, size), expected, "{size:?}");
        }
    }

    #[test]
    fn threads_share_one_limit_of_memory() {
        std::thread::scope(|scope| {
            for _ in 0..8 {
                scope.spawn(|| {
                    let _memory = Reservation::wait_for(MEMORY_MAX / 2);
                    std::thread::yield_now();
                    assert!(*RESERVED.lock().expect("nothing panics") <= MEMORY_MAX);
                });
            }
        });
    }

    #[test]
    fn each_orientation_is_turned_upright() {
        let expected = [
            "abcdef", "cbafed", "fedcba", "defabc", "adbecf", "daebfc", "fcebda", "cfbead",
        ];
        for (orientation, expected) in (1..).zip(expected) {
            let size = if orientation < 5 { (3, 2) } else { (2, 3) };
            let turned = turn_upright(b"abcdef".into(), (3, 2), orientation);
            assert_eq!(turned, (expected.into(), size), "{orientation}");
        }
    }

    #[test]
    fn a_scaled_photo_keeps_its_colours_and_their_profile() {
        let colour_at = |x| vec![if x < 1_000 { 200 } else { 20 }, 90, 40];
        let scaled = scale_down(&encode_photo(ColorType::Rgb, colour_at), SIZE, 6);
        let scaled = scaled.expect("it is large");
        let mut decoder = JpegDecoder::new(ZCursor::new(&scaled));
        let pixels = decoder.decode().expect("it is a JPEG");
        assert_eq!(decoder.output_dimensions(), Some((1_936, 2_582)));
        assert_eq!(decoder.icc_profile(), Some(b"a profile".into()));

        // The left edge is now at the top.
        let corners = pixels[..3].iter().chain(&pixels[pixels.len() - 3..]);
        for (value, expected) in corners.zip([200, 90, 40, 20, 90, 40]) {
            assert!(value.abs_diff(expected) <= 2, "{value} for {expected}");
        }
        let checksum = crc32fast::hash(&scaled);
        assert_eq!((VERSION, checksum), (1, 3_492_491_987), "raise `VERSION`");
    }

    #[test]
    fn a_grey_photo_is_scaled_but_not_a_damaged_one_or_one_for_a_press() {
        let grey = encode_photo(ColorType::Luma, |x| vec![x as u8]);
        assert!(scale_down(&grey, SIZE, 1).is_some());
        assert!(scale_down(&grey[..grey.len() / 2], SIZE, 1).is_none());
        let press = encode_photo(ColorType::Cmyk, |x| vec![x as u8; 4]);
        assert!(should_scale_down(&grey, SIZE) && !should_scale_down(&press, SIZE));
        assert!(scale_down(&press, SIZE, 1).is_none());
    }
}
