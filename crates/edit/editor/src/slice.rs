//! Cuts a deck down to what matters at an offset in one of its files, so that it can be parsed
//! again while somebody types.

use deck::columns::{Presence, SlideColumn};
use diagnostic::Source;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::{Folder, Inputs};
use markup::image::has_image_extension;
use patch::toml_syntax::{Section, find_subtable_sections};
use scene::schema::SceneKey;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;
use table::toml_reader::to_toml_string_literal;
use verify::SearchMode;

/// Decodes a text file of a deck. Its source has the path that messages show.
pub fn decode_text_file(deck: &Inputs, file: &str) -> Option<Arc<Source>> {
    let bytes = deck.content.files.get(file)?;
    let path = deck.content.display_path(file);
    Some(Source::from_bytes(&path, bytes, &mut Vec::new()))
}

/// Returns the deck without the stories and slides that do not affect the text at an offset in
/// `file`. Offsets in `file` stay valid. Images keep only their names.
pub fn reduce_deck_to_offset_context(deck: &Inputs, file: &str, offset: usize) -> Inputs {
    let files = deck.content.files.iter().map(|(name, bytes)| {
        let bytes = if has_image_extension(name) {
            Vec::new()
        } else {
            bytes.clone()
        };
        (name.clone(), bytes)
    });
    let mut slice = Inputs {
        content: Folder {
            name: deck.content.name.clone(),
            files: files.collect(),
        },
        templates: deck.templates.clone(),
        checks: deck.checks.clone(),
        extras: deck.extras,
        searches: SearchMode::CachedOnly,
        series: deck.series.clone(),
    };
    let scenes =
        decode_text_file(deck, SCENES_FILE).map_or(String::new(), |source| source.text.clone());
    let files = &mut slice.content.files;

    let scenes = if file == SCENES_FILE {
        // The real slides would only take time to parse, but a deck has to have a table.
        files.retain(|name, _| !name.starts_with("slides."));
        files.insert("slides.tsv".to_string(), minimal_slides_tsv().into_bytes());
        blank_scenes_unrelated_to_offset(&scenes, offset)
    } else {
        // Slides may name any scene, but what happens in it makes no difference to them.
        reduce_scenes_to_stubs(&scenes)
    };
    files.insert(SCENES_FILE.to_string(), scenes.into_bytes());
    slice
}

/// Replaces scenes by spaces, except the one at `offset`. If that continues another, the still
/// pictures before it stay, too: it may name any of them, and inherits their actors.
fn blank_scenes_unrelated_to_offset(text: &str, offset: usize) -> String {
    let sections = scene_sections(text);
    let continuing = scenes_with_key(text, &sections, SceneKey::After);
    let playing = scenes_with_key(text, &sections, SceneKey::Protocol);

    // The cursor may be at the very end of its scene.
    let has_cursor = |range: &Range<usize>| range.start <= offset && offset <= range.end;
    let mut current = sections.iter().filter(|section| has_cursor(&section.range));
    let continues = current.any(|section| continuing.contains(section.name.as_str()));
    if !continues {
        return blank_unselected_scenes(text, has_cursor);
    }

    let earlier_pictures: BTreeSet<usize> = sections
        .iter()
        .filter(|section| section.range.start < offset && !playing.contains(section.name.as_str()))
        .map(|section| section.range.start)
        .collect();
    blank_unselected_scenes(text, |range| {
        has_cursor(range) || earlier_pictures.contains(&range.start)
    })
}

/// Returns the names of the scenes that set a key. This looks at single lines, because the text
/// need not be valid TOML while somebody types.
fn scenes_with_key<'s>(text: &str, sections: &'s [Section], key: SceneKey) -> BTreeSet<&'s str> {
    let sets_key = |line: &str| line.split('=').next().map(str::trim) == Some(key.name());
    sections
        .iter()
        .filter(|section| text[section.range.clone()].lines().any(sets_key))
        .map(|section| section.name.as_str())
        .collect()
}

/// Replaces scenes by spaces, except those that have a section whose range is selected. Offsets and
/// line numbers stay the same.
pub fn blank_unselected_scenes(text: &str, is_selected: impl Fn(&Range<usize>) -> bool) -> String {
    let sections = scene_sections(text);
    let selected: BTreeSet<&str> = sections
        .iter()
        .filter(|section| is_selected(&section.range))
        .map(|section| section.name.as_str())
        .collect();

    let mut bytes = text.as_bytes().to_vec();
    for Section { name, range, .. } in &sections {
        if selected.contains(name.as_str()) {
            continue;
        }
        for byte in &mut bytes[range.clone()] {
            if *byte != b'\n' {
                *byte = b' ';
            }
        }
    }
    String::from_utf8(bytes).expect("whole lines have become spaces")
}

/// Returns the sections of `scenes.toml`, even if it has errors.
pub fn scene_sections(text: &str) -> Vec<Section> {
    find_subtable_sections(text, "scene")
}

/// Returns the name and the lines of each section of `scenes.toml`.
pub fn scene_names_and_ranges(text: &str) -> Vec<(String, Range<usize>)> {
    let sections = scene_sections(text).into_iter();
    sections
        .map(|section| (section.name, section.range))
        .collect()
}

/// Returns the smallest valid `slides.tsv`: one slide, with the required columns.
fn minimal_slides_tsv() -> String {
    let header: Vec<&str> = SlideColumn::ALL
        .iter()
        .filter(|column| column.spec().presence == Presence::Required)
        .map(|column| column.name())
        .collect();
    let row = vec!["A"; header.len()];
    format!("{}\n{}\n", header.join("\t"), row.join("\t"))
}

/// Returns a `scenes.toml` with the same names, in which each scene is as small as possible.
fn reduce_scenes_to_stubs(text: &str) -> String {
    let mut seen = BTreeSet::new();
    let names = scene_sections(text).into_iter().map(|section| section.name);
    names
        // A scene may have several sections, and TOML does not allow a table twice.
        .filter(|name| seen.insert(name.clone()))
        .map(|name| {
            format!(
                "[scene.{}]\ncast = {{ client = 1 }}\n",
                to_toml_string_literal(&name)
            )
        })
        .collect()
}
