//! Divides a run that has no story, such as a demo or a counterexample, into beats.
//!
//! A beat begins when an actor acts or a fault hits one. It describes everything that follows, so
//! that no sentence stays on screen while something else happens. If that takes too many words, the
//! rest becomes the next beat. Actors of one role that do the same thing in a row share a beat if
//! possible, and so do all choices of initial values.

use crate::sentences::{describe_event, summarize_event};
use crate::{Beat, Beats, Story};
use protocol::evaluate::EvalResult;
use protocol::program::{Instruction, Program, RoleName, Statement};
use protocol::value::ActorId;
use simulation::fault::Fault;
use simulation::settle::Drive;
use simulation::timeline::Event;
use simulation::world::{EnvelopeId, Rules, Step, StepOutcome, World, is_queued_on_arrival};
use std::collections::BTreeSet;
use std::mem::discriminant;
use std::sync::Arc;
use words::Words;

/// The maximum number of words in a beat of several sentences. Longer texts get a smaller font.
const WORDS_MAX: usize = 25;
/// The longest time from the last event of a part of a beat to its end, in milliseconds.
const PAUSE_MS_MAX: u32 = 400;

/// Divides the run that takes `steps` from `opening` into beats. If actors only act when clicked,
/// each handled message also begins a beat.
///
/// # Errors
///
/// If a step cannot happen.
pub fn split_into_beats(
    words: &Words,
    rules: Rules<'_>,
    drive: Drive,
    opening: &World,
    steps: &[Step],
) -> EvalResult<Beats> {
    let mut beats = Beats::new();
    for StepGroup {
        narrated,
        summary,
        text,
        steps,
    } in group_steps_for_narration(words, rules, opening, steps)?
    {
        // Whatever happens without a click continues the previous beat.
        let is_consequence = narrated.first().is_none_or(|first| match first.step {
            Step::Deliver(_) => true,
            Step::Act(_) => drive.is_automatic(),
            _ => false,
        });

        if let Some((beat, beat_steps)) = beats.last_mut()
            && is_consequence
            && let Some(earlier) = &mut beat.summary
            && fit_in_one_beat(earlier, &summary)
        {
            *earlier = join_sentences(earlier, &summary);
            beat.text = join_sentences(&beat.text, &text);
            beat_steps.extend(steps);
            continue;
        }

        let beat = Beat {
            text,
            summary: Some(summary),
            ..Beat::default()
        };
        beats.push((beat, steps));
    }
    Ok(beats)
}

/// Gives the step that leads to the verdict a beat of its own, and divides beats whose sentences
/// are too long. No event gets another time, so links to the run stay true. Returns the beats and
/// the times at which they end.
pub fn subdivide_generated_beats(
    words: &Words,
    rules: Rules<'_>,
    story: &Story,
) -> (Vec<Beat>, Vec<u32>) {
    let decisive = (story.verdict.as_ref()).map(|it| story.run.events[it.event_index].time_ms);
    let (mut beats, mut ends) = (Vec::new(), Vec::new());
    for (index, beat) in story.beats.iter().enumerate() {
        let events = story.events_of_beat(index);
        let moments = events.chunk_by(|a, b| a.time_ms == b.time_ms);
        let moments = moments.map(|events| {
            let texts = events
                .iter()
                .filter_map(|it| describe_event(words, rules, it));
            (events[0].time_ms, texts.collect::<Vec<_>>().join(" "))
        });
        let moments: Vec<(u32, String)> = moments.collect();
        let all = (moments.iter()).fold(String::new(), |all, it| join_sentences(&all, &it.1));

        // The first beat of a loop begins with words that belong to no event.
        let opening = if beat.starts_loop {
            words.text("repeats")
        } else {
            ""
        };
        // A sentence that merges several events cannot be divided.
        let is_divisible = beat.summary.is_some() && beat.text == join_sentences(opening, &all);
        let mut text = beat.text.clone();
        let mut starts_loop = beat.starts_loop;
        if is_divisible {
            let mut last_ms = None;
            text = opening.to_string();
            for (time_ms, said) in moments {
                let is_new = Some(time_ms) == decisive || !fit_in_one_beat(&text, &said);
                if let Some(last_ms) = last_ms.filter(|_| is_new && !said.is_empty()) {
                    ends.push((time_ms - 1).min(last_ms + PAUSE_MS_MAX));
                    beats.push(Beat {
                        text: std::mem::take(&mut text),
                        starts_loop: std::mem::take(&mut starts_loop),
                        ..beat.clone()
                    });
                }
                last_ms = (last_ms.is_some() || !said.is_empty()).then_some(time_ms);
                text = join_sentences(&text, &said);
            }
        }
        ends.push(story.schedule.beat_ends_ms[index]);
        beats.push(Beat {
            text,
            starts_loop,
            ..beat.clone()
        });
    }
    (beats, ends)
}

