//! Turns a parsed scene and the results of its searches into its [`Run`]: the story that it asks
//! for, the endings of its runs, and the claims that break in its variants.

use crate::ParsedScene;
use crate::algorithm::Algorithm;
use crate::homework::prove_with_search;
use crate::play::Play;
use crate::play::{RunQuery, verdict};
use crate::run::dare::{moves_to_clicks, solve_dare};
use crate::run::guess::{AnswerShuffler, judge_answers};
use crate::run::variants::VariantBuilder;
use crate::run::{Findings, JudgedAnswer, Run};
use crate::texts::SceneTexts;
use checker::finding::Unit;
use checker::result::SearchResult;
use diagnostic::{Diagnostic, Diagnostics, format_thousands};
use protocol::claim::ClaimKind;
use protocol::program::{ClaimId, Instruction};
use protocol::visit::walk_statements;
use simulation::claims::condition_holds_in_world;
use simulation::moves::{self, Move};
use std::sync::Arc;

/// The search results for a scene. A result is missing if its search has been deferred.
#[derive(Debug, Default)]
pub struct SceneSearchResults {
    /// The result for the scene itself.
    pub own: Option<SearchResult>,
    /// The result for each variant with a switched line.
    pub switches: Vec<Option<SearchResult>>,
    /// The result for each combination of the numbers that readers may change.
    pub number_variants: Vec<Option<SearchResult>>,
    /// The result for each claim on which an answer depends.
    pub answers: Vec<(ClaimId, SearchResult)>,
}

/// Builds the runs of a deck's scenes, one after the other.
pub(crate) struct RunBuilder {
    /// The deck's figures of rules. A page offers the first one that shows its protocol.
    algorithms: Vec<Arc<Algorithm>>,
    /// Shared by all scenes, so that the place of the right answer varies across the deck.
    shuffler: AnswerShuffler,
}

impl RunBuilder {
    pub fn new(scenes: &[ParsedScene]) -> RunBuilder {
        let algorithms = scenes.iter().filter_map(|scene| scene.algorithm().cloned());
        RunBuilder {
            algorithms: algorithms.collect(),
            shuffler: AnswerShuffler::default(),
        }
    }

    /// Builds the run of the next scene, unless it is a still picture. It is an error if the scene
    /// asks for a run that does not exist.
    pub fn build(
        &mut self,
        scene: &ParsedScene,
        texts: SceneTexts,
        results: &SceneSearchResults,
        diagnostics: &mut Diagnostics,
    ) -> Option<Run> {
        let own = results.own.as_ref();
        let mut play = scene.play()?.with_texts(|beat| texts.plain_text_of(beat));
        // The result for an exercise has only its variants.
        let findings = match own {
            Some(result) if scene.exercise().is_none() => {
                apply_result(&mut play, result, diagnostics)
            }
            _ => Findings::default(),
        };
        let answers = list_judged_answers(&play, &texts, results, diagnostics);

        let builder = VariantBuilder::new(scene, &texts);
        let variants = own.and_then(|result| builder?.build_all(&result.variants));
        let switches = scene.switch_variants().iter().enumerate();
        let switches =
            switches.map(|(index, variant)| build_variant_run(variant, &results.switches, index));
        let mut algorithms = self.algorithms.iter();
        Some(Run {
            answers: self.shuffler.shuffle(&scene.name, answers),
            exercise_variants: variants.unwrap_or_default(),
            switch_variants: switches.collect(),
            algorithm: algorithms
                .find(|algorithm| algorithm.protocol == play.protocol())
                .cloned(),
            play,
            findings,
            texts,
        })
    }
}

