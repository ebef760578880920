//! Decides which actors get a ring, and which a ▶.
//!
//! A ring means that a click lets the actor act, and a ▶ that the click leads on. Every baked run
//! ends, so no click can lead in circles, and what is left is to choose among the rings: the actor
//! that the story clicks next, or else the one with the latest news. Once the clients have their
//! replies, the ▶ starts nothing new.

use crate::clicks::{Offer, find_offer, is_timer, list_choices};
use crate::recording::Recording;
use protocol::evaluate::EvalResult;
use protocol::value::ActorId;
use scene::play::Play;
use simulation::settle::Drive;
use simulation::timeline::{Click, ClickAction};
use simulation::world::{Activity, Step, World};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// If more actors can act, only the lead has a ▶; see `templates/style/shapes.css`.
const SIGNS_MAX: usize = 2;

/// What the picture invites the reader to click.
#[derive(Clone, Debug, Default)]
pub(crate) struct Signs {
    /// The actors that can be clicked, and what a click on each does.
    pub offers: BTreeMap<ActorId, Offer>,
    /// The one of them to click next, if the choice matters.
    pub lead: Option<ActorId>,
    /// Those that can act, although the run does not wait for that.
    pub optional: Vec<ActorId>,
    /// Whether somebody could act, but has no ring because the scene is guided.
    pub has_barred: bool,
    /// Those that have no ring yet, because their click would have to wait long.
    pub postponed: Vec<ActorId>,
}

impl Signs {
    /// Returns the signs at a time of the reader's own run, or of an opening without a story.
    pub fn of_own_run(
        play: &Play,
        recording: &Recording,
        time_ms: u32,
        has_ended: bool,
    ) -> EvalResult<Signs> {
        let mut signs = Signs::with_rings(play, recording, time_ms)?;
        let n_able = signs.offers.len();
        signs
            .offers
            .retain(|actor, _| !is_barred(play, recording, *actor));
        signs.has_barred = signs.offers.len() < n_able;

        let first_choice = |actor: &ActorId| signs.offers[actor].choices.all[0];
        let times_out = |actor: &ActorId| {
            play.drive() == Drive::Step && is_timer(play, *actor, first_choice(actor))
        };
        let is_served = are_clients_served(play, recording)?;
        let (late_starters, awaited): (Vec<ActorId>, Vec<ActorId>) =
            signs.offers.keys().partition(|actor| {
                let is_newcomer = !recording.timeline.world.has_sent(**actor)
                    && first_choice(actor) != Activity::Handle;
                is_served && (times_out(actor) || is_newcomer)
            });

        // Nobody is asked to give up while somebody else has work to do.
        let (timing_out, working): (Vec<ActorId>, Vec<ActorId>) =
            awaited.into_iter().partition(times_out);
        signs.optional = late_starters;
        let candidates = if working.is_empty() {
            timing_out
        } else {
            if signs.offers.len() <= SIGNS_MAX {
                signs.optional.extend(timing_out);
            }
            working
        };

        if play.drive() == Drive::Step && !has_ended {
            signs.lead = find_latest_news(recording, time_ms, &candidates);
        }
        Ok(signs)
    }

    /// Returns the signs after `n_told` beats of the story. `recording` is the run in which the
    /// reader leaves the story at that time, and does nothing.
    pub fn of_story(play: &Play, recording: &Recording, n_told: usize) -> EvalResult<Signs> {
        let time_ms = end_of_beats(play, n_told);
        let is_guided = play.controls().is_guided;
        let mut signs = Signs::with_rings(play, recording, time_ms)?;
        let story_move = find_move_of_story(play, n_told);
        if is_guided {
            let next = story_move.map(|(actor, _)| actor);
            signs.offers.retain(|actor, _| Some(*actor) == next);
        }

        if let Some((actor, activity)) = story_move
            && let Some(offer) = signs.offers.get_mut(&actor)
            && (is_guided || offer.choices.all.contains(&activity))
        {
            // At the opening, the caption may ask the reader to choose from a menu.
            if !is_guided && (n_told > 0 || offer.choices.obvious.is_some()) {
                offer.choices.obvious = Some(activity);
            }
            signs.lead = Some(actor);
        } else if n_told == 0 && !is_guided {
            return Signs::of_own_run(play, recording, time_ms, false);
        }
        Ok(signs)
    }

    /// Gives a ring to everybody who can act, even in a guided scene.
    pub fn with_rings(play: &Play, recording: &Recording, time_ms: u32) -> EvalResult<Signs> {
        let mut signs = Signs::default();
        for actor in play.cluster().actors() {
            if let Some(offer) = find_offer(play, recording, time_ms, actor)? {
                signs.offers.insert(actor, offer);
            }
        }
        Ok(signs)
    }

