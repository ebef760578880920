//! Packs files into a ZIP archive and unpacks them. The same files always give the same bytes.

use checker::threads;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io::{Cursor, Read, Write};
use unicode_normalization::char::is_combining_mark;
use zip::result::{ZipError, ZipResult};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipArchive, ZipWriter};

pub use zip::DateTime;

/// The name of the guide that explains how to open the deck.
pub(crate) const GUIDE_FILE: &str = "HOW-TO-OPEN.txt";

/// The ID of the extra field that has the time of a file in UTC.
const EXTENDED_TIMESTAMP: u16 = 0x5455;

/// Files by their path.
pub type Files = BTreeMap<String, Vec<u8>>;

/// The maximum size of all files in an archive that somebody opens, in bytes. A deck can have 64 MB
/// of images beside its texts.
const UNPACKED_MAX: u64 = 128 << 20;
/// The maximum number of its files and folders.
const ENTRIES_MAX: usize = 20_000;

/// The size of a file above which it is compressed with less effort, in bytes.
const THOROUGH_BYTES_MAX: u64 = 400_000;

/// How many files are compressed at once, each on a thread of its own.
const FILES_AT_ONCE: usize = 8;

/// How long the name of a deck's folder may be: with an extension it must fit into 255 bytes, and
/// with the names of pages and of a folder to unpack it in, into the 260 characters of a path on
/// Windows.
const FOLDER_BYTES_MAX: usize = 100;

/// Packs these files into one folder of a ZIP archive, with a guide on how to open them.
///
/// # Errors
///
/// If the archive would be too large for the format.
pub fn pack_with_guide<'f>(
    folder: &str,
    title: &str,
    files: impl IntoIterator<Item = (String, Cow<'f, [u8]>)>,
) -> ZipResult<Vec<u8>> {
    let guide = (
        GUIDE_FILE.to_string(),
        how_to_open_guide(title).into_bytes().into(),
    );
    write_zip(folder, [guide].into_iter().chain(files))
}

/// Packs only these files into one folder of a ZIP archive.
///
/// # Errors
///
/// If the archive would be too large for the format.
pub fn pack(folder: &str, files: &Files) -> ZipResult<Vec<u8>> {
    write_zip(folder, borrowed_file_entries(files))
}

/// Returns the name and the borrowed bytes of each file.
pub fn borrowed_file_entries(files: &Files) -> impl Iterator<Item = (String, Cow<'_, [u8]>)> {
    files
        .iter()
        .map(|(name, bytes)| (name.clone(), bytes.into()))
}

/// Writes an archive. Every file gets the date 1980-01-01, the earliest that the format knows, so
/// that the same files give the same bytes.
fn write_zip<'a>(
    folder: &str,
    files: impl Iterator<Item = (String, Cow<'a, [u8]>)>,
) -> ZipResult<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));

    let mut files = files.peekable();
    while files.peek().is_some() {
        threads::scope(|scope| {
            let batch = files.by_ref().take(FILES_AT_ONCE);
            let jobs = Vec::from_iter(batch.map(|(name, bytes)| {
                scope.spawn(move || compress_file(&format!("{folder}/{name}"), &bytes))
            }));
            jobs.into_iter().try_for_each(|job| {
                archive.merge_archive(job.join().expect("compressing does not panic")?)
            })
        })?;
    }

    Ok(archive.finish()?.into_inner())
}

/// Returns an archive with one file, which another archive can take without compressing it again.
fn compress_file(path: &str, bytes: &[u8]) -> ZipResult<ZipArchive<Cursor<Vec<u8>>>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    archive.start_file(path, file_options(path, bytes.len() as u64))?;
    archive.write_all(bytes)?;
    archive.finish_into_readable()
}

fn file_options(name: &str, n_bytes: u64) -> SimpleFileOptions {
    let (method, level) = match name.rsplit('.').next() {
        Some("avif" | "jpg" | "webp") => (CompressionMethod::Stored, None),
        // Most of such a page is an image in Base64, where looking for repetitions is in vain.
        _ if n_bytes > THOROUGH_BYTES_MAX => (CompressionMethod::Deflated, Some(2)),
        _ => (CompressionMethod::Deflated, None),
    };
    SimpleFileOptions::default()
        // By default, each entry names the system that wrote it, so the bytes would differ.
        .system(zip::System::Unix)
        .compression_method(method)
        .compression_level(level)
        .last_modified_time(DateTime::default())
        .unix_permissions(0o644)
}

