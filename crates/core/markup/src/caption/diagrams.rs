//! Turns a block of Mermaid, or a `.mmd` file that is used as an image, into a figure. A sequence
//! diagram that cannot be drawn is an error. Other kinds stay code, with a warning.

use crate::caption::blocks::share_remaining_width;
use crate::caption::builder::TreeBuilder;
use crate::caption::code_blocks::render_code_block;
use crate::caption::images::{RawImage, small_paragraph};
use crate::caption::input::Input;
use crate::caption::tree::{DiagramFigure, Kind, Node, Tree};
use crate::code::highlight::escape_html;
use crate::image::find_image_file;
use crate::image::options::ImageOptions;
use crate::markdown::names_mermaid;
use crate::measure::bold_text_width;
use diagnostic::{Diagnostic, Severity, Source};
use mermaid::diagram::Diagram;
use pulldown_cmark::CodeBlockKind;
use std::ops::Range;
use std::sync::Arc;

/// The maximum number of messages about one diagram.
const PROBLEMS_MAX: usize = 10;
/// The maximum size of a `.mmd` file.
const FILE_BYTES_MAX: usize = 64_000;
const UNMARKED: &str = "this diagram is not marked as Mermaid, so readers see its source";

/// Whether a block of code is marked as Mermaid, perhaps with options.
pub(crate) fn is_mermaid(kind: &CodeBlockKind<'_>) -> bool {
    matches!(kind, CodeBlockKind::Fenced(info) if names_mermaid(info))
}

/// Converts a fenced block, whose range includes the fences.
pub(super) fn convert_block(input: &mut Input<'_>, code: String, block: &Range<usize>) -> Kind {
    let (diagram, severity, problems) = parse_diagram(input, &code);
    for problem in problems {
        // The opening fence comes before the first line of the diagram.
        let line = line_range(&input.text[block.clone()], problem.line + 1);
        let range = block.start + line.start..block.start + line.end;
        input.report(severity, range, problem.message, problem.help);
    }
    match diagram {
        Some(diagram) => figure(diagram, ImageOptions::default()),
        None => plain_code(input, code, block),
    }
}

/// Adds the file that an image names to a text. Returns the offset at which its attributes end.
pub(super) fn place_file(
    input: &mut Input<'_>,
    raw: &RawImage<'_>,
    text: &mut TreeBuilder,
) -> usize {
    let (mut options, description) = ImageOptions::parse(raw.alt);
    let end = raw.range.end + options.read_attributes(&input.text[raw.range.end..]);
    let Some(source) = read_file(input, raw) else {
        return end;
    };

    let (diagram, severity, problems) = parse_diagram(input, &source.text);
    for problem in problems {
        let span = source.span(line_range(&source.text, problem.line));
        let error = Diagnostic::error(span, problem.message).help(problem.help);
        input.diagnostics.push(Diagnostic { severity, ..error });
    }

    let caption = (!raw.title.is_empty()).then(|| small_paragraph(raw.title));
    if let Some(mut diagram) = diagram {
        diagram.add_description(description);
        let figure = figure(diagram, usable_options(input, raw, options));
        text.push_block_amid_text(Node::new(figure, Vec::from_iter(caption)));
    } else {
        let code = plain_code(input, source.text.clone(), &raw.range);
        for block in std::iter::once(Node::new(code, Vec::new())).chain(caption) {
            text.push_block_amid_text(block);
        }
    }
    end
}

/// Puts the diagrams that have a side into columns beside the rest of a text. Its steps must have
/// their numbers, so that everything still appears in the order in which it is written.
pub(super) fn move_to_sides(tree: &mut Tree) {
    let [left, right] = ["left", "right"].map(|side| take_column(tree, side));
    if left.is_none() && right.is_none() {
        return;
    }
    let rest = std::mem::take(&mut tree.0);
    let middle = (!rest.is_empty()).then(|| Node::new(Kind::Column(None), rest));
    let mut columns: Vec<Node> = [left, middle, right].into_iter().flatten().collect();
    share_remaining_width(&mut columns);
    tree.0 = if columns.len() == 1 {
        columns.remove(0).children
    } else {
        vec![Node::new(Kind::Columns, columns)]
    };
}

/// Warns if the running text at `words` begins a diagram. Returns whether it does.
pub(super) fn warn_about_missing_fence(input: &mut Input<'_>, words: &Range<usize>) -> bool {
    let is_diagram = begins_diagram(&input.text[words.start..]);
    if is_diagram {
        let help = "put a line with ```mermaid above it, and one with ``` below it";
        input.report_warning(words.clone(), UNMARKED, help);
    }
    is_diagram
}

/// Warns if a block of code without a language is a diagram that could be drawn.
pub(super) fn check_unmarked_code(
    input: &mut Input<'_>,
    kind: &CodeBlockKind<'_>,
    code: &str,
    block: &Range<usize>,
) {
    let has_language = matches!(kind, CodeBlockKind::Fenced(info) if !info.is_empty());
    if !has_language && code.contains("sequenceDiagram") && mermaid::parse(code).is_ok() {
        let help = "to draw it, begin the block with ```mermaid; to show its source, with ```text";
        input.report_warning(block.clone(), UNMARKED, help);
    }
}

