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
pub fn scene(question: &Question<'_>, protocol: &str, broken: &Counterexample) -> Option<String> {
    let rules = question.rules;
    let Violation::Claim(claim) = broken.violation else {
        return None;
    };
    let claim = &rules.program.claims[claim];
    if claim.kind != ClaimKind::Invariant || broken.moves.is_empty() {
        return None;
    }

    // Each move becomes one beat. A counterexample has an order but no times, so all times are 0.
    let mut world = question.start.clone();
    let mut parts = Vec::new();
    for one in &broken.moves {
        let mut before = world.clone();
        let steps = moves::steps(rules, &mut world, one, question.drive).ok()?;
        let events = steps.into_iter().map(|step| {
            let happened = before.apply(rules, step).ok()??;
            let at = 0;
            Some(Event { at, step, happened })
        });
        parts.push(Part {
            events: events.collect::<Option<_>>()?,
            end: 0,
            earlier: None,
        });
    }

    let stage = Stage {
        rules,
        drive: question.drive,
        opening: &question.start,
        timing: &Timing::drawn(1),
        has_waits: true,
        told: None,
        is_varied: false,
    };
    let wordings = record(stage, false, &parts).ok()?;
    let (sentences, _) = sentences(rules, &question.start, &broken.moves, question.drive);
    let story: Vec<Sentence> = sentences
        .into_iter()
        .zip(wordings)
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
fn table<N: ToString>(all: impl Iterator<Item = (impl AsRef<str>, N)>) -> String {
    let all = all.map(|(name, number)| format!("{} = {}", name.as_ref(), number.to_string()));
    format!("{{ {} }}", all.collect::<Vec<String>>().join(", "))
}
