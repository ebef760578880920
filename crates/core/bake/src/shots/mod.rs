//! Turns a tree of runs into a film, and draws the picture in which it plays.
//!
//! `story` and `own_run` cut the runs into shots. For each shot, they describe the actors to
//! `views`, the messages to `traffic` and the sentence to `lines`. Each of these three keeps what
//! it has not seen yet, and returns an index. Only at the end does the package `draw` paint the
//! poses and place the frames, so it does each once, however many runs show it.

mod lines;
mod own_run;
mod pool;
mod story;
mod traffic;
mod views;

use crate::film::{Film, FilmActor, FilmExit, FilmLayout, FilmRun, FilmStep, Shot};
use crate::shots::lines::Lines;
use crate::shots::traffic::Traffic;
use crate::shots::views::Views;
use crate::tree::{Kind, Node, RunTree};
use draw::diagram::space_time_diagram::locate_moments;
use draw::stage::{Footage, ReplayPicture, SlidePicture, draw_picture_for_replay};
use draw::storyboard::Storyboard;
use protocol::program::RoleId;
use scene::Picture;
use scene::picture::describe::describe_story_events;
use scene::picture::frames::beats::{PlayedEvent, replay_events};
use scene::play::Play;
use scene::play::link::encode_run;
use scene::pseudocode::trace::Trace;
use simulation::timeline::{Event, TRAVEL_MS};

/// The pace of a shot that takes as long to play as it lasts in the run, in percent.
const NORMAL_PACE: u32 = 100;

/// Everything that the page of a baked slide needs.
#[derive(Debug)]
pub struct BakedSlide {
    /// The picture, with the frames of all runs.
    pub picture: SlidePicture,
    /// The runs.
    pub film: Film,
    /// The HTML of the sentences that the film refers to.
    pub sentences: Vec<String>,
    /// The HTML of its rule cards.
    pub rule_cards: Vec<String>,
}

/// What the card beside the picture shows.
#[derive(Clone, Copy)]
pub enum RuleCard<'a> {
    /// That no rule has run.
    Empty,
    /// The rule of a role with this index, before it has run.
    Written(RoleId, usize),
    /// What an event has done.
    Traced(&'a Event, &'a Trace),
}

/// Films the runs of a slide. `caption_height` is what a long caption takes from its picture, and
/// `render_rule` returns the HTML of a card.
pub fn film_slide(
    storyboard: &Storyboard<'_>,
    tree: &RunTree,
    caption_height: i32,
    render_rule: &dyn Fn(RuleCard<'_>) -> String,
) -> BakedSlide {
    let scene = storyboard.scene();
    let play = scene.play().expect("a scene with runs plays");
    let mut camera = Camera {
        storyboard,
        play,
        picture: &scene.picture,
        tree,
        views: Views::new(storyboard, play),
        traffic: Traffic::new(storyboard, play),
        lines: Lines::new(&scene.picture, play, render_rule),
    };
    let runs = tree
        .nodes
        .iter()
        .map(|node| camera.film_run(node))
        .collect();
    camera.into_slide(runs, caption_height)
}

/// Films the runs of one slide, and collects what they share.
struct Camera<'a> {
    storyboard: &'a Storyboard<'a>,
    play: &'a Play,
    /// The picture on which the scene opens.
    picture: &'a Picture,
    tree: &'a RunTree,
    views: Views<'a>,
    traffic: Traffic<'a>,
    lines: Lines<'a>,
}

/// The part of a run that depends on its kind.
#[derive(Default)]
struct RunShots {
    shots: Vec<Shot>,
    steps: Vec<FilmStep>,
    awaits: Option<u8>,
    ends_like_story: bool,
}

impl Camera<'_> {
    fn film_run(&mut self, node: &Node) -> FilmRun {
        let filmed = match node.kind {
            Kind::Opening => self.film_opening(node),
            Kind::Story => self.film_story(node),
            Kind::Own => self.film_own_run(node),
        };

        let exits = node.exits.iter().map(|exit| FilmExit {
            at: exit.time_ms,
            actor: exit.actor.0,
            beats: exit.n_beats,
            run: exit.child,
        });
        FilmRun {
            link: encode_run(node.recording.seed, &node.recording.clicks),
            parent: node.parent,
            start: node.start_ms,
            shots: filmed.shots,
            steps: filmed.steps,
            flights: self.traffic.take_flights(),
            exits: exits.collect(),
            awaits: filmed.awaits,
            ends_like_story: filmed.ends_like_story,
        }
    }

    /// Has everything painted that the runs show, and joins it all.
    fn into_slide(self, runs: Vec<FilmRun>, caption_height: i32) -> BakedSlide {
        let Camera {
            storyboard, play, ..
        } = self;
        let footage = Footage {
            frames: self.views.own_frames(),
            poses: self.views.poses(),
            traffic: self.traffic.lists(),
        };
        let ReplayPicture {
            mut picture,
            mut poses,
            traffic: tokens,
        } = draw_picture_for_replay(storyboard, caption_height, footage);

        let views = self.views.finish();
        let traffic = self.traffic.finish(&tokens);
        let (lines, sentences, rule_cards) = self.lines.into_lists();
        let placed = picture.data.take().expect("the scene plays").layouts;
        let layouts = placed.into_iter().map(|(class, placed)| {
            let layout = FilmLayout {
                frames: views.select_frames(&placed.frames),
                wires: tokens[class].wires.clone(),
                actors: placed.actors,
                tag_letter: placed.tag_font_size,
            };
            (class, layout)
        });
        let actors = play.roster().actors().map(|actor| FilmActor {
            written: self.picture.cast().actor_name(actor),
            slots: poses.slots.remove(&actor).unwrap_or_default(),
        });
        let rows = locate_moments(play, storyboard.looks(), &describe_story_events(play));

        let film = Film {
            seeds: play.timings().iter().map(|timing| timing.seed).collect(),
            runs,
            actors: actors.collect(),
            layouts: layouts.collect(),
            poses: poses.poses,
            views: views.views,
            notices: views.notices,
            messages: traffic.messages,
            sightings: traffic.sightings,
            traffic: traffic.lists,
            lines,
            diagram_rows: Vec::from_iter(rows),
            ask: self.picture.options().ask.unwrap_or(0),
            is_automatic: play.drive().is_automatic(),
            travel_ms: TRAVEL_MS,
        };
        BakedSlide {
            picture,
            film,
            sentences,
            rule_cards,
        }
    }

    /// Returns the events of a run with their effects. Tracing is slow, so only those get a trace
    /// for which `needs_trace` says so.
    fn replay<'n>(
        &self,
        node: &'n Node,
        needs_trace: impl Fn(&Event) -> bool,
    ) -> Vec<PlayedEvent<'n>> {
        let mut world = self.play.opening().world().clone();
        replay_events(self.play, node.recording.events(), &mut world, needs_trace)
    }
}
