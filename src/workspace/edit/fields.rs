//! Finds the texts that readers see on a page, and where each one is written.
//!
//! A page does not know where its texts come from. It asks for all that it may show, and finds out
//! which one somebody has clicked by what is shown. So templates need no marks, and pages that are
//! not being edited contain none of this.

use crate::deck::Deck;
use crate::deck::code::escaped;
use crate::deck::markdown;
use crate::deck::slides::{self, Slide, WrittenSlide};
use crate::diagnostic::{Diagnostics, Place, any_mistake};
use crate::protocol;
use crate::scene::{Scene, describe};
use crate::site::content;
use crate::site::{Folder, Inputs};
use crate::table::strings::{KeyedString, strings};
use crate::table::translation::Translation;
use crate::verify::Searches;
use crate::workspace::slice::text;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;
use std::ops::ControlFlow;

/// Where a text is written.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "in", rename_all = "lowercase")]
#[allow(missing_docs, reason = "the names of the fields say it")]
pub enum Spot {
    /// In a table: in this row, counted from 0, and in this column.
    Cell {
        file: String,
        row: usize,
        column: String,
    },
    /// Between quotation marks. The string begins there in its file.
    Quoted { file: String, at: usize },
    /// A value of a protocol, which begins there. It may have the same name in other files.
    Word { file: String, at: usize },
    /// The name that readers see for a role.
    Role { role: String },
    /// The name that readers see for an actor.
    Actor { role: String, number: u8 },
    /// The translation of a text into a language.
    Translation { language: String, text: String },
}

/// Says where a text is written, for people.
impl fmt::Display for Spot {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Spot::Cell { file, column, .. } => write!(out, "{file}, column {column}"),
            Spot::Quoted { file, .. } | Spot::Word { file, .. } => out.write_str(file),
            Spot::Role { role } | Spot::Actor { role, .. } => write!(out, "deck.toml, role.{role}"),
            Spot::Translation { language, .. } => write!(out, "the translation into {language}"),
        }
    }
}

/// A text that readers see, or may see.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Text {
    /// Where it is written.
    pub spot: Spot,
    /// What it is called in a list of texts.
    pub called: String,
    /// The text as it is written.
    pub written: String,
    /// What pages show, as HTML. Values in braces stand for anything.
    pub shown: Vec<String>,
}

/// The columns of the table with texts for readers and for the speaker, and what they are called.
const COLUMNS: [(&str, &str); 6] = [
    ("title", "title"),
    ("headline", "headline"),
    ("question", "question"),
    ("subtitle", "text"),
    ("more", "more"),
    ("notes", "notes"),
];

/// The texts of a page, which may be in the folder of another language. Those of its slide come
/// first.
///
/// # Errors
///
/// The mistakes that keep the deck from being read.
pub fn texts(deck: &Inputs, page: &str) -> Result<Vec<Text>, Diagnostics> {
    let (language, page) = match page.split_once('/') {
        Some((language, page)) => (Some(language), page),
        None => (None, page),
    };

    let deck = &Inputs {
        searches: Searches::Later,
        ..deck.clone()
    };

    let mut diagnostics = Diagnostics::new();
    let translation = language
        .and_then(|language| content::translation(&deck.content, language, &mut diagnostics));
    let files = content::template_files(&deck.templates, &mut Diagnostics::new());
    let read = content::read(
        deck,
        translation.as_ref(),
        &files,
        &mut |_| ControlFlow::Continue(()),
        &mut diagnostics,
    );

    let Some(own) = read.deck.as_ref().filter(|_| !any_mistake(&diagnostics)) else {
        return Err(diagnostics);
    };

    let mut texts = Vec::new();
    let slide = own.slides.iter().find(|slide| slide.page == page);
    if let Some(slide) = slide {
        texts.extend(of_slide(deck, slide));
        let scene = read
            .scenes
            .iter()
            .find(|it| Some(&it.name) == slide.scene.as_ref());
        texts.extend(scene.into_iter().flat_map(|scene| of_scene(deck, scene)));
    }
    texts.extend(of_deck(deck, own));

    let are_blocks: Vec<bool> = texts.iter().map(is_block).collect();
    if let Some(translation) = &translation {
        texts = translated(texts, translation);
    }
    // Authors edit lines. If they added one to a text with `<br>`, the others would merge.
    for (text, _) in texts.iter_mut().zip(are_blocks).filter(|(_, is)| *is) {
        text.written = markdown::with_newlines(&text.written);
    }
    Ok(texts)
}

