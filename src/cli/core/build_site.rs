//! Turns several decks into one folder each and a front page that links to them. Writes everything
//! or nothing.

use crate::cli::arguments::{DeckFolder, Options, SiteOptions};
use crate::cli::core::build::{
    NOTES_HINT, WithdrawnLesson, build_and_report, commit_staged_output, describe_baking,
    format_changed_files, print_if_build_failed, read_build_inputs, report_omitted_notes,
    stage_site_files,
};
use crate::cli::core::fs::course::read_course;
use crate::cli::core::fs::disk;
use crate::cli::core::fs::files;
use crate::cli::core::fs::locate;
use crate::cli::core::fs::manifest::read_deck_manifest;
use crate::cli::core::fs::output::{self, OutputChanges, OutputKind, StagedOutput};
use crate::cli::core::fs::studio::read_studio_files;
use crate::cli::core::fs::withdrawn::{find_stray_lessons, refuse_leftovers};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_diagnostics, print_unless_quiet, print_warning};
use crate::cli::export::previews;
use crate::cli::export::screen::{ScreenFormat, render_page_of_built_deck};
use crate::cli::export::source_archive::pack_public_source;
use crate::cli::failure::Failure;
use diagnostic::{Diagnostic, Diagnostics, Source, format_count_with_noun};
use generator::archive::{self, Files};
use generator::page::context::Card;
use generator::page::course::series::{
    SOURCE_ARCHIVE, STUDIO_FOLDER, Series, SiteDeck, url_to_copy_deck_in_studio,
};
use generator::site::course::{Course, build_redirects, check_links_between_lessons};
use generator::site::front_page::build_front_page;
use generator::site::read::files::translation_languages;
use generator::site::screen::Selection;
use generator::site::{BuildOptions, DeckReader, Folder, Inputs, Site};
use std::path::Path;
use std::time::Instant;

/// The title of a site that has none.
const DEFAULT_TITLE: &str = "Lessons";

/// Where a site goes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Destination {
    OutputFolder,
    /// An archive has neither `deck.html` nor images for link previews.
    Archive,
}

/// A site in memory.
struct BuiltSite {
    decks: Vec<DeckFolder>,
    deck_options: Vec<Options>,
    sites: Vec<Site>,
    /// The front page, the search, and the redirects from decks that no longer exist.
    front: Site,
}

/// A site whose files are ready to be moved into place.
struct StagedSite {
    front: StagedOutput,
    decks: Vec<StagedOutput>,
    withdrawn: Vec<WithdrawnLesson>,
}

/// Builds the course in memory, with the files of each lesson below its name. Also returns whether
/// speaker notes are left out.
pub fn build_course_as_one_site(options: &Options, notes: bool) -> Result<(Site, bool), Failure> {
    let site = SiteOptions {
        notes,
        ..SiteOptions::default()
    };
    let mut built = build_in_memory(options, &site, Destination::Archive)?;
    for (deck, site) in built.decks.iter().zip(&built.sites) {
        let files = site.all_files().into_iter();
        let files = files.map(|(path, file)| (format!("{}/{path}", deck.name), file.clone()));
        built.front.files.extend(files);
        built.front.images.extend_from_slice(&site.images);
    }
    Ok((built.front, built.sites.iter().any(Site::omits_notes)))
}

