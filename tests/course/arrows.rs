//! Tests that no picture of the course leaves out a message which changes what its arrows mean.

use crate::course::lessons::{deck_folders, shared_content};
use scene::appearance::flight::{Flight, Weight};
use scene::picture::frames::beats::{PlayedEvent, play_events};
use scene::picture::frames::key_frames::{build_key_frames, envelope_to_flight};
use scene::{Scene, View};
use simulation::fault::Fault;
use simulation::world::{EnvelopeId, Step, World};

/// The picture at the end of a sentence, and the state that it stands for.
struct StepEnd<'a> {
    scene: &'a Scene,
    flights: &'a [Flight],
    events: &'a [PlayedEvent<'a>],
    world: &'a World,
}

impl StepEnd<'_> {
    fn draws(&self, id: EnvelopeId) -> bool {
        let mut origins = self.flights.iter().filter_map(|flight| flight.origin);
        origins.any(|origin| origin.id == id)
    }

    /// Describes what is wrong with the picture of a message that is on its way.
    fn list_faults_of(&self, shown: &Flight) -> Vec<String> {
        let play = self.scene.play().expect("it has a story");
        let as_flight =
            |envelope| envelope_to_flight(&self.scene.picture, play, envelope, shown.status);
        let label = &shown.label;

        let mut faults = Vec::new();
        let id = shown.origin.expect("it is part of a run").id;
        if self.world.flying.iter().all(|envelope| envelope.id != id) {
            faults.push(format!("“{label}” is no longer on its way"));
        }
        for envelope in self.world.flying.iter().filter(|it| !self.draws(it.id)) {
            if let Some(other) = as_flight(envelope).filter(|it| it.has_same_way(shown)) {
                faults.push(format!("“{}” is missing beside “{label}”", other.label));
            }
        }
        for PlayedEvent { event, .. } in self.events {
            let arrived = event.outcome.envelope.iter().filter(|envelope| {
                matches!(event.step, Step::Deliver(_))
                    && !event.outcome.lost
                    && !self.draws(envelope.id)
            });
            let mut arrived = arrived.filter_map(as_flight);
            let is_twin = |other: &Flight| other.has_same_way(shown) && other.label == *label;
            let shows_arrival =
                (self.flights.iter()).any(|other| is_twin(other) && other.status.is_at_receiver());
            if !shows_arrival && arrived.any(|other| is_twin(&other)) {
                faults.push(format!("“{label}” seems to have acted before it arrives"));
            }
        }
        faults
    }

    fn list_faults(&self) -> Vec<String> {
        let on_their_way = self
            .flights
            .iter()
            .filter(|flight| flight.status.is_on_its_way() && flight.weight != Weight::Aside);
        let mut faults: Vec<_> = on_their_way
            .flat_map(|it| self.list_faults_of(it))
            .collect();

        for PlayedEvent { event, .. } in self.events {
            if let Step::MessageFault(Fault::Duplicate, original) = event.step
                && !(self.draws(original) && self.draws(event.outcome.sent[0]))
            {
                faults.push("a duplicate is not drawn beside its original".to_string());
            }
        }
        faults
    }
}

#[test]
fn no_arrow_of_the_course_hides_another_message() {
    let mut faults = Vec::new();
    let mut n_steps = 0;
    for name in deck_folders().into_keys() {
        for scene in &shared_content(&name).scenes {
            let picture = &scene.picture;
            // The others draw every message.
            let chooses = picture.view() == View::Shapes && picture.sequence_diagram().is_none();
            let Some(play) = scene.play().filter(|_| chooses) else {
                continue;
            };

            let mut world = play.opening().world().clone();
            for (index, frame) in build_key_frames(picture, play).iter().enumerate() {
                let events = play_events(play, index, &mut world, |_| false);
                let step = StepEnd {
                    scene,
                    flights: &frame.flights,
                    events: &events,
                    world: &world,
                };
                let place = format!("{name}, {}, sentence {}", scene.parsed.name, index + 1);
                faults.extend(step.list_faults().iter().map(|it| format!("{place}: {it}")));
                n_steps += 1;
            }
        }
    }
    assert!(n_steps > 1000, "only {n_steps} steps");
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
