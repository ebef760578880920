//! Searches everything that readers of a scene can do, and finds the runs that scenes ask for.

use crate::cache::cache_key;
use crate::session::{STATES_MAX, Session, default_resource_limits, describe_bounds};
use crate::{costs, counterexample_scene, violations};
use checker::counterexample::{claim_holds_after, reproduces_violation};
use checker::finding::{Finding, Unit, Violation};
use checker::result::SearchResult;
use checker::spec::{Faults, ResourceLimits, SearchBounds, SearchMethod, SearchSpec};
use diagnostic::format_thousands;
use protocol::ablation::retain_claims;
use protocol::ast::Runs;
use protocol::claim::ClaimKind;
use protocol::program::{ClaimId, Program};
use scene::answer::Answer;
use scene::play::Play;
use scene::run::endings;
use serde_json::{Value, json};
use simulation::fault::Fault;
use simulation::moves::{self, Move};
use simulation::settle::Drive;
use simulation::timeline::hash_world;
use simulation::world::Rules;
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::ControlFlow;
use story::Until;

/// The memory limit in bytes for the exhaustive search of a scene, before random walks take over.
const SCENE_BYTES_MAX: usize = 1 << 28;
/// The state limit for a scene with an infinite state space, before random walks take over.
const SCENE_UNBOUNDED_STATES_MAX: usize = 20_000;
/// The state limit when looking for the run that a scene asks for with `find`.
const FIND_STATES_MAX: usize = 3_000_000;
/// The number of runs for a scene whose protocol has only timed searches.
const SCENE_TIMED_RUNS: u32 = 2_000;

impl Session<'_, '_> {
    /// Returns the search result for a scene, from the cache if possible. Returns `None` after
    /// reporting an error or counting the search as postponed.
    pub(super) fn verify_scene(&mut self, name: &str, play: &Play) -> Option<SearchResult> {
        // `|` does not short-circuit, so both kinds of error are reported.
        if costs::report_expensive_claims_and_rules(
            play.program(),
            play.cluster(),
            play.span(),
            self.diagnostics,
        ) | costs::report_expensive_page_claims(play, self.diagnostics)
        {
            return None;
        }

        let subject = format!("{name} ({})", play.protocol());
        let description = format!("what readers can do{}", describe_bounds(scene_bounds(play)));
        let key = scene_cache_key(play);

        // An earlier scene of this build may have the same key.
        let cached = self
            .old_cache
            .facts
            .get(&key)
            .or_else(|| self.cache.facts.get(&key));
        if let Some(result) = cached
            .filter(|result| is_cached_result_valid(play, result))
            .cloned()
        {
            self.record_verdict(&subject, &description, &key, result.clone(), true);
            return Some(result);
        }

        // If a protocol violates a claim, so do its scenes, and that has already been reported.
        if self.is_stopped
            || (play.switches().is_unmodified() && self.failed_protocols.contains(play.protocol()))
        {
            self.n_postponed += 1;
            return None;
        }

        let name = format!("{subject}: {description}");

        let result = if play.variant_label().is_some() && play.search().query().is_none() {
            self.search_modified_variant(&name, play)
        } else {
            self.search_scene(&name, play)?
        };

        // A search that was cancelled midway has only a partial result, which must not be cached.
        if self.is_stopped {
            self.n_postponed += 1;
            return None;
        }

        self.record_verdict(&subject, &description, &key, result.clone(), false);
        Some(result)
    }

    /// Searches all runs of a scene for a counterexample to a claim on which a quiz answer depends.
    /// Returns `None` after counting the search as postponed.
    pub(super) fn verify_quiz_claim(
        &mut self,
        name: &str,
        play: &Play,
        claim: ClaimId,
    ) -> Option<SearchResult> {
        let program = without_claims_that_may_mask(play.program(), claim);
        let spec = SearchSpec {
            within: SearchBounds::default(),
            ..scene_search_spec(play, &program)
        };

        let claim_name = &play.program().claims[claim].name;
        let subject = format!("{name} ({})", play.protocol());
        let description = format!("whether `{claim_name}` always holds");

        // The tag is part of the stored key, so changing it makes decks repeat these searches.
        let key = cache_key(&("answer", &spec, play.search().budget().states));
        let cached = self
            .old_cache
            .facts
            .get(&key)
            .or_else(|| self.cache.facts.get(&key))
            .cloned();
        let is_cached = cached.is_some();

        let result = match cached {
            Some(result) => result,
            None if self.is_stopped => {
                self.n_postponed += 1;
                return None;
            }
            None => {
                let name = format!("{subject}: {description}");
                SearchResult::from_finding(
                    &self.search_with_large_budget(&name, play, &spec),
                    &program,
                )
            }
        };

        // A search that was cancelled midway has only a partial result, which must not be cached.
        if self.is_stopped && !is_cached {
            self.n_postponed += 1;
            return None;
        }

        self.record_verdict(&subject, &description, &key, result.clone(), is_cached);
        Some(result)
    }

