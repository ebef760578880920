//! Notices when the numbers of rows no longer lead to their pictures.
//!
//! A scene that lists its `slides` stays with those numbers. If a row is inserted or deleted and
//! the others are renumbered, it appears under the wrong text. An edited text is no sign of that,
//! but a title or a part of a caption that has left its number for another one is.

use crate::columns::SlideColumn;
use crate::settings::Numbering;
use crate::slides::row_order::NumberedRow;
use diagnostic::{Diagnostic, Diagnostics};
use std::collections::BTreeMap;
use table::toml_reader::Spanned;

/// How to bind pictures to rows for good.
const ADOPTION_HELP: &str = "after that, `synod new DIR --lesson paxos --table FILE` names each \
                             row's scene, so that you can renumber freely";

/// One way to recognize the rows of the table for which the scenes were written.
struct Marks<'a> {
    /// What a mark stands for, in messages.
    noun: &'static str,
    /// The marks of each state. Any one of them identifies its row.
    expected: Vec<Vec<&'a str>>,
    /// The marks that the rows have now, each with the number that is written in its row.
    found: Vec<(&'a Spanned<u32>, String)>,
}

impl<'a> Marks<'a> {
    fn new(
        noun: &'static str,
        expected: Vec<Vec<&'a str>>,
        rows: &'a [NumberedRow<'_>],
        marks_of: fn(&NumberedRow<'_>) -> Vec<String>,
    ) -> Marks<'a> {
        let mut found = Vec::new();
        for row in rows.iter().filter(|_| !expected.is_empty()) {
            if let Some(written) = &row.written {
                found.extend(marks_of(row).into_iter().map(|mark| (written, mark)));
            }
        }
        Marks {
            noun,
            expected,
            found,
        }
    }

    fn is_expected(&self, number: u32, mark: &str) -> bool {
        let expected = self.expected.get(number as usize);
        expected.is_some_and(|marks| marks.contains(&mark))
    }

    /// Whether a row with this number has an expected mark.
    fn is_in_place(&self, number: u32) -> bool {
        let mut found = self.found.iter();
        found.any(|(written, mark)| written.value == number && self.is_expected(number, mark))
    }

    /// Finds a row with the mark that another number has lost, unless `is_sure` of its own number.
    /// Returns its number and the other one.
    fn find_moved(&self, is_sure: impl Fn(u32) -> bool) -> Option<(&'a Spanned<u32>, u32)> {
        let states = (0..).zip(&self.expected);
        let lost: Vec<_> = states
            .filter(|(state, _)| !self.is_in_place(*state))
            .collect();
        self.found.iter().find_map(|(written, mark)| {
            let mark = mark.as_str();
            let (former, _) = lost.iter().find(|(_, marks)| marks.contains(&mark))?;
            let is_moved = !self.is_expected(written.value, mark) && !is_sure(written.value);
            is_moved.then_some((*written, *former))
        })
    }
}

fn title_of(row: &NumberedRow<'_>) -> Option<String> {
    let cell = row.cells.non_empty(SlideColumn::Title)?;
    Some(cell.text.trim().to_string())
}

/// Returns the checksums of a row's caption and of its phrases, most of which survive an edit.
fn caption_checksums_of(row: &NumberedRow<'_>) -> Vec<String> {
    let Some(cell) = row.cells.non_empty(SlideColumn::Subtitle) else {
        return Vec::new();
    };
    let phrases = cell.text.split(['.', ',', ';', '?', '!']);
    std::iter::once(cell.text)
        .chain(phrases)
        .map(|text| format!("{:08x}", crc32fast::hash(text.trim().as_bytes())))
        .collect()
}

