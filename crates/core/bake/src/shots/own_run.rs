//! Cuts the reader's own runs into shots, and decides how fast each plays.
//!
//! There is a shot for each event and each sentence. The times are those of the simulator, so that
//! links mean the same there. But a run may have five events in a second, so it plays more slowly
//! wherever a message would be too fast to follow, or a sentence would go before it has been read.

use crate::clicks::has_same_values;
use crate::film::{FilmStep, Focus, Line, Shot, View};
use crate::narrator::{Narrator, Sentence, SentenceKind, reading_ms};
use crate::recording::Recording;
use crate::shots::lines::list_actors;
use crate::shots::traffic::TrafficMoment;
use crate::shots::views::{ViewMoment, list_tallies};
use crate::shots::{Camera, NORMAL_PACE, RuleCard, RunShots};
use crate::signs::Signs;
use crate::tree::Node;
use protocol::value::ActorId;
use scene::picture::frames::beats::PlayedEvent;
use scene::picture::frames::own_run::{OwnMoment, build_own_frame};
use scene::play::Play;
use scene::play::link::compute_check;
use scene::run::conclusion::find_conclusion;
use simulation::timeline::{Event, TRAVEL_MS, Timeline, is_timed_action};
use simulation::world::{EnvelopeId, Step, World};
use std::collections::BTreeSet;

/// How long a changed value or a lost message stays highlighted, in milliseconds.
const FRESH_MS: u32 = 700;
/// The pace of a summary, and of a wait for a timer: four times as fast.
const FAST_PACE: u32 = 25;

/// A shot of the run that is being filmed.
#[derive(Clone, Copy)]
struct FilmedMoment<'a> {
    node: &'a Node,
    /// All events of the run.
    events: &'a [PlayedEvent<'a>],
    time_ms: u32,
    sentence: &'a Sentence,
    signs: &'a Signs,
}

