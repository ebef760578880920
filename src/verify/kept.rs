//! Turns a counterexample to an invariant into a scene that narrates it as a story.

use crate::checker::finding::{Counterexample, Violation};
use crate::checker::question::Question;
use crate::protocol::claim::ClaimKind;
use crate::scene::lines::{self, Sentence};
use crate::simulation::moves;
use crate::simulation::timeline::{Event, Stage};
use crate::simulation::timing::Timing;
use crate::story::record::{Part, record};
use crate::verify::violations::sentences;
use crate::words::capitalized;

/// Returns the TOML of a scene that replays `counterexample`, with one sentence per move. Returns
/// `None` if the run is empty, violates no invariant, or cannot be expressed as a story.
pub fn scene(
    spec: &Question<'_>,
    protocol: &str,
    counterexample: &Counterexample,
) -> Option<String> {
    let rules = spec.rules;
    let Violation::Claim(claim) = counterexample.violation else {
        return None;
    };
    let claim = &rules.program.claims[claim];
    if claim.kind != ClaimKind::Invariant || counterexample.moves.is_empty() {
        return None;
    }

    // Each move becomes one beat. A counterexample has an order but no times, so all times are 0.
    let mut world = spec.start.clone();
    let mut parts = Vec::new();
    for next_move in &counterexample.moves {
        let mut before = world.clone();
        let steps = moves::steps(rules, &mut world, next_move, spec.drive).ok()?;
        let events = steps.into_iter().map(|step| {
            let outcome = before.apply(rules, step).ok()??;
            let at = 0;
            Some(Event {
                at,
                step,
                happened: outcome,
            })
        });
        parts.push(Part {
            events: events.collect::<Option<_>>()?,
            end: 0,
            earlier: None,
        });
    }

    let config = Stage {
        rules,
        drive: spec.drive,
        opening: &spec.start,
        timing: &Timing::drawn(1),
        has_waits: true,
        told: None,
        is_varied: false,
    };
    let scripts = record(config, false, &parts).ok()?;
    let (sentences, _) = sentences(rules, &spec.start, &counterexample.moves, spec.drive);
    let story: Vec<Sentence> = sentences
        .into_iter()
        .zip(scripts)
        .map(|(say, wording)| Sentence {
            say: capitalized(&say),
            wording,
        })
        .collect();

    let roles = rules.program.role_ids();
    let cast = roles.map(|id| (&rules.program.roles[id].name, rules.cluster.of(id).count()));
    let limits = rules
        .program
        .limits
        .iter()
        .map(|(name, _)| name)
        .zip(&rules.cluster.limits);
    let mut scene = format!("[scene.{}]\nprotocol = \"{protocol}\"\n", claim.name);
    scene += &format!("cast = {}\n", table(cast));
    if !rules.cluster.limits.is_empty() {
        scene += &format!("limits = {}\n", table(limits));
    }
    Some(scene + &lines::new(&story) + "\n")
}

/// Formats an inline TOML table: `{ client = 1, server = 3 }`.
fn table<N: ToString>(entries: impl Iterator<Item = (impl AsRef<str>, N)>) -> String {
    let entries =
        entries.map(|(name, number)| format!("{} = {}", name.as_ref(), number.to_string()));
    format!("{{ {} }}", entries.collect::<Vec<String>>().join(", "))
}
