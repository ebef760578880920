//! Cuts the opening and the story into shots.
//!
//! A beat has a shot for its start and for each of its events, in which messages move. Once those
//! are over and all messages stand still, its last shot has the frame that the build has placed.

use crate::film::{FilmStep, Focus, Line, LineRule, Shot, View};
use crate::narrator::{Narrator, News};
use crate::recording::Recording;
use crate::shots::lines::list_actors;
use crate::shots::traffic::TrafficMoment;
use crate::shots::views::{FrameChoice, ViewMoment, list_wires};
use crate::shots::{Camera, NORMAL_PACE, RuleCard, RunShots};
use crate::signs::{Signs, end_of_beats, find_next_action};
use crate::tree::{Kind, Node};
use draw::parts::wiring::confuses_arrows;
use scene::picture::frames::beats::{PlayedEvent, find_subject};
use scene::picture::frames::overlay::find_partition;
use simulation::story_timing::TIMED_ACTION_GAP_MS;
use simulation::timeline::{Event, TRAVEL_MS, is_timed_action};
use simulation::world::{Activity, Step};
use std::ops::Range;

/// How long after its last event a beat gets its frame, in milliseconds.
const CALM_MS: u32 = 250;

/// A beat of the story that is being filmed.
struct FilmedBeat<'a> {
    node: &'a Node,
    /// All events of the story.
    events: &'a [PlayedEvent<'a>],
    index: usize,
    /// The time after which changes are highlighted.
    since_ms: u32,
}

