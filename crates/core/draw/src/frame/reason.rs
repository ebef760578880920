//! Shows why an actor has refused a message.

use crate::frame::occupied::ItemKind;
use crate::frame::placer::{Layer, NoteTone, Placer};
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
        let card = self.layout.actor_rect_without_bubble(actor);
        let Some(plate) = self.find_plate_around(text, &[card]) else {
            return self.add_note(&[actor], text, NoteTone::Bad);
        };
        self.occupied.add(plate.area, ItemKind::Plate, text);
        self.add(Layer::Reason, plate.draw(Group::new()));
    }
}
