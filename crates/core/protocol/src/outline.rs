//! Turns the source of a protocol into an outline: lines of tokens, each with the lines indented
//! below it.

use crate::lexer::{SpannedToken, Token, report_lex_errors, tokenize};
use diagnostic::Diagnostic;
use diagnostic::reader::Reader;
use std::ops::Range;

/// The maximum number of lines in a protocol.
pub const LINES_MAX: usize = 2_000;
/// The maximum length of a line in bytes.
pub const LINE_BYTES_MAX: usize = 400;
/// The maximum depth of indentation.
pub const DEPTH_MAX: usize = 8;

/// A line and the lines below it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutlineNode {
    /// Its tokens; at least one.
    pub tokens: Vec<SpannedToken>,
    /// From the first byte of its first token to the end of its last one.
    pub range: Range<usize>,
    /// The lines indented below it.
    pub children: Vec<OutlineNode>,
}

struct IndentedLine {
    indent: usize,
    node: OutlineNode,
}

/// Parses the outline of the source from the byte offset `start` on.
pub fn parse_outline(reader: &Reader, start: usize) -> Vec<OutlineNode> {
    let mut lines = tokenize_lines(reader, start).into_iter().peekable();
    let mut nodes = Vec::new();

    while let Some(line) = lines.next() {
        if line.indent > 0 {
            let span = reader.span(line.node.range.clone());
            let message = "this line is indented, but it does not belong to any line above";
            let help =
                "remove the indentation: roles and claims start at the beginning of the line";
            reader.error(&span, message, help);
        }

        let mut node = line.node;
        node.children = parse_children(reader, &mut lines, line.indent, 1);
        nodes.push(node);
    }
    nodes
}

/// Takes the lines that are indented deeper than `indent`, and returns them as an outline.
fn parse_children(
    reader: &Reader,
    lines: &mut std::iter::Peekable<std::vec::IntoIter<IndentedLine>>,
    indent: usize,
    depth: usize,
) -> Vec<OutlineNode> {
    let mut nodes: Vec<OutlineNode> = Vec::new();
    let mut block_indent = None;

    while let Some(line) = lines.next_if(|line| line.indent > indent) {
        let span = reader.span(line.node.range.clone());
        let block_indent = *block_indent.get_or_insert(line.indent);

        if depth > DEPTH_MAX {
            let message = format!("more than {DEPTH_MAX} levels of indentation");
            let help = "split it into two rules, each with its own guards";
            reader.error(&span, message, help);
            // Skip the rest of the block, so that it is reported only once.
            while lines.next_if(|line| line.indent > indent).is_some() {}
            return nodes;
        }

        if line.indent != block_indent {
            let message = "the indentation does not match the lines around it";
            let help =
                format!("indent it by {block_indent} spaces, like the first line of this block");
            reader.error(&span, message, help);
        }

        let mut node = line.node;
        // If this line is indented too little, the correct lines after it must not become its
        // children.
        node.children = parse_children(reader, lines, line.indent.max(block_indent), depth + 1);
        nodes.push(node);
    }

    nodes
}

/// Tokenizes the lines. Returns none if some are indented with tabs and others with spaces: then
/// the outline is unclear until the tabs, which are reported, are gone.
fn tokenize_lines(reader: &Reader, mut start: usize) -> Vec<IndentedLine> {
    let mut parsed = Vec::new();
    let mut tabs = Vec::new();
    let mut invalid = Vec::new();

    for (index, text) in reader.source.text[start..]
        .split_inclusive('\n')
        .enumerate()
    {
        let line = start..start + text.trim_end().len();
        start += text.len();

        if index >= LINES_MAX {
            let message = format!("more than {LINES_MAX} lines");
            reader.error(&reader.span(line), message, "shorten the protocol");
            break;
        }

        let content = &reader.source.text[line.clone()];
        if content.len() > LINE_BYTES_MAX {
            let message = format!("this line is too long ({} bytes)", content.len());
            let help =
                format!("the maximum is {LINE_BYTES_MAX} bytes; split it into several lines");
            reader.error(&reader.span(line), message, help);
            continue;
        }

        let indentation = &content[..content.len() - content.trim_start_matches([' ', '\t']).len()];
        let lexemes = tokenize(&reader.source, line.start + indentation.len()..line.end);
        let is_invalid = |lexeme: &&SpannedToken| matches!(lexeme.token, Token::Invalid(_));
        invalid.extend(lexemes.iter().filter(is_invalid).cloned());

        // A line with only a bracket or a comment from another language does not count as a line.
        if lexemes.iter().all(|lexeme| is_invalid(&lexeme)) {
            continue;
        }

        if let (Some(first), Some(last)) = (lexemes.first(), lexemes.last()) {
            if indentation.contains('\t') {
                tabs.push(line.start..line.start + indentation.len());
            }

            parsed.push(IndentedLine {
                indent: indentation_width(indentation),
                node: OutlineNode {
                    range: first.range.start..last.range.end,
                    tokens: lexemes,
                    children: Vec::new(),
                },
            });
        }
    }

    report_lex_errors(reader, &invalid);
    report_tab_indentation(reader, &tabs);

    // `tabs` has one entry per line, so any further indented line uses spaces.
    let indented = parsed.iter().filter(|line| line.indent > 0).count();
    if !tabs.is_empty() && indented > tabs.len() {
        Vec::new()
    } else {
        parsed
    }
}

fn report_tab_indentation(reader: &Reader, tabs: &[Range<usize>]) {
    let Some(first) = tabs.first() else {
        return;
    };
    let label = match tabs.len() - 1 {
        0 => String::new(),
        more => format!("and {more} more in this file"),
    };

    let span = reader.span(first.clone());
    let error = Diagnostic::error(span, "this line is indented with a tab");
    reader.report(error.label(label).help("use four spaces per level"));
}

/// Returns the width of an indentation in spaces. A tab is an error, but it advances to the next
/// multiple of four, as in an editor, so that the lines around it can still be parsed.
fn indentation_width(indentation: &str) -> usize {
    indentation.chars().fold(0, |width, letter| {
        if letter == '\t' {
            width / 4 * 4 + 4
        } else {
            width + 1
        }
    })
}
