//! Builds the story of a scene from the author's sentences, a demo, or a run that a search has
//! found.

use crate::diagnostic::Span;
use crate::diagnostic::reader::Reader;
use crate::protocol::claim::ClaimKind;
use crate::protocol::evaluate::{EvalResult, RuntimeError};
use crate::protocol::program::ClaimId;
use crate::protocol::value::ActorId;
use crate::scene::play::Play;
use crate::scene::run::verdict;
use crate::simulation::fault::Fault;
use crate::simulation::moves::{self, Move};
use crate::simulation::story_timing::{self, UnscheduledBeat};
use crate::simulation::timeline::{self, ClickAction, Until};
use crate::simulation::world::{Envelope, Step, World};
use crate::story::changes::{ActorRegister, StoryStates};
use crate::story::clicks::RawClick;
use crate::story::playback::play_clicks;
use crate::story::solve::find_run_for_story;
use crate::story::{Beats, RawBeat, beats, errors, reading_time_ms, sentences};

/// The maximum number of messages that arrive after a run has shown that something is impossible.
const ARRIVALS_MAX: usize = 20;

/// Returns the error for a move that cannot be replayed. Its index is of no use to authors.
fn invalid_move_error(_: usize) -> RuntimeError {
    RuntimeError {
        message: "a step of this run cannot be replayed".to_string(),
        range: 0..0,
    }
}

