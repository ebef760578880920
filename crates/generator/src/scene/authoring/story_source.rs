//! Reads the sentences of a story with their spans in `scenes.toml`, and turns a new story into an
//! edit that leaves the other bytes alone.

use crate::diagnostic::{Diagnostics, Span};
use crate::scene::Scene;
use crate::scene::schema::SceneKey;
use crate::story::record::BeatScript;
use crate::table::toml_reader::{self, TableReader, to_toml_string_literal};
use std::ops::Range;

/// A sentence of a story.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sentence {
    /// Its text, in Markdown.
    pub say: String,
    /// Its `do` and `until`.
    pub wording: BeatScript,
}

/// A sentence in the source.
struct SourceSentence {
    sentence: Sentence,
    /// Its span, from `{` to `}`.
    span: Span,
    /// The span of the key `say` with its value.
    say: Span,
    /// The spans of the keys other than `say`, `do` and `until`, such as `look`.
    others: Vec<Span>,
}

/// The spans of the keys of a scene.
#[derive(Default)]
struct SceneSource {
    /// Its story, sentence by sentence.
    story: Vec<SourceSentence>,
    /// The span of each key together with its value.
    keys: Vec<(String, Span)>,
}

/// Returns the sentences of a scene as they are written in the file.
pub fn story_sentences_from_source(scene: &Scene) -> Vec<Sentence> {
    parse_scene_source(scene)
        .story
        .into_iter()
        .map(|line| line.sentence)
        .collect()
}

fn parse_scene_source(scene: &Scene) -> SceneSource {
    let of_scene = |mut keys: TableReader<'_>| {
        let mut scenes = keys
            .take_table("scene")
            .map(TableReader::into_table_entries)
            .into_iter()
            .flatten();
        let (_, mut keys) = scenes.find(|(name, _)| name.value == scene.name)?;
        Some(SceneSource {
            keys: keys.unread_entry_spans(),
            story: keys
                .take_tables(SceneKey::Story.name())
                .into_iter()
                .filter_map(parse_source_sentence)
                .collect(),
        })
    };
    // Errors have been reported when the scene was parsed.
    toml_reader::parse(&scene.span.source, &mut Diagnostics::new(), of_scene)
        .flatten()
        .unwrap_or_default()
}

fn parse_source_sentence(mut keys: TableReader<'_>) -> Option<SourceSentence> {
    let place = keys.span().clone();
    let (says, others) = keys
        .unread_entry_spans()
        .into_iter()
        .filter(|(name, _)| !matches!(name.as_str(), "do" | "until"))
        .partition::<Vec<_>, _>(|(name, _)| name == "say");

    let say = keys.take_string("say")?;
    let mut texts = |name| {
        keys.take_string_or_strings(name)
            .into_iter()
            .map(|text| text.value)
            .collect()
    };
    let wording = BeatScript {
        does: texts("do"),
        until: texts("until"),
    };
    Some(SourceSentence {
        sentence: Sentence {
            say: say.value,
            wording,
        },
        span: place,
        say: says.into_iter().next()?.1,
        others: others.into_iter().map(|(_, place)| place).collect(),
    })
}

/// An edit of the file: a span, and the text that replaces it.
pub type TextEdit = (Span, String);

/// Returns the edit that gives a scene this story. Sentences that are in the file already keep
/// their lines; if their events differ, only `do` and `until` change.
///
/// # Errors
///
/// If the scene is written in a way that leaves no room for a list of sentences.
pub fn edit_to_set_story(scene: &Scene, story: &[Sentence]) -> Result<TextEdit, String> {
    let scene_source = parse_scene_source(scene);
    let source = &scene.span.source;

    if let Some((place, start)) = scene_source.key_span_and_list_offset(SceneKey::Story.name()) {
        let text = rewrite_sentence_list(
            &source.text,
            start..place.range.end,
            &scene_source.story,
            story,
        );
        let key = &source.text[place.range.start..start];
        return Ok((place.clone(), format!("{key}{text}")));
    }
    // There are sentences, but no list that could be rewritten in place.
    if !scene_source.story.is_empty() {
        return Err("write the story as a list first: `story = [ … ]`".to_string());
    }

    // The story replaces the demo, or the run that a search has found.
    if let Some(old_key) = scene_source
        .key_span(SceneKey::Demo.name())
        .or(scene_source.key_span(SceneKey::Find.name()))
    {
        return Ok((old_key.clone(), format_story_as_toml(story)));
    }
    scene_source.edit_to_append_line(scene, &format_story_as_toml(story))
}

/// Formats the key `story` with these sentences.
pub fn format_story_as_toml(story: &[Sentence]) -> String {
    let list = rewrite_sentence_list("", 0..0, &[], story);
    format!("{} = {list}", SceneKey::Story.name())
}

