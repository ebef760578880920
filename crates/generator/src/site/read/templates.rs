//! Merges a deck's own templates with the built-in ones.

use crate::page::templates::built_in;
use crate::page::templates::built_in::TemplateFiles;
use crate::site::inputs::Folder;
use deck::image::strip_embedded_images;
use diagnostic::help::Help;
use diagnostic::{Diagnostic, Diagnostics, Source, suggest};

/// Returns the built-in templates, overridden and extended by the deck's own. Warns about those
/// that no page uses.
pub fn merge_with_built_in_templates(
    deck_templates: &Folder,
    diagnostics: &mut Diagnostics,
) -> TemplateFiles {
    let mut files: TemplateFiles = built_in::template_files();
    for (path, bytes) in &deck_templates.files {
        let source = Source::from_bytes(
            &format!("{}/{path}", deck_templates.name),
            bytes,
            diagnostics,
        );
        if !files.contains_key(path) && !is_extra_template_used(deck_templates, path) {
            let message = format!("no page uses `{path}`");
            let help = describe_remedy(path, &files);
            diagnostics.push(Diagnostic::warning(source.span(0..0), message).help(help));
        } else if files.get(path).is_none_or(|ours| ours.text != source.text) {
            // An unchanged copy keeps counting as built in.
            let text = strip_embedded_images(&source.text);
            files.insert(path.clone(), Source::new(source.path.clone(), text));
        }
    }
    files
}

/// Returns whether pages use a deck's template that has no built-in counterpart.
fn is_extra_template_used(deck_templates: &Folder, path: &str) -> bool {
    let mut others = deck_templates.files.iter();
    let includes_it = |(name, text): (&String, &Vec<u8>)| {
        name != path && name.ends_with(".html") && mentions_path(text, path)
    };
    path.starts_with("theme/")
        || path.starts_with("words/")
        || (path.ends_with(".html") && others.any(includes_it))
}

fn describe_remedy(path: &str, known: &TemplateFiles) -> Help {
    match path.rsplit('.').next() {
        Some("js") => {
            "to replace a script, name your file `bundles/first.js`, `bundles/reader.js` \
                       or `bundles/player.js`"
                .into()
        }
        Some("css") => "to add rules, name your file `style/extra.css`; to replace a built-in \
                        sheet, give it that sheet's name"
            .into(),
        _ => suggest::unknown_name_help(path, known.keys().map(String::as_str)),
    }
}

/// Returns whether the text of a template contains the path of another one.
fn mentions_path(text: &[u8], path: &str) -> bool {
    text.windows(path.len())
        .any(|window| window == path.as_bytes())
}
