//! Finds a run for each outcome of a scene, so that a reader can watch the other endings.

use crate::play::Play;
use crate::play::link;
use protocol::evaluate::ActionChoice;
use protocol::value::ActorId;
use simulation::claims;
use simulation::fault::Fault;
use simulation::rng::SeededRng;
use simulation::settle::Drive;
use simulation::timeline::{self, Click, ClickAction, RunConfig, Timeline, Until};
use simulation::world::{Envelope, World};
use std::collections::BTreeMap;

/// The number of random runs that are tried.
const TRIES: u32 = 600;
/// The search gives up after this many runs that do not come to rest, unless it has found an
/// ending.
const ENDLESS_MAX: u32 = 50;
/// The maximum number of clicks in a run.
const CLICKS_MAX: usize = 120;
/// The times before which clients ask, and before which actors crash, in milliseconds.
const ASKED_MS: u32 = 1_000;
const CRASHED_MS: u32 = 4_000;
/// The times of clicks are multiples of this, which keeps links short.
const TIME_STEP_MS: u32 = 20;
/// If actors act on clicks, each fault that a run uses happens in one of this many rounds.
const ROUNDS_PER_FAULT: u32 = 4;

/// Looks for a run to each of the `endings` by clicking at random. Returns the one with the fewest
/// clicks for each, encoded as in links.
pub fn find_runs_for_endings(
    play: &Play,
    endings: &BTreeMap<String, u64>,
) -> BTreeMap<String, String> {
    let mut runs: BTreeMap<String, (usize, String)> = BTreeMap::new();
    let mut n_endless = 0;

    for attempt in 0..TRIES {
        // Each attempt has a generator of its own, so the result is the same in every build. The
        // rest of the key is arbitrary, but the runs in pages and in `.checks` depend on it.
        let mut rng = SeededRng::new([attempt, 0, 0, 11]);
        let timing = attempt as usize % play.timings().len();

        let clicks = match play.drive() {
            Drive::Auto => Some(random_clicks_for_auto_drive(play, attempt, &mut rng)),
            Drive::Step => random_clicks_for_step_drive(play, timing, &mut rng),
            // Such a run ends wherever its reader stops.
            Drive::Network(_) => None,
        };

        let run = clicks.and_then(|clicks| {
            let run = timeline::play_run(play.run_config(timing), &clicks, Until::Rest).ok()?;
            Some((clicks, run))
        });

        let Some((clicks, run)) = run else {
            n_endless += 1;
            if n_endless == ENDLESS_MAX && runs.is_empty() {
                break;
            }
            continue;
        };

        let Some(ending) = claims::format_world_outcome(play.rules(), &run.world) else {
            continue;
        };

        let known = runs.get(&ending);
        let is_shorter = known.is_none_or(|(length, _)| clicks.len() < *length);
        // A run with a click that did nothing would confuse readers.
        if endings.contains_key(&ending) && run.ignored_clicks.is_empty() && is_shorter {
            runs.insert(ending, (clicks.len(), link::encode_run(timing, &clicks)));
        }
    }

    runs.into_iter()
        .map(|(ending, (_, run))| (ending, run))
        .collect()
}

/// Replays an encoded run and returns its outcome, or `None` if it is not a run of this scene.
pub fn replay_to_outcome(play: &Play, run: &str) -> Option<String> {
    let (timing, clicks) = link::decode_run(run)?;
    if timing >= play.timings().len()
        || !clicks
            .iter()
            .all(|click| click_names_existing_actors(play, click.action))
    {
        return None;
    }

    let run = timeline::play_run(play.run_config(timing), &clicks, Until::Rest).ok()?;
    if !run.ignored_clicks.is_empty() {
        return None;
    }
    claims::format_world_outcome(play.rules(), &run.world)
}

/// Whether the click is about actors of this scene.
fn click_names_existing_actors(play: &Play, action: ClickAction) -> bool {
    let is_there = |actor: ActorId| actor.0 < play.cluster().actor_count();
    match action {
        ClickAction::Act(actor) | ClickAction::Do(actor, _) | ClickAction::ActorFault(_, actor) => {
            is_there(actor)
        }
        ClickAction::MessageFault(_, from, to, _) | ClickAction::Deliver(from, to, _) => {
            is_there(from) && is_there(to)
        }
        ClickAction::LeaveStory(_) => false,
    }
}

