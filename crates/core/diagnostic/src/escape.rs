//! Turns untrusted text into text that is safe to print to a terminal.
//!
//! File names, titles, sentences of a protocol and cached search results all end up on the
//! terminal. An escape sequence in any of them could clear the screen or forge what is shown on it.

use std::borrow::Cow;

/// Escapes every character that a terminal would interpret: ESC becomes `␛`, and a bidirectional
/// control becomes `\u{202e}` or the like. Line feeds and tabs stay, and CRLF becomes a line feed.
pub fn escape_for_terminal(text: &str) -> Cow<'_, str> {
    if !text.contains(is_unsafe_for_terminal) {
        return Cow::Borrowed(text);
    }

    let mut out = String::with_capacity(text.len() + 16);
    let mut chars = text.chars().peekable();

    while let Some(ch) = chars.next() {
        match ch {
            '\r' if chars.peek() == Some(&'\n') => {}
            '\0'..='\u{1f}' if is_unsafe_for_terminal(ch) => {
                out.extend(visible_symbol_for_control(ch));
            }
            '\u{7f}' => out.push('␡'),
            _ if is_unsafe_for_terminal(ch) => out.extend(ch.escape_unicode()),
            _ => out.push(ch),
        }
    }

    Cow::Owned(out)
}

/// Like [`escape_for_terminal`], but also escapes line feeds and tabs, so that a name cannot forge
/// a line of output.
pub fn escape_single_line(text: &str) -> Cow<'_, str> {
    match escape_for_terminal(text) {
        text if text.contains(['\n', '\t']) => {
            Cow::Owned(text.replace('\n', "␊").replace('\t', "␉"))
        }
        text => text,
    }
}

/// Returns the symbol for an ASCII control character. Unicode's Control Pictures block starts at
/// U+2400 and has them in ASCII order.
fn visible_symbol_for_control(ch: char) -> Option<char> {
    char::from_u32(0x2400 + u32::from(ch))
}

/// Returns whether a terminal interprets this character instead of printing it.
fn is_unsafe_for_terminal(ch: char) -> bool {
    // Unicode's directional marks, embeddings, overrides and isolates reorder the text around them.
    let is_bidi_control = matches!(
        ch,
        '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}'
    );
    is_bidi_control || ch.is_control() && ch != '\n' && ch != '\t'
}

#[cfg(test)]
mod tests {
    use super::{escape_for_terminal, escape_single_line};

    #[test]
    fn terminal_controls_are_escaped() {
        for (text, expected) in [
            ("plain\ttext\n", "plain\ttext\n"),
            ("a\r\nb\r\r\n", "a\nb␍\n"),
            ("é 漢字 🙂 עברית", "é 漢字 🙂 עברית"),
            ("\u{1b}[2J\u{1b}]0;title\u{7}", "␛[2J␛]0;title␇"),
            ("a\rb\u{8}\u{0}\u{7f}", "a␍b␈␀␡"),
            ("\u{9b}2J\u{85}", "\\u{9b}2J\\u{85}"),
            (
                "a\u{202e}b\u{2066}c\u{200f}",
                "a\\u{202e}b\\u{2066}c\\u{200f}",
            ),
        ] {
            assert_eq!(escape_for_terminal(text), expected);
        }
        assert_eq!(escape_single_line("a\nerror: b\t\u{1b}"), "a␊error: b␉␛");
    }
}
