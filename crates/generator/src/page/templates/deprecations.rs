//! Detects custom templates and scripts that were written for an earlier version of Synod, and
//! suggests replacements.

use crate::page::templates::built_in::{self, TemplateFiles};
use crate::page::templates::sheet_version::slide_sheet_version;
use diagnostic::{Diagnostic, Diagnostics, Source};
use draw::style::css::parse_css_rules;
use scene::Scene;
use std::sync::Arc;
use words::Words;

/// Returns the files that the deck adds or overrides.
fn custom_template_files(files: &TemplateFiles) -> impl Iterator<Item = (&String, &Arc<Source>)> {
    files
        .iter()
        .filter(|(_, file)| !built_in::is_built_in_template(file))
}

/// Scripts that replace the player only on some slides. Earlier versions had built-in ones.
pub(crate) const PARTIAL_PLAYERS: [&str; 3] =
    ["bundles/basic.js", "bundles/lists.js", "bundles/game.js"];

/// Whether the deck replaces the player with one that knows nothing of shapes.
pub(crate) fn needs_cards(files: &TemplateFiles) -> bool {
    let players = ["bundles/player.js"].into_iter().chain(PARTIAL_PLAYERS);
    players
        .filter_map(|path| custom_code(files, path))
        .any(|code| {
            // A script has no version, but every player for shapes has one of these properties.
            !code.contains("hasShapes") && !code.contains("foreignObject")
        })
}

/// Warns about each custom page or player that is older than homework, if the deck has some.
pub(crate) fn warn_about_homework_in_old_templates(
    files: &TemplateFiles,
    scenes: &[Option<&Scene>],
    diagnostics: &mut Diagnostics,
) {
    let mut plays = scenes.iter().flatten().flat_map(|scene| scene.play());
    if !plays.any(|play| play.homework().is_some()) {
        return;
    }
    for (path, file) in custom_template_files(files) {
        let is_needed = ["page.html", "bundles/player.js", "bundles/game.js"].contains(&&**path);
        if is_needed && !without_comments(file).contains("homework") {
            let message = "students cannot hand in homework with this file";
            let help = "remove it, or make your change in a copy of the current one";
            diagnostics.push(Diagnostic::warning(file.span(0..0), message).help(help));
        }
    }
}

/// Whether a deck's file is an unchanged copy of ours. In a style sheet, the comments between the
/// rules do not count, because the copy may be from a version with other ones.
pub(crate) fn is_unchanged_copy(path: &str, ours: &str, copy: &str) -> bool {
    let rules = |css| {
        parse_css_rules(css)
            .into_iter()
            .map(|rule| (rule.prelude, rule.block))
    };
    ours == copy || path.starts_with("style/") && rules(ours).eq(rules(copy))
}

/// Whether custom templates or scripts assume that pages are named by number, as they all were in
/// earlier versions.
pub(crate) fn assumes_numbered_pages(files: &TemplateFiles) -> bool {
    custom_template_files(files).any(|(path, file)| match path.as_str() {
        "page.html" | "overview.html" => !without_comments(file).contains("deck.pages"),
        "bundles/reader.js" | "bundles/player.js" => {
            !without_comments(file).contains("dataset.pages")
        }
        _ => false,
    })
}

/// The style sheets that were split off `style/slide.css`, or build on those.
pub(crate) const SPLIT_OFF_STYLES: [&str; 7] = [
    "answers", "cover", "explore", "footer", "parts", "pictured", "playing",
];

/// Whether a custom `style/slide.css` predates that split, and so has the rules of those style
/// sheets itself.
pub(crate) fn has_legacy_monolithic_slide_css(files: &TemplateFiles) -> bool {
    const LAST_UNSPLIT_VERSION: u32 = 2;

    let mut custom = custom_template_files(files);
    let Some((_, file)) = custom.find(|(path, _)| *path == "style/slide.css") else {
        return false;
    };
    match slide_sheet_version(&file.text) {
        Some(version) => version <= LAST_UNSPLIT_VERSION,
        None => replaces_split_off_styles(&without_comments(file)),
    }
}

/// Whether a deck's sheet takes the place of one that lays out the band of text, without doing so.
pub(crate) fn lacks_text_band(name: &str, file: &Source) -> bool {
    ["pictured", "caption-beside"].contains(&name)
        && !built_in::is_built_in_template(file)
        && !without_comments(file).contains("--band")
}

/// Whether a sheet that is no copy of ours is meant to do all the styling.
fn replaces_split_off_styles(code: &str) -> bool {
    const MOVED_CLASSES: [&str; 5] = [".lead", ".prose", ".judged", ".beats", ".told"];
    let moved = MOVED_CLASSES.iter().filter(|class| code.contains(*class));
    moved.count() > MOVED_CLASSES.len() / 2 || !code.contains(".controls")
}

/// Returns the file at `path` without comments, if it is the deck's own.
fn custom_code(files: &TemplateFiles, path: &str) -> Option<String> {
    let file = files.get(path)?;
    if built_in::is_built_in_template(file) {
        return None;
    }
    Some(without_comments(file))
}

/// Returns the code of a file. People add and remove comments freely, so they show no version.
fn without_comments(file: &Source) -> String {
    let delimiters: &[(&str, &str)] = match file.path.rsplit('.').next() {
        Some("html") => &[("{#", "#}"), ("<!--", "-->")],
        Some("css") => &[("/*", "*/")],
        // Later in a line of a script, these signs may be in a string.
        _ => &[("\n/*", "*/"), ("\n//", "\n")],
    };

    let lines = file.text.lines().flat_map(|line| ["\n", line.trim_start()]);
    let mut code: String = lines.collect();
    for (open, close) in delimiters {
        code = remove_between(&code, open, close);
    }
    code
}

/// Removes everything from each `open` up to the next `close`, which stays.
fn remove_between(text: &str, open: &str, close: &str) -> String {
    let mut parts = text.split(open);
    let mut kept = parts.next().unwrap_or_default().to_string();
    for part in parts {
        if let Some(end) = part.find(close) {
            kept += &part[end..];
        }
    }
    kept
}

/// Warns about each `words.NAME` in a custom template that is not defined.
pub(crate) fn warn_about_unknown_word_keys(
    files: &TemplateFiles,
    words: &Words,
    diagnostics: &mut Diagnostics,
) {
    let known = words.to_json();
    let templates = custom_template_files(files).filter(|(path, _)| path.ends_with(".html"));
    let references = templates.flat_map(|(_, file)| {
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
            let message = format!("the built-in text `{name}` no longer exists");
            let help = format!(
                "write the text here, or add `{name} = \"…\"` to your own file in `templates/words`"
            );
            let span = source.span(offset..name_start + name.len());
            diagnostics.push(Diagnostic::warning(span, message).help(help));
        }
    }
}
