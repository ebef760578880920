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

/// The maximum size in bytes of a search of a scene, before random walks take over.
const SCENE_BYTES: usize = 1 << 28;
/// The maximum number of states of a scene that would never end, before random walks take over.
const SCENE_ENDLESS: usize = 20_000;
/// The maximum number of states that are searched for a run that a scene asks for.
const FIND_STATES: usize = 3_000_000;
/// The number of runs for a scene whose protocol is searched on a clock.
const SCENE_RUNS: u32 = 2_000;

impl Session<'_, '_> {
    /// The result of searching a scene, unless it breaks a claim, which is reported, or is left for
    /// later, which is counted.
    pub(super) fn scene(&mut self, name: &str, play: &Play) -> Option<SearchResult> {
        if costs::are_too_large(&play.program, &play.cluster, &play.place, self.diagnostics)
            | costs::of_judges_are_too_large(play, self.diagnostics)
        {
            return None;
        }

        let subject = format!("{name} ({})", play.protocol);
        let what = format!("what readers can do{}", at_most(within(play)));
        let key = key_of(play);

        let known = self
            .known
            .facts
            .get(&key)
            .or_else(|| self.kept.facts.get(&key));
        if let Some(facts) = known.filter(|facts| is_sound(play, facts)).cloned() {
            self.conclude(&subject, &what, &key, facts.clone(), true);
            return Some(facts);
        }

        // If a protocol breaks a claim, so do its scenes, and that has been reported.
        if self.is_over || (play.is_whole() && self.broken.contains(&play.protocol)) {
            self.unsearched += 1;
            return None;
        }

        let name = format!("{subject}: {what}");

        let facts = if play.changed.is_some() && play.find.is_none() {
            self.search_struck(&name, play)
        } else {
            self.search_scene(&name, play)?
        };

        if self.is_over {
            self.unsearched += 1;
            return None;
        }

        self.conclude(&subject, &what, &key, facts.clone(), false);
        Some(facts)
    }

    /// Searches all runs of a scene for one that breaks a claim, because the answer to a question
    /// depends on it. `None` if that is left for later, which is counted.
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

        let asked = &play.program.claims[claim].name;
        let subject = format!("{name} ({})", play.protocol);
        let what = format!("whether `{asked}` always holds");

        let key = key(&("answer", &question, play.budget.states));
        let known = self
            .known
            .facts
            .get(&key)
            .or_else(|| self.kept.facts.get(&key))
            .cloned();
        let is_kept = known.is_some();

        let facts = match known {
            Some(facts) => facts,
            None if self.is_over => {
                self.unsearched += 1;
                return None;
            }
            None => {
                let name = format!("{subject}: {what}");
                SearchResult::of(&self.search_far(&name, play, &question), &program)
            }
        };

        if self.is_over && !is_kept {
            self.unsearched += 1;
            return None;
        }

