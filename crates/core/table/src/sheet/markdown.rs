//! Turns a displayed cell into the Markdown that shows the same on a slide.
//!
//! What an author has typed is Markdown already, and gets tags for its styles and links. What a
//! number format has produced is plain text, so its signs are escaped.

use crate::sheet::displayed_cell::{DisplayedCell, Run, Sheet, TextStyle, cell_error};
use diagnostic::CellWarning;
use std::fmt::Write;
use std::ops::Range;

/// The signs that can be markup anywhere in a line.
const INLINE_SIGNS: &str = "*_`~<[]\\&|";
/// What begins and ends the blocks whose lines are no prose: code, formulas and comments.
const BLOCKS: [(&str, &str); 6] = [
    ("```", "```"),
    ("~~~", "~~~"),
    ("$$", "$$"),
    ("\\[", "\\]"),
    ("\\begin{", "\\end{"),
    ("<!--", "-->"),
];

/// Returns the Markdown of a cell of `sheet`.
pub fn cell_to_markdown(cell: &DisplayedCell, sheet: &Sheet) -> Result<String, CellWarning> {
    let whole = [Run {
        text: cell.text.clone(),
        ..Run::default()
    }];
    let runs = if cell.runs.is_empty() {
        &whole[..]
    } else {
        &cell.runs
    };

    // A formula that gives no text gives no link.
    let link = cell.link.as_ref().filter(|_| !cell.text.trim().is_empty());
    let address = link.map(|link| link.address(sheet));
    let is_internal = address.as_ref().is_some_and(|it| it.starts_with('#'));
    if link.is_some_and(|it| !it.is_certain) && !is_internal && !cell.text.contains("://") {
        return Err(cell_error(
            "the address of this hyperlink is calculated, and the file does not store it",
            "calculate it in a cell of this sheet, as in `HYPERLINK(D2, \"text\")`, or write \
             `[text](address)`",
        ));
    }
    let address = address.filter(|_| link.is_some_and(|it| it.is_certain));

    let mut markdown = String::new();
    let mut is_in_code = false;
    for run in runs {
        let own_address = run.address.as_ref().filter(|it| needs_link(&cell.text, it));
        let is_marked = run.style != TextStyle::default() || own_address.is_some();
        if is_marked && (is_in_code || has_blocks(&run.text, &cell.text)) {
            return Err(misplaced_style_error());
        }
        if own_address.is_some() && has_own_link(&run.text) {
            return Err(misplaced_link_error());
        }
        is_in_code ^= run.text.matches('`').count() % 2 == 1;

        let text = if cell.is_value {
            escape_value(&run.text)
        } else {
            run.text.clone()
        };
        push_lines(&mut markdown, &text, |words| {
            let styled = add_style(words, run.style);
            own_address
                .map(|it| add_link(&styled, it))
                .unwrap_or(styled)
        });
    }

    let Some(address) = address.filter(|it| needs_link(&cell.text, it)) else {
        return Ok(markdown);
    };
    let passages = find_linkable_passages(&markdown);
    if passages.is_empty() {
        return Err(misplaced_link_error());
    }
    let (mut linked, mut copied) = (String::new(), 0);
    for passage in passages {
        linked += &markdown[copied..passage.start];
        copied = passage.end;
        linked += &add_link(&markdown[passage], &address);
    }
    Ok(linked + &markdown[copied..])
}

/// Returns the parts of a cell that its hyperlink can enclose without changing what they mean.
fn find_linkable_passages(markdown: &str) -> Vec<Range<usize>> {
    let lines = split_lines(markdown);
    let is_rule = |line: &str| line.contains('|') && line.contains('-') && is_marker_line(line);
    let has_table = lines.iter().any(|line| is_rule(&markdown[line.clone()]));

    let mut passages: Vec<Range<usize>> = Vec::new();
    let mut open_block = None;
    let mut is_in_paragraph = false;
    for range in lines {
        let line = markdown[range.clone()].trim_end();
        let words = skip_markers(line.trim_start());
        let is_prose = !touches_block(words, &mut open_block)
            && !is_marker_line(words)
            && !(has_table && words.contains('|'))
            && !has_own_link(words);

        // Emphasis may span the lines of a paragraph, so they get one link.
        let is_plain = is_prose && words == line;
        let end = range.start + line.len();
        match passages.last_mut() {
            Some(last) if is_in_paragraph && is_plain => last.end = end,
            _ if is_prose => passages.push(end - words.len()..end),
            _ => {}
        }
        is_in_paragraph = is_plain;
    }
    passages
}

/// Returns the ranges between line breaks, which may be written as `<br>` outside of code.
fn split_lines(markdown: &str) -> Vec<Range<usize>> {
    let mut lines = Vec::new();
    let (mut start, mut is_in_code) = (0, false);
    for (offset, sign) in markdown.match_indices(['\n', '<', '`']) {
        let rest = &markdown[offset..];
        is_in_code = sign != "\n" && is_in_code != (sign == "`");
        let is_next = |it: &&str| {
            rest.get(..it.len())
                .is_some_and(|s| s.eq_ignore_ascii_case(it))
        };
        let is_fence = markdown[start..].starts_with("```");
        if let Some(line_break) = ["\n", "<br>", "<br/>", "<br />"].into_iter().find(is_next)
            && (!is_in_code || is_fence)
        {
            lines.push(start..offset);
            (start, is_in_code) = (offset + line_break.len(), false);
        }
    }
    lines.push(start..markdown.len());
    lines
}