/// Draws the clicks of a run in which actors act by themselves. Every actor that acts by hand is
/// clicked at some time. If readers may cause these faults, up to three actors crash and up to two
/// are isolated, half of which are healed.
fn random_clicks_for_auto_drive(play: &Play, attempt: u32, rng: &mut SeededRng) -> Vec<Click> {
    let mut clicks = Vec::new();
    for actor in play.cluster().actors() {
        if play.program().roles[play.cluster().role_of(actor)].has_click_action() {
            let time_ms = random_time(ASKED_MS, rng);
            let action = random_manual_action(play, actor, rng);
            clicks.push(Click { time_ms, action });
        }
    }

    let mut service: Vec<ActorId> = play.cluster().actors().collect();
    service.retain(|actor| !World::is_outside_service(play.rules(), *actor));
    let can = |fault| play.faults().contains(fault) && !service.is_empty();

    // The number of crashes goes 0, 1, 2, 3 in blocks of 20 attempts, so the first ones have none.
    let crashes = if can(Fault::Kill) {
        attempt / 20 % 4
    } else {
        0
    };

    for _ in 0..crashes {
        let actor = service[rng.next_below(service.len() as u32) as usize];
        let action = ClickAction::ActorFault(Fault::Kill, actor);
        // An actor that is drawn twice crashes only once.
        if clicks.iter().all(|click| click.action != action) {
            let time_ms = random_time(CRASHED_MS, rng);
            clicks.push(Click { time_ms, action });
        }
    }

    // Likewise 0, 1, 2 in blocks of 7. The periods, 80 and 21, have no common factor, so every
    // number of crashes meets every number of isolations.
    let isolated = if can(Fault::Isolate) {
        attempt / 7 % 3
    } else {
        0
    };

    for _ in 0..isolated {
        let actor = service[rng.next_below(service.len() as u32) as usize];
        let time_ms = random_time(CRASHED_MS, rng);
        let action = ClickAction::ActorFault(Fault::Isolate, actor);
        if clicks.iter().any(|click| click.action == action) {
            continue;
        }

        clicks.push(Click { time_ms, action });
        if rng.next_below(2) == 0 {
            clicks.push(Click {
                // Every crash happens before `CRASHED_MS`, so the actor is healed after all of
                // them.
                time_ms: time_ms + CRASHED_MS,
                action: ClickAction::ActorFault(Fault::Heal, actor),
            });
        }
    }

    // The clicks were drawn by kind, but are played in the order of time.
    clicks.sort_by_key(|click| click.time_ms);
    clicks
}

/// Draws a time before `end_ms`.
fn random_time(end_ms: u32, rng: &mut SeededRng) -> u32 {
    rng.next_below(end_ms / TIME_STEP_MS) * TIME_STEP_MS
}

/// Draws a click on an actor. If the actor has a choice, this picks any of its actions by hand,
/// whether or not that will be enabled.
fn random_manual_action(play: &Play, actor: ActorId, rng: &mut SeededRng) -> ClickAction {
    let role = &play.program().roles[play.cluster().role_of(actor)];
    let mut manual_rules: Vec<usize> = (0..role.rules.len()).collect();
    manual_rules.retain(|nth| role.rules[*nth].is_click_action());
    // The rule is drawn even if there is no choice. All later draws depend on that.
    let rule = match rng.choose(&manual_rules) {
        Some(rule) if role.has_click_choices() => rule,
        _ => return ClickAction::Act(actor),
    };

    let has_parameter = role.rules[rule].parameter_domain().is_some();
    // The values to choose from are not known before the run, so the index is a guess.
    // `find_runs_for_endings` discards runs with a click that did nothing.
    let nth = if has_parameter {
        rng.next_below(play.cluster().actor_count().into()) as usize
    } else {
        0
    };
    ClickAction::Do(
        actor,
        ActionChoice {
            rule,
            parameter_index: nth,
        },
    )
}

/// A run in progress, with the clicks so far.
struct RecordedRun<'a> {
    config: RunConfig<'a>,
    timeline: Timeline,
    clicks: Vec<Click>,
}