/// Returns the HTML of a diagram with all its steps at once, or of its code if it cannot be drawn.
pub fn render_whole_diagram(code: &str) -> String {
    match mermaid::parse(code) {
        Ok(diagram) => mermaid::to_html(&diagram, None, bold_text_width),
        Err(errors) if code.len() > FILE_BYTES_MAX => escape_html(&errors[0].message),
        Err(_) => format!("<pre>{}</pre>", escape_html(code)),
    }
}

/// Whether a text begins with the header of a sequence diagram or a flowchart, and has an arrow.
fn begins_diagram(text: &str) -> bool {
    let is_header = if let Some(rest) = text
        .strip_prefix("flowchart ")
        .or(text.strip_prefix("graph "))
    {
        matches!(rest.get(..2), Some("LR" | "RL" | "TB" | "TD" | "BT"))
    } else {
        text.starts_with("sequenceDiagram")
    };
    is_header && ["->", "-)", "-x"].iter().any(|arrow| text.contains(arrow))
}

/// Returns the file that an image names, or reports that it is missing or too large.
fn read_file(input: &mut Input<'_>, raw: &RawImage<'_>) -> Option<Arc<Source>> {
    let files = input.context.files;
    let path = match find_image_file(raw.name, files) {
        Ok(path) => path,
        Err((message, help)) => {
            input.report_error(raw.range.clone(), message, help);
            return None;
        }
    };
    if files[path].len() > FILE_BYTES_MAX {
        let message = format!("`{path}` has more than {FILE_BYTES_MAX} bytes");
        input.report_error(
            raw.range.clone(),
            message,
            "split the diagram across slides",
        );
        return None;
    }
    Some(Source::from_bytes(path, &files[path], input.diagnostics))
}

/// Returns the diagram if it can be drawn, and what its author must be told.
fn parse_diagram(
    input: &Input<'_>,
    code: &str,
) -> (Option<Diagram>, Severity, Vec<mermaid::ParseError>) {
    let may_stay_code = || input.tolerates_invalid_markup() || !mermaid::is_sequence_diagram(code);
    let (mut problems, severity, diagram) = match mermaid::parse(code) {
        Ok(diagram) => (diagram.warnings.clone(), Severity::Warning, Some(diagram)),
        Err(mut errors) if may_stay_code() => {
            for error in &mut errors {
                error.message += ", so readers see the diagram as code";
            }
            (errors, Severity::Warning, None)
        }
        Err(errors) => (errors, Severity::Error, None),
    };
    problems.truncate(PROBLEMS_MAX);
    (diagram, severity, problems)
}

/// Returns the options of an image if a diagram can follow them here, and warns otherwise.
fn usable_options(
    input: &mut Input<'_>,
    raw: &RawImage<'_>,
    options: ImageOptions,
) -> ImageOptions {
    let can_move = raw.is_on_slide && !input.markdown.has_columns();
    let (message, help) = match options.side {
        Some(_) if !can_move => (
            "this diagram stays where it is written, so its side is ignored",
            "remove the side; it works in a slide's text, outside lists and without columns",
        ),
        None if options.fills || options.width.is_some() => (
            "a diagram takes the room that its labels need, so this size is ignored",
            "remove the size, or put the diagram beside the text: `![right 40%: …](…)`",
        ),
        _ => return options,
    };
    input.report_warning(raw.range.clone(), message, help);
    ImageOptions::default()
}

/// Takes the diagrams for one side out of a text, and returns them as a column.
fn take_column(tree: &mut Tree, side: &str) -> Option<Node> {
    let is_on_side =
        |node: &mut Node| matches!(&node.kind, Kind::Diagram(figure) if figure.side == Some(side));
    let diagrams: Vec<Node> = tree.0.extract_if(.., is_on_side).collect();
    let Kind::Diagram(first) = &diagrams.first()?.kind else {
        return None;
    };
    Some(Node::new(Kind::Column(first.width), diagrams))
}

fn figure(diagram: Diagram, options: ImageOptions) -> Kind {
    Kind::Diagram(Box::new(DiagramFigure {
        diagram,
        n_steps_before: None,
        side: options.side,
        width: options.width.map(|width| width.to_percent() as u32),
    }))
}

fn plain_code(input: &mut Input<'_>, code: String, range: &Range<usize>) -> Kind {
    let block = render_code_block(input, &CodeBlockKind::Indented, code, range);
    Kind::Code(Box::new(block))
}

/// Returns the range of a line without the spaces around it.
fn line_range(text: &str, index: usize) -> Range<usize> {
    let mut lines = text.split_inclusive('\n');
    let line_start: usize = lines.by_ref().take(index).map(str::len).sum();
    let line = lines.next().unwrap_or_default().trim_end();
    let indentation = line.len() - line.trim_start().len();
    line_start + indentation..line_start + line.len()
}
