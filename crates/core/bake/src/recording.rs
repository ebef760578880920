//! Turns a seed and clicks into a run that can be asked for its state at any time.

use protocol::evaluate::EvalResult;
use scene::play::Play;
use simulation::timeline::{
    Click, ClickAction, Event, RUN_MS_MAX, RunConfig, RunningTimer, Timeline, Until, play_run,
};
use simulation::world::World;

/// A run that has been played until it rests.
#[derive(Clone, Debug)]
pub(crate) struct Recording {
    /// The index of its seed among those of the scene.
    pub seed: usize,
    pub clicks: Vec<Click>,
    pub timeline: Timeline,
    /// The world before each event, and then the last one.
    worlds: Vec<World>,
}

impl Recording {
    pub fn play(play: &Play, seed: usize, clicks: Vec<Click>) -> EvalResult<Recording> {
        let timeline = simulate(play, seed, &clicks, Until::Rest)?;
        Recording::new(play, seed, clicks, timeline)
    }

    /// Returns the run of the scene's story. Links write it as a click that leaves the story after
    /// the end of any run.
    pub fn of_story(play: &Play) -> EvalResult<Recording> {
        let clicks = vec![leave_story_at(RUN_MS_MAX + 1)];
        Recording::new(play, 0, clicks, play.story().run.clone())
    }

    fn new(play: &Play, seed: usize, clicks: Vec<Click>, timeline: Timeline) -> EvalResult<Self> {
        let mut world = play.opening().world().clone();
        let mut worlds = vec![world.clone()];
        for event in &timeline.events {
            world.apply(play.rules(), event.step)?;
            worlds.push(world.clone());
        }

        Ok(Recording {
            seed,
            clicks,
            timeline,
            worlds,
        })
    }

    pub fn events(&self) -> &[Event] {
        &self.timeline.events
    }

    /// Counts the events up to and including a time.
    pub fn n_events_at(&self, time_ms: u32) -> usize {
        self.events()
            .partition_point(|event| event.time_ms <= time_ms)
    }

    /// Returns the world after all events up to and including a time.
    pub fn world_at(&self, time_ms: u32) -> &World {
        &self.worlds[self.n_events_at(time_ms)]
    }

    pub fn world_before(&self, event_index: usize) -> &World {
        &self.worlds[event_index]
    }

    /// Returns the time of its last event.
    pub fn end_ms(&self) -> u32 {
        self.events().last().map_or(0, |event| event.time_ms)
    }

    /// Lists the different times at which something happens, from `start_ms` on.
    pub fn event_times_from(&self, start_ms: u32) -> Vec<u32> {
        let mut times: Vec<u32> = self.events().iter().map(|event| event.time_ms).collect();
        times.retain(|time| *time >= start_ms);
        times.dedup();
        times
    }

    /// Returns its clicks, followed by some more at one time. A story that is still being told then
    /// is left just before.
    pub fn clicks_with(&self, time_ms: u32, actions: &[ClickAction]) -> Vec<Click> {
        let more = actions.iter().map(|&action| Click { time_ms, action });
        let mut clicks = self.clicks.clone();
        if let [only] = &mut clicks[..]
            && only.time_ms > RUN_MS_MAX
        {
            only.time_ms = time_ms - 1;
        }
        clicks.extend(more);
        clicks
    }

    /// Lists the timers that run at a time. Worlds have no time, so this plays the run again.
    pub fn timers_at(&self, play: &Play, time_ms: u32) -> Vec<RunningTimer> {
        let timeline = simulate(play, self.seed, &self.clicks, Until::Time(time_ms));
        timeline.expect("it has been played").running_timers()
    }
}

pub(crate) fn leave_story_at(time_ms: u32) -> Click {
    Click {
        time_ms,
        action: ClickAction::LeaveStory(0),
    }
}

/// Plays a run as its link describes it: with the story, if its first click leaves that.
pub(crate) fn simulate(
    play: &Play,
    seed: usize,
    clicks: &[Click],
    until: Until,
) -> EvalResult<Timeline> {
    let first_action = clicks.first().map(|click| click.action);
    let begins_with_story = matches!(first_action, Some(ClickAction::LeaveStory(_)));
    let config = RunConfig {
        story: begins_with_story.then_some(&play.story().schedule),
        ..play.run_config(seed)
    };
    play_run(config, clicks, until)
}