fn join_sentences(first: &str, second: &str) -> String {
    format!("{first} {second}").trim().to_string()
}

/// Returns whether two texts together are short enough for one beat.
fn fit_in_one_beat(first: &str, second: &str) -> bool {
    first
        .split_whitespace()
        .chain(second.split_whitespace())
        .count()
        <= WORDS_MAX
}

/// Steps that are never split across beats: one event, or the same event at several actors.
#[derive(Default)]
struct StepGroup {
    /// The events that have a sentence.
    narrated: Vec<Event>,
    /// Their summaries, joined.
    summary: String,
    /// Their sentences, joined.
    text: String,
    steps: Vec<Step>,
}

/// Groups the steps of a run. Events without a sentence belong to the group before them.
fn group_steps_for_narration(
    words: &Words,
    rules: Rules<'_>,
    opening: &World,
    steps: &[Step],
) -> EvalResult<Vec<StepGroup>> {
    // Whether a message is ever handled depends on later steps, so that takes a pass of its own.
    let mut queue = DeferredDeliveries {
        handled: find_handled_queued_messages(rules, opening, steps)?,
        pending: Vec::new(),
    };

    let numbered_program = program_for_timing(rules);
    let numbered = Rules {
        program: &numbered_program,
        ..rules
    };

    let mut world = opening.clone();
    let mut groups: Vec<StepGroup> = Vec::new();
    for step in steps {
        let paced = world.clone().apply(numbered, *step)?;
        let Some((outcome, paced)) = world.apply(rules, *step)?.zip(paced) else {
            continue;
        };

        let visible_steps = queue.steps_to_display(rules, *step, &outcome);
        let event = Event {
            // The steps have no times yet, and sentences do not mention any.
            time_ms: 0,
            step: *step,
            outcome,
        };
        let text = describe_event(words, rules, &event).unwrap_or_default();
        let paced = Event {
            outcome: paced,
            ..event
        };
        let summary = summarize_event(words, numbered, &paced).unwrap_or_default();

        let belongs = groups.last().is_some_and(|group| {
            summary.is_empty()
                || group.narrated.is_empty()
                || repeats_group_at_other_actor(
                    rules,
                    &group.narrated,
                    &event,
                    fit_in_one_beat(&group.summary, &summary),
                )
        });

        if !belongs {
            groups.push(StepGroup::default());
        }
        let group = groups.last_mut().expect("there is one now");

        group.text = join_sentences(&group.text, &text);
        group.summary = join_sentences(&group.summary, &summary);
        if !summary.is_empty() {
            group.narrated.push(event);
        }
        group.steps.extend(visible_steps);
    }
    Ok(groups)
}

/// Returns the program whose sentences set the pace. Saved links depend on that, so it has the
/// words that they were made with: the only coordinator is called `coordinator 1`, a `say` has
/// its text from `timed as`, and a register is changed to a dash instead of cleared.
fn program_for_timing(rules: Rules<'_>) -> Program {
    let mut program = rules.program.clone();
    let phrases = Arc::make_mut(&mut program.phrases);
    phrases.clears = phrases.changes.clone();
    for rule in program.roles.iter_mut().flat_map(|role| &mut role.rules) {
        restore_earlier_sentences(&mut rule.body);
    }
    for role in program
        .roles
        .iter_mut()
        .filter(|role| role.called.is_none())
    {
        role.called = Some(RoleName {
            one: role.display_name().to_string(),
            many: role.display_plural().to_string(),
            names: vec![format!("{} 1", role.display_name())],
        });
    }
    program
}

