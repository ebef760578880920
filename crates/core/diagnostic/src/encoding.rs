//! Decodes and encodes text files.
//!
//! A file is UTF-16 if it starts with the byte order mark `FF FE` (little-endian, which Excel
//! writes for "Unicode Text") or `FE FF` (big-endian). Anything else is UTF-8, with or without the
//! mark `EF BB BF`.

use crate::Segment;

/// Decodes a file, dropping its byte order mark. Also returns whether all bytes were valid.
pub fn decode(bytes: &[u8]) -> (String, bool) {
    let (text, _, has_errors) = encoding_rs::UTF_8.decode(bytes);
    (text.into_owned(), !has_errors)
}

/// Converts `\r\n` and `\r` to `\n`.
pub fn normalize_line_endings(text: String) -> String {
    if text.contains('\r') {
        text.replace("\r\n", "\n").replace('\r', "\n")
    } else {
        text
    }
}

/// Builds a file from segments of the old one and new text; see [`crate::Source::assemble`].
/// Returns `None` if the file cannot be decoded or a range is invalid.
pub fn assemble_file(bytes: &[u8], segments: &[Segment<'_>]) -> Option<Vec<u8>> {
    let (original, true) = decode(bytes) else {
        return None;
    };

    // New text gets the line ending of the first line.
    let line_ending = match original.find(['\r', '\n']).map(|index| &original[index..]) {
        Some(end) if end.starts_with("\r\n") => "\r\n",
        Some(end) if end.starts_with('\r') => "\r",
        _ => "\n",
    };

    // The ranges refer to normalized text, in which each `\r\n` is one byte shorter. To map an
    // offset back, add the number of `\r\n` before it.
    let crlf_offsets: Vec<usize> = original
        .match_indices("\r\n")
        .enumerate()
        .map(|(n_earlier, (index, _))| index - n_earlier)
        .collect();
    let original_offset = |offset| offset + crlf_offsets.partition_point(|crlf| *crlf < offset);

    let mut text = String::with_capacity(original.len());
    for segment in segments {
        match segment {
            Segment::Original(range) => append_without_merging_line_endings(
                &mut text,
                original.get(original_offset(range.start)..original_offset(range.end))?,
            ),
            Segment::OriginalFrom(start) => {
                append_without_merging_line_endings(
                    &mut text,
                    original.get(original_offset(*start)..)?,
                );
            }
            Segment::New(new) => {
                let new = normalize_line_endings((*new).to_string());
                append_without_merging_line_endings(&mut text, &new.replace('\n', line_ending));
            }
        }
    }
    Some(encode_like_original(&text, bytes))
}

/// Appends a segment. In a file with mixed line endings, a `\r` and a `\n` may end up next to each
/// other; an extra `\n` keeps them two line endings instead of one.
fn append_without_merging_line_endings(text: &mut String, segment: &str) {
    if text.ends_with('\r') && segment.starts_with('\n') {
        text.push('\n');
    }
    text.push_str(segment);
}

/// Encodes `text` with the encoding and byte order mark of `original`.
fn encode_like_original(text: &str, original: &[u8]) -> Vec<u8> {
    let units_with_bom = || "\u{feff}".encode_utf16().chain(text.encode_utf16());
    match original {
        [0xFF, 0xFE, ..] => units_with_bom().flat_map(u16::to_le_bytes).collect(),
        [0xFE, 0xFF, ..] => units_with_bom().flat_map(u16::to_be_bytes).collect(),
        [0xEF, 0xBB, 0xBF, ..] => ["\u{feff}", text].concat().into_bytes(),
        _ => text.as_bytes().to_vec(),
    }
}

#[cfg(test)]
mod tests {
    use super::encode_like_original;
    use crate::Source;

    #[test]
    fn an_edit_keeps_the_bytes_around_it() {
        for (file, range, new, expected) in [
            (
                &b"a\tb\r\nc\td\r\n"[..],
                4..5,
                "e\nf",
                &b"a\tb\r\ne\r\nf\td\r\n"[..],
            ),
            (
                b"\xEF\xBB\xBFa\rb\nc",
                0..1,
                "x\r\ny",
                b"\xEF\xBB\xBFx\ry\rb\nc",
            ),
            (b"\xFF\xFEa\0\n\0", 0..1, "\u{e9}", b"\xFF\xFE\xE9\0\n\0"),
            (b"\xFE\xFF\0a", 1..1, "b", b"\xFE\xFF\0a\0b"),
            (b"", 0..0, "a\n", b"a\n"),
            // The `\r` and the `\n` must not merge into one line ending.
            (b"a\rb\nc", 2..3, "", b"a\r\n\nc"),
        ] {
            let edited = Source::apply_edits(file, &[(range, new)]);
            assert_eq!(edited.as_deref(), Some(expected), "{file:?}");
        }

        for (file, range) in [
            (&b"\xFF"[..], 0..0),
            (b"\xFF\xFEa", 0..0),
            (b"\xC3\xA9", 1..2),
            (b"a", 1..2),
        ] {
            assert_eq!(Source::apply_edits(file, &[(range, "")]), None, "{file:?}");
        }
    }

    /// Returns a pseudo-random number below `bound`, from a linear congruential generator.
    fn random_below(seed: &mut u64, bound: usize) -> usize {
        // This is the multiplier of Knuth's MMIX generator. The low bits have short periods, so
        // only the high ones are used.
        *seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (*seed >> 33) as usize % bound
    }

    fn random_text(seed: &mut u64, line_ends: &[&str]) -> String {
        let letters = ["a", "\t", "\"", "é", "→", "😀", "\u{feff}"];
        let all = [&letters[..], line_ends].concat();
        (0..random_below(seed, 12))
            .map(|_| all[random_below(seed, all.len())])
            .collect()
    }

    #[test]
    fn an_undone_edit_leads_back_to_the_same_bytes() {
        let boms: [&[u8]; 4] = [b"", b"\xEF\xBB\xBF", b"\xFF\xFE", b"\xFE\xFF"];
        let ends: [&[&str]; 4] = [&["\n"], &["\r\n"], &["\r"], &["\r\n", "\n", "\r"]];
        let seed = &mut 1;

        for round in 0..20_000 {
            let ends = ends[round % 4];
            let first = format!("first{}", ends[0]);
            let file =
                encode_like_original(&(first + &random_text(seed, ends)), boms[round / 4 % 4]);
            let text = |file: &[u8]| Source::from_bytes("a", file, &mut Vec::new()).text.clone();
            let before = text(&file);

            // The first line is not edited, because new text takes its line ending from there.
            let mut cuts =
                [0; 4].map(|_| before.floor_char_boundary(6 + random_below(seed, before.len())));
            cuts.sort_unstable();
            let new = [random_text(seed, &["\n"]), random_text(seed, &["\n"])];
            let [a, b, c, d] = cuts;
            let edited = Source::apply_edits(&file, &[(a..b, &new[0]), (c..d, &new[1])])
                .expect("it is text");
            let expected = [&before[..a], &new[0], &before[b..c], &new[1], &before[d..]].concat();
            assert_eq!(text(&edited), expected, "{file:?}");

            let [b2, d2] = [a + new[0].len(), a + new[0].len() + c - b + new[1].len()];
            let undone = [
                (a..b2, &before[a..b]),
                (d2 - new[1].len()..d2, &before[c..d]),
            ];
            let undone = Source::apply_edits(&edited, &undone).expect("it is text");
            assert_eq!(text(&undone), before, "{file:?}");
            if ends.len() == 1 {
                assert_eq!(undone, file);
            }
        }
    }
}
