//! Compares the ID in a class list with the one that a student has typed.

use std::collections::{BTreeMap, BTreeSet};
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// The Latin letters that Unicode does not split into a plain letter and an accent.
const PLAIN_SPELLINGS: [(char, &str); 10] = [
    ('ø', "o"),
    ('ł', "l"),
    ('đ', "d"),
    ('ð', "d"),
    ('ħ', "h"),
    ('ı', "i"),
    ('æ', "ae"),
    ('œ', "oe"),
    ('ß', "ss"),
    ('þ', "th"),
];

/// The number of digits that spreadsheets keep of a number.
const SPREADSHEET_DIGITS: usize = 15;

/// The months as spreadsheets abbreviate them.
const MONTHS: [&str; 12] = [
    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec",
];

/// How well two IDs agree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Agreement {
    Same,
    /// The list has lost a part of the ID, and the rest agrees.
    Probable,
    Different,
}

/// Tells which IDs of a table belong to one student. As in [`compare_ids`], a student may leave out
/// leading zeros and an email domain, so these count only where they tell two students apart.
#[derive(Default)]
pub(crate) struct Roster {
    /// What the table adds to each ID without zeros and domain.
    spellings: BTreeMap<String, Spellings>,
}

#[derive(Default)]
struct Spellings {
    with_zeros: BTreeSet<String>,
    domains: BTreeSet<String>,
}

/// A value that is equal for all IDs of one student.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Student {
    name: String,
    domain: Option<String>,
}

impl Roster {
    pub fn new<'a>(ids: impl Iterator<Item = &'a str>) -> Roster {
        let mut roster = Roster::default();
        for id in ids {
            let Student { name, domain } = split_id(id);
            let spellings = roster.spellings.entry(normalize_id(&name)).or_default();
            spellings.with_zeros.insert(name);
            spellings.domains.extend(domain);
        }
        roster
    }

    pub fn identify(&self, id: &str) -> Student {
        let Student { name, domain } = split_id(id);
        let short_name = normalize_id(&name);
        let spellings = self.spellings.get(&short_name);
        let needs_zeros = spellings.is_some_and(|known| known.with_zeros.len() > 1);
        let needs_domain = spellings.is_none_or(|known| known.domains.len() > 1);
        Student {
            name: if needs_zeros { name } else { short_name },
            domain: domain.filter(|_| needs_domain),
        }
    }
}

fn split_id(id: &str) -> Student {
    let domain = id.split_once('@').map(|(_, domain)| domain);
    Student {
        name: normalize_id_keeping_zeros(without_domain(id)),
        domain: domain.map(normalize_id_keeping_zeros),
    }
}

/// Compares the ID in a link with that in the list. One may be the other as an email address.
pub(crate) fn compare_ids(mut typed: &str, mut listed: &str) -> Agreement {
    let are_addresses = typed.contains('@') && listed.contains('@');
    if !are_addresses {
        typed = without_domain(typed);
        listed = without_domain(listed);
    }

    if normalize_id(typed) == normalize_id(listed) {
        Agreement::Same
    } else if is_rounded(&normalize_id(typed), listed)
        || has_lost_letters(typed, listed)
        || has_become_date(typed, listed)
    {
        Agreement::Probable
    } else {
        Agreement::Different
    }
}

/// Removes the differences that typing, platforms and spreadsheets make.
pub(crate) fn normalize_id(id: &str) -> String {
    let id = normalize_id_keeping_zeros(id);
    if is_number(&id) {
        format!("{:0>1}", id.trim_start_matches('0'))
    } else {
        id
    }
}

/// Like [`normalize_id`], for the IDs within one list, where `042` and `42` are two students.
pub(crate) fn normalize_id_keeping_zeros(id: &str) -> String {
    // Brightspace writes `#4100001`. Others keep a number text with `="0042"` or `'0042`.
    let id = id.trim_matches(|sign: char| "#='\"".contains(sign) || sign.is_whitespace());

    let letters = id.nfkd().flat_map(char::to_lowercase);
    let mut id: String = letters.filter(|sign| !is_ignored(*sign)).collect();
    for (letter, plain) in PLAIN_SPELLINGS {
        id = id.replace(letter, plain);
    }

    // A number may have been given decimals and separators: `4,100,001.00`.
    let decimals = [".0", ",0", ".00", ",00"];
    let whole = decimals.iter().find_map(|ending| id.strip_suffix(ending));
    let digits = whole.unwrap_or(&id).replace([',', '.', '-'], "");
    if is_number(&digits) { digits } else { id }
}

