//! Detects custom templates and scripts that were written for an earlier version of Synod, and
//! suggests replacements.

use crate::diagnostic::{Diagnostic, Diagnostics, Source};
use crate::draw::style::css::parse_css_rules;
use crate::page::templates::built_in::{self, TemplateFiles};
use crate::scene::Scene;
use crate::words::Words;
use std::sync::Arc;

/// Returns the files that the deck adds or overrides.
fn custom_template_files(files: &TemplateFiles) -> impl Iterator<Item = (&String, &Arc<Source>)> {
    files
        .iter()
        .filter(|(_, file)| !built_in::is_built_in_template(file))
}

/// Scripts that replace the player only on some slides. Earlier versions had built-in ones.
pub const PARTIAL_PLAYERS: [&str; 3] = ["bundles/basic.js", "bundles/lists.js", "bundles/game.js"];

/// Whether the deck replaces the player with one that knows nothing of shapes.
pub fn needs_cards(files: &TemplateFiles) -> bool {
    // A script has no version, but every player for shapes has one of these properties.
    let predates_shapes = |path: &str| {
        let file = (files.get(path)).filter(|it| !built_in::is_built_in_template(it));
        let text = file.map(|it| without_comments(it));
        text.is_some_and(|it| !it.contains("hasShapes") && !it.contains("foreignObject"))
    };
    let mut players = ["bundles/player.js"].into_iter().chain(PARTIAL_PLAYERS);
    players.any(predates_shapes)
}

/// Warns about each custom page or player that is older than homework, if the deck has some.
pub fn warn_about_homework_in_old_templates(
    files: &TemplateFiles,
    scenes: &[Option<&Scene>],
    diagnostics: &mut Diagnostics,
) {
    let mut plays = scenes.iter().flatten().flat_map(|it| it.play());
    if !plays.any(|it| it.homework.is_some()) {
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
pub fn is_unchanged_copy(path: &str, ours: &str, copy: &str) -> bool {
    let rules = |css| {
        parse_css_rules(css)
            .into_iter()
            .map(|it| (it.prelude, it.block))
    };
    ours == copy || path.starts_with("style/") && rules(ours).eq(rules(copy))
}

/// Whether custom templates or scripts assume that pages are named by number, as they all were in
/// earlier versions.
pub fn assumes_numbered_pages(files: &TemplateFiles) -> bool {
    custom_template_files(files).any(|(path, file)| match path.as_str() {
        "page.html" | "overview.html" => !without_comments(file).contains("deck.pages"),
        "bundles/reader.js" | "bundles/player.js" => {
            !without_comments(file).contains("dataset.pages")
        }
        _ => false,
    })
}

/// The style sheets that were split off `style/slide.css`, or build on those.
pub const SPLIT_OFF_STYLES: [&str; 7] = [
    "answers", "cover", "explore", "footer", "parts", "pictured", "playing",
];

/// Whether a custom `style/slide.css` predates that split, and so has the rules of those style
/// sheets itself. So does one that is no copy of ours.
pub fn has_legacy_monolithic_slide_css(files: &TemplateFiles) -> bool {
    // Every earlier file has these classes, and no later one. An author may add one or two.
    const MOVED_CLASSES: [&str; 5] = [".lead", ".prose", ".judged", ".beats", ".told"];
    custom_template_files(files).any(|(path, file)| {
        path == "style/slide.css" && {
            let code = without_comments(file);
            let n_moved = MOVED_CLASSES.iter().filter(|it| code.contains(*it)).count();
            n_moved > 2 || !code.contains(".controls")
        }
    })
}

/// Returns the code of a file. People add and remove comments freely, so they show no version.
fn without_comments(file: &Source) -> String {
    let delimiters: &[(&str, &str)] = match file.path.rsplit('.').next() {
        Some("html") => &[("{#", "#}"), ("<!--", "-->")],
        Some("css") => &[("/*", "*/")],
        // Later in a line of a script, these signs may be in a string.
        _ => &[("\n/*", "*/"), ("\n//", "\n")],
    };
    let lines = file.text.lines().flat_map(|it| ["\n", it.trim_start()]);
    delimiters
        .iter()
        .fold(lines.collect(), |text: String, (open, close)| {
            let mut parts = text.split(open);
            let first = parts.next().unwrap_or_default();
            let after = parts.map(|it| it.find(close).map_or("", |end| &it[end..]));
            [first].into_iter().chain(after).collect()
        })
}

/// Warns about each `words.NAME` in a custom template that is not defined.
pub fn warn_about_unknown_word_keys(
    files: &TemplateFiles,
    words: &Words,
    diagnostics: &mut Diagnostics,
) {
    let known = words.to_json();
    let templates = custom_template_files(files).filter(|(path, _)| path.ends_with(".html"));
    let references = templates.flat_map(|(_, file)| {
        let found = file.text.match_indices("words.");
        found.map(move |(offset, name_start)| (file, offset, offset + name_start.len()))
    });

    for (source, offset, name_start) in references {
        let rest = &source.text[name_start..];
        let is_name_char = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
        let name = &rest[..rest
            .find(|letter| !is_name_char(letter))
            .unwrap_or(rest.len())];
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
