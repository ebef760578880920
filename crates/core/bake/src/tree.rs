//! Turns a scene into the tree of all runs that readers can cause.
//!
//! Each seed has an opening. The story continues the first one, and every other run continues its
//! parent with one more click. The search is breadth first, and gives up at [`RUNS_MAX`] runs or
//! [`TOTAL_EVENTS_MAX`] events, so a scene with very many costs no more than one that just fits.

use crate::clicks::{click_for, count_matching_beats};
use crate::moments::{choose_clicks, choose_racing_clicks};
use crate::obstacle::{EVENTS_MAX, Obstacle, RUNS_MAX, TOTAL_EVENTS_MAX};
use crate::races::Race;
use crate::recording::{Recording, leave_story_at};
use crate::signs::{Signs, end_of_beats, is_barred};
use protocol::value::ActorId;
use scene::Scene;
use scene::play::Play;
use scene::play::verdict::find_first_violation_or_goal;
use simulation::timeline::{Click, ClickAction};

/// The runs of a scene. A parent comes before its children.
#[derive(Debug)]
pub struct RunTree {
    pub(crate) nodes: Vec<Node>,
    /// Whether the opening shows a poster, on which one click starts everybody who can act.
    pub(crate) has_poster: bool,
}

/// A run, from the moment at which it differs from its parent.
#[derive(Debug)]
pub(crate) struct Node {
    pub kind: Kind,
    pub parent: Option<usize>,
    /// The first millisecond that it does not share with its parent.
    pub start_ms: u32,
    pub recording: Recording,
    /// In the order of their times.
    pub exits: Vec<Exit>,
    /// For the story and its opening, the signs at the end of each beat.
    pub signs: Vec<Signs>,
    /// For the story, the race during each beat.
    pub races: Vec<Race>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// Nobody has clicked. Without a story, actors may still act by themselves.
    Opening,
    Story,
    /// The reader has clicked.
    Own,
}

/// A click that leads out of a run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Exit {
    /// The time at which it takes effect.
    pub time_ms: u32,
    pub actor: ActorId,
    /// The number of the story's next beats that do the same as the click.
    pub n_beats: usize,
    /// The run that it leads to otherwise. A click that is exactly the next beat needs none.
    pub child: Option<usize>,
}

impl RunTree {
    /// Finds all runs of a scene that plays.
    ///
    /// # Errors
    ///
    /// If the scene has to keep the simulator.
    pub fn explore(scene: &Scene, is_cover: bool) -> Result<RunTree, Obstacle> {
        if let Some(obstacle) = Obstacle::in_keys(scene) {
            return Err(obstacle);
        }

        let play = scene.play().expect("the scene plays");
        let mut explorer = Explorer {
            play,
            is_cover,
            n_events: 0,
            story: Recording::of_story(play)?,
            tree: RunTree {
                nodes: Vec::new(),
                has_poster: false,
            },
        };
        explorer.add_roots()?;

        let mut index = 0;
        while index < explorer.tree.nodes.len() {
            explorer.add_exits(index)?;
            index += 1;
        }
        Ok(explorer.tree)
    }
}

impl Node {
    fn new(kind: Kind, parent: Option<usize>, start_ms: u32, recording: Recording) -> Node {
        Node {
            kind,
            parent,
            start_ms,
            recording,
            exits: Vec::new(),
            signs: Vec::new(),
            races: Vec::new(),
        }
    }
}

/// A tree while it grows.
struct Explorer<'p> {
    play: &'p Play,
    is_cover: bool,
    /// The events in the reader's runs so far, without those that a run shares with its parent.
    n_events: usize,
    story: Recording,
    tree: RunTree,
}

