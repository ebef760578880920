//! Restores the original output of a tool from a text that was copied through logs, mail or
//! documents.
//!
//! Logs prefix each line with a time, e-mails with `>`, and listings with its number. Web pages and
//! word processors insert their own spaces and quotation marks. Line numbers are preserved, so that
//! errors can point to them.

use std::borrow::Cow;

/// Removes terminal colours, unusual spaces, typographic quotes and line prefixes. A clean text is
/// not copied.
pub fn strip_log_and_paste_artifacts(text: &str) -> Cow<'_, str> {
    let mut text = Cow::Borrowed(text);
    // Every terminal colour code begins with the character ESC.
    if text.contains('\u{1b}') {
        text = anstream::adapter::strip_str(&text).to_string().into();
    }
    if text.contains(is_unusual_space) {
        text = text.split_inclusive('\n').map(normalize_spaces).collect();
    }
    // If the text also has straight quotes, the typographic ones are part of the data.
    if text.contains(is_typographic_quote) && !text.contains('"') {
        text = text.replace(is_typographic_quote, "\"").into();
    }

    // Whatever precedes the trace on its first line is the prefix of all lines.
    let first = find_line_prefix(&text, find_state_header)
        .or_else(|| find_line_prefix(&text, find_trace_opening_bracket));
    let Some(before) = first.filter(|before| !before.trim().is_empty()) else {
        return text;
    };

    let prefix = PrefixPattern::from_example(before);
    text.split_inclusive('\n')
        .map(|line| prefix.strip_from_line(line))
        .collect::<String>()
        .into()
}

/// Returns the text before the trace on the first line in which `find_start` finds one.
fn find_line_prefix(text: &str, find_start: fn(&str) -> Option<usize>) -> Option<&str> {
    text.lines()
        .find_map(|line| Some(&line[..find_start(line)?]))
}

fn is_typographic_quote(letter: char) -> bool {
    matches!(letter, '“' | '”' | '„' | '‟' | '«' | '»')
}

/// Returns whether a character is invisible or a non-ASCII space. No tool prints those.
fn is_unusual_space(letter: char) -> bool {
    is_zero_width(letter) || letter.is_whitespace() && !letter.is_ascii()
}

/// Returns whether a character is a zero-width space or joiner, a direction mark, or a byte order
/// mark.
fn is_zero_width(letter: char) -> bool {
    matches!(letter, '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
}

/// Replaces unusual spaces with plain ones and drops invisible characters, except inside strings.
fn normalize_spaces(line: &str) -> String {
    let mut is_in_string = false;
    line.chars()
        .filter_map(|letter| {
            is_in_string ^= letter == '"';
            match letter {
                _ if is_in_string || !is_unusual_space(letter) => Some(letter),
                _ if is_zero_width(letter) => None,
                _ => Some(' '),
            }
        })
        .collect()
}

/// The pattern of a line prefix. Numbers and runs of spaces may differ from line to line.
struct PrefixPattern(Vec<PrefixToken>);

/// A part of a prefix.
#[derive(Debug, PartialEq, Eq)]
enum PrefixToken {
    Number,
    Space,
    Literal(char),
}

impl PrefixPattern {
    /// Derives the pattern from the prefix of one line.
    fn from_example(example: &str) -> PrefixPattern {
        let mut parts = Vec::new();

        for letter in example.chars() {
            let part = match letter {
                _ if letter.is_ascii_digit() => PrefixToken::Number,
                _ if letter.is_whitespace() => PrefixToken::Space,
                _ => PrefixToken::Literal(letter),
            };

            // A run of digits or of spaces is one token, because its length varies between lines.
            if matches!(part, PrefixToken::Literal(_)) || parts.last() != Some(&part) {
                parts.push(part);
            }
        }

        PrefixPattern(parts)
    }

    /// Removes the prefix from a line. A line without it continues the previous one, and is
    /// unchanged.
    fn strip_from_line<'l>(&self, line: &'l str) -> &'l str {
        let mut rest = line;
        for part in &self.0 {
            let shorter = match part {
                PrefixToken::Number => {
                    rest.trim_start_matches(|letter: char| letter.is_ascii_digit())
                }
                PrefixToken::Space => {
                    // Spaces are optional: a quoted empty line is `>` without the space after it.
                    rest = rest.trim_start_matches([' ', '\t']);
                    continue;
                }
                PrefixToken::Literal(literal) => rest.strip_prefix(*literal).unwrap_or(rest),
            };

            if shorter.len() == rest.len() {
                return line;
            }
            rest = shorter;
        }
        rest
    }
}

/// Returns the offset of a state header in a line: `State 1:`, `[State 1]`, or a message marker of
/// `tlc -tool`.
fn find_state_header(line: &str) -> Option<usize> {
    if let Some(offset) = line.find("@!@!@STARTMSG") {
        return Some(offset);
    }

    let offset = line.find("State ")?;
    let number = &line[offset + "State ".len()..];
    let rest = number.trim_start_matches(|letter: char| letter.is_ascii_digit());

    let is_state = rest.len() < number.len() && rest.starts_with([':', ']']);
    let has_bracket = line[..offset].ends_with('[');
    is_state.then_some(offset - usize::from(has_bracket))
}

/// Returns the offset at which a trace that is a single value begins: `{` in JSON, or `<<` for a
/// sequence of records.
fn find_trace_opening_bracket(line: &str) -> Option<usize> {
    let line = line.trim_end();
    let opens = |bracket: &str| line.ends_with(bracket).then(|| line.len() - bracket.len());
    let whole = line.find("{\"").or_else(|| opens("{"));
    whole.or_else(|| opens("<<"))
}

#[cfg(test)]
mod tests {
    use super::strip_log_and_paste_artifacts;

    #[test]
    fn prefixes_and_typography_are_removed() {
        let trace = "Error: x\nState 1: <Init>\n/\\ a = \"b c\"\n\n/\\ c = {1,\n  2}\n";
        let with_prefix = |prefix: &dyn Fn(usize) -> String| -> String {
            let lines = trace.lines().enumerate();
            lines
                .map(|(index, line)| prefix(index) + line + "\n")
                .collect()
        };
        for copied in [
            with_prefix(&|index| format!("2026-01-30T12:00:{index:02}.{}Z ", 7 * index + 1)),
            with_prefix(&|index| format!("check\tRun TLC\t2026-01-30T12:00:00.{index}1Z ")),
            with_prefix(&|_| "> ".to_string()),
            with_prefix(&|_| "> > ".to_string()).replace("> > \n", "> >\n"),
            with_prefix(&|index| format!("{:6}\t", index + 8)),
            with_prefix(&|index| format!("{}: ", index + 8)),
            with_prefix(&|_| "tlc_1  | ".to_string()),
            trace.replace('"', "“"),
            trace
                .replace("State ", "State\u{a0}")
                .replace("a =", "\u{200b}a ="),
            trace.replace("State", "\u{1b}[1mState\u{1b}[0m"),
        ] {
            let words = |text: &str| -> Vec<String> {
                text.lines().map(|line| line.trim().to_string()).collect()
            };
            assert_eq!(
                words(&strip_log_and_paste_artifacts(&copied)),
                words(trace),
                "{copied}"
            );
        }
        let text = "/\\ a = \"10\u{a0}000\"\n";
        assert_eq!(
            strip_log_and_paste_artifacts(text),
            text,
            "what the model says stays as it is"
        );
    }
}