impl Camera<'_> {
    pub(super) fn film_own_run(&mut self, node: &Node) -> RunShots {
        let recording = &node.recording;
        let has_refusals = !self.picture.options().refusals.is_empty();
        let events = self.replay(node, |event| {
            has_refusals || event.outcome.sentence.starts_with('✕')
        });
        let narrator = Narrator {
            play: self.play,
            picture: self.picture,
            recording,
            events: &events,
        };
        let at_rest = self.find_signs(node, recording.end_ms(), false);
        let sentences = narrator.tell(!at_rest.offers.is_empty() || at_rest.has_barred);
        let awaited = at_rest.lead.or(at_rest.offers.keys().next().copied());
        let (Some(first), Some(last)) = (sentences.first(), sentences.last()) else {
            return RunShots {
                awaits: awaited.map(|actor| actor.0),
                ..RunShots::default()
            };
        };

        // Time 0 belongs to the opening.
        let start_ms = node.start_ms.max(1);
        let mut times = recording.event_times_from(start_ms);
        times.extend(
            sentences
                .iter()
                .map(|sentence| sentence.time_ms.max(start_ms)),
        );
        times.push(start_ms);
        times.sort_unstable();
        times.dedup();

        let has_ending = last.kind == SentenceKind::Ending;
        let news = narrator.list_news(start_ms);
        let mut shots = Vec::new();
        for &time_ms in &times {
            let sentence = sentences
                .iter()
                .rfind(|sentence| sentence.time_ms <= time_ms);
            let sentence = sentence.unwrap_or(first);
            let moment = FilmedMoment {
                node,
                events: &events,
                time_ms,
                sentence,
                signs: &self.find_signs(node, time_ms, has_ending),
            };
            let view = self.describe_own_view(moment);
            let traffic = self.add_own_traffic(moment);
            let line = self.describe_own_line(moment, has_ending);
            let event = self.lines.add_events_at(recording, &events, &news, time_ms);
            let pace = find_natural_pace(self.play, moment);
            let (view, line) = (self.views.add(view), self.lines.add(line));
            shots.push(Shot(time_ms, pace, view, traffic, line, event));
        }
        // A cover shows no sentences.
        if !self.tree.has_poster {
            slow_down_for_reading(&mut shots, &sentences);
        }

        let end_ms = times[times.len() - 1];
        RunShots {
            shots,
            steps: list_steps(self.play, &sentences, start_ms, end_ms),
            awaits: awaited.filter(|_| !has_ending).map(|actor| actor.0),
            ends_like_story: has_ending && ends_like_story(self.play, &recording.timeline),
        }
    }

    /// Films the telling moment of the run that a click on a cover starts.
    pub(super) fn film_poster(&mut self, opening: &Node) -> Shot {
        // The poster is the same for every seed. Its run has the clicks a millisecond earlier.
        let child = self.tree.nodes[0].exits[0].child;
        let recording = &self.tree.nodes[child.expect("a cover has a run")].recording;
        let poster = self.storyboard.poster();
        let time_ms = poster.map_or(0, |poster| poster.time_ms) + 1;

        let world = recording.world_at(time_ms);
        let mut view = self.views.describe(&ViewMoment {
            world,
            snapshot: &self.picture.snapshot(self.play, world, time_ms),
            since: world,
            blame: None,
            signs: &opening.signs[0],
        });
        view.has_begun = true;
        view.check = compute_check(self.play, self.play.opening().world());
        view.frame = poster.and_then(|poster| {
            let mut frame = poster.frame.clone();
            frame.flights.clear();
            self.views.add_own_frame(frame)
        });

        let traffic = self.traffic.add(TrafficMoment {
            recording,
            time_ms,
            ended: &[],
            meant: &[],
            is_own: false,
            origin_ms: time_ms,
        });
        let line = Line {
            rule: self.lines.describe_card(RuleCard::Empty),
            ..Line::default()
        };
        let (view, line) = (self.views.add(view), self.lines.add(line));
        Shot(0, NORMAL_PACE, view, traffic, line, None)
    }

    fn find_signs(&self, node: &Node, time_ms: u32, has_ended: bool) -> Signs {
        let signs = Signs::of_own_run(self.play, &node.recording, time_ms, has_ended);
        let mut signs = signs.expect("the tree has tried these clicks");
        // An actor may be ready for so short a time that no click fits in.
        let has_exit = |actor: &ActorId| node.exits.iter().any(|exit| exit.actor == *actor);
        signs.offers.retain(|actor, _| has_exit(actor));
        signs.lead = signs.lead.filter(has_exit);

        // A click may wait for a message, if its arrival is the very next thing that happens.
        let n_past = node.recording.n_events_at(time_ms);
        if let Some(next) = node.recording.events().get(n_past) {
            signs.postpone_unless(|_, offer| offer.ready_ms <= next.time_ms);
        }
        signs
    }

    fn describe_own_view(&mut self, moment: FilmedMoment<'_>) -> View {
        let play = self.play;
        let recording = &moment.node.recording;
        let world = recording.world_at(moment.time_ms);
        let subject = moment.subject();
        let frame = build_own_frame(
            self.picture,
            play,
            OwnMoment {
                world,
                subject: subject
                    .map(|index| (&moment.events[index], recording.world_before(index))),
                outlined: self.find_outlined_actor(moment),
            },
        );

        let view = self.views.describe(&ViewMoment {
            world,
            snapshot: &frame.picture,
            since: recording.world_at(moment.time_ms.saturating_sub(FRESH_MS)),
            blame: frame.overlay.blame.as_ref(),
            signs: moment.signs,
        });
        let focus = match subject {
            Some(index) => find_focus(play, moment, index),
            None => Focus {
                look: moment.sentence.look.iter().map(|actor| actor.0).collect(),
                ..Focus::default()
            },
        };
        View {
            has_begun: recording.n_events_at(moment.time_ms) > 0,
            focus,
            timers: list_timers(play, recording, moment.time_ms),
            tallies: list_tallies(play, &frame.picture, world),
            frame: self.views.add_own_frame(frame),
            ..view
        }
    }

    /// Returns the actor whose sets are outlined: that of the sentence if it has changed one or has
    /// succeeded, and at the end the first that has succeeded, unless other actors stand out.
    fn find_outlined_actor(&self, moment: FilmedMoment<'_>) -> Option<ActorId> {
        if !moment.sentence.look.is_empty() {
            return None;
        }

        let outlines = &self.picture.options().outlines;
        let is_about_set = |played: &&PlayedEvent<'_>, counts_changes: bool| {
            let outcome = &played.event.outcome;
            let role = self.play.cluster().role_of(outcome.actor);
            let mut own = outlines.iter().filter(|(owner, _)| *owner == role);
            own.any(|(_, register)| {
                outcome.sentence.starts_with('✓')
                    || (counts_changes && played.changed.contains(register))
            })
        };

        let played = if moment.sentence.kind == SentenceKind::Ending {
            moment
                .events
                .iter()
                .find(|played| is_about_set(played, false))
        } else {
            let subject = moment.subject().map(|index| &moment.events[index]);
            subject.filter(|played| is_about_set(played, true))
        };
        played.map(|played| played.event.outcome.actor)
    }

    fn add_own_traffic(&mut self, moment: FilmedMoment<'_>) -> usize {
        let FilmedMoment {
            node,
            time_ms,
            sentence,
            ..
        } = moment;
        let past = &node.recording.events()[..node.recording.n_events_at(time_ms)];
        let meant = moment
            .subject()
            .map_or(Vec::new(), |index| messages_of(&past[index]));

        // A message that happened to get lost last would seem to contradict the ending.
        let shows_losses = sentence.kind != SentenceKind::Ending
            || sentence.event.is_some_and(|index| past[index].outcome.lost);
        let is_visible = |event: &&Event| {
            let envelope = event.outcome.envelope.as_ref();
            let is_fresh_loss = event.outcome.lost && event.time_ms + FRESH_MS > time_ms;
            envelope.is_some_and(|envelope| meant.contains(&envelope.id))
                || (shows_losses && is_fresh_loss)
        };
        self.traffic.add(TrafficMoment {
            recording: &node.recording,
            time_ms,
            ended: &Vec::from_iter(past.iter().filter(is_visible)),
            meant: &meant,
            is_own: true,
            origin_ms: 0,
        })
    }

    fn describe_own_line(&mut self, moment: FilmedMoment<'_>, has_ending: bool) -> Line {
        let FilmedMoment {
            node,
            events,
            time_ms,
            sentence,
            signs,
        } = moment;
        let is_ending = sentence.kind == SentenceKind::Ending;

        // An ending or a summary keeps the last rule that has had an effect.
        let past = &events[..node.recording.n_events_at(time_ms)];
        let latest = past
            .iter()
            .rposition(|played| played.has_visible_effect(self.play));
        let rule = self
            .lines
            .describe_rule(&node.recording, events, sentence.event.or(latest));

        // Without a ▶, nothing in the picture says that the run only pauses.
        let is_pause =
            !has_ending && time_ms >= node.recording.end_ms() && signs.signed().is_empty();
        let way_on = if signs.offers.is_empty() {
            "press_forward"
        } else {
            "click_a_ring"
        };
        let hint = is_pause.then(|| self.play.words().text(way_on).to_string());
        let subject = sentence.event.map(|index| list_actors(events[index].event));
        let world = node.recording.world_at(sentence.time_ms);
        Line {
            sentence: Some(self.lines.add_sentence(&sentence.text, world)),
            note: sentence.note.clone().or(hint),
            is_ending,
            follows_caption: !is_ending && (!has_ending || !signs.offers.is_empty()),
            events: Vec::from_iter(subject),
            rule,
        }
    }
}

