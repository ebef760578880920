//! Builds the diagnostics for a story or a click that cannot be played.

use crate::clicks::RawClickAction;
use crate::sentences::describe_event;
use crate::{Intervention, Until, clicks};
use diagnostic::{Diagnostic, Span, format_count_with_noun, format_thousands};
use protocol::claim::ClaimKind;
use protocol::evaluate::RuntimeError;
use protocol::format::actor_source_name;
use protocol::program::{Program, Rule};
use protocol::value::ActorId;
use simulation::settle::ENDLESS_LOOP_MESSAGE;
use simulation::timeline::{ClickAction, Event, RunConfig};
use simulation::world::{Rules, Step, World};
use table::toml_reader::Spanned;
use words::Words;

/// A condition that an earlier beat waited for, kept so that a later failure can be traced to it.
#[derive(Clone)]
pub(super) struct AwaitedCondition {
    /// The 1-based number of the beat.
    pub beat_number: usize,
    /// The condition as written.
    pub raw: Spanned<String>,
    /// The parsed condition.
    pub until: Until,
    /// The state before the wait.
    pub before: World,
}

/// The maximum length of a list on one line, in characters.
const LINE_MAX: usize = 100;
/// How many clicks per actor a long list shows.
const CLICKS_PER_ACTOR_MAX: usize = 3;

/// How many of the last events of each sentence an error shows.
const EVENTS_PER_SENTENCE_MAX: usize = 8;

/// The remedy for a search that has hit its limit.
pub const ADD_STEPS_HELP: &str = "add the steps that lead up to it";

/// The words that follow the remedy for a story that fails.
pub const WITHOUT_STORY_HELP: &str = "\n\
    if the story was written for another cast or protocol, change its steps; `synod tell` shows \
    the run\n\
    to go on without the story, delete the scene's `story` and `guess`; the picture still plays";

/// Adds the way out, and the run that has led there, to the error of a story.
pub(super) fn with_run(mut error: Diagnostic, run: &str) -> Diagnostic {
    if let Some(help) = &mut error.help {
        help.text.push_str(WITHOUT_STORY_HELP);
    }
    error.detail = run.to_string();
    error
}

/// Lists what has happened in each sentence, and the messages that are still on their way. The
/// cause of an error is often that an earlier sentence no longer does what it says.
pub(super) fn describe_run<'a>(
    words: &Words,
    RunConfig { rules, opening, .. }: RunConfig<'_>,
    steps_by_sentence: impl Iterator<Item = &'a [Step]>,
) -> String {
    let mut world = opening.clone();
    let mut lines = Vec::new();
    for (number, steps) in (1..).zip(steps_by_sentence) {
        let events = steps.iter().filter_map(|step| {
            let outcome = world.apply(rules, *step).ok()??;
            describe_event(
                words,
                rules,
                &Event {
                    time_ms: 0,
                    step: *step,
                    outcome,
                },
            )
        });
        let events: Vec<String> = events.collect();
        let n_skipped = events.len().saturating_sub(EVENTS_PER_SENTENCE_MAX);
        match n_skipped {
            _ if events.is_empty() => {}
            0 => lines.push(format!("sentence {number}:")),
            _ => lines.push(format!(
                "sentence {number}, after {}:",
                format_count_with_noun(n_skipped, "event")
            )),
        }
        lines.extend(events[n_skipped..].iter().map(|event| format!("  {event}")));
    }

    for envelope in world.flying.iter().take(EVENTS_PER_SENTENCE_MAX) {
        let [from, to] = [envelope.from, envelope.to]
            .map(|actor| actor_source_name(rules.program, rules.cluster, actor));
        let message = &rules.program.messages[envelope.message.name];
        lines.push(format!("on its way: `{message}` from `{from}` to `{to}`"));
    }
    if lines.is_empty() {
        return String::new();
    }
    format!("\nthe run up to here:\n  {}", lines.join("\n  "))
}

/// Why a search did not reach a beat's condition.
pub(super) enum SearchFailure {
    /// The search ran out of states after visiting this many.
    Exhausted(usize),
    /// The search hit this limit on the number of states.
    TooManyStates(usize),
    /// A rule failed.
    Error(RuntimeError),
}

