//! Plays runs with random but reproducible clicks, to find out what readers of a scene may see.

use crate::play::Play;
use protocol::evaluate::EvalResult;
use protocol::value::ActorId;
use simulation::fault::Fault;
use simulation::rng::SeededRng;
use simulation::timeline::{ClickAction, RunConfig, Timeline, Until};
use simulation::world::{Envelope, World};
use std::collections::btree_map::{BTreeMap, Entry};

/// The number of runs.
pub const RUNS: u32 = 16;
/// The faults that happen in them, if the scene allows it.
pub(crate) const FAULTS: [Fault; 2] = [Fault::Kill, Fault::Restart];
/// The number of clicks in each run.
const CLICKS: usize = 60;
/// The time between two clicks, in milliseconds.
const PAUSE_MS: u32 = 300;

/// Plays a random run, and calls `visit` with the world before each click, if it has changed.
pub fn visit_worlds_of_random_run(play: &Play, seed: u32, mut visit: impl FnMut(&World)) {
    let Ok(mut first) = World::initial(play.rules()) else {
        return;
    };
    // Nobody reads the sentences of these runs, so they are not formatted.
    first.is_silent = true;

    let timing = usize::try_from(seed).unwrap_or(0) % play.timings().len();
    let config = RunConfig {
        opening: &first,
        ..play.run_config(timing)
    };

    // A run that cannot continue has been seen as far as it went.
    let Ok(mut timeline) = Timeline::start(config) else {
        return;
    };

    let mut reader = RandomReader {
        play,
        config,
        // The rest of the key is arbitrary. Changing it changes the runs, and so may change the
        // space that pictures reserve.
        rng: SeededRng::new([seed, 1, 2, 3]),
        offers: BTreeMap::new(),
    };

    let mut seen = None;
    for _ in 0..CLICKS {
        // The world changes only through events, so their number tells whether it has.
        let now = Some(timeline.events.len());
        if seen != now {
            seen = now;
            visit(&timeline.world);
            reader.offers.clear();
        }
        if reader.click_and_wait(&mut timeline).is_err() {
            return;
        }
    }
}

/// A simulated reader who clicks at random.
struct RandomReader<'a> {
    play: &'a Play,
    config: RunConfig<'a>,
    rng: SeededRng,
    /// A cache of the clicks that actors have offered since the last event. Many runs are over long
    /// before the last click.
    offers: BTreeMap<ActorId, Vec<ClickAction>>,
}

impl RandomReader<'_> {
    /// Clicks once, and lets time pass.
    fn click_and_wait(&mut self, timeline: &mut Timeline) -> EvalResult<()> {
        let now = timeline.now_ms + PAUSE_MS;
        if let Some(action) = self.pick_random_click(timeline)? {
            timeline.apply_click(self.config, action)?;
        }
        timeline.advance(self.config, Until::Time(now))
    }

    /// Picks the next click. Usually an actor acts or, where readers deliver messages, one of these
    /// arrives; now and then an actor crashes or restarts. Returns `None` if the actor can do
    /// nothing.
    fn pick_random_click(&mut self, timeline: &Timeline) -> EvalResult<Option<ClickAction>> {
        let cluster = self.play.cluster();
        let faults = self.play.faults();
        let index = self.rng.next_below(cluster.actor_count().into());
        let actor = ActorId(u8::try_from(index).expect("a cast has a limit"));
        let is_alive = timeline.world.actors[actor].alive;

        let waiting: Vec<&Envelope> = if self.config.drive.has_manual_delivery() {
            timeline.world.flying.iter().collect()
        } else {
            Vec::new()
        };

        let [may_crash, may_restart] = FAULTS.map(|fault| faults.contains(fault));
        // Of ten clicks, six deliver a message if one waits, and one is a crash.
        let action = match self.rng.next_below(10) {
            1..=6 if !waiting.is_empty() => {
                let envelope = self.rng.choose(&waiting).expect("there is one");
                ClickAction::Deliver(envelope.from, envelope.to, envelope.nth)
            }
            0 if may_crash && is_alive => ClickAction::ActorFault(Fault::Kill, actor),
            _ if may_restart && !is_alive => ClickAction::ActorFault(Fault::Restart, actor),
            _ => return self.pick_random_offered_click(timeline, actor),
        };
        Ok(Some(action))
    }

    /// Picks one of the clicks that an actor offers.
    fn pick_random_offered_click(
        &mut self,
        timeline: &Timeline,
        actor: ActorId,
    ) -> EvalResult<Option<ClickAction>> {
        let offers = match self.offers.entry(actor) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(timeline.click_options(self.config, actor)?),
        };
        Ok(self.rng.choose(offers))
    }
}
