//! Chooses how to search a scene, and runs the model checker until it has an answer.
//!
//! An exhaustive search is best, because it proves the claims and finds the shortest runs. But a
//! scene may have millions of states, or infinitely many, and its author is waiting. So most scenes
//! get an exhaustive search with a small budget, and random walks if that runs out. The large
//! budget is for slides that cannot do without the answer, such as one that shows a rare run.

use crate::scenes::SceneProblem;
use crate::search_id::SearchId;
use crate::session::{STATES_MAX, Session, default_resource_limits};
use crate::{counterexample_scene, violations};
use checker::counterexample::reproduces_violation;
use checker::finding::{Finding, Unit, Violation};
use checker::result::SearchResult;
use checker::spec::{ResourceLimits, SearchMethod, SearchSpec};
use diagnostic::format_thousands;
use protocol::ablation::retain_claims;
use protocol::claim::ClaimKind;
use protocol::program::Program;
use scene::play::Play;
use scene::run::endings;
use std::borrow::Cow;

/// The memory limit in bytes for the exhaustive search of a scene, before random walks take over.
const SCENE_BYTES_MAX: usize = 1 << 28;
/// The state limit for a scene with an infinite state space, before random walks take over.
const SCENE_UNBOUNDED_STATES_MAX: usize = 20_000;
/// The state limit when looking for the run that a scene asks for with `find`.
pub(super) const FIND_STATES_MAX: usize = 3_000_000;
/// The number of runs for a scene whose protocol has only timed searches.
const SCENE_TIMED_RUNS: u32 = 2_000;

/// The search of one scene, which may call the model checker several times.
pub(super) struct SceneSearch<'a, 'build, 'callback> {
    session: &'a mut Session<'build, 'callback>,
    id: &'a SearchId<'a>,
    problem: SceneProblem<'a>,
}

impl<'a, 'build, 'callback> SceneSearch<'a, 'build, 'callback> {
    pub fn new(
        session: &'a mut Session<'build, 'callback>,
        id: &'a SearchId<'a>,
        play: &'a Play,
    ) -> Self {
        SceneSearch {
            session,
            id,
            problem: SceneProblem { play },
        }
    }

    /// Searches what readers can do. Returns `None` after reporting an unexpected violation.
    pub fn run(mut self) -> Option<SearchResult> {
        let play = self.problem.play;
        // Readers pick a variant to see what goes wrong, so no violation in it is an error. The
        // variant of a dare still asks for one particular run, just as its scene does.
        if play.variant_label().is_some() && play.search().query().is_none() {
            return Some(self.search_modified_variant());
        }
        self.search_scene()
    }

    /// Searches a scene. Returns `None` after reporting a violation that the scene does not expect.
    fn search_scene(&mut self) -> Option<SearchResult> {
        let play = self.problem.play;
        let mut program = self.problem.program_to_search();
        let mut finding = self.search_with_best_method(&program);
        // A step claim may stop the search before the requested claim is violated; see
        // `SceneProblem::program_to_search`.
        if matches!(program, Cow::Owned(_))
            && violates_step_claim(&finding, &program)
            && self.problem.requested_run(&finding).is_none()
        {
            program = Cow::Owned(retain_claims(&program, |_, claim| {
                claim.forbidden_change().is_none()
            }));
            finding = self.search_with_best_method(&program);
        }

        let mut result = SearchResult::from_finding(&finding, &program);
        let run = self.problem.requested_run(&finding);
        result.run = self.problem.encode_run(run);

        if let Some(broken) = &finding.counterexample {
            if !self.problem.expects(&broken.violation) {
                self.report_scene_violation(&program, &finding);
                return None;
            }
            result.repeats_from = broken.lasso.as_ref().map(|endless| endless.loop_start);

            // The search stopped at the violation, so it has not seen the states beyond it.
            let is_missing = result.run.is_empty() && play.search().query().is_some();
            if is_missing || play.search().lists_endings() {
                result = self.search_again_ignoring_violations(&program, result);
            }
        }

        if play.search().lists_endings() {
            result.endings = endings::find_runs_for_endings(play, &result.outcomes);
        }
        Some(result)
    }

    /// Searches a scene again without the claims that may be violated, and merges the result with
    /// `first_result`.
    fn search_again_ignoring_violations(
        &mut self,
        program: &Program,
        first_result: SearchResult,
    ) -> SearchResult {
        // Only the claims that the search is to reach are kept, so it no longer stops at the first
        // broken invariant.
        let program = retain_claims(program, |_, claim| {
            matches!(claim.kind, ClaimKind::Goal | ClaimKind::Possible)
        });
        let finding = self.search_with_best_method(&program);
        let run = if first_result.run.is_empty() {
            self.problem
                .encode_run(self.problem.requested_run(&finding))
        } else {
            first_result.run
        };
        SearchResult {
            run,
            broken: first_result.broken,
            repeats_from: first_result.repeats_from,
            ..SearchResult::from_finding(&finding, &program)
        }
    }

