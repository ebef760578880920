//! Turns the text of a protocol or a TOML file into one without comments, which may give a solution
//! away.

use diagnostic::Source;
use protocol::lexer::tokenize;
use protocol::program::Program;
use scene::play::Play;
use std::borrow::Cow;
use toml_parser::lexer::TokenKind;

/// Returns a program as the page of `play` shows it: for homework, without its comments.
pub(crate) fn shown_program<'a>(program: &'a Program, play: &Play) -> Cow<'a, Program> {
    match play.homework() {
        Some(_) => Cow::Owned(blank_protocol_comments(program)),
        None => Cow::Borrowed(program),
    }
}

/// Returns a program whose source has spaces in place of its comments, so that all offsets stay. A
/// line that was only a comment becomes an empty comment, which listings skip.
fn blank_protocol_comments(program: &Program) -> Program {
    let mut text = String::new();
    for (code, comment) in split_protocol_lines(&program.source) {
        let length = code.len() + comment.len();
        let is_only_comment = code.trim().is_empty() && !comment.is_empty();
        let kept = if is_only_comment { "#" } else { code };
        text += &format!("{kept}{}\n", " ".repeat(length - kept.len()));
    }
    Program {
        source: Source::new(program.source.path.as_str(), text),
        ..program.clone()
    }
}

/// Returns the text of a protocol without its comments.
pub(crate) fn remove_protocol_comments(source: &Source) -> String {
    let lines = split_protocol_lines(source);
    let lines = lines.filter(|(code, comment)| comment.is_empty() || !code.trim().is_empty());
    let text: String = lines
        .flat_map(|(code, _)| [code.trim_end(), "\n"])
        .collect();
    text.trim_start_matches('\n').to_string()
}

/// Returns the code and the comment of each line.
fn split_protocol_lines(source: &Source) -> impl Iterator<Item = (&str, &str)> {
    let mut start = 0;
    source.text.split_terminator('\n').map(move |line| {
        let tokens = tokenize(source, start..start + line.len());
        let code_end = tokens.last().map_or(0, |token| token.range.end - start);
        start += line.len() + 1;
        let comment = line[code_end..].find('#');
        line.split_at(comment.map_or(line.len(), |offset| code_end + offset))
    })
}

/// Returns a TOML text without its comments, and without the lines that had nothing else.
pub(crate) fn remove_toml_comments(text: &str) -> String {
    let mut public = String::new();
    let mut skips_line_break = false;
    for token in toml_parser::Source::new(text).lex() {
        match token.kind() {
            TokenKind::Comment => {
                public.truncate(public.trim_end_matches([' ', '\t']).len());
                skips_line_break = public.is_empty() || public.ends_with('\n');
            }
            TokenKind::Newline if skips_line_break => skips_line_break = false,
            _ => public += &text[token.span().start()..token.span().end()],
        }
    }
    public.trim_start().to_string()
}

#[cfg(test)]
mod tests {
    use super::{Source, remove_protocol_comments, remove_toml_comments};

    #[test]
    fn a_hash_in_a_text_begins_no_comment() {
        let toml = "# one\na = \"#1\" # two\nb = [\n  # three\n  '#2',\n]\n";
        assert_eq!(
            remove_toml_comments(toml),
            "a = \"#1\"\nb = [\n  '#2',\n]\n"
        );
        let protocol = Source::new("", "#: one\nrole a # two\n  # three\n\n  say \"#1\"");
        let public = remove_protocol_comments(&protocol);
        assert_eq!(public, "role a\n\n  say \"#1\"\n");
    }
}
