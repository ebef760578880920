//! Parses clicks such as `kill proposer 3 @ 2s`, and resolves them against the state of a run.

use diagnostic::help::Help;
use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, Span, suggest, with_article};
use protocol::evaluate::ActionChoice;
use protocol::format;
use protocol::program::{Program, Rule};
use protocol::value::{ActorId, Value};
use simulation::fault::{FAULTS, Fault, FaultInfo, FaultTarget};
use simulation::timeline::{ClickAction, RUN_MS_MAX, Timeline};
use simulation::world::{Activity, Rules, Step, World};
use table::toml_reader::Spanned;

/// The effect of a click, before it is resolved against the state of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RawClickAction {
    /// An action that does not depend on the state.
    Act(ClickAction),
    /// The actor performs the rule at this index of its role, with this parameter as written.
    Do(ActorId, usize, String),
    /// A fault hits each of these actors or, if the list is empty, every actor that it would
    /// change.
    FaultOnActors(Fault, Vec<ActorId>),
    /// A fault hits the oldest message in flight from the first actor to the second.
    FaultOnOldestMessage(Fault, ActorId, ActorId),
    /// Lets the run continue for this many milliseconds.
    Wait(u32),
}

/// A click, and its time if one is given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RawClick {
    /// Its effect.
    pub action: RawClickAction,
    /// The time, in milliseconds. Without one, the click comes when the run is at rest.
    pub time_ms: Option<u32>,
}

/// The maximum number of clicks in a start or a demo.
const CLICKS_MAX: usize = 64;

/// Parses a click, and reports errors to `reader`.
pub fn parse_click(click: &Spanned<String>, rules: Rules<'_>, reader: &Reader) -> Option<RawClick> {
    let (command, at) = match click.value.split_once('@') {
        Some((command, at)) => (
            command.trim(),
            Some(parse_click_time(at.trim(), click, reader)?),
        ),
        None => (click.value.trim(), None),
    };

    let (verb, rest) = command.split_once(' ').unwrap_or((command, ""));

    let act = match verb {
        // The name of an actor may begin like a fault: `drop box 1: open`.
        _ if let Some((who, action)) = command.split_once(':')
            && let Some(who) = find_actor(who.trim(), rules) =>
        {
            let (rule, parameter) = parse_action(who, action, click, rules, reader)?;
            RawClickAction::Do(who, rule, parameter)
        }
        _ if let Some(ms) = parse_duration_ms(command) => RawClickAction::Wait(ms),
        _ if let Some(row) = Fault::find_by_name(verb) => {
            parse_fault(row, command, rest, click, rules, reader)?
        }
        // A synonym for a fault gets a correction, unless it is the name of an actor.
        _ if let Some(intended) = Fault::find_by_synonym(verb)
            && find_actor(command, rules).is_none() =>
        {
            let message = format!("unknown fault `{verb}`");
            let help = format!("write \"{}\"", click.value.replacen(verb, intended.name, 1));
            let help = Help::from(help).with_replacement(verb, intended.name);
            return reader.error(&click.span, message, help).into_none();
        }
        _ => {
            let (who, _) = command.split_once(':').unwrap_or((command, ""));
            let who = resolve_actor(who.trim(), click, rules, reader)?;
            RawClickAction::Act(ClickAction::Act(who))
        }
    };

    Some(RawClick {
        action: act,
        time_ms: at,
    })
}

