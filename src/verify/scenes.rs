//! Searches everything that readers of a scene can do, and finds the runs that scenes ask for.

use crate::checker;
use crate::checker::counterexample::{goes_wrong, holds_after};
use crate::checker::finding::{Finding, Unit, Violation};
use crate::checker::question::{Bounds, Faults, Method, Question, Within};
use crate::checker::result::SearchResult;
use crate::diagnostic::grouped;
use crate::protocol::ablation::with_claims;
use crate::protocol::claim::ClaimKind;
use crate::protocol::program::{ClaimId, Program};
use crate::protocol::tree::Runs;
use crate::scene::answer::Answer;
use crate::scene::endings;
use crate::scene::play::Play;
use crate::simulation::fault::Fault;
use crate::simulation::moves::{self, Move};
use crate::simulation::settle::Drive;
use crate::simulation::timeline::hash_of;
use crate::simulation::world::Rules;
use crate::story::Until;
use crate::verify::cache::key;
use crate::verify::session::{STATES_MAX, Session, at_most, bounds};
use crate::verify::{costs, violations};
use serde_json::{Value, json};
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::ControlFlow;

/// The memory limit in bytes for the exhaustive search of a scene, before random walks take over.
const SCENE_BYTES: usize = 1 << 28;
/// The state limit for a scene with an infinite state space, before random walks take over.
const SCENE_ENDLESS: usize = 20_000;
/// The state limit when looking for the run that a scene asks for with `find`.
const FIND_STATES: usize = 3_000_000;
/// The number of runs for a scene whose protocol has only timed searches.
const SCENE_RUNS: u32 = 2_000;

impl Session<'_, '_> {
    /// Returns the search result for a scene, from the cache if possible. Returns `None` after
    /// reporting an error or counting the search as postponed.
    pub(super) fn scene(&mut self, name: &str, play: &Play) -> Option<SearchResult> {
        // `|` does not short-circuit, so both kinds of error are reported.
        if costs::are_too_large(&play.program, &play.cluster, &play.place, self.diagnostics)
            | costs::of_judges_are_too_large(play, self.diagnostics)
        {
            return None;
        }

        let subject = format!("{name} ({})", play.protocol);
        let description = format!("what readers can do{}", at_most(within(play)));
        let key = key_of(play);

        // An earlier scene of this build may have the same key.
        let cached = self
            .known
            .facts
            .get(&key)
            .or_else(|| self.kept.facts.get(&key));
        if let Some(result) = cached.filter(|result| is_sound(play, result)).cloned() {
            self.conclude(&subject, &description, &key, result.clone(), true);
            return Some(result);
        }

        // If a protocol violates a claim, so do its scenes, and that has already been reported.
        if self.is_over || (play.is_whole() && self.broken.contains(&play.protocol)) {
            self.unsearched += 1;
            return None;
        }

        let name = format!("{subject}: {description}");

        let result = if play.changed.is_some() && play.find.is_none() {
            self.search_struck(&name, play)
        } else {
            self.search_scene(&name, play)?
        };

        // A search that was cancelled midway has only a partial result, which must not be cached.
        if self.is_over {
            self.unsearched += 1;
            return None;
        }

        self.conclude(&subject, &description, &key, result.clone(), false);
        Some(result)
    }

    /// Searches all runs of a scene for a counterexample to a claim on which a quiz answer depends.
    /// Returns `None` after counting the search as postponed.
    pub(super) fn answer(
        &mut self,
        name: &str,
        play: &Play,
        claim: ClaimId,
    ) -> Option<SearchResult> {
        let program = about(&play.program, claim);
        let question = Question {
            within: Within::default(),
            ..question(play, &program)
        };

        let claim_name = &play.program.claims[claim].name;
        let subject = format!("{name} ({})", play.protocol);
        let description = format!("whether `{claim_name}` always holds");

        let key = key(&("answer", &question, play.budget.states));
        let cached = self
            .known
            .facts
            .get(&key)
            .or_else(|| self.kept.facts.get(&key))
            .cloned();
        let is_cached = cached.is_some();

        let result = match cached {
            Some(result) => result,
            None if self.is_over => {
                self.unsearched += 1;
                return None;
            }
            None => {
                let name = format!("{subject}: {description}");
                SearchResult::of(&self.search_far(&name, play, &question), &program)
            }
        };

        if self.is_over && !is_cached {
            self.unsearched += 1;
            return None;
        }

        self.conclude(&subject, &description, &key, result.clone(), is_cached);
        Some(result)
    }

