//! The manifest of the files that Synod has written to a folder. Its first line names the format.
//! Each other line holds the checksum of a file's contents, and its name, or names the table of
//! slides. Earlier versions skip that line.

use crate::cli::core::fs::disk;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use std::path::Path;

/// The name of the manifest in the folder of a deck's pages.
pub const DECK_MANIFEST: &str = ".synod";

/// The texts by which we recognize our own files if there is no manifest: pages, archives of decks,
/// PDF files, TLA+ modules, and their configurations.
const GENERATOR_MARKS: [&str; 5] = [
    "<meta name=\"generator\" content=\"Synod\">",
    "/content/deck.toml",
    "\n<!-- synod picture ",
    "\\* Written by `synod export",
    "\\* search ",
];

/// The start of the first line. Manifests of format 1 have no such line, and the oldest of them
/// have the size of each file between its hash and its name.
const FORMAT_PREFIX: &str = "format ";
/// The format that we write.
const CURRENT_FORMAT: &str = "format 3";
/// The one before, whose checksums are SHA-256.
const SHA256_FORMAT: &str = "format 2";

/// The start of the line that names the table.
const TABLE_PREFIX: &str = "table ";

/// What Synod has written to a folder.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Manifest {
    /// Pairs of name and checksum. While a command replaces files, a name can have two of them.
    entries: BTreeSet<(String, String)>,
    /// The name of the table from which they were built, if that is known.
    pub table: Option<String>,
}

impl Manifest {
    /// Adds a file with these bytes.
    pub fn add_file(&mut self, name: &str, bytes: &[u8]) {
        self.entries.insert((name.to_string(), checksum(bytes)));
    }

    /// Adds a file as another manifest has it.
    pub fn copy_entry(&mut self, other: &Manifest, name: &str) {
        self.entries.extend(other.find_entry(name).cloned());
    }

    /// Parses a manifest. Malformed lines are skipped, and so is a whole manifest whose format is
    /// newer than ours.
    pub fn parse(text: &str) -> Manifest {
        let first = text.lines().next().unwrap_or_default();
        if first.starts_with(FORMAT_PREFIX) && ![CURRENT_FORMAT, SHA256_FORMAT].contains(&first) {
            return Manifest::default();
        }

        let is_first_format = !first.starts_with(FORMAT_PREFIX);
        let entries = text
            .lines()
            .filter_map(|line| parse_name_and_checksum(line, is_first_format));
        let table = text
            .lines()
            .find_map(|line| line.strip_prefix(TABLE_PREFIX));
        Manifest {
            entries: entries.collect(),
            table: table.map(String::from),
        }
    }

    /// Serializes the manifest in the current format.
    pub fn serialize(&self) -> String {
        let lines: String = self
            .entries
            .iter()
            .map(|(name, checksum)| format!("{checksum} {name}\n"))
            .collect();
        let table = self
            .table
            .as_ref()
            .map(|name| format!("{TABLE_PREFIX}{name}\n"));
        format!("{CURRENT_FORMAT}\n{lines}{}", table.unwrap_or_default())
    }

    /// Returns whether Synod wrote this file with these bytes.
    pub fn has_file_with_contents(&self, name: &str, bytes: &[u8]) -> bool {
        let is_known = |checksum| self.entries.contains(&(name.to_string(), checksum));
        // A manifest in an older format has SHA-256, which is slower, so it is tried second.
        is_known(checksum(bytes))
            || is_known(sha256_hex(bytes))
            // Git on Windows changes the line endings of the pages in a repository.
            || str::from_utf8(bytes)
                .is_ok_and(|it| is_known(checksum(it.replace("\r\n", "\n").as_bytes())))
    }

    /// Returns whether Synod wrote a file with this name.
    pub fn has_file(&self, name: &str) -> bool {
        self.find_entry(name).is_some()
    }

    fn find_entry(&self, name: &str) -> Option<&(String, String)> {
        // The empty checksum sorts before all entries with this name.
        let from = (name.to_string(), String::new());
        let next = self.entries.range(from..).next();
        next.filter(|(known, _)| known == name)
    }

    /// Returns the names of all files.
    pub fn file_names(&self) -> BTreeSet<&str> {
        self.entries.iter().map(|(name, _)| name.as_str()).collect()
    }

    /// Returns the entries of both manifests.
    pub fn union(&self, other: &Manifest) -> Manifest {
        self.with_entries(self.entries.union(&other.entries))
    }

