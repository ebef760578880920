//! Names the likely cause if most rows fail in the same way. Students rarely do that.

use crate::scene::homework::grade::student_id::{Agreement, compare_ids};
use crate::scene::homework::grade::verdict::{LinkVerdict, Submission};
use crate::scene::homework::hand_in::{CUT_OFF, HandIn, ORDINARY_LINK, find_links};
use std::collections::BTreeMap;

/// The number of rows in which other columns are tried.
const SAMPLE_ROWS: usize = 50;

/// Returns a message and a remedy. `header` names the `others` of each row.
pub fn find_likely_cause(header: &[String], rows: &[Submission]) -> Option<(String, String)> {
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

    let sample = &group[..group.len().min(SAMPLE_ROWS)];
    let first_link = |text: &str| find_links(text).swap_remove(0).ok();
    let links: Vec<Option<HandIn>> = sample.iter().map(|it| first_link(&it.text)).collect();
    let find_column = |fits: &dyn Fn(&str, Option<&HandIn>) -> bool| {
        let count = |column: &usize| {
            let rows = sample.iter().zip(&links);
            (rows.filter(|(row, link)| fits(&row.others[*column], link.as_ref()))).count()
        };
        let best = (0..header.len()).rev().max_by_key(count);
        (best.filter(|it| count(it) > 0)).map(|it| quote_for_shell(&header[it]))
    };
    let is_typical =
        |note: &str| 2 * group.iter().filter(|it| it.grade.note == note).count() > group.len();

    let help = match verdict {
        LinkVerdict::Reached | LinkVerdict::NotReached => return None,
        LinkVerdict::TaskChanged => {
            "grade with the version of the deck that the students had".into()
        }
        LinkVerdict::AnotherTask => {
            let task = quote_for_shell(&links.iter().flatten().next()?.task);
            format!("the links seem to be for the scene {task}; grade that one")
        }
        LinkVerdict::AnotherStudents => {
            let has_id = |cell: &str, link: Option<&HandIn>| {
                link.is_some_and(|it| compare_ids(&it.student, cell) != Agreement::Different)
            };
            find_column(&has_id).map_or_else(
                || "students have typed another kind of ID; name its column with `--id`".into(),
                |column| format!("their IDs are in another column; add `--id {column}`"),
            )
        }
        LinkVerdict::Damaged if is_typical(CUT_OFF) => {
            "the form or its export may limit the length of \
                                                    an answer; collect the links as long texts"
                .into()
        }
        LinkVerdict::Damaged if is_typical(ORDINARY_LINK) => {
            "ask the students for the link that “Hand in” gives them".into()
        }
        LinkVerdict::Damaged | LinkVerdict::NotHandedIn => {
            find_column(&|cell, _| first_link(cell).is_some()).map_or_else(
                || {
                    "a CSV file loses hyperlinks, and some platforms remove what follows `#`; \
                     export an Excel file, or collect the links as plain text"
                        .into()
                },
                |column| format!("the links are in another column; add `--link {column}`"),
            )
        }
    };
    let (name, n_failed, n_rows) = (verdict.name(), group.len(), rows.len());
    let message =
        format!("{n_failed} of {n_rows} rows are `{name}`, which suggests a common cause");
    Some((message, help))
}

/// Quotes a name for any shell. Signs that a shell could run become `…`.
fn quote_for_shell(name: &str) -> String {
    let words: Vec<&str> = name.split_whitespace().collect();
    format!(
        "\"{}\"",
        words
            .join(" ")
            .replace(['"', '$', '`', '\\', '!', '%'], "…")
    )
}
