//! Converts the formulas of a text, and reports their errors at the right place.

use crate::caption::input::Input;
use crate::caption::sanitizer;
use crate::caption::tree::ConvertedFormula;
use crate::formula;
use crate::markdown::markers;
use math_core::MathDisplay;
use std::ops::Range;

/// Converts the formula at `range`, which includes its dollar signs.
pub(crate) fn convert_formula(
    input: &mut Input<'_>,
    latex: &str,
    is_block: bool,
    range: Range<usize>,
) -> Option<ConvertedFormula> {
    let (display, n_dollars) = if is_block {
        (MathDisplay::Block, 2)
    } else {
        (MathDisplay::Inline, 1)
    };
    let source = markers::restore_source(latex);
    match formula::latex_to_mathml(&source, display, input.context.macros) {
        Ok(mathml) => Some(ConvertedFormula { mathml, is_block }),
        Err(error) => {
            // The error's range applies only if the parser has passed on the formula unchanged.
            let start = range.start + n_dollars;
            let is_verbatim = input.text[start..].starts_with(&*source);
            let part = start + error.range.start..start + error.range.end;
            let range = if is_verbatim { part } else { range };
            input.report_error(range, error.message, error.help);
            None
        }
    }
}

/// Returns the sanitized MathML of a formula in the pseudocode at `block`.
pub(crate) fn render_in_pseudocode(
    input: &mut Input<'_>,
    latex: &str,
    block: &Range<usize>,
) -> String {
    match formula::latex_to_mathml(latex, MathDisplay::Inline, input.context.macros) {
        Ok(mut mathml) => {
            sanitizer::sanitize_from(&mut mathml, 0);
            mathml
        }
        Err(error) => {
            let offset = input.text[block.clone()].find(latex);
            let start = offset.map(|offset| block.start + offset);
            let range = start.map_or(block.clone(), |start| start..start + latex.len());
            input.report_error(range, error.message, error.help);
            String::new()
        }
    }
}
