//! Splits the source of a diagram into statements, and a message into its parts.

use crate::diagram::{Arrow, Tip};
use std::collections::BTreeSet;

/// The solid arrows with their tails and heads, longer ones first. A dashed one has `--` for `-`.
const ARROWS: [(&str, Tip, Tip); 13] = [
    ("<<->>", Tip::Filled, Tip::Filled),
    ("->>", Tip::Plain, Tip::Filled),
    ("->", Tip::Plain, Tip::Plain),
    ("-)", Tip::Plain, Tip::Open),
    (r"-|\", Tip::Plain, Tip::UpperHalf),
    ("-|/", Tip::Plain, Tip::LowerHalf),
    (r"-\\", Tip::Plain, Tip::UpperStick),
    ("-//", Tip::Plain, Tip::LowerStick),
    ("/|-", Tip::UpperHalf, Tip::Plain),
    (r"\|-", Tip::LowerHalf, Tip::Plain),
    ("//-", Tip::UpperStick, Tip::Plain),
    (r"\\-", Tip::LowerStick, Tip::Plain),
    // This comes last, because it can also be part of a name, such as `web-xml`.
    ("-x", Tip::Plain, Tip::Cross),
];

/// The keywords of the statements that need an `end`.
pub const BLOCK_KEYWORDS: [&str; 9] = [
    "alt", "box", "break", "critical", "loop", "opt", "par", "par_over", "rect",
];

/// A statement, without spaces around it.
pub struct Statement {
    /// The index of its line.
    pub line: usize,
    pub text: String,
}

/// A message as it is written.
pub struct MessageParts<'a> {
    pub sender: &'a str,
    pub arrow: Arrow,
    /// The receiver, perhaps after a `+` or `-` for an activation.
    pub receiver: &'a str,
    pub text: &'a str,
}

/// Returns the statements without comments. Of the settings, a title and `showSequenceNumbers`
/// become statements.
pub fn split_statements(source: &str) -> Vec<Statement> {
    let mut splitter = Splitter::new(source);
    let mut lines = source.lines().map(str::trim).enumerate();
    while let Some((line, text)) = lines.next() {
        if text == "---" && splitter.statements.is_empty() {
            for (line, setting) in lines.by_ref().take_while(|(_, text)| *text != "---") {
                splitter.add_settings(line, setting);
            }
            continue;
        }

        let mut text = text.to_string();
        if let Some(closing) = find_missing_closing(&text) {
            for (_, more) in lines.by_ref() {
                text.extend([" ", more]);
                if more.contains(closing) {
                    break;
                }
            }
        }
        if text.starts_with("%%{")
            && let Some((settings, rest)) = text.split_once("}%%")
        {
            splitter.add_settings(line, settings);
            splitter.add_line(line, rest.trim());
        } else {
            splitter.add_line(line, &text);
        }
    }
    splitter.statements
}

/// Returns the first word of a statement in lower case, and the rest.
pub fn split_keyword(statement: &str) -> (String, &str) {
    let end = statement.find(|letter: char| !letter.is_alphanumeric() && letter != '_');
    let (keyword, rest) = statement.split_at(end.unwrap_or(statement.len()));
    (keyword.to_lowercase(), rest.trim())
}

/// Removes the comment from a text that has no name and no label.
pub fn strip_comment(text: &str) -> &str {
    text.split(['%', '#']).next().unwrap_or_default().trim()
}

/// Removes the comment after a name, which may itself be `C#` or `Worker #1`.
pub fn strip_comment_after_name(text: &str) -> &str {
    let starts = ["%%", " # "].into_iter().filter_map(|sign| text.find(sign));
    text[..starts.min().unwrap_or(text.len())].trim()
}

/// Returns a value of `"type": "queue", "alias": "Jobs"`. The quotes are optional.
pub fn find_setting<'a>(settings: &'a str, key: &str) -> Option<&'a str> {
    const QUOTES: [char; 2] = ['"', '\''];
    let mut mentions = settings
        .match_indices(key)
        .map(|(start, _)| &settings[start + key.len()..]);
    let value = mentions
        .find_map(|rest| {
            rest.trim_start_matches(QUOTES)
                .trim_start()
                .strip_prefix(':')
        })?
        .trim();
    match value.chars().next().filter(|first| QUOTES.contains(first)) {
        Some(quote) => value.split(quote).nth(1),
        None => value.split(',').next(),
    }
}

/// Splits lines at semicolons. People also write these in labels, so one ends a statement only if
/// what follows makes sense in this diagram: `pay; activate account` is a single label, unless
/// `account` takes part.
#[derive(Default)]
struct Splitter<'a> {
    statements: Vec<Statement>,
    /// Those who send or receive a message anywhere in the diagram, or are declared in a line.
    names: BTreeSet<&'a str>,
    /// The keywords of the open blocks.
    open_blocks: Vec<String>,
    /// The number of `end`s that are left for blocks which begin after a semicolon.
    n_spare_ends: isize,
}

