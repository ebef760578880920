//! Reads the sentences of a story with their spans in `scenes.toml`, and turns a new story into an
//! edit that leaves the other bytes alone.

use crate::diagnostic::{Diagnostics, Place};
use crate::scene::Scene;
use crate::story::record::Wording;
use crate::table::keyed::{self, Keys, quoted};
use std::ops::Range;

/// A sentence of a story.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sentence {
    /// Its text, in Markdown.
    pub say: String,
    /// Its `do` and `until`.
    pub wording: Wording,
}

/// A sentence in the source.
struct Line {
    sentence: Sentence,
    /// Its span, from `{` to `}`.
    place: Place,
    /// The span of the key `say` with its value.
    say: Place,
    /// The spans of the keys other than `say`, `do` and `until`, such as `look`.
    others: Vec<Place>,
}

/// The spans of the keys of a scene.
#[derive(Default)]
struct Lines {
    /// Its story, sentence by sentence.
    story: Vec<Line>,
    /// The span of each key together with its value.
    keys: Vec<(String, Place)>,
}

/// Returns the sentences of a scene as they are written in the file.
pub fn read(scene: &Scene) -> Vec<Sentence> {
    lines(scene)
        .story
        .into_iter()
        .map(|line| line.sentence)
        .collect()
}

fn lines(scene: &Scene) -> Lines {
    let of_scene = |mut keys: Keys<'_>| {
        let mut scenes = keys
            .table("scene")
            .map(Keys::all_tables)
            .into_iter()
            .flatten();
        let (_, mut keys) = scenes.find(|(name, _)| name.value == scene.name)?;
        Some(Lines {
            keys: keys.written(),
            story: keys.tables("story").into_iter().filter_map(line).collect(),
        })
    };
    // Errors have been reported when the scene was parsed.
    keyed::read(&scene.place.source, &mut Diagnostics::new(), of_scene)
        .flatten()
        .unwrap_or_default()
}

fn line(mut keys: Keys<'_>) -> Option<Line> {
    let place = keys.place().clone();
    let (says, others) = keys
        .written()
        .into_iter()
        .filter(|(name, _)| !matches!(name.as_str(), "do" | "until"))
        .partition::<Vec<_>, _>(|(name, _)| name == "say");

    let say = keys.string("say")?;
    let mut texts = |name| {
        keys.string_or_strings(name)
            .into_iter()
            .map(|text| text.value)
            .collect()
    };
    let wording = Wording {
        does: texts("do"),
        until: texts("until"),
    };
    Some(Line {
        sentence: Sentence {
            say: say.value,
            wording,
        },
        place,
        say: says.into_iter().next()?.1,
        others: others.into_iter().map(|(_, place)| place).collect(),
    })
}

/// An edit of the file: a span, and the text that replaces it.
pub type Edit = (Place, String);

/// Returns the edit that gives a scene this story. Sentences that are in the file already keep
/// their lines; if their events differ, only `do` and `until` change.
///
/// # Errors
///
/// If the scene is written in a way that leaves no room for a list of sentences.
pub fn write(scene: &Scene, story: &[Sentence]) -> Result<Edit, String> {
    let lines = lines(scene);
    let source = &scene.place.source;

    if let Some((place, start)) = lines.list("story") {
        let text = list(&source.text, start..place.range.end, &lines.story, story);
        let key = &source.text[place.range.start..start];
        return Ok((place.clone(), format!("{key}{text}")));
    }
    if !lines.story.is_empty() {
        return Err("write the story as a list first: `story = [ … ]`".to_string());
    }

    // The story replaces the demo, or the run that a search has found.
    if let Some(told) = lines.key("demo").or(lines.key("find")) {
        return Ok((told.clone(), new(story)));
    }
    lines.insert(scene, &new(story))
}

/// Formats the key `story` with these sentences.
pub fn new(story: &[Sentence]) -> String {
    format!("story = {}", list("", 0..0, &[], story))
}

