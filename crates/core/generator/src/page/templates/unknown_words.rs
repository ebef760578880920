//! Warns about a deck's template that asks for a word of the interface that does not exist.

use crate::page::templates::built_in::TemplateFiles;
use crate::page::templates::custom_html_templates;
use diagnostic::{Diagnostic, Diagnostics};
use words::Words;

/// Warns about each `words.NAME` in a custom template that is not defined.
pub(crate) fn warn_about_unknown_word_keys(
    files: &TemplateFiles,
    words: &Words,
    diagnostics: &mut Diagnostics,
) {
    let known = words.to_json();
    let references = custom_html_templates(files).flat_map(|file| {
        let found = file.text.match_indices("words.");
        found.map(move |(offset, prefix)| (file, offset, offset + prefix.len()))
    });

    for (source, offset, name_start) in references {
        let rest = &source.text[name_start..];
        let is_name_char = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
        let name_end = rest.find(|letter| !is_name_char(letter));
        let name = &rest[..name_end.unwrap_or(rest.len())];
        // `slide.words.x` and `keywords.x` do not refer to the global variable `words`.
        let is_global =
            !source.text[..offset].ends_with(|letter| is_name_char(letter) || letter == '.');

        if is_global && !name.is_empty() && !known.contains_key(name) {
            let message = format!("there is no built-in text `{name}`");
            let help = format!(
                "write the text here, or add `{name} = \"…\"` to your own file in `templates/words`"
            );
            let span = source.span(offset..name_start + name.len());
            diagnostics.push(Diagnostic::warning(span, message).help(help));
        }
    }
}
