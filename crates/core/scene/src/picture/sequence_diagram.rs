//! Turns a run into a sequence diagram (`picture = "lines"`): the values of each actor after each
//! of its events, and the messages between these events.

use crate::cast::Actor;
use crate::depiction::SequenceDiagramSettings;
use crate::labels::{displayed_registers_of_actor, message_label};
use crate::play::Play;
use protocol::format::replace_none_with_dash;
use simulation::fault::Fault;
use simulation::world::{Envelope, EnvelopeId, Step, World};
use std::collections::{BTreeMap, BTreeSet};

/// The contents of a sequence diagram. All times are in milliseconds.
#[derive(Clone, Debug, Default)]
pub struct SequenceDiagram {
    /// The distinct times of events, in order.
    pub moments: Vec<u32>,
    /// The initial values of all actors, followed by their events.
    pub marks: Vec<EventMark>,
    /// The messages, in the order of sending.
    pub arrows: Vec<MessageArrow>,
    /// Crashes and restarts: the actor, the time, and whether it is up afterwards.
    pub crashes_and_restarts: Vec<(Actor, u32, bool)>,
    /// The registers that the key `show` leaves out, each as `role.register`.
    pub hidden: BTreeSet<String>,
    /// The time up to which it is shown.
    pub now: u32,
}

/// A dot on the line of an actor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventMark {
    /// The actor on whose line it is.
    pub actor: Actor,
    /// The time of the event. `None` at the beginning.
    pub at: Option<u32>,
    /// The values that have changed, as text.
    pub changed_values: String,
}

/// The arrow of a message from one line to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageArrow {
    /// Its sender.
    pub from: Actor,
    /// Its receiver.
    pub to: Actor,
    /// Its text.
    pub label: String,
    /// When it was sent. `None` if that was before the slide opened.
    pub sent_at: Option<u32>,
    /// When it arrives or gets lost, if it does.
    pub arrives_at: Option<u32>,
    /// Whether it gets lost.
    pub is_lost: bool,
}

/// What stands between the values of a mark. The drawing splits the text there to stack them.
pub(super) const VALUE_SEPARATOR: &str = " · ";

impl SequenceDiagram {
    /// Builds the diagram of the whole story.
    pub(crate) fn from_story(settings: &SequenceDiagramSettings, play: &Play) -> SequenceDiagram {
        let moments: BTreeSet<u32> = play
            .story()
            .events()
            .iter()
            .map(|event| event.time_ms)
            .collect();
        let mut diagram = SequenceDiagram {
            moments: moments.into_iter().collect(),
            // Later than every event, but before `u32::MAX`, which the drawing uses for "never".
            now: u32::MAX - 1,
            hidden: settings.hidden.clone(),
            ..SequenceDiagram::default()
        };

        let mut world = play.opening().world().clone();
        let mut last_values = diagram.add_opening_marks(play);

        let ends = message_arrivals_and_losses(play);
        for envelope in &world.flying {
            diagram
                .arrows
                .push(message_arrow(play, &ends, envelope, None));
        }

        for event in play.story().events() {
            let _ = world.apply(play.rules(), event.step);

            for envelope in &world.flying {
                if event.outcome.sent.contains(&envelope.id) {
                    let arrow = message_arrow(play, &ends, envelope, Some(event.time_ms));
                    diagram.arrows.push(arrow);
                }
            }

            let actor = play.roster().actor(event.outcome.actor);

            match event.step {
                Step::ActorFault(fault @ (Fault::Kill | Fault::Restart), _) => {
                    let is_up = fault == Fault::Restart;
                    diagram
                        .crashes_and_restarts
                        .push((actor, event.time_ms, is_up));
                }
                Step::Deliver(_) | Step::Act(_) | Step::Do(..) if !event.outcome.lost => {
                    let last = last_values.entry(actor).or_default();
                    let changed_values = diagram.format_changes(last, play, &world, actor);
                    diagram.add_or_merge_mark(EventMark {
                        actor,
                        at: Some(event.time_ms),
                        changed_values,
                    });
                }
                _ => {}
            }
        }
        diagram
    }

