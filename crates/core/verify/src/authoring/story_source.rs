//! Reads the sentences of a story with their spans in `scenes.toml`, and turns a new story into an
//! edit that leaves the other bytes alone.

use diagnostic::{Diagnostics, Span};
use scene::Scene;
use scene::schema::SceneKey;
use std::ops::Range;
use story::record::BeatScript;
use table::toml_reader::{self, Spanned, TableReader, to_toml_string_literal};

/// The key of a sentence that lists what it changes.
pub const CHANGES: &str = "changes";

/// A sentence of a story.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sentence {
    /// Its text, in Markdown.
    pub say: String,
    /// Its `do` and `until`.
    pub wording: BeatScript,
    /// Its `changes`.
    pub changes: Vec<String>,
}

/// A sentence in the source.
pub(super) struct SourceSentence {
    pub sentence: Sentence,
    /// The entries of its `changes`.
    pub changes: Vec<Spanned<String>>,
    /// Its span, from `{` to `}`.
    span: Span,
    /// The span of each key together with its value, in source order.
    keys: Vec<(String, Span)>,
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
    let sentences = parse_source_sentences(scene).into_iter();
    sentences.map(|line| line.sentence).collect()
}

/// Returns the sentences of a scene with their spans.
pub(super) fn parse_source_sentences(scene: &Scene) -> Vec<SourceSentence> {
    parse_scene_source(scene).story
}

fn parse_scene_source(scene: &Scene) -> SceneSource {
    // Errors have been reported when the scene was parsed.
    let mut ignored = Diagnostics::new();
    let found = toml_reader::parse(&scene.parsed.span.source, &mut ignored, |file| {
        find_scene_source(file, &scene.parsed.name)
    });
    found.flatten().unwrap_or_default()
}

fn find_scene_source(mut file: TableReader<'_>, scene_name: &str) -> Option<SceneSource> {
    let scenes = file.take_table("scene")?.into_table_entries();
    let (_, mut scene) = scenes
        .into_iter()
        .find(|(name, _)| name.value == scene_name)?;

    let keys = scene.unread_entry_spans();
    let sentences = scene.take_tables(SceneKey::Story.name()).into_iter();
    Some(SceneSource {
        keys,
        story: sentences.filter_map(parse_source_sentence).collect(),
    })
}

fn parse_source_sentence(mut keys: TableReader<'_>) -> Option<SourceSentence> {
    let span = keys.span().clone();
    let spans = keys.unread_entry_spans();

    let say = keys.take_string("say")?;
    let changes = keys.take_string_or_strings(CHANGES);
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
            changes: changes.iter().map(|change| change.value.clone()).collect(),
        },
        changes,
        span,
        keys: spans,
    })
}

impl SourceSentence {
    /// Returns the edit that gives the sentence these `changes`, and leaves its other keys alone.
    pub fn edit_to_set_changes(&self, changes: &[String]) -> TextEdit {
        let source = &self.span.source;
        let is_inline = source.text[self.span.range.clone()].starts_with('{');
        let key = format_key(CHANGES, changes);

        let Some(index) = self.keys.iter().position(|(name, _)| name == CHANGES) else {
            let last_key = self.keys.last().map_or(&self.span, |(_, span)| span);
            let end = last_key.range.end;
            if is_inline {
                return (source.span(end..end), format!(", {key}"));
            }
            // Under a `[[…]]` header, a comment may follow the last key.
            let end = end + source.text[end..].lines().next().map_or(0, str::len);
            return (source.span(end..end), format!("\n{key}"));
        };

        let (_, old) = &self.keys[index];
        if changes.is_empty() && is_inline && index > 0 {
            // The key is removed together with the comma before it.
            let (_, previous) = &self.keys[index - 1];
            return (
                source.span(previous.range.end..old.range.end),
                String::new(),
            );
        }
        (old.clone(), key)
    }

    /// Formats a new version of this sentence. Only `do`, `until` and `changes` are rewritten.
    fn format_updated(&self, updated: &Sentence) -> String {
        if self.sentence == *updated {
            return self.span.source.text[self.span.range.clone()].to_string();
        }

        let say = self.written_keys(|name| name == "say").concat();
        let others = self.written_keys(|name| !["say", "do", "until", CHANGES].contains(&name));
        format_sentence_as_inline_table(say, updated, others)
    }

    /// Returns the keys whose names are selected, with their values, as they are written.
    fn written_keys(&self, is_selected: impl Fn(&str) -> bool) -> Vec<String> {
        let keys = self.keys.iter().filter(|(name, _)| is_selected(name));
        keys.map(|(_, span)| span.source.text[span.range.clone()].to_string())
            .collect()
    }
}

/// An edit of the file: a span, and the text that replaces it.
pub type TextEdit = (Span, String);

