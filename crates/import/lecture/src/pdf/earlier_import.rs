//! Finds the earlier version of a PDF among the files and rows of a deck.

use crate::pdf::page_files::{Files, find_unused_folder, page_path};
use crate::pdf::page_matching::{PageMatch, match_pages};
use deck::columns::SlideColumn;
use deck::slides::RawSlide;
use markup::image::pdf_page::{self, PageText};
use std::collections::{BTreeMap, BTreeSet};

/// A folder is an earlier version of a PDF if more than one in so many of its pages are still
/// there. Fewer prove nothing, because two lectures may share a few slides.
const VERSION_RATIO: usize = 2;
/// The same for a folder with the name of the PDF. Two lectures may have the same file name.
const SAME_NAME_VERSION_RATIO: usize = 3;

/// An earlier version of a PDF in a deck.
pub struct EarlierImport {
    pub folder: String,
    /// The files of its pages, in their order in that PDF.
    pub paths: Vec<String>,
    /// Those that were already gone from it, and whose slides an import has hidden.
    pub dropped: BTreeSet<String>,
    /// For each new page, the earlier one that it replaces.
    pub matches: Vec<Option<PageMatch>>,
}

impl EarlierImport {
    /// Finds the folder whose pages are most like the new ones. Without one, returns an empty
    /// import in a new folder. `name` is the folder name that fits the new PDF.
    pub fn find(name: &str, svgs: &[String], files: &Files, rows: &[&RawSlide]) -> EarlierImport {
        let new_pages: Vec<&[u8]> = svgs.iter().map(String::as_bytes).collect();
        let best = list_pages_by_folder(files)
            .into_iter()
            .filter_map(|(folder, pages)| compare_folder(folder, &pages, &new_pages, rows))
            .filter(|candidate| candidate.is_similar_enough(name))
            .max_by_key(EarlierImport::n_similar_pages);

        best.unwrap_or_else(|| EarlierImport {
            folder: find_unused_folder(name, files),
            paths: Vec::new(),
            dropped: BTreeSet::new(),
            matches: vec![None; new_pages.len()],
        })
    }

    /// Returns the path for each new page: that of its earlier version, or else an unused one.
    pub fn assign_paths(&self, files: &Files) -> Vec<String> {
        let mut unused_paths = (1..)
            .map(|id| page_path(&self.folder, id))
            .filter(|path| !files.contains_key(path));

        let mut paths = Vec::new();
        for matched in &self.matches {
            paths.push(match matched {
                Some(earlier) => self.paths[earlier.index].clone(),
                None => unused_paths.next().expect("the range of IDs has no end"),
            });
        }
        paths
    }

    fn is_similar_enough(&self, name: &str) -> bool {
        let ratio = if self.folder == name {
            SAME_NAME_VERSION_RATIO
        } else {
            VERSION_RATIO
        };
        self.n_similar_pages() * ratio > self.paths.len() - self.dropped.len()
    }

    fn n_similar_pages(&self) -> usize {
        self.matches
            .iter()
            .flatten()
            .filter(|matched| matched.is_similar)
            .count()
    }
}

/// Returns the path of the imported page that a row shows.
pub fn find_page(row: &RawSlide) -> Option<&str> {
    pdf_page::find_page_name(row.non_empty_cell(SlideColumn::Subtitle)?)
}

/// Whether a row shows the page at `path`.
pub fn shows_page(row: &RawSlide, path: &str) -> bool {
    find_page(row) == Some(path)
}

/// The file of an imported page.
struct PageFile<'f> {
    /// Its number in its PDF.
    number: usize,
    path: &'f str,
    svg: &'f [u8],
}

/// Returns the imported pages in each folder, in their order in its PDF.
fn list_pages_by_folder(files: &Files) -> BTreeMap<&str, Vec<PageFile<'_>>> {
    let mut folders: BTreeMap<&str, Vec<PageFile<'_>>> = BTreeMap::new();
    for (path, svg) in files {
        if let Some((folder, _)) = path.rsplit_once('/')
            && let Some(PageText { number, .. }) = PageText::parse(svg)
        {
            let pages = folders.entry(folder).or_default();
            pages.push(PageFile { number, path, svg });
        }
    }

    for pages in folders.values_mut() {
        pages.sort_by_key(|page| (page.number, page.path));
    }
    folders
}

/// Matches the new pages with those in a folder. Returns `None` if the deck shows none of those.
fn compare_folder(
    folder: &str,
    pages: &[PageFile<'_>],
    new_pages: &[&[u8]],
    rows: &[&RawSlide],
) -> Option<EarlierImport> {
    if !pages.iter().any(|page| has_slide(page, rows)) {
        return None;
    }

    let old_pages: Vec<&[u8]> = pages.iter().map(|page| page.svg).collect();
    let matches = match_pages(&old_pages, new_pages, &|old| has_slide(&pages[old], rows));
    let dropped = pages.iter().filter(|page| page.number == pdf_page::DROPPED);

    Some(EarlierImport {
        folder: folder.to_string(),
        paths: pages.iter().map(|page| page.path.to_string()).collect(),
        dropped: dropped.map(|page| page.path.to_string()).collect(),
        matches,
    })
}

fn has_slide(page: &PageFile<'_>, rows: &[&RawSlide]) -> bool {
    page.number != pdf_page::DROPPED && rows.iter().any(|row| shows_page(row, page.path))
}