impl<'a> Splitter<'a> {
    fn new(source: &'a str) -> Splitter<'a> {
        let mut splitter = Splitter::default();
        let parts = source
            .lines()
            .flat_map(|line| line.split(';').map(str::trim).enumerate());
        for (position, part) in parts {
            let (keyword, rest) = split_keyword(part);
            if let Some(message) = split_message(part) {
                let receiver = message.receiver.trim_start_matches(['+', '-', ' ']);
                splitter.names.extend([message.sender, receiver]);
            } else if is_end(part) {
                splitter.n_spare_ends += 1;
            } else if position == 0 && begins_block(part) {
                splitter.n_spare_ends -= 1;
            } else if position == 0 && matches!(keyword.as_str(), "participant" | "actor") {
                splitter.names.extend(rest.split(" as ").next());
            }
        }
        splitter
    }

    fn add_settings(&mut self, line: usize, settings: &str) {
        let numbers = find_setting(settings, "showSequenceNumbers");
        if let Some(title) = settings.strip_prefix("title:") {
            self.add(
                line,
                &format!("title {}", title.trim().trim_matches(['"', '\''])),
            );
        } else if numbers.is_some_and(|value| value.starts_with("true")) {
            self.add(line, "autonumber");
        }
    }

    fn add_line(&mut self, line: usize, text: &str) {
        if text.starts_with(['%', '#']) {
            return;
        }
        let mut start = 0;
        for (offset, _) in text.match_indices(';') {
            let before = text[start..offset].trim_start();
            let next = text[offset + 1..]
                .split(';')
                .next()
                .unwrap_or_default()
                .trim();
            let ends_entity = before
                .trim_end_matches(char::is_alphanumeric)
                .ends_with(['#', '&']);
            if ends_entity {
                continue;
            }
            if next.starts_with("%%") {
                return self.add(line, before);
            }
            if self.is_statement(next, before) {
                self.add(line, before);
                self.n_spare_ends -= isize::from(begins_block(next));
                start = offset + 1;
            }
        }
        self.add(line, &text[start..]);
    }

    /// Whether the text after a semicolon is a statement, and not more of the one `before` it.
    fn is_statement(&self, text: &str, before: &str) -> bool {
        let follows_label = before.contains(':');
        let follows_keyword = before.trim_end().chars().all(char::is_alphabetic);
        if text.is_empty() || follows_keyword || split_message(text).is_some() {
            return true;
        }

        let (keyword, rest) = split_keyword(text);
        let (second_word, _) = split_keyword(rest);
        let is_name = self.names.contains(strip_comment_after_name(rest));
        let is_inside = |block: &str| {
            before.starts_with(block) && begins_block(before)
                || self
                    .open_blocks
                    .last()
                    .is_some_and(|open| open.starts_with(block))
        };
        match keyword.as_str() {
            "activate" | "deactivate" | "destroy" => is_name || !follows_label,
            "participant" | "actor" => is_name || !follows_label || rest.contains(" as "),
            "create" => matches!(second_word.as_str(), "participant" | "actor"),
            "note" => {
                matches!(second_word.as_str(), "left" | "right" | "over") && rest.contains(':')
            }
            "autonumber" => second_word == "off" || !rest.starts_with(char::is_alphabetic),
            "title" | "acctitle" | "accdescr" => !follows_label,
            "else" => is_inside("alt"),
            "and" => is_inside("par"),
            "option" => is_inside("critical"),
            "end" => is_end(text) && (begins_block(before) || !self.open_blocks.is_empty()),
            _ => begins_block(text) && self.n_spare_ends > 0,
        }
    }

    fn add(&mut self, line: usize, text: &str) {
        let text = text.trim().to_string();
        if is_end(&text) {
            self.open_blocks.pop();
        } else if begins_block(&text) {
            self.open_blocks.push(split_keyword(&text).0);
        }
        if !strip_comment(&text).is_empty() {
            self.statements.push(Statement { line, text });
        }
    }
}

fn is_end(statement: &str) -> bool {
    strip_comment(statement).eq_ignore_ascii_case("end")
}

fn begins_block(statement: &str) -> bool {
    BLOCK_KEYWORDS.contains(&split_keyword(statement).0.as_str())
        && split_message(statement).is_none_or(|message| message.sender.contains(' '))
}

/// Returns the sign that ends a statement which goes on in the next line.
fn find_missing_closing(line: &str) -> Option<&'static str> {
    let (before_brace, _) = line.split_once('{')?;
    let closing = match before_brace.trim() {
        "%%" => "}%%",
        "accDescr" => "}",
        name if name.ends_with('@') && !name.contains(':') => "}",
        _ => return None,
    };
    (!line.contains(closing)).then_some(closing)
}

/// Splits `Alice->>+Bob: Hello`. The `()` of a central connection is left out.
pub fn split_message(statement: &str) -> Option<MessageParts<'_>> {
    let (ends, text) = statement.split_once(':')?;
    let lower = ends.to_ascii_lowercase();
    let (sender, arrow, receiver) = ARROWS.into_iter().find_map(|(solid, tail, head)| {
        let dashed = solid.replace('-', "--");
        let is_dashed = lower.contains(&dashed);
        let sign = if is_dashed { &dashed } else { solid };
        let start = lower.find(sign)?;
        Some((
            &ends[..start],
            Arrow {
                is_dashed,
                tail,
                head,
            },
            &ends[start + sign.len()..],
        ))
    })?;
    Some(MessageParts {
        sender: sender.trim().trim_end_matches("()"),
        arrow,
        receiver: receiver.trim().trim_start_matches("()"),
        text,
    })
}
