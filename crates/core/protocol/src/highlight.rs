//! The keywords of the language, and syntax highlighting: the same on slides, in captions and in
//! editors.

use crate::ast::STATEMENT_KEYWORDS;
use crate::lexer::{Token, tokenize};
use diagnostic::Source;
use std::ops::Range;
use std::sync::Arc;

/// The keywords besides [`STATEMENT_KEYWORDS`] that occur in roles and in conditions.
pub const KEYWORDS: [&str; 24] = [
    "action", "after", "all", "and", "as", "by", "crash", "durable", "fairly", "from", "hand",
    "implies", "in", "not", "of", "on", "or", "outside", "queued", "restart", "role", "some", "to",
    "when",
];
/// The keywords that occur only in top-level lines. Elsewhere, they may be names.
pub const TOP_LEVEL_KEYWORDS: [&str; 34] = [
    "always",
    "changes",
    "channel",
    "channels",
    "clicks",
    "crashes",
    "decreases",
    "duplicates",
    "ends",
    "eventually",
    "every",
    "fair",
    "goal",
    "invariant",
    "judge",
    "keep",
    "limit",
    "lose",
    "losses",
    "message",
    "messages",
    "never",
    "nothing",
    "order",
    "orders",
    "outcome",
    "partitions",
    "per",
    "possible",
    "record",
    "run",
    "runs",
    "search",
    "states",
];
/// The words that look like names, because they stand for values or occur only next to a keyword.
pub const UNCOLOURED_KEYWORDS: [&str; 10] = [
    "any", "each", "first", "none", "off", "others", "self", "timed", "under", "way",
];

/// The class of a highlighted part of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Highlight {
    /// A word of the language.
    Keyword,
    /// A text in quotes.
    Text,
    /// `@adopt`.
    Label,
    /// The name of a role, in the singular or the plural.
    Role,
    /// From `#` to the end of the line.
    Comment,
}

/// Returns whether the word that ends at `end` is an `off` right after a label.
fn is_off_after_label(highlights: &[(Range<usize>, Highlight)], text: &str, end: usize) -> bool {
    let label = highlights
        .last()
        .filter(|(_, colour)| *colour == Highlight::Label);
    label.is_some_and(|(label, _)| text[label.end..end].trim_start() == "off")
}

/// Returns the highlighted parts of the line at `range`, in order.
pub fn highlight_line(
    source: &Arc<Source>,
    range: Range<usize>,
    is_role: impl Fn(&str) -> bool,
) -> Vec<(Range<usize>, Highlight)> {
    let is_top_level = !source.text[range.clone()].starts_with([' ', '\t']);
    let is_keyword = |word: &str| {
        let mut keywords = STATEMENT_KEYWORDS.iter().chain(&KEYWORDS);
        keywords.any(|known| *known == word) || is_top_level && TOP_LEVEL_KEYWORDS.contains(&word)
    };

    let mut highlights = Vec::new();
    let mut end = range.start;

    for lexeme in tokenize(source, range.clone()) {
        end = lexeme.range.end;
        let colour = match &lexeme.token {
            // `@cut off` is highlighted as one label.
            Token::Name(name)
                if name == "off" && is_off_after_label(&highlights, &source.text, end) =>
            {
                let (label, _) = highlights.last_mut().expect("it is the label");
                label.end = end;
                continue;
            }

            Token::Label(_) => Highlight::Label,
            Token::Text(_) => Highlight::Text,
            Token::Name(name) if is_role(name) => Highlight::Role,
            Token::Name(name) if is_keyword(name) => Highlight::Keyword,
            _ => continue,
        };

        highlights.push((lexeme.range, colour));
    }

    // The lexer stops at a comment, so a `#` after the last token begins one.
    let rest = source.text[end..range.end].trim_end();
    if let Some(comment) = rest.find('#') {
        highlights.push((end + comment..end + rest.len(), Highlight::Comment));
    }

    highlights
}