fn without_domain(id: &str) -> &str {
    id.split('@').next().unwrap_or_default()
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a character is white space, an accent, an apostrophe or invisible.
fn is_ignored(sign: char) -> bool {
    sign.is_whitespace()
        || is_combining_mark(sign)
        || matches!(sign, '\'' | '’' | '\u{ad}' | '\u{200b}'..='\u{200f}')
        || matches!(sign, '\u{202a}'..='\u{202e}' | '\u{2060}' | '\u{feff}')
}

/// Whether `listed` is what a spreadsheet makes of these digits: `2.02612E+11`, or zeros at the
/// end.
fn is_rounded(digits: &str, listed: &str) -> bool {
    let listed = listed.to_lowercase().replace(',', ".");
    let n_kept = match listed.split_once("e+") {
        Some((mantissa, _)) => mantissa.bytes().filter(u8::is_ascii_digit).count(),
        None if digits.len() > SPREADSHEET_DIGITS && listed.ends_with('0') => SPREADSHEET_DIGITS,
        None => return false,
    };
    let (Ok(exact), Ok(rounded)) = (digits.parse::<u128>(), listed.parse::<f64>()) else {
        return false;
    };
    let lost = u32::try_from(digits.len().saturating_sub(n_kept)).unwrap_or(u32::MAX);
    exact.abs_diff(rounded as u128) < 10_u128.saturating_pow(lost)
}

/// Whether a spreadsheet has made a date such as `03-Dec` or `2026-12-03` of an ID such as `3-12`.
fn has_become_date(typed: &str, listed: &str) -> bool {
    let (Some(typed), Some(mut listed)) = (parse_date_parts(typed), parse_date_parts(listed))
    else {
        return false;
    };
    let has_month = listed.iter().any(|part| *part <= MONTHS.len());
    let is_date = listed.len() == 3 || listed.len() == 2 && has_month;
    if !is_date || typed.len() != 2 {
        return false;
    }

    // Each typed number must be another part of the date, in any order.
    for number in typed {
        let Some(index) = listed.iter().position(|part| *part == number) else {
            return false;
        };
        listed.remove(index);
    }
    true
}

/// Parses `03-Dec` into 3 and 12.
fn parse_date_parts(text: &str) -> Option<Vec<usize>> {
    let parts = text.trim().split(['-', '/', '.']);
    parts
        .map(|part| part.parse().ok().or_else(|| month_number(part)))
        .collect()
}

fn month_number(name: &str) -> Option<usize> {
    let index = MONTHS
        .iter()
        .position(|month| month.eq_ignore_ascii_case(name))?;
    Some(index + 1)
}

/// Whether the IDs differ only where `listed` has gone through a wrong encoding: there it has `?`,
/// or other letters outside of ASCII.
fn has_lost_letters(typed: &str, listed: &str) -> bool {
    let n_unsure = typed.chars().filter(|letter| is_unsure(*letter)).count();
    let is_mostly_sure = 2 * n_unsure < typed.chars().count();
    is_mostly_sure && mask_unsure_letters(typed) == mask_unsure_letters(listed)
}

/// Whether a wrong encoding could change this letter, or could have made it.
fn is_unsure(letter: char) -> bool {
    !letter.is_ascii() || letter == '?'
}

/// Returns an ID in lower case, with one `?` for each run of unsure letters.
fn mask_unsure_letters(id: &str) -> String {
    let mut masked = String::new();
    for letter in id.trim().nfc() {
        if !is_unsure(letter) {
            masked.push(letter.to_ascii_lowercase());
        } else if !masked.ends_with('?') {
            // One letter becomes several if its UTF-8 is read in another encoding.
            masked.push('?');
        }
    }
    masked
}

#[cfg(test)]
mod tests {
    use super::Agreement::{Different, Probable, Same};
    use super::compare_ids;

    #[test]
    fn an_id_is_recognized_after_platforms_and_spreadsheets() {
        for (typed, listed, expected) in [
            ("4100001", "#4100001", Same),
            ("4100001", "4,100,001.00", Same),
            ("123-45-6789", "123456789", Same),
            ("0042", "=\"0042\"", Same),
            ("o'neil", "\u{200e}O’Neil", Same),
            ("202612345678", "2.02612E+11", Probable),
            ("202612945678", "2,02613E+11", Probable),
            ("1234567890123456789", "1234567890123450000", Probable),
            ("dvořák", "Dvo?ák", Probable),
            ("dvořák", "Dvoøák", Probable),
            ("šimek", "Å¡imek", Probable),
            ("3-12", "03-Dec", Probable),
            ("3/12", "2026-03-12", Probable),
            ("3-11", "03-Dec", Different),
            ("202712345678", "2.02612E+11", Different),
            ("4100001", "4100000", Different),
            ("a.b", "ab", Different),
            ("王伟", "李娜", Different),
            ("a@b.org", "a@c.org", Different),
        ] {
            assert_eq!(compare_ids(typed, listed), expected, "{listed}");
        }
    }
}
