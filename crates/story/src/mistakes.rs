//! Builds the diagnostics for a story or a click that cannot be played.

use crate::{Intervention, Until, clicks};
use diagnostic::{Diagnostic, Place, counted, grouped};
use protocol::claim::ClaimKind;
use protocol::evaluate::RuntimeError;
use protocol::program::Program;
use simulation::settle::RESTLESS;
use simulation::world::{Rules, World};
use table::keyed::Placed;

/// A condition that an earlier beat waited for, kept so that a later failure can be traced to it.
#[derive(Clone)]
pub(super) struct Waited {
    /// The 1-based number of the beat.
    pub nth: usize,
    /// The condition as written.
    pub written: Placed<String>,
    /// The parsed condition.
    pub until: Until,
    /// The state before the wait.
    pub before: World,
}

/// The maximum length of a list on one line, in characters.
const LINE_MAX: usize = 100;
/// How many clicks per actor a long list shows.
const CHOICES_MAX: usize = 3;

/// Why a search did not reach a beat's condition.
pub(super) enum Failure {
    /// The search ran out of states after visiting this many.
    Never(usize),
    /// The search hit this limit on the number of states.
    TooMany(usize),
    /// A rule failed.
    Error(RuntimeError),
}

impl From<RuntimeError> for Failure {
    fn from(fault: RuntimeError) -> Failure {
        Failure::Error(fault)
    }
}

impl Failure {
    /// Builds the error for a beat that waited for `condition`, starting from `world`.
    pub fn explain(
        self,
        rules: Rules<'_>,
        world: &World,
        nth: usize,
        written: &Placed<String>,
    ) -> Diagnostic {
        let (program, what) = (rules.program, &written.value);
        let claim = program.claim(what).map(|claim| &program.claims[claim]);
        let is_about_loops = claim.is_some_and(|claim| claim.kind == ClaimKind::Eventually);

        let (message, help) = match self {
            Failure::Error(error) => return fault(program, &error, &written.place),
            Failure::Never(_) if is_about_loops => (
                format!("sentence {nth} is not true: no run goes on forever without `{what}`"),
                "the run has to return to an earlier state. On the way, every actor that can \
                 act by itself has to act, and every message has to arrive"
                    .to_string(),
            ),

            Failure::Never(states) => {
                let states = counted(states, "state");
                let could = could_act(rules, world);
                (
                    format!("sentence {nth} is not true: `{what}` is never reached"),
                    format!("everything that can follow was searched ({states}); {could}"),
                )
            }

            Failure::TooMany(states) => {
                let states = grouped(states as u64);
                (
                    format!("`{what}` was not reached in sentence {nth}"),
                    format!(
                        "it is not among the first {states} states; add what happens before it"
                    ),
                )
            }
        };

        Diagnostic::mistake(written.place.clone(), message).help(help)
    }
}

/// Builds the error for an item of `do` that has no effect in `world`.
pub(super) fn does_nothing(
    rules: Rules<'_>,
    world: &World,
    deed: &Intervention,
    nth: usize,
    written: &Placed<String>,
) -> Diagnostic {
    let why = match deed {
        Intervention::Click(click) => clicks::why_not(rules, world, &click.act),
        Intervention::Gets(..) => String::new(),
    };

    let message = format!("`{}` does nothing in sentence {nth}", written.value);
    Diagnostic::mistake(written.place.clone(), message).help(why + &could_act(rules, world))
}

/// Builds the error for a condition that was still reachable before the `earlier` wait, but not
/// after it.
pub(super) fn comes_too_late(nth: usize, written: &Placed<String>, early: &Waited) -> Diagnostic {
    let (first, waited, what) = (early.nth, &early.written, &written.value);
    let message = format!("sentence {first} goes too far: after it, `{what}` no longer happens");
    let who = match &early.until {
        Until::Gets(who, ..) | Until::Does(who, ..) => who.len(),
        _ => 1,
    };

    // Often, a sentence waits for a whole role although one of its actors is enough.
    let is_role = |text: &str| !text.contains([' ', ':']);
    let help = match waited.value.split_once([' ', ':']) {
        Some((role, _)) if who > 1 && is_role(role) => format!(
            "`{}` waits for all {who} of them; to wait for one, write `{}`",
            waited.value,
            waited.value.replacen(role, &format!("{role} 1"), 1)
        ),
        _ => format!("let sentence {first} wait for something that happens earlier"),
    };

    let also = format!("sentence {nth} waits for this");
    Diagnostic::mistake(waited.place.clone(), message)
        .also(written.place.clone(), also)
        .help(help)
}

/// Builds the error for a condition that reached its `expected` value, but lost it again before the
/// beat ended.
pub(super) fn holds_no_longer(nth: usize, written: &Placed<String>, holds: bool) -> Diagnostic {
    let (was, again) = if holds {
        ("no longer holds", "false")
    } else {
        ("holds again", "true")
    };
    let message = format!("`{}` {was} when sentence {nth} ends", written.value);
    let help = format!(
        "what happens after it makes it {again} again: tell that in the next sentence, or choose a \
         condition that still holds then"
    );
    Diagnostic::mistake(written.place.clone(), message).help(help)
}

/// Describes which actors could act in `world`, for a help text.
fn could_act(rules: Rules<'_>, world: &World) -> String {
    let actors = rules.cluster.actors();
    let all: Vec<Vec<String>> = actors
        .map(|actor| clicks::written(rules, world, actor))
        .collect();
    if all.iter().all(Vec::is_empty) {
        "no actor can do anything at this point".to_string()
    } else {
        format!("at this point, these actors can act:{}", listed(&all))
    }
}

/// Formats the available clicks: on one line if they fit, or else with a line per actor.
pub(super) fn listed(all: &[Vec<String>]) -> String {
    let in_one_line = all.concat().join(", ");
    if in_one_line.chars().count() <= LINE_MAX {
        return format!(" {in_one_line}");
    }

    let mut lines = String::new();

    for actor in all.iter().filter(|it| !it.is_empty()) {
        let (first, others) = actor.split_at(actor.len().min(CHOICES_MAX));
        lines.push_str(&format!("\n  {}", first.join(", ")));
        if !others.is_empty() {
            lines.push_str(&format!(" and {} more", others.len()));
        }
    }

    lines
}

/// Converts a runtime error into a diagnostic at the failing rule. An error without a source range
/// concerns the whole run, and is reported at `run_span`.
pub fn fault(program: &Program, fault: &RuntimeError, asked: &Place) -> Diagnostic {
    let is_of_run = fault.range.is_empty();
    let place = if is_of_run {
        asked.clone()
    } else {
        program.source.place(fault.range.clone())
    };

    let help = if fault.message.ends_with(RESTLESS) {
        "let time pass before it acts again, `action NAME after 800`, or add a guard that \
             stops it: `when …`"
    } else if is_of_run {
        "use a smaller cast, tell less, or add a guard to whatever never stops: `when …`"
    } else {
        "add a guard so that it only happens when it can: `when …`, `if …`"
    };

    Diagnostic::mistake(place, fault.message.clone()).help(help)
}
