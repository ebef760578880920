//! Builds the story of a scene from the author's sentences, a demo, or a run that a search has
//! found.

use crate::diagnostic::Place;
use crate::diagnostic::reader::Reader;
use crate::protocol::claim::ClaimKind;
use crate::protocol::evaluate::{Computed, RuntimeError};
use crate::protocol::program::ClaimId;
use crate::protocol::value::ActorId;
use crate::scene::play::Play;
use crate::scene::verdict;
use crate::simulation::fault::Fault;
use crate::simulation::moves::{self, Move};
use crate::simulation::timeline::{self, Act, Until};
use crate::simulation::told::{self, Untold};
use crate::simulation::world::{Envelope, Step, World};
use crate::story::clicks::WrittenClick;
use crate::story::perform::perform;
use crate::story::solve::solve;
use crate::story::{Beats, WrittenBeat, beats, mistakes, reading_ms, sentences};

/// The maximum number of messages that arrive after a run has shown that something is impossible.
const ARRIVALS_MAX: usize = 20;

/// Returns the error for a move that cannot be replayed. Its index is of no use to authors.
fn invalid_move_error(_: usize) -> RuntimeError {
    RuntimeError {
        message: "a move that does not fit".to_string(),
        range: 0..0,
    }
}

impl Play {
    /// Appends a run that a search has found to the author's story. If the run ends in a loop,
    /// `repeats_from` is the number of moves before that loop.
    ///
    /// # Errors
    ///
    /// If it cannot be played.
    pub fn follow_moves(&mut self, moves: &[Move], repeats_from: Option<usize>) -> Computed<()> {
        // Searches begin with no actor isolated, so the story first heals those that are.
        let start = self.told_world();
        let mut steps = Vec::new();
        for (actor, state) in (0..).map(ActorId).zip(&start.actors) {
            if state.is_cut_off() {
                steps.push(Step::Actor(Fault::Heal, actor));
            }
        }

        let again = repeats_from.unwrap_or(moves.len()).min(moves.len());
        let (once, again) = moves.split_at(again);

        let mut world = self.searched();
        steps.extend(
            moves::replay(self.rules(), &mut world, once, self.drive)
                .map_err(invalid_move_error)?,
        );
        steps.extend(
            self.deliver_remaining_messages(&mut world)
                .map_err(invalid_move_error)?,
        );

        let scripted = self.story.beats.iter().zip(&self.told);
        let mut beats: Beats = scripted
            .map(|(beat, steps)| (beat.clone(), steps.clone()))
            .collect();
        beats.extend(beats::of(
            &self.words,
            self.rules(),
            self.drive,
            &start,
            &steps,
        )?);

        // The loop has beats of its own, and the first of them says that it repeats.
        let first = beats.len();
        let opening = world.clone();
        let steps = moves::replay(self.rules(), &mut world, again, self.drive)
            .map_err(invalid_move_error)?;

        beats.extend(beats::of(
            &self.words,
            self.rules(),
            self.drive,
            &opening,
            &steps,
        )?);

        if let Some((beat, _)) = beats.get_mut(first) {
            let text = format!("{} {}", self.words.of("repeats"), beat.text);
            beat.text = text.trim().to_string();
        }
        self.set_story_beats(beats)?;

        let Some(claim) = self.find.as_ref().map(|find| find.claim) else {
            return Ok(());
        };

        if repeats_from.is_some() {
            let before = (0..first).map(|index| self.story.events_of(index).len());
            self.set_liveness_verdict(claim, before.sum());
        } else if self.program.claims[claim].kind == ClaimKind::Possible {
            self.story.endless = verdict::stuck(self, claim);
            self.story.verdict = self.story.endless.clone();
        }
        Ok(())
    }

    /// After a run that breaks a `possible` claim, delivers the messages in flight, unless the
    /// protocol can lose them: readers see a deadlock best when nothing moves any more.
    fn deliver_remaining_messages(&self, world: &mut World) -> Result<Vec<Step>, usize> {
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
                again: false,
                past: 0,
            };

            steps.extend(moves::replay(self.rules(), world, &[arrives], self.drive)?);
        }

        Ok(steps)
    }

    /// Ends the story with the verdict that an `eventually` claim is broken.
    fn set_liveness_verdict(&mut self, claim: ClaimId, n_events_before_loop: usize) {
        self.story.endless = verdict::endless(self, claim, n_events_before_loop);
        self.story.verdict = self.story.endless.clone();
    }

    /// Finds a run for the author's story. Returns `None` after errors, which go to `reader`.
    pub(crate) fn solve_story(&mut self, story: &[WrittenBeat], reader: &Reader) -> Option<()> {
        let has_find = self.find.is_some();
        let (beats, missing) = solve(story, self.stage(0), has_find, reader)?;

        if has_find {
            self.told = beats.iter().map(|(_, steps)| steps.clone()).collect();
        }

        self.set_story_beats(beats)
            .map_err(|fault| reader.report(mistakes::fault(&self.program, &fault, &self.place)))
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
        let stays_down = self.program.stays_down();

        for click in &self.story.times.clicks {
            let Act::Actor(fault, _) = click.act else {
                continue;
            };
            match fault.row().undone_by {
                Some(Fault::Restart) if stays_down => {}
                undo => undo.into_iter().for_each(|undo| self.faults.add(undo)),
            }
        }

        Some(())
    }

    /// Runs a demo, and narrates it with the sentences of the protocol. Returns `None` after
    /// errors, which go to `reader`.
    pub(crate) fn narrate_demo(
        &mut self,
        demo: &[(WrittenClick, Place)],
        reader: &Reader,
    ) -> Option<()> {
        let (_, run) = perform(self.stage(0), demo, &self.place, reader).ok()?;
        let steps: Vec<Step> = run.events.iter().map(|event| event.step).collect();

        let (rules, drive) = (self.rules(), self.drive);
        let beats = beats::of(&self.words, rules, drive, &self.opening, &steps);
        let taken = beats.and_then(|beats| self.set_story_beats(beats));
        taken
            .map_err(|fault| reader.report(mistakes::fault(&self.program, &fault, &self.place)))
            .ok()
    }

    /// Makes these beats the story: schedules their steps, plays the run and judges it.
    fn set_story_beats(&mut self, beats: Beats) -> Computed<()> {
        let untold = beats.iter().map(|(beat, steps)| Untold {
            steps,
            reading_ms: reading_ms(&beat.text),
            pace: beat.pace.as_ref(),
        });
        self.story.times = told::tell(self.rules(), &self.opening, untold)?;
        self.story.beats = beats.into_iter().map(|(beat, _)| beat).collect();
        self.story.run = timeline::play(self.told_stage(0), &[], Until::Rest)?;
        self.story.verdict = verdict::of(self, &self.story.run.events);

        for (beat, end) in self.story.beats.iter_mut().zip(&self.story.times.ends) {
            if beat.say.is_none() {
                beat.text = sentences::unticked(&beat.text, *end, self.story.verdict.as_ref());
            }
        }
        Ok(())
    }
}