impl RecordedRun<'_> {
    /// Clicks at the current time. Returns `None` if the run stops with an error.
    fn apply_and_record_click(&mut self, action: ClickAction) -> Option<()> {
        let time_ms = self.timeline.now_ms;
        self.clicks.push(Click { time_ms, action });
        self.timeline.apply_click(self.config, action).ok()?;
        Some(())
    }
}

/// Clicks actors that can act, again and again. Each run draws how eager the actors of a role are:
/// if proposers act first, they outbid each other. It also draws how many messages are lost if
/// readers may drop them (none, half, or all), and whether messages are duplicated and actors
/// isolated now and then, if readers may do that.
fn random_clicks_for_step_drive(
    play: &Play,
    timing_index: usize,
    rng: &mut SeededRng,
) -> Option<Vec<Click>> {
    let config = play.run_config(timing_index);
    let mut run = RecordedRun {
        config,
        timeline: Timeline::start(config).ok()?,
        clicks: Vec::new(),
    };

    let roles = play.program().roles.len();
    // A weight is 1, 4, 16 or 64.
    let role_weights: Vec<u32> = (0..roles).map(|_| 1 << (2 * rng.next_below(4))).collect();

    let loss_in_halves = if play.faults().contains(Fault::Drop) {
        rng.next_below(3)
    } else {
        0
    };

    let duplicates = play.faults().contains(Fault::Duplicate) && rng.next_below(2) == 0;
    let isolates = play.faults().contains(Fault::Isolate) && rng.next_below(2) == 0;

    while run.clicks.len() < CLICKS_MAX {
        let mut faults = Vec::new();
        if duplicates
            && rng.next_below(ROUNDS_PER_FAULT) == 0
            && let Some(oldest) = run.timeline.world.flying.first()
        {
            faults.push(message_fault_click(Fault::Duplicate, oldest));
        }

        if isolates && rng.next_below(ROUNDS_PER_FAULT) == 0 {
            faults.extend(random_isolate_or_heal_click(play, &run.timeline.world, rng));
        }

        for action in faults {
            run.apply_and_record_click(action)?;
        }

        for message in run.timeline.world.flying.clone() {
            // The draw is 0 or 1, so it is below 0 never, below 1 half the time, and below 2
            // always.
            if rng.next_below(2) < loss_in_halves {
                run.apply_and_record_click(message_fault_click(Fault::Drop, &message))?;
            }
        }
        run.timeline.advance_until_cycle(config, Until::Rest).ok()?;

        let mut enabled: Vec<ActorId> = play.cluster().actors().collect();
        enabled
            .retain(|actor| matches!(run.timeline.activity_on_click(config, *actor), Ok(Some(_))));
        if enabled.is_empty() {
            return Some(run.clicks);
        }

        let weight = |actor: ActorId| role_weights[usize::from(play.cluster().role_of(actor).0)];
        let chosen = pick_weighted_actor(&enabled, weight, rng)?;
        let offers = run.timeline.click_options(config, chosen).ok()?;
        run.apply_and_record_click(rng.choose(&offers)?)?;
    }
    // The actors could still act after `CLICKS_MAX` clicks, so this run has no ending.
    None
}

fn message_fault_click(fault: Fault, message: &Envelope) -> ClickAction {
    ClickAction::MessageFault(fault, message.from, message.to, message.nth)
}

/// Draws an actor, and returns the click that isolates it, or heals it if it is isolated. Returns
/// `None` for an actor outside the service.
fn random_isolate_or_heal_click(
    play: &Play,
    world: &World,
    rng: &mut SeededRng,
) -> Option<ClickAction> {
    let actor = ActorId(rng.next_below(play.cluster().actor_count().into()) as u8);
    if World::is_outside_service(play.rules(), actor) {
        return None;
    }
    let fault = if world.actors[actor].is_disconnected() {
        Fault::Heal
    } else {
        Fault::Isolate
    };
    Some(ClickAction::ActorFault(fault, actor))
}

/// Picks one of the actors at random, with a probability in proportion to its weight.
fn pick_weighted_actor(
    actors: &[ActorId],
    weight: impl Fn(ActorId) -> u32,
    rng: &mut SeededRng,
) -> Option<ActorId> {
    let mut drawn = rng.next_below(actors.iter().map(|actor| weight(*actor)).sum());
    for actor in actors {
        match drawn.checked_sub(weight(*actor)) {
            Some(rest) => drawn = rest,
            None => return Some(*actor),
        }
    }
    None
}