/// Returns the edit that sets `without` or `with` to these labels, or `None` if there is nothing to
/// write.
///
/// # Errors
///
/// If the scene is written in a way that leaves no room for it.
pub fn write_labels(scene: &Scene, key: &str, labels: &[String]) -> Result<Option<Edit>, String> {
    let lines = lines(scene);
    let labels: Vec<String> = labels.iter().map(|label| quoted(label)).collect();
    let list = format!("[{}]", labels.join(", "));
    match lines.list(key) {
        Some((place, start)) => {
            let key = &place.source.text[place.range.start..start];
            Ok(Some((place.clone(), format!("{key}{list}"))))
        }
        None if labels.is_empty() => Ok(None),
        None => lines.insert(scene, &format!("{key} = {list}")).map(Some),
    }
}

impl Lines {
    /// Returns the span of a key with its value.
    fn key(&self, name: &str) -> Option<&Place> {
        self.keys
            .iter()
            .find(|(known, _)| known == name)
            .map(|(_, place)| place)
    }

    /// Returns the span of a key with its list, and the offset of the list's `[`.
    fn list(&self, name: &str) -> Option<(&Place, usize)> {
        let place = self.key(name)?;
        let start = place.source.text[place.range.clone()].find('[')?;
        Some((place, place.range.start + start))
    }

    /// Returns the edit that adds a line after the last key of the scene.
    fn insert(&self, scene: &Scene, line: &str) -> Result<Edit, String> {
        let source = &scene.place.source;
        let last = self.keys.iter().map(|(_, place)| place.range.end).max();
        let rest = last.map(|last| source.text[last..].lines().next().unwrap_or_default());
        match (last, rest) {
            // A `,` or `}` after the last key means an inline table, which has no lines of its own.
            (Some(last), Some(rest)) if !rest.trim_start().starts_with([',', '}']) => {
                let end = last + rest.len();
                Ok((source.place(end..end), format!("\n{line}")))
            }
            _ => {
                let name = &scene.name;
                Err(format!(
                    "put the keys of this scene under a line `[scene.{name}]` first"
                ))
            }
        }
    }
}

/// Formats a list of sentences to replace the one at `old_range`. The text between two neighbours
/// of the old list, such as a comment, is kept if they are still neighbours.
fn list(text: &str, value: Range<usize>, old: &[Line], story: &[Sentence]) -> String {
    let mut list = String::from("[");
    // The end of the last old sentence that was reused, and the index of its old successor.
    let mut end = value.start + 1;
    let mut next = Some(0);
    let mut left: Vec<usize> = (0..old.len()).collect();

    for (nth, sentence) in story.iter().enumerate() {
        let is_it = |at: &usize| old[*at].sentence.say == sentence.say;
        let known = left.iter().position(is_it).map(|at| left.remove(at));
        match known.map(|at| &old[at].place.range) {
            Some(place) if known == next => list.push_str(&text[end..place.start]),
            _ => list.push_str(if nth == 0 { "\n  " } else { ",\n  " }),
        }

        list.push_str(&match known.map(|at| &old[at]) {
            Some(line) if line.sentence == *sentence => text[line.place.range.clone()].to_string(),
            Some(line) => {
                let part = |place: &Place| text[place.range.clone()].to_string();
                let others: Vec<String> = line.others.iter().map(part).collect();
                table(part(&line.say), &sentence.wording, others)
            }
            None => table(
                format!("say = {}", quoted(&sentence.say)),
                &sentence.wording,
                vec![],
            ),
        });

        next = known.map(|at| at + 1);
        end = known.map_or(end, |at| old[at].place.range.end);
    }

    if !old.is_empty() && next == Some(old.len()) {
        list + &text[end..value.end]
    } else {
        list + ",\n]"
    }
}

/// Formats a sentence as an inline table. `say` and `others` are keys with their values, as TOML.
fn table(say: String, wording: &Wording, others: Vec<String>) -> String {
    let does = [("do", &wording.does), ("until", &wording.until)]
        .into_iter()
        .filter(|(_, texts)| !texts.is_empty())
        .map(|(key, texts)| {
            let texts: Vec<String> = texts.iter().map(|text| quoted(text)).collect();
            match &texts[..] {
                [one] => format!("{key} = {one}"),
                all => format!("{key} = [{}]", all.join(", ")),
            }
        });

    let keys: Vec<String> = [say].into_iter().chain(does).chain(others).collect();
    format!("{{ {} }}", keys.join(", "))
}
