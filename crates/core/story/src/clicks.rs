//! Parses the clicks that authors write in a scene, and turns them into actions in a run.
//!
//! This takes two stages, because what a click means can depend on the state in which it happens.
//! For example, [`parse_click`] turns `drop proposer 1 > acceptor 2 @ 2s` into a [`RawClick`] with
//! a fault, two actors and a time. Only when the run has reached 2 seconds can [`resolve_click`]
//! tell which message is the oldest between these two, or that there is none.
//!
//! ```text
//! proposer 1                     the actor does whatever it would do next
//! proposer 1: prepare            it performs this action
//! kill acceptor 1, acceptor 2    a fault hits these actors
//! heal                           a fault hits every actor that it would change
//! drop proposer 1 > acceptor 2   a fault hits a message
//! drop proposer > acceptor: ask  it hits one with this name, between any actors of these roles
//! 500ms                          time passes
//! ```
//!
//! A parsed click names only actors and actions that exist in the scene, and a click that fails to
//! parse has reported why. Resolving never reports anything: `playback.rs` and `solve.rs` play the
//! actions, and tell the author if they have no effect.

use crate::{MessageFilter, MessagePattern};
use diagnostic::help::Help;
use diagnostic::reader::{ReadResult, Reader};
use diagnostic::{Diagnostic, Span, suggest, with_article};
use protocol::evaluate::ActionChoice;
use protocol::format;
use protocol::program::{MessageId, Program, Rule};
use protocol::value::{ActorId, Value};
use simulation::fault::{FAULTS, Fault, FaultTarget};
use simulation::timeline::{ClickAction, RUN_MS_MAX, Timeline};
use simulation::world::{Activity, Rules, Step, World};
use table::toml_reader::Spanned;

/// The effect of a click, before it is resolved against the state of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RawClickAction {
    /// An action that does not depend on the state.
    Act(ClickAction),
    /// An actor performs an action.
    Do {
        /// The actor.
        actor: ActorId,
        /// The index of the action among the rules of the actor's role.
        rule: usize,
        /// The parameter as written, which may be empty.
        parameter: String,
    },
    /// A fault hits each of these actors or, if the list is empty, every actor that it would
    /// change.
    FaultOnActors(Fault, Vec<ActorId>),
    /// A fault hits the oldest of these messages in flight.
    FaultOnOldestMessage(Fault, MessageFilter),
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
    ClickParser::new(click, rules, reader).click().ok()
}

/// Parses one string of a scene against its protocol and cast. Every error points at that string.
pub(super) struct ClickParser<'a> {
    text: &'a Spanned<String>,
    rules: Rules<'a>,
    reader: &'a Reader,
}

/// An action as an author names it, such as `help node 2`.
pub(super) struct NamedAction {
    /// The index of the action among the rules of its role.
    pub rule: usize,
    /// The parameter as written. It is empty if there is none.
    pub parameter: String,
}

impl<'a> ClickParser<'a> {
    pub fn new(text: &'a Spanned<String>, rules: Rules<'a>, reader: &'a Reader) -> Self {
        ClickParser {
            text,
            rules,
            reader,
        }
    }

    /// Parses the whole string: a command, and perhaps `@` and a time.
    fn click(&self) -> ReadResult<RawClick> {
        let (command, time_ms) = match self.text.value.split_once('@') {
            Some((command, time)) => (command, Some(self.time(time.trim())?)),
            None => (self.text.value.as_str(), None),
        };
        let action = self.command(command.trim())?;
        Ok(RawClick { action, time_ms })
    }

    /// Parses a click without its time.
    fn command(&self, command: &str) -> ReadResult<RawClickAction> {
        // Actions come first, because the name of an actor may begin like a fault, as in
        // `drop box 1: open`.
        if let Some((name, action)) = command.split_once(':')
            && let Some(actor) = find_actor(name.trim(), self.rules)
        {
            let NamedAction { rule, parameter } = self.action(actor, action)?;
            return Ok(RawClickAction::Do {
                actor,
                rule,
                parameter,
            });
        }
        if let Some(ms) = parse_duration_ms(command) {
            return Ok(RawClickAction::Wait(ms));
        }

        let (verb, targets) = command.split_once(' ').unwrap_or((command, ""));
        if let Some(info) = Fault::find_by_name(verb) {
            let (program, span) = (self.rules.program, &self.text.span);
            if let Some(error) = impossible_fault_error(info.fault, program, span) {
                return Err(self.reader.report(error));
            }
            return match info.target {
                FaultTarget::Actor => self.actor_fault(info.fault, targets),
                FaultTarget::Message => self.message_fault(info.fault, command, targets),
            };
        }

        // A synonym for a fault gets a correction, unless it is the name of an actor.
        if let Some(intended) = Fault::find_by_synonym(verb)
            && find_actor(command, self.rules).is_none()
        {
            let corrected = self.text.value.replacen(verb, intended.name, 1);
            let help = Help::from(format!("write \"{corrected}\""));
            let help = help.with_replacement(verb, intended.name);
            return self.fail(format!("unknown fault `{verb}`"), help);
        }

        // A story without a protocol sends its messages like this.
        let (name, _) = command.split_once(':').unwrap_or((command, ""));
        if name.contains('>') {
            let help = format!(
                "name the action that sends it, or put a fault in front: \"drop {command}\""
            );
            return self.fail("only the protocol can send a message".to_string(), help);
        }

        // Only an actor's name is left. If an action follows, that name is unknown, and the error
        // should quote it alone.
        let actor = self.actor(name.trim())?;
        Ok(RawClickAction::Act(ClickAction::Act(actor)))
    }