    /// Searches a scene. Returns `None` after reporting a violation that the scene does not expect.
    fn search_scene(&mut self, name: &str, play: &Play) -> Option<SearchResult> {
        let mut program = program(play);
        let mut finding = self.run_scene(name, play, &program);
        // A step claim may stop the search before the requested claim is violated; see
        // `program_to_search`.
        if matches!(program, Cow::Owned(_))
            && breaks_a_step(&finding, &program)
            && asked_for(play, &finding).is_none()
        {
            program = Cow::Owned(with_claims(&program, |_, claim| claim.never().is_none()));
            finding = self.run_scene(name, play, &program);
        }

        let mut result = SearchResult::of(&finding, &program);
        result.run = written(play, asked_for(play, &finding));

        if let Some(broken) = &finding.broken {
            if !may_break(play, &broken.violation) {
                self.report_scene(play, &program, &finding);
                return None;
            }
            result.repeats_from = broken.endless.as_ref().map(|endless| endless.repeats_from);

            // The search stopped at the violation, so it has not seen the states beyond it.
            let is_missing = result.run.is_empty() && play.find.is_some();
            if is_missing || play.endings.is_some() {
                result = self.search_beyond(name, play, &program, result);
            }
        }

        if play.endings.is_some() {
            result.endings = endings::find(play, &result.outcomes);
        }
        Some(result)
    }

    /// Searches a scene again without the claims that may be violated, and merges the result with
    /// `first_result`.
    fn search_beyond(
        &mut self,
        name: &str,
        play: &Play,
        program: &Program,
        first_result: SearchResult,
    ) -> SearchResult {
        let program = with_claims(program, |_, claim| {
            matches!(claim.kind, ClaimKind::Goal | ClaimKind::Possible)
        });
        let finding = self.run_scene(name, play, &program);
        let run = if first_result.run.is_empty() {
            written(play, asked_for(play, &finding))
        } else {
            first_result.run
        };
        SearchResult {
            run,
            broken: first_result.broken,
            repeats_from: first_result.repeats_from,
            ..SearchResult::of(&finding, &program)
        }
    }

