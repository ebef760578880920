//! Decodes labels, breaks them into lines, and escapes them for a page.

use pulldown_cmark::{Event, Options, Parser};
use unicode_linebreak::linebreaks;

/// Returns the width of a text in bold, at a font size.
pub type Measure = fn(text: &str, font_size: i32) -> i32;

/// The size of all labels, in the units of the drawing.
pub const FONT_SIZE: i32 = 16;
pub const LINE_HEIGHT: i32 = 20;

/// Returns the text of a label: `<br>` ends a line, and `#35;` or `#amp;` is an entity.
pub fn decode_label(label: &str) -> String {
    let label = label.trim();
    let mut prefixes = ["wrap:", "nowrap:", ":wrap:", ":nowrap:"].into_iter();
    let mut rest = prefixes
        .find_map(|prefix| label.strip_prefix(prefix))
        .unwrap_or(label);

    let mut text = String::new();
    while let Some(start) = rest.find(['<', '#', '&']) {
        text += &rest[..start];
        let (sign, after) = rest[start..].split_at(1);
        let decoded = if sign == "<" {
            decode_break(after)
        } else {
            decode_entity(after)
        };
        let (letters, after) = decoded.unwrap_or((sign.to_string(), after));
        text += &letters;
        rest = after;
    }
    text += rest;
    let lines: Vec<&str> = text.trim().lines().map(str::trim).collect();
    lines
        .join("\n")
        .replace(|letter: char| letter.is_control() && letter != '\n', " ")
}

/// Returns a warning and its remedy if a statement has markup that a label shows as it is written.
pub fn find_markup(statement: &str) -> Option<(&'static str, &'static str)> {
    const TAGS: &str = "a b code del em font i s small span strong sub sup u";
    let lower = statement.to_ascii_lowercase();
    let is_path = |word: &str| word.contains(":\\") || word.contains("\\\\");

    if has_formula(statement) {
        Some((
            "a diagram's labels are plain text, so this formula is shown as it is written",
            "type its signs, as in `α²`, or put it beside the diagram; `#36;` is a dollar sign",
        ))
    } else if TAGS
        .split(' ')
        .any(|tag| lower.contains(&format!("</{tag}>")))
    {
        Some((
            "a diagram's labels are plain text, so these tags are shown as they are written",
            "remove them; to show them, write `#lt;` for each `<`",
        ))
    } else if statement
        .split(' ')
        .any(|word| word.contains("\\n") && !is_path(word))
    {
        Some((
            "a diagram's labels are plain text, so `\\n` is shown as it is written",
            "for a line break, write `<br/>`; to show it, write `#92;n`",
        ))
    } else {
        None
    }
}

fn has_formula(text: &str) -> bool {
    let mut events = Parser::new_ext(text, Options::ENABLE_MATH).into_offset_iter();
    let has_dollars = events.any(|(event, range)| match event {
        Event::DisplayMath(_) => true,
        // In `$5/$6` and `$HOME/${USER}`, the second sign begins a word.
        Event::InlineMath(_) => {
            !text[range.end..].starts_with(|next: char| next.is_alphanumeric() || next == '{')
        }
        _ => false,
    });
    let brackets = [("\\(", "\\)"), ("\\[", "\\]")];
    has_dollars
        || brackets
            .iter()
            .any(|(open, close)| text.contains(open) && text.contains(close))
}

fn decode_break(after_bracket: &str) -> Option<(String, &str)> {
    let (tag, rest) = after_bracket.split_once('>')?;
    tag.trim_matches(['/', ' '])
        .eq_ignore_ascii_case("br")
        .then(|| ("\n".to_string(), rest))
}

fn decode_entity(after_sign: &str) -> Option<(String, &str)> {
    let (name, rest) = after_sign
        .strip_prefix('#')
        .unwrap_or(after_sign)
        .split_once(';')?;
    if let Ok(code) = name.parse() {
        return Some((char::from_u32(code)?.to_string(), rest));
    }
    if !name.chars().all(|letter| letter.is_ascii_alphanumeric()) {
        return None;
    }
    // Markdown has the same names.
    let entity = format!("&{name};");
    match Parser::new(&entity).nth(1)? {
        Event::Text(letters) if *letters != entity => Some((letters.to_string(), rest)),
        _ => None,
    }
}

/// A text that is broken into lines.
pub struct Lines {
    pub lines: Vec<String>,
    pub width: i32,
}

impl Lines {
    /// Breaks a text into as few lines as fit, of about equal length.
    pub fn wrap(text: &str, width_max: i32, measure: Measure) -> Lines {
        /// By how much the lines get narrower with each try.
        const STEP: i32 = 12;
        let mut best = Lines::fill(text, width_max, measure);
        let width_min = widest_word(text, measure);
        while best.lines.len() > text.lines().count() && best.width - STEP >= width_min {
            let narrower = Lines::fill(text, best.width - STEP, measure);
            if narrower.lines.len() > best.lines.len() || narrower.width >= best.width {
                break;
            }
            best = narrower;
        }
        best
    }

    /// Fills each line as far as it fits. A word that is longer than a line is broken anywhere.
    fn fill(text: &str, width_max: i32, measure: Measure) -> Lines {
        let fits = |line: &str| measure(line.trim_end(), FONT_SIZE) <= width_max;
        let mut lines = Vec::new();
        for paragraph in text.lines() {
            let mut line = String::new();
            let pieces = split_words(paragraph).flat_map(|word| {
                let is_too_long = !fits(word);
                word.split_inclusive(move |_: char| is_too_long)
            });
            for piece in pieces {
                if !line.is_empty() && !fits(&format!("{line}{piece}")) {
                    lines.push(std::mem::take(&mut line).trim_end().to_string());
                }
                line += piece;
            }
            lines.push(line);
        }
        let width = lines.iter().map(|line| measure(line, FONT_SIZE)).max();
        Lines {
            width: width.unwrap_or(0),
            lines,
        }
    }

    pub fn height(&self) -> i32 {
        self.lines.len() as i32 * LINE_HEIGHT
    }
}

/// Returns the width below which a text would have to be broken inside a word.
pub fn widest_word(text: &str, measure: Measure) -> i32 {
    let widths = split_words(text).map(|word| measure(word.trim_end(), FONT_SIZE));
    widths.max().unwrap_or(0)
}

/// Splits a text where Unicode lets a line end, and before the arguments of a call.
fn split_words(text: &str) -> impl Iterator<Item = &str> {
    let mut start = 0;
    linebreaks(text).flat_map(move |(end, _)| {
        let word = &text[std::mem::replace(&mut start, end)..end];
        let (name, arguments) =
            word.split_at(word.find('(').filter(|_| !word.contains("()")).unwrap_or(0));
        [name, arguments]
            .into_iter()
            .filter(|part| !part.is_empty())
    })
}

/// Escapes a text for an element or an attribute.
pub fn escape(text: &str) -> String {
    let entities = [
        ('&', "&amp;"),
        ('<', "&lt;"),
        ('>', "&gt;"),
        ('"', "&quot;"),
    ];
    entities
        .iter()
        .fold(text.to_string(), |text, (sign, entity)| {
            text.replace(*sign, entity)
        })
}
