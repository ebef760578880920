//! Parses `trace.toml`, in which an author sets names, sentences and the values to show.

use crate::diagnostic::{Diagnostics, Source};
use crate::table::keyed::{self, Keys, Placed};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The author's settings for a trace. Whatever is missing is guessed.
#[derive(Debug, Default)]
pub struct Settings {
    /// The file with the trace, relative to the settings.
    pub trace: Option<Placed<String>>,
    /// The title of the deck.
    pub title: Option<String>,
    /// The role name of the actors, such as `node`.
    pub role: Option<Placed<String>>,
    /// Which actors the picture shows, in this order.
    pub actors: Vec<Placed<String>>,
    /// The values to show: the path and label of each.
    pub show: Vec<(Placed<String>, Placed<String>)>,
    /// The path to who is down, or who is up.
    pub down: Option<Placed<String>>,
    /// The path to the messages.
    pub messages: Option<Placed<String>>,
    /// Display texts that replace some values.
    pub words: BTreeMap<String, String>,
    /// A sentence for each action.
    pub say: BTreeMap<String, String>,
    /// The sentence at the end.
    pub end: Option<String>,
    /// The number of the first state to show.
    pub from: Option<usize>,
}

/// Parses the settings. Adds errors to `diagnostics`.
pub fn read(source: &Arc<Source>, diagnostics: &mut Diagnostics) -> Settings {
    keyed::read(source, diagnostics, read_keys).unwrap_or_default()
}

fn read_keys(mut keys: Keys<'_>) -> Settings {
    let reader = keys.reader;
    let value = |spanned: Option<Placed<String>>| spanned.map(|spanned| spanned.value);
    let [words, say] = ["words", "say"].map(|name| {
        keys.table(name)
            .map(Keys::all_strings)
            .unwrap_or_default()
            .into_iter()
            .map(|(name, text)| (name.value, text.value))
            .collect()
    });

    let settings = Settings {
        trace: keys.string("trace"),
        title: value(keys.string("title")),
        role: keys.string("role"),
        actors: keys.strings("actors"),
        show: keys
            .table("show")
            .map(Keys::all_strings)
            .unwrap_or_default(),
        down: keys.string("down"),
        messages: keys.string("messages"),
        words,
        say,
        end: value(keys.string("end")),
        from: keys
            .integer("from")
            .and_then(|from| usize::try_from(from.value).ok()),
    };
    keys.finish();

    if let Some(role) = &settings.role {
        let is_name = role.value.bytes().all(|byte| byte.is_ascii_lowercase());
        if !is_name || !(1..=16).contains(&role.value.len()) {
            let message = format!("`{}` is not the name of a role", role.value);
            let help = "use up to 16 lower-case letters from a to z, like `node`";
            reader.mistake(&role.place, message, help);
        }
    }
    settings
}
