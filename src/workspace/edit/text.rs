//! Turns what somebody has typed on a page into changes of files.
//!
//! A change replaces one text where it is written, and everything around it stays as it is. Nothing
//! is changed if the deck could then no longer be built.

use crate::deck::columns;
use crate::deck::image::{ENDINGS, FILE_BYTES_MAX, TOTAL_BYTES_MAX, is_image};
use crate::diagnostic::{Diagnostic, Diagnostics, Place, Severity, Source};
use crate::protocol;
use crate::site::Inputs;
use crate::site::content::{self, TRANSLATIONS};
use crate::table::change::{Change, changed};
use crate::table::strings::{Edit, KeyValue, difference, quoted, strings, with_key};
use crate::table::translation::{self, COLUMNS};
use crate::workspace::edit::fields::{Spot, Text, file_in, texts};
use crate::workspace::ide::diagnostics::offered;
use crate::workspace::ide::rename::rename;
use crate::workspace::slice::text;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// A text that somebody has typed on a page.
#[derive(Clone, Debug, Deserialize)]
pub struct Typed {
    /// The page.
    pub page: String,
    /// Where the text is written.
    pub spot: Spot,
    /// What was written there when the typing began.
    pub before: String,
    /// What has been typed.
    pub text: String,
}

/// A file that somebody has changed on a page as a whole.
#[derive(Clone, Debug, Deserialize)]
pub struct Rewritten {
    /// The file.
    pub file: String,
    /// Its text when the typing began.
    pub before: String,
    /// Its text now.
    pub text: String,
}

/// An image that somebody has put on a slide.
#[derive(Clone, Debug, Deserialize)]
pub struct Dropped {
    /// The page.
    pub page: String,
    /// The name of its file.
    pub name: String,
    /// The file, in Base64.
    pub data: String,
}

/// What becomes of a deck.
#[derive(Debug, Default)]
pub struct Changed {
    /// The files that are different, with their names in the deck.
    pub files: BTreeMap<String, Vec<u8>>,
    /// Where the change is, for people.
    pub place: String,
    /// The texts of the page after it.
    pub texts: Vec<Text>,
}

/// Why a deck stays as it is.
#[derive(Debug, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Refusal {
    /// Somebody else has changed the same text, which is now this.
    Now(String),
    /// The deck could no longer be built.
    Mistakes(Vec<Mistake>),
    /// It cannot be done, for this reason.
    Cannot(String),
}

/// A mistake in a text that somebody has typed.
#[derive(Debug, Serialize)]
pub struct Mistake {
    /// What is wrong, and what to do.
    pub message: String,
    /// A word in the text …
    pub of: String,
    /// … and what could stand there instead.
    pub instead: Vec<String>,
}

/// Writes a text at its place in the files of a deck. `now` are the texts of its page.
///
/// # Errors
///
/// If that would not do what its author wants.
pub fn change(deck: &Inputs, now: &[Text], typed: &Typed) -> Result<Changed, Refusal> {
    let spot = find(now, typed)?;
    let files = written_at(deck, now, &spot, &typed.text)?;
    checked(deck, &typed.page, files, spot.to_string())
}

/// The files that are different if this text stands at a place.
pub(super) fn written_at(
    deck: &Inputs,
    now: &[Text],
    spot: &Spot,
    text: &str,
) -> Result<BTreeMap<String, Vec<u8>>, Refusal> {
    let mut files = BTreeMap::new();

    match spot {
        Spot::Cell { file, row, column } => {
            let change = Change::Cell {
                row: *row,
                column: column.clone(),
                text: text.to_string(),
            };
            let table = changed(file, bytes(deck, file)?, columns::COLUMNS, &change);
            files.insert(file.clone(), table.map_err(Refusal::Cannot)?);
        }

        Spot::Quoted { file, at } => {
            let edits = [quote(&source(deck, file)?, *at, text)];
            files.insert(file.clone(), in_text(deck, file, &edits)?);
        }

        Spot::Word { file, at } => {
            let name = text.trim().replace(' ', "_");
            let edits = rename(deck, file, *at, &name).map_err(Refusal::Cannot)?;
            files = in_texts(deck, edits)?;
        }

        Spot::Role { role } => {
            let name = KeyValue::Text(text.trim().to_string());
            files.extend([about_role(deck, role, "name", &name)?]);
        }
        Spot::Actor { role, number } => {
            let names = names_with(deck, now, role, *number, text.trim());
            files.extend([about_role(deck, role, "names", &names)?]);
        }
        Spot::Translation { language, text: of } => {
            files.extend([translate(deck, language, of, text)?]);
        }
    }
    Ok(files)
}