impl FilmedMoment<'_> {
    /// Returns the index of the event that the picture points out, once that has happened. An
    /// ending is about the whole run.
    fn subject(self) -> Option<usize> {
        let n_past = self.node.recording.n_events_at(self.time_ms);
        let is_ending = self.sentence.kind == SentenceKind::Ending;
        self.sentence
            .event
            .filter(|index| !is_ending && *index < n_past)
    }
}

/// Returns the messages that the sentence of an event is about: what it sends, or else its cause.
fn messages_of(event: &Event) -> Vec<EnvelopeId> {
    match &event.outcome.envelope {
        Some(envelope) if event.outcome.sent.is_empty() => vec![envelope.id],
        _ => event.outcome.sent.clone(),
    }
}

/// Whoever is to be clicked next must not fade, nor a client, whom the whole run is for.
fn find_focus(play: &Play, moment: FilmedMoment<'_>, subject: usize) -> Focus {
    let PlayedEvent { event, sent, .. } = &moment.events[subject];
    let mut others: Vec<u8> = sent.iter().map(|envelope| envelope.to.0).collect();
    if sent.is_empty() {
        others.extend(list_actors(event));
    }
    let actors = play.cluster().actors();
    let clients = actors.filter(|actor| World::is_outside_service(play.rules(), *actor));
    others.extend(clients.chain(moment.signs.lead).map(|actor| actor.0));
    others.sort_unstable();
    others.dedup();

    Focus {
        look: vec![event.outcome.actor.0],
        others,
        ..Focus::default()
    }
}

