//! Finds out which pages of a newer PDF are which pages of the earlier one.
//!
//! Each pair of an old and a new page gets a score for its similarity. Three passes then match the
//! pages that have kept their order, those that have moved, and those that have been rewritten.

use markup::image::pdf_page::{self, PageText};
use std::collections::{BTreeMap, BTreeSet};

/// The similarity from which two pages in the same order are versions of each other, in percent.
const SIMILAR_MIN: usize = 45;
/// The same for a page that has moved, which needs better evidence.
const MOVED_MIN: usize = 70;
/// The part of the similarity that an equal title makes up.
const TITLE_WEIGHT: usize = 30;
/// The highest similarity of two pages without a common title.
const OTHER_TITLE_SCORE_MAX: usize = 90;
/// The score of equal drawings. It is above 100, which tells the stages of an animation apart.
const IDENTICAL_SCORE: usize = 110;
/// A word or an image is ignored if it is on more than this percentage of the pages.
const COMMON_PERCENT: usize = 75;
/// One that is on at most this many pages counts even in a short PDF.
const RARE_PAGES_MAX: usize = 2;

/// The earlier version of a page.
#[derive(Clone, Copy, Debug)]
pub struct PageMatch {
    /// Its index among the earlier pages.
    pub index: usize,
    /// Whether the two are alike. Otherwise, one has merely taken the place of the other.
    pub is_similar: bool,
    /// Whether its place among the other pages has changed.
    pub has_moved: bool,
}

/// What a page is recognized by.
struct Features<'p> {
    drawing: &'p [u8],
    title: String,
    /// Its words and its images, without those that are on most pages.
    parts: BTreeSet<Vec<u8>>,
}

/// Returns the earlier version of each new page. `has_slide` tells whether an earlier page is still
/// in the deck.
pub fn match_pages(
    old: &[&[u8]],
    new: &[&[u8]],
    has_slide: &dyn Fn(usize) -> bool,
) -> Vec<Option<PageMatch>> {
    let scores = score_all_pairs(&list_features(old), &list_features(new));
    let mut matches = align(&scores, old.len());

    let mut is_free = vec![true; old.len()];
    for matched in matches.iter().flatten() {
        is_free[matched.index] = false;
    }
    match_moved_pages(&mut matches, &scores, &mut is_free);

    let is_gone = |old_page: usize| is_free[old_page] && has_slide(old_page);
    match_rewritten_pages(&mut matches, old.len(), is_gone);
    matches
}

/// Returns a table of similarities, with a row for each new page and a column for each old one.
fn score_all_pairs(old: &[Features<'_>], new: &[Features<'_>]) -> Vec<Vec<usize>> {
    new.iter()
        .map(|page| old.iter().map(|other| similarity(page, other)).collect())
        .collect()
}

/// Pairs similar pages so that both sides keep their order, and the sum of the scores is highest.
/// This is sequence alignment by dynamic programming (Needleman–Wunsch), with no penalty for gaps.
fn align(scores: &[Vec<usize>], n_old: usize) -> Vec<Option<PageMatch>> {
    let n_new = scores.len();

    // `best[new][old]` is the highest sum for the pages from there on.
    let mut best = vec![vec![0; n_old + 1]; n_new + 1];
    for new in (0..n_new).rev() {
        for old in (0..n_old).rev() {
            let score = scores[new][old];
            let if_skipped = best[new + 1][old].max(best[new][old + 1]);
            let if_paired = score + best[new + 1][old + 1];
            best[new][old] = if score >= SIMILAR_MIN {
                if_paired.max(if_skipped)
            } else {
                if_skipped
            };
        }
    }

    // Follow the choices that give the highest sum, from the first pages to the last.
    let mut matches = vec![None; n_new];
    let mut new = 0;
    let mut old = 0;
    while new < n_new && old < n_old {
        let score = scores[new][old];
        if score >= SIMILAR_MIN && best[new][old] == score + best[new + 1][old + 1] {
            matches[new] = Some(PageMatch {
                index: old,
                is_similar: true,
                has_moved: false,
            });
            new += 1;
            old += 1;
        } else if best[new][old] == best[new][old + 1] {
            old += 1;
        } else {
            new += 1;
        }
    }
    matches
}

