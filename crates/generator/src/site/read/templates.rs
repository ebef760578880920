//! Merges a deck's own templates with the built-in ones.

use crate::page::templates::built_in::TemplateFiles;
use crate::page::templates::{built_in, deprecations};
use crate::site::inputs::Folder;
use deck::image::strip_embedded_images;
use diagnostic::{Diagnostic, Diagnostics, Source, suggest};
use std::sync::Arc;

/// Returns the built-in templates, overridden and extended by the deck's own. Warns about those
/// that no page uses.
pub fn merge_with_built_in_templates(
    deck_templates: &Folder,
    diagnostics: &mut Diagnostics,
) -> TemplateFiles {
    let mut files: TemplateFiles = built_in::template_files();
    let has_bundles = deck_templates
        .files
        .keys()
        .any(|path| path.starts_with("bundles/"));
    for (path, bytes) in &deck_templates.files {
        let source = Source::from_bytes(
            &format!("{}/{path}", deck_templates.name),
            bytes,
            diagnostics,
        );
        if !files.contains_key(path) && !is_extra_template_used(deck_templates, path) {
            // A deck may keep the source modules of its bundles beside them.
            let is_module = path.ends_with(".js") && !path.starts_with("bundles/");
            if !is_module || !has_bundles {
                diagnostics.push(unused_template_warning(&source, path, is_module, &files));
            }
        } else if files
            .get(path)
            .is_none_or(|ours| !deprecations::is_unchanged_copy(path, &ours.text, &source.text))
        {
            // An unchanged copy keeps counting as built in.
            let text = strip_embedded_images(&source.text);
            files.insert(path.clone(), Source::new(source.path.clone(), text));
        }
    }
    files
}

/// Returns whether pages use a deck's template that has no built-in counterpart.
fn is_extra_template_used(deck_templates: &Folder, path: &str) -> bool {
    let is_partial = path.starts_with("partials/");
    path.starts_with("theme/")
        || path.starts_with("words/")
        || deprecations::PARTIAL_PLAYERS.contains(&path)
        || is_partial
            && deck_templates
                .files
                .values()
                .any(|text| mentions_path(text, path))
}

fn unused_template_warning(
    source: &Arc<Source>,
    path: &str,
    is_module: bool,
    known: &TemplateFiles,
) -> Diagnostic {
    let remedy = if is_module {
        "to replace a script, name your file `bundles/first.js`, `bundles/reader.js` or \
         `bundles/player.js`"
            .into()
    } else {
        suggest::unknown_name_help(path, known.keys().map(String::as_str))
    };
    let message = format!("no page uses `{path}`");
    Diagnostic::warning(source.span(0..0), message).help(remedy)
}

/// Returns whether the text of a template contains the path of another one.
fn mentions_path(text: &[u8], path: &str) -> bool {
    text.windows(path.len())
        .any(|window| window == path.as_bytes())
}
