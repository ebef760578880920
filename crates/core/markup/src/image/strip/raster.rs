//! Turns a JPEG, PNG, GIF or WebP into a copy with only the parts that browsers draw.
//!
//! Browsers show as much of a truncated file as there is, so its last part may be incomplete.

use super::{read_big_endian, read_little_endian};

const EXIF_PREFIX: &[u8] = b"Exif\0\0";
const ORIENTATION_TAG: usize = 0x112;
/// The Exif data of a stripped file, up to the value of its only entry, which is the orientation.
const BEFORE_ORIENTATION: &[u8] = b"MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0";

/// The chunks of a PNG that hold pixels, colours or animation.
const PNG_CHUNKS: [&[u8]; 17] = [
    b"IHDR", b"PLTE", b"IDAT", b"IEND", b"tRNS", b"CgBI", b"gAMA", b"cHRM", b"sRGB", b"iCCP",
    b"sBIT", b"cICP", b"mDCV", b"cLLI", b"acTL", b"fcTL", b"fdAT",
];
/// The application extensions of a GIF that hold its loop count or its colour profile.
const GIF_APPLICATIONS: [&[u8]; 3] = [b"NETSCAPE2.0", b"ANIMEXTS1.0", b"ICCRGBG1012"];

/// Returns up to `length` bytes from `start`.
fn slice_at(bytes: &[u8], start: usize, length: usize) -> &[u8] {
    let rest = bytes.get(start..).unwrap_or_default();
    &rest[..length.min(rest.len())]
}

/// Returns Exif data with nothing but the orientation, or `None` if the image is upright.
fn keep_orientation(exif: &[u8]) -> Option<Vec<u8>> {
    let tiff = exif.strip_prefix(EXIF_PREFIX).unwrap_or(exif);
    let read = if tiff.starts_with(b"II") {
        read_little_endian
    } else {
        read_big_endian
    };
    // A directory has a count, and 12 bytes for each entry: tag, type, count and value.
    let directory = tiff.get(read(tiff, 4, 4)?..)?;
    let n_entries = read(directory, 0, 2)?;
    let mut entries = directory[2..].chunks(12).take(n_entries);
    let entry = entries.find(|entry| read(entry, 0, 2) == Some(ORIENTATION_TAG))?;
    let orientation = read(entry, 8, 2).filter(|value| (2..=8).contains(value))?;

    Some([BEFORE_ORIENTATION, &[orientation as u8], &[0; 6]].concat())
}

/// Returns the Exif orientation of a stripped file, or 1 if it has none.
pub(crate) fn find_orientation(stripped: &[u8]) -> u8 {
    let start = memchr::memmem::find(stripped, BEFORE_ORIENTATION);
    let value = start.and_then(|start| stripped.get(start + BEFORE_ORIENTATION.len()));
    value.copied().unwrap_or(1)
}

/// Also drops what follows the end marker, such as the video of a motion photo.
pub(super) fn strip_jpeg(bytes: &[u8]) -> Vec<u8> {
    let mut output = vec![0xFF, 0xD8];
    let mut position = 2;
    let mut is_in_scan = false;
    loop {
        let rest = slice_at(bytes, position, usize::MAX);
        let gap = find_jpeg_marker(rest).unwrap_or(rest.len());
        if is_in_scan {
            output.extend_from_slice(&rest[..gap]);
        }
        let marker = match rest.get(gap + 1) {
            None => return output,
            // The start of another image ends this one, too.
            Some(0xD8 | 0xD9) => return [output, vec![0xFF, 0xD9]].concat(),
            Some(marker) => *marker,
        };

        // The length counts its own two bytes.
        let length = read_big_endian(rest, gap + 2, 2).unwrap_or(0).max(2);
        if let Some(data) = strip_jpeg_segment(marker, slice_at(rest, gap + 4, length - 2)) {
            output.extend([0xFF, marker]);
            output.extend((data.len() as u16 + 2).to_be_bytes());
            output.extend(data);
        }
        is_in_scan = marker == 0xDA;
        position += gap + 2 + length;
    }
}

/// Skips what is no segment: an escaped `FF`, padding, and the restart markers within a scan.
fn find_jpeg_marker(bytes: &[u8]) -> Option<usize> {
    memchr::memchr_iter(0xFF, bytes)
        .find(|index| !matches!(bytes.get(index + 1), Some(0 | 1 | 0xD0..=0xD7 | 0xFF)))
}

fn strip_jpeg_segment(marker: u8, data: &[u8]) -> Option<Vec<u8>> {
    match marker {
        // Frames, scans and their tables.
        0xC0..=0xCF | 0xDA..=0xDF => Some(data.to_vec()),
        // JFIF and Adobe name the colour space. JFIF ends with a thumbnail, here of 0 × 0 pixels.
        0xE0 if data.starts_with(b"JFIF\0") => Some([data.get(..12)?, &[0, 0]].concat()),
        0xEE if data.starts_with(b"Adobe") => Some(data.get(..12)?.to_vec()),
        0xE1 if data.starts_with(b"Exif\0") => {
            Some([EXIF_PREFIX, &keep_orientation(data.get(6..)?)?].concat())
        }
        0xE2 if data.starts_with(b"ICC_PROFILE\0") => Some(data.to_vec()),
        _ => None,
    }
}