/// Adds an image to the deck, and to the text of its slide. `now` are the texts of the page.
///
/// # Errors
///
/// If the file is no image, or the page no slide.
pub fn add_image(deck: &Inputs, now: &[Text], dropped: &Dropped) -> Result<Changed, Refusal> {
    let cannot = |why: &str| Refusal::Cannot(why.to_string());
    let text = now
        .iter()
        .find(|text| matches!(&text.spot, Spot::Cell { column, .. } if column == "subtitle"))
        .ok_or_else(|| cannot("images belong on slides"))?;
    let image = BASE64_STANDARD
        .decode(&dropped.data)
        .map_err(|_| cannot("this image has not arrived; try again"))?;

    let name = image_name(deck, &dropped.name, &image)
        .ok_or_else(|| cannot("no slide can show this kind of file"))?;
    check_size(deck, &name, image.len())?;
    let described = name.split('.').next().unwrap_or_default().replace('-', " ");
    let written = format!("{}\n\n![{described}]({name})", text.written);
    let typed = Typed {
        page: dropped.page.clone(),
        spot: text.spot.clone(),
        before: text.written.clone(),
        text: written.trim_start().to_string(),
    };
    let mut deck = deck.clone();
    deck.content.files.insert(name.clone(), image.clone());
    let mut changed = change(&deck, now, &typed)?;
    changed.files.insert(name, image);
    Ok(changed)
}

/// Refuses an image with which the deck could no longer be read from the disk.
fn check_size(deck: &Inputs, name: &str, size: usize) -> Result<(), Refusal> {
    let files = deck.content.files.iter();
    let others = files.filter(|(other, _)| is_image(other) && *other != name);
    let total = size + others.map(|(_, bytes)| bytes.len()).sum::<usize>();

    let why = if size > FILE_BYTES_MAX {
        let limit = FILE_BYTES_MAX >> 20;
        format!("this image is larger than {limit} MB; scale it down first")
    } else if total > TOTAL_BYTES_MAX {
        let limit = TOTAL_BYTES_MAX >> 20;
        format!("the images of a deck can have {limit} MB in all; scale some down, or remove some")
    } else {
        return Ok(());
    };
    Err(Refusal::Cannot(why))
}