/// Returns the edit that gives a scene this story. Sentences that are in the file already keep
/// their lines; if their events differ, only `do`, `until` and `changes` are rewritten.
///
/// # Errors
///
/// If the scene is written in a way that leaves no room for a list of sentences.
pub fn edit_to_set_story(scene: &Scene, story: &[Sentence]) -> Result<TextEdit, String> {
    let scene_source = parse_scene_source(scene);
    let source = &scene.parsed.span.source;

    if let Some((span, start)) = scene_source.key_span_and_list_offset(SceneKey::Story.name()) {
        let text = rewrite_sentence_list(
            &source.text,
            start..span.range.end,
            &scene_source.story,
            story,
        );
        let key = &source.text[span.range.start..start];
        return Ok((span.clone(), format!("{key}{text}")));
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
pub(crate) fn format_story_as_toml(story: &[Sentence]) -> String {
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
        Some((span, start)) => {
            let key = &span.source.text[span.range.start..start];
            Ok(Some((span.clone(), format!("{key}{list}"))))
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
            .map(|(_, span)| span)
    }

    /// Returns the span of a key with its list, and the offset of the list's `[`.
    fn key_span_and_list_offset(&self, name: &str) -> Option<(&Span, usize)> {
        let span = self.key_span(name)?;
        let start = span.source.text[span.range.clone()].find('[')?;
        Some((span, span.range.start + start))
    }

    /// Returns the edit that adds a line after the last key of the scene.
    fn edit_to_append_line(&self, scene: &Scene, line: &str) -> Result<TextEdit, String> {
        let source = &scene.parsed.span.source;
        if let Some(keys_end) = self.keys.iter().map(|(_, span)| span.range.end).max() {
            let rest_of_line = source.text[keys_end..].lines().next().unwrap_or_default();
            // A `,` or `}` after the last key means an inline table, which has no lines of its own.
            if !rest_of_line.trim_start().starts_with([',', '}']) {
                let line_end = keys_end + rest_of_line.len();
                return Ok((source.span(line_end..line_end), format!("\n{line}")));
            }
        }

        let name = &scene.parsed.name;
        Err(format!(
            "put the keys of this scene under a `[scene.{name}]` header first"
        ))
    }
}

/// Formats a list of sentences to replace the one at `old_range`. A sentence takes the comments
/// above and after it along, and old neighbours keep all that is between them.
fn rewrite_sentence_list(
    text: &str,
    old_range: Range<usize>,
    old: &[SourceSentence],
    story: &[Sentence],
) -> String {
    // What is before each old sentence, and before the closing bracket.
    let ends = old.iter().map(|sentence| sentence.span.range.end);
    let starts = old.iter().map(|sentence| sentence.span.range.start);
    let gaps: Vec<&str> = (std::iter::once(old_range.start + "[".len()).chain(ends))
        .zip(starts.chain([old_range.end.saturating_sub("]".len())]))
        .map(|(start, end)| text.get(start..end).unwrap_or_default())
        .collect();

    let mut list = String::from("[");
    // The gap that followed what has been written last, unless that is new.
    let mut previous = Some(0);
    let mut unused: Vec<usize> = (0..old.len()).collect();

    for (index, sentence) in story.iter().enumerate() {
        let has_same_text = |old_index: &usize| old[*old_index].sentence.say == sentence.say;
        let position = unused.iter().position(has_same_text);
        let reused = position.map(|position| unused.remove(position));

        match (previous, reused) {
            (Some(before), Some(own)) if before == own => list += gaps[own],
            _ => {
                list += if index == 0 { "" } else { "," };
                list += &join_comments(previous.map(|gap| gaps[gap]), reused.map(|gap| gaps[gap]));
                list += "  ";
            }
        }
        list += &match reused {
            Some(own) => old[own].format_updated(sentence),
            None => {
                let say = format!("say = {}", to_toml_string_literal(&sentence.say));
                format_sentence_as_inline_table(say, sentence, Vec::new())
            }
        };
        previous = reused.map(|own| own + 1);
    }

    let last_gap = gaps[old.len()];
    if !old.is_empty() && previous == Some(old.len()) {
        list + last_gap + "]"
    } else {
        list + "," + &join_comments(previous.map(|gap| gaps[gap]), Some(last_gap)) + "]"
    }
}

/// Ends a line with the comment that `before` begins with, and adds the lines of comments that
/// `after` ends with.
fn join_comments(before: Option<&str>, after: Option<&str>) -> String {
    let first_line = before.and_then(|gap| gap.lines().next());
    let comment = first_line.and_then(|line| line.split_once('#'));
    let mut text = comment.map_or(String::new(), |(space, words)| {
        format!("{}#{words}", space.replace(',', ""))
    });
    for line in after.unwrap_or_default().lines().skip(1) {
        if line.trim_start().starts_with('#') {
            text.extend(["\n", line]);
        }
    }
    text + "\n"
}

/// Formats a sentence as an inline table. `say` and `others` are keys with their values, as TOML.
fn format_sentence_as_inline_table(
    say: String,
    sentence: &Sentence,
    others: Vec<String>,
) -> String {
    let optional = |name, texts: &[String]| (!texts.is_empty()).then(|| format_key(name, texts));
    let mut keys = vec![say];
    keys.extend(optional("do", &sentence.wording.does));
    keys.extend(optional("until", &sentence.wording.until));
    keys.extend(others);
    // This key is the longest, and the one that authors read least.
    keys.extend(optional(CHANGES, &sentence.changes));
    format!("{{ {} }}", keys.join(", "))
}

/// Formats a key whose value is a string or a list of strings.
fn format_key(name: &str, texts: &[String]) -> String {
    let texts: Vec<String> = texts
        .iter()
        .map(|text| to_toml_string_literal(text))
        .collect();
    match &texts[..] {
        [one] => format!("{name} = {one}"),
        all => format!("{name} = [{}]", all.join(", ")),
    }
}
