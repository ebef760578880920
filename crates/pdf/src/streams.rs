//! Measures the compressed streams of a PDF, which the library would unpack without any limit.

use crate::scan::{IMAGE_PIXELS_MAX, read_pixel_count};
use flate2::read::ZlibDecoder;
use hayro_svg::hayro_syntax::object::{Name, Object, Stream};
use hayro_svg::hayro_syntax::{Filter, Pdf};
use std::io::{self, Read};

/// The maximum size of all unpacked streams, apart from pixels and attached files, in bytes.
pub const UNPACKED_BYTES_MAX: u64 = 256 << 20;
/// The maximum size of a pixel: four channels of 16 bits, and a byte for the filter of a row.
const PIXEL_BYTES_MAX: u64 = 9;
/// The highest compression ratio that Deflate can reach.
const RATIO_MAX: u64 = 1032;

/// Whether the streams of a PDF are within the limit.
pub fn fit_when_unpacked(pdf: &Pdf) -> bool {
    let mut bytes_left = UNPACKED_BYTES_MAX;
    for stream in pdf.objects().into_iter().filter_map(Object::into_stream) {
        match bytes_left.checked_sub(measure(&stream, bytes_left)) {
            Some(rest) => bytes_left = rest,
            None => return false,
        }
    }
    true
}

/// Returns the unpacked size of a stream without its pixels. Stops once it is above `bytes_max`.
fn measure(stream: &Stream<'_>, bytes_max: u64) -> u64 {
    let entries = stream.dict();
    let is_attached = entries
        .get::<Name<'_>>("Type")
        .is_some_and(|kind| kind.as_str() == "EmbeddedFile");
    if is_attached || stream.filters().first() != Some(&Filter::FlateDecode) {
        return 0;
    }

    // An image that is too large is refused later, with the number of its page.
    let n_pixels = read_pixel_count(stream);
    if n_pixels > IMAGE_PIXELS_MAX {
        return 0;
    }

    // A stream need not be unpacked if it is too short to hold more than its pixels.
    let pixel_bytes = n_pixels * PIXEL_BYTES_MAX;
    let packed = stream.raw_data();
    if packed.len() as u64 * RATIO_MAX < pixel_bytes {
        return 0;
    }

    let limit = pixel_bytes + bytes_max + 1;
    let mut unpacked = ZlibDecoder::new(&*packed).take(limit);
    // The library repairs or reports a damaged stream.
    let _ = io::copy(&mut unpacked, &mut io::sink());
    let unpacked_bytes = limit - unpacked.limit();
    unpacked_bytes.saturating_sub(pixel_bytes)
}
