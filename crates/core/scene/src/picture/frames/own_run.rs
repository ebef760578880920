//! Turns a moment of a reader's own run into a frame. Its messages keep moving, so the frame has
//! only what stands still: outlines, marks, replaced values and the reason for a refusal.

use crate::picture::frames::beats::PlayedEvent;
use crate::picture::frames::key_frames::{KeyFrame, find_replaced_values};
use crate::picture::frames::overlay::OverlayFinder;
use crate::picture::frames::reason::find_reason;
use crate::play::Play;
use crate::{Picture, View};
use protocol::value::ActorId;
use simulation::world::World;
use story::Beat;

/// A moment of a reader's own run.
#[derive(Clone, Copy)]
pub struct OwnMoment<'a> {
    /// The state of the actors.
    pub world: &'a World,
    /// The event that the sentence is about, with the world before it.
    pub subject: Option<(&'a PlayedEvent<'a>, &'a World)>,
    /// The actor whose sets are outlined. Those of all actors would be too many to follow.
    pub outlined: Option<ActorId>,
}

/// Returns the frame of a moment. `picture` is the one on which the scene opens.
pub fn build_own_frame(picture: &Picture, play: &Play, moment: OwnMoment<'_>) -> KeyFrame {
    let snapshot = picture.snapshot(play, moment.world, 0);
    let mut overlay = OverlayFinder::new(picture, play).find(&snapshot, moment.world, 0);
    // A band behind one member says no more than the count at its owner.
    let owner = moment.outlined.map(|id| play.roster().actor(id));
    overlay
        .outlines
        .retain(|outline| outline.owner == owner && outline.members.len() > 1);
    for outline in &mut overlay.outlines {
        outline.label.clone_from(&outline.name);
    }

    let mut frame = KeyFrame::without_sentence(snapshot, Vec::new(), overlay);
    let Some((subject, before)) = moment.subject.filter(|_| picture.view() == View::Shapes) else {
        return frame;
    };

    let events = std::slice::from_ref(subject);
    frame.overlay.reason = find_reason(picture, play, &Beat::default(), events, Some(subject));
    if !subject.changed.is_empty() {
        let actor = play.roster().actor(subject.event.outcome.actor);
        frame.replaced = find_replaced_values(&picture.snapshot(play, before, 0), &frame.picture);
        frame
            .replaced
            .retain(|value| value.actor == actor && !value.text.is_empty());
    }
    frame
}
