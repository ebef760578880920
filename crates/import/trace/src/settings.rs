//! Parses `trace.toml`, in which an author sets names, sentences and the values to show.

use diagnostic::{Diagnostics, Source};
use std::collections::BTreeMap;
use std::sync::Arc;
use table::toml_reader::{self, Spanned, TableReader};

/// The author's settings for a trace. Whatever is missing is guessed.
#[derive(Debug, Default)]
pub struct TraceSettings {
    /// The file with the trace, relative to the settings.
    pub trace: Option<Spanned<String>>,
    /// The title of the deck.
    pub title: Option<String>,
    /// The role name of the actors, such as `node`.
    pub role: Option<Spanned<String>>,
    /// Which actors the picture shows, in this order.
    pub actors: Vec<Spanned<String>>,
    /// The values to show: the path and label of each.
    pub show: Vec<(Spanned<String>, Spanned<String>)>,
    /// The path to who is down, or who is up.
    pub down: Option<Spanned<String>>,
    /// The path to the messages.
    pub messages: Option<Spanned<String>>,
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
pub fn parse_trace_settings(source: &Arc<Source>, diagnostics: &mut Diagnostics) -> TraceSettings {
    toml_reader::parse(source, diagnostics, parse_settings_table).unwrap_or_default()
}

fn parse_settings_table(mut keys: TableReader<'_>) -> TraceSettings {
    let reader = keys.reader;
    let value = |spanned: Option<Spanned<String>>| spanned.map(|spanned| spanned.value);
    let [words, say] = ["words", "say"].map(|name| {
        keys.take_table(name)
            .map(TableReader::into_string_entries)
            .unwrap_or_default()
            .into_iter()
            .map(|(name, text)| (name.value, text.value))
            .collect()
    });

    let settings = TraceSettings {
        trace: keys.take_string("trace"),
        title: value(keys.take_string("title")),
        role: keys.take_string("role"),
        actors: keys.take_strings("actors"),
        show: keys
            .take_table("show")
            .map(TableReader::into_string_entries)
            .unwrap_or_default(),
        down: keys.take_string("down"),
        messages: keys.take_string("messages"),
        words,
        say,
        end: value(keys.take_string("end")),
        from: keys
            .take_integer("from")
            .and_then(|from| usize::try_from(from.value).ok()),
    };
    keys.report_unknown_keys();

    if let Some(role) = &settings.role {
        let is_name = role.value.bytes().all(|byte| byte.is_ascii_lowercase());
        if !is_name || !(1..=16).contains(&role.value.len()) {
            let message = format!("`{}` is not a valid role name", role.value);
            let help = "use up to 16 lower-case letters from a to z, like `node`";
            reader.error(&role.span, message, help);
        }
    }
    settings
}