/// Greedily gives each unmatched page the most similar old page that is still free.
fn match_moved_pages(
    matches: &mut [Option<PageMatch>],
    scores: &[Vec<usize>],
    is_free: &mut [bool],
) {
    for (matched, scores) in matches.iter_mut().zip(scores) {
        if matched.is_some() {
            continue;
        }

        let best = (0..is_free.len())
            .filter(|old| is_free[*old])
            .max_by_key(|old| scores[*old]);
        if let Some(old) = best
            && scores[old] >= MOVED_MIN
        {
            is_free[old] = false;
            *matched = Some(PageMatch {
                index: old,
                is_similar: true,
                has_moved: true,
            });
        }
    }
}

/// A place that both versions have in common, as the index of a page in each.
struct Anchor {
    new: usize,
    old: usize,
}

/// Looks at the gaps between the pages that stayed. If a gap has gained as many pages as it has
/// lost, they have been rewritten, and are matched in order.
fn match_rewritten_pages(
    matches: &mut [Option<PageMatch>],
    n_old: usize,
    is_gone: impl Fn(usize) -> bool,
) {
    let mut anchors = vec![Anchor { new: 0, old: 0 }];
    for (new, matched) in matches.iter().enumerate() {
        if let Some(matched) = matched
            && !matched.has_moved
        {
            anchors.push(Anchor {
                new,
                old: matched.index,
            });
        }
    }
    anchors.push(Anchor {
        new: matches.len(),
        old: n_old,
    });

    for [start, end] in anchors.array_windows() {
        let added: Vec<usize> = (start.new..end.new)
            .filter(|new| matches[*new].is_none())
            .collect();
        let gone: Vec<usize> = (start.old..end.old).filter(|old| is_gone(*old)).collect();
        if added.len() != gone.len() {
            continue;
        }

        for (new, old) in added.into_iter().zip(gone) {
            matches[new] = Some(PageMatch {
                index: old,
                is_similar: false,
                has_moved: false,
            });
        }
    }
}

/// Returns how alike two pages are, in percent: the Jaccard index of their words and images, with a
/// bonus for an equal title.
fn similarity(one: &Features<'_>, other: &Features<'_>) -> usize {
    if one.drawing == other.drawing {
        return IDENTICAL_SCORE;
    }

    let n_shared = one.parts.intersection(&other.parts).count();
    let n_all = one.parts.len() + other.parts.len() - n_shared;
    let shared_percent = (100 * n_shared).checked_div(n_all).unwrap_or(0);

    if one.title == other.title && !one.title.is_empty() {
        TITLE_WEIGHT + shared_percent * (100 - TITLE_WEIGHT) / 100
    } else {
        shared_percent * OTHER_TITLE_SCORE_MAX / 100
    }
}

fn list_features<'p>(pages: &[&'p [u8]]) -> Vec<Features<'p>> {
    let mut features: Vec<Features<'p>> = pages.iter().copied().map(read_features).collect();

    let mut page_counts: BTreeMap<Vec<u8>, usize> = BTreeMap::new();
    for part in features.iter().flat_map(|page| &page.parts) {
        *page_counts.entry(part.clone()).or_default() += 1;
    }

    // Footers and logos would make any two lectures of a course alike.
    let pages_max = (pages.len() * COMMON_PERCENT / 100).max(RARE_PAGES_MAX);
    for page in &mut features {
        page.parts.retain(|part| page_counts[part] <= pages_max);
    }
    features
}

fn read_features(page: &[u8]) -> Features<'_> {
    let text = PageText::parse(page).unwrap_or_default();
    let drawing = pdf_page::split_page(page).map_or(page, |(drawing, _)| drawing);

    // Numbers do not count, because page numbers change when a page is inserted.
    let lowercase = text.to_plain_text().to_lowercase();
    let words = lowercase
        .split_whitespace()
        .filter(|word| word.contains(char::is_alphabetic))
        .map(Vec::from);
    // An image has the same name whether it is embedded or shared.
    let images = drawing.split(|byte| *byte == b'"').filter_map(|value| {
        if value.starts_with(b"data:") {
            return Some(pdf_page::image_file_name(value).into_bytes());
        }
        let is_link = value.starts_with(pdf_page::IMAGE_PREFIX.as_bytes());
        is_link.then(|| value.to_vec())
    });

    Features {
        drawing,
        title: text.title,
        parts: words.chain(images).collect(),
    }
}
