//! Merges a deck's own templates with the built-in ones.

use crate::page::templates::built_in;
use crate::page::templates::built_in::TemplateFiles;
use crate::site::inputs::Folder;
use diagnostic::help::Help;
use diagnostic::{Diagnostic, Diagnostics, Source, suggest};
use markup::image::strip_embedded_images;

/// Returns the built-in templates, overridden and extended by the deck's own. Warns about those
/// that no page uses.
pub fn merge_with_built_in_templates(
    deck_templates: &Folder,
    diagnostics: &mut Diagnostics,
) -> TemplateFiles {
    let mut files: TemplateFiles = built_in::template_files();
    for (path, bytes) in &deck_templates.files {
        let shown_path = format!("{}/{path}", deck_templates.name);
        if !files.contains_key(path) && !is_extra_template_used(deck_templates, path) {
            let source = Source::from_bytes(&shown_path, bytes, &mut Diagnostics::new());
            let message = format!("no page uses `{path}`");
            let help = describe_remedy(path, &files);
            diagnostics.push(Diagnostic::warning(source.span(0..0), message).help(help));
            continue;
        }

        // An unchanged copy keeps counting as built in.
        let source = Source::from_bytes(&shown_path, bytes, diagnostics);
        if files.get(path).is_none_or(|ours| ours.text != source.text) {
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
    let name_in = |folder, extension| path.strip_prefix(folder)?.strip_suffix(extension);
    // A language has a code, such as `pt` or `pt-BR`.
    let is_code = |name: &str| name.split('-').next().is_some_and(|code| code.len() <= 3);
    name_in("theme/", ".css").is_some()
        || name_in("words/", ".toml").is_some_and(is_code)
        || (path.ends_with(".html") && others.any(includes_it))
}

fn describe_remedy(path: &str, known: &TemplateFiles) -> Help {
    let file_name = |path: &str| path.rsplit('/').next().map(str::to_string);
    if let Some(meant) = known
        .keys()
        .find(|known| file_name(known) == file_name(path))
    {
        return format!("move it to `{meant}`").into();
    }
    match path.rsplit('.').next() {
        Some("toml") => "name the words of a language after its code, as in `words/en.toml`".into(),
        Some("js") => "to change a script, start from a copy of the built-in one, such as \
             `bundles/reader.js` or `bundles/player.js`, and keep its name"
            .into(),
        Some("css") => {
            "to add rules, name your file `style/extra.css`; a theme belongs in `theme/`, and a \
             replacement needs the name of a built-in sheet"
                .into()
        }
        _ => suggest::unknown_name_help(path, known.keys().map(String::as_str)),
    }
}

/// Returns whether the text of a template contains the path of another one.
fn mentions_path(text: &[u8], path: &str) -> bool {
    text.windows(path.len())
        .any(|window| window == path.as_bytes())
}
