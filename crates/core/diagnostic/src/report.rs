//! Turns diagnostics into text for the author, in the style of rustc.

use crate::escape::{escape_for_terminal, escape_single_line};
use crate::{Diagnostic, Severity, Span};
use annotate_snippets::{AnnotationKind, Group, Level, Origin, Renderer, Snippet};
use std::ops::Range;

/// The maximum number of diagnostics that are shown; the rest are only counted.
pub const RENDERED_MAX: usize = 100;

/// Renders diagnostics with terminal colours, sorted by position and followed by a summary line.
/// Returns an empty string if there are none.
///
/// An error that several scenes have run into is shown once. The colours are the only escape
/// sequences in the text, so it is safe to strip them for a pipe.
pub fn render(diagnostics: &[Diagnostic]) -> String {
    let sorted = sort_and_deduplicate(diagnostics);
    let mut text = String::new();
    for diagnostic in sorted.iter().take(RENDERED_MAX) {
        text.push_str(&render_diagnostic(diagnostic));
        text.push_str("\n\n");
    }

    if sorted.len() > RENDERED_MAX {
        text.push_str(&format!("… and {} more\n", sorted.len() - RENDERED_MAX));
    }

    if !sorted.is_empty() {
        text.push_str(&format_severity_counts(&sorted));
        text.push('\n');
    }
    text
}

/// Returns the diagnostics in the order of their positions, each once.
pub fn sort_and_deduplicate(diagnostics: &[Diagnostic]) -> Vec<&Diagnostic> {
    let mut sorted: Vec<&Diagnostic> = diagnostics.iter().collect();
    sorted.sort_by_key(|one| (path_and_start_offset(one), one.severity));
    // Duplicates have the same position, so the quadratic search only runs within small groups.
    let by_position =
        sorted.chunk_by(|one, other| path_and_start_offset(one) == path_and_start_offset(other));
    by_position.flat_map(deduplicate).collect()
}

/// Returns the path and offset that a diagnostic points at.
fn path_and_start_offset(diagnostic: &Diagnostic) -> (&str, usize) {
    (&diagnostic.place.source.path, diagnostic.place.range.start)
}

/// Removes duplicates, keeping the first of each.
fn deduplicate<'d>(diagnostics: &[&'d Diagnostic]) -> Vec<&'d Diagnostic> {
    let is_new = |index: &usize| !diagnostics[..*index].contains(&diagnostics[*index]);
    (0..diagnostics.len())
        .filter(is_new)
        .map(|index| diagnostics[index])
        .collect()
}

/// A labelled span of a diagnostic.
struct Annotation<'a> {
    kind: AnnotationKind,
    span: &'a Span,
    label: &'a str,
}

fn render_diagnostic(diagnostic: &Diagnostic) -> String {
    let level = match diagnostic.severity {
        Severity::Error => Level::ERROR,
        Severity::Warning => Level::WARNING,
    };

    let mut annotations = vec![Annotation {
        kind: AnnotationKind::Primary,
        span: &diagnostic.place,
        label: &diagnostic.label,
    }];

    for (span, label) in &diagnostic.also {
        annotations.push(Annotation {
            kind: AnnotationKind::Context,
            span,
            label,
        });
    }

    // Annotations in the same file share a snippet, which keeps their lines in order. Each other
    // file gets its own, and so does each cell of a spreadsheet.
    let mut group =
        Group::with_title(level.primary_title(escape_for_terminal(&diagnostic.message)));

    while let Some(Annotation { span: first, .. }) = annotations.first() {
        let is_here = |annotation: &Annotation| {
            annotation.span.source == first.source && annotation.span.cell() == first.cell()
        };
        let (here, elsewhere): (Vec<Annotation>, Vec<Annotation>) =
            annotations.into_iter().partition(is_here);

        group = add_source_snippet(group, &here);
        annotations = elsewhere;
    }

    if let Some(help) = &diagnostic.help {
        group = group.element(Level::HELP.message(escape_for_terminal(help)));
    }

    // The snippet of a cell has no path, because its origin line names the cell. The library still
    // prints a `:::` line for the missing path, so we drop that.
    let rendered = Renderer::styled().render(&[group]);
    let is_empty_path =
        |line: &&str| anstream::adapter::strip_str(line).to_string().trim() == ":::";
    rendered
        .split_inclusive('\n')
        .filter(|line| !is_empty_path(line))
        .collect()
}

/// Adds a snippet with the lines around `annotations`, which must be in one file or cell.
fn add_source_snippet<'a>(mut group: Group<'a>, annotations: &[Annotation<'a>]) -> Group<'a> {
    let first = annotations[0].span;
    let source = &first.source;
    let cell = first.cell();
    let lines = enclosing_lines(
        &source.text,
        annotations.iter().map(|annotation| annotation.span),
    );
    let line_start = match cell {
        Some(cell) => cell.row as usize + 1,
        None => source.text[..lines.start].matches('\n').count() + 1,
    };

    let path = escape_single_line(&source.path).into_owned();
    let text = &source.text[lines.clone()];
    let mut snippet = Snippet::source(escape_for_terminal(text).into_owned())
        .line_start(line_start)
        .fold(true);

    match cell {
        Some(cell) => group = group.element(Origin::path(format!("{path}, {}", cell.address()))),
        None => snippet = snippet.path(path),
    }

    // Escaping can change the length of a character, so offsets must be mapped to the escaped text.
    let escaped_offset = |offset: usize| escape_for_terminal(&text[..offset - lines.start]).len();
    for Annotation {
        kind,
        span: place,
        label,
    } in annotations
    {
        let span = escaped_offset(place.range.start)..escaped_offset(place.range.end);
        let label = (!label.is_empty()).then(|| escape_for_terminal(label).into_owned());
        snippet = snippet.annotation(kind.span(span).label(label));
    }
    group.element(snippet)
}

/// Returns the range of whole lines that contain `spans`, so that rendering one error does not
/// process a whole table.
fn enclosing_lines<'a>(text: &str, spans: impl Iterator<Item = &'a Span>) -> Range<usize> {
    // Starts inverted, so that the first span replaces both ends.
    let mut around = text.len()..0;
    for span in spans {
        let Range { start, end } = span.range;
        let start = text[..start].rfind('\n').map_or(0, |newline| newline + 1);
        let end = text[end..].find('\n').map_or(text.len(), |n| end + n);
        around = around.start.min(start)..around.end.max(end);
    }
    around
}

/// Formats the last line of a report, such as `2 errors, 1 warning`.
fn format_severity_counts(diagnostics: &[&Diagnostic]) -> String {
    let is_error = |diagnostic: &&&Diagnostic| diagnostic.severity == Severity::Error;
    let errors = diagnostics.iter().filter(is_error).count();
    let warnings = diagnostics.len() - errors;

    let mut parts = Vec::new();

    for (number, noun) in [(errors, "error"), (warnings, "warning")] {
        match number {
            0 => {}
            1 => parts.push(format!("1 {noun}")),
            _ => parts.push(format!("{number} {noun}s")),
        }
    }

    parts.join(", ")
}
