//! Applies the results of searches to a scene: the run that it asks for, the endings of its runs,
//! and the claims that break in its variants.

use crate::checker::finding::Unit;
use crate::checker::result::SearchResult;
use crate::deck::slides::Slide;
use crate::diagnostic::{Diagnostic, Diagnostics, format_thousands};
use crate::protocol::claim::ClaimKind;
use crate::protocol::program::ClaimId;
use crate::run::variants::VariantBuilder;
use crate::run::verdict;
use crate::scene::Scene;
use crate::scene::answer::Answer;
use crate::scene::parse::options::RunQuery;
use crate::scene::play::Play;
use crate::simulation::claims::condition_holds_in_world;
use crate::simulation::moves::{self, Move};
use crate::story::errors;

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

impl Scene {
    /// Returns the answers that readers choose from on a slide: none, unless it asks a question.
    pub fn answers_on(&self, slide: &Slide) -> &[Answer] {
        let play = self.play.as_ref().filter(|_| slide.asks_question());
        play.map_or(&[], |play| &play.answers)
    }

    /// Applies the search results. It is an error if the scene asks for a run that does not exist.
    pub fn apply_search_results(
        &mut self,
        results: &SceneSearchResults,
        diagnostics: &mut Diagnostics,
    ) {
        if let (Some(builder), Some(result)) = (VariantBuilder::new(self), &results.own) {
            let variants = builder.build_all(&result.variants);
            if let (Some(exercise), Some(variants)) = (&mut self.exercise, variants) {
                exercise.variants = variants;
            }
            return self.reserve_layout_space();
        }

        let Some(play) = &mut self.play else { return };
        if let Some(result) = &results.own {
            play.apply_search_result(result, diagnostics);
        }
        for (variant, result) in play.switch_variants.iter_mut().zip(&results.switches) {
            if let Some(result) = result {
                variant.apply_variant_result(result);
            }
        }

        for (scene, result) in play
            .number_variants
            .iter_mut()
            .zip(&results.number_variants)
        {
            if let (Some(variant), Some(result)) = (&mut scene.play, result) {
                variant.apply_variant_result(result);
            }
        }

        // A story that ends with a `find` is incomplete until its search has run.
        let is_story_complete =
            results.own.is_some() || play.find.as_ref().is_none_or(|it| it.is_dare);
        if is_story_complete {
            play.determine_right_answer(&results.answers, diagnostics);
        }

        // The runs that were found may show longer values and other messages than any before.
        if play.find.is_some()
            || !play.switch_variants.is_empty()
            || !play.number_variants.is_empty()
        {
            self.reserve_layout_space();
        }
    }
}

impl Play {
    fn apply_search_result(&mut self, result: &SearchResult, diagnostics: &mut Diagnostics) {
        self.findings.outcomes = result.outcomes.clone();
        self.findings.endings = result.endings.clone();

        let Some(find) = &self.find else { return };
        if self.homework.is_some() {
            let run = self.decode_found_run(result);
            let clicks = run
                .and_then(|it| self.moves_to_clicks(&it))
                .unwrap_or_default();
            let moves: Vec<_> = clicks.iter().map(|it| it.action).collect();
            return self.prove_with_search(&moves, result, diagnostics);
        }
        if find.is_dare {
            return self.store_dare_solution(self.decode_found_run(result).as_deref(), result);
        }

        let Some(run) = self.decode_found_run(result) else {
            diagnostics.push(run_not_found_error(self, find, result));
            return;
        };

        if let Err(fault) = self.append_found_run_to_story(&run, result.repeats_from) {
            diagnostics.push(errors::runtime_error_diagnostic(
                &self.program,
                &fault,
                &self.span,
            ));
        }
    }

    /// Applies the result for a variant: the claim that breaks, or the extent of the search if none
    /// does.
    fn apply_variant_result(&mut self, result: &SearchResult) {
        let claim = result.violated_claim(&self.program);
        self.findings.summary = summarize_search_result(self, result);
        self.findings.holds = result.broken.is_empty();
        self.findings.breaks_state_invariant =
            claim.is_some_and(|it| self.program.claims[it].is_invariant());

        if self.find.is_some() {
            // A variant keeps `find` only for a dare, where readers look for the run themselves.
            return self.store_dare_solution(self.decode_found_run(result).as_deref(), result);
        }

        // There is nothing to show if the page cannot judge it, as when a goal is merely out of
        // reach.
        let before = self.story.clone();
        let run = self.decode_found_run(result);
        let is_shown = run.is_some_and(|run| self.append_found_run_to_story(&run, None).is_ok());

        if !is_shown || self.story.verdict.is_none() {
            self.story = before;
            self.story.verdict = verdict::find_first_violation_or_goal(self, self.story.events());
        }
    }

    /// Decodes the moves of the run in a search result, if it has one.
    fn decode_found_run(&self, result: &SearchResult) -> Option<Vec<Move>> {
        let run = moves::decode_moves(
            self.rules(),
            &self.search_start_world(),
            self.drive,
            &result.run,
        );
        run.filter(|run| !run.is_empty())
    }
}

/// Describes for readers which claim is broken, or how much was searched without breaking one.
fn summarize_search_result(play: &Play, result: &SearchResult) -> String {
    let (words, program) = (&play.words, &play.program);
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
    let (name, claim) = (&find.name, &play.program.claims[find.claim]);
    let is_goal = claim.kind == ClaimKind::Goal;
    let is_at_start = (is_goal || claim.is_invariant())
        && condition_holds_in_world(play.rules(), &claim.condition, &play.world_after_script())
            == Ok(is_goal);

    let begins = if play.scripted_steps.is_empty() {
        "when the slide opens"
    } else {
        "when the story ends"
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
            let orders = format_thousands(play.budget.orders.into());
            (
                format!("`{name}` was not found in {states} states or in {orders} random runs"),
                "use a smaller cast, or lower a limit",
            )
        }
    };

    Diagnostic::error(find.span.clone(), message).help(help)
}
