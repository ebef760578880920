//! Turns diagnostics into those of the Language Server Protocol, and the advice in them into quick
//! fixes.

use crate::diagnostic::help::Instead;
use crate::diagnostic::report::DRAWN_MAX;
use crate::diagnostic::{Diagnostic, Severity};
use crate::workspace::ide::position::span;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The maximum number of names that are offered instead of one that is not similar to any.
const OFFERED_MAX: usize = 8;

/// The diagnostics of each file. `uri` turns the path of a source into its address.
pub fn by_file(
    diagnostics: &[Diagnostic],
    uri: &dyn Fn(&str) -> String,
) -> BTreeMap<String, Vec<Value>> {
    let mut files: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    for diagnostic in diagnostics {
        let these = files.entry(uri(&diagnostic.place.source.path)).or_default();
        if these.len() == DRAWN_MAX {
            continue;
        }
        let one = written(diagnostic, uri);
        if !these.contains(&one) {
            these.push(one);
        }
    }
    files
}

fn written(diagnostic: &Diagnostic, uri: &dyn Fn(&str) -> String) -> Value {
    let Diagnostic {
        severity,
        message,
        place,
        label,
        also,
        help,
        ..
    } = diagnostic;

    // An editor shows no cells of a spreadsheet, so the message has to name them.
    let message = match place.cell() {
        Some(cell) => format!("{}: {message}", cell.name()),
        None => message.clone(),
    };
    let said: Vec<&str> = [message.as_str(), label, help.as_deref().unwrap_or_default()]
        .into_iter()
        .filter(|part| !part.is_empty())
        .collect();

    let also = also.iter().map(|(place, label)| {
        json!({
            "location": { "uri": uri(&place.source.path), "range": span(place) },
            "message": label,
        })
    });

    json!({
        "range": span(place),
        "severity": if *severity == Severity::Mistake { 1 } else { 2 },
        "source": "synod",
        "message": said.join("\n"),
        "relatedInformation": also.collect::<Vec<Value>>(),
        "data": { "fixes": fixes(diagnostic) },
    })
}

/// The edits that follow the advice, if a word is all that has to change. No editor of texts can
/// change a spreadsheet.
fn fixes(diagnostic: &Diagnostic) -> Vec<Value> {
    if diagnostic.place.cell().is_some() {
        return Vec::new();
    }
    let help = diagnostic.help.as_ref();
    let Some(Instead { of, meant, known }) = help.and_then(|help| help.instead.as_ref()) else {
        return Vec::new();
    };

    let place = &diagnostic.place;
    let Some(at) = place.source.text[place.range.clone()].find(of.as_str()) else {
        return Vec::new();
    };

    let start = place.range.start + at;
    let range = span(&place.source.place(start..start + of.len()));

    offered(meant.as_ref(), known)
        .iter()
        .map(|text| json!({ "range": range, "newText": text }))
        .collect()
}

/// The words that can be written with a click: the one that was probably meant, or a few names.
pub fn offered<'i>(meant: Option<&'i String>, known: &'i [String]) -> &'i [String] {
    match meant {
        Some(meant) => std::slice::from_ref(meant),
        None if known.len() <= OFFERED_MAX => known,
        None => &[],
    }
}

/// The quick fixes for diagnostics that the editor gives back.
pub fn actions(diagnostics: &Value, uri: &str) -> Vec<Value> {
    let mut actions = Vec::new();
    for diagnostic in diagnostics.as_array().into_iter().flatten() {
        let fixes = diagnostic["data"]["fixes"]
            .as_array()
            .map_or(&[][..], Vec::as_slice);
        for fix in fixes {
            let title = match fix["newText"].as_str().map(str::trim) {
                Some("") | None => "Remove it".to_string(),
                Some(text) => format!("Write `{text}`"),
            };

            actions.push(json!({
                "title": title,
                "kind": "quickfix",
                "diagnostics": [diagnostic],
                "isPreferred": fixes.len() == 1,
                "edit": { "changes": { uri: [fix] } },
            }));
        }
    }
    actions
}
