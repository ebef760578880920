//! Finds out which pages of a newer PDF are which pages of the earlier one.

use generator::deck::image::pdf_page::{self, PageText};
use std::collections::{BTreeMap, BTreeSet};

/// The similarity from which two pages in the same order are versions of each other, in percent.
const SIMILAR_MIN: usize = 45;
/// The same for a page that has moved, which needs better evidence.
const MOVED_MIN: usize = 70;
/// The part of the similarity that an equal title makes up.
const TITLE_WEIGHT: usize = 30;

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
    let (old, new) = (list_features(old), list_features(new));
    let scores: Vec<Vec<usize>> = (new.iter())
        .map(|page| old.iter().map(|other| similarity(page, other)).collect())
        .collect();
    let mut matches = align(&scores, old.len());
    let mut taken: BTreeSet<usize> = matches.iter().flatten().map(|it| it.index).collect();

    for (page, matched) in matches
        .iter_mut()
        .enumerate()
        .filter(|(_, it)| it.is_none())
    {
        let free = (0..old.len()).filter(|index| !taken.contains(index));
        let best = free.max_by_key(|index| scores[page][*index]);
        if let Some(index) = best.filter(|index| scores[page][*index] >= MOVED_MIN) {
            taken.insert(index);
            *matched = Some(PageMatch {
                index,
                is_similar: true,
                has_moved: true,
            });
        }
    }

    // If as many pages are new as are gone between two that stayed, they have been rewritten.
    let stayed = matches
        .iter()
        .enumerate()
        .filter_map(|(page, it)| Some((page, it.filter(|it| !it.has_moved)?.index)));
    let ends: Vec<(usize, usize)> = stayed.chain([(new.len(), old.len())]).collect();
    let mut start = (0, 0);
    for end in ends {
        let pages: Vec<usize> = (start.0..end.0)
            .filter(|it| matches[*it].is_none())
            .collect();
        let gone: Vec<usize> = (start.1..end.1)
            .filter(|it| !taken.contains(it) && has_slide(*it))
            .collect();
        for (page, index) in pages
            .iter()
            .zip(&gone)
            .filter(|_| pages.len() == gone.len())
        {
            matches[*page] = Some(PageMatch {
                index: *index,
                is_similar: false,
                has_moved: false,
            });
        }
        start = end;
    }
    matches
}

/// Pairs similar pages so that both sides keep their order, and the sum of the scores is highest.
fn align(scores: &[Vec<usize>], n_old: usize) -> Vec<Option<PageMatch>> {
    // `best[page][index]` is that sum for the pages from there on.
    let mut best = vec![vec![0; n_old + 1]; scores.len() + 1];
    for page in (0..scores.len()).rev() {
        for index in (0..n_old).rev() {
            let score = Some(scores[page][index]).filter(|score| *score >= SIMILAR_MIN);
            let paired = score.map_or(0, |score| score + best[page + 1][index + 1]);
            best[page][index] = paired.max(best[page + 1][index]).max(best[page][index + 1]);
        }
    }

    let mut matches = vec![None; scores.len()];
    let (mut page, mut index) = (0, 0);
    while page < scores.len() && index < n_old {
        let score = scores[page][index];
        if score >= SIMILAR_MIN && best[page][index] == score + best[page + 1][index + 1] {
            matches[page] = Some(PageMatch {
                index,
                is_similar: true,
                has_moved: false,
            });
            (page, index) = (page + 1, index + 1);
        } else if best[page][index] == best[page][index + 1] {
            index += 1;
        } else {
            page += 1;
        }
    }
    matches
}

/// Returns how alike two pages are, in percent. Equal drawings get a little more, which tells the
/// stages of an animation apart.
fn similarity(one: &Features<'_>, other: &Features<'_>) -> usize {
    if one.drawing == other.drawing {
        return 110;
    }
    let n_shared = one.parts.intersection(&other.parts).count();
    let n_all = one.parts.len() + other.parts.len() - n_shared;
    let shared = (100 * n_shared).checked_div(n_all).unwrap_or(0);
    if one.title == other.title && !one.title.is_empty() {
        TITLE_WEIGHT + shared * (100 - TITLE_WEIGHT) / 100
    } else {
        shared * 9 / 10
    }
}

fn list_features<'p>(pages: &[&'p [u8]]) -> Vec<Features<'p>> {
    let read = |page: &&'p [u8]| {
        let text = PageText::parse(page).unwrap_or_default();
        let drawing = pdf_page::split_page(page).map_or(*page, |(drawing, _)| drawing);
        let words = text.to_plain_text().to_lowercase();
        // Page numbers change when a page is inserted.
        let words = words
            .split_whitespace()
            .filter(|word| word.contains(char::is_alphabetic));
        // The middle of an image's data tells it from others.
        let values = drawing
            .split(|byte| *byte == b'"')
            .filter(|it| it.starts_with(b"data:"));
        let images = values.map(|data| data[data.len() / 2..].iter().take(64).copied().collect());
        Features {
            drawing,
            parts: words
                .map(|word| word.as_bytes().to_vec())
                .chain(images)
                .collect(),
            title: text.title,
        }
    };
    let mut features: Vec<Features<'p>> = pages.iter().map(read).collect();

    // Footers and logos would make any two lectures of a course alike.
    let mut counts: BTreeMap<Vec<u8>, usize> = BTreeMap::new();
    for part in features.iter().flat_map(|page| &page.parts) {
        *counts.entry(part.clone()).or_default() += 1;
    }
    for page in &mut features {
        page.parts
            .retain(|part| counts[part] <= (pages.len() * 3 / 4).max(2));
    }
    features
}