    /// Leaves a ring only to the actors whose click would take effect soon. The replayer plays all
    /// that comes before a click at the usual pace, which may take many seconds. A reader who
    /// clicks one of the others anyway has to wait, but is not refused.
    pub fn postpone_unless(&mut self, is_soon: impl Fn(ActorId, &Offer) -> bool) {
        for (&actor, offer) in &self.offers {
            if !is_soon(actor, offer) {
                self.postponed.push(actor);
            }
        }
        let ringed = self.ringed();
        self.optional.retain(|actor| ringed.contains(actor));
        self.lead = self.lead.filter(|actor| ringed.contains(actor));
    }

    /// Returns the actors with a ring.
    pub fn ringed(&self) -> Vec<ActorId> {
        let able = self.offers.keys().copied();
        able.filter(|actor| !self.postponed.contains(actor))
            .collect()
    }

    /// Returns the actors with a ▶.
    pub fn signed(&self) -> Vec<ActorId> {
        let mut ringed = self.ringed();
        if ringed.len() > SIGNS_MAX {
            return Vec::from_iter(self.lead);
        }
        ringed.retain(|actor| !self.optional.contains(actor));
        ringed
    }
}

/// Whether all clients have their replies at the end of a run, and nothing more to ask.
fn are_clients_served(play: &Play, recording: &Recording) -> EvalResult<bool> {
    if play.drive() != Drive::Step || play.controls().is_guided {
        return Ok(false);
    }
    let world = &recording.timeline.world;
    let mut has_clients = false;
    let actors = play.cluster().actors();
    for client in actors.filter(|actor| World::is_outside_service(play.rules(), *actor)) {
        let mut outcomes = recording.events().iter().map(|event| &event.outcome);
        let last = outcomes.rfind(|outcome| outcome.actor == client && !outcome.lost);
        let has_reply = world.has_sent(client)
            && last.is_some_and(|last| last.envelope.is_some() && last.sent.is_empty());
        if !has_reply || !list_choices(play, world, client)?.all.is_empty() {
            return Ok(false);
        }
        has_clients = true;
    }
    Ok(has_clients)
}

/// Whether a guided scene keeps readers from clicking an actor after the last click of their run.
pub(crate) fn is_barred(play: &Play, recording: &Recording, actor: ActorId) -> bool {
    let controls = play.controls();
    controls.is_guided && controls.guide.get(recording.clicks.len()) != Some(&actor)
}

/// Returns the time at which the first `n_told` beats of the story end.
pub(crate) fn end_of_beats(play: &Play, n_told: usize) -> u32 {
    let ends_ms = &play.story().schedule.beat_ends_ms;
    n_told.checked_sub(1).map_or(0, |last| ends_ms[last])
}

/// Returns the first click of the story after a time that lets an actor act, with that actor.
pub(crate) fn find_next_action(play: &Play, time_ms: u32) -> Option<(ActorId, &Click)> {
    let clicks = play.story().schedule.clicks.iter();
    let mut later = clicks.filter(|click| click.time_ms > time_ms);
    later.find_map(|click| match click.action {
        ClickAction::Act(actor) | ClickAction::Do(actor, _) => Some((actor, click)),
        _ => None,
    })
}

/// Returns the activity with which the story goes on. At the opening, any later one will do.
/// Otherwise it has to be the very next click, and part of the next beat.
fn find_move_of_story(play: &Play, n_told: usize) -> Option<(ActorId, Activity)> {
    let time_ms = end_of_beats(play, n_told);
    let (actor, click) = find_next_action(play, time_ms)?;

    if n_told > 0 {
        let schedule = &play.story().schedule;
        let next = schedule.clicks.iter().find(|click| click.time_ms > time_ms);
        if next != Some(click) || click.time_ms > *schedule.beat_ends_ms.get(n_told)? {
            return None;
        }
    }

    let mut events = play.story().events().iter();
    let event =
        events.rfind(|event| event.time_ms == click.time_ms && event.outcome.actor == actor)?;
    match event.step {
        Step::Do(_, choice) => Some((actor, Activity::Action(choice))),
        _ => Some((actor, Activity::Handle)),
    }
}

/// Returns the actor whose latest message was sent last. Clicking that one follows one chain of
/// messages to its end, instead of starting others.
fn find_latest_news(recording: &Recording, time_ms: u32, actors: &[ActorId]) -> Option<ActorId> {
    if let [only] = actors {
        return Some(*only);
    }

    let world = recording.world_at(time_ms);
    let past = &recording.events()[..recording.n_events_at(time_ms)];
    let received = past
        .iter()
        .filter_map(|event| event.outcome.envelope.as_ref());
    let messages = received.chain(&world.flying);
    let for_actors = messages.filter(|envelope| actors.contains(&envelope.to));

    // Messages that were sent before the slide opened have no time.
    let sent_ms = |id| Some(recording.timeline.flights.get(id)?.0).filter(|time| *time > 0);
    let dated = for_actors.filter_map(|envelope| Some((sent_ms(&envelope.id)?, envelope.to)));
    let (_, actor) = dated.max_by_key(|&(sent_ms, actor)| (sent_ms, Reverse(actor)))?;
    Some(actor)
}
