//! Marks the files that Synod exports, so that it overwrites no others.

use crate::cli::core::fs::manifest::sha256_hex;

/// The text before and after the hash in the last line of a file.
const TRAILER_AFFIXES: (&str, &str) = ("<!-- synod picture ", " -->\n");

/// Appends a line with a hash, by which the file is recognized as ours. Programs ignore what comes
/// after the end of a picture or a document.
pub fn append_checksum_trailer(file: &[u8]) -> Vec<u8> {
    let mark = format!(
        "\n{}{}{}",
        TRAILER_AFFIXES.0,
        sha256_hex(file),
        TRAILER_AFFIXES.1
    );
    [file, mark.as_bytes()].concat()
}

/// Returns whether Synod wrote this file, and nobody has changed it since.
pub fn has_valid_checksum_trailer(bytes: &[u8]) -> bool {
    // The last line always has the same length.
    let end = bytes.len().checked_sub(append_checksum_trailer(b"").len());
    end.is_some_and(|end| append_checksum_trailer(&bytes[..end]) == bytes)
}

#[cfg(test)]
mod tests {
    use super::{append_checksum_trailer, has_valid_checksum_trailer};

    #[test]
    fn a_picture_is_ours_until_somebody_changes_it() {
        let ours = append_checksum_trailer(b"<svg/>");
        assert!(has_valid_checksum_trailer(&ours));
        let text = String::from_utf8(ours).expect("it is text");
        for other in [
            "",
            "<svg/>",
            &text.replace("<svg/>", "<svg></svg>"),
            &format!("{text}\n"),
        ] {
            assert!(!has_valid_checksum_trailer(other.as_bytes()), "{other}");
        }
    }
}