    /// Reports a violation that a scene does not expect.
    fn report_scene(&mut self, play: &Play, program: &Program, finding: &Finding) {
        let Some(broken) = &finding.broken else {
            return;
        };
        self.broken.insert(play.protocol.clone());

        // Only the exhaustive search is breadth-first.
        let is_shortest = finding.counted == Unit::States;
        let question = question(play, program);
        let mut error = violations::broken(&question, broken, &play.place, is_shortest);

        if let Violation::Claim(claim) = broken.violation
            && play.find.is_none()
            && finding.counted != Unit::Runs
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
    fn search_struck(&mut self, name: &str, play: &Play) -> SearchResult {
        let without_step_claims = with_claims(&play.program, |_, claim| claim.never().is_none());
        let mut finding = self.run_scene(name, play, &without_step_claims);
        let mut claims = play.program.claims.iter();
        if finding.broken.is_none() && claims.any(|claim| claim.never().is_some()) {
            finding = self.run_scene(name, play, &play.program);
        }

        let run = finding.broken.as_ref().map(|broken| &broken.moves[..]);
        let run = written(play, run);
        SearchResult {
            run,
            ..SearchResult::of(&finding, &play.program)
        }
    }

    /// Looks for the requested run within the bounds of the protocol's own searches. Most such runs
    /// fit in them, and without bounds a search may never end. Returns `None` if this shortcut does
    /// not apply or finds nothing.
    fn run_within(&mut self, name: &str, play: &Play, spec: &Question<'_>) -> Option<Finding> {
        let search_bounds = bounds_of(play);

        let needs_unbounded_search = play.find.as_ref().is_some_and(|find| {
            let kind = &spec.rules.program.claims[find.claim].kind;
            find.is_dare || matches!(kind, ClaimKind::Eventually | ClaimKind::Possible)
        });

        if !looks_for_a_run(play) || search_bounds.is_everything() || needs_unbounded_search {
            return None;
        }

        let spec = Question {
            within: search_bounds,
            ..spec.clone()
        };
        let finding = self.ask(name, &spec, Method::Every, bounds(SCENE_ENDLESS));
        let is_found = finding.broken.is_some() || asked_for(play, &finding).is_some();
        is_found.then_some(finding)
    }

    /// Chooses a search method for a scene and runs it: exhaustive if possible, random walks if
    /// there are too many states, or timed runs if that is how the protocol is searched.
    fn run_scene(&mut self, name: &str, play: &Play, program: &Program) -> Finding {
        let question = question(play, program);
        if let Some(finding) = self.run_within(name, play, &question) {
            return finding;
        }

        let find = play.find.as_ref();
        let requested_kind = find.map(|find| &program.claims[find.claim].kind);

        match requested_kind {
            Some(ClaimKind::Eventually) => {
                let method = Method::Fair { fair_losses: false };
                return self.ask(name, &question, method, bounds(FIND_STATES));
            }
            Some(ClaimKind::Possible) => {
                return self.ask(name, &question, Method::Every, bounds(FIND_STATES));
            }
            _ if is_on_a_clock(play) => {
                let method = Method::Timed(SCENE_RUNS);
                return self.ask(name, &question, method, bounds(STATES_MAX));
            }
            _ if find.is_some_and(|find| find.is_dare) => {
                return self.search_dare(name, play, &question);
            }
            _ => {}
        }

        let scene_limits = Bounds {
            bytes: SCENE_BYTES,
            endless: requested_kind.map_or(SCENE_ENDLESS, |_| usize::MAX),
            ..bounds(play.budget.states as usize)
        };
        let finding = self.ask(name, &question, Method::Every, scene_limits);

        if finding.complete || finding.broken.is_some() {
            return finding;
        }

        let walks = Method::Orders(play.budget.orders);
        let walks = self.ask(name, &question, walks, bounds(STATES_MAX));
        if play.find.is_none() || walks.broken.is_some() || asked_for(play, &walks).is_some() {
            return walks;
        }

        // Random walks have not found the run that the scene asks for, so it must be rare.
        self.search_far(name, play, &question)
    }

    /// Searches for the fewest moves that win a dare. If the state space is infinite, only the runs
    /// within the protocol's bounds are searched to their end.
    fn search_dare(&mut self, name: &str, play: &Play, spec: &Question<'_>) -> Finding {
        let search_bounds = bounds_of(play);
        if search_bounds.is_everything() {
            return self.search_far(name, play, spec);
        }

        // Readers are not bound by `clicks 4`, so only a search without bounds can prove that a run
        // is the shortest, or that there is none.
        let budget = Bounds {
            endless: SCENE_ENDLESS,
            ..bounds(play.budget.states as usize)
        };
        let unbounded = self.ask(name, spec, Method::Every, budget);
        if unbounded.complete || unbounded.broken.is_some() || self.is_over {
            return unbounded;
        }

        let spec = Question {
            within: search_bounds,
            ..spec.clone()
        };
        let bounded = self.search_far(name, play, &spec);
        if bounded.broken.is_none() && asked_for(play, &unbounded).is_some() {
            return unbounded;
        }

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
    fn search_far(&mut self, name: &str, play: &Play, spec: &Question<'_>) -> Finding {
        let limits = bounds(FIND_STATES.max(play.budget.states as usize));
        let early_limits = Bounds {
            endless: SCENE_ENDLESS,
            ..limits
        };

        let finding = self.ask(name, spec, Method::Every, early_limits);
        if finding.unbounded.is_none() || asked_for(play, &finding).is_some() || self.is_over {
            return finding;
        }

        let states = grouped(limits.states as u64);
        let name = format!("{name} (endless; stops at {states} states)");
        self.ask(&name, spec, Method::Every, limits)
    }
}

/// Returns whether the finding violates a `never` claim, which is about a step, not a state.
fn breaks_a_step(finding: &Finding, program: &Program) -> bool {
    match finding.broken.as_ref().map(|broken| &broken.violation) {
        Some(Violation::Claim(claim)) => program.claims[*claim].never().is_some(),
        _ => false,
    }
}

/// Returns whether a scene is allowed this violation: it asks for it with `find`, or it removes or
/// adds lines to show what goes wrong. Runtime errors are never allowed.
fn may_break(play: &Play, violation: &Violation) -> bool {
    match violation {
        Violation::Claim(claim) => {
            !play.is_whole() || play.find.as_ref().is_some_and(|find| find.claim == *claim)
        }
        Violation::Error(_) => false,
    }
}

/// Returns the cache key of a scene. The nesting and order of the tuples are part of the stored
/// format; see [`crate::verify::cache`].
fn key_of(play: &Play) -> String {
    let seeds: Vec<u32> = play.timings.iter().map(|timing| timing.seed).collect();

    // Keys predate the single list of claims, so a claim is identified by its kind and its index in
    // the JSON list for that kind.
    let input = play.find.as_ref().map(|find| {
        let index = play.program.place_in_json(find.claim);
        match play.program.claims[find.claim].kind {
            ClaimKind::Never(_) => json!({ "step": index }),
            ClaimKind::Eventually => json!({ "eventually": index }),
            ClaimKind::Possible => json!({ "possible": index }),
            _ => Value::from(index),
        }
    });

    let search_input = (
        question(play, &play.program),
        is_on_a_clock(play),
        play.budget,
    );
    // Only the runs stored for endings depend on seeds, so other scenes keep their key when those
    // change.
    let endings = play
        .endings
        .as_ref()
        .map(|_| (seeds, &play.opening, play.faults));
    let input = (
        search_input,
        (input, play.changed.is_some()),
        (play.is_whole(), endings),
    );

    let expected_violations = shown_broken(play);
    let names: Vec<&str> = expected_violations
        .iter()
        .map(|id| play.program.claims[*id].name.as_str())
        .collect();
    // An empty list is left out, not serialized as `[]`. Existing keys depend on that.
    if names.is_empty() {
        key(&input)
    } else {
        key(&(input, names))
    }
}

/// Returns whether a scene is checked by timed runs: it plays automatically, and all searches of
/// its protocol are timed, which means that the protocol relies on durations.
pub(super) fn is_on_a_clock(play: &Play) -> bool {
    let searches = &play.program.searches;
    let is_timed = searches
        .iter()
        .all(|search| matches!(search.runs, Runs::Timed(_)));
    play.drive == Drive::Auto && play.find.is_none() && is_timed && !searches.is_empty()
}

/// Encodes a run for the cache. The result is empty if there is no run.
fn written(play: &Play, run: Option<&[Move]>) -> Vec<u32> {
    let Some(run) = run else { return Vec::new() };
    let rules = play.rules();
    let start = play.searched();
    let run = moves::with_few_copies(rules, &start, play.drive, run);
    moves::written(rules, &start, play.drive, &run).unwrap_or_default()
}

/// Replays the runs in a cached result, and returns whether they still show what they were cached
/// for.
fn is_sound(play: &Play, result: &SearchResult) -> bool {
    let is_run_valid = play.find.as_ref().is_none_or(|find| {
        let program = program(play);
        let question = question(play, &program);

        let run = moves::read(question.rules, &question.start, question.drive, &result.run);
        let Some(run) = run.filter(|run| !run.is_empty()) else {
            // Only a dare may have no run: then it cannot be won, or no win was found.
            return find.is_dare && result.run.is_empty();
        };
        match program.claims[find.claim].kind {
            ClaimKind::Goal => holds_after(&question, find.claim, &run) == Some(true),
            ClaimKind::Eventually => repeats(&question, &run, result.repeats_from),
            ClaimKind::Possible => is_stuck(&question, find.claim, &run),
            _ => goes_wrong(&question, &Violation::Claim(find.claim), &run),
        }
    });

    let mut endings = result.endings.iter();
    is_run_valid && endings.all(|(ending, run)| endings::of(play, run).as_ref() == Some(ending))
}

/// Returns whether a run ends in the state in which it was after `loop_start` moves.
fn repeats(spec: &Question<'_>, run: &[Move], loop_start: Option<usize>) -> bool {
    let Some((prefix, cycle)) = loop_start.and_then(|loop_start| run.split_at_checked(loop_start))
    else {
        return false;
    };
    let Question {
        rules,
        start,
        drive,
        ..
    } = spec;

    let mut world = start.clone();
    let mut hash_after = |moves: &[Move]| {
        let is_played = moves::replay(*rules, &mut world, moves, *drive).is_ok();
        is_played.then(|| hash_of(&world, rules.program.keeps_order()))
    };

    let before = hash_after(prefix);
    before.is_some() && before == hash_after(cycle)
}

/// Returns whether a `possible` claim can no longer come true at the end of a run.
fn is_stuck(spec: &Question<'_>, claim: ClaimId, run: &[Move]) -> bool {
    let mut start = spec.start.clone();
    if moves::replay(spec.rules, &mut start, run, spec.drive).is_err() {
        return false;
    }

    let program = with_claims(spec.rules.program, |id, _| id == claim);

    let rules = Rules {
        program: &program,
        ..spec.rules
    };
    let spec = Question {
        rules,
        start,
        ..spec.clone()
    };

    let never_cancel = &mut |_, _| ControlFlow::Continue(());
    let finding = checker::search(&spec, Method::Every, bounds(FIND_STATES), never_cancel);

    // An empty counterexample means that the state at the end of the run is itself the dead end.
    finding.broken.as_ref().is_some_and(|counterexample| {
        counterexample.violation == Violation::Claim(claim) && counterexample.moves.is_empty()
    })
}

/// Returns the run that reaches the goal, or violates the claim, that the scene names in `find`.
fn asked_for<'f>(play: &Play, finding: &'f Finding) -> Option<&'f [Move]> {
    let claim = play.find.as_ref()?.claim;
    match &finding.broken {
        Some(broken) if broken.violation == Violation::Claim(claim) => Some(&broken.moves),
        _ => finding.goals.get(&claim).map(Vec::as_slice),
    }
}