impl From<RuntimeError> for SearchFailure {
    fn from(error: RuntimeError) -> SearchFailure {
        SearchFailure::Error(error)
    }
}

impl SearchFailure {
    /// Builds the error for a beat that waited for `condition`, starting from `world`.
    pub fn into_diagnostic(
        self,
        rules: Rules<'_>,
        world: &World,
        beat_number: usize,
        condition: &Spanned<String>,
    ) -> Diagnostic {
        let (program, text) = (rules.program, &condition.value);
        let claim = program.find_claim(text).map(|claim| &program.claims[claim]);
        let is_liveness_claim = claim.is_some_and(|claim| claim.kind == ClaimKind::Eventually);

        let (message, help) = match self {
            SearchFailure::Error(error) => {
                return runtime_error_diagnostic(program, &error, &condition.span);
            }
            SearchFailure::Exhausted(_) if is_liveness_claim => (
                format!(
                    "sentence {beat_number} cannot happen: no run goes on forever without `{text}`"
                ),
                "the run must loop back to an earlier state, and in that loop every actor that can \
                 act on its own must act and every message must arrive"
                    .to_string(),
            ),

            SearchFailure::Exhausted(states) => {
                let states = format_count_with_noun(states, "state");
                let available = describe_available_actions(rules, world);
                let available = available + &suggest_restarts(rules, world);
                (
                    format!("sentence {beat_number} cannot happen: `{text}` is never reached"),
                    format!("the search covered everything reachable from here ({states}); \
                             {available}"),
                )
            }

            SearchFailure::TooManyStates(states) => {
                let states = format_thousands(states as u64);
                (
                    format!("`{text}` was not reached in sentence {beat_number}"),
                    format!(
                        "the search stopped after {states} states; {ADD_STEPS_HELP}"
                    ),
                )
            }
        };

        Diagnostic::error(condition.span.clone(), message).help(help)
    }
}

/// Builds the error for an item of `do` that has no effect in `world`.
pub(super) fn ineffective_intervention_error(
    rules: Rules<'_>,
    world: &World,
    intervention: &Intervention,
    beat_number: usize,
    raw: &Spanned<String>,
) -> Diagnostic {
    if let Intervention::Click(click) = intervention
        && let RawClickAction::Do { parameter, .. } = &click.action
        && is_unknown_actor(rules, parameter)
    {
        return clicks::unknown_actor_error(parameter, raw, rules);
    }

    let reason = match intervention {
        Intervention::Click(click) => match &click.action {
            RawClickAction::Act(ClickAction::Act(actor)) => describe_actions(rules, *actor),
            action => clicks::explain_failed_guard(rules, world, action),
        },
        Intervention::Deliver(..) => String::new(),
    };

    let message = format!("`{}` has no effect in sentence {beat_number}", raw.value);
    Diagnostic::error(raw.span.clone(), message)
        .help(reason + &describe_available_actions(rules, world))
}

/// Names all actions of an actor, as the start of a help text. Empty if it has none.
fn describe_actions(rules: Rules<'_>, actor: ActorId) -> String {
    let actions = rules.role(actor).rules.iter().filter_map(Rule::action_name);
    let actions: Vec<String> = actions.map(|action| format!("`{action}`")).collect();
    if actions.is_empty() {
        return String::new();
    }
    let name = actor_source_name(rules.program, rules.cluster, actor);
    format!("the actions of `{name}` are {}; ", actions.join(", "))
}

/// Returns whether a text has the form `server 1`, but no actor has that name.
fn is_unknown_actor(rules: Rules<'_>, text: &str) -> bool {
    let has_form = text.split_once(' ').is_some_and(|(role, number)| {
        role.chars().all(char::is_alphanumeric) && number.parse::<u8>().is_ok()
    });
    has_form && rules.actor_names().all(|(_, name)| name != text)
}

