//! Prints the deck to a PDF file, with a browser that is installed on this machine.

use crate::cli::arguments::Options;
use crate::cli::core::build::{
    PRINT_NOTES_HINT, build_and_report, check_safe_to_overwrite, read_build_inputs,
    report_omitted_notes,
};
use crate::cli::core::export_file::default_file;
use crate::cli::core::fs::disk;
use crate::cli::core::fs::files;
use crate::cli::core::images::warn_if_too_large;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_unless_quiet, print_warning};
use crate::cli::export::browser::{Browser, Rendered};
use crate::cli::export::checksum::{append_checksum_trailer, has_valid_checksum_trailer};
use crate::cli::failure::Failure;
use generator::archive;
use generator::page::documents::links;
use generator::site::{BuildOptions, DeckReader, Site};
use std::path::PathBuf;

/// The document that contains the deck for paper.
const PRINT_PAGE: &str = "print.html";
/// The countries that use the paper size Letter, as listed in Unicode's CLDR. All others use A4.
const LETTER_COUNTRIES: [&str; 14] = [
    "BZ", "CA", "CL", "CO", "CR", "GT", "MX", "NI", "PA", "PH", "PR", "SV", "US", "VE",
];

/// Prints the deck in one of the layouts that the printable document offers, in the language of the
/// deck or in another one.
pub fn print_deck_to_pdf(
    options: &Options,
    file: Option<PathBuf>,
    layout: &str,
    language: Option<&str>,
) -> Result<(), Failure> {
    let extras = BuildOptions {
        notes: layout == "notes",
        ..BuildOptions::default()
    };
    let inputs = read_build_inputs(options, extras)?;
    let mut site = build_and_report(options, &DeckReader::new(&inputs), None)?;
    files::save_search_cache(&options.content, &inputs.checks, &site.checks);

    if let Some(language) = language {
        site = site
            .translations
            .remove(language)
            .ok_or_else(|| missing_translation_error(language))?;
    }

    let file = file.unwrap_or_else(|| {
        default_file(options, &archive::folder_name_for_title(&site.title), "pdf")
    });
    check_safe_to_overwrite(&file, "a document", has_valid_checksum_trailer)?;

    let printed = print_site(&site, layout)?;
    if let Some(advice) = printed.advice() {
        print_warning(options, &advice);
    }
    let document = printed.bytes;
    disk::write_atomically(&file, &document)?;
    warn_if_too_large(options, &site, &file, &document);
    report_omitted_notes(options, site.omits_notes(), PRINT_NOTES_HINT)?;
    let hint = if layout == "stories" {
        " (a handout; `--print screen` gives the slides as presented)"
    } else {
        ""
    };
    print_unless_quiet(
        options,
        &format!("{}, {} kB{hint}\n", file.shown(), document.len() / 1000),
    )
}

/// Returns a site as a PDF document.
fn print_site(site: &Site, layout: &str) -> Result<Rendered, Failure> {
    let page = site.files[PRINT_PAGE].standalone_text();
    let page = links::make_links_absolute_or_disable(&page, &site.address);
    print_page(&page, layout)
}

/// Returns a page as a PDF document. `layout` is the fragment of its address.
pub fn print_page(page: &str, layout: &str) -> Result<Rendered, Failure> {
    let mut browser = Browser::find_installed()?;
    // Without a window, browsers know no printer, and use Letter everywhere.
    let page = page.replacen(
        "<html ",
        &format!("<html data-paper=\"{}\" ", system_paper_size()),
        1,
    );
    browser.write_temporary_page(PRINT_PAGE, prepare_headings_for_bookmarks(&page).as_bytes())?;
    let mut document = browser.print_to_pdf(&format!("{PRINT_PAGE}#{layout}"))?;
    document.bytes = append_checksum_trailer(&document.bytes);
    Ok(document)
}

/// Chromium makes a bookmark from the characters that it draws for a heading, and draws no space
/// where a line breaks. So the style preserves spaces in `[data-bookmark]`, and we collapse them.
pub fn prepare_headings_for_bookmarks(page: &str) -> String {
    let mut page = page.to_string();
    // In a quiz, the questions are the headings.
    for (tag, class) in [("h1", ""), ("h2", ""), ("p", " class=\"question\"")] {
        let (open, close) = (format!("<{tag}{class}>"), format!("</{tag}>"));
        let mut parts = page.split(&open);
        let mut marked = parts.next().unwrap_or_default().to_string();
        for part in parts {
            let Some((heading, rest)) = part.split_once(&close) else {
                marked.extend([&open, part]);
                continue;
            };
            let words: Vec<&str> = heading.split_ascii_whitespace().collect();
            // A forced break gets exactly one space, before it, so the bookmark keeps its words
            // apart.
            let heading = words
                .join(" ")
                .replace("<br> ", "<br>")
                .replace(" <br>", "<br>");
            let heading = heading.replace("<br>", " <br>");
            marked += &format!("<{tag}{class} data-bookmark>{heading}{close}{rest}");
        }
        page = marked;
    }
    page
}

/// Returns the paper size of the country that this machine is set up for.
fn system_paper_size() -> &'static str {
    // As in POSIX, `LC_ALL` overrides `LC_PAPER`, and an empty variable counts as unset.
    let named = ["LC_ALL", "LC_PAPER"]
        .map(std::env::var)
        .into_iter()
        .flatten()
        .find(|name| !name.is_empty());
    paper_size_for_locale(&named.or_else(sys_locale::get_locale).unwrap_or_default())
}

/// Returns the paper size of a locale, such as `en_US.UTF-8` or `en-US`.
fn paper_size_for_locale(locale: &str) -> &'static str {
    let mut parts = locale.split(['_', '-', '.', '@']);
    if parts.any(|part| LETTER_COUNTRIES.contains(&part)) {
        "letter"
    } else {
        "A4"
    }
}

/// Returns the error for a language that the deck does not have.
pub fn missing_translation_error(language: &str) -> Failure {
    Failure::Usage(format!(
        "the deck has no translation into `{language}`; run `synod translate {language}` to start \
         one"
    ))
}

#[cfg(test)]
mod tests {
    use super::{paper_size_for_locale, prepare_headings_for_bookmarks};

    #[test]
    fn headings_have_one_space_wherever_a_line_may_break() {
        let page = prepare_headings_for_bookmarks("<h1> a  b<br>\nc</h1><p>d  e<h2>f</h2><h2>");
        assert_eq!(
            page,
            "<h1 data-bookmark>a b <br>c</h1><p>d  e<h2 data-bookmark>f</h2><h2>"
        );
    }

    #[test]
    fn a_document_has_the_paper_of_the_country() {
        for (locale, paper) in [
            ("en_US.UTF-8", "letter"),
            ("es-MX", "letter"),
            ("de_DE@euro", "A4"),
            ("en-GB", "A4"),
            ("C.UTF-8", "A4"),
            ("", "A4"),
        ] {
            assert_eq!(paper_size_for_locale(locale), paper, "{locale}");
        }
    }
}
