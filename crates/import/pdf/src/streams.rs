//! Measures the compressed streams of a PDF, which the library would unpack without any limit.
//!
//! A stream may have a chain of filters, such as ASCII85 and then Flate. We count the output of
//! each without storing it. Only if it fits does the library unpack it, as the input of the next.

use flate2::read::{DeflateDecoder, ZlibDecoder};
use hayro_svg::hayro_syntax::bit_reader::BitReader;
use hayro_svg::hayro_syntax::object::{Array, Dict, FromBytes, Name, Object, Stream};
use hayro_svg::hayro_syntax::{Filter, Pdf};
use std::collections::BTreeSet;
use std::io::{self, Read};

/// The maximum size of all unpacked streams, apart from pixels and attached files, in bytes.
pub const UNPACKED_BYTES_MAX: u64 = 256 << 20;
/// The maximum number of pixels in one image. Decoding takes about ten bytes of memory for each.
pub const IMAGE_PIXELS_MAX: u64 = 80_000_000;
/// The maximum size of a pixel: four channels of 16 bits, and a byte for the filter of a row.
const PIXEL_BYTES_MAX: u64 = 9;
/// The highest compression ratio that Deflate can reach.
const RATIO_MAX: u64 = 1032;
/// The parameters of Flate and LZW.
const PARAMETERS: [&str; 5] = [
    "BitsPerComponent",
    "Colors",
    "Columns",
    "EarlyChange",
    "Predictor",
];

/// The code that empties the table of LZW. Those below it stand for single bytes.
const LZW_CLEAR: usize = 256;
/// The code that ends an LZW stream.
const LZW_END: usize = 257;
/// The maximum width of an LZW code.
const LZW_BITS_MAX: u32 = 12;

/// Whether the streams of a PDF are within the limit.
pub fn fit_when_unpacked(pdf: &Pdf) -> bool {
    let mut contents = BTreeSet::new();
    for page in pdf.pages().iter() {
        let only = page.raw().get::<Stream<'_>>("Contents");
        contents.extend(only.map(|stream| stream.obj_id().obj_number));
        if let Some(list) = page.raw().get::<Array<'_>>("Contents") {
            contents.extend(
                list.iter::<Stream<'_>>()
                    .map(|stream| stream.obj_id().obj_number),
            );
        }
    }

    let mut bytes_left = UNPACKED_BYTES_MAX;
    for stream in pdf.objects().into_iter().filter_map(Object::into_stream) {
        // What a page, a form or a pattern draws counts in full, whatever else it claims to be.
        let is_content =
            contents.contains(&stream.obj_id().obj_number) || stream.dict().contains_key("BBox");
        let n_pixels = if is_content {
            0
        } else {
            read_pixel_count(&stream)
        };
        let kind = stream.dict().get::<Name<'_>>("Type");
        let is_attached = !is_content
            && n_pixels == 0
            && kind.is_some_and(|kind| kind.as_str() == "EmbeddedFile");
        // An image that is too large is refused later, with the number of its page.
        if is_attached || n_pixels > IMAGE_PIXELS_MAX {
            continue;
        }

        match bytes_left.checked_sub(measure(&stream, n_pixels, bytes_left)) {
            Some(rest) => bytes_left = rest,
            None => return false,
        }
    }
    true
}

/// Whether an image is inline, so that [`fit_when_unpacked`] has not seen it, and above the limit.
pub fn is_oversized_inline_image(stream: &Stream<'_>, n_pixels: u64) -> bool {
    stream.dict().obj_id().is_none()
        && measure(stream, n_pixels, UNPACKED_BYTES_MAX) > UNPACKED_BYTES_MAX
}

/// Returns the number of pixels that a stream declares, which is 0 if it is not an image.
pub fn read_pixel_count(stream: &Stream<'_>) -> u64 {
    let width = stream.dict().get::<u32>("Width").unwrap_or(0);
    let height = stream.dict().get::<u32>("Height").unwrap_or(0);
    u64::from(width) * u64::from(height)
}

