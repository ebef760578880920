//! Turns a block of Mermaid, or a `.mmd` file that is used as an image, into a figure. What cannot
//! be drawn stays code, with a warning at each line that prevents it.

use crate::deck::caption::code_blocks::render_code_block;
use crate::deck::caption::input::Input;
use crate::deck::caption::tree::{DiagramFigure, Kind};
use crate::deck::code::highlight::escape_html;
use crate::deck::image::find_image_file;
use crate::diagnostic::{Diagnostic, Source};
use crate::measure::bold_text_width;
use pulldown_cmark::CodeBlockKind;
use std::ops::Range;

/// The maximum number of warnings about one diagram.
const WARNINGS_MAX: usize = 10;
/// What `<br/>` has become in a cell whose lines end with `<br>`.
const SELF_CLOSING_BREAK: &str = "    \n";

/// Whether a block of code is marked as Mermaid, perhaps with options.
pub fn is_mermaid(kind: &CodeBlockKind<'_>) -> bool {
    let CodeBlockKind::Fenced(info) = kind else {
        return false;
    };
    let language = info
        .split(|letter: char| !letter.is_alphanumeric())
        .find(|word| !word.is_empty());
    language.is_some_and(|language| language.eq_ignore_ascii_case("mermaid"))
}

/// Converts a fenced block, whose range includes the fences.
pub(super) fn convert_block(input: &mut Input<'_>, code: String, block: &Range<usize>) -> Kind {
    // In a cell without line breaks, `<br>` ends a statement, and `<br/>` only a line of a label.
    let has_label_breaks = !input.cell.text.contains('\n') && input.cell.text.contains("<br>");
    let restore_breaks = |text: &str| {
        if has_label_breaks {
            text.replace(SELF_CLOSING_BREAK, "<br/>")
        } else {
            text.to_string()
        }
    };

    let errors = match mermaid::parse(&restore_breaks(&code)) {
        Ok(diagram) => return figure(diagram),
        Err(errors) => errors,
    };
    let fenced = restore_breaks(&input.text[block.clone()]);
    for error in errors.iter().take(WARNINGS_MAX) {
        // The opening fence comes before the first line of the diagram.
        let line = line_range(&fenced, error.line + 1);
        input.report_warning(
            block.start + line.start..block.start + line.end,
            warning_text(error),
            error.help,
        );
    }
    plain_code(input, code, block)
}

/// Converts the file that an image names. Returns `None` after reporting that it is missing.
pub(super) fn convert_file(
    input: &mut Input<'_>,
    name: &str,
    image: &Range<usize>,
) -> Option<Kind> {
    let files = input.context.files;
    let path = match find_image_file(name, files) {
        Ok(path) => path,
        Err((message, help)) => {
            input.report_error(image.clone(), message, help);
            return None;
        }
    };
    let source = Source::from_bytes(path, &files[path], input.diagnostics);

    let errors = match mermaid::parse(&source.text) {
        Ok(diagram) => return Some(figure(diagram)),
        Err(errors) => errors,
    };
    for error in errors.iter().take(WARNINGS_MAX) {
        let span = source.span(line_range(&source.text, error.line));
        input
            .diagnostics
            .push(Diagnostic::warning(span, warning_text(error)).help(error.help));
    }
    Some(plain_code(input, source.text.clone(), image))
}

/// Returns the HTML of a diagram with all its steps at once, or of its code if it cannot be drawn.
pub fn render_whole_diagram(code: &str) -> String {
    match mermaid::parse(code) {
        Ok(diagram) => mermaid::to_html(&diagram, None, bold_text_width),
        Err(_) => format!("<pre>{}</pre>", escape_html(code)),
    }
}

fn figure(diagram: mermaid::diagram::Diagram) -> Kind {
    Kind::Diagram(Box::new(DiagramFigure {
        diagram,
        n_steps_before: None,
    }))
}

fn plain_code(input: &mut Input<'_>, code: String, range: &Range<usize>) -> Kind {
    let block = render_code_block(input, &CodeBlockKind::Indented, code, range);
    Kind::Code(Box::new(block))
}

fn warning_text(error: &mermaid::ParseError) -> String {
    format!("{}, so readers see the diagram as code", error.message)
}

/// Returns the range of a line without the spaces around it.
fn line_range(text: &str, index: usize) -> Range<usize> {
    let mut lines = text.split_inclusive('\n');
    let line_start: usize = lines.by_ref().take(index).map(str::len).sum();
    let line = lines.next().unwrap_or_default().trim_end();
    let indentation = line.len() - line.trim_start().len();
    line_start + indentation..line_start + line.len()
}