impl Play {
    /// Returns the states between the beats of the story.
    pub fn story_states(&self) -> StoryStates<'_> {
        let beats = (0..self.story.beats.len()).map(|index| self.story.events_of_beat(index));
        let steps = beats.map(|events| events.iter().map(|event| event.step));
        StoryStates::replay(self.rules(), &self.opening, steps).expect("the story has been played")
    }

    /// Whether the protocol gives a register a label, even if this scene does not show it.
    pub fn has_label(&self, (actor, register): ActorRegister) -> bool {
        let role = &self.compiled_program.roles[self.cluster.role_of(actor)];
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

        let again = repeats_from.unwrap_or(moves.len()).min(moves.len());
        let (once, again) = moves.split_at(again);

        let mut world = self.search_start_world();
        steps.extend(
            moves::replay_moves(self.rules(), &mut world, once, self.drive)
                .map_err(invalid_move_error)?,
        );
        steps.extend(
            self.drain_messages_to_show_deadlock(&mut world)
                .map_err(invalid_move_error)?,
        );

        let scripted = self.story.beats.iter().zip(&self.scripted_steps);
        let mut beats: Beats = scripted
            .map(|(beat, steps)| (beat.clone(), steps.clone()))
            .collect();
        beats.extend(beats::split_into_beats(
            &self.words,
            self.rules(),
            self.drive,
            &start,
            &steps,
        )?);

        // The loop has beats of its own, and the first of them says that it repeats.
        let first = beats.len();
        let opening = world.clone();
        let steps = moves::replay_moves(self.rules(), &mut world, again, self.drive)
            .map_err(invalid_move_error)?;

        beats.extend(beats::split_into_beats(
            &self.words,
            self.rules(),
            self.drive,
            &opening,
            &steps,
        )?);

        if let Some((beat, _)) = beats.get_mut(first) {
            let text = format!("{} {}", self.words.text("repeats"), beat.text);
            beat.text = text.trim().to_string();
            if let Some(summary) = &mut beat.summary {
                *summary = format!("{} {summary}", self.words.text("repeats"))
                    .trim()
                    .to_string();
            }
        }
        self.schedule_and_play_story(beats)?;

        let Some(claim) = self.find.as_ref().map(|find| find.claim) else {
            return Ok(());
        };

        if repeats_from.is_some() {
            // The verdict counts the events before the loop, whose beats may have been divided.
            let repeats = self.words.text("repeats");
            let earlier = self.story.beats.iter();
            let first = earlier
                .take_while(|it| it.say.is_some() || !it.text.starts_with(repeats))
                .count();
            let before = (0..first).map(|index| self.story.events_of_beat(index).len());
            self.set_liveness_verdict(claim, before.sum());
        } else if self.program.claims[claim].kind == ClaimKind::Possible {
            self.story.liveness_verdict = verdict::verdict_for_unreachable_claim(self, claim);
            self.story.verdict = self.story.liveness_verdict.clone();
        }
        Ok(())
    }

    /// After a run that breaks a `possible` claim, delivers the messages in flight, unless the
    /// protocol can lose them: readers see a deadlock best when nothing moves any more.
    fn drain_messages_to_show_deadlock(&self, world: &mut World) -> Result<Vec<Step>, usize> {
        let find = self.find.as_ref();
        let kind = find.map(|find| &self.program.claims[find.claim].kind);
        if kind != Some(&ClaimKind::Possible) || !self.program.loses_nothing {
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

            steps.extend(moves::replay_moves(
                self.rules(),
                world,
                &[arrives],
                self.drive,
            )?);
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
        let has_find = self.find.is_some();
        let (beats, missing) =
            find_run_for_story(story, self.run_config(0), has_find, &self.words, reader)?;

        if has_find {
            self.scripted_steps = beats.iter().map(|(_, steps)| steps.clone()).collect();
        }

        self.schedule_and_play_story(beats)
            .map_err(|fault| {
                reader.report(errors::runtime_error_diagnostic(
                    &self.program,
                    &fault,
                    &self.span,
                ))
            })
            .ok()?;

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

        // Readers can undo every fault that happens to an actor in a story. An actor restarts only
        // if the protocol says what happens then.
        let stays_down = self.program.is_crash_stop();

        for click in &self.story.schedule.clicks {
            let ClickAction::ActorFault(fault, _) = click.action else {
                continue;
            };
            match fault.info().undone_by {
                Some(Fault::Restart) if stays_down => {}
                undo => undo.into_iter().for_each(|undo| self.faults.insert(undo)),
            }
        }

        Some(())
    }

    /// Runs a demo, and narrates it with the sentences of the protocol. Returns `None` after
    /// errors, which go to `reader`.
    pub(crate) fn narrate_demo(
        &mut self,
        demo: &[(RawClick, Span)],
        reader: &Reader,
    ) -> Option<()> {
        let (_, run) = play_clicks(self.run_config(0), demo, &self.span, reader).ok()?;
        let steps: Vec<Step> = run.events.iter().map(|event| event.step).collect();

        let (rules, drive) = (self.rules(), self.drive);
        let beats = beats::split_into_beats(&self.words, rules, drive, &self.opening, &steps);
        let taken = beats.and_then(|beats| self.schedule_and_play_story(beats));
        taken
            .map_err(|fault| {
                reader.report(errors::runtime_error_diagnostic(
                    &self.program,
                    &fault,
                    &self.span,
                ))
            })
            .ok()
    }

    /// Returns the same play with another story.
    pub(crate) fn with_story(&self, beats: Beats) -> EvalResult<Play> {
        let mut play = self.clone();
        play.story.liveness_verdict = None;
        play.schedule_and_play_story(beats)?;
        Ok(play)
    }

    /// Makes these beats the story: schedules their steps, plays the run and judges it.
    fn schedule_and_play_story(&mut self, beats: Beats) -> EvalResult<()> {
        let untold = beats.iter().map(|(beat, steps)| UnscheduledBeat {
            steps,
            reading_ms: reading_time_ms(beat.summary.as_ref().unwrap_or(&beat.text)),
            real_timing: beat.real_timing.as_ref(),
        });
        self.story.schedule = story_timing::schedule_story(self.rules(), &self.opening, untold)?;
        self.story.beats = beats.into_iter().map(|(beat, _)| beat).collect();
        self.story.run = timeline::play_run(self.story_run_config(0), &[], Until::Rest)?;
        self.story.verdict = verdict::find_first_violation_or_goal(self, &self.story.run.events);

        (self.story.beats, self.story.schedule.beat_ends_ms) =
            beats::subdivide_generated_beats(&self.words, self.rules(), &self.story);

        // This has to wait for the verdict, which is known only after the run has been played.
        for (beat, end) in self
            .story
            .beats
            .iter_mut()
            .zip(&self.story.schedule.beat_ends_ms)
        {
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