    /// Returns the manifest without the files whose names are also in the other one.
    pub fn without_files_in(&self, other: &Manifest) -> Manifest {
        let others = other.file_names();
        self.with_entries(
            self.entries
                .iter()
                .filter(|(name, _)| !others.contains(name.as_str())),
        )
    }

    fn with_entries<'a>(&self, entries: impl Iterator<Item = &'a (String, String)>) -> Manifest {
        Manifest {
            entries: entries.cloned().collect(),
            table: self.table.clone(),
        }
    }
}

/// Reads the manifest of the deck in a folder. One that cannot be read counts as empty.
pub fn read_deck_manifest(folder: &Path) -> Manifest {
    let bytes = disk::read_non_symlink_file(&folder.join(DECK_MANIFEST));
    let bytes = bytes.ok().flatten().unwrap_or_default();
    Manifest::parse(&String::from_utf8_lossy(&bytes))
}

/// Returns whether the contents of a file show that Synod wrote it.
pub fn has_generator_mark(bytes: &[u8]) -> bool {
    let text = String::from_utf8_lossy(bytes);
    let [page, archive, document, module, configuration] = GENERATOR_MARKS;
    // Every ZIP file begins with `PK`, and stores the names of its files uncompressed.
    let is_archive = text.starts_with("PK") && text.contains(archive);
    let is_download =
        text.starts_with("%PDF") && text.contains(document) || pptx::package::is_unchanged(bytes);
    text.contains(page)
        || is_archive
        || is_download
        || text.contains(module)
        || text.starts_with(configuration)
}

/// Parses the name and the checksum in a line. Returns `None` if the name leads out of the folder.
fn parse_name_and_checksum(line: &str, is_first_format: bool) -> Option<(String, String)> {
    let (checksum, rest) = line.split_once(' ')?;
    let name = if is_first_format {
        // The oldest manifests have the size of the file before its name.
        rest.rsplit(' ').next()?
    } else {
        rest
    };

    // Listed files may be removed, so a name must not be absolute or contain `..`.
    let is_plain = |part: &str| !part.is_empty() && !part.starts_with('.');
    let is_inside = name.split('/').all(is_plain) && !name.contains('\\');
    // Formats 1 and 2 have 64 hexadecimal digits of SHA-256; format 3 has `LENGTH-CRC`.
    let is_checksum = checksum.len() == 64 || checksum.contains('-');
    (is_checksum && is_inside).then(|| (name.to_string(), checksum.to_string()))
}

/// Returns the length of some bytes and their CRC-32, such as `46593-1f0c9a3e`. It only detects
/// edits, and nobody gains anything by forging it, so it may be quick rather than secure.
fn checksum(bytes: &[u8]) -> String {
    format!("{}-{:08x}", bytes.len(), crc32fast::hash(bytes))
}

/// Returns the SHA-256 of some bytes, in hexadecimal.
pub fn sha256_hex(bytes: &[u8]) -> String {
    Sha256::digest(bytes)
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::{Manifest, checksum, sha256_hex};

    #[test]
    fn a_record_reads_what_it_printed_and_what_earlier_versions_did() {
        let mut record = Manifest::default();
        record.add_file("1.html", b"one");
        record.add_file("de/a b.html", b"");
        let text = record.serialize();
        assert_eq!(Manifest::parse(&text), record);
        let second_format = format!("format 2\n{} 1.html", sha256_hex(b"one"));
        assert!(Manifest::parse(&second_format).has_file_with_contents("1.html", b"one"));
        let first_format = format!("{} 7012 1.html", sha256_hex(b"one"));
        assert!(Manifest::parse(&first_format).has_file_with_contents("1.html", b"one"));
        assert!(
            Manifest::parse(&first_format.replace(" 7012", ""))
                .has_file_with_contents("1.html", b"one")
        );
        assert_eq!(
            Manifest::parse(&text.replace("format 3", "format 4")),
            Manifest::default()
        );
        assert!(record.has_file_with_contents("1.html", b"one"));
        record.add_file("2.html", b"a\nb");
        assert!(record.has_file_with_contents("2.html", b"a\r\nb"));
        assert!(
            !record.has_file_with_contents("1.html", b"two")
                && !record.has_file_with_contents("de/a b.html", b"one")
        );
    }

    #[test]
    fn a_damaged_record_never_names_a_file_elsewhere() {
        let hash = checksum(b"");
        for name in ["", "../1.html", "a/../../b", "/etc/passwd", ".git", "a\\b"] {
            let record = Manifest::parse(&format!("{hash} {name}"));
            assert_eq!(record, Manifest::default(), "{name}");
        }
    }
}
