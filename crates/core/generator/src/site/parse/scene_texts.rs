//! Renders the Markdown in scenes and in the comments of protocols as HTML.

use diagnostic::{Diagnostic, Diagnostics, Source, Span};
use markup::caption;
use markup::caption::tree::Kind;
use markup::caption::{Caption, CaptionContext};
use scene::ParsedScene;
use scene::play::Protocols;
use scene::texts::SceneTexts;
use std::collections::BTreeMap;
use std::sync::Arc;
use table::toml_reader::Spanned;
use table::tsv::Cell;

/// The prefix of protocol comments that are shown to readers.
const READER_COMMENT_PREFIX: &str = "#:";

/// Renders the authors' texts in scenes, and the reader comments of their protocols, as HTML.
pub(super) fn render_scene_texts(
    scenes: &[ParsedScene],
    protocols: &Protocols,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Vec<SceneTexts> {
    let about: BTreeMap<&str, Arc<Caption>> = protocols
        .iter()
        .filter_map(|(name, program)| {
            Some((
                name.as_str(),
                render_reader_comments(&program.as_ref()?.source, captions, diagnostics).into(),
            ))
        })
        .collect();

    let is_translated = captions.translation.is_some();
    let render_scene = |scene| {
        let render = |text: &_| render_scene_markdown(text, captions, diagnostics);
        SceneTexts::render(scene, &about, is_translated, render)
    };
    scenes.iter().map(render_scene).collect()
}

/// Renders the `#:` comments of a protocol as HTML.
fn render_reader_comments(
    protocol: &Arc<Source>,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let markdown: String = protocol
        .text
        .split_inclusive('\n')
        .map(blank_all_but_reader_comment)
        .collect();
    let start = markdown.len() - markdown.trim_start().len();
    let end = markdown.trim_end().len();

    if start >= end {
        return Caption::default();
    }

    // Start at the beginning of the line, because indentation is significant in a Markdown list.
    let start = markdown[..start].rfind('\n').map_or(0, |before| before + 1);
    let markdown = &markdown[start..end];
    let cell = Cell {
        text: markdown,
        span: protocol.span(start..end),
    };
    caption::render_caption(&cell, captions, diagnostics)
}

/// Replaces everything in a line with spaces except the text of a reader comment. This preserves
/// byte offsets, so that errors point to the right place in the protocol.
fn blank_all_but_reader_comment(line: &str) -> String {
    match line.strip_prefix(READER_COMMENT_PREFIX) {
        Some(comment) => " ".repeat(READER_COMMENT_PREFIX.len()) + comment,
        None => " ".repeat(line.trim_end_matches('\n').len()) + "\n",
    }
}

/// Renders a string from `scenes.toml` as HTML.
fn render_scene_markdown(
    markdown: &Spanned<String>,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    // The span includes the quotation marks.
    let Span { source, range } = &markdown.span;
    let range = range.start + 1..range.end - 1;
    let cell = Cell {
        text: &markdown.value,
        span: source.span(range),
    };

    let caption = caption::render_sentence(&cell, captions, diagnostics);

    // In double quotes, TOML silently turns the start of `\times`, `\neq` or `\rho` into a control
    // character.
    if caption.tree.has(|kind| matches!(kind, Kind::Formula(_))) {
        let literal = source.text[markdown.span.range.clone()].replace("\\\\", "");
        let is_lost = |escape| literal.starts_with('"') && literal.contains(escape);
        if ["\\t", "\\n", "\\r"].into_iter().any(is_lost) {
            let message = "a formula in this text has lost a backslash";
            let help = "put the text in single quotes (`'…'`); in double quotes, `\\t`, `\\n` and \
                        `\\r` turn into whitespace";
            diagnostics.push(Diagnostic::error(markdown.span.clone(), message).help(help));
        }
    }
    caption
}
