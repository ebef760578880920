//! Turns the schedule of a story into the intervals in which an animation shows each beat.
//!
//! A beat has two phases. First its messages move, and then the picture rests on its frame.

use scene::play::Play;
use simulation::timeline::TRAVEL_MS;
use std::ops::Range;

/// The shortest time for which the frame of a beat is shown, in milliseconds.
const REST_MS_MIN: u32 = 600;

/// Returns when a beat is shown. The last one stays until `loop_end_ms`.
pub(super) fn beat_interval_ms(play: &Play, beat_index: usize, loop_end_ms: u32) -> Range<u32> {
    let ends_ms = &play.story().schedule.beat_ends_ms;
    let start_ms = beat_index
        .checked_sub(1)
        .map_or(0, |previous| ends_ms[previous]);
    if beat_index + 1 == ends_ms.len() {
        start_ms..loop_end_ms
    } else {
        start_ms..ends_ms[beat_index]
    }
}

/// Returns when the frame of a beat is shown: once its events have happened, and the messages that
/// they have sent have come halfway.
pub(super) fn rest_interval_ms(play: &Play, beat_index: usize, loop_end_ms: u32) -> Range<u32> {
    let mut settled_ms = 0;
    for event in play.story().events_of_beat(beat_index) {
        let has_sent = !event.outcome.sent.is_empty();
        let travel_ms = if has_sent { TRAVEL_MS / 2 } else { 0 };
        settled_ms = settled_ms.max(event.time_ms + travel_ms);
    }

    let beat = beat_interval_ms(play, beat_index, loop_end_ms);
    let latest_start_ms =
        play.story().schedule.beat_ends_ms[beat_index].saturating_sub(REST_MS_MIN);
    let start_ms = settled_ms.min(latest_start_ms).max(beat.start);
    start_ms..beat.end
}
