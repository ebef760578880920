//! Turns the results of a scene's searches into what they say about a claim of its protocol.

use crate::claims::{Evidence, Outcome, is_testable};
use crate::scenes::SceneProblem;
use crate::session::describe_bounds;
use checker::result::SearchResult;
use protocol::claim::{ClaimKind, ClaimScope};
use protocol::program::ClaimId;
use scene::ParsedScene;
use scene::run::search_results::SceneSearchResults;
use simulation::fault::Fault;

/// Returns what a scene says about a claim, or `None` if it does not check it.
pub(crate) fn evidence_of_scene(
    scene: &ParsedScene,
    results: &SceneSearchResults,
    id: ClaimId,
) -> Option<Evidence> {
    // The searches of an exercise ignore all claims.
    let play = scene.play().filter(|_| scene.exercise().is_none())?;
    let problem = SceneProblem { play };
    let outcome = problem.outcome_of_claim(results, id)?;

    let bounds = match outcome {
        Outcome::Reached | Outcome::ShownFalse => String::new(),
        _ => describe_bounds(problem.protocol_bounds()),
    };
    let faults = play.faults();
    Some(Evidence {
        outcome,
        searched: format!("the scene `{}`{bounds}", scene.name),
        has_restarts: faults.contains(Fault::Kill) && faults.contains(Fault::Restart),
    })
}

impl SceneProblem<'_> {
    fn outcome_of_claim(self, results: &SceneSearchResults, id: ClaimId) -> Option<Outcome> {
        let play = self.play;
        let claim = &play.program().claims[id];
        let is_goal = claim.kind == ClaimKind::Goal;
        let requested = play.search().query().map(|find| find.claim);
        let is_requested = requested == Some(id);
        // Other lines are another protocol, but a goal may be there for just that one.
        let is_relevant = play.switches().is_unmodified() || is_goal && is_requested;
        if !is_relevant {
            return None;
        }

        let outcome_of = |result: Option<&SearchResult>| {
            if result.is_some_and(|it| it.violated_claim(play.program()) == Some(id)) {
                return Some(Outcome::ShownFalse);
            }
            is_testable(claim, play.cluster()).then(|| Outcome::from_result(claim, result))
        };
        if let Some(homework) = play.homework().filter(|homework| !homework.needs_search) {
            let outcome = match is_goal {
                true => Outcome::Reached,
                false => Outcome::ShownFalse,
            };
            return (is_requested && homework.is_solved).then_some(outcome);
        }
        if is_requested {
            return outcome_of(results.own.as_ref());
        }
        if play
            .answers()
            .iter()
            .any(|it| it.claim_to_search() == Some(id))
        {
            let answer = results.answers.iter().find(|(claim, _)| *claim == id);
            return outcome_of(answer.map(|(_, result)| result));
        }
        let expected_violations = self.claims_expected_to_fail();
        if expected_violations.contains(&id) {
            return Some(Outcome::ShownFalse);
        }

        // A search for a violation leaves out the claims that might break first; see
        // `program_to_search`.
        let seeks_violation = play
            .requested_claim()
            .is_some_and(|it| it.kind != ClaimKind::Goal);
        let has_all_claims = !seeks_violation && play.homework().is_none();
        let is_evaluated = match claim.kind.evaluation_scope() {
            ClaimScope::States => has_all_claims,
            ClaimScope::Steps => has_all_claims && expected_violations.is_empty(),
            ClaimScope::Futures | ClaimScope::Nothing => false,
        };
        outcome_of(results.own.as_ref()).filter(|_| is_evaluated)
    }
}