/// Returns an archive in which all files have another date. Programs read `date` as local time, so
/// `unix_seconds` gives the same moment for all zones.
///
/// # Errors
///
/// If these bytes are no archive.
pub fn set_date(archive: &[u8], date: DateTime, unix_seconds: u32) -> ZipResult<Vec<u8>> {
    // The first byte says that only the time of the last change follows.
    let timestamp = [&[1_u8][..], &unix_seconds.to_le_bytes()[..]].concat();

    let mut archive = ZipArchive::new(Cursor::new(archive))?;
    let mut dated = ZipWriter::new(Cursor::new(Vec::new()));
    for index in 0..archive.len() {
        let mut file = archive.by_index(index)?;
        let options = file_options(&file.name()?, file.size());
        let mut options = options.last_modified_time(date).into_full_options();
        options.add_extra_field(EXTENDED_TIMESTAMP, &timestamp, false)?;
        dated.start_file(file.name()?, options)?;
        std::io::copy(&mut file, &mut dated)?;
    }
    Ok(dated.finish()?.into_inner())
}

/// Returns the files in a ZIP archive, however it was made.
///
/// # Errors
///
/// If these bytes are no archive, or if its files are too large for a deck.
pub fn unpack(bytes: &[u8]) -> ZipResult<Files> {
    let mut archive = ZipArchive::new(Cursor::new(bytes))?;
    if archive.len() > ENTRIES_MAX {
        let message = format!("it has more than {ENTRIES_MAX} files");
        return Err(ZipError::InvalidArchive(message.into()));
    }
    let mut files = Files::new();
    let mut bytes_left = UNPACKED_MAX;

    for index in 0..archive.len() {
        let file = archive.by_index(index)?;
        // A name that leads out of the folder has no meaning here.
        let Some(name) = file.enclosed_name().filter(|_| file.is_file()) else {
            continue;
        };
        let name = name.to_string_lossy().replace('\\', "/");

        let mut contents = Vec::new();
        // The size in the header may lie. One byte more than allowed reveals a file that is too
        // large.
        file.take(bytes_left + 1).read_to_end(&mut contents)?;
        let size = contents.len() as u64;
        bytes_left = bytes_left.checked_sub(size).ok_or_else(|| {
            let mebibytes = UNPACKED_MAX >> 20;
            ZipError::InvalidArchive(
                format!("it is larger than {mebibytes} MiB when unpacked").into(),
            )
        })?;
        files.insert(name, contents);
    }
    Ok(files)
}

/// Returns whether these bytes are an archive that Synod made for readers. One to which somebody
/// has added a file is not: that file has another date than the rest.
pub fn is_synod_archive(bytes: &[u8]) -> bool {
    let Ok(mut archive) = ZipArchive::new(Cursor::new(bytes)) else {
        return false;
    };

    // `pack_with_guide` always writes the guide first.
    let first = archive.by_index_raw(0).ok();
    let guide = first.filter(|file| file.name().is_ok_and(|name| name.ends_with(GUIDE_FILE)));
    let date = guide.and_then(|file| file.last_modified());
    date.is_some()
        && (0..archive.len()).all(|index| {
            let file = archive.by_index_raw(index);
            file.is_ok_and(|file| file.last_modified() == date)
        })
}

fn how_to_open_guide(title: &str) -> String {
    format!(
        "{title}\n\n\
         1. Unpack this archive. (Looking into it without unpacking shows one page at a time.)\n\
         2. Open index.html with any browser. No network is needed.\n\n\
         On an iPhone or iPad, you can read everything, but nothing plays: it opens files without\n\
         JavaScript. Open the slides on a computer, or ask for a link to them on the web.\n\n\
         To give a talk, open present.html. For paper, open print.html and print it. In a course,\n\
         these are in the folder of each lesson.\n"
    )
}

/// Returns the name of a deck's folder in its archive, and of the archive: its title in lower case,
/// with dashes for all but letters and digits, in a length and a form that every system accepts.
pub fn folder_name_for_title(title: &str) -> String {
    // In Hindi or Thai, many vowels and tones are marks on a letter. Persian has joiners in words.
    let is_in_word = |sign: char| {
        sign.is_alphanumeric() || is_combining_mark(sign) || "\u{200c}\u{200d}".contains(sign)
    };
    let words: Vec<String> = title
        .split(|sign| !is_in_word(sign))
        .filter(|word| word.contains(char::is_alphanumeric))
        .map(str::to_lowercase)
        .collect();
    let name = words.join("-");
    let name = name[..name.floor_char_boundary(FOLDER_BYTES_MAX)].trim_end_matches('-');

    if name.is_empty() {
        return "deck".to_string();
    }

    // Windows reserves `con`, and `con.zip` too, for a device, whatever folder they are in.
    let is_device = ["con", "prn", "aux", "nul"].contains(&name) || is_windows_port_name(name);
    if is_device {
        format!("{name}-deck")
    } else {
        name.to_string()
    }
}