        self.conclude(&subject, &what, &key, facts.clone(), is_kept);
        Some(facts)
    }

    /// Searches a scene. `None` if it breaks a claim, which has then been reported.
    fn search_scene(&mut self, name: &str, play: &Play) -> Option<SearchResult> {
        let mut program = program(play);
        let mut finding = self.run_scene(name, play, &program);
        // A claim about steps may stop the search before the one that the scene asks for breaks.
        if matches!(program, Cow::Owned(_))
            && breaks_a_step(&finding, &program)
            && asked_for(play, &finding).is_none()
        {
            program = Cow::Owned(with_claims(&program, |_, claim| claim.never().is_none()));
            finding = self.run_scene(name, play, &program);
        }

        let mut facts = SearchResult::of(&finding, &program);
        facts.run = written(play, asked_for(play, &finding));

        if let Some(broken) = &finding.broken {
            if !may_break(play, &broken.violation) {
                self.report_scene(play, &program, &finding);
                return None;
            }
            facts.repeats_from = broken.endless.as_ref().map(|endless| endless.repeats_from);

            // The search ended there, so it has not seen anything beyond.
            let is_missing = facts.run.is_empty() && play.find.is_some();
            if is_missing || play.endings.is_some() {
                facts = self.search_beyond(name, play, &program, facts);
            }
        }

        if play.endings.is_some() {
            facts.endings = endings::find(play, &facts.outcomes);
        }
        Some(facts)
    }

    /// Searches a scene again without the claims that may break, and adds what that finds.
    fn search_beyond(
        &mut self,
        name: &str,
        play: &Play,
        program: &Program,
        before: SearchResult,
    ) -> SearchResult {
        let program = with_claims(program, |_, claim| {
            matches!(claim.kind, ClaimKind::Goal | ClaimKind::Possible)
        });
        let beyond = self.run_scene(name, play, &program);
        let run = if before.run.is_empty() {
            written(play, asked_for(play, &beyond))
        } else {
            before.run
        };
        SearchResult {
            run,
            broken: before.broken,
            repeats_from: before.repeats_from,
            ..SearchResult::of(&beyond, &program)
        }
    }

    /// Reports a claim that a scene breaks although it should not.
    fn report_scene(&mut self, play: &Play, program: &Program, finding: &Finding) {
        let Some(broken) = &finding.broken else {
            return;
        };
        self.broken.insert(play.protocol.clone());

        let is_shortest = finding.counted == Unit::States;
        let question = question(play, program);
        let mut mistake = violations::broken(&question, broken, &play.place, is_shortest);

        if let Violation::Claim(claim) = broken.violation
            && play.find.is_none()
            && finding.counted != Unit::Runs
        {
            let name = &program.claims[claim].name;
            let hint = format!("\nTo show this run on the slide, write `find = \"{name}\"`");
            mistake.help.get_or_insert_default().text.push_str(&hint);
        }

        self.diagnostics.push(mistake);
    }

    /// Finds what breaks in a scene that leaves out a line: an invariant of states if possible,
    /// because protocols are designed for those; otherwise a claim about steps.
    fn search_struck(&mut self, name: &str, play: &Play) -> SearchResult {
        let of_states = with_claims(&play.program, |_, claim| claim.never().is_none());
        let mut finding = self.run_scene(name, play, &of_states);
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

    /// Looks for a run within the bounds that the searches of its protocol have. It may be longer,
    /// but most are not, and without bounds a search may never end.
    fn run_within(&mut self, name: &str, play: &Play, question: &Question<'_>) -> Option<Finding> {
        let within = bounds_of(play);

        let is_shortest_or_endless = play.find.as_ref().is_some_and(|find| {
            let kind = &question.rules.program.claims[find.claim].kind;
            find.is_dare || matches!(kind, ClaimKind::Eventually | ClaimKind::Possible)
        });

        if !looks_for_a_run(play) || within.is_everything() || is_shortest_or_endless {
            return None;
        }

        let question = Question {
            within,
            ..question.clone()
        };
        let finding = self.ask(name, &question, Method::Every, bounds(SCENE_ENDLESS));
        let is_found = finding.broken.is_some() || asked_for(play, &finding).is_some();
        is_found.then_some(finding)
    }

    /// Searches every order, or many random ones if there are too many, or runs on a clock if that
    /// is how the protocol is searched.
    fn run_scene(&mut self, name: &str, play: &Play, program: &Program) -> Finding {
        let question = question(play, program);
        if let Some(finding) = self.run_within(name, play, &question) {
            return finding;
        }

        let find = play.find.as_ref();
        let found = find.map(|find| &program.claims[find.claim].kind);

        match found {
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

        let small = Bounds {
            bytes: SCENE_BYTES,
            endless: found.map_or(SCENE_ENDLESS, |_| usize::MAX),
            ..bounds(play.budget.states as usize)
        };
        let finding = self.ask(name, &question, Method::Every, small);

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

    /// Searches for the fewest moves that win a dare. If readers can go on for ever, only the runs
    /// within the bounds of the protocol are searched to their end.
    fn search_dare(&mut self, name: &str, play: &Play, question: &Question<'_>) -> Finding {
        let within = bounds_of(play);
        if within.is_everything() {
            return self.search_far(name, play, question);
        }

        // Readers are not bound by `clicks 4`, so only a search without bounds can prove that a run
        // is the shortest, or that there is none.
        let budget = Bounds {
            endless: SCENE_ENDLESS,
            ..bounds(play.budget.states as usize)
        };
        let near = self.ask(name, question, Method::Every, budget);
        if near.complete || near.broken.is_some() || self.is_over {
            return near;
        }

        let question = Question {
            within,
            ..question.clone()
        };
        let bounded = self.search_far(name, play, &question);
        if bounded.broken.is_none() && asked_for(play, &near).is_some() {
            return near;
        }

        Finding {
            complete: false,
            depth: near.depth,
            states: near.states.max(bounded.states),
            ..bounded
        }
    }

    /// Searches up to [`FIND_STATES`] states. If the search can never end, its progress line says
    /// so, and it stops early once it has the run that the scene asks for.
    fn search_far(&mut self, name: &str, play: &Play, question: &Question<'_>) -> Finding {
        let far = bounds(FIND_STATES.max(play.budget.states as usize));
        let until_endless = Bounds {
            endless: SCENE_ENDLESS,
            ..far
        };

        let finding = self.ask(name, question, Method::Every, until_endless);
        if finding.unbounded.is_none() || asked_for(play, &finding).is_some() || self.is_over {
            return finding;
        }

        let states = grouped(far.states as u64);
        let name = format!("{name} (endless; stops at {states} states)");
        self.ask(&name, question, Method::Every, far)
    }
}

fn breaks_a_step(finding: &Finding, program: &Program) -> bool {
    match finding.broken.as_ref().map(|broken| &broken.violation) {
        Some(Violation::Claim(claim)) => program.claims[*claim].never().is_some(),
        _ => false,
    }
}

/// Whether a scene may break a claim: it shows how that breaks, or what breaks if some lines are
/// left out or put in.
fn may_break(play: &Play, violation: &Violation) -> bool {
    match violation {
        Violation::Claim(claim) => {
            !play.is_whole() || play.find.as_ref().is_some_and(|find| find.claim == *claim)
        }
        Violation::Error(_) => false,
    }
}

/// The hash of everything that a verdict about a scene depends on.
fn key_of(play: &Play) -> String {
    let seeds: Vec<u32> = play.timings.iter().map(|timing| timing.seed).collect();

    // This format is older than the single list of claims.
    let asked = play.find.as_ref().map(|find| {
        let nth = play.program.place_in_json(find.claim);
        match play.program.claims[find.claim].kind {
            ClaimKind::Never(_) => json!({ "step": nth }),
            ClaimKind::Eventually => json!({ "eventually": nth }),
            ClaimKind::Possible => json!({ "possible": nth }),
            _ => Value::from(nth),
        }
    });

    let own = (
        question(play, &play.program),
        is_on_a_clock(play),
        play.budget,
    );
    let endings = play
        .endings
        .as_ref()
        .map(|_| (seeds, &play.opening, play.faults));
    let asked = (
        own,
        (asked, play.changed.is_some()),
        (play.is_whole(), endings),
    );

    let shown = shown_broken(play);
    let names: Vec<&str> = shown
        .iter()
        .map(|id| play.program.claims[*id].name.as_str())
        .collect();
    if names.is_empty() {
        key(&asked)
    } else {
        key(&(asked, names))
    }
}

/// Whether a scene is searched on a clock: it acts by itself, and its protocol depends on
/// durations, because all its searches are on a clock.
pub(super) fn is_on_a_clock(play: &Play) -> bool {
    let searches = &play.program.searches;
    let is_timed = searches.iter().all(|it| matches!(it.runs, Runs::Timed(_)));
    play.drive == Drive::Auto && play.find.is_none() && is_timed && !searches.is_empty()
}

/// A run as it is stored; empty if there is none.
fn written(play: &Play, run: Option<&[Move]>) -> Vec<u32> {
    let Some(run) = run else { return Vec::new() };
    let rules = play.rules();
    let start = play.searched();
    let run = moves::with_few_copies(rules, &start, play.drive, run);
    moves::written(rules, &start, play.drive, &run).unwrap_or_default()
}

/// Whether the stored runs still do what they were stored for.
fn is_sound(play: &Play, facts: &SearchResult) -> bool {
    let finds = play.find.as_ref().is_none_or(|find| {
        let program = program(play);
        let question = question(play, &program);

        let run = moves::read(question.rules, &question.start, question.drive, &facts.run);
        let Some(run) = run.filter(|run| !run.is_empty()) else {
            return find.is_dare && facts.run.is_empty();
        };
        match program.claims[find.claim].kind {
            ClaimKind::Goal => holds_after(&question, find.claim, &run) == Some(true),
            ClaimKind::Eventually => repeats(&question, &run, facts.repeats_from),
            ClaimKind::Possible => is_stuck(&question, find.claim, &run),
            _ => goes_wrong(&question, &Violation::Claim(find.claim), &run),
        }
    });

    let mut endings = facts.endings.iter();
    finds && endings.all(|(ending, run)| endings::of(play, run).as_ref() == Some(ending))
}

/// Whether a run returns at its end to the state in which it was before the moves that repeat.
fn repeats(question: &Question<'_>, run: &[Move], from: Option<usize>) -> bool {
    let Some((once, again)) = from.and_then(|from| run.split_at_checked(from)) else {
        return false;
    };
    let Question {
        rules,
        start,
        drive,
        ..
    } = question;

    let mut world = start.clone();
    let mut after = |moves: &[Move]| {
        let is_played = moves::replay(*rules, &mut world, moves, *drive).is_ok();
        is_played.then(|| hash_of(&world, rules.program.keeps_order()))
    };

    let before = after(once);
    before.is_some() && before == after(again)
}

/// Whether something is no longer possible at the end of a run.
fn is_stuck(question: &Question<'_>, claim: ClaimId, run: &[Move]) -> bool {
    let mut start = question.start.clone();
    if moves::replay(question.rules, &mut start, run, question.drive).is_err() {
        return false;
    }

    let program = with_claims(question.rules.program, |id, _| id == claim);

    let rules = Rules {
        program: &program,
        ..question.rules
    };
    let question = Question {
        rules,
        start,
        ..question.clone()
    };

    let goes_on = &mut |_, _| ControlFlow::Continue(());
    let found = checker::search(&question, Method::Every, bounds(FIND_STATES), goes_on);

    found
        .broken
        .as_ref()
        .is_some_and(|it| it.violation == Violation::Claim(claim) && it.moves.is_empty())
}

/// The run that reaches the goal, or breaks the claim, that the scene asks for.
fn asked_for<'f>(play: &Play, finding: &'f Finding) -> Option<&'f [Move]> {
    let claim = play.find.as_ref()?.claim;
    match &finding.broken {
        Some(broken) if broken.violation == Violation::Claim(claim) => Some(&broken.moves),
        _ => finding.goals.get(&claim).map(Vec::as_slice),
    }
}