impl Camera<'_> {
    /// Films the moment before anything has happened, and then whatever happens without a click.
    pub(super) fn film_opening(&mut self, node: &Node) -> RunShots {
        let has_story = !self.play.story().beats.is_empty();
        if self.tree.has_poster {
            let shots = vec![self.film_poster(node)];
            return RunShots {
                shots,
                ..RunShots::default()
            };
        }

        let without_story = Signs::of_own_run(self.play, &node.recording, 0, false);
        let without_story = without_story.unwrap_or_default();
        let signs = node.signs.first().unwrap_or(&without_story);
        let world = self.play.opening().world();
        let view = View {
            frame: Some(self.views.add_frame(FrameChoice::Story(0))),
            ..self.views.describe(&ViewMoment {
                world,
                snapshot: &self.picture.snapshot(self.play, world, 0),
                since: world,
                blame: None,
                signs,
            })
        };
        for envelope in world
            .flying
            .iter()
            .chain(world.actors.iter().flat_map(|actor| &actor.inbox))
        {
            self.traffic.add_message(envelope);
        }
        let line = Line {
            rule: self.describe_first_rule(signs),
            ..Line::default()
        };

        let mut filmed = if has_story {
            RunShots::default()
        } else {
            self.film_own_run(node)
        };
        let (view, line) = (self.views.add(view), self.lines.add(line));
        let shot = Shot(0, NORMAL_PACE, view, self.traffic.add_nothing(), line, None);
        filmed.shots.insert(0, shot);
        filmed
    }

    /// Describes the rule that the story runs first, or else one that a click would run.
    fn describe_first_rule(&mut self, signs: &Signs) -> LineRule {
        let story = self.tree.nodes.iter().find(|node| node.kind == Kind::Story);
        let events = story.map_or(Vec::new(), |story| self.replay(story, |_| true));
        let mut subjects = (0..self.play.story().beats.len()).filter_map(|index| {
            let subject = find_subject(self.play, index, &events[self.events_of_beat(index)])?;
            Some((
                subject.event.outcome.actor,
                *subject.trace.as_ref()?.tried.first()?,
            ))
        });
        let mut clicks =
            signs
                .offers
                .iter()
                .filter_map(|(actor, offer)| match offer.choices.obvious? {
                    Activity::Action(choice) => Some((*actor, choice.rule)),
                    Activity::Handle => None,
                });

        let card = match subjects.next().or_else(|| clicks.next()) {
            Some((actor, rule)) => RuleCard::Written(self.play.cluster().role_of(actor), rule),
            None => RuleCard::Empty,
        };
        self.lines.describe_card(card)
    }

    pub(super) fn film_story(&mut self, node: &Node) -> RunShots {
        let events = self.replay(node, |_| !self.play.is_scripted());
        let narrator = Narrator {
            play: self.play,
            picture: self.picture,
            recording: &node.recording,
            events: &events,
        };
        let news = narrator.list_news(0);
        for envelope in events.iter().flat_map(|played| &played.sent) {
            self.traffic.add_message(envelope);
        }

        let mut filmed = RunShots::default();
        for (index, frame) in self.storyboard.key_frames().iter().enumerate() {
            let beat = FilmedBeat {
                node,
                events: &events,
                index,
                since_ms: frame.since_ms.unwrap_or(0),
            };
            filmed.shots.extend(self.film_beat(&beat, &news));
            filmed.steps.push(FilmStep {
                start: end_of_beats(self.play, index) + 1,
                end: end_of_beats(self.play, index + 1),
                beat: Some(index + 1),
            });
        }
        filmed
    }

    fn film_beat(&mut self, beat: &FilmedBeat<'_>, news: &[News]) -> Vec<Shot> {
        let recording = &beat.node.recording;
        let start_ms = end_of_beats(self.play, beat.index) + 1;
        let end_ms = end_of_beats(self.play, beat.index + 1);
        let settled_ms = find_calm_ms(recording, start_ms, end_ms);
        let mut times = recording.event_times_from(start_ms);
        times.extend([start_ms, settled_ms]);
        times.retain(|time| *time <= end_ms);
        times.sort_unstable();
        times.dedup();

        let mut shots = Vec::new();
        for time_ms in times {
            let is_settled = time_ms >= settled_ms;
            let view = self.describe_view_of_beat(beat, time_ms, settled_ms);
            let traffic = if is_settled {
                self.traffic.add_nothing()
            } else {
                self.add_traffic_of_beat(beat, time_ms)
            };
            let line = self.describe_line_of_beat(beat, time_ms);
            let event = self
                .lines
                .add_events_at(recording, beat.events, news, time_ms);
            let (view, line) = (self.views.add(view), self.lines.add(line));
            shots.push(Shot(time_ms, NORMAL_PACE, view, traffic, line, event));
        }
        shots
    }

    fn describe_view_of_beat(
        &mut self,
        beat: &FilmedBeat<'_>,
        time_ms: u32,
        settled_ms: u32,
    ) -> View {
        let is_settled = time_ms >= settled_ms;
        // A click takes effect at the end of the beat, unless it races. Then it leaves the story,
        // so it gets no ▶.
        let racing = beat.node.races[beat.index].actors_at(time_ms);
        let mut signs = beat.node.signs[beat.index].clone();
        signs.postpone_unless(|actor, _| {
            racing.contains(&actor) || settled_ms <= time_ms + TRAVEL_MS
        });
        signs.lead = signs.lead.filter(|lead| !racing.contains(lead));

        let play = self.play;
        let recording = &beat.node.recording;
        let world = recording.world_at(time_ms);
        let key_frame = &self.storyboard.key_frames()[beat.index];
        let view = self.views.describe(&ViewMoment {
            world,
            snapshot: &self.picture.snapshot(play, world, time_ms),
            since: recording.world_at(beat.since_ms),
            blame: key_frame.overlay.blame.as_ref().filter(|_| is_settled),
            signs: &signs,
        });

        let frame = beat.index + 1;
        let choice = if is_settled {
            FrameChoice::Story(frame)
        } else {
            let has_wall = find_partition(self.picture, play, world) == key_frame.overlay.partition;
            FrameChoice::OnTheWayTo { frame, has_wall }
        };
        let look = play.story().beats[beat.index].look.iter();
        let involved = key_frame.involved.iter();
        View {
            frame: Some(self.views.add_frame(choice)),
            has_begun: recording.n_events_at(time_ms) > 0,
            focus: Focus {
                look: look.map(|actor| actor.0).collect(),
                others: involved
                    .map(|actor| play.roster().position(*actor))
                    .collect(),
                named: key_frame.list_named_slots(play),
                ..view.focus
            },
            hidden: list_wires(self.picture, |one, other| {
                is_settled && confuses_arrows(one, other, &key_frame.flights)
            }),
            timers: self.list_timers_of_beat(beat, time_ms),
            ..view
        }
    }

    /// No timers run during a story, so a timed action gets one that ends just in time.
    fn list_timers_of_beat(&self, beat: &FilmedBeat<'_>, time_ms: u32) -> Vec<(u8, i64, i64)> {
        let mut timers = Vec::new();
        for event in self.play.story().events_of_beat(beat.index) {
            if let Step::Do(actor, choice) = event.step
                && event.time_ms > time_ms
                && is_timed_action(&self.play.rules().role(actor).rules[choice.rule])
            {
                let end_ms = i64::from(event.time_ms);
                timers.push((actor.0, end_ms - i64::from(TIMED_ACTION_GAP_MS), end_ms));
            }
        }
        timers
    }

    fn add_traffic_of_beat(&mut self, beat: &FilmedBeat<'_>, time_ms: u32) -> usize {
        let events = self.play.story().events_of_beat(beat.index).iter();
        let lost: Vec<&Event> = events
            .filter(|event| event.outcome.lost && event.time_ms <= time_ms)
            .collect();
        self.traffic.add(TrafficMoment {
            recording: &beat.node.recording,
            time_ms,
            ended: &lost,
            meant: &[],
            is_own: false,
            origin_ms: 0,
        })
    }

    fn describe_line_of_beat(&mut self, beat: &FilmedBeat<'_>, time_ms: u32) -> Line {
        let story = self.play.story();
        let recording = &beat.node.recording;

        // A beat in which nothing happens comments on the events before it.
        let mut earlier = (0..=beat.index)
            .rev()
            .map(|index| self.events_of_beat(index));
        let range = earlier.find(|range| !range.is_empty()).unwrap_or_default();
        let subject = find_subject(self.play, beat.index, &beat.events[range]);
        let subject = subject.and_then(|subject| beat.events.element_offset(subject));
        let mut rule = self.lines.describe_rule(recording, beat.events, subject);
        rule.is_pending = subject.is_some_and(|index| index >= recording.n_events_at(time_ms));

        // The source follows the events, and does not run ahead to the subject.
        let mut past = recording.events()[..recording.n_events_at(time_ms)].iter();
        let latest = past.rfind(|event| !event.outcome.sentence.is_empty());
        rule.listed = latest.and_then(|event| self.lines.position_in_source(event));

        let is_generated = !story.has_authored_sentences();
        let text = &story.beats[beat.index].text;
        let world = recording.world_at(end_of_beats(self.play, beat.index + 1));
        Line {
            sentence: is_generated.then(|| self.lines.add_sentence(text, world)),
            follows_caption: self.is_led_by_clicks(beat),
            events: story
                .events_of_beat(beat.index)
                .iter()
                .map(list_actors)
                .collect(),
            rule,
            ..Line::default()
        }
    }

    /// Whether clicks lead through this part of the story, so that the caption's instruction stays.
    fn is_led_by_clicks(&self, beat: &FilmedBeat<'_>) -> bool {
        let is_clicked_after = |n_told: usize| {
            let time_ms = end_of_beats(self.play, n_told);
            let next = find_next_action(self.play, time_ms).map(|(actor, _)| actor);
            let node = if n_told == 0 {
                &self.tree.nodes[0]
            } else {
                beat.node
            };
            let mut exits = node.exits.iter();
            exits.any(|exit| {
                exit.time_ms == time_ms + 1 && Some(exit.actor) == next && exit.n_beats > 0
            })
        };

        let n_told = beat.index + 1;
        find_next_action(self.play, end_of_beats(self.play, n_told)).is_some()
            && (is_clicked_after(n_told - 1) || is_clicked_after(n_told))
    }

    /// Returns the indices of the events of a beat.
    fn events_of_beat(&self, index: usize) -> Range<usize> {
        let story = self.play.story();
        let end_ms = end_of_beats(self.play, index + 1);
        let end = story
            .events()
            .partition_point(|event| event.time_ms <= end_ms);
        end - story.events_of_beat(index).len()..end
    }
}

/// Returns the time at which a beat has its frame. A beat includes time for reading, so that can be
/// early: once its events are over, and all messages in flight have paused halfway.
fn find_calm_ms(recording: &Recording, start_ms: u32, end_ms: u32) -> u32 {
    let past = &recording.events()[..recording.n_events_at(end_ms)];
    let mut calm_ms = past.last().map_or(0, |event| event.time_ms + CALM_MS);
    for envelope in &recording.world_at(end_ms).flying {
        let (sent_ms, _) = recording.timeline.flights[&envelope.id];
        calm_ms = calm_ms.max(sent_ms + TRAVEL_MS / 2);
    }
    calm_ms.clamp(start_ms, end_ms.max(start_ms))
}
