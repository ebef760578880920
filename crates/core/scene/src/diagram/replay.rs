//! Turns a story into the sequence of worlds that a diagram records.

use crate::play::Play;
use simulation::timeline::Event;
use simulation::world::World;

/// Calls `visit` with the opening, which has no event, and with each event and the world after it.
pub(super) fn replay_story(play: &Play, mut visit: impl FnMut(Option<&Event>, &World)) {
    let mut world = play.opening().world().clone();
    visit(None, &world);
    for event in play.story().events() {
        // This cannot fail: the same steps have been applied when the story was built.
        let _ = world.apply(play.rules(), event.step);
        visit(Some(event), &world);
    }
}
