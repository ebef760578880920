//! The view of a picture that is drawn: its actors at one moment, with the messages, outlines and
//! walls of that moment. The package `draw` places all that.

use crate::Picture;
use crate::appearance::flight::Flight;
use crate::cast::Actor;
use crate::picture::frames::key_frames::{KeyFrame, ReplacedValue, messages_to_flights};
use crate::picture::frames::outlines::find_opening_outlines;
use crate::picture::frames::overlay::{Overlay, find_partition};
use crate::picture::frames::resting::list_pending;
use crate::picture::sequence_diagram::SequenceDiagram;
use crate::play::Play;

/// What a picture shows.
#[derive(Clone, Copy)]
pub struct Moment<'a> {
    /// The actors with their values.
    pub picture: &'a Picture,
    /// The messages.
    pub flights: &'a [Flight],
    /// The sequence diagram, which is drawn instead of the messages.
    pub history: Option<&'a SequenceDiagram>,
    /// The actors that its sentence is about.
    pub subjects: &'a [Actor],
    /// The values that were replaced during its sentence.
    pub replaced: &'a [ReplacedValue],
    /// The other values that its sentence names.
    pub named: &'a [(Actor, usize)],
    /// The time at which the events of its sentence began.
    pub since_ms: Option<u32>,
    /// What is drawn across the actors.
    pub overlay: &'a Overlay,
}

impl<'a> Moment<'a> {
    /// Returns a moment that no sentence is about.
    pub fn without_sentence(
        picture: &'a Picture,
        flights: &'a [Flight],
        overlay: &'a Overlay,
    ) -> Moment<'a> {
        Moment {
            picture,
            flights,
            history: picture.sequence_diagram(),
            subjects: &[],
            replaced: &[],
            named: &[],
            since_ms: None,
            overlay,
        }
    }

    /// Lists the registers of an actor that its sentence has changed or names, by their indices.
    pub fn list_marked(self, actor: Actor) -> Vec<usize> {
        let changed = self.replaced.iter().map(|value| (value.actor, value.index));
        let all = changed.chain(self.named.iter().copied());
        all.filter_map(|(owner, index)| (owner == actor).then_some(index))
            .collect()
    }
}

impl<'a> From<&'a KeyFrame> for Moment<'a> {
    fn from(frame: &'a KeyFrame) -> Moment<'a> {
        Moment {
            picture: &frame.picture,
            flights: &frame.flights,
            history: frame.picture.sequence_diagram(),
            subjects: &frame.subjects,
            replaced: &frame.replaced,
            named: &frame.named,
            since_ms: frame.since_ms,
            overlay: &frame.overlay,
        }
    }
}

/// The moment before a story begins, which is all that a still picture has.
pub struct OpeningMoment<'a> {
    /// The picture on which the scene opens.
    pub picture: &'a Picture,
    /// The picture to draw if there is a wall. Actors behind one are not also marked as isolated.
    walled: Option<Picture>,
    flights: Vec<Flight>,
    history: Option<SequenceDiagram>,
    overlay: Overlay,
}

impl<'a> OpeningMoment<'a> {
    /// Finds the opening moment of a scene.
    pub(crate) fn new(picture: &'a Picture, play: Option<&Play>) -> OpeningMoment<'a> {
        // A still picture shows its whole sequence diagram, but one that plays starts at time 0.
        let mut history = picture.sequence_diagram().cloned();
        if let Some(history) = &mut history
            && picture.plays()
        {
            history.now = 0;
        }

        let mut overlay = Overlay {
            partition: play.and_then(|play| find_partition(picture, play, play.opening().world())),
            outlines: find_opening_outlines(picture, play),
            ..Overlay::EMPTY
        };
        // The callouts of a preview are about another moment.
        if picture.options().preview.is_none() {
            overlay.callouts = picture.options().callouts.after(0).to_vec();
        }

        let walled = overlay
            .partition
            .as_ref()
            .map(|[split_off, _]| picture.clone().with_wall_around(split_off));
        OpeningMoment {
            picture,
            walled,
            flights: list_opening_flights(picture, play),
            history,
            overlay,
        }
    }

    /// Returns it as a moment to be placed.
    pub fn moment(&self) -> Moment<'_> {
        let picture = self.walled.as_ref().unwrap_or(self.picture);
        Moment {
            history: self.history.as_ref(),
            ..Moment::without_sentence(picture, &self.flights, &self.overlay)
        }
    }
}

/// A picture can open where a sentence has ended. No actor stands out then, because that sentence
/// is no longer shown.
impl<'a> From<&'a KeyFrame> for OpeningMoment<'a> {
    fn from(frame: &'a KeyFrame) -> OpeningMoment<'a> {
        OpeningMoment {
            picture: &frame.picture,
            walled: None,
            flights: frame.flights.clone(),
            history: frame.picture.sequence_diagram().cloned(),
            overlay: frame.overlay.clone(),
        }
    }
}

/// Returns the messages that are on their way before anything has happened.
fn list_opening_flights(picture: &Picture, play: Option<&Play>) -> Vec<Flight> {
    if let Some(play) = play
        && !picture.is_exercise()
        && picture.sequence_diagram().is_none()
    {
        return messages_to_flights(picture, play, list_pending(play.opening().world()));
    }
    picture.still().flights.clone()
}
