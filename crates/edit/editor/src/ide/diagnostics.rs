//! Turns the diagnostics of a build into those that editors show, with quick fixes.

use crate::ide::TextEdit;
use diagnostic::help::Suggestion;
use diagnostic::report::RENDERED_MAX;
use diagnostic::{Diagnostic, Severity, Span};
use std::collections::BTreeMap;

/// The maximum number of names that are offered for a word that is not similar to any of them.
const SUGGESTIONS_MAX: usize = 8;

/// A diagnostic as an editor shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditorDiagnostic {
    /// Whether it is an error or a warning.
    pub severity: Severity,
    /// The text to underline.
    pub span: Span,
    /// The message, the label and the help, each on its own line.
    pub message: String,
    /// Related spans, each with its label.
    pub related: Vec<(Span, String)>,
    /// Alternative edits, each of which fixes it.
    pub fixes: Vec<TextEdit>,
}

impl EditorDiagnostic {
    fn new(diagnostic: &Diagnostic) -> EditorDiagnostic {
        // An editor shows no cells of a spreadsheet, so the message has to name them.
        let message = match diagnostic.place.cell() {
            Some(cell) => format!("{}: {}", cell.address(), diagnostic.message),
            None => diagnostic.message.clone(),
        };
        let help = diagnostic.help.as_deref().unwrap_or_default();
        let mut lines = vec![message.as_str(), diagnostic.label.as_str(), help];
        lines.retain(|line| !line.is_empty());

        EditorDiagnostic {
            severity: diagnostic.severity,
            span: diagnostic.place.clone(),
            message: lines.join("\n"),
            related: diagnostic.also.clone(),
            fixes: quick_fixes(diagnostic),
        }
    }
}

/// Converts diagnostics for an editor, and groups them by the path of their source.
///
/// Those that look the same to the editor appear once, and a file gets at most as many as a
/// terminal would show.
pub fn group_by_file<T: PartialEq>(
    diagnostics: &[Diagnostic],
    mut convert: impl FnMut(EditorDiagnostic) -> T,
) -> BTreeMap<String, Vec<T>> {
    let mut files: BTreeMap<String, Vec<T>> = BTreeMap::new();
    for diagnostic in diagnostics {
        let path = diagnostic.place.source.path.clone();
        let in_file = files.entry(path).or_default();
        if in_file.len() == RENDERED_MAX {
            continue;
        }

        let converted = convert(EditorDiagnostic::new(diagnostic));
        if !in_file.contains(&converted) {
            in_file.push(converted);
        }
    }
    files
}

/// Returns an edit for each word that the help suggests.
pub fn quick_fixes(diagnostic: &Diagnostic) -> Vec<TextEdit> {
    // A text editor cannot change a spreadsheet.
    if diagnostic.place.cell().is_some() {
        return Vec::new();
    }
    let help = diagnostic.help.as_ref();
    let Some(Suggestion { of, meant, known }) = help.and_then(|help| help.instead.as_ref()) else {
        return Vec::new();
    };

    // The span may cover more than the wrong word, such as the quotes around it.
    let Span { source, range } = &diagnostic.place;
    let Some(offset) = source.text[range.clone()].find(of.as_str()) else {
        return Vec::new();
    };
    let start = range.start + offset;
    let word = source.span(start..start + of.len());

    suggested_replacements(meant.as_ref(), known)
        .iter()
        .map(|text| (word.clone(), text.clone()))
        .collect()
}

/// Returns the words that a click can insert: the closest match, or else all names if they are few.
pub fn suggested_replacements<'i>(
    closest: Option<&'i String>,
    known: &'i [String],
) -> &'i [String] {
    match closest {
        Some(closest) => std::slice::from_ref(closest),
        None if known.len() <= SUGGESTIONS_MAX => known,
        None => &[],
    }
}