fn restore_earlier_sentences(block: &mut Vec<Statement>) {
    block.retain(|statement| {
        statement
            .timed_as
            .as_ref()
            .is_none_or(|earlier| !earlier.is_empty())
    });
    for statement in block {
        match (&mut statement.does, statement.timed_as.take()) {
            (Instruction::Say(parts), Some(earlier)) => *parts = earlier,
            (Instruction::If(_, then, otherwise), _) => {
                restore_earlier_sentences(then);
                restore_earlier_sentences(otherwise);
            }
            (Instruction::For(.., body), _) => restore_earlier_sentences(body),
            _ => {}
        }
    }
}

/// Returns whether `event` does the same as the events in `group`, at another actor of their role.
/// The text must also fit, except for choices of initial values, which always stay together.
fn repeats_group_at_other_actor(
    rules: Rules<'_>,
    group: &[Event],
    event: &Event,
    text_fits: bool,
) -> bool {
    let Some(first) = group.first() else {
        return true;
    };
    if first.outcome.initialized_register(rules).is_some()
        && event.outcome.initialized_register(rules).is_some()
    {
        return true;
    }

    let role = |event: &Event| rules.cluster.role_of(event.outcome.actor);
    let is_same = discriminant(&first.step) == discriminant(&event.step)
        && role(first) == role(event)
        && first.outcome.rule == event.outcome.rule;
    let mut others = group.iter();
    text_fits && is_same && others.all(|other| other.outcome.actor != event.outcome.actor)
}

/// Returns the queued messages that are handled at some point of the run.
fn find_handled_queued_messages(
    rules: Rules<'_>,
    opening: &World,
    steps: &[Step],
) -> EvalResult<BTreeSet<EnvelopeId>> {
    let mut world = opening.clone();
    let mut handled = BTreeSet::new();

    for step in steps {
        let happened = world.apply(rules, *step)?;
        if let Step::Act(_) = step
            && let Some(envelope) = happened.and_then(|happened| happened.envelope)
        {
            handled.insert(envelope.id);
        }
    }
    Ok(handled)
}

/// Postpones the deliveries of messages that wait for a click, so that the page shows each one
/// arriving just as it is handled.
struct DeferredDeliveries {
    /// The messages that are handled at some point of the run.
    handled: BTreeSet<EnvelopeId>,
    /// The messages whose delivery is not shown yet, with their receivers, oldest first.
    pending: Vec<(ActorId, EnvelopeId)>,
}

impl DeferredDeliveries {
    /// Returns the steps that the page shows in place of `step`. An actor handles its oldest
    /// message first, so deliveries to one actor must stay in order.
    fn steps_to_display(
        &mut self,
        rules: Rules<'_>,
        step: Step,
        outcome: &StepOutcome,
    ) -> Vec<Step> {
        let StepOutcome {
            actor,
            envelope,
            lost,
            ..
        } = outcome;

        match (step, envelope) {
            (Step::Deliver(id), Some(envelope))
                if !lost && is_queued_on_arrival(rules, *actor, &envelope.message) =>
            {
                self.pending.push((*actor, id));
                self.deliver_never_handled_messages(*actor)
            }
            (Step::Act(_), Some(envelope)) => {
                // Show the postponed delivery just before the step that handles the message.
                let index = self.pending.iter().position(|(_, id)| *id == envelope.id);
                let delivery = index.map(|index| Step::Deliver(self.pending.remove(index).1));
                let steps = delivery.into_iter().chain([step]);
                steps
                    .chain(self.deliver_never_handled_messages(*actor))
                    .collect()
            }
            // These messages have really arrived. Deliver them now, or the fault would drop them.
            (Step::ActorFault(Fault::Isolate | Fault::Split, _), _) => {
                let arrived = self.pending.drain(..).map(|(_, id)| Step::Deliver(id));
                arrived.chain([step]).collect()
            }
            _ => vec![step],
        }
    }

    /// Delivers an actor's oldest pending messages as long as they are never handled, since no
    /// later step would show them.
    fn deliver_never_handled_messages(&mut self, actor: ActorId) -> Vec<Step> {
        let mut steps = Vec::new();
        while let Some(index) = self.pending.iter().position(|(to, _)| *to == actor)
            && !self.handled.contains(&self.pending[index].1)
        {
            steps.push(Step::Deliver(self.pending.remove(index).1));
        }
        steps
    }
}
