//! Escapes plain text, so that Synod finds no markup in it.

use crate::text::{contains_any, starts_with_any};

/// The line that holds back what follows it until the next step.
pub const PAUSE: &str = ". . .";

/// Escapes a line, so that it is shown as it is written.
pub fn escape_line(line: &str) -> String {
    escape_line_start(&escape(line.trim()))
}

/// Escapes the characters that have a meaning inside a line.
pub fn escape(text: &str) -> String {
    let keeps_brackets = has_harmless_brackets(text);
    let mut output = String::new();
    let mut url_end = 0;
    for (offset, ch) in text.char_indices() {
        // Synod makes a link of a bare address, and would keep the backslashes in it.
        if let Some(length) = url_length(&text[offset..]) {
            url_end = offset + length;
        }
        if offset < url_end {
            output.push(ch);
            continue;
        }

        let before = &text[..offset];
        let after = &text[offset + ch.len_utf8()..];
        let is_inside_word =
            before.ends_with(char::is_alphanumeric) && after.starts_with(char::is_alphanumeric);
        match ch {
            '[' | ']' if keeps_brackets => output.push(ch),
            // A backslash before a bracket would begin a formula.
            '[' => output += "&#91;",
            ']' => output += "&#93;",
            '\\' => output += "&#92;",
            '<' if !after.starts_with([' ', '=', '-']) => output += "&lt;",
            '&' if completes_entity(after) => output += "&amp;",
            '_' if is_inside_word => output.push(ch),
            '=' if after.starts_with('=') && !after.starts_with("= ") => output += "&#61;",
            '*' | '_' | '`' | '$' | '~' | '|' => output.extend(['\\', ch]),
            _ => output.push(ch),
        }
    }
    output
}

/// Escapes what would begin a block, or what Synod takes for the markup of another program.
pub fn escape_line_start(line: &str) -> String {
    let rest = line.trim_start_matches(|ch: char| ch.is_ascii_digit());
    let digits = &line[..line.len() - rest.len()];
    let is_numbered = !digits.is_empty() && (starts_with_any(rest, &[". ", ") "]) || rest == ".");

    if is_numbered {
        format!("{digits}\\{rest}")
    } else if line.starts_with(['#', '>', '-', '+', '=', ':', '%', '^']) || line == PAUSE {
        format!("\\{line}")
    } else {
        line.to_string()
    }
}

/// Whether all brackets are plain pairs, which make no class, link, footnote, box or image.
fn has_harmless_brackets(text: &str) -> bool {
    let brackets = text.replace(|ch| ch != '[' && ch != ']', "");
    let are_paired = brackets.replace("[]", "").is_empty();
    are_paired && !text.starts_with('.') && !contains_any(text, &["](", "]:", "[^", "[!", "!["])
}

/// Returns the length of the web address at the start of a text.
fn url_length(text: &str) -> Option<usize> {
    if !text.starts_with("http://") && !text.starts_with("https://") {
        return None;
    }
    let end = text.find(|ch: char| ch.is_whitespace() || "<>\"`|$*[]\\".contains(ch));
    Some(end.unwrap_or(text.len()))
}

/// Whether an ampersand before this text would begin an entity such as `&lt;`.
fn completes_entity(text: &str) -> bool {
    text.trim_start_matches(|ch: char| ch.is_alphanumeric() || ch == '#')
        .starts_with(';')
}