impl Explorer<'_> {
    fn has_story(&self) -> bool {
        !self.play.story().beats.is_empty()
    }

    /// Adds the opening of each seed, and then the story.
    fn add_roots(&mut self) -> Result<(), Obstacle> {
        for seed in 0..self.play.timings().len() {
            let recording = Recording::play(self.play, seed, Vec::new())?;
            if !self.has_story() {
                self.admit(&recording, 0)?;
            }
            let opening = Node::new(Kind::Opening, None, 0, recording);
            self.tree.nodes.push(opening);
        }

        if self.has_story() {
            let story = Node::new(Kind::Story, Some(0), 1, self.story.clone());
            self.tree.nodes.push(story);
        }
        Ok(())
    }

    fn add_exits(&mut self, index: usize) -> Result<(), Obstacle> {
        let Node {
            kind, recording, ..
        } = &self.tree.nodes[index];
        let recording = recording.clone();
        match kind {
            Kind::Opening if self.is_cover => self.add_exit_of_cover(index, &recording)?,
            Kind::Opening if self.has_story() => self.add_exits_of_beat(index, &recording, 0)?,
            Kind::Story => {
                for n_told in 1..=self.play.story().beats.len() {
                    let leave = leave_story_at(end_of_beats(self.play, n_told));
                    let left = Recording::play(self.play, 0, vec![leave])?;
                    self.add_exits_of_beat(index, &left, n_told)?;
                    self.add_exits_of_race(index, &recording, n_told - 1)?;
                }
            }
            Kind::Opening | Kind::Own => self.add_exits_of_own_run(index, &recording)?,
        }

        self.tree.nodes[index]
            .exits
            .sort_by_key(|exit| exit.time_ms);
        Ok(())
    }

    /// The actors of a cover may be hidden, so one click starts all that can act.
    fn add_exit_of_cover(&mut self, index: usize, opening: &Recording) -> Result<(), Obstacle> {
        let signs = Signs::with_rings(self.play, opening, 0)?;
        if signs
            .offers
            .values()
            .any(|offer| offer.choices.obvious.is_none())
        {
            return Err(Obstacle::Menu);
        }

        let actions: Vec<ClickAction> =
            signs.offers.keys().copied().map(ClickAction::Act).collect();
        if let Some(&first) = signs.offers.keys().next() {
            self.tree.has_poster = true;
            let child = self.add_own_run(index, 1, opening.clicks_with(1, &actions))?;
            self.tree.nodes[index].exits.push(Exit {
                time_ms: 1,
                actor: first,
                n_beats: 0,
                child: Some(child),
            });
        }
        self.tree.nodes[index].signs.push(Signs::default());
        Ok(())
    }

    /// Adds the clicks after `n_told` beats. `left` is the run that leaves the story there.
    fn add_exits_of_beat(
        &mut self,
        index: usize,
        left: &Recording,
        n_told: usize,
    ) -> Result<(), Obstacle> {
        let play = self.play;
        let time_ms = end_of_beats(play, n_told) + 1;
        let signs = Signs::of_story(play, left, n_told)?;

        for (&actor, offer) in &signs.offers {
            let activity = offer.choices.obvious.ok_or(Obstacle::Menu)?;
            let action = click_for(play, left.world_at(offer.ready_ms), actor, activity)?;
            let clicks = left.clicks_with(offer.ready_ms + 1, &[action]);

            // A reader who knows the story gets a run of their own instead of several beats.
            let n_beats = count_matching_beats(play, &self.story, n_told, &clicks)?;
            let child = (n_beats != 1).then(|| self.add_own_run(index, time_ms, clicks));
            let exit = Exit {
                time_ms,
                actor,
                n_beats,
                child: child.transpose()?,
            };
            self.tree.nodes[index].exits.push(exit);
        }
        self.tree.nodes[index].signs.push(signs);
        Ok(())
    }

    /// Adds the clicks that interrupt the beat with an index.
    fn add_exits_of_race(
        &mut self,
        index: usize,
        story: &Recording,
        beat: usize,
    ) -> Result<(), Obstacle> {
        let ready = self.tree.nodes[index].signs[beat].offers.keys().copied();
        let race = Race::find(self.play, story, beat, ready)?;
        for &actor in &race.actors {
            let clicks = choose_racing_clicks(self.play, story, &race, actor)?;
            self.add_exits_of_actor(index, story, actor, clicks)?;
        }
        self.tree.nodes[index].races.push(race);
        Ok(())
    }

    fn add_exits_of_own_run(&mut self, index: usize, run: &Recording) -> Result<(), Obstacle> {
        let last_click_ms = run.clicks.last().map_or(0, |click| click.time_ms);
        let play = self.play;
        let actors = play.cluster().actors();
        for actor in actors.filter(|actor| !is_barred(play, run, *actor)) {
            let clicks = choose_clicks(play, run, last_click_ms, actor)?;
            self.add_exits_of_actor(index, run, actor, clicks)?;
        }
        Ok(())
    }

    /// Adds a run of the reader's own for each of these clicks on an actor.
    fn add_exits_of_actor(
        &mut self,
        index: usize,
        run: &Recording,
        actor: ActorId,
        clicks: Vec<(u32, ClickAction)>,
    ) -> Result<(), Obstacle> {
        for (time_ms, action) in clicks {
            let child = self.add_own_run(index, time_ms, run.clicks_with(time_ms, &[action]))?;
            self.tree.nodes[index].exits.push(Exit {
                time_ms,
                actor,
                n_beats: 0,
                child: Some(child),
            });
        }
        Ok(())
    }

    /// Adds a child to a run, and returns its index.
    fn add_own_run(
        &mut self,
        parent: usize,
        start_ms: u32,
        clicks: Vec<Click>,
    ) -> Result<usize, Obstacle> {
        if self.tree.nodes.len() >= RUNS_MAX {
            return Err(Obstacle::TooManyRuns);
        }

        let seed = self.tree.nodes[parent].recording.seed;
        let recording = Recording::play(self.play, seed, clicks)?;
        self.admit(&recording, start_ms)?;
        let child = Node::new(Kind::Own, Some(parent), start_ms, recording);
        self.tree.nodes.push(child);
        Ok(self.tree.nodes.len() - 1)
    }

    /// Counts the events of a run from `start_ms` on. Fails unless it comes to rest, keeps the
    /// claims, and still fits into the page.
    fn admit(&mut self, recording: &Recording, start_ms: u32) -> Result<(), Obstacle> {
        if recording.timeline.cycle_start_ms.is_some() || recording.events().len() > EVENTS_MAX {
            return Err(Obstacle::LongRun);
        }
        if find_first_violation_or_goal(self.play, recording.events()).is_some() {
            return Err(Obstacle::Verdict);
        }

        let events = recording.events().iter();
        self.n_events += events.filter(|event| event.time_ms >= start_ms).count();
        if self.n_events > TOTAL_EVENTS_MAX {
            return Err(Obstacle::TooManyEvents);
        }
        Ok(())
    }
}