/// Whether a line is part of one of [`BLOCKS`]. `open` has the one that it is in, and how deep.
fn touches_block(line: &str, open: &mut Option<(usize, usize)>) -> bool {
    let starts_here = || Some((BLOCKS.iter().position(|it| line.contains(it.0))?, 0));
    let Some((index, depth)) = open.or_else(starts_here) else {
        return false;
    };
    let (start, end) = BLOCKS[index];
    let depth = depth + line.matches(start).count();
    let depth = if start == end {
        depth % 2
    } else {
        depth.saturating_sub(line.matches(end).count())
    };
    *open = (depth > 0).then_some((index, depth));
    true
}

/// Whether a line has no words of its own: it is empty, a pause, the start of a column or a box, or
/// a rule. The package `markup` gives them their meaning.
fn is_marker_line(line: &str) -> bool {
    let is_pause = line == ". . ." || line == "\\pause";
    let is_rule = line.contains("--") || line.contains('|');
    line.is_empty()
        || is_pause
        || line == ">"
        || line.starts_with("::")
        || line.starts_with("[!") && !line.starts_with("[![")
        || is_rule && line.chars().all(|sign| "|-: ".contains(sign))
}

/// Whether a text has a link, or defines one or a footnote. Links cannot be nested.
fn has_own_link(text: &str) -> bool {
    let has_address_among_words = text.contains("://") && text.trim().contains(' ');
    text.matches("](").count() > text.matches("![").count()
        || text.contains("<a ")
        || text.starts_with('[') && text.contains("]:")
        || has_address_among_words
}

fn misplaced_link_error() -> CellWarning {
    cell_error(
        "this hyperlink is only on a table, code, a formula or a line with another link",
        "remove it, and write `[text](address)` where it belongs",
    )
}

/// Whether a part of a cell has a code fence or the lines of a table, which no tag can enclose.
fn has_blocks(part: &str, cell: &str) -> bool {
    part.contains("```") || part.contains('|') && cell.contains("---")
}

fn misplaced_style_error() -> CellWarning {
    cell_error(
        "a superscript, subscript, strikethrough or hyperlink is in code, or across a table",
        "remove this formatting; in a table, write `<sup>`, `~~` or `[text](address)`",
    )
}

/// Appends `text` with the words of each line marked. Tags cannot span paragraphs, and must come
/// after the marker of a list item.
fn push_lines(markdown: &mut String, text: &str, mark: impl Fn(&str) -> String) {
    for line in text.split_inclusive('\n') {
        let is_line_start = markdown.is_empty() || markdown.ends_with('\n');
        let rest = line.trim_start();
        let rest = if is_line_start {
            skip_markers(rest)
        } else {
            rest
        };
        let words = rest.trim_end();
        *markdown += &line[..line.len() - rest.len()];
        if words.is_empty() || is_line_start && is_marker_line(words) {
            *markdown += words;
        } else {
            *markdown += &mark(words);
        }
        *markdown += &rest[words.len()..];
    }
}

/// A link to `#Sheet2!A1` is no use on a slide, and an address in the text is a link already.
fn needs_link(text: &str, address: &str) -> bool {
    !address.starts_with('#') && !text.contains(address.trim_end_matches('/'))
}

/// Returns a line without the markers of list items, headings and quotations.
fn skip_markers(mut line: &str) -> &str {
    while let Some((marker, words)) = line.split_once(' ')
        && (is_item_number(marker)
            || ["-", "+", "*", "•", ">"].contains(&marker)
            || marker.bytes().all(|it| it == b'#'))
    {
        line = words.trim_start();
    }
    line
}

fn is_item_number(word: &str) -> bool {
    let number = word.strip_suffix(['.', ')']);
    number.is_some_and(|it| it.parse::<u32>().is_ok())
}

fn add_style(words: &str, style: TextStyle) -> String {
    let marked = match style.position_tag {
        // The stars of two footnotes would make emphasis.
        Some(tag) => format!("<{tag}>{}</{tag}>", escape(words, |_, it| it == '*')),
        None => words.to_string(),
    };
    if style.is_struck {
        return format!("<del>{marked}</del>");
    }
    marked
}

fn add_link(words: &str, address: &str) -> String {
    let address = address.replace('<', "%3C").replace('>', "%3E");
    // Brackets in pairs may be those of an image.
    let is_paired = words.matches('[').count() == words.matches(']').count();
    let marked = escape(words, |_, it| !is_paired && "[]".contains(it));
    if address.contains([' ', '(', ')']) {
        format!("[{marked}](<{address}>)")
    } else {
        format!("[{marked}]({address})")
    }
}

/// Escapes a number or a date, such as `- 5%` or `7. Mai`, which would begin lists.
fn escape_value(text: &str) -> String {
    let first_word = text.split(' ').next().unwrap_or_default();
    let is_lone_sign = !first_word.contains(|it: char| it.is_alphanumeric() || "$€£¥".contains(it));
    let marker = if is_item_number(first_word) {
        Some(first_word.len() - 1)
    } else {
        (is_lone_sign || text.starts_with('>')).then_some(0)
    };
    let has_formula = text.matches('$').count() > 1;
    escape(text, |offset, letter| {
        Some(offset) == marker || INLINE_SIGNS.contains(letter) || has_formula && letter == '$'
    })
}

/// Writes characters as references. A backslash works only before ASCII, and `\[` is LaTeX.
fn escape(text: &str, is_markup: impl Fn(usize, char) -> bool) -> String {
    let mut escaped = String::new();
    for (offset, letter) in text.char_indices() {
        if is_markup(offset, letter) {
            let _ = write!(escaped, "&#{};", u32::from(letter));
        } else {
            escaped.push(letter);
        }
    }
    escaped
}
