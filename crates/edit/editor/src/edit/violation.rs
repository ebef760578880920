//! Finds out at once whether a claim breaks on a slide. The searches run on a patched deck, which
//! is rolled back.

use crate::edit::model_check::{SCENE_ONLY, STATES_MAX, model_check_scene};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use checker::finding::Unit;
use diagnostic::Severity;
use generator::site::Inputs;
use patch::toml_value::KeyValue;
use protocol::claim::ClaimKind;
use scene::play::Play;
use scene::schema::SceneKey;
use serde::Serialize;
use simulation::fault::{FAULTS, Fault};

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
    let mut kinds = play.program().claims.iter().map(|claim| &claim.kind);
    if kinds.all(|kind| matches!(kind, ClaimKind::Goal | ClaimKind::Judge { .. })) {
        return Ok(ViolationSearch::NoClaims);
    }

    let mut transaction = Transaction::new(inputs);
    for key in SceneKey::ALL.iter().filter(|key| !key.is_setup()) {
        transaction.set_scene_key(&scene.parsed.name, *key, &KeyValue::Nothing)?;
    }
    let outcome = search(&mut transaction, &scene.parsed.name, play, None)?;
    if !matches!(outcome, ViolationSearch::Unbroken { .. }) {
        return Ok(outcome);
    }

    // A line may be there only for the faults that the protocol is meant to survive.
    let Some(faults) = with_faults_of_own_searches(play) else {
        return Ok(outcome);
    };
    let names = KeyValue::List(faults.iter().map(ToString::to_string).collect());
    transaction.set_scene_key(&scene.parsed.name, SceneKey::Faults, &names)?;
    search(&mut transaction, &scene.parsed.name, play, Some(faults))
}

/// Searches the scene once for any violation, and again with `find` for the words that describe it.
fn search(
    transaction: &mut Transaction<'_>,
    scene: &str,
    play: &Play,
    faults: Option<Vec<&'static str>>,
) -> Result<ViolationSearch, EditError> {
    transaction.set_scene_key(scene, SceneKey::Find, &KeyValue::Nothing)?;
    let checked =
        transaction.with_patched_deck(|inputs| model_check_scene(inputs, scene, SCENE_ONLY));
    let result = checked.result.as_ref();
    let broken = result.and_then(|result| result.violated_claim(play.program()));

    for (id, claim) in play.program().claims_with_ids() {
        let is_candidate = match broken {
            Some(broken) => id == broken,
            // What must happen eventually is only searched for on request.
            None => claim.kind == ClaimKind::Eventually,
        };
        if !is_candidate {
            continue;
        }

        transaction.set_scene_key(scene, SceneKey::Find, &KeyValue::Text(claim.name.clone()))?;
        let found =
            transaction.with_patched_deck(|inputs| model_check_scene(inputs, scene, SCENE_ONLY));
        let verdict = found
            .scene
            .and_then(|scene| scene.run?.play.story().verdict.clone());
        let text = match verdict {
            Some(verdict) if !verdict.is_goal => verdict.text,
            _ if broken.is_some() => format!("“{}” does not hold.", claim.name.replace('_', " ")),
            _ => continue,
        };
        return Ok(ViolationSearch::Broken {
            claim: claim.name.clone(),
            what: continue_sentence(play, text.trim_start_matches("✕ ")),
            faults,
        });
    }

    if let Some(result) = result {
        return Ok(ViolationSearch::Unbroken {
            count: result.states.try_into().unwrap_or(u32::MAX),
            is_random: result.counted != Unit::States,
            is_complete: result.complete && result.counted == Unit::States,
        });
    }

    // Without a result, the search has either failed or been stopped at the limit.
    let mut diagnostics = checked.diagnostics.into_iter();
    if let Some(error) = diagnostics.find(|diagnostic| diagnostic.severity == Severity::Error) {
        return Ok(ViolationSearch::Failed { why: error.message });
    }
    Ok(ViolationSearch::Unbroken {
        count: STATES_MAX.try_into().unwrap_or(u32::MAX),
        is_random: false,
        is_complete: false,
    })
}

/// Returns the faults of a scene with those in the searches of its protocol, if that adds any.
fn with_faults_of_own_searches(play: &Play) -> Option<Vec<&'static str>> {
    let mut faults = play.faults();
    for search in &play.program().searches {
        if search.crashes {
            faults.insert(Fault::Kill);
            if !play.program().is_crash_stop() {
                faults.insert(Fault::Restart);
            }
        }
        if search.duplicates {
            faults.insert(Fault::Duplicate);
        }
        if search.losses {
            faults.insert(Fault::Drop);
        }
    }
    if faults == play.faults() {
        return None;
    }

    let rows = FAULTS.iter().filter(|row| faults.contains(row.fault));
    Some(rows.map(|row| row.name).collect())
}

/// Makes the first letter small, unless it begins a name.
fn continue_sentence(play: &Play, sentence: &str) -> String {
    let begins_with_name = play
        .program()
        .roles
        .iter()
        .flat_map(|role| &role.called)
        .flat_map(|called| called.names.iter().chain([&called.one]))
        .any(|name| sentence.starts_with(name));

    let mut letters = sentence.chars();
    let first = letters.next().unwrap_or_default();
    let begins_with_acronym = letters.as_str().starts_with(char::is_uppercase);
    if begins_with_name || begins_with_acronym {
        return sentence.to_string();
    }
    first.to_lowercase().chain(letters).collect()
}
