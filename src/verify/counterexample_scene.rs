//! Turns a counterexample to an invariant into a scene that narrates it as a story.

use crate::checker::finding::{Counterexample, Violation};
use crate::checker::spec::SearchSpec;
use crate::protocol::claim::ClaimKind;
use crate::scene::authoring::story_source::{self, Sentence};
use crate::simulation::moves;
use crate::simulation::settle::Drive;
use crate::simulation::timeline::{Event, RunConfig};
use crate::simulation::timing::Timing;
use crate::story::record::{RecordedBeat, derive_scripts_from_recording};
use crate::verify::violations::{narrate_event, narrate_moves};
use crate::words::capitalize_sentences;

/// Returns the TOML of a scene that replays `counterexample`, with one sentence per move. Returns
/// `None` if the run is empty, violates no invariant, or cannot be expressed as a story.
pub fn counterexample_to_toml(
    spec: &SearchSpec<'_>,
    protocol: &str,
    counterexample: &Counterexample,
) -> Option<String> {
    let rules = spec.rules;
    let Violation::Claim(claim) = counterexample.violation else {
        return None;
    };
    let claim = &rules.program.claims[claim];
    if claim.kind != ClaimKind::Invariant {
        return None;
    }

    let is_timed = counterexample.moves.is_empty();
    let (parts, sentences) = if is_timed {
        split_timed_run(spec, &counterexample.events)?
    } else {
        let (sentences, _) = narrate_moves(rules, &spec.start, &counterexample.moves, spec.drive);
        (split_into_moves(spec, counterexample)?, sentences)
    };

    let config = RunConfig {
        rules,
        drive: if is_timed { Drive::Auto } else { spec.drive },
        opening: &spec.start,
        timing: &Timing::from_seed(1),
        has_timers: true,
        story: None,
        randomizes_initial_values: false,
    };
    let scripts = derive_scripts_from_recording(config, false, &parts).ok()?;
    let story: Vec<Sentence> = sentences
        .into_iter()
        .zip(scripts)
        .map(|(say, wording)| Sentence {
            say: capitalize_sentences(&say),
            wording,
        })
        .collect();

    let roles = rules.program.role_ids();
    let cast = roles.map(|id| {
        (
            &rules.program.roles[id].name,
            rules.cluster.actors_of_role(id).count(),
        )
    });
    let limits = rules
        .program
        .limits
        .iter()
        .map(|(name, _)| name)
        .zip(&rules.cluster.limits);
    let mut scene = format!("[scene.{}]\nprotocol = \"{protocol}\"\n", claim.name);
    scene += &format!("cast = {}\n", format_inline_table(cast));
    if is_timed {
        scene += "drive = \"auto\"\n";
    }
    if !rules.cluster.limits.is_empty() {
        scene += &format!("limits = {}\n", format_inline_table(limits));
    }
    Some(scene + &story_source::format_story_as_toml(&story) + "\n")
}

/// Each move becomes one beat. Moves have an order but no times, so all times are 0.
fn split_into_moves(
    spec: &SearchSpec<'_>,
    counterexample: &Counterexample,
) -> Option<Vec<RecordedBeat>> {
    let rules = spec.rules;
    let mut world = spec.start.clone();
    let mut parts = Vec::new();
    for next_move in &counterexample.moves {
        let mut before = world.clone();
        let steps = moves::apply_move(rules, &mut world, next_move, spec.drive).ok()?;
        let events = steps.into_iter().map(|step| {
            let outcome = before.apply(rules, step).ok()??;
            let at = 0;
            Some(Event {
                time_ms: at,
                step,
                outcome,
            })
        });
        parts.push(RecordedBeat {
            events: events.collect::<Option<_>>()?,
            end_ms: 0,
            existing: None,
        });
    }
    Some(parts)
}

/// The events of one moment become one beat, which has the sentence of the last one.
fn split_timed_run(
    spec: &SearchSpec<'_>,
    events: &[Event],
) -> Option<(Vec<RecordedBeat>, Vec<String>)> {
    let moments = events.chunk_by(|one, next| one.time_ms == next.time_ms);
    let beats = moments.filter_map(|events| {
        let last = events.last()?;
        let beat = RecordedBeat {
            events: events.to_vec(),
            end_ms: last.time_ms,
            existing: None,
        };
        Some((beat, narrate_event(spec.rules, last)))
    });
    (!events.is_empty()).then(|| beats.unzip())
}

/// Formats an inline TOML table: `{ client = 1, server = 3 }`.
fn format_inline_table<N: ToString>(entries: impl Iterator<Item = (impl AsRef<str>, N)>) -> String {
    let entries =
        entries.map(|(name, number)| format!("{} = {}", name.as_ref(), number.to_string()));
    format!("{{ {} }}", entries.collect::<Vec<String>>().join(", "))
}
