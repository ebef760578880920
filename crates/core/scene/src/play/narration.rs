//! Builds the story of a scene from the author's sentences, a demo, or a run that a search has
//! found.

use crate::play::Play;
use crate::play::verdict;
use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, Span};
use protocol::claim::ClaimKind;
use protocol::evaluate::{EvalResult, RuntimeError};
use protocol::program::ClaimId;
use protocol::value::ActorId;
use simulation::fault::Fault;
use simulation::moves::{self, Move};
use simulation::story_timing::{self, UnscheduledBeat};
use simulation::timeline::{self, ClickAction, Until, is_triggered_by_click};
use simulation::world::{Envelope, Step, World};
use story::changes::{ActorRegister, StoryStates};
use story::clicks::RawClick;
use story::playback::play_clicks;
use story::solve::find_run_for_story;
use story::{Beat, Beats, RawBeat, beats, errors, sentences};

/// The maximum number of messages that arrive after a run has shown that something is impossible.
const ARRIVALS_MAX: usize = 20;

impl Play {
    /// Returns the states between the beats of the story.
    pub fn story_states(&self) -> StoryStates<'_> {
        let beats = (0..self.story.beats.len()).map(|index| self.story.events_of_beat(index));
        let steps = beats.map(|events| events.iter().map(|event| event.step));
        StoryStates::replay(self.rules(), self.opening.world(), steps)
            .expect("the story has been played")
    }

    /// Whether the protocol gives a register a label, even if this scene does not show it.
    pub fn has_label(&self, place: ActorRegister) -> bool {
        let (actor, register) = place;
        let role = &self.switches.compiled().roles[self.cluster.role_of(actor)];
        role.registers[register].shown.is_some()
    }

    /// Appends a run that a search has found to the author's story. If the run ends in a loop,
    /// `repeats_from` is the number of moves before that loop.
    ///
    /// # Errors
    ///
    /// If it cannot be played.
    pub(crate) fn append_found_run_to_story(
        &mut self,
        moves: &[Move],
        repeats_from: Option<usize>,
    ) -> EvalResult<()> {
        // Searches begin with no actor isolated, so the story first heals those that are.
        let start = self.world_after_script();
        let mut steps = Vec::new();
        for (actor, state) in (0..).map(ActorId).zip(&start.actors) {
            if state.is_disconnected() {
                steps.push(Step::ActorFault(Fault::Heal, actor));
            }
        }

        let loop_start = repeats_from.unwrap_or(moves.len()).min(moves.len());
        let (before_loop, in_loop) = moves.split_at(loop_start);

        let mut world = self.search_start_world();
        steps.extend(self.replay_found_moves(&mut world, before_loop)?);
        steps.extend(self.drain_messages_to_show_deadlock(&mut world)?);

        let scripted = self.story.beats.iter().zip(&self.scripted_steps);
        let mut beats: Beats = scripted
            .map(|(beat, steps)| (beat.clone(), steps.clone()))
            .collect();
        beats.extend(self.narrate_steps(&start, &steps)?);

        // The loop has beats of its own, and the first of them says that it repeats.
        let world_before_loop = world.clone();
        let loop_steps = self.replay_found_moves(&mut world, in_loop)?;
        let mut loop_beats = self.narrate_steps(&world_before_loop, &loop_steps)?;
        if let Some((beat, _)) = loop_beats.first_mut() {
            beat.starts_loop = true;
            let repeats = self.words.text("repeats");
            for text in std::iter::once(&mut beat.text).chain(&mut beat.summary) {
                *text = format!("{repeats} {text}").trim().to_string();
            }
        }
        beats.extend(loop_beats);
        self.schedule_and_play_story(beats)?;

        let Some(claim) = self.search().query().map(|find| find.claim) else {
            return Ok(());
        };

        if repeats_from.is_some() {
            self.set_liveness_verdict(claim, self.count_events_before_loop());
        } else if self.program().claims[claim].kind == ClaimKind::Possible {
            self.story.liveness_verdict = verdict::verdict_for_unreachable_claim(self, claim);
            self.story.verdict = self.story.liveness_verdict.clone();
        }
        Ok(())
    }

    /// Counts the events before the beat that starts the loop, or all if there is none.
    fn count_events_before_loop(&self) -> usize {
        let beats = self.story.beats.iter();
        let n_beats = beats.take_while(|beat| !beat.starts_loop).count();
        (0..n_beats)
            .map(|index| self.story.events_of_beat(index).len())
            .sum()
    }

    /// Applies the moves of a search to `world`, and returns their steps.
    fn replay_found_moves(&self, world: &mut World, moves: &[Move]) -> EvalResult<Vec<Step>> {
        // The index of the move that fails is of no use to authors.
        moves::replay_moves(self.rules(), world, moves, self.drive()).map_err(|_| RuntimeError {
            message: "a step of this run cannot be replayed".to_string(),
            range: 0..0,
        })
    }

    /// Splits the steps that follow `start` into beats, with the sentences of the protocol.
    fn narrate_steps(&self, start: &World, steps: &[Step]) -> EvalResult<Beats> {
        beats::split_into_beats(&self.words, self.rules(), self.drive(), start, steps)
    }

    /// After a run that breaks a `possible` claim, delivers the messages in flight, unless the
    /// protocol can lose them: readers see a deadlock best when nothing moves any more.
    fn drain_messages_to_show_deadlock(&self, world: &mut World) -> EvalResult<Vec<Step>> {
        let kind = self.requested_claim().map(|claim| &claim.kind);
        if kind != Some(&ClaimKind::Possible) || !self.program().loses_nothing {
            return Ok(Vec::new());
        }

        let mut steps = Vec::new();

        for _ in 0..ARRIVALS_MAX {
            let Some(first) = world.flying.first() else {
                break;
            };
            let Envelope {
                from, to, message, ..
            } = first.clone();

            let arrives = Move::Receive {
                from,
                to,
                message,
                keeps_copy: false,
                n_ahead: 0,
            };

            steps.extend(self.replay_found_moves(world, &[arrives])?);
        }

        Ok(steps)
    }

    /// Ends the story with the verdict that an `eventually` claim is broken.
    fn set_liveness_verdict(&mut self, claim: ClaimId, n_events_before_loop: usize) {
        self.story.liveness_verdict = verdict::liveness_verdict(self, claim, n_events_before_loop);
        self.story.verdict = self.story.liveness_verdict.clone();
    }

    /// Finds a run for the author's story. Returns `None` after errors, which go to `reader`.
    pub(crate) fn find_run_matching_story(
        &mut self,
        story: &[RawBeat],
        reader: &Reader,
    ) -> Option<()> {
        let has_find = self.search().query().is_some();
        let (beats, missing) =
            find_run_for_story(story, self.run_config(0), has_find, &self.words, reader)?;

        if has_find {
            self.scripted_steps = beats.iter().map(|(_, steps)| steps.clone()).collect();
        }

        if let Err(error) = self.schedule_and_play_story(beats) {
            reader.report(self.diagnose(&error));
            return None;
        }

        if let Some((claim, once)) = missing {
            // Count events, not steps: a step without an effect is no event.
            let mut events = self
                .story
                .events()
                .iter()
                .map(|event| event.step)
                .peekable();
            let before = once
                .iter()
                .filter(|step| events.next_if_eq(step).is_some())
                .count();
            self.set_liveness_verdict(claim, before);
        }

        // A guided scene offers nothing but the clicks of its story.
        if !self.controls().is_guided {
            self.allow_undoing_faults_of_story();
        }
        Some(())
    }

    /// Lets readers undo every fault that happens to an actor in the story. An actor restarts only
    /// if the protocol says what happens then.
    fn allow_undoing_faults_of_story(&mut self) {
        let stays_down = self.program().is_crash_stop();

        for click in &self.story.schedule.clicks {
            let ClickAction::ActorFault(fault, _) = click.action else {
                continue;
            };
            match fault.info().undone_by {
                Some(Fault::Restart) if stays_down => {}
                Some(undo) => self.interaction.faults.insert(undo),
                None => {}
            }
        }
    }

    /// Runs a demo, and narrates it with the sentences of the protocol. Returns `None` after
    /// errors, which go to `reader`.
    pub(crate) fn narrate_demo(
        &mut self,
        demo: &[(RawClick, Span)],
        reader: &Reader,
    ) -> Option<()> {
        let (_, run) = play_clicks(self.run_config(0), demo, self.span(), reader).ok()?;
        let steps: Vec<Step> = run.events.iter().map(|event| event.step).collect();

        let beats = self.narrate_steps(self.opening.world(), &steps);
        if let Err(error) = beats.and_then(|beats| self.schedule_and_play_story(beats)) {
            reader.report(self.diagnose(&error));
            return None;
        }
        Some(())
    }

    /// Turns an error of the protocol during a run of this scene into a diagnostic.
    pub(crate) fn diagnose(&self, error: &RuntimeError) -> Diagnostic {
        errors::runtime_error_diagnostic(self.program(), error, self.span())
    }

    /// Returns the same play with another story.
    pub(crate) fn with_story(&self, beats: Beats) -> EvalResult<Play> {
        let mut play = self.clone();
        play.story.liveness_verdict = None;
        play.schedule_and_play_story(beats)?;
        Ok(play)
    }

    /// Returns the play without its story, and without the guess that needs one. A guided play
    /// still offers only the clicks of that story.
    pub(crate) fn without_story(&self) -> EvalResult<Play> {
        let mut play = self.with_story(Vec::new())?;
        if self.controls().is_guided {
            play.interaction.controls.guide = self.list_clicked_actors();
        }
        play.interaction.answers.clear();
        Ok(play)
    }

    /// Lists the actor of each step of the story that waits for a click in a reader's own run.
    fn list_clicked_actors(&self) -> Vec<ActorId> {
        let clicked_actor = |step| match step {
            Step::Act(actor) => (!self.drive().is_automatic()).then_some(actor),
            Step::Do(actor, choice) => {
                let trigger = &self.rules().role(actor).rules[choice.rule].trigger;
                is_triggered_by_click(self.drive(), trigger, true).then_some(actor)
            }
            _ => None,
        };
        let steps = self.story.events().iter().map(|event| event.step);
        steps.filter_map(clicked_actor).collect()
    }

    /// Returns the play with another text for each beat for which `new_text` has one.
    pub(crate) fn with_texts(&self, new_text: impl Fn(&Beat) -> Option<String>) -> Play {
        let mut play = self.clone();
        for beat in &mut play.story.beats {
            if let Some(text) = new_text(beat) {
                beat.text = text;
            }
        }
        play
    }

    /// Whether runs are also judged by the `never` claims, which are about steps.
    pub fn judges_steps(&self) -> bool {
        self.judges_steps
    }

    /// Prepares for a run that breaks this claim. If it is an invariant, steps are no longer
    /// judged, because a `never` claim could end the run before it gets there.
    pub(crate) fn expect_violation_of(&mut self, claim: ClaimId) {
        self.judges_steps = !self.program().claims[claim].is_invariant();
    }

    /// Makes a counterexample the story. The present story stays if there is none, or if the page
    /// cannot judge it, as when a goal is merely out of reach.
    pub(crate) fn show_counterexample(&mut self, run: Option<&[Move]>) {
        let original = self.story.clone();
        let is_shown = run.is_some_and(|run| self.append_found_run_to_story(run, None).is_ok());
        if !is_shown || self.story.verdict.is_none() {
            self.story = original;
            self.story.verdict = verdict::find_first_violation_or_goal(self, self.story.events());
        }
    }

    /// Makes these beats the story: schedules their steps, plays the run and judges it.
    fn schedule_and_play_story(&mut self, beats: Beats) -> EvalResult<()> {
        let untold = beats.iter().map(|(beat, steps)| UnscheduledBeat {
            steps,
            reading_ms: beat.reading_ms(),
            real_timing: beat.real_timing.as_ref(),
        });
        self.story.schedule =
            story_timing::schedule_story(self.rules(), self.opening.world(), untold)?;
        self.story.beats = beats.into_iter().map(|(beat, _)| beat).collect();
        self.story.run = timeline::play_run(self.story_run_config(0), &[], Until::Rest)?;
        self.story.verdict = verdict::find_first_violation_or_goal(self, &self.story.run.events);

        (self.story.beats, self.story.schedule.beat_ends_ms) =
            beats::subdivide_generated_beats(&self.words, self.rules(), &self.story);

        // This has to wait for the verdict, which is known only after the run has been played.
        let ends_ms = &self.story.schedule.beat_ends_ms;
        for (beat, end) in self.story.beats.iter_mut().zip(ends_ms) {
            if beat.say.is_none() {
                beat.text = sentences::strip_check_marks_after_violation(
                    &beat.text,
                    *end,
                    self.story.verdict.as_ref(),
                );
            }
        }
        Ok(())
    }
}
