//! Compares the ID in a class list with the one that a student has typed.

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

/// How well two IDs agree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Agreement {
    Same,
    /// The list has lost a part of the ID, and the rest agrees.
    Probable,
    Different,
}

/// Compares the ID in a link with that in the list. One may be the other as an email address.
pub fn compare_ids(typed: &str, listed: &str) -> Agreement {
    let are_addresses = typed.contains('@') && listed.contains('@');
    let [typed, listed] = [typed, listed].map(|id| match are_addresses {
        true => id,
        false => id.split('@').next().unwrap_or_default(),
    });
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
pub fn normalize_id(id: &str) -> String {
    let id = normalize_id_keeping_zeros(id);
    if !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_digit()) {
        format!("{:0>1}", id.trim_start_matches('0'))
    } else {
        id
    }
}

/// Like [`normalize_id`], for the IDs within one list, where `042` and `42` are two students.
pub fn normalize_id_keeping_zeros(id: &str) -> String {
    // Brightspace writes `#4100001`. Others keep a number text with `="0042"` or `'0042`.
    let id = id.trim_matches(|it: char| "#='\"".contains(it) || it.is_whitespace());
    let is_ignored = |it: char| {
        it.is_whitespace()
            || is_combining_mark(it)
            || matches!(it, '\'' | '’' | '\u{ad}' | '\u{200b}'..='\u{200f}')
            || matches!(it, '\u{202a}'..='\u{202e}' | '\u{2060}' | '\u{feff}')
    };
    let letters = id.nfkd().flat_map(char::to_lowercase);
    let id: String = letters.filter(|it| !is_ignored(*it)).collect();
    let id = (PLAIN_SPELLINGS.iter()).fold(id, |id, (letter, plain)| id.replace(*letter, plain));

    let endings = [".0", ",0", ".00", ",00"].into_iter();
    let whole = endings.filter_map(|it| id.strip_suffix(it)).next();
    let digits = whole.unwrap_or(&id).replace([',', '.', '-'], "");
    match digits.bytes().all(|it| it.is_ascii_digit()) && !digits.is_empty() {
        true => digits,
        false => id,
    }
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
    const MONTHS: &str = "jan feb mar apr may jun jul aug sep oct nov dec";
    let parse = |text: &str| -> Option<Vec<usize>> {
        let month = |it: &str| {
            MONTHS
                .split(' ')
                .position(|name| name.eq_ignore_ascii_case(it))
        };
        let parts = text.trim().split(['-', '/', '.']);
        (parts.map(|it| it.parse().ok().or_else(|| Some(month(it)? + 1)))).collect()
    };
    let (Some(typed), Some(mut listed)) = (parse(typed), parse(listed)) else {
        return false;
    };
    let is_date = listed.len() == 3 || listed.len() == 2 && listed.iter().any(|it| *it <= 12);
    let mut take = |part: &usize| Some(listed.remove(listed.iter().position(|it| it == part)?));
    is_date && typed.len() == 2 && typed.iter().all(|it| take(it).is_some())
}

/// Whether the IDs differ only where `listed` has gone through a wrong encoding: there it has `?`,
/// or other letters outside of ASCII.
fn has_lost_letters(typed: &str, listed: &str) -> bool {
    let is_unsure = |it: char| !it.is_ascii() || it == '?';
    let outline = |id: &str| {
        let letters = id.trim().nfc().map(|it| match is_unsure(it) {
            true => '?',
            false => it.to_ascii_lowercase(),
        });
        let mut letters: Vec<char> = letters.collect();
        // One letter becomes several if its UTF-8 is read in another encoding.
        letters.dedup_by(|one, other| *one == '?' && *other == '?');
        letters
    };
    let n_unsure = typed.chars().filter(|it| is_unsure(*it)).count();
    2 * n_unsure < typed.chars().count() && outline(typed) == outline(listed)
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