/// A name for an image that no other file has. Markdown and addresses need no quotes for it. `None`
/// if it is no image.
fn image_name(deck: &Inputs, name: &str, image: &[u8]) -> Option<String> {
    let (stem, ending) = name.rsplit_once('.')?;
    let ending = ENDINGS
        .iter()
        .find(|known| known.eq_ignore_ascii_case(ending))?;
    let words: Vec<&str> = stem
        .split(|letter: char| !letter.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    let stem = if words.is_empty() {
        "image".to_string()
    } else {
        words.join("-")
    };

    let numbered = (2..).map(|number| format!("{stem}-{number}"));
    let mut names = [stem.clone()]
        .into_iter()
        .chain(numbered)
        .map(|stem| format!("{stem}.{ending}").to_lowercase());
    names.find(|name| {
        let there = deck.content.files.get(name);
        there.is_none_or(|there| there == image)
    })
}

/// Writes another text of a file. Lines that are the same keep their bytes.
///
/// # Errors
///
/// If the deck could no longer be built, or the file has changed in the meantime.
pub fn rewrite(deck: &Inputs, rewritten: &Rewritten) -> Result<Changed, Refusal> {
    let Rewritten { file, before, text } = rewritten;
    let now = source(deck, file)?;
    if now.text != *before {
        return Err(Refusal::Now(now.text.clone()));
    }

    let edited = in_text(deck, file, &[difference(before, text)])?;
    checked(
        deck,
        "",
        BTreeMap::from([(file.clone(), edited)]),
        file.clone(),
    )
}

/// Where a text is now, even if other changes have moved it.
fn find(now: &[Text], typed: &Typed) -> Result<Spot, Refusal> {
    let there = now.iter().find(|text| text.spot == typed.spot);
    if there.is_some_and(|there| there.written == typed.before) {
        return Ok(typed.spot.clone());
    }

    let mut moved = now
        .iter()
        .filter(|text| !typed.before.is_empty() && text.written == typed.before);
    match (moved.next(), moved.next(), there) {
        (Some(text), None, _) => Ok(text.spot.clone()),
        (.., Some(there)) => Err(Refusal::Now(there.written.clone())),
        _ => Err(Refusal::Cannot(
            "this text is no longer in the deck; reload the page".to_string(),
        )),
    }
}

/// A file of the deck.
pub(super) fn bytes<'d>(deck: &'d Inputs, file: &str) -> Result<&'d [u8], Refusal> {
    let bytes = deck.content.files.get(file).map(Vec::as_slice);
    bytes.ok_or_else(|| Refusal::Cannot(format!("the deck no longer has `{file}`")))
}

/// The same as text.
pub(super) fn source(deck: &Inputs, file: &str) -> Result<Arc<Source>, Refusal> {
    bytes(deck, file)?;
    Ok(text(deck, file).expect("it is there"))
}

/// A text file after some edits.
pub(super) fn in_text(deck: &Inputs, file: &str, edits: &[Edit]) -> Result<Vec<u8>, Refusal> {
    apply(file, bytes(deck, file)?, edits)
}

/// Applies edits to the bytes of a text file. It keeps its encoding and its line endings.
pub(super) fn apply(file: &str, bytes: &[u8], edits: &[Edit]) -> Result<Vec<u8>, Refusal> {
    let edits: Vec<(Range<usize>, &str)> = edits
        .iter()
        .map(|(range, text)| (range.clone(), text.as_str()))
        .collect();
    let edited = Source::replaced(bytes, &edits);
    edited.ok_or_else(|| Refusal::Cannot(format!("`{file}` is not UTF-8 text; save it as UTF-8")))
}

/// The files after edits that may be in several of them.
pub(super) fn in_texts(
    deck: &Inputs,
    edits: Vec<(Place, String)>,
) -> Result<BTreeMap<String, Vec<u8>>, Refusal> {
    let mut by_file: BTreeMap<String, Vec<Edit>> = BTreeMap::new();
    for (place, text) in edits {
        let file = file_in(&deck.content, &place.source.path).to_string();
        by_file.entry(file).or_default().push((place.range, text));
    }

    let mut files = BTreeMap::new();
    for (file, mut edits) in by_file {
        edits.sort_by_key(|(range, _)| range.start);
        let edited = in_text(deck, &file, &edits)?;
        files.insert(file, edited);
    }
    Ok(files)
}

/// The edit that writes another text in place of the string at `at`.
fn quote(source: &Arc<Source>, at: usize, text: &str) -> Edit {
    if source.path.ends_with(".protocol") {
        let end = source.text[at..].find('"').map_or(at, |length| at + length);
        return (at..end, protocol::as_text(text));
    }
    let strings = strings(source);
    let string = strings.iter().find(|it| it.text.place.range.start == at);
    let place = string.map_or(source.place(at..at), |string| string.text.place.clone());
    (place.range.clone(), quoted(text, &place))
}

/// `deck.toml` after a key of a role has become `value`.
fn about_role(
    deck: &Inputs,
    role: &str,
    key: &str,
    value: &KeyValue,
) -> Result<(String, Vec<u8>), Refusal> {
    let file = "deck.toml".to_string();
    let edited = with_keys(deck, &file, &[(&["role", role, key], value.clone())])?;
    Ok((file, edited))
}