/// Returns whether Windows reserves this name for a port: `com1`, `lpt3`.
fn is_windows_port_name(name: &str) -> bool {
    let number = name
        .strip_prefix("com")
        .or_else(|| name.strip_prefix("lpt"));
    number.is_some_and(|number| number.chars().count() == 1)
}

#[cfg(test)]
mod tests {
    use super::{borrowed_file_entries, folder_name_for_title, is_synod_archive, pack_with_guide};
    use std::collections::BTreeMap;
    use std::io::{Cursor, Read};

    #[test]
    fn what_goes_in_comes_out_and_twice_the_same() {
        let files: BTreeMap<String, Vec<u8>> = [
            ("1.html".to_string(), b"one".repeat(1_000)),
            ("index.html".to_string(), Vec::new()),
        ]
        .into();
        let bytes = pack_with_guide("a-deck", "A deck", borrowed_file_entries(&files))
            .expect("it is small");
        assert_eq!(
            bytes,
            pack_with_guide("a-deck", "A deck", borrowed_file_entries(&files))
                .expect("it is small")
        );
        // In the central directory, the sixth byte of an entry is its system, and 3 is Unix.
        let entry = bytes.windows(6).find(|it| it.starts_with(b"PK\x01\x02"));
        assert_eq!(entry.map(|entry| entry[5]), Some(3));
        let mut archive = zip::ZipArchive::new(Cursor::new(bytes)).expect("it is an archive");
        let mut text = String::new();
        for (name, bytes) in &files {
            let mut file = archive
                .by_name(&format!("a-deck/{name}"))
                .expect("it is there");
            let mut there = Vec::new();
            file.read_to_end(&mut there).expect("it can be read");
            assert_eq!(there, *bytes);
        }
        let mut guide = archive
            .by_name("a-deck/HOW-TO-OPEN.txt")
            .expect("it is there");
        guide.read_to_string(&mut text).expect("it is text");
        assert!(text.starts_with("A deck\n"));
    }

    #[test]
    fn an_archive_with_too_many_files_is_refused() {
        let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
        let options = zip::write::SimpleFileOptions::default();
        for number in 0..=super::ENTRIES_MAX {
            archive
                .add_directory(number.to_string(), options)
                .expect("it is new");
        }
        let bytes = archive.finish().expect("it is small").into_inner();
        let error = super::unpack(&bytes).expect_err("it is too large");
        assert!(error.to_string().contains("more than 20000 files"));
    }

    #[test]
    fn folders_have_plain_names() {
        for (title, expected) in [
            ("Paxos, one step at a time", "paxos-one-step-at-a-time"),
            ("Größe ../x", "größe-x"),
            ("हिन्दी की कक्षा", "हिन्दी-की-कक्षा"),
            ("น้ำที่ดี", "น้ำที่ดี"),
            ("Cafe\u{301} ❤\u{fe0f}", "cafe\u{301}"),
            ("…", "deck"),
            ("CON", "con-deck"),
            ("Com1.", "com1-deck"),
            ("lpt¹", "lpt¹-deck"),
            ("Com 1", "com-1"),
            ("Contact", "contact"),
            (" . trailing . ", "trailing"),
        ] {
            assert_eq!(folder_name_for_title(title), expected);
        }
        assert_eq!(folder_name_for_title(&"x".repeat(250)), "x".repeat(100));
        assert_eq!(
            folder_name_for_title(&format!("{} y", "é".repeat(50))),
            "é".repeat(50)
        );
    }

    #[test]
    fn an_archive_of_ours_is_known_until_somebody_adds_a_file() {
        let ours = pack_with_guide(&"x".repeat(100), "A deck", []).expect("it is small");
        assert!(is_synod_archive(&ours));
        for other in [
            &ours[..20],
            &ours[1..],
            b"",
            b"PK\x03\x04 and more",
            &[0; 200],
        ] {
            assert!(!is_synod_archive(other));
        }
        let mut more = zip::ZipWriter::new_append(Cursor::new(ours)).expect("it is an archive");
        let dated = zip::DateTime::from_date_and_time(2026, 12, 17, 0, 0, 0).expect("it is a date");
        let options = zip::write::SimpleFileOptions::default().last_modified_time(dated);
        more.start_file("photo.jpg", options).expect("it is new");
        assert!(!is_synod_archive(
            &more.finish().expect("it is small").into_inner()
        ));
    }
}
