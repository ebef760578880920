//! Finds the actors whose click interrupts a beat of the story, instead of waiting for its end.
//!
//! A click during a beat is usually meant for its end. But where actors act by themselves, the time
//! of a click matters: a reader who clicks a second client while the first one's request is on its
//! way wants the two to race. `web/player/source/races.js` follows the same rule.

use crate::clicks::list_choices;
use crate::recording::Recording;
use crate::signs::end_of_beats;
use protocol::evaluate::EvalResult;
use protocol::program::Trigger;
use protocol::value::ActorId;
use scene::play::Play;
use simulation::timeline::Event;
use simulation::world::Step;

/// The part of a beat during which some actors can leave the story at once.
#[derive(Clone, Debug, Default)]
pub(crate) struct Race {
    /// The start of the beat, or the click with which it opens. That may be the reader's own.
    pub from_ms: u32,
    /// The time of the beat's last event.
    pub until_ms: u32,
    /// Those that can be clicked all that time, and that the beat does not click itself.
    pub actors: Vec<ActorId>,
}

impl Race {
    /// Returns the race during the beat with an index, among the actors that are ready at its end.
    pub fn find(
        play: &Play,
        story: &Recording,
        beat: usize,
        ready: impl Iterator<Item = ActorId>,
    ) -> EvalResult<Race> {
        let events = play.story().events_of_beat(beat);
        let opening = events.first().filter(|first| is_click(play, first));
        let mut race = Race {
            from_ms: opening.map_or(end_of_beats(play, beat) + 1, |click| click.time_ms),
            until_ms: events.last().map_or(0, |event| event.time_ms),
            actors: Vec::new(),
        };
        let is_free = play.drive().is_automatic() && !play.controls().is_guided;
        if !is_free || race.from_ms >= race.until_ms {
            return Ok(race);
        }

        for actor in ready {
            let mut clicks = events.iter().filter(|event| is_click(play, event));
            let mut can_race = clicks.all(|click| click.outcome.actor != actor);
            for time_ms in events
                .iter()
                .map(|event| event.time_ms)
                .chain([race.from_ms])
            {
                let choices = list_choices(play, story.world_at(time_ms), actor)?;
                can_race &= choices.obvious.is_some();
            }
            if can_race {
                race.actors.push(actor);
            }
        }
        Ok(race)
    }

    /// Returns the actors whose click at a time leaves the story.
    pub fn actors_at(&self, time_ms: u32) -> &[ActorId] {
        if time_ms < self.until_ms {
            &self.actors
        } else {
            &[]
        }
    }
}

/// Whether an event is an action that only a click causes.
fn is_click(play: &Play, event: &Event) -> bool {
    let Step::Do(actor, choice) = event.step else {
        return false;
    };
    let trigger = &play.rules().role(actor).rules[choice.rule].trigger;
    matches!(trigger, Trigger::Action { by_hand: true, .. })
}