/// The program that is searched for a scene. If the scene asks how a claim breaks, everything that
/// might break before it is left out, except claims about what never happens to a single register.
///
/// Those stay because dead messages depend on them ([`crate::checker`]): without them no message is
/// dead, and there may be ten times as many states. A search checks them on each step that it
/// takes. So if it finishes, or breaks the invariant first, it has removed only messages that are
/// really dead, and its answer is right: a shortest run, or none at all. If a step breaks one of
/// them first, as may happen in a scene that leaves out lines, nothing is known about what follows,
/// and the search is repeated without them.
fn program(play: &Play) -> Cow<'_, Program> {
    let asked = play.find.as_ref().map(|find| find.claim);
    if let Some(asked) = asked
        && play.program.claims[asked].kind != ClaimKind::Goal
    {
        return Cow::Owned(about(&play.program, asked));
    }

    let shown = shown_broken(play);
    if shown.is_empty() {
        return Cow::Borrowed(&play.program);
    }
    Cow::Owned(with_claims(&play.program, |id, _| !shown.contains(&id)))
}

/// The program without what might break before a claim does.
fn about(program: &Program, asked: ClaimId) -> Program {
    let kind = &program.claims[asked].kind;
    with_claims(program, |id, claim| match claim.kind {
        _ if id == asked => true,
        ClaimKind::Invariant => false,
        ClaimKind::Never(_) => *kind == ClaimKind::Invariant && claim.register.is_some(),
        _ => claim.kind != *kind,
    })
}