fn build_in_memory(
    options: &Options,
    site: &SiteOptions,
    destination: Destination,
) -> Result<BuiltSite, Failure> {
    let (course, decks) = match site.decks.is_empty() {
        true => read_course(options)?,
        false => (Course::default(), site.decks.clone()),
    };
    let deck_options: Vec<Options> = decks
        .iter()
        .map(|deck| options_for_series_deck(options, deck))
        .collect();
    for deck_options in deck_options
        .iter()
        .filter(|_| destination == Destination::OutputFolder)
    {
        output::check_output_disjoint_from_inputs(
            &options.out,
            &locate::input_paths(deck_options),
        )?;
        disk::reject_symlink(&deck_options.out)?;
    }

    for deck in decks.iter().filter(|it| it.name.contains('.')) {
        let (name, other) = (&deck.name, deck.name.replace('.', "-"));
        let warning = format!(
            "some hosts take the lesson `{name}` for a file, because of its dot; list it as \
             `{other}=FOLDER`"
        );
        print_warning(options, &warning);
    }

    let readers = read_series_inputs(&deck_options, &decks, site, destination)?;
    // The pages that the decks share use the templates of the first.
    let templates = readers[0].inputs().templates.clone();
    for reader in readers.iter().filter(|_| site.studio.is_some()) {
        print_diagnostics(
            options,
            &warn_about_scripts_beside_studio(&reader.inputs().templates),
        );
    }
    let folders: Vec<&str> = decks.iter().map(|deck| deck.name.as_str()).collect();
    let mut sites = build_all_decks(&deck_options, readers, &folders, site.downloads)?;
    for (site, lesson) in sites.iter_mut().zip(&course.lessons) {
        site.card.part.clone_from(&lesson.part);
    }

    let named: Vec<(&str, &Site)> = folders.iter().copied().zip(&sites).collect();
    let cards = named
        .iter()
        .map(|(name, it)| (name.to_string(), it.card.clone()));
    let cards: Vec<(String, Card)> = cards.collect();
    let title = site.title.as_ref().or(course.title.as_ref());
    let title = title.map_or(DEFAULT_TITLE, String::as_str);
    let mut diagnostics = Diagnostics::new();
    check_links_between_lessons(&course, &named, &mut diagnostics);
    let redirects = build_redirects(&course, &named, &templates, &mut diagnostics);
    let front = build_front_page(&templates, title, &site.links, &cards, &mut diagnostics);
    print_diagnostics(options, &diagnostics);
    let mut front = front.ok_or(Failure::Content)?;

    for (path, page) in redirects {
        let (folder, name) = path.split_once('/').unwrap_or_default();
        match folders.iter().position(|it| *it == folder) {
            Some(index) => sites[index].files.insert(name.to_string(), page),
            None => front.files.insert(path, page),
        };
    }
    Ok(BuiltSite {
        decks,
        deck_options,
        sites,
        front,
    })
}

/// Builds the decks into folders inside `--out`, and a front page that links to them.
pub fn build_multi_deck_site(options: &Options, site: &SiteOptions) -> Result<(), Failure> {
    let started = Instant::now();
    let studio = site.studio.as_deref().map(read_studio_files).transpose()?;
    let BuiltSite {
        decks,
        deck_options,
        mut sites,
        front,
    } = build_in_memory(options, site, Destination::OutputFolder)?;
    for (deck_options, site) in deck_options.iter().zip(&mut sites) {
        previews::add_link_preview_images(deck_options, site, true)?;
    }

    let staged = stage_site(options, &decks, &deck_options, &sites, &front)?;

    let mut text = String::new();
    for (((deck, deck_options), site), staged) in decks
        .iter()
        .zip(&deck_options)
        .zip(&sites)
        .zip(staged.decks)
    {
        let changes = commit_staged_output(deck_options, staged)?;
        text.push_str(&format_changed_files(deck_options, &changes));
        text.push_str(&format!(
            "{}: {}\n",
            deck.name,
            format_build_summary(site, &changes)
        ));
    }
    if let Some(files) = studio {
        write_studio(options, &files)?;
    }
    // The front page comes last, so that it never links to a deck that is not there yet.
    let changes = commit_staged_output(options, staged.front)?;
    text.push_str(&format_changed_files(options, &changes));
    for lesson in staged.withdrawn {
        text.push_str(&lesson.remove()?);
    }

    report_omitted_notes(options, sites.iter().any(Site::omits_notes), NOTES_HINT)?;
    let (n_decks, out) = (
        format_count_with_noun(decks.len(), "deck"),
        options.out.shown(),
    );
    let ms = started.elapsed().as_secs_f64() * 1000.0;
    print_unless_quiet(options, &format!("{text}{n_decks} in {out}, {ms:.1} ms\n"))
}

