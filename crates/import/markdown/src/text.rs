//! Scans and rewrites Markdown without touching its code.

/// The maximum distance between two brackets that belong together, in bytes.
const BRACKETED_BYTES_MAX: usize = 20_000;
/// The minimum number of backticks or tildes in a fence, according to CommonMark.
const FENCE_LENGTH_MIN: usize = 3;
/// The maximum number of characters that a message quotes.
const EXCERPT_CHARS_MAX: usize = 70;
const BYTE_ORDER_MARK: char = '\u{feff}';

/// Removes the characters that a deck cannot contain, and makes all line endings `\n`.
pub fn normalize(text: &str) -> String {
    let is_forbidden =
        |ch: char| (ch.is_control() && ch != '\n' && ch != '\t') || ch == BYTE_ORDER_MARK;
    text.replace("\r\n", "\n")
        .replace('\r', "\n")
        .replace(is_forbidden, "")
}

/// Tracks, line by line, whether a text is inside a fenced code block.
#[derive(Default)]
pub struct Fences {
    open: Option<Fence>,
}

/// The run of backticks or tildes that begins a block of code.
#[derive(Clone, Copy)]
struct Fence {
    marker: char,
    length: usize,
}

impl Fences {
    /// Whether the next line is inside a block of code, or is its closing fence.
    pub fn is_open(&self) -> bool {
        self.open.is_some()
    }

    /// Advances past `line`, and returns whether it is code or a fence.
    pub fn is_code(&mut self, line: &str) -> bool {
        let mut line = line.trim_start_matches([' ', '\t', '>']);
        if !self.is_open() {
            line = strip_list_marker(line).unwrap_or(line).trim_start();
        }
        let marker = if line.starts_with('~') { '~' } else { '`' };
        let rest = line.trim_start_matches(marker);
        let length = line.len() - rest.len();

        let Some(open) = self.open else {
            if length >= FENCE_LENGTH_MIN && !rest.contains(marker) {
                self.open = Some(Fence { marker, length });
            }
            return self.is_open();
        };

        // remark closes a class with a bracket on the line of the fence.
        let matches_opening = marker == open.marker && length >= open.length;
        if matches_opening && rest.trim().trim_matches(']').is_empty() {
            self.open = None;
        }
        true
    }
}

/// Returns the lines that are neither code nor a fence.
pub fn lines_outside_code(text: &str) -> impl Iterator<Item = &str> {
    let mut fences = Fences::default();
    text.lines().filter(move |line| !fences.is_code(line))
}

/// Whether a line is a horizontal rule, such as `---` or `* * *`.
pub fn is_rule(line: &str) -> bool {
    line.starts_with(['-', '*', '_'])
        && pulldown_cmark::Parser::new(line).next() == Some(pulldown_cmark::Event::Rule)
}

/// Whether a new line begins after the text `before`.
pub fn is_line_start(before: &str) -> bool {
    before.is_empty() || before.ends_with('\n')
}

/// Returns the text before the first of these characters, or all of it.
pub fn up_to<'t>(text: &'t str, ends: &[char]) -> &'t str {
    text.split(ends).next().unwrap_or_default()
}

/// Returns the text after the last `separator`, or all of it.
pub fn after_last(text: &str, separator: char) -> &str {
    text.rsplit(separator).next().unwrap_or_default()
}

/// Returns the last part of a path on any system. Its folders may tell the author's name.
pub fn file_name(path: &str) -> &str {
    let mut parts = path.rsplit(['/', '\\']);
    parts.find(|part| !part.is_empty()).unwrap_or_default()
}

/// Whether a text begins with one of these prefixes.
pub fn starts_with_any(text: &str, prefixes: &[&str]) -> bool {
    prefixes.iter().any(|prefix| text.starts_with(prefix))
}

/// Whether a text contains one of these parts.
pub fn contains_any(text: &str, parts: &[&str]) -> bool {
    parts.iter().any(|part| text.contains(part))
}

