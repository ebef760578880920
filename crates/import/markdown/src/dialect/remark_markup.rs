//! Rewrites what the Markdown of remark does differently: `.class[text]` and nested lists.

use crate::dom::is_one_of;
use crate::formula::find_formula;
use crate::text::{self, Fences, after_last, bracketed, starts_with_any, strip_list_marker};

/// The classes that make a block even of a single line.
const BLOCK_CLASSES: &str = "alert box caption center definition example exercise footnote \
    question success theorem warning";
const COLUMN_WORDS: &str = "col cols column columns leftcol rightcol";
/// The number of spaces from which remark nests an item in the one above.
const NESTING_INDENT: usize = 2;

/// Replaces each `.class[…]` with an element.
pub fn rewrite_classes(text: &str) -> String {
    // For each open bracket, what replaces its partner.
    let mut closers: Vec<&str> = Vec::new();
    text::rewrite(text, |before, rest| {
        if let Some(formula) = find_formula(before, rest) {
            return Some((formula.length, rest[..formula.length].to_string()));
        }
        if rest.starts_with('[') {
            closers.push("]");
            return None;
        }
        if rest.starts_with(']') {
            return Some((1, closers.pop().unwrap_or("]").to_string()));
        }

        // Content whose end is not found counts as beginning on a new line.
        let (classes, length) = split_classes(rest)?;
        let content = bracketed(&rest[length - 1..], '[', ']').map_or("\n", |(inner, _)| inner);
        if is_block(before, &classes, content) {
            closers.push("\n\n</div>\n\n");
            let n_spaces = content.len() - content.trim_start_matches(' ').len();
            let tag = format!("\n\n<div class=\"{classes}\">\n\n");
            Some((length + n_spaces, tag))
        } else {
            closers.push("</span>");
            Some((length, format!("<span class=\"{classes}\">")))
        }
    })
}

/// If a text begins with `.one.two[`, returns these classes and the length up to the content.
pub fn split_classes(text: &str) -> Option<(String, usize)> {
    let rest = text.strip_prefix('.')?;
    if !rest.starts_with(|ch: char| ch.is_ascii_alphabetic()) {
        return None;
    }

    let end = rest.find(|ch: char| !ch.is_ascii_alphanumeric() && !"-_.".contains(ch))?;
    let (names, after) = rest.split_at(end);
    let content = after.strip_prefix('[')?;
    Some((names.replace('.', " "), text.len() - content.len()))
}

/// remark nests an item that is indented by two spaces. Markdown wants it below its parent's text,
/// so this shifts such an item to the right, together with the lines that belong to it.
pub fn indent_sublists(text: &str) -> String {
    let mut output = String::new();
    let mut fences = Fences::default();
    let mut open: Vec<OpenItem> = Vec::new();
    let mut shift = 0;
    let mut was_blank = false;
    let mut was_code = false;

    for line in text.split_inclusive('\n') {
        let words = line.trim_start_matches(' ');
        let indent = line.len() - words.len();
        let is_blank = words.trim().is_empty();
        let is_code = fences.is_code(line);
        let continues_code = is_code && was_code;

        if !is_code && let Some(rest) = strip_list_marker(words) {
            open.retain(|item| item.indent + NESTING_INDENT <= indent);
            shift = match open.last() {
                Some(parent) => parent.shift + parent.text_column.saturating_sub(indent),
                None => 0,
            };
            open.push(OpenItem {
                indent,
                text_column: line.len() - rest.len(),
                shift,
            });
        } else if !is_blank && !continues_code {
            // After a blank line, only indented text continues an item.
            if was_blank {
                open.retain(|item| item.indent < indent);
            }
            let parent = open.iter().rfind(|item| item.indent < indent);
            shift = parent.map_or(0, |parent| parent.shift);
        }

        if !is_blank {
            output += &" ".repeat(shift);
        }
        output += line;
        was_blank = is_blank;
        was_code = is_code;
    }
    output
}

/// An item of a list that later lines may still belong to.
struct OpenItem {
    /// The column of its marker in the original.
    indent: usize,
    /// The column of its text in the original.
    text_column: usize,
    /// The number of spaces added before it.
    shift: usize,
}

/// Whether `.classes[content]` is a block, and not a part of the text before it.
fn is_block(before: &str, classes: &str, content: &str) -> bool {
    let line = after_last(before, '\n').trim();
    let is_in_item = strip_list_marker(line).is_some() || is_one_of(line, "- * +");
    let is_in_heading_or_table = line.starts_with(['#', '|']);
    if is_in_item || is_in_heading_or_table {
        return false;
    }
    if content.starts_with('\n') {
        return true;
    }

    let follows_no_text = line.is_empty() || line.ends_with(['[', ']']);
    follows_no_text && (content.contains('\n') || classes.split(' ').any(is_block_class))
}

fn is_block_class(class: &str) -> bool {
    let mut words = class.split(|ch: char| !ch.is_alphabetic());
    is_one_of(class, BLOCK_CLASSES)
        || words.any(|word| is_one_of(word, COLUMN_WORDS))
        || starts_with_any(class, &["kol-", "pull-"])
}
