//! Turns a story into a series of pictures, and finds the intervals in which a part of them stays
//! the same.

use scene::Picture;
use scene::play::Play;
use std::ops::Range;

/// The picture at the start of a story and after each of its events, in the order of time.
pub(super) struct StorySnapshots {
    snapshots: Vec<TimedPicture>,
}

/// A picture, and the time from which it applies.
struct TimedPicture {
    time_ms: u32,
    picture: Picture,
}

impl StorySnapshots {
    /// Replays the story, and takes a snapshot after each event.
    pub fn record(picture: &Picture, play: &Play) -> StorySnapshots {
        let mut world = play.opening().world().clone();
        let mut snapshots = vec![TimedPicture {
            time_ms: 0,
            picture: picture.snapshot(play, &world, 0),
        }];

        for event in play.story().events() {
            let _ = world.apply(play.rules(), event.step);

            // Events at the same moment become visible together.
            let time_ms = event.time_ms;
            if snapshots.last().is_some_and(|last| last.time_ms == time_ms) {
                snapshots.pop();
            }
            snapshots.push(TimedPicture {
                time_ms,
                picture: picture.snapshot(play, &world, time_ms),
            });
        }
        StorySnapshots { snapshots }
    }

    /// Returns the picture at time 0.
    pub fn first(&self) -> &Picture {
        &self.snapshots[0].picture
    }

    /// Splits `within` into intervals in which `key` is constant, each with its first picture.
    pub fn split_by_key<K: PartialEq>(
        &self,
        within: &Range<u32>,
        key: impl Fn(&Picture) -> K,
    ) -> Vec<(Range<u32>, &Picture)> {
        let mut intervals: Vec<(Range<u32>, &Picture)> = Vec::new();
        for TimedPicture { time_ms, picture } in &self.snapshots {
            if !within.contains(time_ms) {
                continue;
            }
            if let Some((last_interval, last_picture)) = intervals.last_mut() {
                if key(last_picture) == key(picture) {
                    continue;
                }
                last_interval.end = *time_ms;
            }
            intervals.push((*time_ms..within.end, picture));
        }
        intervals
    }
}
