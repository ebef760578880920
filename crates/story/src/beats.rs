//! Turns the steps of a run without an author's story, such as a demo or a run that a search has
//! found, into beats.
//!
//! A beat begins when an actor acts, or when a fault happens to one, and says everything that then
//! happens, so that no sentence stays while something else happens. If that takes too many words,
//! the rest is the next beat. If several actors of a role do the same one after the other, they
//! share a beat if possible. So do all first values that a run chooses.

use crate::sentences::sentence;
use crate::{Beat, Beats};
use protocol::evaluate::Computed;
use protocol::value::ActorId;
use simulation::fault::Fault;
use simulation::settle::Drive;
use simulation::timeline::Event;
use simulation::world::{EnvelopeId, Happened, Rules, Step, World, is_queued};
use std::collections::BTreeSet;
use std::mem::discriminant;
use words::Words;

/// The maximum number of words in a beat with several sentences: longer texts have a smaller font.
const WORDS_MAX: usize = 25;

/// The beats of a run from `opening`, each with its steps. If actors act only when they are
/// clicked, each message that an actor handles begins a beat, too.
///
/// # Errors
///
/// If a step cannot happen.
pub fn of(
    words: &Words,
    rules: Rules<'_>,
    drive: Drive,
    opening: &World,
    steps: &[Step],
) -> Computed<Beats> {
    let mut beats = Beats::new();
    for Group { told, text, steps } in groups(words, rules, opening, steps)? {
        // What an actor does by itself belongs to what came before it.
        let follows = told.first().is_none_or(|first| match first.step {
            Step::Deliver(_) => true,
            Step::Act(_) => drive.is_automatic(),
            _ => false,
        });

        if let Some((beat, all)) = beats.last_mut()
            && follows
            && fits(&beat.text, &text)
        {
            beat.text = together(&beat.text, &text);
            all.extend(steps);
            continue;
        }

        let beat = Beat {
            text,
            ..Beat::default()
        };
        beats.push((beat, steps));
    }
    Ok(beats)
}

fn together(first: &str, then: &str) -> String {
    format!("{first} {then}").trim().to_string()
}

/// Whether two texts are short enough for one beat.
fn fits(first: &str, then: &str) -> bool {
    first
        .split_whitespace()
        .chain(then.split_whitespace())
        .count()
        <= WORDS_MAX
}

/// Several actors that do the same one after the other, or a single event.
#[derive(Default)]
struct Group {
    /// The events with a sentence.
    told: Vec<Event>,
    /// These sentences.
    text: String,
    steps: Vec<Step>,
}

/// Groups the steps of a run. Events without a sentence belong to the group before them.
fn groups(
    words: &Words,
    rules: Rules<'_>,
    opening: &World,
    steps: &[Step],
) -> Computed<Vec<Group>> {
    let mut waiting = Waiting {
        handled: handled(rules, opening, steps)?,
        hidden: Vec::new(),
    };

    let mut world = opening.clone();
    let mut groups: Vec<Group> = Vec::new();
    for step in steps {
        let Some(happened) = world.apply(rules, *step)? else {
            continue;
        };

        let these = waiting.shown(rules, *step, &happened);
        let event = Event {
            at: 0,
            step: *step,
            happened,
        };
        let text = sentence(words, rules, &event).unwrap_or_default();

        let belongs = groups.last().is_some_and(|group| {
            text.is_empty()
                || group.told.is_empty()
                || is_alike(rules, &group.told, &event, fits(&group.text, &text))
        });

        if !belongs {
            groups.push(Group::default());
        }
        let group = groups.last_mut().expect("there is one now");

        group.text = together(&group.text, &text);
        if !text.is_empty() {
            group.told.push(event);
        }
        group.steps.extend(these);
    }
    Ok(groups)
}

/// Whether an event is like those in `told`. A long text never belongs to them, unless it only says
/// with which values a run begins.
fn is_alike(rules: Rules<'_>, told: &[Event], event: &Event, fits: bool) -> bool {
    let Some(first) = told.first() else {
        return true;
    };
    if first.happened.begins(rules).is_some() && event.happened.begins(rules).is_some() {
        return true;
    }

    let role = |event: &Event| rules.cluster.role(event.happened.actor);
    let is_same = discriminant(&first.step) == discriminant(&event.step)
        && role(first) == role(event)
        && first.happened.rule == event.happened.rule;
    let mut others = told.iter();
    fits && is_same && others.all(|other| other.happened.actor != event.happened.actor)
}

/// The messages that wait for a click and are later handled.
fn handled(rules: Rules<'_>, opening: &World, steps: &[Step]) -> Computed<BTreeSet<EnvelopeId>> {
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

/// The messages that have arrived and wait for a click. The page shows each of them as arriving
/// when it is handled.
struct Waiting {
    /// Those that are handled in this run, at any time.
    handled: BTreeSet<EnvelopeId>,
    /// Those that the page does not show as arrived yet, with their receivers, oldest first.
    hidden: Vec<(ActorId, EnvelopeId)>,
}

impl Waiting {
    /// The steps that the page shows instead of this one. An actor handles what has waited longest,
    /// so no message overtakes another one on the way to it.
    fn shown(&mut self, rules: Rules<'_>, step: Step, happened: &Happened) -> Vec<Step> {
        let Happened {
            actor,
            envelope,
            lost,
            ..
        } = happened;

        match (step, envelope) {
            (Step::Deliver(id), Some(envelope))
                if !lost && is_queued(rules, *actor, &envelope.message) =>
            {
                self.hidden.push((*actor, id));
                self.arrive(*actor)
            }
            (Step::Act(_), Some(envelope)) => {
                let at = self.hidden.iter().position(|(_, id)| *id == envelope.id);
                let arrives = at.map(|at| Step::Deliver(self.hidden.remove(at).1));
                let steps = arrives.into_iter().chain([step]);
                steps.chain(self.arrive(*actor)).collect()
            }
            // What has arrived must not get lost now.
            (Step::Actor(Fault::Isolate | Fault::Split, _), _) => {
                let arrived = self.hidden.drain(..).map(|(_, id)| Step::Deliver(id));
                arrived.chain([step]).collect()
            }
            _ => vec![step],
        }
    }

    /// Shows the messages to an actor as arrived that are never handled, up to the first one that
    /// is.
    fn arrive(&mut self, actor: ActorId) -> Vec<Step> {
        let mut steps = Vec::new();
        while let Some(at) = self.hidden.iter().position(|(to, _)| *to == actor)
            && !self.handled.contains(&self.hidden[at].1)
        {
            steps.push(Step::Deliver(self.hidden.remove(at).1));
        }
        steps
    }
}
