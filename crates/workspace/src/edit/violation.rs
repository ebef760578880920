//! Finds out at once whether a claim breaks on a slide. The searches run on a patched deck, which
//! is rolled back.

use crate::edit::model_check::{STATES_MAX, cut_own_searches_short, model_check_scene};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use generator::checker::finding::Unit;
use generator::scene::play::Play;
use generator::scene::schema::SceneKey;
use generator::site::Inputs;
use protocol::claim::ClaimKind;
use serde::Serialize;
use simulation::fault::{FAULTS, Fault};
use table::toml_patch::KeyValue;

/// The result of the search.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "is", rename_all = "snake_case")]
pub enum ViolationSearch {
    /// A run breaks a claim.
    Broken {
        /// The value of `find` that shows the run.
        claim: String,
        /// What goes wrong, as it continues a sentence.
        what: String,
        /// The value of `faults` that the run needs, if the scene has too few.
        faults: Option<Vec<&'static str>>,
    },
    /// A run cannot go on, as after a division by zero.
    Failed {
        /// The reason.
        why: String,
    },
    /// No run that was tried breaks a claim.
    Unbroken {
        /// How many states or runs were tried.
        count: u32,
        /// Whether they are random runs.
        is_random: bool,
        /// Whether they are all states.
        is_complete: bool,
    },
    /// The protocol claims nothing that could break.
    NoClaims,
}

/// Searches the scene on a page. `inputs` is unchanged afterwards, and `deck` is its parsed form.
///
/// # Errors
///
/// If the page has no scene with a protocol.
pub fn find_violation(
    inputs: &mut Inputs,
    deck: &ParsedDeck,
    page: &str,
) -> Result<ViolationSearch, EditError> {
    let (scene, play) = deck.find_playing_scene(page)?;
    let mut kinds = play.program.claims.iter().map(|it| &it.kind);
    if kinds.all(|it| matches!(it, ClaimKind::Goal | ClaimKind::Judge { .. })) {
        return Ok(ViolationSearch::NoClaims);
    }

    let mut transaction = Transaction::new(inputs);
    cut_own_searches_short(&mut transaction, &play.full_program)?;
    for key in SceneKey::ALL.iter().filter(|key| !key.is_setup()) {
        transaction.set_scene_key(&scene.parsed.name, *key, &KeyValue::Nothing)?;
    }
    let outcome = search(&mut transaction, &scene.parsed.name, play, None)?;

    // A line may be there only for the faults that the protocol is meant to survive.
    let faults = with_faults_of_own_searches(play);
    let Some(faults) = faults.filter(|_| matches!(outcome, ViolationSearch::Unbroken { .. }))
    else {
        return Ok(outcome);
    };
    let names = KeyValue::List(faults.iter().map(ToString::to_string).collect());
    transaction.set_scene_key(&scene.parsed.name, SceneKey::Faults, &names)?;
    search(&mut transaction, &scene.parsed.name, play, Some(faults))
}

fn search(
    transaction: &mut Transaction<'_>,
    scene: &str,
    play: &Play,
    faults: Option<Vec<&'static str>>,
) -> Result<ViolationSearch, EditError> {
    transaction.set_scene_key(scene, SceneKey::Find, &KeyValue::Nothing)?;
    let checked = transaction.with_patched_deck(|inputs| model_check_scene(inputs, scene));
    let broken = (checked.result.as_ref()).and_then(|it| it.violated_claim(&play.program));
    // What must happen eventually is only searched for on request.
    let claims = play
        .program
        .claims_with_ids()
        .filter(|(id, claim)| broken.map_or(claim.kind == ClaimKind::Eventually, |it| it == *id));

    for (_, claim) in claims {
        transaction.set_scene_key(scene, SceneKey::Find, &KeyValue::Text(claim.name.clone()))?;
        let found = transaction.with_patched_deck(|inputs| model_check_scene(inputs, scene));
        let verdict = found.scene.and_then(|it| it.run?.play.story.verdict);
        let text = verdict.filter(|it| !it.is_goal).map(|it| it.text);
        let name = claim.name.replace('_', " ");
        if let Some(text) = text.or(broken.map(|_| format!("“{name}” does not hold."))) {
            return Ok(ViolationSearch::Broken {
                claim: claim.name.clone(),
                what: continue_sentence(play, text.trim_start_matches("✕ ")),
                faults,
            });
        }
    }

    let mut errors = checked.diagnostics.into_iter();
    if let Some(error) = errors.find(|it| it.severity == diagnostic::Severity::Error)
        && checked.result.is_none()
    {
        return Ok(ViolationSearch::Failed { why: error.message });
    }
    // Without a result, the search has been stopped.
    let result = checked.result.as_ref();
    let count = result.map_or(STATES_MAX, |it| it.states);
    Ok(ViolationSearch::Unbroken {
        count: count.try_into().unwrap_or(u32::MAX),
        is_random: result.is_some_and(|it| it.counted != Unit::States),
        is_complete: result.is_some_and(|it| it.complete && it.counted == Unit::States),
    })
}

/// Returns the faults of a scene with those in the searches of its protocol, if that adds any.
fn with_faults_of_own_searches(play: &Play) -> Option<Vec<&'static str>> {
    let (program, mut all) = (&play.program, play.faults);
    for search in &program.searches {
        let wanted = [
            (Fault::Kill, search.crashes),
            (Fault::Restart, search.crashes && !program.is_crash_stop()),
            (Fault::Duplicate, search.duplicates),
            (Fault::Drop, search.losses),
        ];
        let wanted = wanted.into_iter().filter(|(_, is_wanted)| *is_wanted);
        wanted.for_each(|(fault, _)| all.insert(fault));
    }
    let rows = FAULTS.iter().filter(|row| all.contains(row.fault));
    (all != play.faults).then(|| rows.map(|row| row.name).collect())
}

/// Makes the first letter small, unless it begins a name.
fn continue_sentence(play: &Play, sentence: &str) -> String {
    let roles = play.program.roles.iter().flat_map(|it| &it.called);
    let mut names = roles.flat_map(|it| it.names.iter().chain([&it.one]));
    let mut letters = sentence.chars();
    let first = letters.next().unwrap_or_default();
    if names.any(|it| sentence.starts_with(it)) || letters.as_str().starts_with(char::is_uppercase)
    {
        return sentence.to_string();
    }
    first.to_lowercase().chain(letters).collect()
}
