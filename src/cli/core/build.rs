//! Builds a deck and writes its pages, which many commands do.

use crate::cli::arguments::Options;
use crate::cli::core::fs;
use crate::cli::core::fs::missing_scenes::warn_about_missing_scenes;
use crate::cli::core::fs::output::{OutputChanges, OutputKind, StagedOutput};
use crate::cli::core::fs::withdrawn::{list_lessons_of_site, refuse_leftovers};
use crate::cli::core::images::{reuse_scaled_photos, scale_down_photos, warn_if_too_large};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{
    eprint_escaped, print_diagnostics, print_note, print_unless_quiet, print_warning,
};
use crate::cli::core::terminal::progress::{ProgressLine, VerdictFilter};
use crate::cli::export;
use crate::cli::failure::Failure;
use diagnostic::{Diagnostics, format_count_with_noun};
use generator::page::course::series::SiteDeck;
use generator::site::{self, BuildOptions, DeckReader, Inputs, Site};
use std::collections::BTreeSet;
use std::path::Path;
use std::time::{Duration, Instant};

/// How to get the speaker notes from most commands.
pub const NOTES_HINT: &str = "`--notes` includes them";
/// How to get them from `synod pdf`.
pub const PRINT_NOTES_HINT: &str = "`--print notes` prints them";

/// Reads a deck from disk, builds it, and writes its pages. This is what `cargo run` does.
pub fn build_and_write_deck(options: &Options, mut extras: BuildOptions) -> Result<(), Failure> {
    let started = Instant::now();
    fs::output::check_output_disjoint_from_inputs(&options.out, &fs::locate::input_paths(options))?;
    // Once `deck.html` exists, it must not become stale.
    extras.single |= fs::output::has_single_file_deck(&options.out);

    let inputs = read_build_inputs(options, extras)?;
    let reader = DeckReader::new(&inputs);
    let mut site = build_and_report(options, &reader, None).inspect_err(print_if_build_failed)?;

    fs::files::save_search_cache(&options.content, &inputs.checks, &site.checks);
    export::previews::add_link_preview_images(options, &mut site, true)?;

    let changes = write_site(options, &site, &BTreeSet::new())?;
    print_build_summary(options, &site, &changes, started.elapsed())?;
    report_omitted_notes(options, site.omits_notes(), NOTES_HINT)
}

/// Says that the speaker notes are left out if they are, with a `hint` on how to get them.
pub fn report_omitted_notes(
    options: &Options,
    are_omitted: bool,
    hint: &str,
) -> Result<(), Failure> {
    match are_omitted {
        true => print_unless_quiet(options, &format!("speaker notes are left out; {hint}\n")),
        false => Ok(()),
    }
}

/// Writes the pages of a deck to its output folder, and warns about those that somebody has edited.
/// The caller knows that the folder has the `current` files already.
pub fn write_site(
    options: &Options,
    site: &Site,
    current: &BTreeSet<String>,
) -> Result<OutputChanges, Failure> {
    let mut output = stage_other_files(options, site, current)?;
    output.set_table(options.table_name());
    // Without its front page, the lessons of an earlier site would stay public unnoticed.
    let mut lessons = Vec::new();
    for name in list_lessons_of_site(&options.out) {
        lessons.push(WithdrawnLesson::stage(options, name)?);
    }
    let outputs = lessons.iter().map(|lesson| &lesson.output).chain([&output]);
    refuse_leftovers(outputs.flat_map(StagedOutput::leftovers))?;
    for lesson in lessons {
        print_unless_quiet(options, &lesson.remove()?)?;
    }
    let changes = commit_staged_output(options, output)?;

    if let Some(other) = changes
        .replaced_table
        .as_ref()
        .filter(|_| !changes.written.is_empty())
    {
        let note = format!(
            "this has replaced the pages of the table `{other}` in `{}`; to keep both, give each \
             its own folder with `--out NAME`",
            options.out.shown()
        );
        print_note(options, &note);
    }
    Ok(changes)
}

/// The folder of a lesson that a site no longer has, ready to be emptied.
pub struct WithdrawnLesson {
    name: String,
    options: Options,
    pub output: StagedOutput,
}

impl WithdrawnLesson {
    /// Prepares the folder `name` in the output folder of a site.
    pub fn stage(site: &Options, name: String) -> Result<WithdrawnLesson, Failure> {
        let mut options = site.clone();
        options.out.push(&name);
        let output = stage_site_files(&options, &Site::default())?;
        Ok(WithdrawnLesson {
            name,
            options,
            output,
        })
    }

    /// Removes its files, and returns the lines that say so.
    pub fn remove(self) -> Result<String, Failure> {
        let changes = commit_staged_output(&self.options, self.output)?;
        fs::output::remove_manifest_and_empty_folder(&self.options.out)?;
        let list = format_changed_files(&self.options, &changes);
        let files = format_count_with_noun(changes.removed.len(), "file");
        Ok(format!(
            "{list}{}: no longer in the site, {files} removed\n",
            self.name
        ))
    }
}

/// Writes drafts of the pages of a deck, and of its translations, which have a folder each.
pub fn stage_site_files(options: &Options, site: &Site) -> Result<StagedOutput, Failure> {
    stage_other_files(options, site, &BTreeSet::new())
}

