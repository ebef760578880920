//! Plays a scene's list of clicks: each at its time, or when the run has come to rest.

use crate::clicks::{self, WrittenAct, WrittenClick};
use crate::mistakes;
use diagnostic::reader::{Read, Reader, Unreadable};
use diagnostic::{Diagnostic, Place};
use protocol::evaluate::{Computed, RuntimeError};
use protocol::program::Program;
use simulation::timeline::{Click, Stage, Timeline, Until};
use simulation::world::{Step, World};
use std::collections::BTreeSet;

/// The pause between the moment when the run is at rest and the next click of a demo, in
/// milliseconds.
const PAUSE_MS: u32 = 300;
/// How long no actor must have changed, in milliseconds, before an endless run counts as at rest.
const STILL_MS: u32 = 20_000;

/// Plays `raw_clicks`, and returns them with their times, and the resulting run.
///
/// A click without a time comes when the run is at rest, or after the wait that precedes it. A
/// click that does nothing is an error, but later clicks are still tried. A run that never ends is
/// an error too.
pub fn perform(
    stage: Stage<'_>,
    written: &[(WrittenClick, Place)],
    scene: &Place,
    reader: &Reader,
) -> Read<(Vec<Click>, Timeline)> {
    let program = stage.rules.program;
    let report = |fault: RuntimeError| reader.report(mistakes::fault(program, &fault, scene));
    let mut timeline = Timeline::open(stage).map_err(report)?;

    let mut clicks: Vec<Click> = Vec::new();
    let mut is_wrong = false;
    let mut has_waited = false;

    for (click, place) in written {
        let report_here = |fault| reader.report(mistakes::fault(program, &fault, place));
        let earlier = clicks.last().map_or(0, |click| click.at);

        if let WrittenAct::Wait(ms) = click.act {
            let ran = timeline.run(stage, Until::Time(timeline.now + ms));
            ran.map_err(report_here)?;
            has_waited = true;
            continue;
        }

        let ran = match click.at {
            None if std::mem::take(&mut has_waited) => Ok(()),
            None => come_to_rest(&mut timeline, stage),
            Some(at) => timeline.run(stage, Until::Time(at.max(earlier))),
        };
        ran.map_err(report_here)?;

        if click.at.is_none() && !clicks.is_empty() {
            // A run that repeats itself keeps going during the pause.
            timeline.now += PAUSE_MS;
            let ran = timeline.run(stage, Until::Time(timeline.now));
            ran.map_err(report_here)?;
        }
        if click.at.is_some_and(|at| at < earlier) {
            let message =
                format!("this click comes before the previous one, which is at {earlier} ms");
            reader.mistake(place, message, "sort the clicks by time");
        }

        let at = timeline.now;
        let mut does_something = false;

        for act in clicks::resolve(&click.act, stage.rules, &timeline) {
            if timeline.click(stage, act).map_err(report)? {
                clicks.push(Click { at, act });
                does_something = true;
            }
        }

        if !does_something {
            let remedy = remedy(click, stage, &timeline);
            reader.mistake(place, "this click does nothing", remedy);
            is_wrong = true;
        }
    }

    if is_wrong {
        return Err(Unreadable);
    }

    // A final wait says how long the run lasts, so it need not come to rest.
    if has_waited {
        return Ok((clicks, timeline));
    }

    let last = written.last().map(|(_, place)| place);
    let rests = come_to_rest(&mut timeline, stage);
    rests.map_err(|fault| reader.report(endless(program, &fault, last, scene)))?;
    Ok((clicks, timeline))
}

/// Runs until nothing is left to happen, or until the run returns to an earlier state.
///
/// That may take long, or never happen: if six actors gossip forever, the same messages are rarely
/// in flight twice. The run is then cut off where an actor first repeats an action and no actor
/// ever changes again.
fn come_to_rest(timeline: &mut Timeline, stage: Stage<'_>) -> Computed<()> {
    let before = timeline.clone();
    let ran = timeline.run_out(stage, Until::Rest);
    // An error without a source range comes from a limit on the whole run, not from a rule.
    let is_endless = ran.as_ref().is_err_and(|fault| fault.range.is_empty());
    if timeline.repeats_from.is_none() && !is_endless {
        return ran;
    }

    let Some(end) = begins_to_repeat(&before, timeline, stage)? else {
        return ran;
    };
    if timeline.now - end < STILL_MS {
        return ran;
    }
    *timeline = before;
    timeline.run(stage, Until::Time(end))
}

/// Returns the time just before an actor first repeats an action, counting only events after
/// `before` and after the last change to any actor.
fn begins_to_repeat(before: &Timeline, run: &Timeline, stage: Stage<'_>) -> Computed<Option<u32>> {
    let mut world = before.world.clone();
    let mut done = BTreeSet::new();
    let mut end = None;

    for event in &run.events[before.events.len()..] {
        let earlier = world.clone();
        world.apply(stage.rules, event.step)?;
        if !is_unchanged(&earlier, &world) {
            (done, end) = (BTreeSet::new(), None);
        } else if let Step::Do(actor, choice) = event.step
            && !done.insert((actor, choice.rule))
        {
            end = end.or(event.at.checked_sub(1));
        }
    }
    Ok(end)
}

/// Returns whether all actors are unchanged, ignoring the messages in flight.
fn is_unchanged(before: &World, after: &World) -> bool {
    let mut actors = before.actors.iter().zip(&after.actors);
    actors.all(|(before, after)| {
        before.alive == after.alive
            && before.network == after.network
            && before.registers == after.registers
            && before.inbox.len() == after.inbox.len()
    })
}

/// Returns the help text for a click that does nothing.
fn remedy(click: &WrittenClick, stage: Stage<'_>, timeline: &Timeline) -> String {
    if click.at.is_none() && matches!(click.act, WrittenAct::Oldest(..)) {
        let help = "without a time, this comes when everything has arrived; say when: `… @ 100ms`";
        return help.to_string();
    }

    clicks::why_not(stage.rules, &timeline.world, &click.act) + &could_do(stage, timeline)
}

/// Builds the error for a run that does not come to rest after its last click, if it has one.
fn endless(
    program: &Program,
    fault: &RuntimeError,
    last: Option<&Place>,
    scene: &Place,
) -> Diagnostic {
    if !fault.range.is_empty() {
        return mistakes::fault(program, fault, scene);
    }

    let (place, message) = match last {
        Some(place) => (place, "the run does not come to rest after this click"),
        None => (
            scene,
            "this scene never comes to rest, even if nobody clicks",
        ),
    };
    let help = format!(
        "{}; change the protocol so that it comes to rest",
        fault.message
    );
    Diagnostic::mistake(place.clone(), message).help(help)
}

/// Describes what could be clicked instead, for a help text.
fn could_do(stage: Stage<'_>, timeline: &Timeline) -> String {
    let mut all = Vec::new();
    for actor in stage.rules.cluster.actors() {
        if !timeline.offers(stage, actor).unwrap_or_default().is_empty() {
            all.push(clicks::written(stage.rules, &timeline.world, actor));
        }
    }

    let now = timeline.now;
    if all.iter().all(Vec::is_empty) {
        format!("at {now} ms, no actor can do anything")
    } else {
        format!(
            "at {now} ms, these actors can act:{}",
            mistakes::listed(&all)
        )
    }
}
