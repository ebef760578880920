//! Shows why an actor has refused a message.

use crate::frame::placer::{Layer, NoteTone, Placer};
use crate::frame::plate::{Link, Subject};
use svg::node::element::Group;

impl Placer<'_> {
    /// Frames the values that decided a refusal, and writes the reason beside the actor, unless the
    /// label of a message already shows it.
    pub(super) fn place_reason(&mut self, is_reason_shown: bool) {
        let Some(reason) = &self.moment.overlay.reason else {
            return;
        };
        let actor = reason.actor;
        for name in &reason.registers {
            if let Some(value) = self.find_value(actor, name, None) {
                let frame = self.frame_around(actor, value);
                if let Some(drawn) = self.draw_value_frame("decisive", frame) {
                    self.add(Layer::Reason, drawn);
                }
            }
        }
        if is_reason_shown {
            return;
        }

        let text = &reason.text;
        let subject = Subject {
            actors: &[actor],
            areas: &[self.layout.actor_rect_without_bubble(actor)],
        };
        let spots = self.list_spots_around(subject, Link::None, 0);
        let Some(place) = self.find_place(self.list_plate_forms(text, false), spots, subject)
        else {
            return self.add_note(&[actor], text, NoteTone::Bad);
        };
        self.occupy(&place, text);
        self.add(Layer::Reason, place.plate.draw(Group::new()));
    }
}