/// A file after some of its keys have got other values.
pub(super) fn with_keys(
    deck: &Inputs,
    file: &str,
    values: &[(&[&str], KeyValue)],
) -> Result<Vec<u8>, Refusal> {
    let mut edited = bytes(deck, file)?.to_vec();
    // Each key is an edit of its own, so that the lines between two keys keep their bytes.
    for (keys, value) in values {
        let source = Source::read(file, &edited, &mut Diagnostics::new());
        let edit = with_key(&source, keys, value);
        let wrong = || {
            Refusal::Cannot(format!(
                "`{}` in {file} is not a table",
                keys[..keys.len() - 1].join(".")
            ))
        };
        edited = apply(file, &edited, &[edit.ok_or_else(wrong)?])?;
    }
    Ok(edited)
}

/// The names of the actors of a role, of which one gets a new name. Those before it must have one,
/// too: what readers see now.
fn names_with(deck: &Inputs, now: &[Text], role: &str, number: u8, name: &str) -> KeyValue {
    let settings = text(deck, "deck.toml");
    let written = settings.iter().flat_map(strings);
    let own = written.filter(|it| it.keys.len() == 4 && it.keys[..3] == ["role", role, "names"]);
    let mut names: Vec<String> = own.map(|it| it.text.value).collect();

    let is_actor = |text: &&Text| matches!(&text.spot, Spot::Actor { role: of, .. } if of == role);
    let shown = now.iter().filter(is_actor).map(|text| text.written.clone());
    names.extend(shown.take(usize::from(number)).skip(names.len()));

    names[usize::from(number) - 1] = name.to_string();
    KeyValue::List(names)
}

/// The table of a language after a text in it has got this translation.
fn translate(
    deck: &Inputs,
    language: &str,
    text: &str,
    translation: &str,
) -> Result<(String, Vec<u8>), Refusal> {
    let name = format!("{TRANSLATIONS}{language}");
    let file = content::table_file(&deck.content, &name).ok_or_else(|| {
        Refusal::Cannot(format!(
            "there is no table `{name}`; `synod translate {language}` makes it"
        ))
    })?;
    let table = content::table(&deck.content, &name, language, &mut Diagnostics::new())
        .ok_or_else(|| Refusal::Cannot(format!("correct the mistakes in `{file}` first")))?;

    let change = translation::change(&table, text, translation);
    let table = changed(&file, bytes(deck, &file)?, COLUMNS, &change);
    Ok((file, table.map_err(Refusal::Cannot)?))
}

/// A deck with these files, unless it has mistakes that it did not have before.
pub(super) fn checked(
    deck: &Inputs,
    page: &str,
    files: BTreeMap<String, Vec<u8>>,
    place: String,
) -> Result<Changed, Refusal> {
    let mut after = deck.clone();
    after.content.files.extend(files.clone());
    let texts = match texts(&after, page) {
        Ok(texts) => texts,
        Err(mistakes) => {
            let known = texts(deck, page).err().unwrap_or_default();
            let is_known = |one: &Diagnostic| known.iter().any(|it| it.message == one.message);
            let is_new = |one: &&Diagnostic| one.severity == Severity::Mistake && !is_known(one);
            let new: Vec<Mistake> = mistakes.iter().filter(is_new).map(mistake).collect();
            if !new.is_empty() {
                return Err(Refusal::Mistakes(new));
            }
            Vec::new()
        }
    };
    Ok(Changed {
        files,
        place,
        texts,
    })
}

pub(super) fn mistake(diagnostic: &Diagnostic) -> Mistake {
    let help = diagnostic.help.clone().unwrap_or_default();
    let message = match help.text.as_str() {
        "" => diagnostic.message.clone(),
        help => format!("{}: {help}", diagnostic.message),
    };
    let instead = help.instead.as_ref();
    let offered = instead.map_or(&[][..], |it| offered(it.meant.as_ref(), &it.known));
    Mistake {
        message,
        of: instead.map(|it| it.of.clone()).unwrap_or_default(),
        instead: offered.to_vec(),
    }
}