    /// Reports a violation that a scene does not expect.
    fn report_scene_violation(&mut self, program: &Program, finding: &Finding) {
        let play = self.problem.play;
        let Some(broken) = &finding.counterexample else {
            return;
        };
        self.session
            .record_violation(play.protocol(), &broken.violation);

        // Only the exhaustive search is breadth-first.
        let is_shortest = finding.unit == Unit::States;
        let spec = self.problem.spec(program);
        let mut error = violations::counterexample_error(&spec, broken, play.span(), is_shortest);
        // A new scene plays the whole protocol from its beginning.
        if play.switches().is_unmodified() && play.opening().is_initial() {
            error.scene =
                counterexample_scene::counterexample_to_toml(&spec, play.protocol(), broken);
        }

        if let Violation::Claim(claim) = broken.violation
            && play.search().query().is_none()
            && finding.unit != Unit::Runs
        {
            let name = &program.claims[claim].name;
            let hint = format!("\nTo show this run on the slide, write `find = \"{name}\"`");
            error.help.get_or_insert_default().text.push_str(&hint);
        }

        self.session.diagnostics.push(error);
    }

    /// Finds what goes wrong in a variant in which a reader has changed a line or a number. Prefers
    /// a state invariant, because protocols are designed around those; otherwise tries the step
    /// claims.
    fn search_modified_variant(&mut self) -> SearchResult {
        let play = self.problem.play;
        let without_step_claims = retain_claims(play.program(), |_, claim| {
            claim.forbidden_change().is_none()
        });
        let mut finding = self
            .find_violation_without_extras(&without_step_claims)
            .unwrap_or_else(|| self.search_with_best_method(&without_step_claims));
        let mut claims = play.program().claims.iter();
        if finding.counterexample.is_none()
            && claims.any(|claim| claim.forbidden_change().is_some())
        {
            finding = self.search_with_best_method(play.program());
        }

        let run = finding
            .counterexample
            .as_ref()
            .map(|broken| &broken.moves[..]);
        let run = self.problem.encode_run(run);
        SearchResult {
            run,
            ..SearchResult::from_finding(&finding, play.program())
        }
    }

    /// A limit of 0 keeps a rule switched off unless a scene raises it. A random walk that uses
    /// such rules is much longer, so this looks for a counterexample that needs none of them.
    fn find_violation_without_extras(&mut self, program: &Program) -> Option<Finding> {
        let plain = self.problem.play.without_optional_rules()?;
        let finding =
            SceneSearch::new(self.session, self.id, &plain).search_with_best_method(program);
        let broken = finding.counterexample.as_ref()?;
        let spec = self.problem.spec(program);
        reproduces_violation(&spec, &broken.violation, &broken.moves).then_some(finding)
    }

    /// Looks for the requested run within the bounds of the protocol's own searches. Most such runs
    /// fit in them, and without bounds a search may never end. Returns `None` if this shortcut does
    /// not apply or finds nothing.
    fn find_run_within_protocol_bounds(&mut self, spec: &SearchSpec<'_>) -> Option<Finding> {
        let search_bounds = self.problem.protocol_bounds();

        let needs_unbounded_search = self.problem.play.search().query().is_some_and(|find| {
            let kind = &spec.rules.program.claims[find.claim].kind;
            find.is_dare || matches!(kind, ClaimKind::Eventually | ClaimKind::Possible)
        });

        if !self.problem.must_produce_run()
            || search_bounds.is_unrestricted()
            || needs_unbounded_search
        {
            return None;
        }

        let spec = SearchSpec {
            within: search_bounds,
            ..spec.clone()
        };
        let finding = self.run_checker(
            &spec,
            SearchMethod::Exhaustive,
            default_resource_limits(SCENE_UNBOUNDED_STATES_MAX),
        );
        // Finding nothing within bounds proves nothing, so the caller then searches without them.
        let is_found =
            finding.counterexample.is_some() || self.problem.requested_run(&finding).is_some();
        is_found.then_some(finding)
    }

