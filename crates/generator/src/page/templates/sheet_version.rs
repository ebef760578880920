//! Tells from which release a deck has copied `style/slide.css`.
//!
//! Since version 8, a sheet says so in its first line. An older one belongs to the release whose
//! rules it shares most, so that an author can add or remove a few.

use draw::style::css::parse_css_rules;
use std::collections::BTreeSet;

/// What stands before the version in a sheet.
const STAMP: &str = "/* Synod style sheet, version ";
const LAST_UNSTAMPED_VERSION: u32 = 7;
/// Each line has the unstamped versions that had a selector, as digits, and then that selector.
const EARLIER_SELECTORS: &str = include_str!("earlier_selectors.tsv");
/// A sheet that has fewer rules of each release is the author's own.
const SHARED_RULES_MIN: usize = 10;

/// Returns the version of a copy of our sheet, or `None` if it is no copy.
pub(crate) fn slide_sheet_version(css: &str) -> Option<u32> {
    read_stamp(css).or_else(|| most_similar_version(css))
}

fn read_stamp(css: &str) -> Option<u32> {
    let rest = css.lines().find_map(|line| line.strip_prefix(STAMP))?;
    rest.split(' ').next()?.parse().ok()
}

fn most_similar_version(css: &str) -> Option<u32> {
    let rules = parse_css_rules(css);
    let own: BTreeSet<String> = rules.iter().map(|rule| unformatted(rule.prelude)).collect();
    let rows = EARLIER_SELECTORS
        .lines()
        .filter_map(|line| line.split_once('\t'));
    let shared: Vec<&str> = rows
        .filter(|(_, selector)| own.contains(&unformatted(selector)))
        .map(|(versions, _)| versions)
        .collect();

    let count_shared = |version: &u32| {
        let digit = version.to_string();
        shared
            .iter()
            .filter(|versions| versions.contains(&digit))
            .count()
    };
    let best = (1..=LAST_UNSTAMPED_VERSION).max_by_key(count_shared);
    best.filter(|version| count_shared(version) >= SHARED_RULES_MIN)
}

/// A formatter adds spaces and quotes to a selector.
fn unformatted(selector: &str) -> String {
    selector.replace(|letter: char| letter.is_whitespace() || letter == '"', "")
}

#[cfg(test)]
mod tests {
    use super::{EARLIER_SELECTORS, read_stamp, slide_sheet_version};
    use crate::page::templates::built_in;

    #[test]
    fn every_sheet_has_a_stamp() {
        for (path, file) in built_in::template_files() {
            // The typeface is generated, and has no rules for our markup.
            let needs_stamp = path.starts_with("style/") && path != "style/font.css";
            assert!(!needs_stamp || read_stamp(&file.text).is_some(), "{path}");
        }
    }

    #[test]
    fn added_rules_do_not_change_the_version_of_a_copy() {
        for version in [1, 2, 7] {
            let rows = EARLIER_SELECTORS
                .lines()
                .filter_map(|line| line.split_once('\t'));
            let copy: String = rows
                .filter(|(versions, _)| versions.contains(&version.to_string()))
                .map(|(_, selector)| selector)
                .chain([".lead", ".prose", ".told"])
                .map(|selector| format!("{selector} {{ letter-spacing: 0 }}\n"))
                .collect();
            assert_eq!(slide_sheet_version(&copy), Some(version));
        }
    }
}
