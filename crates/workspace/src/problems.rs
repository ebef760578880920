//! Turns diagnostics into problems, which the editor can place on a slide and offer to fix.

use crate::deck_files::SETTINGS_FILE;
use crate::error::{Problem, Replacement};
use crate::ide::diagnostics::suggested_replacements;
use crate::slice::SCENES_FILE;
use anstream::adapter::strip_str;
use diagnostic::report::{self, RENDERED_MAX};
use diagnostic::{Diagnostic, Diagnostics, Severity, Span};
use generator::authoring::story_source::CHANGES;
use generator::deck::columns::COLUMNS;
use generator::deck::slides::slide_table::JoinedTable;
use generator::scene::schema::SceneKey;
use generator::site::{Folder, is_slide_table};
use story::errors::WITHOUT_STORY_HELP;
use table::toml_patch::{find_keys_at, find_toml_strings};

/// Describes as many diagnostics as a terminal would show, errors first.
pub fn describe_all(files: &Folder, diagnostics: &[Diagnostic]) -> Vec<Problem> {
    let mut sorted: Vec<&Diagnostic> = diagnostics.iter().collect();
    sorted.sort_by_key(|it| it.severity != Severity::Error);
    let shown = sorted.into_iter().take(RENDERED_MAX);
    shown.map(|it| describe(files, it)).collect()
}

/// Describes a diagnostic about the deck in `files`.
pub fn describe(files: &Folder, diagnostic: &Diagnostic) -> Problem {
    let span = &diagnostic.place;
    let file = files.file_at(&span.source.path);
    let line = match span.cell() {
        // A spreadsheet has no lines, so its row stands in, counted from 1.
        Some(cell) => cell.row as usize + 1,
        None => span.line_and_column().0,
    };
    let setting = match file {
        SCENES_FILE => find_scene_setting(span),
        SETTINGS_FILE => find_keys_at(&span.source, span.range.start, 2),
        _ => Vec::new(),
    };

    let in_story = match setting.get(2) {
        Some(key) if key == SceneKey::Story.name() => find_path_in_story(span),
        _ => Vec::new(),
    };

    let help = diagnostic.help.as_ref();
    // The run of a story that fails is too long for a remedy, and the details have it.
    let remedy = help.and_then(|help| help.text.split(WITHOUT_STORY_HELP).next());
    let suggestion = help.and_then(|help| help.instead.as_ref());
    let replacement = suggestion.map(|suggestion| Replacement {
        word: suggestion.of.clone(),
        candidates: suggested_replacements(suggestion.meant.as_ref(), &suggestion.known).to_vec(),
    });
    Problem {
        message: diagnostic.message.clone(),
        remedy: remedy.filter(|text| !text.is_empty()).map(String::from),
        is_warning: diagnostic.severity != Severity::Error,
        file: Some(file.to_string()),
        line: Some(line),
        row: is_slide_table(file)
            .then(|| find_row(files, span))
            .flatten(),
        setting,
        sentence: in_story.first().and_then(|it| it.parse().ok()),
        can_accept: in_story.get(1).is_some_and(|key| key == CHANGES),
        slide: None,
        replacement: replacement.filter(|it| !it.candidates.is_empty()),
        counterexample: diagnostic.scene.clone(),
        details: strip_str(&report::render(std::slice::from_ref(diagnostic))).to_string(),
    }
}

/// Returns the path of the scene's key that a span is in. For a detail of a sentence, it
/// leads on to these, which can be corrected or removed without touching the rest.
fn find_scene_setting(span: &Span) -> Vec<String> {
    // The longest is `scene`, its name, `story`, the position, `callouts` and the target.
    let mut path = find_keys_at(&span.source, span.range.start, 6);
    let has = |index: usize, key: SceneKey| path.get(index).is_some_and(|it| it == key.name());
    let is_detail = |key: &String| ["arrows", "ask", "preview"].contains(&key.as_str());
    if has(2, SceneKey::Story) && path.get(4).is_some_and(is_detail) {
        path.truncate(5);
    } else if !(has(2, SceneKey::Callouts) || has(2, SceneKey::Story) && has(4, SceneKey::Callouts))
    {
        path.truncate(3);
    }
    path
}

/// Returns the position of the sentence that a span is in, and the key.
fn find_path_in_story(span: &Span) -> Vec<String> {
    let strings = find_toml_strings(&span.source);
    let mut around = strings.iter();
    let around = around.find(|it| it.text.span.range.contains(&span.range.start));
    // These come after `scene`, its name and `story`.
    around
        .iter()
        .flat_map(|it| &it.keys)
        .skip(3)
        .cloned()
        .collect()
}

fn find_row(files: &Folder, span: &Span) -> Option<usize> {
    let table = JoinedTable::parse(&span.source, &files.files, &mut Diagnostics::new()).table;
    table.rows.iter().position(|row| {
        let mut cells = (0..COLUMNS.len()).filter_map(|column| table.cell(row, column));
        cells.any(|cell| (cell.span.range.start..=cell.span.range.end).contains(&span.range.start))
    })
}