/// Parses a fault such as `kill acceptor 1`, `split server 1, server 2`, `heal` or
/// `drop acceptor 1 > learner 1`. `targets` is the part of `command` after the verb.
fn parse_fault(
    fault_info: &FaultInfo,
    command: &str,
    targets: &str,
    click: &Spanned<String>,
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<RawClickAction> {
    if let Some(error) = impossible_fault_error(fault_info.fault, rules.program, &click.span) {
        return reader.report(error).into_none();
    }

    if fault_info.target == FaultTarget::Actor {
        let names = targets
            .split(',')
            .map(str::trim)
            .filter(|name| !name.is_empty());

        // Resolve all names before failing, so that all errors are reported.
        let who: Vec<_> = names
            .map(|name| resolve_actor(name, click, rules, reader))
            .collect();
        let who: Vec<ActorId> = who.into_iter().collect::<Option<_>>()?;
        return Some(match who.as_slice() {
            [only] => RawClickAction::Act(ClickAction::ActorFault(fault_info.fault, *only)),
            _ => RawClickAction::FaultOnActors(fault_info.fault, who),
        });
    }

    let Some((from, to)) = targets.split_once('>') else {
        let message = format!("`{command}` needs a sender and a receiver");
        return reader
            .error(&click.span, message, click_syntax_help(rules))
            .into_none();
    };
    let from = resolve_actor(from.trim(), click, rules, reader);
    let to = resolve_actor(to.trim(), click, rules, reader);
    Some(RawClickAction::FaultOnOldestMessage(
        fault_info.fault,
        from?,
        to?,
    ))
}

/// Returns a help text with an example of each form of click, using the scene's own actors.
fn click_syntax_help(rules: Rules<'_>) -> String {
    let actors: Vec<(ActorId, String)> = rules.actor_names().collect();
    let (Some((_, first)), Some((_, last))) = (actors.first(), actors.last()) else {
        return String::new();
    };

    let action = actors
        .iter()
        .find_map(|(actor, name)| {
            let rules = &rules.program.roles[rules.cluster.role_of(*actor)].rules;
            let action = rules.iter().find_map(Rule::action_name)?;
            Some(format!("\"{name}: {action}\", "))
        })
        .unwrap_or_default();

    let faults = FAULTS.map(|row| match row.target {
        FaultTarget::Actor => format!("\"{} {last}\"", row.name),
        FaultTarget::Message => format!("\"{} {first} > {last}\"", row.name),
    });

    format!("write \"{first}\", {action}{}", faults.join(", "))
}

/// Returns the first `CLICKS_MAX` clicks, and reports an error if there are more.
pub fn truncate_and_report_excess_clicks<'c>(
    clicks: &'c [Spanned<String>],
    reader: &Reader,
) -> &'c [Spanned<String>] {
    if let Some(extra) = clicks.get(CLICKS_MAX) {
        let message = format!("more than {CLICKS_MAX} clicks");
        reader.error(&extra.span, message, "shorten the story");
    }
    &clicks[..clicks.len().min(CLICKS_MAX)]
}

/// Returns the actions that a click stands for in the current state of `timeline`.
pub fn resolve_click(
    act: &RawClickAction,
    rules: Rules<'_>,
    timeline: &Timeline,
) -> Vec<ClickAction> {
    match act {
        RawClickAction::Act(act) => vec![*act],
        RawClickAction::Wait(_) => Vec::new(),
        RawClickAction::Do(actor, rule, parameter) => {
            let choice =
                find_action_choice_by_parameter(rules, &timeline.world, *actor, *rule, parameter);
            let act = choice.map(|choice| ClickAction::Do(*actor, choice));
            act.into_iter().collect()
        }
        RawClickAction::FaultOnActors(fault, who) => {
            named_or_all_affected_actors(*fault, who, rules, &timeline.world)
                .into_iter()
                .map(|actor| ClickAction::ActorFault(*fault, actor))
                .collect()
        }
        RawClickAction::FaultOnOldestMessage(fault, from, to) => {
            let oldest = timeline
                .world
                .flying
                .iter()
                .find(|envelope| envelope.from == *from && envelope.to == *to);
            let act =
                oldest.map(|envelope| ClickAction::MessageFault(*fault, *from, *to, envelope.nth));
            act.into_iter().collect()
        }
    }
}

/// Returns the actors that a fault hits: `named` or, if that is empty, every actor of the service
/// that the fault would change.
pub fn named_or_all_affected_actors(
    fault: Fault,
    named: &[ActorId],
    rules: Rules<'_>,
    world: &World,
) -> Vec<ActorId> {
    if !named.is_empty() {
        return named.to_vec();
    }

    let mut changed: Vec<ActorId> = rules.cluster.actors().collect();
    changed.retain(|actor| {
        // Trying the fault on a copy avoids repeating here when each fault has an effect.
        let happened = world.clone().apply(rules, Step::ActorFault(fault, *actor));
        !World::is_outside_service(rules, *actor) && matches!(happened, Ok(Some(_)))
    });
    changed
}