/// Builds the run of the variant that has this index in `results`. It shows the claim that breaks,
/// or says how much was searched if none does.
pub(crate) fn build_variant_run(
    variant: &Play,
    results: &[Option<SearchResult>],
    index: usize,
) -> Run {
    let Some(Some(result)) = results.get(index) else {
        return variant.clone().into();
    };
    let mut play = variant.clone();
    if let Some(claim) = result.violated_claim(variant.program()) {
        play.expect_violation_of(claim);
    }
    let run = decode_found_run(&play, result);

    // A variant keeps `find` only for a dare, where readers look for the run themselves.
    let mut dare = None;
    if play.search().query().is_some() {
        dare = Some(solve_dare(&play, run.as_deref(), result));
    } else {
        play.show_counterexample(run.as_deref());
    }

    Run {
        findings: Findings {
            summary: summarize_search_result(&play, result),
            holds: result.broken.is_empty(),
            dare,
            ..Findings::default()
        },
        ..play.into()
    }
}

/// Returns the answers of a guess in the author's order, judged as far as the searches allow.
fn list_judged_answers(
    play: &Play,
    texts: &SceneTexts,
    results: &SceneSearchResults,
    diagnostics: &mut Diagnostics,
) -> Vec<JudgedAnswer> {
    // A story that ends with a `find` is incomplete if its search was postponed.
    let is_complete =
        results.own.is_some() || play.search().query().is_none_or(|find| find.is_dare);
    let verdicts = if is_complete {
        judge_answers(play, &results.answers, diagnostics).unwrap_or_default()
    } else {
        Vec::new()
    };

    let mut answers = Vec::new();
    for (index, answer) in play.answers().iter().enumerate() {
        answers.push(JudgedAnswer {
            say: answer.say.clone(),
            html: texts.html_of(&answer.say).to_string(),
            is_right: verdicts.get(index).copied().flatten(),
        });
    }
    answers
}

/// Gives the play the run that it asks for, and returns what else its search has found.
fn apply_result(play: &mut Play, result: &SearchResult, diagnostics: &mut Diagnostics) -> Findings {
    let mut findings = Findings {
        outcomes: result.outcomes.clone(),
        endings: result.endings.clone(),
        ..Findings::default()
    };
    let Some(find) = play.search().query() else {
        return findings;
    };

    let run = decode_found_run(play, result);
    if play.homework().is_some() {
        let clicks = run.and_then(|moves| moves_to_clicks(play, &moves));
        let moves: Vec<_> = clicks.iter().flatten().map(|click| click.action).collect();
        prove_with_search(play, &moves, result, diagnostics);
    } else if find.is_dare {
        findings.dare = Some(solve_dare(play, run.as_deref(), result));
    } else if let Some(run) = run {
        if let Err(error) = play.append_found_run_to_story(&run, result.repeats_from) {
            diagnostics.push(play.diagnose(&error));
        }
    } else {
        diagnostics.push(run_not_found_error(play, find, result));
    }
    findings
}

/// Decodes the moves of the run in a search result, if it has one.
fn decode_found_run(play: &Play, result: &SearchResult) -> Option<Vec<Move>> {
    let run = moves::decode_moves(
        play.rules(),
        &play.search_start_world(),
        play.drive(),
        &result.run,
    );
    run.filter(|run| !run.is_empty())
}

/// Describes for readers which claim is broken, or how much was searched without breaking one.
fn summarize_search_result(play: &Play, result: &SearchResult) -> String {
    let words = play.words();
    let program = play.program();
    let holds = |name| words.format_plural(name, result.states, &format_thousands(result.states));

    if result.broken.is_empty() {
        return match (result.counted, result.complete) {
            (Unit::Walks, _) => holds("holds_in_walks"),
            (Unit::Runs, _) => holds("holds_in_runs"),
            (Unit::States, true) => holds("holds_in_all"),
            (Unit::States, false) => holds("holds_in_first"),
        };
    }

    // A runtime error stops a run without breaking a claim.
    let Some(claim) = result.violated_claim(program) else {
        return words.format_text("some_run_stops", &[("why", &result.broken)]);
    };

    let claim = &program.claims[claim];
    let name = verdict::quote_claim_name(words, &claim.name);
    match claim.kind {
        ClaimKind::Never(_) => verdict::describe_broken_step_claim(words, program, claim),
        ClaimKind::Possible => words.format_text("is_out_of_reach", &[("claim", &name)]),
        _ => words.format_text("is_broken", &[("claim", &name)]),
    }
}

