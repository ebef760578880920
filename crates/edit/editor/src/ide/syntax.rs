//! Turns an offset in a text into the syntax around it: its word and, in a protocol, its blocks and
//! the token before it.

use diagnostic::Source;
use diagnostic::reader::Reader;
use protocol::highlight::{Highlight, highlight_line};
use protocol::lexer::{Token, tokenize};
use protocol::outline::{OutlineNode, parse_outline};
use std::ops::Range;
use std::sync::Arc;

/// The blocks of a protocol that contain an offset. Each reaches to the start of the next, so that
/// it includes the empty line on which somebody begins to type.
pub struct EnclosingBlocks {
    /// The line at the margin, with everything below it.
    pub item: Range<usize>,
    /// The name of the role, if the item is one.
    pub role: Option<String>,
    /// The scope of local names: in a role, one rule or register; elsewhere, the whole item.
    pub scope: Range<usize>,
}

impl EnclosingBlocks {
    /// Finds the blocks, even in a protocol with errors.
    pub fn find(source: &Arc<Source>, offset: usize) -> EnclosingBlocks {
        let items = parse_outline(&Reader::new(source), 0);
        let (node, item) = child_block_at(&items, 0..source.text.len(), offset);

        let role = node.and_then(role_name);
        let scope = match node {
            Some(node) if role.is_some() => {
                let (_, rule_or_register) = child_block_at(&node.children, item.clone(), offset);
                rule_or_register
            }
            _ => item.clone(),
        };
        EnclosingBlocks { item, role, scope }
    }
}

/// Returns the word around an offset: letters, digits, `_` and `-`.
pub fn word_at(text: &str, offset: usize) -> Range<usize> {
    matching_range_around(text, offset, |letter| {
        is_name_character(letter) || letter == '-'
    })
}

/// Returns the name or the label around an offset in a protocol, without the `@`. Only labels
/// contain `-`; elsewhere it subtracts.
pub fn protocol_word_at(text: &str, offset: usize) -> Range<usize> {
    let word = word_at(text, offset);
    if text[..word.start].ends_with('@') {
        return word;
    }
    matching_range_around(text, offset, is_name_character)
}

/// Returns the line around an offset, without its line break.
pub fn line_at(text: &str, offset: usize) -> Range<usize> {
    matching_range_around(text, offset, |letter| letter != '\n')
}

/// Returns the last token before an offset in a protocol, if it is on the same line.
pub fn previous_token(source: &Source, offset: usize) -> Option<Token> {
    let before = line_at(&source.text, offset).start..offset;
    tokenize(source, before).pop().map(|lexeme| lexeme.token)
}

/// Returns whether an offset in a protocol is after the `#` of a comment.
pub fn is_in_comment(source: &Arc<Source>, offset: usize) -> bool {
    let mut parts = highlight_line(source, line_at(&source.text, offset), |_| false).into_iter();
    parts.any(|(range, colour)| colour == Highlight::Comment && range.start < offset)
}

/// Returns the last of `children` that begins at or before an offset, and its part of `parent`.
/// Before the first child, that is the part up to it.
fn child_block_at(
    children: &[OutlineNode],
    parent: Range<usize>,
    offset: usize,
) -> (Option<&OutlineNode>, Range<usize>) {
    let (before, after) =
        children.split_at(children.partition_point(|node| node.range.start <= offset));
    let start = before.last().map_or(parent.start, |node| node.range.start);
    let end = after.first().map_or(parent.end, |node| node.range.start);
    (before.last(), start..end)
}

fn role_name(item: &OutlineNode) -> Option<String> {
    match (&item.tokens.first()?.token, &item.tokens.get(1)?.token) {
        (Token::Name(keyword), Token::Name(name)) if keyword == "role" => Some(name.clone()),
        _ => None,
    }
}

fn is_name_character(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Returns the longest range around an offset whose characters all pass a test.
fn matching_range_around(text: &str, offset: usize, test: fn(char) -> bool) -> Range<usize> {
    let (before, after) = text.split_at(offset);
    before.trim_end_matches(test).len()..text.len() - after.trim_start_matches(test).len()
}

#[cfg(test)]
mod tests {
    use super::{EnclosingBlocks, is_in_comment, protocol_word_at, word_at};
    use diagnostic::Source;

    #[test]
    fn only_labels_and_words_outside_protocols_include_dashes() {
        assert_eq!(word_at("say one-vote é", 6), 4..12);
        assert_eq!(protocol_word_at("say one-vote é", 6), 4..7);
        assert_eq!(protocol_word_at("on @one-vote é", 6), 4..12);
        assert_eq!(word_at("é(a", 3), 3..4);
    }

    #[test]
    fn a_hash_in_a_string_begins_no_comment() {
        let source = Source::new("p", "say \"#{n}\" # n ");
        let comment: Vec<usize> = (0..=15).filter(|at| is_in_comment(&source, *at)).collect();
        assert_eq!(comment, [12, 13, 14, 15]);
    }

    #[test]
    fn blocks_follow_the_outline_whatever_comments_lie_between() {
        let first = "on a(x)\n# b\n        y = \n    ";
        let second = "on b()\n        y = 1\n";
        let role = format!("role  node\n\n    {first}{second}");
        let source = Source::new("p", format!("{role}goal g\n    node.y = 1\n"));
        let text = &source.text;

        let blocks = EnclosingBlocks::find(&source, text.find("y = ").expect("it is there") + 4);
        assert_eq!(blocks.role.as_deref(), Some("node"));
        assert_eq!((&text[blocks.item], &text[blocks.scope]), (&*role, first));

        let blocks = EnclosingBlocks::find(&source, text.len());
        assert_eq!((blocks.role, blocks.scope), (None, role.len()..text.len()));
    }
}
