//! Resolves the keys `preview` and `ask`, which tie a slide's question to a sentence of its story.

use crate::diagnostic::reader::Reader;
use crate::scene::schema::RawScene;

/// Returns the number of the sentence that is the preview, from 1. Errors go to `reader`.
pub(crate) fn resolve_preview(raw: &RawScene, reader: &Reader) -> Option<usize> {
    let sentences = (1..).zip(&raw.story);
    let mut previews = sentences.filter_map(|(number, it)| Some((number, it.preview.as_ref()?)));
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
    let sentences = (1..).zip(&raw.story);
    let mut asking = sentences.filter_map(|(number, it)| Some((number, it.ask.as_ref()?)));
    let (number, span) = asking.next()?;
    for (_, span) in asking {
        let message = format!("the question already comes after sentence {number}");
        reader.error(span, message, "remove `ask` from one of the two");
    }
    if raw.story.iter().any(|it| it.preview.is_some()) {
        let message = "this story has a `preview`, so its question comes at once";
        reader.error(span, message, "remove `preview` or `ask`");
    } else if number == raw.story.len() && raw.find.is_none() {
        let message = "the last sentence shows the answer, so the question would come too late";
        reader.error(span, message, "move `ask` to an earlier sentence");
    }
    Some(number)
}