/// Whether a text is a cell that can have paragraphs and lists.
fn is_block(text: &Text) -> bool {
    let columns = ["subtitle", "more", "notes"];
    matches!(&text.spot, Spot::Cell { column, .. } if columns.contains(&column.as_str()))
}

/// The texts in the row of a slide. Empty ones are there, too, because somebody may add them.
fn of_slide(deck: &Inputs, slide: &Slide) -> Vec<Text> {
    let file = file_in(&deck.content, &slide.place.source.path);
    let rows = slides::written(&slide.place.source);
    let own = rows
        .into_iter()
        .find(|it| it.place.range == slide.place.range);
    let Some(WrittenSlide { row, mut cells, .. }) = own else {
        return Vec::new();
    };

    let text = |(column, called): (&str, &str)| {
        let shown = match column {
            "title" => &slide.title,
            "headline" => &slide.headline,
            "question" => &slide.question,
            "subtitle" => &slide.caption,
            "more" => &slide.more,
            _ => &slide.notes,
        };

        Text {
            spot: Spot::Cell {
                file: file.to_string(),
                row,
                column: column.to_string(),
            },
            called: called.to_string(),
            written: cells.remove(column).unwrap_or_default(),
            shown: vec![shown.html.clone()],
        }
    };

    COLUMNS.map(text).into()
}

/// The texts of a scene, of the roles in it, and of what it plays.
fn of_scene(deck: &Inputs, scene: &Scene) -> Vec<Text> {
    let mut texts = Vec::new();
    let typeset = typeset(scene);
    for KeyedString { keys, text } in strings(&scene.place.source) {
        let keys: Vec<&str> = keys.iter().map(String::as_str).collect();
        let ["scene", name, keys @ ..] = keys.as_slice() else {
            continue;
        };
        let Some(called) = called_in_scene(keys).filter(|_| *name == scene.name) else {
            continue;
        };
        let html = typeset.get(&text.place.range.start);
        let shown = match (html, keys) {
            (Some(html), _) => vec![(*html).to_string()],
            (None, ["messages", _]) => after(": ", &text.value),
            // A register is written as its name and its value.
            (None, ["registers", _, nth]) if nth.parse::<usize>().is_ok() => {
                let parts = text.value.splitn(2, ' ');
                parts.map(|part| escaped(part.trim())).collect()
            }
            _ => vec![escaped(&text.value)],
        };
        texts.push(Text {
            spot: quoted(deck, &text.place),
            called,
            written: text.value,
            shown,
        });
    }

    texts.extend(roles(scene));
    if let Some(play) = &scene.play {
        texts.extend(of_protocol(deck, &play.whole.source.path));
    }
    texts
}

/// The sentences and answers of a scene as HTML, by the place at which they begin.
fn typeset(scene: &Scene) -> BTreeMap<usize, &str> {
    let texts = scene.play.iter().flat_map(|play| play.rendered_texts());
    texts
        .map(|(source, html)| (source.place.range.start, html))
        .collect()
}

/// What a text of a scene is called, by the keys that lead to it. `None` if readers do not see it.
fn called_in_scene(keys: &[&str]) -> Option<String> {
    let one_more = |nth: &str| nth.parse::<usize>().map_or(1, |nth| nth + 1);
    Some(match keys {
        ["story", nth, "say"] => format!("sentence {}", one_more(nth)),
        ["guess", nth, "say"] => format!("answer {}", one_more(nth)),
        ["buttons", nth, "say"] => format!("button {}", one_more(nth)),
        ["never"] => "if nobody can do it".to_string(),
        ["endings"] => "how runs end".to_string(),
        ["cluster", "title"] => "title of the box".to_string(),
        ["description"] => "the picture in words".to_string(),
        ["says", who] => format!("what {who} says"),
        ["names", who] => format!("name of {who}"),
        ["registers", who, ..] => format!("what {who} holds"),
        ["messages", nth] => format!("message {}", one_more(nth)),
        _ => return None,
    })
}