fn stage_other_files(
    options: &Options,
    site: &Site,
    current: &BTreeSet<String>,
) -> Result<StagedOutput, Failure> {
    let files = site.all_files().into_iter().map(|(name, file)| {
        let bytes = (!current.contains(&name)).then(|| file.bytes());
        if let Some(bytes) = &bytes {
            warn_if_too_large(options, site, &options.out.join(&name), bytes);
        }
        (name, bytes)
    });
    StagedOutput::prepare(&options.out, OutputKind::Deck, files, options.quiet)
}

/// Moves drafts to their final paths, and warns about pages that somebody has edited.
pub fn commit_staged_output(
    options: &Options,
    output: StagedOutput,
) -> Result<OutputChanges, Failure> {
    let changes = output.move_into_place()?;
    warn_about_edited_pages(options, &changes);
    Ok(changes)
}

/// Fails if there is anything at `file` that Synod did not write, because it may be the user's only
/// copy.
pub fn check_safe_to_overwrite(
    file: &Path,
    kind: &str,
    is_ours: fn(&[u8]) -> bool,
) -> Result<(), Failure> {
    match fs::disk::read_non_symlink_file(file)? {
        Some(existing) if !is_ours(&existing) => Err(Failure::System(format!(
            "`{}` is not {kind} that Synod wrote; move it, or choose another file name",
            file.shown()
        ))),
        _ => Ok(()),
    }
}

/// Reads the inputs of a deck that is to be built with these build options.
pub fn read_build_inputs(options: &Options, extras: BuildOptions) -> Result<Inputs, Failure> {
    Ok(Inputs {
        extras,
        ..fs::files::read_deck(options)?
    })
}

/// Like [`check_and_report`], for a command that goes on to use all photos.
pub fn build_and_report(
    options: &Options,
    reader: &DeckReader<'_>,
    decks: Option<&[SiteDeck]>,
) -> Result<Site, Failure> {
    check_and_report(options, reader, decks).inspect(|site| scale_down_photos(options, site))
}

/// Calls [`site::build`], and prints its progress, errors and warnings. Writes no files.
pub fn check_and_report(
    options: &Options,
    reader: &DeckReader<'_>,
    decks: Option<&[SiteDeck]>,
) -> Result<Site, Failure> {
    warn_about_missing_scenes(options, reader);

    let mut diagnostics = Diagnostics::new();
    let mut progress = ProgressLine::new(options, VerdictFilter::Uncached);
    let site = site::build(
        reader,
        decks,
        &mut |event| progress.update(event),
        &mut diagnostics,
    );

    progress.finish()?;
    print_diagnostics(options, &diagnostics);
    print_column_uses(options, reader);
    let site = site.ok_or(Failure::Content)?;
    reuse_scaled_photos(options, &site);
    Ok(site)
}

/// Prints the last line of a build whose deck has errors.
pub fn print_if_build_failed(failure: &Failure) {
    if matches!(failure, Failure::Content) {
        eprint_escaped("build failed; no files were written\n");
    }
}

/// Says how the columns of the table are read, unless they have our own names.
pub fn print_column_uses(options: &Options, reader: &DeckReader<'_>) {
    let table = reader.original_table();
    if let Some(line) = table.and_then(|table| table.describe_columns()) {
        print_note(options, &line);
    }
}

fn print_build_summary(
    options: &Options,
    site: &Site,
    changes: &OutputChanges,
    elapsed: Duration,
) -> Result<(), Failure> {
    let mut text = format_changed_files(options, changes);
    text.push_str(&format!(
        "{} in {}: {} written, {} removed, {}{:.1} ms\n",
        format_count_with_noun(site.card.n_slides, "slide"),
        options.out.shown(),
        format_count_with_noun(changes.written.len(), "file"),
        changes.removed.len(),
        describe_baking(site).map_or(String::new(), |text| text + ", "),
        elapsed.as_secs_f64() * 1000.0
    ));
    print_unless_quiet(options, &text)
}

/// Says how many of the slides that play are baked, if the deck asks for baking.
pub fn describe_baking(site: &Site) -> Option<String> {
    let playing = format_count_with_noun(site.n_slides_to_bake?, "playing slide");
    Some(format!("{} of {playing} baked", site.simulated_pages.len()))
}

/// Lists the files that a build wrote and removed, if `--verbose` is set.
pub fn format_changed_files(options: &Options, changes: &OutputChanges) -> String {
    let mut text = String::new();
    if options.verbose {
        for (verb, names) in [("wrote", &changes.written), ("removed", &changes.removed)] {
            for name in names {
                text.push_str(&format!("{verb} {}\n", options.out.join(name).shown()));
            }
        }
    }
    text
}

/// Warns about the pages that have been replaced although somebody had edited them.
fn warn_about_edited_pages(options: &Options, changes: &OutputChanges) {
    if let Some(first) = changes.edited.first() {
        let path = options.out.join(first).shown();
        let more = fs::output::and_n_more_suffix(changes.edited.len());
        let warning = format!(
            "`{path}` was edited after Synod wrote it, and has been overwritten{more}; to \
             keep a change, make it in the deck or its templates"
        );
        print_warning(options, &warning);
    }
}
