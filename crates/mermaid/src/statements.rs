//! Splits the source of a diagram into statements, and a message into its parts.

use crate::diagram::{Arrow, Tip};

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

/// The words that begin a statement which may follow a message on its line.
const KEYWORDS: &str = "activate actor alt autonumber break critical deactivate destroy else end \
                        loop note opt par participant rect";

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

/// Returns the statements without comments and settings. A title in the front matter becomes one.
pub fn split_statements(source: &str) -> Vec<Statement> {
    let mut statements = Vec::new();
    let mut lines = source.lines().map(str::trim).enumerate();
    while let Some((line, text)) = lines.next() {
        if text == "---" && statements.is_empty() {
            let front_matter = lines.by_ref().take_while(|(_, text)| *text != "---");
            let titles = front_matter.filter_map(|(_, text)| text.strip_prefix("title:"));
            statements.extend(titles.map(|title| Statement {
                line,
                text: format!("title {}", title.trim().trim_matches(['"', '\''])),
            }));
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
        if !text.starts_with(['%', '#']) {
            let parts = split_at_semicolons(&text)
                .into_iter()
                .filter(|part| !part.is_empty());
            statements.extend(parts.map(|part| Statement {
                line,
                text: part.to_string(),
            }));
        }
    }
    statements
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

/// A semicolon ends a statement, unless it ends an entity, or is followed by more of a label.
fn split_at_semicolons(line: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    for (offset, _) in line.match_indices(';') {
        let before = &line[start..offset];
        let next = line[offset + 1..]
            .split(';')
            .next()
            .unwrap_or_default()
            .trim();
        let first_word = next.split(' ').next().unwrap_or_default().to_lowercase();
        let ends_entity = before
            .trim_end_matches(char::is_alphanumeric)
            .ends_with(['#', '&']);
        let is_next_statement = next.is_empty()
            || split_message(next).is_some()
            || KEYWORDS.split(' ').any(|keyword| keyword == first_word);
        if !ends_entity && is_next_statement {
            parts.push(before.trim());
            start = offset + 1;
        }
    }
    parts.push(line[start..].trim());
    parts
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