/// Returns what is between `open` and `close`, if they enclose the whole text.
pub fn strip_around<'t>(text: &'t str, open: &str, close: &str) -> Option<&'t str> {
    text.strip_prefix(open)?.strip_suffix(close)
}

/// Returns a text unless it is empty.
pub fn non_empty(text: &str) -> Option<&str> {
    (!text.is_empty()).then_some(text)
}

/// Returns the words of a text with one space between them.
pub fn single_spaced(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns the rest of a line that begins an item of a list.
pub fn strip_list_marker(line: &str) -> Option<&str> {
    let after_digits = line.trim_start_matches(|ch: char| ch.is_ascii_digit());
    let markers: &[char] = if after_digits.len() < line.len() {
        &['.', ')']
    } else {
        &['-', '*', '+']
    };
    after_digits.strip_prefix(markers)?.strip_prefix(' ')
}

/// The length of a match, and what replaces it.
pub type Replacement = Option<(usize, String)>;

/// Offers every position outside code to `replace`, with the text before and after it.
///
/// A replacement is not scanned again, so replacing a match with itself skips it.
pub fn rewrite(text: &str, mut replace: impl FnMut(&str, &str) -> Replacement) -> String {
    let mut output = String::new();
    let mut fences = Fences::default();
    let mut offset = 0;
    while let Some(first) = text[offset..].chars().next() {
        let (before, rest) = text.split_at(offset);
        let copied_length = if is_line_start(before)
            && let Some(length) = code_line_length(rest, &mut fences)
        {
            length
        } else if let Some((length, replacement)) = replace(before, rest) {
            output += &replacement;
            offset += length;
            continue;
        } else if first == '`' {
            code_span_length(rest)
        } else if first == '\\' && rest[1..].starts_with(|ch: char| ch.is_ascii_punctuation()) {
            // The backslash and the character that it escapes.
            2
        } else {
            first.len_utf8()
        };
        output += &rest[..copied_length];
        offset += copied_length;
    }
    output
}

/// If `text` begins with `open`, returns what follows up to `close`, and the length with both.
pub fn delimited<'t>(text: &'t str, open: &str, close: &str) -> Option<(&'t str, usize)> {
    let (inner, _) = text.strip_prefix(open)?.split_once(close)?;
    Some((inner, open.len() + inner.len() + close.len()))
}

/// Like [`delimited`], for brackets that can be nested.
pub fn bracketed(text: &str, open: char, close: char) -> Option<(&str, usize)> {
    let inner = text.strip_prefix(open)?;

    // This search and the limit keep a text full of open brackets from taking long.
    let inner = &inner[..inner.floor_char_boundary(BRACKETED_BYTES_MAX)];
    inner.find(close)?;

    let mut depth = 1;
    let mut is_escaped = false;
    for (offset, ch) in inner.char_indices() {
        if !is_escaped {
            depth += i32::from(ch == open) - i32::from(ch == close);
        }
        if depth == 0 {
            return Some((&inner[..offset], offset + 2));
        }
        is_escaped = ch == '\\' && !is_escaped;
    }
    None
}

/// Returns the comment at the start of `text`, and its length. An open one hides all the rest.
pub fn comment(text: &str) -> Option<(&str, usize)> {
    delimited(text, "<!--", "-->").or_else(|| Some((text.strip_prefix("<!--")?, text.len())))
}

/// Replaces all comments with spaces. Also returns their contents.
pub fn blank_comments(text: &str) -> (String, Vec<String>) {
    let mut comments = Vec::new();
    let blanked = rewrite(text, |_, rest| {
        let (inner, length) = comment(rest)?;
        comments.push(inner.to_string());
        Some((length, " ".repeat(length)))
    });
    (blanked, comments)
}