/// What follows a sign in a text, as HTML.
fn after(sign: &str, text: &str) -> Vec<String> {
    let after = text.split_once(sign).map(|(_, after)| escaped(after));
    after.into_iter().collect()
}

/// The names of the roles and of the actors in a scene.
fn roles(scene: &Scene) -> Vec<Text> {
    let mut texts = Vec::new();

    for (role, number) in &scene.cast.roles {
        let called = scene.cast.called.get(role);
        let one = called.map_or(role, |called| &called.one);
        texts.push(Text {
            spot: Spot::Role { role: role.clone() },
            called: format!("name of a {role}"),
            written: one.clone(),
            shown: vec![escaped(&describe::role_name(scene, role, *number))],
        });
    }
    for actor in scene.cast.actors() {
        let role = scene.cast.role_name(actor).to_string();
        texts.push(Text {
            called: format!("name of {}", scene.cast.name(actor)),
            written: scene.cast.shown(actor),
            shown: Vec::new(),
            spot: Spot::Actor {
                role,
                number: actor.number,
            },
        });
    }
    texts
}

/// The texts of a protocol for its readers, and the values that its registers hold.
fn of_protocol(deck: &Inputs, path: &str) -> Vec<Text> {
    let file = file_in(&deck.content, path);
    let Some(source) = text(deck, file) else {
        return Vec::new();
    };

    let quoted = protocol::texts(&source)
        .into_iter()
        .map(|(range, text)| Text {
            spot: Spot::Quoted {
                file: file.to_string(),
                at: range.start,
            },
            called: "protocol".to_string(),
            shown: vec![escaped(&text)],
            written: text,
        });

    let names = protocol::names(&source);
    let names = names
        .iter()
        .filter(|one| ["register", "word"].contains(&one.kind));
    let words = names.filter(|one| one.range == one.declared).map(|word| {
        let name = source.text[word.range.clone()].replace('_', " ");
        Text {
            spot: Spot::Word {
                file: file.to_string(),
                at: word.range.start,
            },
            called: match word.kind {
                "word" => "value".to_string(),
                kind => kind.to_string(),
            },
            shown: vec![escaped(&name)],
            written: name,
        }
    });

    quoted.chain(words).collect()
}

/// The texts of `deck.toml`, except the names of roles.
fn of_deck(deck: &Inputs, own: &Deck) -> Vec<Text> {
    let Some(source) = text(deck, "deck.toml") else {
        return Vec::new();
    };

    let mut texts = Vec::new();
    for KeyedString { keys, text } in strings(&source) {
        let called = match keys[0].as_str() {
            "title" => "title of the deck",
            "description" => "what the deck is about",
            "author" => "author",
            "footer" => "line on every slide",
            _ => continue,
        };

        let shown = if called == "line on every slide" {
            own.footer.html.clone()
        } else {
            escaped(&text.value)
        };

        texts.push(Text {
            spot: quoted(deck, &text.place),
            called: called.to_string(),
            written: text.value,
            shown: vec![shown],
        });
    }
    texts
}

/// The same texts, to be translated where they stand.
fn translated(texts: Vec<Text>, translation: &Translation) -> Vec<Text> {
    texts
        .into_iter()
        .map(|mut text| {
            let own = translation.known(&text.written).unwrap_or_default();
            text.shown.push(escaped(own));
            Text {
                called: format!("{}: {}", text.called, text.written),
                written: own.to_string(),
                shown: text.shown,
                spot: Spot::Translation {
                    language: translation.language.clone(),
                    text: text.written,
                },
            }
        })
        .collect()
}

/// The string at this place.
fn quoted(deck: &Inputs, place: &Place) -> Spot {
    Spot::Quoted {
        file: file_in(&deck.content, &place.source.path).to_string(),
        at: place.range.start,
    }
}

/// The name of a file in its deck, from its path in messages.
pub fn file_in<'p>(content: &Folder, path: &'p str) -> &'p str {
    let rest = path.strip_prefix(content.name.as_str());
    rest.and_then(|rest| rest.strip_prefix('/')).unwrap_or(path)
}
