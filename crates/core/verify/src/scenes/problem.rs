//! Translates a scene into the terms of the model checker: which moves are possible, how far to
//! search, and which claims count.

use crate::scenes::SceneProblem;
use checker::finding::{Finding, Violation};
use checker::spec::{Faults, SearchBounds, SearchSpec};
use protocol::ablation::retain_claims;
use protocol::ast::Runs;
use protocol::claim::ClaimKind;
use protocol::program::{ClaimId, Program};
use scene::answer::Answer;
use scene::play::Play;
use simulation::fault::Fault;
use simulation::moves::Move;
use simulation::settle::Drive;
use simulation::world::Rules;
use std::borrow::Cow;
use std::collections::BTreeSet;
use story::Until;

impl<'a> SceneProblem<'a> {
    /// Returns the spec for searching everything that the readers of a scene can do.
    pub fn spec(self, program: &'a Program) -> SearchSpec<'a> {
        let play = self.play;
        let requested_kind = play.requested_claim().map(|claim| &claim.kind);
        SearchSpec {
            rules: Rules {
                program,
                cluster: play.cluster(),
            },
            start: play.search_start_world(),
            drive: play.drive(),
            faults: faults_of_scene(play),
            within: self.bounds(),
            possibles: requested_kind == Some(&ClaimKind::Possible),
            reduced: true,
        }
    }

    /// Returns the search bounds of a scene: those of its protocol, or none if it looks for a run.
    pub fn bounds(self) -> SearchBounds {
        if self.must_produce_run() {
            SearchBounds::default()
        } else {
            self.protocol_bounds()
        }
    }

    /// Returns the loosest bounds among the exhaustive searches of the scene's protocol.
    pub fn protocol_bounds(self) -> SearchBounds {
        let searches = self
            .play
            .program()
            .searches
            .iter()
            .filter(|search| search.runs == Runs::Every);
        SearchBounds {
            clicks: searches.clone().filter_map(|search| search.clicks).max(),
            per_channel: searches.filter_map(|search| search.per_channel).max(),
        }
    }

    /// Returns whether the search has to produce a run: one named by `find`, or one that shows what
    /// goes wrong in a variant.
    pub fn must_produce_run(self) -> bool {
        self.play.search().query().is_some() || self.play.variant_label().is_some()
    }

    /// Returns whether a scene is checked by timed runs: it plays automatically, and all searches
    /// of its protocol are timed, which means that the protocol relies on durations.
    pub fn uses_timed_runs(self) -> bool {
        let play = self.play;
        let searches = &play.program().searches;
        let is_timed = searches
            .iter()
            .all(|search| matches!(search.runs, Runs::Timed(_)));
        play.drive() == Drive::Auto
            && play.search().query().is_none()
            && is_timed
            && !searches.is_empty()
    }

    /// Returns the program to search for a scene. If the scene asks for a counterexample to a
    /// claim, all claims that might be violated first are removed, except `never` claims about a
    /// single register.
    ///
    /// Those stay because the pruning of dead messages depends on them ([`checker`]): without them
    /// no message is dead, and there may be ten times as many states. A search checks them on each
    /// step that it takes. So if it finishes, or violates the invariant first, it has pruned only
    /// messages that are really dead, and its answer is right: a shortest run, or none at all. If a
    /// step violates one of them first, as may happen in a scene that leaves out lines, nothing is
    /// known about what follows, and the search is repeated without them.
    pub fn program_to_search(self) -> Cow<'a, Program> {
        let play = self.play;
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

        let expected_violations = self.claims_expected_to_fail();
        if expected_violations.is_empty() {
            return Cow::Borrowed(play.program());
        }
        Cow::Owned(retain_claims(play.program(), |id, _| {
            !expected_violations.contains(&id)
        }))
    }

    /// Returns the claims that a scene with an unmodified protocol is meant to violate: a sentence
    /// of its story waits for the violation, or a quiz answer depends on it.
    pub fn claims_expected_to_fail(self) -> BTreeSet<ClaimId> {
        let play = self.play;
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

    /// Returns whether a scene is allowed this violation: it asks for it with `find`, or it removes
    /// or adds lines to show what goes wrong. Runtime errors are never allowed.
    pub fn expects(self, violation: &Violation) -> bool {
        match violation {
            Violation::Claim(claim) => {
                !self.play.switches().is_unmodified()
                    || self
                        .play
                        .search()
                        .query()
                        .is_some_and(|find| find.claim == *claim)
            }
            Violation::Error(_) => false,
        }
    }

    /// Returns the run that reaches the goal, or violates the claim, that the scene names in
    /// `find`.
    pub fn requested_run(self, finding: &Finding) -> Option<&[Move]> {
        let claim = self.play.search().query()?.claim;
        match &finding.counterexample {
            Some(broken) if broken.violation == Violation::Claim(claim) => Some(&broken.moves),
            _ => finding.goals.get(&claim).map(Vec::as_slice),
        }
    }
}

/// Returns the program without the claims whose violation might stop the search before that of
/// `target` is found.
pub(super) fn without_claims_that_may_mask(program: &Program, target: ClaimId) -> Program {
    let kind = &program.claims[target].kind;
    retain_claims(program, |id, claim| match claim.kind {
        _ if id == target => true,
        ClaimKind::Invariant => false,
        ClaimKind::Never(_) => *kind == ClaimKind::Invariant && claim.register.is_some(),
        _ => claim.kind != *kind,
    })
}

/// Returns the faults that the readers of a scene can cause.
pub(crate) fn faults_of_scene(play: &Play) -> Faults {
    Faults {
        crashes: play.faults().contains(Fault::Kill),
        restarts: play.faults().contains(Fault::Restart),
        duplicates: play.faults().contains(Fault::Duplicate),
        // An isolated actor loses messages, and a reader can arrange for it to lose just one.
        losses: play.faults().contains(Fault::Drop) || play.faults().contains(Fault::Heal),
        isolates: play.faults().contains(Fault::Isolate) || play.faults().contains(Fault::Split),
    }
}
