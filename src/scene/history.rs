//! Turns a run into a sequence diagram (`picture = "lines"`): the values of each actor after each
//! of its events, and the messages between these events.

use crate::protocol::show::with_dashes;
use crate::protocol::value::ActorId;
use crate::scene::cast::{Actor, Cast};
use crate::scene::play::Play;
use crate::scene::shown::{message, registers};
use crate::simulation::fault::Fault;
use crate::simulation::world::{Envelope, EnvelopeId, Step, World};
use std::collections::{BTreeMap, BTreeSet};

/// The contents of a sequence diagram. All times are in milliseconds.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// The distinct times of events, in order.
    pub moments: Vec<u32>,
    /// The initial values of all actors, followed by their events.
    pub marks: Vec<Mark>,
    /// The messages, in the order of sending.
    pub letters: Vec<Letter>,
    /// Crashes and restarts: the actor, the time, and whether it is up afterwards.
    pub turns: Vec<(Actor, u32, bool)>,
    /// The time up to which it is shown.
    pub now: u32,
}

/// A dot on the line of an actor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The actor on whose line it is.
    pub actor: Actor,
    /// The time of the event. `None` at the beginning.
    pub at: Option<u32>,
    /// The values that have changed, as text.
    pub holds: String,
}

/// The arrow of a message from one line to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Letter {
    /// Its sender.
    pub from: Actor,
    /// Its receiver.
    pub to: Actor,
    /// Its text.
    pub words: String,
    /// When it was sent. `None` if that was before the slide opened.
    pub left: Option<u32>,
    /// When it arrives or gets lost, if it does.
    pub arrives: Option<u32>,
    /// Whether it gets lost.
    pub is_lost: bool,
}

impl History {
    /// Builds the diagram of the whole story.
    pub fn of(cast: &Cast, play: &Play) -> History {
        let moments: BTreeSet<u32> = play.story.events().iter().map(|event| event.at).collect();
        let mut diagram = History {
            moments: moments.into_iter().collect(),
            // Later than every event, but before `u32::MAX`, which the drawing uses for "never".
            now: u32::MAX - 1,
            ..History::default()
        };

        let mut world = play.opening.clone();
        let mut last_values: Vec<Vec<String>> = vec![Vec::new(); world.actors.len()];
        for id in play.cluster.actors() {
            let Some(actor) = play.actor(cast, id) else {
                continue;
            };

            let holds = take_changed_values(&mut last_values[usize::from(id.0)], play, &world, id);
            diagram.marks.push(Mark {
                actor,
                at: None,
                holds,
            });

            if !world.actors[id].alive {
                diagram.turns.push((actor, 0, false));
            }
        }

        let ends = ends(play);
        for envelope in &world.flying {
            diagram
                .letters
                .extend(message_arrow(cast, play, &ends, envelope, None));
        }

        for event in play.story.events() {
            let _ = world.apply(play.rules(), event.step);

            for envelope in &world.flying {
                if event.happened.sent.contains(&envelope.id) {
                    let letter = message_arrow(cast, play, &ends, envelope, Some(event.at));
                    diagram.letters.extend(letter);
                }
            }

            let id = event.happened.actor;
            let Some(actor) = play.actor(cast, id) else {
                continue;
            };

            match event.step {
                Step::Actor(fault @ (Fault::Kill | Fault::Restart), _) => {
                    let is_up = fault == Fault::Restart;
                    diagram.turns.push((actor, event.at, is_up));
                }
                Step::Deliver(_) | Step::Act(_) | Step::Do(..) if !event.happened.lost => {
                    let holds =
                        take_changed_values(&mut last_values[usize::from(id.0)], play, &world, id);
                    diagram.add_mark(Mark {
                        actor,
                        at: Some(event.at),
                        holds,
                    });
                }
                _ => {}
            }
        }
        diagram
    }

    /// Adds a mark. The events of an actor at the same time share one, with the last values that
    /// changed.
    fn add_mark(&mut self, mark: Mark) {
        let mut before = self.marks.iter_mut().rev();
        match before.find(|it| it.actor == mark.actor && it.at == mark.at) {
            Some(known) if !mark.holds.is_empty() => *known = mark,
            Some(_) => {}
            None => self.marks.push(mark),
        }
    }
}

/// Returns the arrow of a message, if both its sender and its receiver are in the picture.
fn message_arrow(
    cast: &Cast,
    play: &Play,
    ends: &Ends,
    envelope: &Envelope,
    left: Option<u32>,
) -> Option<Letter> {
    let end = ends.get(&envelope.id);
    Some(Letter {
        from: play.actor(cast, envelope.from)?,
        to: play.actor(cast, envelope.to)?,
        words: message(&play.program, &play.cluster, envelope),
        left,
        arrives: end.map(|(at, _)| *at),
        is_lost: end.is_some_and(|(_, is_lost)| *is_lost),
    })
}

/// When each message arrives or gets lost, and whether it gets lost.
pub type Ends = BTreeMap<EnvelopeId, (u32, bool)>;

/// Returns the outcome of each message that arrives or gets lost during the story.
pub fn ends(play: &Play) -> Ends {
    let mut ends = BTreeMap::new();

    for event in play.story.events() {
        let is_end = matches!(event.step, Step::Deliver(_) | Step::Message(Fault::Drop, _));
        if let Some(envelope) = event.happened.envelope.as_ref().filter(|_| is_end) {
            let end = (event.at, event.happened.lost);
            ends.entry(envelope.id).or_insert(end);
        }
    }

    ends
}

/// Lists the values of an actor that differ from `last_values`, except empty ones, and updates
/// `last_values`.
fn take_changed_values(
    last_values: &mut Vec<String>,
    play: &Play,
    world: &World,
    id: ActorId,
) -> String {
    let mut now = Vec::new();
    let mut new = Vec::new();

    for (index, register) in registers(play, world, id).iter().enumerate() {
        let value = with_dashes(&register.value);
        if value != "–" && last_values.get(index) != Some(&value) {
            new.push(value.clone());
        }
        now.push(value);
    }

    *last_values = now;
    new.join(" · ")
}