/// The claims that a scene with all lines of its protocol shows broken, whatever its readers do:
/// a sentence of its story waits for that, or an answer for readers is about it.
fn shown_broken(play: &Play) -> BTreeSet<ClaimId> {
    if !play.is_whole() {
        return BTreeSet::new();
    }

    let said = play.story.beats.iter().filter(|beat| beat.say.is_some());
    let until = said.flat_map(|beat| &beat.until);
    let broken = until.filter_map(|until| match until {
        Until::Holds(claim, false) => play.program.claim(&claim.name),
        _ => None,
    });

    let asked = play.answers.iter().filter_map(Answer::asks_search);
    broken.chain(asked).collect()
}

/// The bounds of a scene: those of its protocol, except for a run that is looked for.
fn within(play: &Play) -> Within {
    if looks_for_a_run(play) {
        Within::default()
    } else {
        bounds_of(play)
    }
}

/// Whether a search is to find a run: one that the scene asks for, or that shows what goes wrong.
fn looks_for_a_run(play: &Play) -> bool {
    play.find.is_some() || play.changed.is_some()
}

/// The bounds that the searches of its protocol have.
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

/// The question for the search of a scene: everything that its readers can do.
fn question<'a>(play: &'a Play, program: &'a Program) -> Question<'a> {
    let find = play.find.as_ref();
    let found = find.map(|find| &play.program.claims[find.claim].kind);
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
        possibles: found == Some(&ClaimKind::Possible),
        reduced: true,
    }
}