/// Returns the error for a `find` whose search has produced no run.
fn run_not_found_error(play: &Play, find: &RunQuery, result: &SearchResult) -> Diagnostic {
    let name = &find.name;
    let claim = &play.program().claims[find.claim];
    let is_goal = claim.kind == ClaimKind::Goal;
    let is_at_start = (is_goal || claim.is_invariant())
        && condition_holds_in_world(play.rules(), &claim.condition, &play.world_after_script())
            == Ok(is_goal);

    let begins = if play.search_continues_story() {
        "when the story ends"
    } else {
        "when the slide opens"
    };

    // The first arm that matches wins. A claim that is broken although there is no run was broken
    // without a single move.
    let (message, help) = match (&claim.kind, result.complete) {
        (ClaimKind::Possible, _) if !result.broken.is_empty() => (
            format!("`{name}` is already unreachable when the slide opens"),
            "start the scene earlier, or remove `find`",
        ),
        (ClaimKind::Possible, true) => (
            format!("`{name}` always stays possible in this scene"),
            "disable the line that keeps it possible with `without = [\"LABEL\"]`, or remove \
             `find`",
        ),

        _ if is_at_start => {
            let is_so = if is_goal { "reached" } else { "broken" };
            (
                format!("`{name}` is already {is_so} {begins}"),
                "start the scene earlier, for example with `drive = \"step\"`, or remove `find`",
            )
        }

        (ClaimKind::Eventually, _) if !result.broken.is_empty() => (
            format!("nothing has to happen in this scene, so `{name}` may never happen"),
            "remove `find`, or let something happen before the slide opens: `start = …`",
        ),
        (ClaimKind::Eventually, true) => (
            format!("`{name}` always happens in this scene"),
            "disable the line that makes it happen with `without = [\"LABEL\"]`, or remove `find`",
        ),
        (ClaimKind::Eventually, false) => (
            format!("the search could not determine whether `{name}` happens"),
            "use a smaller cast, or lower a limit",
        ),

        (_, true) => (
            format!("no run of this scene leads to `{name}`"),
            "use a larger cast, or remove the line that prevents it",
        ),
        (_, false) => {
            let states = format_thousands(result.states);
            let orders = format_thousands(play.search().budget().orders.into());
            (
                format!("`{name}` was not found in {states} states or in {orders} random runs"),
                "use a smaller cast, or lower a limit",
            )
        }
    };

    let error = Diagnostic::error(find.span.clone(), message).help(help);
    if is_at_start || !result.broken.is_empty() {
        return error;
    }
    explain_removed_branches(play, error)
}

/// Adds to an error that `without` has removed a whole `if`, if it has. Authors who label an `if`
/// often expect to remove only its condition.
fn explain_removed_branches(play: &Play, error: Diagnostic) -> Diagnostic {
    let program = play.switches().full();
    let mut removed = Vec::new();
    for rule in program.roles.iter().flat_map(|role| &role.rules) {
        walk_statements(&rule.body, &mut |statement| {
            if let Instruction::If(_, _, otherwise) = &statement.does
                && let Some(label) = statement.label.map(|id| &program.labels[usize::from(id)])
                && play.switches().removed().contains(label)
            {
                removed.push((statement, label, !otherwise.is_empty()));
            }
        });
    }
    // An `if` with an `else` is the likelier cause, because the label removes both branches.
    let likeliest = removed
        .into_iter()
        .min_by_key(|&(_, _, has_else)| !has_else);
    let Some((statement, label, has_else)) = likeliest else {
        return error;
    };

    let lines = if has_else {
        "its `else`"
    } else {
        "the lines below it"
    };
    let span = program.source.span(statement.range.clone());
    let note = format!("without `@{label}`, this `if` is removed together with {lines}");
    let help =
        "if some of these lines should still run, label only the others, or a guard (`when`)";
    let help = match &error.help {
        Some(other) => format!("{help}; otherwise, {other}"),
        None => help.to_string(),
    };
    error.with_related_span(span, note).help(help)
}