pub(super) fn strip_png(bytes: &[u8]) -> Option<Vec<u8>> {
    let (signature, mut rest) = bytes.split_at_checked(8)?;
    let mut output = signature.to_vec();
    // A chunk has a length, a type, its data and a checksum.
    while let (Some(length), Some(kind)) = (read_big_endian(rest, 0, 4), rest.get(4..8)) {
        let chunk = slice_at(rest, 0, length.saturating_add(12));
        if PNG_CHUNKS.contains(&kind) {
            output.extend_from_slice(chunk);
        } else if kind == b"eXIf"
            && let Some(exif) = keep_orientation(slice_at(chunk, 8, length))
        {
            let checked = [kind, &exif].concat();
            output.extend((exif.len() as u32).to_be_bytes());
            output.extend(&checked);
            output.extend(crc32fast::hash(&checked).to_be_bytes());
        }
        if kind == b"IEND" {
            break;
        }
        rest = &rest[chunk.len()..];
    }
    Some(output)
}

pub(super) fn strip_gif(bytes: &[u8]) -> Option<Vec<u8>> {
    let palette_length = |flags: Option<&u8>| match flags {
        Some(flags) if flags & 0x80 != 0 => 6 << (flags & 7),
        _ => 0,
    };
    let (header, mut rest) = bytes.split_at_checked(13 + palette_length(bytes.get(10)))?;
    let mut output = header.to_vec();
    loop {
        let (mut length, is_kept) = match rest {
            // A frame, and the extension with its delay and transparency.
            [b',', ..] => (11 + palette_length(rest.get(9)), true),
            [b'!', 0xF9, ..] => (2, true),
            [b'!', 0xFF, ..] => (2, GIF_APPLICATIONS.contains(&slice_at(rest, 3, 11))),
            [b'!', ..] => (2, false),
            [] | [b';', ..] => break,
            // Some programs leave stray bytes between blocks.
            [_, after @ ..] => {
                rest = after;
                continue;
            }
        };
        // The data follows in pieces that begin with their size. The last one is empty.
        while let Some(size @ 1..) = rest.get(length) {
            length += 1 + usize::from(*size);
        }
        let block = slice_at(rest, 0, length + 1);
        if is_kept {
            output.extend_from_slice(block);
        }
        rest = &rest[block.len()..];
    }
    output.extend(rest.first());
    Some(output)
}

pub(super) fn strip_webp(bytes: &[u8]) -> Option<Vec<u8>> {
    const HAS_EXIF: u8 = 0x08;
    const HAS_XMP: u8 = 0x04;

    let (_, file) = riff_chunks(bytes).next()?;
    let mut output = b"WEBP".to_vec();
    let mut has_exif = false;
    for (kind, data) in riff_chunks(file.get(4..)?) {
        match kind {
            b"VP8X" | b"VP8 " | b"VP8L" | b"ALPH" | b"ICCP" | b"ANIM" => {
                output.extend(make_riff_chunk(kind, data));
            }
            // A frame has its place and duration, and then chunks of its own.
            b"ANMF" => {
                let mut frame = data.get(..16)?.to_vec();
                for (kind, data) in riff_chunks(&data[16..]) {
                    if matches!(kind, b"VP8 " | b"VP8L" | b"ALPH") {
                        frame.extend(make_riff_chunk(kind, data));
                    }
                }
                output.extend(make_riff_chunk(kind, &frame));
            }
            b"EXIF" => {
                if let Some(exif) = keep_orientation(data) {
                    output.extend(make_riff_chunk(kind, &exif));
                    has_exif = true;
                }
            }
            _ => {}
        }
    }
    if output.starts_with(b"WEBPVP8X") {
        *output.get_mut(12)? &= !(HAS_XMP | if has_exif { 0 } else { HAS_EXIF });
    }
    Some(make_riff_chunk(b"RIFF", &output))
}

/// Returns the type and the data of each chunk. Data is padded to an even length.
fn riff_chunks(mut rest: &[u8]) -> impl Iterator<Item = (&[u8], &[u8])> {
    std::iter::from_fn(move || {
        let data = slice_at(rest, 8, read_little_endian(rest, 4, 4)?);
        let kind = &rest[..4];
        rest = slice_at(rest, 8 + data.len().next_multiple_of(2), usize::MAX);
        Some((kind, data))
    })
}

fn make_riff_chunk(kind: &[u8], data: &[u8]) -> Vec<u8> {
    let length = (data.len() as u32).to_le_bytes();
    [kind, &length, data, &[0][..data.len() % 2]].concat()
}
