//! Searches one scene and its protocol while an author waits.

use crate::error::EditError;
use crate::slice::{
    SCENES_FILE, decode_text_file, reduce_deck_to_offset_context, scene_names_and_ranges,
};
use crate::transaction::Transaction;
use checker::result::SearchResult;
use deck::image::has_image_extension;
use diagnostic::Diagnostics;
use generator::site::{self, Inputs, Progress};
use protocol::ast::Runs;
use protocol::lexer::{SpannedToken, Token, tokenize};
use protocol::program::{Program, Search};
use scene::Scene;
use std::collections::BTreeMap;
use std::ops::ControlFlow;
use table::toml_patch::Edit;
use verify::SearchMode;
use verify::session::SearchEvent;

/// The maximum number of states in one search. More take longer than an author wants to wait; the
/// next build finishes the search in the background.
pub(super) const STATES_MAX: u64 = 100_000;
/// The number of states after which a search ends whose result is of no interest.
const SHORT_SEARCH_STATES: u64 = 1_000;

/// A scene after its search.
pub struct CheckedScene {
    /// The scene with the results, unless it has errors.
    pub scene: Option<Scene>,
    /// The result for everything that its readers can do, unless the search has been stopped.
    pub result: Option<SearchResult>,
    /// Its errors and warnings.
    pub diagnostics: Diagnostics,
}

/// Searches a scene. `inputs` is unchanged afterwards; it only lends its images.
pub fn model_check_scene(inputs: &mut Inputs, name: &str) -> CheckedScene {
    let scenes =
        decode_text_file(inputs, SCENES_FILE).map_or(String::new(), |source| source.text.clone());
    let range = scene_names_and_ranges(&scenes)
        .into_iter()
        .find(|(scene, _)| *scene == name);

    // The sentences of a story can show images, so the slice needs them. Moving is cheaper than
    // copying.
    let mut images = take_images(inputs);
    let mut slice = reduce_deck_to_offset_context(
        inputs,
        SCENES_FILE,
        range.map_or(0, |(_, range)| range.start),
    );
    slice.content.files.append(&mut images);
    slice.searches = SearchMode::Run;

    let mut diagnostics = Diagnostics::new();
    let mut on_progress = |progress: Progress<'_>| match progress {
        Progress::Searches(SearchEvent::Search { states, .. }) if states > STATES_MAX => {
            ControlFlow::Break(())
        }
        _ => ControlFlow::Continue(()),
    };
    let content = site::load_content(&slice, &mut on_progress, &mut diagnostics);
    inputs.content.files.append(&mut take_images(&mut slice));

    let scene = content
        .scenes
        .into_iter()
        .find(|scene| scene.parsed.name == name);
    let play = scene.as_ref().and_then(Scene::play);
    let subject = play.map(|play| format!("{name} ({})", play.protocol()));
    let verdict = content
        .verdicts
        .into_iter()
        .find(|verdict| Some(&verdict.subject) == subject.as_ref());
    CheckedScene {
        scene,
        result: verdict.map(|verdict| verdict.facts),
        diagnostics,
    }
}

/// Makes the searches of a protocol end almost at once, where their results are of no interest.
/// They have to stay, because they bound the search of a scene.
pub(super) fn cut_own_searches_short(
    transaction: &mut Transaction<'_>,
    program: &Program,
) -> Result<(), EditError> {
    let file = transaction.inputs().content.file_at(&program.source.path);
    let searches = program.searches.iter();
    let edits: Vec<Edit> = searches.filter_map(edit_to_cut_search_short).collect();
    transaction.edit_text(file, &edits)
}

/// Returns the edit after which a search ends almost at once.
fn edit_to_cut_search_short(search: &Search) -> Option<Edit> {
    let range = search.span.range.clone();
    match search.runs {
        Runs::Every if search.states.is_some() => {
            let tokens = tokenize(&search.span.source, range);
            let is_keyword = |spanned: &SpannedToken| spanned.token == Token::Name("states".into());
            let keyword_index = tokens.iter().position(is_keyword)?;
            let limit = tokens.get(keyword_index + 1)?;
            Some((limit.range.clone(), SHORT_SEARCH_STATES.to_string()))
        }
        Runs::Every => Some((
            range.end..range.end,
            format!(", states {SHORT_SEARCH_STATES}"),
        )),
        Runs::Orders(_) | Runs::Timed(_) => {
            let mut tokens = tokenize(&search.span.source, range).into_iter();
            let count = tokens.find(|spanned| matches!(spanned.token, Token::Number(_)))?;
            Some((count.range, "1".to_string()))
        }
    }
}

fn take_images(inputs: &mut Inputs) -> BTreeMap<String, Vec<u8>> {
    let files = &mut inputs.content.files;
    files
        .extract_if(.., |name, _| has_image_extension(name))
        .collect()
}