/// Returns the unpacked size of a stream without its pixels. Stops once it is above `bytes_max`.
fn measure(stream: &Stream<'_>, n_pixels: u64, bytes_max: u64) -> u64 {
    let filters = stream.filters();
    if filters.is_empty() {
        return 0;
    }

    // A stream need not be unpacked if it is too short to hold more than its pixels.
    let pixel_bytes = n_pixels * PIXEL_BYTES_MAX;
    let mut packed = stream.raw_data();
    if filters[..] == [Filter::FlateDecode] && packed.len() as u64 * RATIO_MAX < pixel_bytes {
        return 0;
    }

    let limit = pixel_bytes + bytes_max + 1;
    let mut all_parameters = list_parameters(stream.dict()).into_iter();
    let mut n_bytes = 0;
    for (index, filter) in filters.iter().enumerate() {
        let parameters = all_parameters.next().unwrap_or_default();
        let (name, output_bytes) = match filter {
            Filter::AsciiHexDecode => ("ASCIIHexDecode", packed.len() as u64 / 2),
            Filter::Ascii85Decode => ("ASCII85Decode", measure_ascii85(&packed)),
            Filter::RunLengthDecode => ("RunLengthDecode", measure_run_length(&packed)),
            Filter::LzwDecode => ("LZWDecode", measure_lzw(&packed, &parameters)),
            Filter::FlateDecode => ("FlateDecode", measure_flate(&packed, limit)),
            // The raw data is already decrypted.
            Filter::Crypt => continue,
            // These produce pixels, which have their own limit.
            Filter::CcittFaxDecode
            | Filter::Jbig2Decode
            | Filter::DctDecode
            | Filter::JpxDecode => break,
        };

        n_bytes += output_bytes;
        if n_bytes >= limit || index + 1 == filters.len() {
            break;
        }
        packed = unpack(&packed, name, &parameters)
            .unwrap_or_default()
            .into();
    }
    n_bytes.saturating_sub(pixel_bytes)
}

/// Returns the parameters of each filter of a stream.
fn list_parameters<'a>(entries: &Dict<'a>) -> Vec<Dict<'a>> {
    let key = if entries.contains_key("DP") {
        "DP"
    } else {
        "DecodeParms"
    };
    let Some(list) = entries.get::<Array<'a>>(key) else {
        return Vec::from_iter(entries.get::<Dict<'a>>(key));
    };
    list.iter::<Object<'a>>()
        .map(|object| object.into_dict().unwrap_or_default())
        .collect()
}

/// Applies one filter. The library only unpacks whole streams, so this makes one.
fn unpack(packed: &[u8], filter: &str, parameters: &Dict<'_>) -> Option<Vec<u8>> {
    let mut start = format!(
        "<< /Length {} /Filter /{filter} /DecodeParms <<",
        packed.len()
    );
    for key in PARAMETERS {
        if let Some(value) = parameters.get::<u32>(key) {
            start += &format!(" /{key} {value}");
        }
    }
    let source = [
        start.as_bytes(),
        b" >> >>\nstream\n",
        packed,
        b"\nendstream",
    ]
    .concat();
    let unpacked = Stream::from_bytes(&source)?.decoded().ok()?;
    Some(unpacked.into_owned())
}

/// Five characters stand for four bytes, and so does a single `z`.
fn measure_ascii85(packed: &[u8]) -> u64 {
    let n_characters: u64 = packed
        .iter()
        .map(|byte| if *byte == b'z' { 5 } else { 1 })
        .sum();
    n_characters * 4 / 5
}

/// Each run begins with a byte that says how much to copy, or how often to repeat the next byte.
fn measure_run_length(packed: &[u8]) -> u64 {
    let mut n_bytes = 0;
    let mut offset = 0;
    while let Some(&header) = packed.get(offset) {
        let (n_read, n_written) = match usize::from(header) {
            128 => break,
            length @ ..128 => (length + 1, length + 1),
            length => (1, 257 - length),
        };
        offset += 1 + n_read;
        n_bytes += n_written as u64;
    }
    n_bytes
}

