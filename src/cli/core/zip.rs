//! Packs a deck or a course into an archive, without touching the output folder.

use crate::cli::arguments::Options;
use crate::cli::core::build::{
    NOTES_HINT, build_and_report, check_safe_to_overwrite, read_build_inputs, report_omitted_notes,
};
use crate::cli::core::build_site::build_course_as_one_site;
use crate::cli::core::export_file::default_file;
use crate::cli::core::fs::course::is_course_folder;
use crate::cli::core::fs::{disk, files};
use crate::cli::core::images::warn_if_too_large;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::print_unless_quiet;
use crate::cli::failure::Failure;
use diagnostic::format_count_with_noun;
use generator::archive::{self, DateTime};
use generator::site::{BuildOptions, DeckReader, Site};
use std::path::PathBuf;
use time::UtcDateTime;

/// The first and the last date that an archive can hold, in seconds since 1970.
const DATE_RANGE: [u32; 2] = [315_532_800, u32::MAX];

pub fn zip_deck_or_course(
    options: &Options,
    file: Option<PathBuf>,
    is_course: bool,
    notes: bool,
) -> Result<(), Failure> {
    let date = read_source_date()?;
    let (site, omits_notes) = match is_course || is_course_folder(options) {
        true => build_course_as_one_site(options, notes)?,
        false => {
            let site = build_deck(options, notes)?;
            let omits_notes = site.omits_notes();
            (site, omits_notes)
        }
    };

    let folder = archive::folder_name_for_title(&site.title);
    let file = file.unwrap_or_else(|| default_file(options, &folder, "zip"));
    let bytes = archive::pack_with_guide(&folder, &site.title, site.all_bytes())
        .and_then(|bytes| match date {
            Some(seconds) => archive::set_date(&bytes, to_zip_date(seconds), seconds),
            None => Ok(bytes),
        })
        .map_err(|error| Failure::System(format!("cannot create the archive: {error}")))?;

    check_safe_to_overwrite(&file, "an archive", archive::is_synod_archive)?;
    disk::write_atomically(&file, &bytes)?;
    warn_if_too_large(options, &site, &file, &bytes);
    report_omitted_notes(options, omits_notes, NOTES_HINT)?;

    // The archive also contains the guide.
    let n_files = format_count_with_noun(site.all_files().len() + 1, "file");
    let (file, kilobytes) = (file.shown(), bytes.len() / 1000);
    print_unless_quiet(options, &format!("{n_files} in {file}, {kilobytes} kB\n"))
}

/// Reads the date for the files of an archive, in the variable that reproducible builds use. Takes
/// the nearest one that an archive can hold.
fn read_source_date() -> Result<Option<u32>, Failure> {
    let Some(value) = std::env::var_os("SOURCE_DATE_EPOCH").filter(|value| !value.is_empty())
    else {
        return Ok(None);
    };
    let value = value.to_string_lossy();
    let seconds: u64 = value.trim().parse().map_err(|_| {
        Failure::Usage(format!(
            "`SOURCE_DATE_EPOCH` is `{value}`; set it to the seconds since 1970, or unset it"
        ))
    })?;
    let [first, last] = DATE_RANGE;
    Ok(Some(u32::try_from(seconds).unwrap_or(last).max(first)))
}

/// Converts seconds since 1970 in UTC.
fn to_zip_date(seconds: u32) -> DateTime {
    let time = UtcDateTime::from_unix_timestamp(seconds.into()).expect("it is in the range");
    let (year, month, day) = time.to_calendar_date();
    let (hour, minute, second) = time.as_hms();
    let year = u16::try_from(year).expect("it is in the range");
    DateTime::from_date_and_time(year, month.into(), day, hour, minute, second)
        .expect("it is in the range")
}

fn build_deck(options: &Options, notes: bool) -> Result<Site, Failure> {
    let extras = BuildOptions {
        notes,
        ..BuildOptions::default()
    };
    let inputs = read_build_inputs(options, extras)?;
    let site = build_and_report(options, &DeckReader::new(&inputs), None)?;
    files::save_search_cache(&options.content, &inputs.checks, &site.checks);
    Ok(site)
}