/// Returns the edit that sets `without` or `with` to these labels, or `None` if there is nothing to
/// write.
///
/// # Errors
///
/// If the scene is written in a way that leaves no room for it.
pub fn edit_to_set_labels(
    scene: &Scene,
    key: &str,
    labels: &[String],
) -> Result<Option<TextEdit>, String> {
    let scene_source = parse_scene_source(scene);
    let labels: Vec<String> = labels
        .iter()
        .map(|label| to_toml_string_literal(label))
        .collect();
    let list = format!("[{}]", labels.join(", "));
    match scene_source.key_span_and_list_offset(key) {
        Some((place, start)) => {
            let key = &place.source.text[place.range.start..start];
            Ok(Some((place.clone(), format!("{key}{list}"))))
        }
        None if labels.is_empty() => Ok(None),
        None => scene_source
            .edit_to_append_line(scene, &format!("{key} = {list}"))
            .map(Some),
    }
}

impl SceneSource {
    /// Returns the span of a key with its value.
    fn key_span(&self, name: &str) -> Option<&Span> {
        self.keys
            .iter()
            .find(|(known, _)| known == name)
            .map(|(_, place)| place)
    }

    /// Returns the span of a key with its list, and the offset of the list's `[`.
    fn key_span_and_list_offset(&self, name: &str) -> Option<(&Span, usize)> {
        let place = self.key_span(name)?;
        let start = place.source.text[place.range.clone()].find('[')?;
        Some((place, place.range.start + start))
    }

    /// Returns the edit that adds a line after the last key of the scene.
    fn edit_to_append_line(&self, scene: &Scene, line: &str) -> Result<TextEdit, String> {
        let source = &scene.span.source;
        let last = self.keys.iter().map(|(_, place)| place.range.end).max();
        let rest = last.map(|last| source.text[last..].lines().next().unwrap_or_default());
        match (last, rest) {
            // A `,` or `}` after the last key means an inline table, which has no lines of its own.
            (Some(last), Some(rest)) if !rest.trim_start().starts_with([',', '}']) => {
                let end = last + rest.len();
                Ok((source.span(end..end), format!("\n{line}")))
            }
            _ => {
                let name = &scene.name;
                Err(format!(
                    "put the keys of this scene under a `[scene.{name}]` header first"
                ))
            }
        }
    }
}

/// Formats a list of sentences to replace the one at `old_range`. The text between two neighbours
/// of the old list, such as a comment, is kept if they are still neighbours.
fn rewrite_sentence_list(
    text: &str,
    old_range: Range<usize>,
    old: &[SourceSentence],
    story: &[Sentence],
) -> String {
    let mut list = String::from("[");
    // The end of the last old sentence that was reused, and the index of its old successor.
    let mut end = old_range.start + 1;
    let mut next = Some(0);
    let mut unused: Vec<usize> = (0..old.len()).collect();

    for (index, sentence) in story.iter().enumerate() {
        let has_same_text = |old_index: &usize| old[*old_index].sentence.say == sentence.say;
        let known = unused
            .iter()
            .position(has_same_text)
            .map(|old_index| unused.remove(old_index));
        match known.map(|old_index| &old[old_index].span.range) {
            Some(place) if known == next => list.push_str(&text[end..place.start]),
            _ => list.push_str(if index == 0 { "\n  " } else { ",\n  " }),
        }

        list.push_str(&match known.map(|old_index| &old[old_index]) {
            Some(line) if line.sentence == *sentence => text[line.span.range.clone()].to_string(),
            Some(line) => {
                let part = |place: &Span| text[place.range.clone()].to_string();
                let others: Vec<String> = line.others.iter().map(part).collect();
                format_sentence_as_inline_table(part(&line.say), &sentence.wording, others)
            }
            None => format_sentence_as_inline_table(
                format!("say = {}", to_toml_string_literal(&sentence.say)),
                &sentence.wording,
                vec![],
            ),
        });

        next = known.map(|old_index| old_index + 1);
        end = known.map_or(end, |old_index| old[old_index].span.range.end);
    }

    // If the last sentence is still the last, the text after it is kept, with its comments.
    if !old.is_empty() && next == Some(old.len()) {
        list + &text[end..old_range.end]
    } else {
        list + ",\n]"
    }
}

/// Formats a sentence as an inline table. `say` and `others` are keys with their values, as TOML.
fn format_sentence_as_inline_table(
    say: String,
    wording: &BeatScript,
    others: Vec<String>,
) -> String {
    let does = [("do", &wording.does), ("until", &wording.until)]
        .into_iter()
        .filter(|(_, texts)| !texts.is_empty())
        .map(|(key, texts)| {
            let texts: Vec<String> = texts
                .iter()
                .map(|text| to_toml_string_literal(text))
                .collect();
            match &texts[..] {
                [one] => format!("{key} = {one}"),
                all => format!("{key} = [{}]", all.join(", ")),
            }
        });

    let keys: Vec<String> = [say].into_iter().chain(does).chain(others).collect();
    format!("{{ {} }}", keys.join(", "))
}