/// Lists the timers that run at a time, beginning with the one that ends first.
fn list_timers(play: &Play, recording: &Recording, time_ms: u32) -> Vec<(u8, i64, i64)> {
    let mut rules = play.program().roles.iter().flat_map(|role| &role.rules);
    if !play.drive().is_automatic() || !rules.any(is_timed_action) {
        return Vec::new();
    }

    let mut timers = recording.timers_at(play, time_ms);
    timers.sort_by_key(|timer| timer.end_ms);
    let timers = timers.into_iter();
    timers
        .map(|timer| (timer.actor.0, timer.start_ms.into(), timer.end_ms.into()))
        .collect()
}

/// Returns the pace at which no message is faster than in a story, and no wait is dull.
fn find_natural_pace(play: &Play, moment: FilmedMoment<'_>) -> u32 {
    let recording = &moment.node.recording;
    let flying = &recording.world_at(moment.time_ms).flying;
    let is_waiting = flying.is_empty() && moment.time_ms < recording.end_ms();
    if is_waiting || moment.sentence.kind == SentenceKind::Summary {
        return FAST_PACE;
    }

    // The floor keeps a message that a story has cut short from bringing the run to a halt.
    let (least_ms, _) = play.timings()[recording.seed].latency_range_ms;
    let latencies = flying.iter().map(|envelope| {
        let (sent_ms, arrival_ms) = recording.timeline.flights[&envelope.id];
        least_ms.max(arrival_ms - sent_ms)
    });
    let shortest_ms = latencies.fold(TRAVEL_MS, u32::min);
    NORMAL_PACE * TRAVEL_MS / shortest_ms
}

/// Slows down the shots of each sentence that would be replaced before it has been read.
fn slow_down_for_reading(shots: &mut [Shot], sentences: &[Sentence]) {
    for pair in sentences.windows(2) {
        let (from_ms, to_ms) = (pair[0].time_ms, pair[1].time_ms);
        let slowest = (NORMAL_PACE * reading_ms(&pair[0].text)).div_ceil(to_ms - from_ms);
        for Shot(time_ms, pace, ..) in shots.iter_mut() {
            if (from_ms..to_ms).contains(time_ms) {
                *pace = slowest.max(*pace);
            }
        }
    }
}

/// Where actors act by themselves, the forward button stops at single moments. Otherwise a click is
/// one step, which lasts until its messages have arrived.
fn list_steps(play: &Play, sentences: &[Sentence], start_ms: u32, end_ms: u32) -> Vec<FilmStep> {
    let stops = sentences
        .iter()
        .filter(|sentence| sentence.kind != SentenceKind::Filler);
    let starts: Vec<u32> = stops
        .map(|sentence| sentence.time_ms.max(start_ms))
        .collect();

    let mut steps = Vec::new();
    for (index, &start) in starts.iter().enumerate() {
        let end = match starts.get(index + 1) {
            None => end_ms,
            Some(_) if play.drive().is_automatic() => start,
            Some(next) => next - 1,
        };
        steps.push(FilmStep {
            start,
            end,
            beat: None,
        });
    }
    steps
}

/// Whether a run has the same result as the story, by the same rules and faults.
fn ends_like_story(play: &Play, run: &Timeline) -> bool {
    let story = &play.story().run;
    let [own, told] = [run, story].map(|Timeline { world, events, .. }| {
        let (mut rules, mut faults) = (BTreeSet::new(), BTreeSet::new());
        for Event { step, outcome, .. } in events {
            if let Step::ActorFault(fault, actor) = *step {
                faults.insert((fault, actor));
            } else if let Some(rule) = outcome.rule {
                rules.insert((play.cluster().role_of(outcome.actor), rule));
            }
        }
        let conclusion = find_conclusion(play, world).filter(|conclusion| conclusion.is_final);
        (conclusion.map(|conclusion| conclusion.index), rules, faults)
    });
    own == told && (own.0.is_some() || has_same_values(&run.world, &story.world))
}
