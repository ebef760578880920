//! Renders the code blocks of a text in the way that their language needs.

use crate::caption::context::CaptionRoles;
use crate::caption::formulas;
use crate::caption::input::Input;
use crate::code::highlight::highlight_protocol_line;
use crate::code::{self, CodeBlock, STAGES_MAX, pseudocode};
use crate::markdown::filler::strip_filler_chars;
use diagnostic::Source;
use pulldown_cmark::CodeBlockKind;
use std::ops::Range;

/// The languages of code blocks that other programs draw as diagrams.
const DIAGRAM_LANGUAGES: [&str; 5] = ["d2", "dot", "graphviz", "plantuml", "puml"];
/// The languages of code blocks that can have formulas.
const PSEUDOCODE_LANGUAGES: [&str; 2] = ["algorithm", "pseudocode"];

/// Renders a code block. Protocols have the same colours as in the listing beside a picture.
pub(crate) fn render_code_block(
    input: &mut Input<'_>,
    kind: &CodeBlockKind<'_>,
    source: String,
    range: &Range<usize>,
) -> CodeBlock {
    let info = match kind {
        CodeBlockKind::Fenced(info) => strip_filler_chars(info.trim()),
        CodeBlockKind::Indented => "".into(),
    };
    let (language, stages) = code::parse_info(&info);
    if stages.is_none() {
        let message = "invalid line numbers, so no lines are highlighted";
        let help = "write the line numbers after the language, with `|` between steps: `{1|2-4,7}`";
        input.report_warning(range.clone(), message, help);
    }
    let mut stages = stages.unwrap_or_default();
    if stages.len() > STAGES_MAX {
        let message = format!("this code has more than {STAGES_MAX} steps of highlighted lines");
        let help = "join some steps, or split the code across slides";
        input.report_error(range.clone(), message, help);
        stages.clear();
    }
    if DIAGRAM_LANGUAGES.contains(&language.as_str()) {
        let message =
            format!("`{language}` diagrams are not rendered, so readers see this as code");
        let help = "export the diagram as SVG, save it next to the table, and write \
                    `![what it shows](diagram.svg)`; to draw a protocol, use a scene";
        input.report_warning(range.clone(), message, help);
    }

    let code = source.trim_end();
    let is_pseudocode = PSEUDOCODE_LANGUAGES.contains(&language.as_str());
    let (mut lines, has_colours) = if is_pseudocode {
        (render_pseudocode(input, code, range), false)
    } else if language == "protocol" {
        (highlight_protocol(code, input.context.roles), false)
    } else {
        code::colour_lines(code, &language)
    };
    let has_marks = code::mark_lines(&mut lines, &stages);
    CodeBlock {
        source,
        lines,
        is_pseudocode,
        has_colours: has_colours || has_marks,
        n_stages: stages.len(),
        first_stage_step: None,
    }
}

fn render_pseudocode(input: &mut Input<'_>, code: &str, block: &Range<usize>) -> Vec<String> {
    // An author who makes any word bold chooses all keywords.
    let has_automatic_keywords = !code.contains("**");
    let mut render_formula = |latex: &str| formulas::render_in_pseudocode(input, latex, block);
    let lines = code.split('\n');
    let render = |line| pseudocode::render_line(line, has_automatic_keywords, &mut render_formula);
    lines.map(render).collect()
}

/// Returns each line of a protocol as HTML.
fn highlight_protocol(code: &str, roles: &CaptionRoles) -> Vec<String> {
    // The highlighter takes ranges of a source, so the block becomes a nameless one.
    let source = Source::new("", code);
    let mut start = 0;
    let mut lines = Vec::new();
    for line in source.text.split('\n') {
        let range = start..start + line.len();
        start = range.end + 1;
        let class_of = |word: &str| roles.css_class_for_role(word);
        lines.push(highlight_protocol_line(&source, range, class_of));
    }
    lines
}