    /// Parses the actors that a fault hits, such as `server 1, server 2`. There may be none.
    fn actor_fault(&self, fault: Fault, targets: &str) -> ReadResult<RawClickAction> {
        // The simulation would silently ignore a fault with the wrong kind of target.
        assert!(fault.info().target == FaultTarget::Actor);
        let names = targets
            .split(',')
            .map(str::trim)
            .filter(|name| !name.is_empty());

        // Resolve all names before failing, so that all errors are reported.
        let resolved: Vec<_> = names.map(|name| self.actor(name)).collect();
        let actors: Vec<ActorId> = resolved.into_iter().collect::<ReadResult<_>>()?;
        Ok(match actors[..] {
            [only] => RawClickAction::Act(ClickAction::ActorFault(fault, only)),
            _ => RawClickAction::FaultOnActors(fault, actors),
        })
    }

    /// Parses the message that a fault hits, such as `acceptor 1 > learner` or `a > b: vote 3`.
    /// `targets` is the part of `command` after the verb.
    fn message_fault(
        &self,
        fault: Fault,
        command: &str,
        targets: &str,
    ) -> ReadResult<RawClickAction> {
        assert!(fault.info().target == FaultTarget::Message);
        let (ends, message) = targets.split_once(':').unwrap_or((targets, ""));
        let Some((from, to)) = ends.split_once('>') else {
            let message = format!("`{command}` needs a sender and a receiver");
            return self.fail(message, self.syntax_help());
        };

        // Here too, all names are resolved before any fails.
        let ClickParser {
            text,
            rules,
            reader,
        } = *self;
        let [from, to] = [from, to].map(|it| resolve_actor_or_role(it.trim(), text, rules, reader));
        let pattern = match message.trim() {
            "" => None,
            message => Some(parse_message(message, text, rules, reader)?),
        };
        let (from, to) = (from?, to?);
        let filter = MessageFilter { from, to, pattern };
        Ok(RawClickAction::FaultOnOldestMessage(fault, filter))
    }

    /// Parses an action of an actor, such as `agree` or `help node 2`. The parameter stays text,
    /// because its possible values depend on the state.
    pub fn action(&self, actor: ActorId, text: &str) -> ReadResult<NamedAction> {
        let role = self.rules.role(actor);
        let text = text.trim();
        let (name, parameter) = text.split_once(' ').unwrap_or((text, ""));

        let is_named = |rule: &Rule| rule.action_name() == Some(name);
        let Some(rule) = role.rules.iter().position(is_named) else {
            let message = format!("{} has no action `{name}`", with_article(&role.name));
            let known = role.rules.iter().filter_map(Rule::action_name);
            return self.fail(message, suggest::unknown_name_help(name, known));
        };
        if !parameter.is_empty() && role.rules[rule].parameter_domain().is_none() {
            let message = format!("the action `{name}` takes no parameter");
            return self.fail(message, format!("write just `{name}`"));
        }

        let parameter = parameter.trim().to_string();
        Ok(NamedAction { rule, parameter })
    }

    fn actor(&self, name: &str) -> ReadResult<ActorId> {
        find_actor(name, self.rules).ok_or_else(|| {
            let error = unknown_actor_error(name, self.text, self.rules);
            self.reader.report(error)
        })
    }

    /// Parses the time after `@` into milliseconds. It must lie within the longest possible run.
    fn time(&self, text: &str) -> ReadResult<u32> {
        if let Some(time) = parse_duration_ms(text).filter(|time| *time <= RUN_MS_MAX) {
            return Ok(time);
        }

        let seconds_max = RUN_MS_MAX / 1000;
        let help = format!("write \"@ 400ms\" or \"@ 2s\", up to {seconds_max} s");
        self.fail(format!("`{text}` is not a valid time"), help)
    }

