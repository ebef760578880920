//! Leaves out the parts of a deck that make no difference at a place in it, so that it can be read
//! again while somebody types.

use crate::diagnostic::Source;
use crate::site::Inputs;
use crate::verify::Searches;
use std::ops::Range;
use std::sync::Arc;

/// The file of all scenes.
pub const SCENES: &str = "scenes.toml";

/// A file of a deck, with its path as messages show it.
pub fn text(deck: &Inputs, file: &str) -> Option<Arc<Source>> {
    let bytes = deck.content.files.get(file)?;
    let path = format!("{}/{file}", deck.content.name);
    Some(Source::read(&path, bytes, &mut Vec::new()))
}

/// The deck without the stories and slides that have nothing to do with the text at `at` in `file`.
/// Everything that is left in `file` keeps its place.
pub fn near(deck: &Inputs, file: &str, at: usize) -> Inputs {
    let mut near = Inputs {
        searches: Searches::Later,
        ..deck.clone()
    };
    let scenes = text(deck, SCENES).map_or(String::new(), |source| source.text.clone());
    let files = &mut near.content.files;

    let shorter = if file == SCENES {
        let slides = b"title\tsubtitle\nA\tB\n";
        files.retain(|name, _| !name.starts_with("slides."));
        files.insert("slides.tsv".to_string(), slides.to_vec());
        only(&scenes, |range| range.start <= at && at <= range.end)
    } else {
        // Slides may name any scene, but what happens in it makes no difference to them.
        let names = all_scenes(&scenes).into_iter().map(|(name, _)| name);
        names
            .map(|name| format!("[scene.{name}]\ncast = {{ client = 1 }}\n"))
            .collect()
    };
    files.insert(SCENES.to_string(), shorter.into_bytes());
    near
}

/// The text with only some of its scenes; the others become spaces.
pub fn only(text: &str, stays: impl Fn(&Range<usize>) -> bool) -> String {
    let mut bytes = text.as_bytes().to_vec();
    for (_, range) in all_scenes(text) {
        if stays(&range) {
            continue;
        }
        // Line breaks stay, so that everything else keeps its line.
        for byte in &mut bytes[range] {
            if *byte != b'\n' {
                *byte = b' ';
            }
        }
    }
    String::from_utf8(bytes).expect("whole lines have become spaces")
}

/// The scenes of `scenes.toml`: their names, and the lines from each header to the next.
pub fn all_scenes(text: &str) -> Vec<(&str, Range<usize>)> {
    let mut all: Vec<(&str, Range<usize>)> = Vec::new();
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        let name = line
            .strip_prefix("[scene.")
            .and_then(|rest| rest.split([']', '.']).next());

        // `[scene.NAME.story]` belongs to the scene above it.
        if let Some(name) = name.filter(|name| all.last().is_none_or(|(last, _)| last != name)) {
            all.push((name, at..at));
        }

        at += line.len();
        if let Some((_, range)) = all.last_mut() {
            range.end = at;
        }
    }
    all
}

/// The line of a protocol that contains `at`, or the nearest one above it, that is indented by at
/// most `width` spaces, and everything below that belongs to it.
pub fn block(text: &str, at: usize, width: usize) -> Range<usize> {
    let mut block = 0..text.len();
    let mut start = 0;
    for line in text.split_inclusive('\n') {
        let words = line.trim_start();
        let is_head =
            !words.is_empty() && !words.starts_with('#') && line.len() - words.len() <= width;

        if is_head && start > at {
            block.end = start;
            break;
        }
        if is_head {
            block.start = start;
        }
        start += line.len();
    }
    block
}