    /// Marks the state in which each actor begins, and returns the values of each.
    fn add_opening_marks(&mut self, play: &Play) -> BTreeMap<Actor, Vec<String>> {
        let world = play.opening().world();
        let mut values = BTreeMap::new();
        for (actor, state) in play.roster().states(world) {
            let last = values.entry(actor).or_default();
            let changed_values = self.format_changes(last, play, world, actor);
            self.marks.push(EventMark {
                actor,
                at: None,
                changed_values,
            });

            // Time 0 marks an actor that is down from the start, whose lifeline gets no cross.
            if !state.alive {
                self.crashes_and_restarts.push((actor, 0, false));
            }
        }
        values
    }

    /// Lists the values of an actor that differ from `last_values`, except empty and hidden ones,
    /// and updates `last_values`.
    fn format_changes(
        &self,
        last_values: &mut Vec<String>,
        play: &Play,
        world: &World,
        actor: Actor,
    ) -> String {
        let role = &play.rules().role(play.roster().id(actor)).name;
        let mut registers = displayed_registers_of_actor(play, world, actor);
        registers.retain(|shown| !self.hidden.contains(&format!("{role}.{}", shown.register)));

        let mut values = Vec::new();
        let mut changed = Vec::new();
        for (index, register) in registers.iter().enumerate() {
            let value = replace_none_with_dash(&register.value);
            if value != "–" && last_values.get(index) != Some(&value) {
                changed.push(value.clone());
            }
            values.push(value);
        }

        *last_values = values;
        changed.join(VALUE_SEPARATOR)
    }

    /// Adds a mark. The events of an actor at the same time share one, with the last values that
    /// changed.
    fn add_or_merge_mark(&mut self, mark: EventMark) {
        let mut before = self.marks.iter_mut().rev();
        match before.find(|known| known.actor == mark.actor && known.at == mark.at) {
            Some(known) if !mark.changed_values.is_empty() => *known = mark,
            Some(_) => {}
            None => self.marks.push(mark),
        }
    }
}

/// Returns the arrow of a message.
fn message_arrow(
    play: &Play,
    outcomes: &MessageOutcomes,
    envelope: &Envelope,
    sent_at: Option<u32>,
) -> MessageArrow {
    let end = outcomes.get(&envelope.id);
    MessageArrow {
        from: play.roster().sender(envelope),
        to: play.roster().receiver(envelope),
        label: message_label(play.program(), play.cluster(), envelope),
        sent_at,
        arrives_at: end.map(|end| end.time_ms),
        is_lost: end.is_some_and(|end| end.is_lost),
    }
}

/// How the way of a message ends.
#[derive(Clone, Copy, Debug)]
pub struct MessageOutcome {
    /// When it arrives or gets lost.
    pub time_ms: u32,
    /// Whether it gets lost.
    pub is_lost: bool,
    /// Whether that happens on its way, rather than at a partition or at a crashed receiver.
    pub is_dropped: bool,
}

/// The outcomes of the messages of a story.
pub type MessageOutcomes = BTreeMap<EnvelopeId, MessageOutcome>;

/// Returns the outcome of each message that arrives or gets lost during the story.
pub fn message_arrivals_and_losses(play: &Play) -> MessageOutcomes {
    let mut ends = BTreeMap::new();

    for event in play.story().events() {
        let is_dropped = matches!(event.step, Step::MessageFault(Fault::Drop, _));
        let is_end = is_dropped || matches!(event.step, Step::Deliver(_));
        if is_end && let Some(envelope) = &event.outcome.envelope {
            let end = MessageOutcome {
                time_ms: event.time_ms,
                is_lost: event.outcome.lost,
                is_dropped,
            };
            ends.entry(envelope.id).or_insert(end);
        }
    }

    ends
}
