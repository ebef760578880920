//! Plays a scene's list of clicks: each at its time, or when the run has come to rest.

use crate::clicks::{self, RawClick, RawClickAction};
use crate::errors;
use diagnostic::reader::{ErrorReported, ReadResult, Reader};
use diagnostic::{Diagnostic, Span};
use protocol::evaluate::{EvalResult, RuntimeError};
use protocol::program::Program;
use simulation::timeline::{Click, RunConfig, Timeline, Until};
use simulation::world::{Step, World};
use std::collections::BTreeSet;

/// The pause between the moment when the run is at rest and the next click of a demo, in
/// milliseconds.
const PAUSE_MS: u32 = 300;
/// How long no actor must have changed, in milliseconds, before an endless run counts as at rest.
const QUIET_MS_MIN: u32 = 20_000;

/// Plays `raw_clicks`, and returns them with their times, and the resulting run.
///
/// A click without a time comes when the run is at rest, or after the wait that precedes it. A
/// click that does nothing is an error, but later clicks are still tried. A run that never ends is
/// an error too.
pub fn play_clicks(
    config: RunConfig<'_>,
    raw_clicks: &[(RawClick, Span)],
    scene_span: &Span,
    reader: &Reader,
) -> ReadResult<(Vec<Click>, Timeline)> {
    let program = config.rules.program;
    let report = |error: RuntimeError| {
        reader.report(errors::runtime_error_diagnostic(
            program, &error, scene_span,
        ))
    };
    let mut timeline = Timeline::start(config).map_err(report)?;

    let mut clicks: Vec<Click> = Vec::new();
    let mut has_errors = false;
    let mut has_waited = false;

    for (click, span) in raw_clicks {
        let report_here =
            |error| reader.report(errors::runtime_error_diagnostic(program, &error, span));
        let previous_ms = clicks.last().map_or(0, |click| click.time_ms);

        if let RawClickAction::Wait(ms) = click.action {
            let result = timeline.advance(config, Until::Time(timeline.now_ms + ms));
            result.map_err(report_here)?;
            has_waited = true;
            continue;
        }

        let result = match click.time_ms {
            None if std::mem::take(&mut has_waited) => Ok(()),
            None => run_until_idle_or_repeating(&mut timeline, config),
            // A click that is out of order is reported below, and played at the time of the
            // previous one.
            Some(at) => timeline.advance(config, Until::Time(at.max(previous_ms))),
        };
        result.map_err(report_here)?;

        if click.time_ms.is_none() && !clicks.is_empty() {
            // A run that repeats itself keeps going during the pause.
            timeline.now_ms += PAUSE_MS;
            let result = timeline.advance(config, Until::Time(timeline.now_ms));
            result.map_err(report_here)?;
        }
        if click.time_ms.is_some_and(|at| at < previous_ms) {
            let message = format!(
                "this click is earlier than the previous one, which is at {previous_ms} ms"
            );
            reader.error(span, message, "sort the clicks by time");
        }

        let at = timeline.now_ms;
        let mut does_something = false;

        for act in clicks::resolve_click(&click.action, config.rules, &timeline) {
            if timeline.apply_click(config, act).map_err(report)? {
                clicks.push(Click {
                    time_ms: at,
                    action: act,
                });
                does_something = true;
            }
        }

        if !does_something {
            let help = ineffective_click_help(click, config, &timeline);
            reader.error(span, "this click has no effect", help);
            has_errors = true;
        }
    }

    if has_errors {
        return Err(ErrorReported);
    }

    // A final wait says how long the run lasts, so it need not come to rest.
    if has_waited {
        return Ok((clicks, timeline));
    }

    let last = raw_clicks.last().map(|(_, span)| span);
    let rests = run_until_idle_or_repeating(&mut timeline, config);
    rests.map_err(|error| reader.report(endless_run_error(program, &error, last, scene_span)))?;
    Ok((clicks, timeline))
}

