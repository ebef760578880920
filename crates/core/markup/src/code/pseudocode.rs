//! Renders a line of pseudocode, which keeps its indentation and can have formulas and bold words.

use crate::code::highlight::escape_html;
use crate::formula::split_formula;

/// The words that are bold at the start of a line.
const LEADING_KEYWORDS: &str = "\
    all begin break case continue do each elif else end endfor endif endwhile ensure event for \
    forall foreach function if initially input loop on output procedure repeat require return \
    trigger until upon when while";
/// The words that are bold at its end.
const TRAILING_KEYWORDS: [&str; 2] = ["do", "then"];
/// What begins a comment.
const COMMENT_SIGNS: [&str; 2] = ["//", "▷"];

/// Renders a line as HTML. Keywords are bold by themselves if `has_automatic_keywords`.
pub(crate) fn render_line(
    line: &str,
    has_automatic_keywords: bool,
    render_formula: &mut dyn FnMut(&str) -> String,
) -> String {
    let (code, comment) = split_off_comment(line);

    let code = if has_automatic_keywords {
        &mark_keywords(code)
    } else {
        code
    };
    let mut html = render_inline(code, render_formula);
    if !comment.is_empty() {
        html += &format!("<em>{}</em>", render_inline(comment, render_formula));
    }
    html.trim_end().to_string()
}

/// Splits a line into its code and its comment, which may be empty.
fn split_off_comment(line: &str) -> (&str, &str) {
    let is_outside_formula =
        |offset: &usize| line[..*offset].matches('$').count().is_multiple_of(2);
    let signs = COMMENT_SIGNS.iter().filter_map(|sign| line.find(sign));
    let comment_start = signs.filter(is_outside_formula).min();
    line.split_at(comment_start.unwrap_or(line.len()))
}

/// Puts `**` around the keywords at both ends of a line.
fn mark_keywords(code: &str) -> String {
    let mut words: Vec<String> = code.split(' ').map(String::from).collect();
    let n_leading = words.iter().take_while(|word| can_lead_line(word)).count();
    let last = words.iter().rposition(|word| !word.is_empty());

    for (index, word) in words.iter_mut().enumerate() {
        let is_trailing =
            Some(index) == last && TRAILING_KEYWORDS.contains(&bare_word(word).as_str());
        if word.contains(char::is_alphabetic) && (index < n_leading || is_trailing) {
            *word = format!("**{word}**");
        }
    }
    words.join(" ")
}

/// Whether a word is a leading keyword, or something like a line number, which may come first.
fn can_lead_line(word: &str) -> bool {
    if !word.contains(char::is_alphabetic) && !word.contains('$') {
        return true;
    }
    let bare = bare_word(word);
    LEADING_KEYWORDS.split(' ').any(|keyword| keyword == bare)
}

fn bare_word(word: &str) -> String {
    word.trim().trim_end_matches([':', ';']).to_lowercase()
}

/// Renders the formulas and the bold words in a text. A delimiter without a partner stays.
fn render_inline(text: &str, render_formula: &mut dyn FnMut(&str) -> String) -> String {
    let mut html = String::new();
    let mut rest = text;
    while let Some(start) = rest.find(['$', '*']) {
        html += &escape_html(&rest[..start]);
        rest = &rest[start..];

        // A dollar sign before a quotation mark may be a string by itself.
        if let Some(after_dollar) = rest.strip_prefix('$')
            && !after_dollar.starts_with(['"', '\''])
            && let Some((latex, after)) = split_formula(after_dollar)
        {
            html += &render_formula(latex);
            rest = after;
        } else if let Some(after_stars) = rest.strip_prefix("**")
            && let Some((words, after)) = after_stars.split_once("**")
        {
            html += &format!("<b>{}</b>", render_inline(words, render_formula));
            rest = after;
        } else {
            let (lone_delimiter, after) = rest.split_at(1);
            html += lone_delimiter;
            rest = after;
        }
    }
    html + &escape_html(rest)
}