/// Removes all comments, with their lines if nothing else is on them. Also returns their contents.
pub fn remove_comments(text: &str) -> (String, Vec<String>) {
    let mut comments = Vec::new();
    let public = rewrite(text, |_, rest| {
        let (inner, length) = comment(rest)?;
        let content = dedent(inner).trim().to_string();
        // An empty comment only separates two lists.
        if !content.is_empty() {
            comments.push(content);
        }
        Some((length, String::new()))
    });
    (public, comments)
}

/// Returns the name of the HTML tag at the start of `text`, and the length of the tag.
pub fn html_tag(text: &str) -> Option<(&str, usize)> {
    let inner = text.strip_prefix("</").or_else(|| text.strip_prefix('<'))?;
    let end = inner.find(|ch: char| !ch.is_ascii_alphanumeric() && !"-:".contains(ch))?;
    let (name, rest) = inner.split_at(end);
    if !name.starts_with(|ch: char| ch.is_ascii_alphabetic())
        || name.ends_with(':')
        || !rest.starts_with([' ', '\t', '\n', '/', '>'])
    {
        return None;
    }

    // The tag ends with the first `>` outside the quoted value of an attribute.
    let mut quote = None;
    let mut previous = ' ';
    for (offset, ch) in rest.char_indices() {
        match (quote, ch) {
            (None, '>') => return Some((name, text.len() - rest.len() + offset + 1)),
            (None, '<' | '$' | '`') => return None,
            (None, '"' | '\'') if previous == '=' => quote = Some(ch),
            (Some(open), _) if open == ch => quote = None,
            _ => {}
        }
        if ch != ' ' {
            previous = ch;
        }
    }
    None
}

/// Removes the indentation that all lines share.
pub fn dedent(text: &str) -> String {
    let indent = |line: &str| line.len() - line.trim_start_matches([' ', '\t']).len();
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    let shared = lines.map(indent).min().unwrap_or(0);

    text.split_inclusive('\n')
        .map(|line| &line[indent(line).min(shared)..])
        .collect()
}

/// Splits a text at the lines outside code for which `is_separator` holds.
pub fn split_at_lines(text: &str, is_separator: impl Fn(&str) -> bool) -> Vec<String> {
    let mut parts = Vec::new();
    let mut part = String::new();
    let mut fences = Fences::default();
    for line in text.split_inclusive('\n') {
        if !fences.is_code(line) && is_separator(line.trim_end()) {
            parts.push(std::mem::take(&mut part));
        } else {
            part += line;
        }
    }
    parts.push(part);
    parts
}

/// Escapes a text for an HTML attribute, so that Markdown finds no syntax in it either.
pub fn encode_attribute(text: &str) -> String {
    let mut output = String::new();
    for ch in text.chars() {
        if ch.is_alphanumeric() || " ./-".contains(ch) {
            output.push(ch);
        } else {
            output += &format!("&#{};", u32::from(ch));
        }
    }
    output
}

/// Returns an element that records a loss on the slide on which it stands.
pub fn loss_tag(message: &str) -> String {
    format!("<x-loss text=\"{}\"></x-loss>", encode_attribute(message))
}

/// Shortens a text, so that a message can quote it.
pub fn excerpt(text: &str) -> String {
    let line = single_spaced(text);
    match line.char_indices().nth(EXCERPT_CHARS_MAX) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}

/// Advances past the first line of `text`, and returns its length if it is code or a fence.
fn code_line_length(text: &str, fences: &mut Fences) -> Option<usize> {
    let line = text.split_inclusive('\n').next().unwrap_or_default();
    if !fences.is_code(line) {
        return None;
    }
    if fences.is_open() {
        return Some(line.len());
    }
    // The brackets after a closing fence end classes of remark, and are not code.
    Some(line.trim_end().trim_end_matches(']').len())
}

/// Returns the length of the code span at the start of `text`, or that of its backticks.
fn code_span_length(text: &str) -> usize {
    let inner = text.trim_start_matches('`');
    let ticks = &text[..text.len() - inner.len()];
    match inner.find(ticks) {
        Some(end) if !inner[..end].contains('\n') => end + 2 * ticks.len(),
        _ => ticks.len(),
    }
}
