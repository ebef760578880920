//! Renders the headings of slides and flash cards, and warns about what cards from other programs
//! have, but ours cannot show.

use diagnostic::{Diagnostic, Diagnostics};
use markup::caption::tree::{Kind, Node};
use markup::caption::{self, Caption, CaptionContext, QUESTION_DETAILS_HELP};
use markup::markdown::br_tags_to_newlines;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};
use table::tsv::Cell;

/// Renders a title or a headline. The question of a flash card keeps its lines.
pub(crate) fn render_heading(
    cell: &Cell<'_>,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let n_before = diagnostics.len();
    let heading = caption::render_inline_markdown(cell, context, diagnostics);
    let Cell { text, span } = context.translate_cell(cell);
    let is_card = context.reveal.is_card;
    if diagnostics.len() == n_before
        && let Some(block) = find_block(text)
    {
        let help = if is_card {
            QUESTION_DETAILS_HELP
        } else {
            "move it to the slide's text"
        };
        let message = format!("a heading cannot show {block}");
        diagnostics.push(Diagnostic::warning(span, message).help(help));
        return heading;
    }
    if !is_card || diagnostics.len() > n_before {
        return heading;
    }

    // Anki writes each line as a `<div>`.
    if text.contains("</") {
        let lines = caption::render_blocks_as_lines(cell, context);
        if lines.tree.has(|kind| *kind == Kind::Break) && has_same_letters(&lines, &heading) {
            return lines;
        }
    }
    if !text.trim().contains('\n') {
        return heading;
    }

    let lines = text
        .lines()
        .map(|line| line.trim().trim_end_matches("<br>"));
    let lines: Vec<&str> = lines.filter(|line| !line.is_empty()).collect();
    let with_breaks = Cell {
        text: &lines.join("<br>"),
        span: span.clone(),
    };
    let context = CaptionContext {
        translation: None,
        ..*context
    };
    let broken = caption::render_inline_markdown(&with_breaks, &context, &mut Vec::new());
    // A break inside a formula or a tag would change the words.
    if has_same_letters(&broken, &heading) {
        return broken;
    }
    let help = "write it in one line, with `<br>` wherever a new line should begin";
    diagnostics.push(Diagnostic::warning(span, "the lines of this question are joined").help(help));
    heading
}

/// Reports Anki's markup in what has been rendered from a cell.
pub(crate) fn report_gaps_and_sounds(
    cell: &Cell<'_>,
    shown: &Caption,
    diagnostics: &mut Diagnostics,
) {
    if !cell.text.contains(['{', '[']) {
        return;
    }
    let mut prose = String::new();
    push_prose(&shown.tree.0, &mut prose);
    let span_of = |mark: &str| match cell.text.find(mark) {
        Some(start) => cell.subspan(start..start + mark.len()),
        None => cell.span.clone(),
    };

    let mut gaps = prose
        .split("{{c")
        .skip(1)
        .filter_map(|rest| rest.split_once("::"));
    if gaps.any(|(number, _)| number.parse::<u32>().is_ok()) {
        let message = "gaps are not supported, so this one would show its answer";
        let help = "write `…` here, and move the missing words to the answer";
        diagnostics.push(Diagnostic::error(span_of("{{c"), message).help(help));
    }
    for mark in ["[sound:", "[anki:"] {
        if prose.contains(mark) {
            let message = "sounds are not supported, so this is shown as text";
            let help = "remove it, or link to the sound on the web";
            diagnostics.push(Diagnostic::warning(span_of(mark), message).help(help));
        }
    }
}

fn has_same_letters(first: &Caption, second: &Caption) -> bool {
    let [first, second] =
        [first, second].map(|caption| caption.text.matches(char::is_alphanumeric));
    first.eq(second)
}

/// Names the first thing in a text for which a line has no room.
fn find_block(text: &str) -> Option<&'static str> {
    if !text.contains(['<', '\n']) {
        return None;
    }
    let lines = br_tags_to_newlines(text);
    Parser::new_ext(&lines, Options::ENABLE_TABLES).find_map(|event| match event {
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_))) => Some("a block of code"),
        Event::Start(Tag::Table(_)) => Some("a table"),
        Event::Html(html) | Event::InlineHtml(html) => {
            // A bare `<img>` or `<pre>` may be what the slide is about.
            let html = html.to_lowercase();
            let blocks = [
                ("<img ", "an image"),
                ("</pre>", "a block of code"),
                ("</td>", "a table"),
            ];
            let (_, name) = blocks.into_iter().find(|(tag, _)| html.contains(tag))?;
            Some(name)
        }
        _ => None,
    })
}

/// Appends the words that are not code.
fn push_prose(nodes: &[Node], prose: &mut String) {
    for node in nodes
        .iter()
        .filter(|node| node.kind != Kind::Styled("code"))
    {
        prose.extend(node.kind.as_text());
        push_prose(&node.children, prose);
    }
}
