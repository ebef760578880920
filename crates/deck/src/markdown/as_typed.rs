//! Finds the places where Markdown would show something else than a cell clearly means, such as
//! the sign of `>80%`. `web/editor/text/parse.js` keeps the same lines as they are typed.

use crate::image::has_image_extension;
use std::ops::Range;

/// How many characters are scanned for the end of an image's file name.
const FILE_NAME_MAX: usize = 500;

/// The highest day and month in a date.
const DAY_MAX: u64 = 31;
const MONTH_MAX: u64 = 12;

/// The months of the languages that write a day as `1.`, as far as English or German has them.
const MONTHS: &str = "jan januar january feb februar february mär märz march apr april mai may jun \
                      juni june jul juli july aug august sep sept september okt oktober october \
                      nov november dez dezember december";

/// Returns the offset of a sign that looks like the start of a block, but belongs to the text.
pub(crate) fn find_literal_sign(line: &str, is_only_line: bool) -> Option<usize> {
    let text = line.trim_start();
    let is_lone_sign = is_only_line && ["-", "+", "*", ">", "#"].contains(&text.trim_end());
    let is_increase = is_only_line && text.strip_prefix("+ ").is_some_and(starts_with_amount);
    if is_lone_sign || is_increase || begins_with_literal_sign(text) {
        return Some(line.len() - text.len());
    }

    // The same signs can begin the text of a list item.
    let (marker, item) = text.split_once(' ')?;
    let is_item = ["-", "*", "+"].contains(&marker) || parse_item_number(marker).is_some();
    if !is_item {
        return None;
    }

    // Nobody puts a quotation that begins with a number into a list.
    let item = item.trim_start();
    let is_comparison = item.strip_prefix("> ").is_some_and(starts_with_amount);
    let is_literal = is_comparison || begins_with_literal_sign(item);
    is_literal.then(|| line.len() - item.len())
}

/// Whether a text begins with a number, perhaps after a currency.
pub(crate) fn starts_with_amount(text: &str) -> bool {
    let number = text
        .strip_prefix(['$', '€', '£', '¥', '.', '-', '−'])
        .unwrap_or(text);
    number.starts_with(|first: char| first.is_ascii_digit())
}

/// Counts the items of a numbered list, to notice one that has been given another number.
pub(crate) struct ListNumbers {
    first: u64,
    next: u64,
    /// Whether all items so far are numbered 1, or all 0, which asks Markdown to count them.
    is_automatic: bool,
}

impl ListNumbers {
    /// Begins a list whose first item has this number.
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
        let marker = words.next().unwrap_or_default();
        let typed = parse_item_number(marker).unwrap_or(self.next);
        let is_date = words.next().is_some_and(is_month_name);
        if typed != self.first || is_date {
            self.is_automatic = false;
        }

        let needs_new_list = typed != self.next && !self.is_automatic;
        let shown = if needs_new_list { typed } else { self.next };
        self.next = shown.saturating_add(1);
        needs_new_list.then_some(typed)
    }
}

/// Returns the ranges of the file names with spaces in a line, as in `![A](my photo (1).png)`.
/// Markdown would need `<` and `>` around them.
pub(crate) fn find_image_names_with_spaces(line: &str) -> Vec<Range<usize>> {
    let mut names = Vec::new();
    let mut done = 0;
    while let Some((before, image)) = line[done..].split_once("![")
        && let Some((_, rest)) = image.split_once("](")
    {
        // After an odd number of backticks, we are inside inline code.
        let is_code = line[..done + before.len()].matches('`').count() % 2 == 1;
        let is_escaped = before.ends_with('\\');
        done = line.len() - rest.len();

        // The name may be followed by a title in quotation marks.
        let target = up_to_closing_parenthesis(rest).unwrap_or_default();
        let name = target.split(" \"").next().unwrap_or_default().trim_end();
        if needs_angle_brackets(name) && has_image_extension(name) && !is_code && !is_escaped {
            names.push(done..done + name.len());
            done += name.len();
        }
    }
    names
}

/// Returns `text` up to the parenthesis that closes one that was opened before it.
pub(crate) fn up_to_closing_parenthesis(text: &str) -> Option<&str> {
    let mut depth = 0;
    for (offset, letter) in text.char_indices().take(FILE_NAME_MAX) {
        match letter {
            '(' => depth += 1,
            ')' if depth == 0 => return Some(&text[..offset]),
            ')' => depth -= 1,
            _ => {}
        }
    }
    None
}

/// Whether a text begins with a comparison, a date, `# of` or a Python prompt.
fn begins_with_literal_sign(text: &str) -> bool {
    let after_sign = text.strip_prefix('>').unwrap_or_default();
    let is_comparison = starts_with_amount(after_sign) || after_sign.starts_with('=');
    is_comparison || starts_with_date(text) || text.starts_with("# of ") || text.starts_with(">>> ")
}

/// Whether a text begins with a date such as `24. 12.`, which looks like two nested lists.
fn starts_with_date(text: &str) -> bool {
    let mut words = text.split_whitespace();
    for max in [DAY_MAX, MONTH_MAX] {
        let number = words.next().and_then(parse_item_number);
        if number.is_none_or(|number| number > max) {
            return false;
        }
    }

    // Nested lists really begin with `1. 1.`, so that is only a date if a year follows.
    !text.starts_with("1. 1. ") || words.next().is_some_and(starts_with_amount)
}

fn is_month_name(word: &str) -> bool {
    let word = word.trim_end_matches(['.', ',', ':']).to_lowercase();
    MONTHS.split(' ').any(|month| month == word)
}

fn parse_item_number(marker: &str) -> Option<u64> {
    marker.strip_suffix(['.', ')'])?.parse().ok()
}

fn needs_angle_brackets(name: &str) -> bool {
    name.contains(' ') && !name.starts_with(' ') && !name.contains(['<', '>'])
}