/// Writes the drafts of a whole site. Fails if any of its folders has files that must not stay.
fn stage_site(
    options: &Options,
    decks: &[DeckFolder],
    deck_options: &[Options],
    sites: &[Site],
    front: &Site,
) -> Result<StagedSite, Failure> {
    // The folder around the others comes first, so that two commands that build the same decks in a
    // different order cannot wait for each other.
    let mut staged_front = stage_site_files(options, front)?;
    let earlier_front = read_deck_manifest(&options.out);
    // A lesson that is back has replaced the redirects from its pages.
    staged_front.spare_files(|path| {
        let (folder, page) = path.split_once('/').unwrap_or_default();
        let mut lessons = decks.iter().zip(sites);
        lessons.any(|(deck, site)| deck.name == folder && site.all_files().contains_key(page))
    });

    let current: Vec<&Path> = deck_options.iter().map(|deck| deck.out.as_path()).collect();
    let strays = find_stray_lessons(&options.out, &current);
    let mut withdrawn = Vec::new();
    for name in strays.withdrawn {
        let mut lesson = WithdrawnLesson::stage(options, name.clone())?;
        // Some of its pages may become redirects.
        let is_redirect = |page: &str| front.files.contains_key(&format!("{name}/{page}"));
        lesson.output.spare_files(is_redirect);
        withdrawn.push(lesson);
    }

    let mut staged = Vec::new();
    for ((deck, options), site) in decks.iter().zip(deck_options).zip(sites) {
        let mut lesson = stage_site_files(options, site)?;
        // The other redirects from its absence are removed with the files of the front page.
        lesson.spare_files(|page| earlier_front.has_file(&format!("{}/{page}", deck.name)));
        staged.push(lesson);
    }

    let outputs = withdrawn.iter().map(|lesson| &lesson.output);
    let outputs = outputs.chain(&staged).chain([&staged_front]);
    let unknown = strays.unknown.iter().map(|name| options.out.join(name));
    refuse_leftovers(unknown.chain(outputs.flat_map(StagedOutput::leftovers)))?;
    Ok(StagedSite {
        front: staged_front,
        decks: staged,
        withdrawn,
    })
}

fn write_studio(options: &Options, files: &Files) -> Result<(), Failure> {
    let folder = options.out.join(STUDIO_FOLDER);
    let entries = archive::borrowed_file_entries(files);
    StagedOutput::prepare(&folder, OutputKind::Deck, entries, options.quiet)?.move_into_place()?;
    Ok(())
}

/// Returns how many slides a deck has and bakes, and how many files were written and removed.
fn format_build_summary(site: &Site, changes: &OutputChanges) -> String {
    let slides = format_count_with_noun(site.card.n_slides, "slide");
    let written = format_count_with_noun(changes.written.len(), "file");
    let removed = changes.removed.len();
    let baked = describe_baking(site).map_or(String::new(), |text| format!(", {text}"));
    format!("{slides}, {written} written, {removed} removed{baked}")
}

/// Reads the inputs of all decks, and gives each the title and folder of the next one.
fn read_series_inputs(
    deck_options: &[Options],
    decks: &[DeckFolder],
    site: &SiteOptions,
    destination: Destination,
) -> Result<Vec<DeckReader<'static>>, Failure> {
    let mut readers = deck_options
        .iter()
        .map(|options| {
            let extras = BuildOptions {
                notes: site.notes,
                single: destination == Destination::OutputFolder
                    && output::has_single_file_deck(&options.out),
                ..BuildOptions::default()
            };
            read_build_inputs(options, extras).map(DeckReader::from_owned)
        })
        .collect::<Result<Vec<_>, Failure>>()?;

    let titles: Vec<Option<String>> = readers.iter().map(DeckReader::title).collect();
    for (index, reader) in readers.iter_mut().enumerate() {
        let next = decks
            .get(index + 1)
            .zip(titles.get(index + 1).cloned().flatten())
            .map(|(deck, title)| (deck.name.clone(), title));
        let studio = if site.studio.is_some() {
            url_to_copy_deck_in_studio(&decks[index].name)
        } else {
            String::new()
        };
        reader.place_in_series(Series {
            nth: index,
            next,
            studio,
        });
    }
    Ok(readers)
}

/// Returns the options for building one of the decks.
fn options_for_series_deck(options: &Options, deck: &DeckFolder) -> Options {
    let mut options = locate::options_for_deck(options, &deck.content);
    options.out.push(&deck.name);
    // A course lists its lessons itself, so hints about naming a table do not apply.
    options.table_command = None;
    options
}