/// Looks up an actor by name. Reports an error at `context` if there is none.
pub fn resolve_actor(
    name: &str,
    context: &Spanned<String>,
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<ActorId> {
    if let Some(actor) = find_actor(name, rules) {
        return Some(actor);
    }
    reader
        .report(unknown_actor_error(name, context, rules))
        .into_none()
}

/// Looks up an actor by its name, or by that of its role if that has no other.
fn find_actor(name: &str, rules: Rules<'_>) -> Option<ActorId> {
    if let Some(role) = rules.program.find_role(name) {
        let mut actors = rules.cluster.actors_of_role(role);
        return actors.next().filter(|_| actors.next().is_none());
    }
    rules
        .actor_names()
        .find_map(|(actor, known)| (known == name).then_some(actor))
}

/// Builds the error for a name that no actor of the scene has.
pub(super) fn unknown_actor_error(
    name: &str,
    context: &Spanned<String>,
    rules: Rules<'_>,
) -> Diagnostic {
    let names: Vec<(String, String)> = rules
        .actor_names()
        .map(|(actor, known)| {
            let display_name =
                format::format_untranslated(rules.program, rules.cluster, &Value::Actor(actor));
            (known, display_name)
        })
        .collect();
    let message = format!("this scene has no actor called `{name}`");
    Diagnostic::error(context.span.clone(), message).help(suggest::unknown_actor_help(name, &names))
}

/// Parses an action such as `agree` or `help node 2`. Returns the index of its rule, and its
/// parameter as written, which may be empty.
pub fn parse_action(
    actor: ActorId,
    text: &str,
    context: &Spanned<String>,
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<(usize, String)> {
    let role = &rules.program.roles[rules.cluster.role_of(actor)];
    let (name, parameter) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));

    let mut actions = role.rules.iter().map(Rule::action_name);
    let Some(index) = actions.position(|action| action == Some(name)) else {
        let message = format!("{} has no action `{name}`", with_article(&role.name));
        let remedy =
            suggest::unknown_name_help(name, role.rules.iter().filter_map(Rule::action_name));
        return reader.error(&context.span, message, remedy).into_none();
    };

    if !parameter.is_empty() && role.rules[index].parameter_domain().is_none() {
        let message = format!("the action `{name}` takes no parameter");
        let help = format!("write just `{name}`");
        return reader.error(&context.span, message, help).into_none();
    }

    Some((index, parameter.trim().to_string()))
}

/// Finds the choice of `rule` that has this parameter. Returns `None` if it is not available now.
pub fn find_action_choice_by_parameter(
    rules: Rules<'_>,
    world: &World,
    actor: ActorId,
    rule: usize,
    parameter: &str,
) -> Option<ActionChoice> {
    let candidates = world
        .rule_evaluator(rules, actor)
        .possible_action_arguments(rule)
        .ok()?;
    let mut candidates = candidates.iter().map(|locals| locals.first());
    // An action without a parameter has one candidate with no value, which matches any text.
    let index = candidates.position(|first| {
        first.is_none_or(|value| parameter_matches_text(rules, value, parameter))
    })?;
    Some(ActionChoice {
        rule,
        parameter_index: index,
    })
}

/// Explains why an action does nothing by quoting its first false guard, as the start of a help
/// text. Returns an empty string if there is another reason.
pub fn explain_failed_guard(rules: Rules<'_>, world: &World, act: &RawClickAction) -> String {
    let RawClickAction::Do(actor, rule, parameter) = act else {
        return String::new();
    };

    let choice = find_action_choice_by_parameter(rules, world, *actor, *rule, parameter);
    let guard = choice.and_then(|choice| {
        let refused_by = world
            .rule_evaluator(rules, *actor)
            .guard_blocking_action(choice);
        refused_by.ok().flatten()
    });

    let guard_text = guard.map(|guard| &rules.program.source.text[guard.range.clone()]);
    guard_text.map_or(String::new(), |guard| format!("`{guard}` does not hold; "))
}

/// Returns whether `text` is how a scene writes `value`.
pub fn parameter_matches_text(rules: Rules<'_>, value: &Value, text: &str) -> bool {
    format::format_parameter(rules.program, rules.cluster, value) == format::with_minus_sign(text)
        || matches!(value, Value::Actor(actor) if find_actor(text, rules) == Some(*actor))
}

