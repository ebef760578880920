//! Turns the texts of messages in `arrows` into the names that the generated protocol has for them.

use crate::parse::arrows::has_foreign_separator;
use crate::parse::script::program::message_name;
use crate::parse::script::steps::{Action, Step};
use diagnostic::reader::Reader;
use diagnostic::suggest;
use std::collections::BTreeSet;
use story::RawBeat;
use table::toml_reader::Spanned;

/// Rewrites the `arrows` of each sentence, and reports texts that no step sends.
pub(crate) fn name_messages(story: &mut [RawBeat], steps: &[Step], reader: &Reader) {
    for entry in story.iter_mut().flat_map(|beat| &mut beat.arrows).flatten() {
        if let Some(named) = name_message(entry, steps, reader) {
            entry.value = named;
        }
    }
}

/// Returns an entry with a name in place of its text, or `None` if it stays as it is.
fn name_message(entry: &Spanned<String>, steps: &[Step], reader: &Reader) -> Option<String> {
    let texts = list_texts(steps);
    // A text may itself look like a route, as `lag > 9: alert` does.
    let written = entry.value.trim();
    if texts.contains(written) {
        return Some(message_name(steps, written));
    }

    let (route, text) = match written.split_once(':') {
        Some((route, text)) if route.contains(['>', '→']) => (route, text.trim()),
        None if written.contains(['>', '→']) => return None,
        _ => ("", written),
    };
    // The error about such a route quotes the entry, which must still be the author's.
    if has_foreign_separator(route) {
        return None;
    }
    if texts.contains(text) {
        return Some(format!("{route}: {}", message_name(steps, text)));
    }

    let message = format!("this story sends no message `{text}`");
    reader.error(
        &entry.span,
        message,
        suggest::unknown_name_help(text, texts),
    );
    None
}

fn list_texts(steps: &[Step]) -> BTreeSet<&str> {
    let texts = steps.iter().filter_map(|step| match &step.action {
        Action::Send(_, text) => Some(text.as_str()),
        _ => None,
    });
    texts.collect()
}