/// Builds all decks, and reports the errors of each. If any has some, nothing is written.
fn build_all_decks(
    deck_options: &[Options],
    readers: Vec<DeckReader<'_>>,
    folders: &[&str],
    downloads: bool,
) -> Result<Vec<Site>, Failure> {
    let inputs = || readers.iter().map(DeckReader::inputs);
    let originals = if downloads {
        inputs().cloned().collect()
    } else {
        Vec::new()
    };
    let describe = |(folder, inputs): (&&str, &Inputs)| SiteDeck {
        folder: folder.to_string(),
        translations: (translation_languages(&inputs.content).into_iter())
            .map(String::from)
            .collect(),
    };
    let decks: Vec<SiteDeck> = folders.iter().zip(inputs()).map(describe).collect();
    let sites = deck_options
        .iter()
        .zip(readers)
        .map(|(deck_options, reader)| build_deck_for_publishing(deck_options, &reader, &decks));
    // The first failure must not keep the others from being built.
    let sites: Vec<Result<Site, Failure>> = sites.collect();

    let sites: Result<Vec<Site>, Failure> = sites.into_iter().collect();
    let mut sites = sites.inspect_err(print_if_build_failed)?;

    for ((options, inputs), site) in deck_options.iter().zip(originals).zip(&mut sites) {
        add_downloads(options, &inputs, site)?;
    }
    Ok(sites)
}

/// Adds a PowerPoint file and a PDF file to a deck, and links to them to its card.
fn add_downloads(options: &Options, inputs: &Inputs, site: &mut Site) -> Result<(), Failure> {
    let stem = archive::folder_name_for_title(&site.title);
    for format in [ScreenFormat::PowerPoint, ScreenFormat::Pdf] {
        let selection = Selection {
            notes: inputs.extras.notes && format == ScreenFormat::PowerPoint,
            ..Selection::default()
        };
        let page = render_page_of_built_deck(options, inputs.clone(), site, selection)?;
        let name = format!("{stem}.{}", format.extension());
        let file = format.convert(&page)?;
        if let Some(advice) = file.advice() {
            print_warning(options, &format!("{name}: {advice}"));
        }
        site.files.insert(name.clone(), file.bytes.into());
        site.card.downloads.push((format.label(), name));
    }
    Ok(())
}

fn build_deck_for_publishing(
    options: &Options,
    reader: &DeckReader<'_>,
    decks: &[SiteDeck],
) -> Result<Site, Failure> {
    let inputs = reader.inputs();
    let mut site = build_and_report(options, reader, Some(decks))?;
    files::save_search_cache(&options.content, &inputs.checks, &site.checks);

    if site.card.change {
        let archive = pack_public_source(options, inputs, &site)?;
        site.files
            .insert(SOURCE_ARCHIVE.to_string(), archive.into());
    }
    Ok(site)
}

/// Warns about the templates that run scripts on the same website as the studio.
fn warn_about_scripts_beside_studio(templates: &Folder) -> Diagnostics {
    let paths = templates.files.keys();
    let first = paths
        .filter(|path| path.ends_with(".js") || path.ends_with(".html"))
        .take(1);
    let warn = |path| {
        let file = Source::new(format!("{}/{path}", templates.name), "");
        let message = "custom templates and scripts on the same site as the studio can read every \
                       lesson that a visitor has saved in it";
        let help = "review them if someone else wrote them, or host the studio on another site";
        Diagnostic::warning(file.span(0..0), message).help(help)
    };
    first.map(warn).collect()
}

#[cfg(test)]
mod tests {
    use generator::site::Folder;

    #[test]
    fn scripts_beside_the_studio_are_reported_but_themes_are_not() {
        for (path, expected) in [
            ("bundles/first.js", 1),
            ("page.html", 1),
            ("theme/a.css", 0),
        ] {
            let templates = Folder {
                name: "templates".into(),
                files: [(path.into(), Vec::new())].into(),
            };
            assert_eq!(
                super::warn_about_scripts_beside_studio(&templates).len(),
                expected
            );
        }
    }
}