/// Returns the clicks that are available on an actor, as a scene writes them: `node 1` or, if there
/// is a choice, `node 1: refuse` and `node 1: help node 2`.
pub fn format_available_clicks(rules: Rules<'_>, world: &World, actor: ActorId) -> Vec<String> {
    let next = world
        .next_activity(rules, actor, |_| true)
        .unwrap_or_default();
    let offers = world
        .activities_offered_to_reader(rules, actor, next)
        .unwrap_or_default();
    let name = format::actor_source_name(rules.program, rules.cluster, actor);
    let role = &rules.program.roles[rules.cluster.role_of(actor)];

    // The name alone is enough, unless there is a choice or the action picks an initial value.
    let begins = |next: &Activity| match next {
        Activity::Action(choice) => role.rules[choice.rule].register_chosen_at_start().is_some(),
        Activity::Handle => false,
    };
    if offers.len() < 2 && !offers.iter().any(begins) {
        return offers.iter().map(|_| format!("`{name}`")).collect();
    }

    let acting = world.rule_evaluator(rules, actor);
    offers
        .iter()
        .map(|next| {
            let Activity::Action(ActionChoice {
                rule,
                parameter_index: index,
            }) = next
            else {
                return format!("`{name}`");
            };

            let parameters = acting.possible_action_arguments(*rule).unwrap_or_default();
            let parameter = parameters
                .get(*index)
                .and_then(|locals| locals.last())
                .map(|value| format::format_parameter(rules.program, rules.cluster, value));
            let action = role.rules[*rule].action_name().unwrap_or_default();
            let text = format!("{name}: {action} {}", parameter.unwrap_or_default());
            format!("`{}`", text.trim_end())
        })
        .collect()
}

/// Returns an error if the protocol rules out this fault.
pub fn impossible_fault_error(fault: Fault, program: &Program, span: &Span) -> Option<Diagnostic> {
    let (message, cause) = match fault {
        Fault::Duplicate => {
            let (reason, cause) = program.why_duplicates_are_impossible()?;
            (
                format!("messages cannot be duplicated when {reason}"),
                cause,
            )
        }
        Fault::Hold if program.has_fifo_channels() => {
            let message = "messages cannot be held back when channels keep order";
            (message.to_string(), "`channels keep order`")
        }
        _ => return None,
    };
    let name = fault.info().name;
    let help = format!("remove `{name}`, or remove {cause} from the protocol");
    Some(Diagnostic::error(span.clone(), message).help(help))
}

/// Parses the time after `@` into milliseconds. Reports an error if it is invalid or too late.
fn parse_click_time(text: &str, click: &Spanned<String>, reader: &Reader) -> Option<u32> {
    if let Some(time) = parse_duration_ms(text).filter(|time| *time <= RUN_MS_MAX) {
        return Some(time);
    }

    let last = RUN_MS_MAX / 1000;
    let help = format!("write \"@ 400ms\" or \"@ 2s\", up to {last} s");
    let message = format!("`{text}` is not a valid time");
    reader.error(&click.span, message, help).into_none()
}

/// Parses `400ms`, `2 s` or `1.5s` into milliseconds.
pub(super) fn parse_duration_ms(text: &str) -> Option<u32> {
    match text.strip_suffix("ms") {
        Some(number) => number.trim().parse().ok(),
        None => text.strip_suffix('s').and_then(parse_seconds_as_ms),
    }
}

/// Parses seconds with up to three decimals into milliseconds.
fn parse_seconds_as_ms(text: &str) -> Option<u32> {
    let (whole, fraction) = text.trim().split_once('.').unwrap_or((text.trim(), "0"));
    // Three decimals are a millisecond, the resolution of a run.
    let is_short = fraction.len() <= 3 && fraction.bytes().all(|byte| byte.is_ascii_digit());
    if !is_short {
        return None;
    }

    let whole: u32 = whole.parse().ok()?;
    // Pad on the right, so that `.5` is 500 ms and not 5.
    let fraction = format!("{fraction:0<3}").parse().ok()?;
    whole.checked_mul(1000)?.checked_add(fraction)
}

#[cfg(test)]
mod tests {
    use super::parse_seconds_as_ms;

    #[test]
    fn seconds_have_up_to_three_decimals() {
        for (text, expected) in [
            ("2", Some(2000)),
            ("1.5", Some(1500)),
            ("0.025", Some(25)),
            (" 3 ", Some(3000)),
            ("1.2345", None),
            ("-1", None),
            ("", None),
            ("9999999999", None),
        ] {
            assert_eq!(parse_seconds_as_ms(text), expected, "{text:?}");
        }
    }
}
