//! Resolves the keys `preview` and `ask`, which tie a slide's question to a sentence of its story.

use crate::schema::RawScene;
use diagnostic::Span;
use diagnostic::reader::Reader;
use story::RawBeat;

/// Returns the number of the sentence that is the preview, from 1. Errors go to `reader`.
pub(crate) fn resolve_preview(raw: &RawScene, reader: &Reader) -> Option<usize> {
    let mut previews = sentences_with_key(raw, |sentence| sentence.preview.as_ref());
    let (number, _) = previews.next()?;
    for (_, span) in previews {
        let message = format!("sentence {number} is already the preview");
        let help = "remove `preview` from one of the two";
        reader.error(span, message, help);
    }
    Some(number)
}

/// Returns the number of the sentence after which the question comes. Errors go to `reader`.
pub(crate) fn resolve_ask(raw: &RawScene, reader: &Reader) -> Option<usize> {
    let mut asking = sentences_with_key(raw, |sentence| sentence.ask.as_ref());
    let (number, span) = asking.next()?;
    for (_, span) in asking {
        let message = format!("the question already comes after sentence {number}");
        reader.error(span, message, "remove `ask` from one of the two");
    }

    if raw.story.iter().any(|sentence| sentence.preview.is_some()) {
        let message = "this story has a `preview`, so its question comes at once";
        reader.error(span, message, "remove `preview` or `ask`");
    } else if number == raw.story.len() && raw.find.is_none() {
        let message = "the last sentence shows the answer, so the question would come too late";
        reader.error(span, message, "move `ask` to an earlier sentence");
    }
    Some(number)
}

/// Returns the number of each sentence that has a key, from 1, with the span of that key.
fn sentences_with_key(
    raw: &RawScene,
    span_of_key: fn(&RawBeat) -> Option<&Span>,
) -> impl Iterator<Item = (usize, &Span)> {
    let sentences = (1..).zip(&raw.story);
    sentences.filter_map(move |(number, sentence)| Some((number, span_of_key(sentence)?)))
}
