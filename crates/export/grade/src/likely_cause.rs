//! Names the likely cause if most rows fail in the same way. Students rarely do that.

use crate::student_id::{Agreement, compare_ids};
use crate::verdict::{LinkVerdict, Submission};
use scene::homework::hand_in::{CUT_OFF, HandIn, ORDINARY_LINK, find_links};
use std::collections::BTreeMap;

/// The number of rows in which other columns are tried.
const SAMPLE_ROWS: usize = 50;

/// A warning about many rows that fail alike.
pub(crate) struct LikelyCause {
    pub message: String,
    pub help: String,
}

/// Looks for a failure that most links share. `header` names the `others` of each row.
pub(crate) fn find_likely_cause(header: &[String], rows: &[Submission]) -> Option<LikelyCause> {
    let mut groups: BTreeMap<LinkVerdict, Vec<&Submission>> = BTreeMap::new();
    for row in rows {
        groups.entry(row.grade.verdict).or_default().push(row);
    }

    // Those who have handed in nothing say nothing about the links of the others.
    let missing = groups.remove(&LinkVerdict::NotHandedIn).unwrap_or_default();
    let n_links = rows.len() - missing.len();
    let largest = groups.into_iter().max_by_key(|(_, rows)| rows.len());
    let (verdict, group) = largest.unwrap_or((LinkVerdict::NotHandedIn, missing));
    if group.len() < 2 || 2 * group.len() <= n_links {
        return None;
    }

    let help = suggest_remedy(verdict, &group, header)?;
    let name = verdict.name();
    let n_failed = group.len();
    let n_rows = rows.len();
    let message =
        format!("{n_failed} of {n_rows} rows are `{name}`, which suggests a common cause");
    Some(LikelyCause { message, help })
}

/// Returns what to do about a group of rows with this verdict, unless nothing is wrong with them.
fn suggest_remedy(
    verdict: LinkVerdict,
    group: &[&Submission],
    header: &[String],
) -> Option<String> {
    let sample: Vec<SampledRow<'_>> = group
        .iter()
        .take(SAMPLE_ROWS)
        .map(|row| SampledRow {
            other_cells: &row.others,
            link: first_link(&row.text),
        })
        .collect();

    let help = match verdict {
        LinkVerdict::Reached | LinkVerdict::NotReached => return None,
        LinkVerdict::TaskChanged => {
            "grade with the version of the deck that the students had".into()
        }
        LinkVerdict::AnotherTask => {
            let link = sample.iter().find_map(|row| row.link.as_ref())?;
            let task = quote_for_shell(&link.task);
            format!("the links seem to be for the scene {task}; grade that one")
        }
        LinkVerdict::AnotherStudents => match find_column(header, &sample, has_id_of_link) {
            Some(column) => format!("their IDs are in another column; add `--id {column}`"),
            None => "students have typed another kind of ID; name its column with `--id`".into(),
        },
        LinkVerdict::Damaged if most_have_note(group, CUT_OFF) => {
            "the form or its export may limit the length of an answer; \
             collect the links as long texts"
                .into()
        }
        LinkVerdict::Damaged if most_have_note(group, ORDINARY_LINK) => {
            "ask the students for the link that “Hand in” gives them".into()
        }
        LinkVerdict::Damaged | LinkVerdict::NotHandedIn => {
            match find_column(header, &sample, has_link) {
                Some(column) => format!("the links are in another column; add `--link {column}`"),
                None => "a CSV file loses hyperlinks, and some platforms remove what follows `#`; \
                         export an Excel file, or collect the links as plain text"
                    .into(),
            }
        }
    };
    Some(help)
}

/// A row in which other columns are tried.
struct SampledRow<'a> {
    other_cells: &'a [String],
    link: Option<HandIn>,
}

/// Returns the quoted name of the column that `fits` in the most rows; of several, the first.
fn find_column(
    header: &[String],
    sample: &[SampledRow<'_>],
    fits: fn(&SampledRow<'_>, usize) -> bool,
) -> Option<String> {
    let mut best_name = None;
    let mut best_count = 0;
    for (column, name) in header.iter().enumerate() {
        let count = sample.iter().filter(|row| fits(row, column)).count();
        if count > best_count {
            best_name = Some(name);
            best_count = count;
        }
    }
    Some(quote_for_shell(best_name?))
}

fn has_id_of_link(row: &SampledRow<'_>, column: usize) -> bool {
    let Some(link) = &row.link else { return false };
    compare_ids(&link.student, &row.other_cells[column]) != Agreement::Different
}

fn has_link(row: &SampledRow<'_>, column: usize) -> bool {
    first_link(&row.other_cells[column]).is_some()
}

fn first_link(text: &str) -> Option<HandIn> {
    find_links(text).swap_remove(0).ok()
}

fn most_have_note(rows: &[&Submission], note: &str) -> bool {
    let n_with_note = rows.iter().filter(|row| row.grade.note == note).count();
    2 * n_with_note > rows.len()
}

/// Quotes a name for any shell. Signs that a shell could run become `…`.
fn quote_for_shell(name: &str) -> String {
    let words: Vec<&str> = name.split_whitespace().collect();
    let harmless = words
        .join(" ")
        .replace(['"', '$', '`', '\\', '!', '%'], "…");
    format!("\"{harmless}\"")
}