/// Builds the error for a condition that was still reachable before the `earlier` wait, but not
/// after it.
pub(super) fn earlier_beat_too_far_error(
    beat_number: usize,
    condition: &Spanned<String>,
    earlier: &AwaitedCondition,
) -> Diagnostic {
    let (first, waited, what) = (earlier.beat_number, &earlier.raw, &condition.value);
    let message = format!("sentence {first} goes too far: after it, `{what}` can no longer happen");
    let n_actors = match &earlier.until {
        Until::Gets(n_actors, ..) | Until::Does(n_actors, ..) => n_actors.len(),
        _ => 1,
    };

    // Often, a sentence waits for a whole role although one of its actors is enough.
    let is_role = |text: &str| !text.contains([' ', ':']);
    let help = match waited.value.split_once([' ', ':']) {
        Some((role, _)) if n_actors > 1 && is_role(role) => format!(
            "`{}` waits for all {n_actors} of them; to wait for one, write `{}`",
            waited.value,
            waited.value.replacen(role, &format!("{role} 1"), 1)
        ),
        _ => format!("make sentence {first} wait for an earlier event"),
    };

    let label = format!("sentence {beat_number} waits for this");
    Diagnostic::error(waited.span.clone(), message)
        .with_related_span(condition.span.clone(), label)
        .help(help)
}

/// Builds the error for a condition that reached its `expected` value, but lost it again before the
/// beat ended.
pub(super) fn condition_no_longer_holds_error(
    beat_number: usize,
    condition: &Spanned<String>,
    expected: bool,
) -> Diagnostic {
    let (was, again) = if expected {
        ("no longer holds", "false")
    } else {
        ("holds again", "true")
    };
    let message = format!(
        "`{}` {was} when sentence {beat_number} ends",
        condition.value
    );
    let help = format!(
        "a later step makes it {again} again; describe that in the next sentence, or choose a \
         condition that lasts until this one ends"
    );
    Diagnostic::error(condition.span.clone(), message).help(help)
}

/// Describes which actors could act in `world`, for a help text.
fn describe_available_actions(rules: Rules<'_>, world: &World) -> String {
    let actors = rules.cluster.actors();
    let clicks_by_actor: Vec<Vec<String>> = actors
        .map(|actor| clicks::format_available_clicks(rules, world, actor))
        .collect();
    if clicks_by_actor.iter().all(Vec::is_empty) {
        "no actor can do anything at this point".to_string()
    } else {
        format!(
            "at this point, these actors can act:{}",
            format_click_list(&clicks_by_actor)
        )
    }
}

/// Returns one more line of help if actors are down, because authors forget to restart them.
fn suggest_restarts(rules: Rules<'_>, world: &World) -> String {
    let down = rules
        .actor_names()
        .filter(|(actor, _)| !world.actors[*actor].alive);
    let restarts: Vec<String> = down.map(|(_, name)| format!("`restart {name}`")).collect();
    if restarts.is_empty() {
        return String::new();
    }
    format!(
        "\na crashed actor stays down until a `do` restarts it: {}",
        restarts.join(", ")
    )
}

/// Formats the available clicks: on one line if they fit, or else with a line per actor.
pub(super) fn format_click_list(clicks_by_actor: &[Vec<String>]) -> String {
    let in_one_line = clicks_by_actor.concat().join(", ");
    if in_one_line.chars().count() <= LINE_MAX {
        return format!(" {in_one_line}");
    }

    let mut lines = String::new();

    for actor in clicks_by_actor.iter().filter(|clicks| !clicks.is_empty()) {
        let (first, others) = actor.split_at(actor.len().min(CLICKS_PER_ACTOR_MAX));
        lines.push_str(&format!("\n  {}", first.join(", ")));
        if !others.is_empty() {
            lines.push_str(&format!(" and {} more", others.len()));
        }
    }

    lines
}

/// Converts a runtime error into a diagnostic at the failing rule. An error without a source range
/// concerns the whole run, and is reported at `run_span`.
pub fn runtime_error_diagnostic(
    program: &Program,
    error: &RuntimeError,
    run_span: &Span,
) -> Diagnostic {
    let concerns_whole_run = error.range.is_empty();
    let span = if concerns_whole_run {
        run_span.clone()
    } else {
        program.source.span(error.range.clone())
    };

    let help = if error.message.ends_with(ENDLESS_LOOP_MESSAGE) {
        "add a delay, `action NAME after 800`, or a guard that stops it: `when …`"
    } else if concerns_whole_run {
        "use a smaller cast, shorten the story, or add a guard to the rule that keeps running: \
         `when …`"
    } else {
        "add a guard or a condition that rules this case out: `when …`, `if …`"
    };

    Diagnostic::error(span, error.message.clone()).help(help)
}