    /// Returns a help text with an example of each form of click, using the scene's own actors.
    fn syntax_help(&self) -> String {
        let rules = self.rules;
        let actors: Vec<(ActorId, String)> = rules.actor_names().collect();
        let (Some((_, first)), Some((_, last))) = (actors.first(), actors.last()) else {
            return String::new();
        };

        let action = actors
            .iter()
            .find_map(|(actor, name)| {
                let action = rules
                    .role(*actor)
                    .rules
                    .iter()
                    .find_map(Rule::action_name)?;
                Some(format!("\"{name}: {action}\", "))
            })
            .unwrap_or_default();

        let faults = FAULTS.map(|info| match info.target {
            FaultTarget::Actor => format!("\"{} {last}\"", info.name),
            FaultTarget::Message => format!("\"{} {first} > {last}\"", info.name),
        });

        format!("write \"{first}\", {action}{}", faults.join(", "))
    }

    fn fail<T>(&self, message: String, help: impl Into<Help>) -> ReadResult<T> {
        Err(self.reader.error(&self.text.span, message, help))
    }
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
        RawClickAction::Do {
            actor,
            rule,
            parameter,
        } => {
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
        RawClickAction::FaultOnOldestMessage(fault, filter) => {
            let oldest = filter.find_oldest(rules, &timeline.world);
            let act = oldest.map(|it| ClickAction::MessageFault(*fault, it.from, it.to, it.nth));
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
    ClickParser::new(context, rules, reader).actor(name).ok()
}

/// Resolves the name of an actor to that actor, and the name of a role to all its actors.
pub(crate) fn resolve_actor_or_role(
    actor_or_role: &str,
    context: &Spanned<String>,
    rules: Rules<'_>,
    reader: &Reader,
) -> ReadResult<Vec<ActorId>> {
    if let Some(role) = rules.program.find_role(actor_or_role) {
        return Ok(rules.cluster.actors_of_role(role).collect());
    }

    let known = rules.actor_names().find(|(_, name)| name == actor_or_role);
    if let Some((actor, _)) = known {
        return Ok(vec![actor]);
    }

    let mut error = unknown_actor_error(actor_or_role, context, rules);
    // Roles are valid here too, so the quick fix offers them.
    if let Some(suggestion) = error.help.as_mut().and_then(|help| help.instead.as_mut()) {
        let roles = rules.program.roles.iter().map(|role| role.name.clone());
        suggestion.known.extend(roles);
    }
    Err(reader.report(error))
}

/// Parses the name of a message, and perhaps its leading arguments: `vote`, or `vote 3`.
pub(crate) fn parse_message(
    message: &str,
    context: &Spanned<String>,
    rules: Rules<'_>,
    reader: &Reader,
) -> ReadResult<MessagePattern> {
    // In `vote and answer`, the rest is not an argument: the author means two messages.
    let value = message
        .split_once(' ')
        .filter(|(_, values)| !values.starts_with("and "));
    let (name, values) = value.unwrap_or((message, ""));

    let message_names = &rules.program.messages;
    let mut ids = (0..=u8::MAX).zip(message_names);
    let Some((id, _)) = ids.find(|(_, known)| *known == name) else {
        let message = format!("unknown message `{name}`");

        let help = if context.value.contains(" and ") {
            let list = context.value.replace(" and ", "\", \"");
            format!("if you mean several things, write a list: `[\"{list}\"]`").into()
        } else {
            suggest::unknown_name_help(name, message_names.iter().map(String::as_str))
        };
        return Err(reader.error(&context.span, message, help));
    };

    Ok(MessagePattern {
        name: MessageId(id),
        arguments: format::with_minus_sign(values.trim()),
    })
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
    let RawClickAction::Do {
        actor,
        rule,
        parameter,
    } = act
    else {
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

/// Returns the clicks that are available on an actor, as a scene writes them: `node 1` to handle a
/// message, and `node 1: refuse` or `node 1: help node 2` for an action.
pub fn format_available_clicks(rules: Rules<'_>, world: &World, actor: ActorId) -> Vec<String> {
    let next = world
        .next_activity(rules, actor, |_| true)
        .unwrap_or_default();
    let offers = world
        .activities_offered_to_reader(rules, actor, next)
        .unwrap_or_default();
    let name = format::actor_source_name(rules.program, rules.cluster, actor);
    let role = &rules.program.roles[rules.cluster.role_of(actor)];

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
