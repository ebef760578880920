//! Finds the places where Markdown would show something else than a cell clearly means, such as
//! the sign of `>80%`. `web/editor/text/parse.js` keeps the same lines as they are typed.

use crate::deck::image::has_image_extension;
use std::ops::Range;

/// How many characters are scanned for the end of an image's file name.
const FILE_NAME_MAX: usize = 500;

/// The months of the languages that write a day as `1.`, as far as English or German has them.
const MONTHS: &str = "jan januar january feb februar february mär märz march apr april mai may jun \
                      juni june jul juli july aug august sep sept september okt oktober october \
                      nov november dez dezember december";

/// Returns the offset of a sign that looks like the start of a block, but belongs to the text.
pub fn find_literal_sign(line: &str, is_only_line: bool) -> Option<usize> {
    let text = line.trim_start();
    let is_lone_sign = is_only_line && ["-", "+", "*", ">", "#"].contains(&text.trim_end());
    let is_increase = is_only_line && text.strip_prefix("+ ").is_some_and(starts_with_amount);
    if is_lone_sign || is_increase || begins_with_literal_sign(text) {
        return Some(line.len() - text.len());
    }

    let (marker, item) = text.split_once(' ')?;
    let item = item.trim_start();
    let is_item = ["-", "*", "+"].contains(&marker) || parse_item_number(marker).is_some();
    // Nobody puts a quotation that begins with a number into a list.
    let is_comparison = item.strip_prefix("> ").is_some_and(starts_with_amount);
    (is_item && (is_comparison || begins_with_literal_sign(item))).then(|| line.len() - item.len())
}

fn begins_with_literal_sign(text: &str) -> bool {
    let after_sign = text.strip_prefix('>').unwrap_or_default();
    let is_comparison = starts_with_amount(after_sign) || after_sign.starts_with('=');
    let mut words = text.split_whitespace();
    let mut is_next_at_most = |max| {
        words
            .next()
            .and_then(parse_item_number)
            .is_some_and(|number| number <= max)
    };
    let is_day_and_month = is_next_at_most(31) && is_next_at_most(12);
    let is_date = is_day_and_month
        && (!text.starts_with("1. 1. ") || words.next().is_some_and(starts_with_amount));
    is_comparison || is_date || text.starts_with("# of ") || text.starts_with(">>> ")
}

/// Whether a text begins with a number, perhaps after a currency.
pub fn starts_with_amount(text: &str) -> bool {
    let number = text
        .strip_prefix(['$', '€', '£', '¥', '.', '-', '−'])
        .unwrap_or(text);
    number.starts_with(|first: char| first.is_ascii_digit())
}

fn parse_item_number(marker: &str) -> Option<u64> {
    marker.strip_suffix(['.', ')'])?.parse().ok()
}

/// Counts the items of a numbered list, to notice one that has been given another number.
pub struct ListNumbers {
    first: u64,
    next: u64,
    /// Whether all items so far are numbered 1, or all 0, which asks Markdown to count them.
    is_automatic: bool,
}

impl ListNumbers {
    pub fn starting_at(first: u64) -> ListNumbers {
        ListNumbers {
            first,
            next: first,
            is_automatic: first <= 1,
        }
    }

    /// Counts an item, given its source. Returns its number if a new list has to begin with it.
    pub fn count_item(&mut self, item: &str) -> Option<u64> {
        let mut words = item.split_whitespace();
        let typed = words
            .next()
            .and_then(parse_item_number)
            .unwrap_or(self.next);
        let word = words
            .next()
            .unwrap_or_default()
            .trim_end_matches(['.', ',', ':']);
        let is_date = MONTHS.split(' ').any(|month| month == word.to_lowercase());
        self.is_automatic &= typed == self.first && !is_date;

        let restart = (typed != self.next && !self.is_automatic).then_some(typed);
        self.next = restart.unwrap_or(self.next).saturating_add(1);
        restart
    }
}

/// Returns the ranges of the file names with spaces in a line, as in `![A](my photo (1).png)`.
/// Markdown would need `<` and `>` around them.
pub fn find_image_names_with_spaces(line: &str) -> Vec<Range<usize>> {
    let mut names = Vec::new();
    let mut done = 0;
    while let Some((before, image)) = line[done..].split_once("![")
        && let Some((_, rest)) = image.split_once("](")
    {
        let is_code = line[..done + before.len()].matches('`').count() % 2 == 1;
        done = line.len() - rest.len();
        let target = up_to_closing_parenthesis(rest).unwrap_or_default();
        let name = target.split(" \"").next().unwrap_or_default().trim_end();
        let needs_brackets =
            name.contains(' ') && !name.starts_with(' ') && !name.contains(['<', '>']);
        if needs_brackets && has_image_extension(name) && !is_code && !before.ends_with('\\') {
            names.push(done..done + name.len());
            done += name.len();
        }
    }
    names
}

/// Returns `text` up to the parenthesis that closes one that was opened before it.
pub fn up_to_closing_parenthesis(text: &str) -> Option<&str> {
    let mut open = 1;
    let mut letters = text.char_indices().take(FILE_NAME_MAX);
    let end = letters.find(|(_, letter)| {
        open += i32::from(*letter == '(') - i32::from(*letter == ')');
        open == 0
    });
    Some(&text[..end?.0])
}