/// Returns the program to search for a scene. If the scene asks for a counterexample to a claim,
/// all claims that might be violated first are removed, except `never` claims about a single
/// register.
///
/// Those stay because the pruning of dead messages depends on them ([`crate::checker`]): without
/// them no message is dead, and there may be ten times as many states. A search checks them on each
/// step that it takes. So if it finishes, or violates the invariant first, it has pruned only
/// messages that are really dead, and its answer is right: a shortest run, or none at all. If a
/// step violates one of them first, as may happen in a scene that leaves out lines, nothing is
/// known about what follows, and the search is repeated without them.
fn program(play: &Play) -> Cow<'_, Program> {
    let requested = play.find.as_ref().map(|find| find.claim);
    if let Some(requested) = requested
        && play.program.claims[requested].kind != ClaimKind::Goal
    {
        return Cow::Owned(about(&play.program, requested));
    }

    let expected_violations = shown_broken(play);
    if expected_violations.is_empty() {
        return Cow::Borrowed(&play.program);
    }
    Cow::Owned(with_claims(&play.program, |id, _| {
        !expected_violations.contains(&id)
    }))
}

/// Returns the program without the claims whose violation might stop the search before that of
/// `target` is found.
fn about(program: &Program, target: ClaimId) -> Program {
    let kind = &program.claims[target].kind;
    with_claims(program, |id, claim| match claim.kind {
        _ if id == target => true,
        ClaimKind::Invariant => false,
        ClaimKind::Never(_) => *kind == ClaimKind::Invariant && claim.register.is_some(),
        _ => claim.kind != *kind,
    })
}

