//! Renders a line of pseudocode, which keeps its indentation and can have formulas and bold words.

use crate::deck::code::highlight::escape_html;
use crate::deck::markdown::markers::split_formula;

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
pub fn render_line(
    line: &str,
    has_automatic_keywords: bool,
    render_formula: &mut dyn FnMut(&str) -> String,
) -> String {
    let is_comment_start = |offset: &usize| line[..*offset].matches('$').count().is_multiple_of(2);
    let starts = COMMENT_SIGNS.iter().filter_map(|sign| line.find(sign));
    let (code, comment) =
        line.split_at(starts.filter(is_comment_start).min().unwrap_or(line.len()));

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

/// Puts `**` around the keywords at both ends of a line.
fn mark_keywords(code: &str) -> String {
    let mut words: Vec<String> = code.split(' ').map(String::from).collect();
    let bare = |word: &str| word.trim().trim_end_matches([':', ';']).to_lowercase();
    let is_leading = |word: &&String| {
        // A line number may come first.
        !word.contains(char::is_alphabetic) && !word.contains('$')
            || LEADING_KEYWORDS.split(' ').any(|it| it == bare(word))
    };
    let n_leading = words.iter().take_while(is_leading).count();
    let last = words.iter().rposition(|word| !word.is_empty());

    for (index, word) in words.iter_mut().enumerate() {
        let is_trailing = Some(index) == last && TRAILING_KEYWORDS.contains(&bare(word).as_str());
        if word.contains(char::is_alphabetic) && (index < n_leading || is_trailing) {
            *word = format!("**{word}**");
        }
    }
    words.join(" ")
}

/// Renders the formulas and the bold words in a text. A delimiter without a partner stays.
fn render_inline(text: &str, render_formula: &mut dyn FnMut(&str) -> String) -> String {
    let mut html = String::new();
    let mut rest = text;
    while let Some(start) = rest.find(['$', '*']) {
        html += &escape_html(&rest[..start]);
        rest = &rest[start..];
        let between = |sign: &str| rest.strip_prefix(sign)?.split_once(sign);
        // The sign may be a string by itself.
        let formula = rest
            .strip_prefix('$')
            .filter(|it| !it.starts_with(['"', '\'']));
        if let Some((latex, after)) = formula.and_then(split_formula) {
            html += &render_formula(latex);
            rest = after;
        } else if let Some((words, after)) = between("**") {
            html += &format!("<b>{}</b>", render_inline(words, render_formula));
            rest = after;
        } else {
            html += &rest[..1];
            rest = &rest[1..];
        }
    }
    html + &escape_html(rest)
}