/// Runs until nothing is left to happen, or until the run returns to an earlier state.
///
/// That may take long, or never happen: if six actors gossip forever, the same messages are rarely
/// in flight twice. The run is then cut off where an actor first repeats an action and no actor
/// ever changes again.
fn run_until_idle_or_repeating(timeline: &mut Timeline, config: RunConfig<'_>) -> EvalResult<()> {
    // A run cannot be rewound, so keep a copy to replay up to the point where it is cut off.
    let before = timeline.clone();
    let result = timeline.advance_until_cycle(config, Until::Rest);
    // An error without a source range comes from a limit on the whole run, not from a rule.
    let is_endless = result.as_ref().is_err_and(|error| error.range.is_empty());
    if timeline.cycle_start_ms.is_none() && !is_endless {
        return result;
    }

    let Some(end) = find_repetition_start_ms(&before, timeline, config)? else {
        return result;
    };
    // After only a short quiet period, an actor might still change later.
    if timeline.now_ms - end < QUIET_MS_MIN {
        return result;
    }
    *timeline = before;
    timeline.advance(config, Until::Time(end))
}

/// Returns the time just before an actor first repeats an action, counting only events after
/// `before` and after the last change to any actor.
fn find_repetition_start_ms(
    before: &Timeline,
    run: &Timeline,
    config: RunConfig<'_>,
) -> EvalResult<Option<u32>> {
    let mut world = before.world.clone();
    let mut done = BTreeSet::new();
    let mut end = None;

    for event in &run.events[before.events.len()..] {
        let earlier = world.clone();
        world.apply(config.rules, event.step)?;
        if !are_actors_unchanged(&earlier, &world) {
            // An actor has changed, so what came before was not mere repetition.
            (done, end) = (BTreeSet::new(), None);
        } else if let Step::Do(actor, choice) = event.step
            && !done.insert((actor, choice.rule))
        {
            // `Until::Time` is inclusive, so stop 1 ms before the first repeated action.
            end = end.or(event.time_ms.checked_sub(1));
        }
    }
    Ok(end)
}

/// Returns whether all actors are unchanged, ignoring the messages in flight.
fn are_actors_unchanged(before: &World, after: &World) -> bool {
    let mut actors = before.actors.iter().zip(&after.actors);
    actors.all(|(before, after)| {
        before.alive == after.alive
            && before.network == after.network
            && before.registers == after.registers
            && before.inbox.len() == after.inbox.len()
    })
}

/// Returns the help text for a click that does nothing.
fn ineffective_click_help(click: &RawClick, config: RunConfig<'_>, timeline: &Timeline) -> String {
    if click.time_ms.is_none() && matches!(click.action, RawClickAction::FaultOnOldestMessage(..)) {
        let help =
            "without a time, this happens after all messages have arrived; add one: `… @ 100ms`";
        return help.to_string();
    }

    clicks::explain_failed_guard(config.rules, &timeline.world, &click.action)
        + &describe_available_clicks(config, timeline)
}

/// Builds the error for a run that does not come to rest after its last click, if it has one.
fn endless_run_error(
    program: &Program,
    error: &RuntimeError,
    last_click: Option<&Span>,
    scene_span: &Span,
) -> Diagnostic {
    if !error.range.is_empty() {
        return errors::runtime_error_diagnostic(program, error, scene_span);
    }

    let (span, message) = match last_click {
        Some(span) => (span, "the run never settles after this click"),
        None => (scene_span, "this scene never settles, even without clicks"),
    };
    let help = format!(
        "{}; change the protocol so that its actors eventually stop",
        error.message
    );
    Diagnostic::error(span.clone(), message).help(help)
}

/// Describes what could be clicked instead, for a help text.
fn describe_available_clicks(config: RunConfig<'_>, timeline: &Timeline) -> String {
    let mut clicks_by_actor = Vec::new();
    for actor in config.rules.cluster.actors() {
        if !timeline
            .click_options(config, actor)
            .unwrap_or_default()
            .is_empty()
        {
            clicks_by_actor.push(clicks::format_available_clicks(
                config.rules,
                &timeline.world,
                actor,
            ));
        }
    }

    let now = timeline.now_ms;
    if clicks_by_actor.iter().all(Vec::is_empty) {
        format!("at {now} ms, no actor can do anything")
    } else {
        format!(
            "at {now} ms, these actors can act:{}",
            errors::format_click_list(&clicks_by_actor)
        )
    }
}