    /// Searches a scene. Returns `None` after reporting a violation that the scene does not expect.
    fn search_scene(&mut self, name: &str, play: &Play) -> Option<SearchResult> {
        let mut program = program_with_claims_to_search(play);
        let mut finding = self.search_with_best_method(name, play, &program);
        // A step claim may stop the search before the requested claim is violated; see
        // `program_with_claims_to_search`.
        if matches!(program, Cow::Owned(_))
            && violates_step_claim(&finding, &program)
            && run_requested_by_scene(play, &finding).is_none()
        {
            program = Cow::Owned(retain_claims(&program, |_, claim| {
                claim.forbidden_change().is_none()
            }));
            finding = self.search_with_best_method(name, play, &program);
        }

        let mut result = SearchResult::from_finding(&finding, &program);
        result.run = encode_moves_for_cache(play, run_requested_by_scene(play, &finding));

        if let Some(broken) = &finding.counterexample {
            if !is_violation_expected(play, &broken.violation) {
                self.report_scene_violation(play, &program, &finding);
                return None;
            }
            result.repeats_from = broken.lasso.as_ref().map(|endless| endless.loop_start);

            // The search stopped at the violation, so it has not seen the states beyond it.
            let is_missing = result.run.is_empty() && play.search().query().is_some();
            if is_missing || play.search().lists_endings() {
                result = self.search_again_ignoring_violations(name, play, &program, result);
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
        name: &str,
        play: &Play,
        program: &Program,
        first_result: SearchResult,
    ) -> SearchResult {
        // Only the claims that the search is to reach are kept, so it no longer stops at the first
        // broken invariant.
        let program = retain_claims(program, |_, claim| {
            matches!(claim.kind, ClaimKind::Goal | ClaimKind::Possible)
        });
        let finding = self.search_with_best_method(name, play, &program);
        let run = if first_result.run.is_empty() {
            encode_moves_for_cache(play, run_requested_by_scene(play, &finding))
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
    fn report_scene_violation(&mut self, play: &Play, program: &Program, finding: &Finding) {
        let Some(broken) = &finding.counterexample else {
            return;
        };
        self.failed_protocols.insert(play.protocol().to_string());

        // Only the exhaustive search is breadth-first.
        let is_shortest = finding.unit == Unit::States;
        let spec = scene_search_spec(play, program);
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

        self.diagnostics.push(error);
    }

    /// Finds what goes wrong in a variant in which a reader has changed a line or a number. Prefers
    /// a state invariant, because protocols are designed around those; otherwise tries the step
    /// claims.
    fn search_modified_variant(&mut self, name: &str, play: &Play) -> SearchResult {
        let without_step_claims = retain_claims(play.program(), |_, claim| {
            claim.forbidden_change().is_none()
        });
        let mut finding = self
            .find_violation_without_extras(name, play, &without_step_claims)
            .unwrap_or_else(|| self.search_with_best_method(name, play, &without_step_claims));
        let mut claims = play.program().claims.iter();
        if finding.counterexample.is_none()
            && claims.any(|claim| claim.forbidden_change().is_some())
        {
            finding = self.search_with_best_method(name, play, play.program());
        }

        let run = finding
            .counterexample
            .as_ref()
            .map(|broken| &broken.moves[..]);
        let run = encode_moves_for_cache(play, run);
        SearchResult {
            run,
            ..SearchResult::from_finding(&finding, play.program())
        }
    }

    /// A limit of 0 keeps a rule switched off unless a scene raises it. A random walk that uses
    /// such rules is much longer, so this looks for a counterexample that needs none of them.
    fn find_violation_without_extras(
        &mut self,
        name: &str,
        play: &Play,
        program: &Program,
    ) -> Option<Finding> {
        let plain = play.without_optional_rules()?;
        let finding = self.search_with_best_method(name, &plain, program);
        let broken = finding.counterexample.as_ref()?;
        let spec = scene_search_spec(play, program);
        reproduces_violation(&spec, &broken.violation, &broken.moves).then_some(finding)
    }

    /// Looks for the requested run within the bounds of the protocol's own searches. Most such runs
    /// fit in them, and without bounds a search may never end. Returns `None` if this shortcut does
    /// not apply or finds nothing.
    fn find_run_within_protocol_bounds(
        &mut self,
        name: &str,
        play: &Play,
        spec: &SearchSpec<'_>,
    ) -> Option<Finding> {
        let search_bounds = loosest_protocol_search_bounds(play);

        let needs_unbounded_search = play.search().query().is_some_and(|find| {
            let kind = &spec.rules.program.claims[find.claim].kind;
            find.is_dare || matches!(kind, ClaimKind::Eventually | ClaimKind::Possible)
        });

        if !search_must_produce_run(play)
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
            name,
            &spec,
            SearchMethod::Exhaustive,
            default_resource_limits(SCENE_UNBOUNDED_STATES_MAX),
        );
        // Finding nothing within bounds proves nothing, so the caller then searches without them.
        let is_found =
            finding.counterexample.is_some() || run_requested_by_scene(play, &finding).is_some();
        is_found.then_some(finding)
    }

    /// Chooses a search method for a scene and runs it: exhaustive if possible, random walks if
    /// there are too many states, or timed runs if that is how the protocol is searched.
    fn search_with_best_method(&mut self, name: &str, play: &Play, program: &Program) -> Finding {
        let spec = scene_search_spec(play, program);
        if let Some(finding) = self.find_run_within_protocol_bounds(name, play, &spec) {
            return finding;
        }

        let find = play.search().query();
        let requested_kind = find.map(|find| &program.claims[find.claim].kind);

        match requested_kind {
            Some(ClaimKind::Eventually) => {
                let method = SearchMethod::Liveness { fair_losses: false };
                return self.run_checker(
                    name,
                    &spec,
                    method,
                    default_resource_limits(FIND_STATES_MAX),
                );
            }
            Some(ClaimKind::Possible) => {
                return self.run_checker(
                    name,
                    &spec,
                    SearchMethod::Exhaustive,
                    default_resource_limits(FIND_STATES_MAX),
                );
            }
            _ if uses_timed_runs(play) => {
                let method = SearchMethod::TimedRuns(SCENE_TIMED_RUNS);
                return self.run_checker(name, &spec, method, default_resource_limits(STATES_MAX));
            }
            _ if find.is_some_and(|find| find.is_dare) => {
                return self.search_shortest_dare_solution(name, play, &spec);
            }
            _ => {}
        }

        let scene_limits = ResourceLimits {
            bytes_max: SCENE_BYTES_MAX,
            // A scene that asks for a run uses its whole budget, even if the states never end.
            infinite_states_max: requested_kind.map_or(SCENE_UNBOUNDED_STATES_MAX, |_| usize::MAX),
            ..default_resource_limits(play.search().budget().states as usize)
        };
        let finding = self.run_checker(name, &spec, SearchMethod::Exhaustive, scene_limits);

        if finding.complete || finding.counterexample.is_some() {
            return finding;
        }

        // The budget ran out near the start of the runs. Random walks sample what lies deeper.
        let walks = SearchMethod::RandomWalks(play.search().budget().orders);
        let walks = self.run_checker(name, &spec, walks, default_resource_limits(STATES_MAX));
        if play.search().query().is_none()
            || walks.counterexample.is_some()
            || run_requested_by_scene(play, &walks).is_some()
        {
            return walks;
        }

        // Random walks have not found the run that the scene asks for, so it must be rare.
        self.search_with_large_budget(name, play, &spec)
    }

    /// Searches for the fewest moves that win a dare. If the state space is infinite, only the runs
    /// within the protocol's bounds are searched to their end.
    fn search_shortest_dare_solution(
        &mut self,
        name: &str,
        play: &Play,
        spec: &SearchSpec<'_>,
    ) -> Finding {
        let search_bounds = loosest_protocol_search_bounds(play);
        if search_bounds.is_unrestricted() {
            return self.search_with_large_budget(name, play, spec);
        }

        // Readers are not bound by `clicks 4`, so only a search without bounds can prove that a run
        // is the shortest, or that there is none.
        let budget = ResourceLimits {
            infinite_states_max: SCENE_UNBOUNDED_STATES_MAX,
            ..default_resource_limits(play.search().budget().states as usize)
        };
        let unbounded = self.run_checker(name, spec, SearchMethod::Exhaustive, budget);
        if unbounded.complete || unbounded.counterexample.is_some() || self.is_stopped {
            return unbounded;
        }

        let spec = SearchSpec {
            within: search_bounds,
            ..spec.clone()
        };
        let bounded = self.search_with_large_budget(name, play, &spec);
        if bounded.counterexample.is_none() && run_requested_by_scene(play, &unbounded).is_some() {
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
    fn search_with_large_budget(
        &mut self,
        name: &str,
        play: &Play,
        spec: &SearchSpec<'_>,
    ) -> Finding {
        let limits =
            default_resource_limits(FIND_STATES_MAX.max(play.search().budget().states as usize));
        let early_limits = ResourceLimits {
            infinite_states_max: SCENE_UNBOUNDED_STATES_MAX,
            ..limits
        };

        let finding = self.run_checker(name, spec, SearchMethod::Exhaustive, early_limits);
        if finding.unbounded.is_none()
            || run_requested_by_scene(play, &finding).is_some()
            || self.is_stopped
        {
            return finding;
        }

        let states = format_thousands(limits.states_max as u64);
        let name = format!("{name} (unbounded; stops at {states} states)");
        self.run_checker(&name, spec, SearchMethod::Exhaustive, limits)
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

/// Returns whether a scene is allowed this violation: it asks for it with `find`, or it removes or
/// adds lines to show what goes wrong. Runtime errors are never allowed.
fn is_violation_expected(play: &Play, violation: &Violation) -> bool {
    match violation {
        Violation::Claim(claim) => {
            !play.switches().is_unmodified()
                || play
                    .search()
                    .query()
                    .is_some_and(|find| find.claim == *claim)
        }
        Violation::Error(_) => false,
    }
}

/// Returns the cache key of a scene. The nesting and order of the tuples are part of the stored
/// format; see [`crate::cache`].
fn scene_cache_key(play: &Play) -> String {
    let seeds: Vec<u32> = play.timings().iter().map(|timing| timing.seed).collect();

    // Keys predate the single list of claims, so a claim is identified by its kind and its index in
    // the JSON list for that kind.
    let input = play.search().query().map(|find| {
        let index = play.program().claim_index_in_json(find.claim);
        match play.program().claims[find.claim].kind {
            ClaimKind::Never(_) => json!({ "step": index }),
            ClaimKind::Eventually => json!({ "eventually": index }),
            ClaimKind::Possible => json!({ "possible": index }),
            _ => Value::from(index),
        }
    });

    let search_input = (
        scene_search_spec(play, play.program()),
        uses_timed_runs(play),
        play.search().budget(),
    );
    // Only the runs stored for endings depend on seeds, so other scenes keep their key when those
    // change.
    let endings = play
        .search()
        .endings_heading()
        .map(|_| (seeds, play.opening().world(), play.faults()));
    let input = (
        search_input,
        (input, play.variant_label().is_some()),
        (play.switches().is_unmodified(), endings),
    );

    let expected_violations = claims_expected_to_fail(play);
    let names: Vec<&str> = expected_violations
        .iter()
        .map(|id| play.program().claims[*id].name.as_str())
        .collect();
    // An empty list is left out, not serialized as `[]`. Existing keys depend on that.
    if names.is_empty() {
        cache_key(&input)
    } else {
        cache_key(&(input, names))
    }
}

/// Returns whether a scene is checked by timed runs: it plays automatically, and all searches of
/// its protocol are timed, which means that the protocol relies on durations.
pub(super) fn uses_timed_runs(play: &Play) -> bool {
    let searches = &play.program().searches;
    let is_timed = searches
        .iter()
        .all(|search| matches!(search.runs, Runs::Timed(_)));
    play.drive() == Drive::Auto
        && play.search().query().is_none()
        && is_timed
        && !searches.is_empty()
}

/// Encodes a run for the cache. The result is empty if there is no run.
fn encode_moves_for_cache(play: &Play, run: Option<&[Move]>) -> Vec<u32> {
    let Some(run) = run else { return Vec::new() };
    let rules = play.rules();
    let start = play.search_start_world();
    let run = moves::remove_unused_message_duplications(rules, &start, play.drive(), run);
    moves::encode_moves(rules, &start, play.drive(), &run).unwrap_or_default()
}

/// Replays the runs in a cached result, and returns whether they still show what they were cached
/// for.
fn is_cached_result_valid(play: &Play, result: &SearchResult) -> bool {
    let is_run_valid = play.search().query().is_none_or(|find| {
        let program = program_with_claims_to_search(play);
        let spec = scene_search_spec(play, &program);

        let run = moves::decode_moves(spec.rules, &spec.start, spec.drive, &result.run);
        let Some(run) = run.filter(|run| !run.is_empty()) else {
            // Only a dare may have no run: then it cannot be won, or no win was found.
            return find.is_dare && result.run.is_empty();
        };
        match program.claims[find.claim].kind {
            ClaimKind::Goal => claim_holds_after(&spec, find.claim, &run) == Some(true),
            ClaimKind::Eventually => run_closes_loop(&spec, &run, result.repeats_from),
            ClaimKind::Possible => is_claim_unreachable_after_run(&spec, find.claim, &run),
            _ => reproduces_violation(&spec, &Violation::Claim(find.claim), &run),
        }
    });

    let mut endings = result.endings.iter();
    is_run_valid
        && endings
            .all(|(ending, run)| endings::replay_to_outcome(play, run).as_ref() == Some(ending))
}

/// Returns whether a run ends in the state in which it was after `loop_start` moves.
fn run_closes_loop(spec: &SearchSpec<'_>, run: &[Move], loop_start: Option<usize>) -> bool {
    let Some((prefix, cycle)) = loop_start.and_then(|loop_start| run.split_at_checked(loop_start))
    else {
        return false;
    };
    let SearchSpec {
        rules,
        start,
        drive,
        ..
    } = spec;

    let mut world = start.clone();
    let mut hash_after = |moves: &[Move]| {
        let is_played = moves::replay_moves(*rules, &mut world, moves, *drive).is_ok();
        is_played.then(|| hash_world(&world, rules.program.has_fifo_channels()))
    };
    // Both calls advance the same world, so the second one plays the cycle after the prefix.

    let before = hash_after(prefix);
    before.is_some() && before == hash_after(cycle)
}

/// Returns whether a `possible` claim can no longer come true at the end of a run.
fn is_claim_unreachable_after_run(spec: &SearchSpec<'_>, claim: ClaimId, run: &[Move]) -> bool {
    let mut start = spec.start.clone();
    if moves::replay_moves(spec.rules, &mut start, run, spec.drive).is_err() {
        return false;
    }

    let program = retain_claims(spec.rules.program, |id, _| id == claim);

    let rules = Rules {
        program: &program,
        ..spec.rules
    };
    let spec = SearchSpec {
        rules,
        start,
        ..spec.clone()
    };

    let never_cancel = &mut |_, _| ControlFlow::Continue(());
    let finding = checker::search(
        &spec,
        SearchMethod::Exhaustive,
        default_resource_limits(FIND_STATES_MAX),
        never_cancel,
    );

    // An empty counterexample means that the state at the end of the run is itself the dead end.
    finding
        .counterexample
        .as_ref()
        .is_some_and(|counterexample| {
            counterexample.violation == Violation::Claim(claim) && counterexample.moves.is_empty()
        })
}

/// Returns the run that reaches the goal, or violates the claim, that the scene names in `find`.
fn run_requested_by_scene<'f>(play: &Play, finding: &'f Finding) -> Option<&'f [Move]> {
    let claim = play.search().query()?.claim;
    match &finding.counterexample {
        Some(broken) if broken.violation == Violation::Claim(claim) => Some(&broken.moves),
        _ => finding.goals.get(&claim).map(Vec::as_slice),
    }
}

/// Returns the program to search for a scene. If the scene asks for a counterexample to a claim,
/// all claims that might be violated first are removed, except `never` claims about a single
/// register.
///
/// Those stay because the pruning of dead messages depends on them ([`checker`]): without
/// them no message is dead, and there may be ten times as many states. A search checks them on each
/// step that it takes. So if it finishes, or violates the invariant first, it has pruned only
/// messages that are really dead, and its answer is right: a shortest run, or none at all. If a
/// step violates one of them first, as may happen in a scene that leaves out lines, nothing is
/// known about what follows, and the search is repeated without them.
fn program_with_claims_to_search(play: &Play) -> Cow<'_, Program> {
    let requested = play.search().query().map(|find| find.claim);
    // Homework often asks for a state in which something has gone wrong.
    if play.homework().is_some() {
        return Cow::Owned(retain_claims(play.program(), |id, _| Some(id) == requested));
    }
    if let Some(requested) = requested
        && play.program().claims[requested].kind != ClaimKind::Goal
    {
        return Cow::Owned(without_claims_that_may_mask(play.program(), requested));
    }

    let expected_violations = claims_expected_to_fail(play);
    if expected_violations.is_empty() {
        return Cow::Borrowed(play.program());
    }
    Cow::Owned(retain_claims(play.program(), |id, _| {
        !expected_violations.contains(&id)
    }))
}

/// Returns the program without the claims whose violation might stop the search before that of
/// `target` is found.
fn without_claims_that_may_mask(program: &Program, target: ClaimId) -> Program {
    let kind = &program.claims[target].kind;
    retain_claims(program, |id, claim| match claim.kind {
        _ if id == target => true,
        ClaimKind::Invariant => false,
        ClaimKind::Never(_) => *kind == ClaimKind::Invariant && claim.register.is_some(),
        _ => claim.kind != *kind,
    })
}

/// Returns the claims that a scene with an unmodified protocol is meant to violate: a sentence of
/// its story waits for the violation, or a quiz answer depends on it.
fn claims_expected_to_fail(play: &Play) -> BTreeSet<ClaimId> {
    if !play.switches().is_unmodified() {
        return BTreeSet::new();
    }

    let narrated = play.story().beats.iter().filter(|beat| beat.say.is_some());
    let until = narrated.flat_map(|beat| &beat.until);
    let broken = until.filter_map(|until| match until {
        Until::Holds(claim, false) => play.program().find_claim(&claim.name),
        _ => None,
    });

    let quiz_claims = play.answers().iter().filter_map(Answer::claim_to_search);
    broken.chain(quiz_claims).collect()
}

/// Returns the search bounds of a scene: those of its protocol, or none if it looks for a run.
fn scene_bounds(play: &Play) -> SearchBounds {
    if search_must_produce_run(play) {
        SearchBounds::default()
    } else {
        loosest_protocol_search_bounds(play)
    }
}

/// Returns whether the search has to produce a run: one named by `find`, or one that shows what
/// goes wrong in a variant.
fn search_must_produce_run(play: &Play) -> bool {
    play.search().query().is_some() || play.variant_label().is_some()
}

/// Returns the loosest bounds among the exhaustive searches of the scene's protocol.
fn loosest_protocol_search_bounds(play: &Play) -> SearchBounds {
    let searches = play
        .program()
        .searches
        .iter()
        .filter(|search| search.runs == Runs::Every);
    SearchBounds {
        clicks: searches.clone().filter_map(|search| search.clicks).max(),
        per_channel: searches.filter_map(|search| search.per_channel).max(),
    }
}

/// Returns the spec for searching everything that the readers of a scene can do.
fn scene_search_spec<'a>(play: &'a Play, program: &'a Program) -> SearchSpec<'a> {
    let find = play.search().query();
    let requested_kind = find.map(|find| &play.program().claims[find.claim].kind);
    SearchSpec {
        rules: Rules {
            program,
            cluster: play.cluster(),
        },
        start: play.search_start_world(),
        drive: play.drive(),
        faults: faults_of_scene(play),
        within: scene_bounds(play),
        possibles: requested_kind == Some(&ClaimKind::Possible),
        reduced: true,
    }
}

/// Returns the faults that the readers of a scene can cause.
pub(super) fn faults_of_scene(play: &Play) -> Faults {
    Faults {
        crashes: play.faults().contains(Fault::Kill),
        restarts: play.faults().contains(Fault::Restart),
        duplicates: play.faults().contains(Fault::Duplicate),
        // An isolated actor loses messages, and a reader can arrange for it to lose just one.
        losses: play.faults().contains(Fault::Drop) || play.faults().contains(Fault::Heal),
        isolates: play.faults().contains(Fault::Isolate) || play.faults().contains(Fault::Split),
    }
}