/// Returns the claims that a scene with an unmodified protocol is meant to violate: a sentence of
/// its story waits for the violation, or a quiz answer depends on it.
fn shown_broken(play: &Play) -> BTreeSet<ClaimId> {
    if !play.is_whole() {
        return BTreeSet::new();
    }

    let narrated = play.story.beats.iter().filter(|beat| beat.say.is_some());
    let until = narrated.flat_map(|beat| &beat.until);
    let broken = until.filter_map(|until| match until {
        Until::Holds(claim, false) => play.program.claim(&claim.name),
        _ => None,
    });

    let quiz_claims = play.answers.iter().filter_map(Answer::asks_search);
    broken.chain(quiz_claims).collect()
}

/// Returns the search bounds of a scene: those of its protocol, or none if it looks for a run.
fn within(play: &Play) -> Within {
    if looks_for_a_run(play) {
        Within::default()
    } else {
        bounds_of(play)
    }
}

/// Returns whether the search has to produce a run: one named by `find`, or one that shows what
/// goes wrong in a variant.
fn looks_for_a_run(play: &Play) -> bool {
    play.find.is_some() || play.changed.is_some()
}

/// Returns the loosest bounds among the exhaustive searches of the scene's protocol.
fn bounds_of(play: &Play) -> Within {
    let searches = play
        .program
        .searches
        .iter()
        .filter(|search| search.runs == Runs::Every);
    Within {
        clicks: searches.clone().filter_map(|search| search.clicks).max(),
        per_channel: searches.filter_map(|search| search.per_channel).max(),
    }
}

/// Returns the spec for searching everything that the readers of a scene can do.
fn question<'a>(play: &'a Play, program: &'a Program) -> Question<'a> {
    let find = play.find.as_ref();
    let requested_kind = find.map(|find| &play.program.claims[find.claim].kind);
    Question {
        rules: Rules {
            program,
            cluster: &play.cluster,
        },
        start: play.searched(),
        drive: play.drive,
        faults: Faults {
            crashes: play.faults.has(Fault::Kill),
            restarts: play.faults.has(Fault::Restart),
            duplicates: play.faults.has(Fault::Duplicate),
            // An isolated actor loses messages, and a reader can arrange for it to lose just one.
            losses: play.faults.has(Fault::Drop) || play.faults.has(Fault::Heal),
            isolates: play.faults.has(Fault::Isolate) || play.faults.has(Fault::Split),
        },
        within: within(play),
        possibles: requested_kind == Some(&ClaimKind::Possible),
        reduced: true,
    }
}