    /// Chooses a search method for a scene and runs it: exhaustive if possible, random walks if
    /// there are too many states, or timed runs if that is how the protocol is searched.
    fn search_with_best_method(&mut self, program: &Program) -> Finding {
        let play = self.problem.play;
        let spec = self.problem.spec(program);
        if let Some(finding) = self.find_run_within_protocol_bounds(&spec) {
            return finding;
        }

        let query = play.search().query();
        let requested_kind = query.map(|query| &program.claims[query.claim].kind);

        // These two kinds of claim are about all continuations of a run, which no random walk sees.
        let find_limits = default_resource_limits(FIND_STATES_MAX);
        if requested_kind == Some(&ClaimKind::Eventually) {
            let method = SearchMethod::Liveness { fair_losses: false };
            return self.run_checker(&spec, method, find_limits);
        }
        if requested_kind == Some(&ClaimKind::Possible) {
            return self.run_checker(&spec, SearchMethod::Exhaustive, find_limits);
        }

        if self.problem.uses_timed_runs() {
            let method = SearchMethod::TimedRuns(SCENE_TIMED_RUNS);
            return self.run_checker(&spec, method, default_resource_limits(STATES_MAX));
        }
        if play.search().is_dare() {
            return self.search_shortest_dare_solution(&spec);
        }

        let scene_limits = ResourceLimits {
            bytes_max: SCENE_BYTES_MAX,
            // A scene that asks for a run uses its whole budget, even if the states never end.
            infinite_states_max: requested_kind.map_or(SCENE_UNBOUNDED_STATES_MAX, |_| usize::MAX),
            ..default_resource_limits(play.search().budget().states as usize)
        };
        let finding = self.run_checker(&spec, SearchMethod::Exhaustive, scene_limits);

        if finding.complete || finding.counterexample.is_some() {
            return finding;
        }

        // The budget ran out near the start of the runs. Random walks sample what lies deeper.
        let walks = SearchMethod::RandomWalks(play.search().budget().orders);
        let walks = self.run_checker(&spec, walks, default_resource_limits(STATES_MAX));
        if play.search().query().is_none()
            || walks.counterexample.is_some()
            || self.problem.requested_run(&walks).is_some()
        {
            return walks;
        }

        // Random walks have not found the run that the scene asks for, so it must be rare.
        self.search_with_large_budget(&spec)
    }

    /// Searches for the fewest moves that win a dare. If the state space is infinite, only the runs
    /// within the protocol's bounds are searched to their end.
    fn search_shortest_dare_solution(&mut self, spec: &SearchSpec<'_>) -> Finding {
        let search_bounds = self.problem.protocol_bounds();
        if search_bounds.is_unrestricted() {
            return self.search_with_large_budget(spec);
        }

        // Readers are not bound by `clicks 4`, so only a search without bounds can prove that a run
        // is the shortest, or that there is none.
        let budget = ResourceLimits {
            infinite_states_max: SCENE_UNBOUNDED_STATES_MAX,
            ..default_resource_limits(self.problem.play.search().budget().states as usize)
        };
        let unbounded = self.run_checker(spec, SearchMethod::Exhaustive, budget);
        if unbounded.complete || unbounded.counterexample.is_some() || self.session.is_stopped {
            return unbounded;
        }

        let spec = SearchSpec {
            within: search_bounds,
            ..spec.clone()
        };
        let bounded = self.search_with_large_budget(&spec);
        if bounded.counterexample.is_none() && self.problem.requested_run(&unbounded).is_some() {
            return unbounded;
        }

        // Runs outside the bounds were covered only to the depth of the first search.
        Finding {
            complete: false,
            depth: unbounded.depth,
            states: unbounded.states.max(bounded.states),
            ..bounded
        }
    }

    /// Searches up to [`FIND_STATES_MAX`] states, or the scene's budget if that is larger. If the
    /// state space is infinite, it stops early once it has the requested run; otherwise it starts
    /// over with a progress line that says so.
    pub fn search_with_large_budget(&mut self, spec: &SearchSpec<'_>) -> Finding {
        let limits = default_resource_limits(
            FIND_STATES_MAX.max(self.problem.play.search().budget().states as usize),
        );
        let early_limits = ResourceLimits {
            infinite_states_max: SCENE_UNBOUNDED_STATES_MAX,
            ..limits
        };

        let finding = self.run_checker(spec, SearchMethod::Exhaustive, early_limits);
        if finding.unbounded.is_none()
            || self.problem.requested_run(&finding).is_some()
            || self.session.is_stopped
        {
            return finding;
        }

        let states = format_thousands(limits.states_max as u64);
        let description = &self.id.description;
        let description = format!("{description} (unbounded; stops at {states} states)");
        let id = SearchId::new(self.id.subject, description);
        self.session
            .run_checker(&id, spec, SearchMethod::Exhaustive, limits)
    }

    fn run_checker(
        &mut self,
        spec: &SearchSpec<'_>,
        method: SearchMethod,
        limits: ResourceLimits,
    ) -> Finding {
        self.session.run_checker(self.id, spec, method, limits)
    }
}

/// Returns whether the finding violates a `never` claim, which is about a step, not a state.
fn violates_step_claim(finding: &Finding, program: &Program) -> bool {
    match finding
        .counterexample
        .as_ref()
        .map(|broken| &broken.violation)
    {
        Some(Violation::Claim(claim)) => program.claims[*claim].forbidden_change().is_some(),
        _ => false,
    }
}