/// Returns an error if the rows seem to have other numbers than the scenes expect.
pub(super) fn find_renumbering(
    numbering: &Numbering,
    rows: &[NumberedRow<'_>],
    has_states: bool,
) -> Option<Diagnostic> {
    let checksums = numbering.checksums.iter();
    let checksums = checksums.map(|list| list.value.split_whitespace().collect());
    let texts = Marks::new("text", checksums.collect(), rows, caption_checksums_of);
    let titles = numbering.titles.iter().map(|title| vec![&*title.value]);
    let titles = Marks::new("title", titles.collect(), rows, |row| {
        Vec::from_iter(title_of(row))
    });
    // A row that names its scene takes the picture along.
    let named = rows
        .iter()
        .filter(|row| row.cells.non_empty(SlideColumn::Scene).is_some());
    let named: Vec<u32> = named.map(|row| row.state).collect();
    let is_sure = |number| texts.is_in_place(number) || named.contains(&number);
    let moved = [&texts, &titles].into_iter().find_map(|marks| {
        let (written, former) = marks.find_moved(is_sure)?;
        let (number, noun) = (written.value, marks.noun);
        Some((
            written,
            format!("the {noun} of slide {former} now has the number {number}"),
        ))
    });

    let other_end = || {
        let expected = numbering.last_state.as_ref()?.value;
        let numbers = rows.iter().filter_map(|row| row.written.as_ref());
        let highest = numbers.max_by_key(|number| number.value)?;
        // Rows may have been added or deleted at the end, which moves no other.
        let end = highest.value.min(expected);
        let is_intact =
            highest.value == expected || texts.is_in_place(end) || titles.is_in_place(end);
        // A `page` does not sort, so nobody needs to change it, and new rows may take any.
        let is_checked = has_states || !numbering.titles.is_empty();
        let reason = format!(
            "the numbers go up to {}, but the scenes expect {expected}",
            highest.value
        );
        (is_checked && !is_intact).then_some((highest, reason))
    };

    let (number, reason) = moved.or_else(other_end)?;
    let message = format!("pictures may be on the wrong slides: {reason}");
    let help = format!(
        "first give the rows their old numbers: leave a gap for a deleted row, and an empty cell \
         for a new one\n{ADOPTION_HELP}\n\
         or keep these numbers, and name each row's picture in a `scene` column; see scenes.toml\n\
         if you have changed the scenes' `slides` to match, delete `last-state` and any `state-` \
         lists from deck.toml"
    );
    Some(Diagnostic::error(number.span.clone(), message).help(help))
}

/// Reports rows that repeat the number of an earlier one. That is an error if it gives a row the
/// picture of one with another title, and otherwise gets one warning. `by_number` has the scenes
/// that rows get by their numbers.
pub(super) fn report_repeated_numbers(
    rows: &[NumberedRow<'_>],
    by_number: &BTreeMap<u32, &str>,
    has_states: bool,
    diagnostics: &mut Diagnostics,
) {
    let column = if has_states { "state" } else { "page" };
    let by_state: BTreeMap<u32, _> = rows.iter().map(|row| (row.state, row)).collect();
    let mut warning = None;
    for row in rows.iter().filter(|row| !row.has_explicit_state()) {
        let Some(Spanned {
            value: number,
            span,
        }) = &row.written
        else {
            continue;
        };
        let Some(original) = by_state.get(number) else {
            continue;
        };
        let repeated = format!("two rows have the {column} {number}");
        let first = original.cells.span();

        let scene = by_number.get(&row.state);
        if let Some(scene) = scene.filter(|_| title_of(row) != title_of(original)) {
            let message = format!("{repeated}, so it is unclear which shows the scene `{scene}`");
            let help = format!(
                "clear the number of the new row, and if it needs that picture, write `{scene}` in \
                 its `scene` column\n{ADOPTION_HELP}"
            );
            let error = Diagnostic::error(span.clone(), message).help(help);
            diagnostics.push(error.with_related_span(first, "first used here"));
        } else if warning.is_none() {
            let message = format!(
                "{repeated}, so the slides follow the order of the rows, and links to \
                 {number}.html lead to the first"
            );
            let mut help = "a copied row needs no number, so clear this cell".to_string();
            help.extend(scene.map(|scene| {
                format!("; to keep its picture, write `{scene}` in a column `scene`")
            }));
            let advice = Diagnostic::warning(span.clone(), message).help(help);
            warning = Some(advice.with_related_span(first, "first used here"));
        }
    }
    diagnostics.extend(warning);
}
