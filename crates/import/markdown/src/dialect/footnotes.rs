//! Puts each footnote on the slides that refer to it, wherever it is defined.

use crate::source::SourceSlide;
use crate::text::{bracketed, delimited, is_line_start, rewrite};
use std::collections::BTreeMap;

/// Replaces `[^name]` and `^[text]` with numbers, and appends their texts to the slide.
pub fn move_to_their_slides(slides: &mut [SourceSlide]) {
    let mut definitions = Definitions::new();
    for slide in slides.iter_mut() {
        slide.text = take_definitions(&slide.text, &mut definitions);
        slide.notes = take_definitions(&slide.notes, &mut definitions);
    }

    for slide in slides {
        slide.text = append_footnotes(&slide.text, &definitions);
        slide.notes = append_footnotes(&slide.notes, &definitions);
    }
}

/// The texts of footnotes by their names.
type Definitions = BTreeMap<String, String>;

/// Moves each `[^name]: text` to `definitions`, and returns the remaining text.
fn take_definitions(text: &str, definitions: &mut Definitions) -> String {
    rewrite(text, |before, rest| {
        if !is_line_start(before) {
            return None;
        }
        let (name, label_length) = delimited(rest, "[^", "]:")?;
        if name.contains([']', '\n']) {
            return None;
        }

        // A definition ends at a blank line, or at the next one.
        let body = &rest[label_length..];
        let ends = ["\n\n", "\n[^"].iter().filter_map(|end| body.find(end));
        let body_length = ends.min().unwrap_or(body.len());
        definitions.insert(name.to_string(), body[..body_length].trim().to_string());
        Some((label_length + body_length, String::new()))
    })
}

fn append_footnotes(text: &str, definitions: &Definitions) -> String {
    let mut notes: Vec<String> = Vec::new();
    let mut text = rewrite(text, |before, rest| {
        let (note, length) = find_footnote(before, rest, definitions)?;
        notes.push(note.replace('\n', " "));
        Some((length, format!("<sup>{}</sup>", notes.len())))
    });

    for (note, number) in notes.iter().zip(1..) {
        text += &format!("\n\n<aside><sup>{number}</sup> {note}</aside>\n");
    }
    text
}

/// If `rest` begins with `[^name]` or `^[text]`, returns the footnote and the length of that mark.
fn find_footnote<'t>(
    before: &str,
    rest: &'t str,
    definitions: &'t Definitions,
) -> Option<(&'t str, usize)> {
    if let Some((name, length)) = delimited(rest, "[^", "]") {
        return Some((definitions.get(name)?, length));
    }
    let (note, length) = bracketed(rest.strip_prefix('^')?, '[', ']')?;
    let is_prose = note.contains(' ') && !before.ends_with('$');
    is_prose.then_some((note, "^".len() + length))
}