/// Each code stands for an entry of a table, and adds one that is a byte longer than the previous
/// code's. So the lengths of the entries are all that we need.
fn measure_lzw(packed: &[u8], parameters: &Dict<'_>) -> u64 {
    let early_change = usize::from(parameters.get::<u8>("EarlyChange") != Some(0));
    let mut reader = BitReader::new(packed);
    let mut lengths = vec![1_u64; LZW_END + 1];
    let mut previous_length = None;
    let mut n_bytes = 0;
    loop {
        let n_bits = LZW_BITS_MAX.min((lengths.len() + early_change).ilog2() + 1);
        let code = u8::try_from(n_bits)
            .ok()
            .and_then(|n_bits| reader.read(n_bits));
        match code.map(|code| code as usize) {
            None | Some(LZW_END) => return n_bytes,
            Some(LZW_CLEAR) => {
                lengths.truncate(LZW_END + 1);
                previous_length = None;
            }
            Some(code) => {
                if lengths.len() < 1 << LZW_BITS_MAX {
                    lengths.extend(previous_length.map(|length| length + 1));
                }
                let Some(&length) = lengths.get(code) else {
                    return n_bytes;
                };
                n_bytes += length;
                previous_length = Some(length);
            }
        }
    }
}

/// The library also accepts data without the header of zlib.
fn measure_flate(packed: &[u8], limit: u64) -> u64 {
    match count_bytes(ZlibDecoder::new(packed), limit) {
        0 => count_bytes(DeflateDecoder::new(packed), limit),
        n_bytes => n_bytes,
    }
}

fn count_bytes(decoder: impl Read, limit: u64) -> u64 {
    let mut unpacked = decoder.take(limit);
    // The library repairs or reports a damaged stream.
    let _ = io::copy(&mut unpacked, &mut io::sink());
    limit - unpacked.limit()
}

#[cfg(test)]
mod tests {
    use super::{FromBytes, Read, Stream, measure};
    use flate2::{Compression, read::ZlibEncoder};

    fn deflate(bytes: &[u8]) -> Vec<u8> {
        let mut packed = Vec::new();
        ZlibEncoder::new(bytes, Compression::fast())
            .read_to_end(&mut packed)
            .expect("it is in memory");
        packed
    }

    #[test]
    fn inline_images_and_mislabelled_content_count() {
        // Each pair of these bytes unpacks to 128.
        let packed = deflate(&vec![129; 5 << 20]);
        let image = [
            b"BI /W 1 /H 1 /BPC 8 /CS /G /F [/Fl /RL] ID ",
            &packed[..],
            b" EI ",
        ]
        .concat();
        for (entries, content) in [
            ("/Filter [/Fl /RL] /Type /EmbeddedFile", &packed),
            ("/Filter [/Fl /RL] /Width 99999 /Height 99999", &packed),
            ("", &image),
        ] {
            let start = format!(
                "%PDF-1.4\n1 0 obj << /Type /Catalog /Pages 2 0 R >> endobj\n\
                 2 0 obj << /Type /Pages /Kids [3 0 R] /Count 1 >> endobj\n\
                 3 0 obj << /Type /Page /Parent 2 0 R /Contents 4 0 R >> endobj\n\
                 4 0 obj << {entries} /Length {} >>\nstream\n",
                content.len()
            );
            let end = b"\nendstream endobj\ntrailer << /Root 1 0 R >>";
            let pdf =
                super::Pdf::new([start.as_bytes(), content, end].concat()).expect("it is a PDF");
            assert_eq!(super::fit_when_unpacked(&pdf), entries.is_empty());
            if entries.is_empty() {
                let scan = std::panic::AssertUnwindSafe(|| crate::scan_pages(&pdf).is_ok());
                let refusal = std::panic::catch_unwind(scan).expect_err("it is refused");
                assert!(matches!(
                    refusal.downcast_ref(),
                    Some(crate::Error::TooLarge(crate::Limit::Unpacked))
                ));
            }
        }
    }

    #[test]
    fn the_output_of_every_filter_counts() {
        let spaces = deflate(&[b' '; 9_000]);
        for (filters, packed, expected) in [
            ("/Fl", &spaces[2..], 9_000),
            ("/Crypt /Fl", &spaces, 9_000),
            ("/Fl /Fl", &deflate(&spaces), spaces.len() + 9_000),
            ("/Fl /A85", &deflate(b"zzz"), 3 + 12),
            ("/AHx /RL", b"812001414280>", 6 + 130),
            ("/AHx /LZW", b"800B6050220C0C8501>", 9 + 10),
        ] {
            let start = format!(
                "<< /Filter [{filters}] /Length {} >>\nstream\n",
                packed.len()
            );
            let source = [start.as_bytes(), packed, b"\nendstream"].concat();
            let stream = Stream::from_bytes(&source).expect("it is a stream");
            assert_eq!(measure(&stream, 0, 20_000), expected as u64, "{filters}");
        }
    }
}
