//! Turns diagnostics into problems, which the editor can place on a slide and offer to fix.

use crate::error::{Problem, Replacement};
use crate::ide::diagnostics::suggested_replacements;
use anstream::adapter::strip_str;
use deck::columns::COLUMNS;
use deck::slides::slide_table::JoinedTable;
use diagnostic::report::{self, RENDERED_MAX};
use diagnostic::{Diagnostic, Severity, Span};
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::SETTINGS_FILE;
use generator::site::{Folder, is_slide_table};
use patch::toml_patch::find_keys_at;
use scene::schema::SceneKey;
use story::errors::WITHOUT_STORY_HELP;
use table::toml_strings::find_toml_strings;
use verify::authoring::story_source::CHANGES;

// The positions in a path of keys such as `scene.NAME.story.SENTENCE.callouts.TARGET`.
const SCENE_KEY_INDEX: usize = 2;
const SENTENCE_INDEX: usize = 3;
const SENTENCE_KEY_INDEX: usize = 4;
const CALLOUT_TARGET_INDEX: usize = 5;

/// The number of keys that identify a setting in `deck.toml`, as in `role.NAME`.
const SETTING_KEYS_MAX: usize = 2;
/// The keys of a sentence, apart from its callouts, that count as settings of their own.
const SENTENCE_DETAILS: [&str; 3] = ["arrows", "ask", "preview"];

/// Describes as many diagnostics as a terminal would show, errors first.
pub fn describe_all(files: &Folder, diagnostics: &[Diagnostic]) -> Vec<Problem> {
    let mut sorted: Vec<&Diagnostic> = diagnostics.iter().collect();
    sorted.sort_by_key(|diagnostic| diagnostic.severity != Severity::Error);
    let shown = sorted.into_iter().take(RENDERED_MAX);
    shown
        .map(|diagnostic| describe(files, diagnostic))
        .collect()
}

/// Describes a diagnostic about the deck in `files`.
pub fn describe(files: &Folder, diagnostic: &Diagnostic) -> Problem {
    let span = &diagnostic.place;
    let file = files.file_at(&span.source.path);
    let row = if is_slide_table(file) {
        find_row(files, span)
    } else {
        None
    };
    let setting = match file {
        SCENES_FILE => find_scene_setting(span),
        SETTINGS_FILE => find_keys_at(&span.source, span.range.start, SETTING_KEYS_MAX),
        _ => Vec::new(),
    };

    let in_story = match setting.get(SCENE_KEY_INDEX) {
        Some(key) if key == SceneKey::Story.name() => find_path_in_story(span),
        _ => Vec::new(),
    };

    let help = diagnostic.help.as_ref();
    // That advice is about files and commands, and the details have it.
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
        line: Some(line_number(span)),
        row,
        setting,
        sentence: in_story.first().and_then(|index| index.parse().ok()),
        can_accept: in_story.get(1).is_some_and(|key| key == CHANGES),
        slide: None,
        replacement: replacement.filter(|replacement| !replacement.candidates.is_empty()),
        counterexample: diagnostic.scene.clone(),
        other_scene: diagnostic.other_scene.clone(),
        details: strip_str(&report::render(&[diagnostic.in_detail()])).to_string(),
    }
}

/// Returns the line of a span, from 1. A spreadsheet has no lines, so its row stands in.
fn line_number(span: &Span) -> usize {
    if let Some(cell) = span.cell() {
        return cell.row as usize + 1;
    }
    let (line, _column) = span.line_and_column();
    line
}

/// Returns the path of the scene's key that a span is in. The path goes on to a callout or a detail
/// of a sentence, because those can be corrected or removed without touching the rest.
fn find_scene_setting(span: &Span) -> Vec<String> {
    let mut path = find_keys_at(&span.source, span.range.start, CALLOUT_TARGET_INDEX + 1);
    let scene_key = path.get(SCENE_KEY_INDEX).map_or("", String::as_str);
    let sentence_key = path.get(SENTENCE_KEY_INDEX).map_or("", String::as_str);

    let is_in_story = scene_key == SceneKey::Story.name();
    let callouts = SceneKey::Callouts.name();
    let is_callout = scene_key == callouts || (is_in_story && sentence_key == callouts);
    if is_in_story && SENTENCE_DETAILS.contains(&sentence_key) {
        path.truncate(SENTENCE_KEY_INDEX + 1);
    } else if !is_callout {
        path.truncate(SCENE_KEY_INDEX + 1);
    }
    path
}

/// Returns the position of the sentence that a span is in, and the key.
fn find_path_in_story(span: &Span) -> Vec<String> {
    for string in find_toml_strings(&span.source) {
        if string.text.span.range.contains(&span.range.start) {
            return string.keys.into_iter().skip(SENTENCE_INDEX).collect();
        }
    }
    Vec::new()
}

fn find_row(files: &Folder, span: &Span) -> Option<usize> {
    let table = JoinedTable::parse(&span.source, &files.files).table;
    table.rows.iter().position(|row| {
        let mut cells = (0..COLUMNS.len()).filter_map(|column| table.cell(row, column));
        cells.any(|cell| (cell.span.range.start..=cell.span.range.end).contains(&span.range.start))
    })
}
