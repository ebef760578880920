//! Finds what a protocol itself says about a state: how a run has ended, and the verdicts that
//! stand beside the picture. `web/player/source/conclusion.js` and `panels/judges.js` do the same
//! where a page simulates.

use crate::play::Play;
use crate::play::verdict::interpolate_claim_sentence;
use protocol::claim::ClaimKind;
use protocol::format;
use protocol::program::{Claim, Program};
use simulation::claims::condition_holds_in_world;
use simulation::world::World;
use words::capitalize_sentences;

/// What a protocol says about a run that has come to rest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conclusion {
    /// Its position in [`list_concluding_claims`].
    pub index: usize,
    /// The sentence: `✕ The replicas disagree: …`.
    pub text: String,
    /// Whether it ends the run even if clicks are left. That of a judge does, but not a goal's.
    pub is_final: bool,
}

/// A verdict beside the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Judgement<'p> {
    /// Whether its claim holds, if that can be computed.
    pub holds: Option<bool>,
    /// Its text, which may be empty.
    pub text: &'p str,
}

/// Lists the claims whose sentences can end a run: the judges, or else the goals.
pub fn list_concluding_claims(program: &Program) -> Vec<&Claim> {
    let speaking = program.claims.iter().filter(|claim| !claim.say.is_empty());
    let judges: Vec<&Claim> = speaking.clone().filter(|claim| is_judge(claim)).collect();
    if !judges.is_empty() {
        return judges;
    }
    speaking
        .filter(|claim| claim.kind == ClaimKind::Goal)
        .collect()
}

/// Whether a claim is a `judge`.
pub fn is_judge(claim: &Claim) -> bool {
    matches!(claim.kind, ClaimKind::Judge { .. })
}

/// Returns the sentence of the first concluding claim that holds in a world.
pub fn find_conclusion(play: &Play, world: &World) -> Option<Conclusion> {
    let claims = list_concluding_claims(play.program());
    let index = claims.iter().position(|claim| {
        condition_holds_in_world(play.rules(), &claim.condition, world) == Ok(true)
    })?;

    let sentence = interpolate_claim_sentence(play.rules(), claims[index], world);
    Some(Conclusion {
        index,
        text: capitalize_sentences(&sentence),
        is_final: is_judge(claims[index]),
    })
}

/// Returns the verdicts beside the picture. An isolated actor is up but cannot answer; if counting
/// it as down changes a verdict, that has no text.
pub fn judge_world<'p>(play: &'p Play, world: &World) -> Vec<Judgement<'p>> {
    let mut reachable = world.clone();
    for actor in reachable.actors.iter_mut() {
        actor.alive &= !actor.is_disconnected();
    }

    let mut judgements = Vec::new();
    for (claim, yes, no) in play.displayed_judge_claims() {
        let [holds, holds_without_isolated] = [world, &reachable]
            .map(|world| condition_holds_in_world(play.rules(), &claim.condition, world).ok());
        let text = match holds {
            _ if holds != holds_without_isolated => "",
            Some(true) => yes,
            Some(false) => no,
            None => format::MISSING,
        };
        judgements.push(Judgement { holds, text });
    }
    judgements
}
