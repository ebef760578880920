//! Turns a counterexample to an invariant into a scene that narrates it as a story.

use crate::authoring::story_source::{self, Sentence};
use crate::violations::narrate_moves;
use checker::finding::{Counterexample, Violation};
use checker::spec::SearchSpec;
use protocol::claim::ClaimKind;
use simulation::moves;
use simulation::timeline::{Event, RunConfig};
use simulation::timing::Timing;
use story::record::{RecordedBeat, derive_scripts_from_recording};
use words::capitalize_sentences;

/// Returns the TOML of a scene that shows `counterexample`, with one sentence per move. Returns
/// `None` if the run is empty, violates no invariant, or cannot be expressed as a story.
pub(crate) fn counterexample_to_toml(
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

    let run = if counterexample.events.is_empty() {
        story_source::format_story_as_toml(&narrate_as_story(spec, counterexample)?)
    } else {
        format_search_keys(spec, &claim.name)
    };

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
    if !rules.cluster.limits.is_empty() {
        scene += &format!("limits = {}\n", format_inline_table(limits));
    }
    Some(scene + &run + "\n")
}

fn narrate_as_story(
    spec: &SearchSpec<'_>,
    counterexample: &Counterexample,
) -> Option<Vec<Sentence>> {
    let rules = spec.rules;
    if counterexample.moves.is_empty() {
        return None;
    }
    // Each move becomes one beat. A counterexample has an order but no times, so all times are 0.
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

    let config = RunConfig {
        rules,
        drive: spec.drive,
        opening: &spec.start,
        timing: &Timing::from_seed(1),
        has_timers: true,
        story: None,
        randomizes_initial_values: false,
    };
    let scripts = derive_scripts_from_recording(config, false, &parts).ok()?;
    let (sentences, _) = narrate_moves(rules, &spec.start, &counterexample.moves, spec.drive);
    let story = sentences
        .into_iter()
        .zip(scripts)
        .map(|(say, wording)| Sentence {
            say: capitalize_sentences(&say),
            wording,
            changes: Vec::new(),
        });
    Some(story.collect())
}

/// A run on a clock depends on times that a story cannot state. So its scene searches for one.
fn format_search_keys(spec: &SearchSpec<'_>, claim: &str) -> String {
    let faults = [
        (spec.faults.crashes, "\"kill\", \"restart\", "),
        (spec.faults.isolates, "\"isolate\", "),
        (spec.faults.duplicates, "\"duplicate\", "),
    ];
    let faults: String = faults.iter().filter(|it| it.0).map(|it| it.1).collect();
    format!("drive = \"auto\"\nfaults = [{faults}\"drop\"]\nfind = \"{claim}\"")
}

/// Formats an inline TOML table: `{ client = 1, server = 3 }`.
fn format_inline_table<N: ToString>(entries: impl Iterator<Item = (impl AsRef<str>, N)>) -> String {
    let entries =
        entries.map(|(name, number)| format!("{} = {}", name.as_ref(), number.to_string()));
    format!("{{ {} }}", entries.collect::<Vec<String>>().join(", "))
}
