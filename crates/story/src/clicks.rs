//! Parses clicks such as `kill proposer 3 @ 2s`, and resolves them against the state of a run.

use diagnostic::help::Help;
use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, Place, suggest, with_article};
use protocol::evaluate::Choice;
use protocol::program::{Program, Rule};
use protocol::show;
use protocol::value::{ActorId, Value};
use simulation::fault::{FAULTS, Fault, Row, Target};
use simulation::timeline::{Act, RUN_MS_MAX, Timeline};
use simulation::world::{Next, Rules, Step, World};
use table::keyed::Placed;

/// The effect of a click, before it is resolved against the state of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WrittenAct {
    /// An act that does not depend on the state.
    Act(Act),
    /// The actor performs the rule at this index of its role, with this parameter as written.
    Do(ActorId, usize, String),
    /// A fault hits each of these actors or, if the list is empty, every actor that it would
    /// change.
    Each(Fault, Vec<ActorId>),
    /// A fault hits the oldest message in flight from the first actor to the second.
    Oldest(Fault, ActorId, ActorId),
    /// Lets the run continue for this many milliseconds.
    Wait(u32),
}

/// A click, and its time if one is given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrittenClick {
    /// Its effect.
    pub act: WrittenAct,
    /// The time, in milliseconds. Without one, the click comes when the run is at rest.
    pub at: Option<u32>,
}

/// The maximum number of clicks in a start or a demo.
const CLICKS_MAX: usize = 64;

/// Parses a click, and reports errors to `reader`.
pub fn read(click: &Placed<String>, rules: Rules<'_>, reader: &Reader) -> Option<WrittenClick> {
    let (command, at) = match click.value.split_once('@') {
        Some((command, at)) => (command.trim(), Some(time(at.trim(), click, reader)?)),
        None => (click.value.trim(), None),
    };

    let (verb, rest) = command.split_once(' ').unwrap_or((command, ""));

    let act = match verb {
        _ if let Some(ms) = duration(command) => WrittenAct::Wait(ms),
        _ if let Some(row) = Fault::named(verb) => fault(row, command, rest, click, rules, reader)?,
        // A synonym for a fault gets a correction, unless it is the name of an actor.
        _ if let Some(intended) = Fault::meant(verb)
            && !rules.names().any(|(_, name)| name == command) =>
        {
            let message = format!("`{verb}` is not something that can happen");
            let help = format!("write \"{}\"", click.value.replacen(verb, intended.name, 1));
            let help = Help::from(help).instead(verb, intended.name);
            return reader.mistake(&click.place, message, help).none();
        }
        _ => match command.split_once(':') {
            Some((who, action)) => {
                let who = actor(who.trim(), click, rules, reader)?;
                let (rule, parameter) = self::action(who, action, click, rules, reader)?;
                WrittenAct::Do(who, rule, parameter)
            }
            None => WrittenAct::Act(Act::Act(actor(command, click, rules, reader)?)),
        },
    };

    Some(WrittenClick { act, at })
}

/// Parses a fault such as `kill acceptor 1`, `split server 1, server 2`, `heal` or
/// `drop acceptor 1 > learner 1`. `targets` is the part of `command` after the verb.
fn fault(
    row: &Row,
    command: &str,
    targets: &str,
    click: &Placed<String>,
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<WrittenAct> {
    if let Some(error) = impossible(row.fault, rules.program, &click.place) {
        return reader.report(error).none();
    }

    if row.target == Target::Actor {
        let names = targets
            .split(',')
            .map(str::trim)
            .filter(|name| !name.is_empty());

        // Resolve all names before failing, so that all errors are reported.
        let who: Vec<_> = names
            .map(|name| actor(name, click, rules, reader))
            .collect();
        let who: Vec<ActorId> = who.into_iter().collect::<Option<_>>()?;
        return Some(match who.as_slice() {
            [only] => WrittenAct::Act(Act::Actor(row.fault, *only)),
            _ => WrittenAct::Each(row.fault, who),
        });
    }

    let Some((from, to)) = targets.split_once('>') else {
        let message = format!("`{command}` does not say which message");
        return reader.mistake(&click.place, message, forms(rules)).none();
    };
    let from = actor(from.trim(), click, rules, reader);
    let to = actor(to.trim(), click, rules, reader);
    Some(WrittenAct::Oldest(row.fault, from?, to?))
}

/// Returns a help text with an example of each form of click, using the scene's own actors.
fn forms(rules: Rules<'_>) -> String {
    let actors: Vec<(ActorId, String)> = rules.names().collect();
    let (Some((_, first)), Some((_, last))) = (actors.first(), actors.last()) else {
        return String::new();
    };

    let action = actors
        .iter()
        .find_map(|(actor, name)| {
            let rules = &rules.program.roles[rules.cluster.role(*actor)].rules;
            let action = rules.iter().find_map(Rule::action)?;
            Some(format!("\"{name}: {action}\", "))
        })
        .unwrap_or_default();

    let faults = FAULTS.map(|row| match row.target {
        Target::Actor => format!("\"{} {last}\"", row.name),
        Target::Message => format!("\"{} {first} > {last}\"", row.name),
    });

    format!("write \"{first}\", {action}{}", faults.join(", "))
}

/// Returns the first [`CLICKS_MAX`] clicks, and reports an error if there are more.
pub fn few<'c>(clicks: &'c [Placed<String>], reader: &Reader) -> &'c [Placed<String>] {
    if let Some(extra) = clicks.get(CLICKS_MAX) {
        let message = format!("more than {CLICKS_MAX} clicks");
        reader.mistake(&extra.place, message, "make the story shorter");
    }
    &clicks[..clicks.len().min(CLICKS_MAX)]
}

/// Returns the acts that a click stands for in the current state of `timeline`.
pub fn resolve(act: &WrittenAct, rules: Rules<'_>, timeline: &Timeline) -> Vec<Act> {
    match act {
        WrittenAct::Act(act) => vec![*act],
        WrittenAct::Wait(_) => Vec::new(),
        WrittenAct::Do(actor, rule, parameter) => {
            let choice = choice(rules, &timeline.world, *actor, *rule, parameter);
            let act = choice.map(|choice| Act::Do(*actor, choice));
            act.into_iter().collect()
        }
        WrittenAct::Each(fault, who) => concerned(*fault, who, rules, &timeline.world)
            .into_iter()
            .map(|actor| Act::Actor(*fault, actor))
            .collect(),
        WrittenAct::Oldest(fault, from, to) => {
            let oldest = timeline
                .world
                .flying
                .iter()
                .find(|envelope| envelope.from == *from && envelope.to == *to);
            let act = oldest.map(|envelope| Act::Message(*fault, *from, *to, envelope.nth));
            act.into_iter().collect()
        }
    }
}

/// Returns the actors that a fault hits: `named` or, if that is empty, every actor of the service
/// that the fault would change.
pub fn concerned(fault: Fault, named: &[ActorId], rules: Rules<'_>, world: &World) -> Vec<ActorId> {
    if !named.is_empty() {
        return named.to_vec();
    }

    let mut changed: Vec<ActorId> = rules.cluster.actors().collect();
    changed.retain(|actor| {
        let happened = world.clone().apply(rules, Step::Actor(fault, *actor));
        !World::is_outside(rules, *actor) && matches!(happened, Ok(Some(_)))
    });
    changed
}

/// Looks up an actor by name. Reports an error at `context` if there is none.
pub fn actor(
    name: &str,
    context: &Placed<String>,
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<ActorId> {
    let mut names = rules.names();
    match names.find(|(_, known)| known == name) {
        Some((actor, _)) => Some(actor),
        None => reader.report(nobody(name, context, rules)).none(),
    }
}

/// Builds the error for a name that no actor of the scene has.
pub(super) fn nobody(name: &str, context: &Placed<String>, rules: Rules<'_>) -> Diagnostic {
    let names: Vec<(String, String)> = rules
        .names()
        .map(|(actor, known)| {
            let display_name = show::actor(rules.program, rules.cluster, actor);
            (known, display_name)
        })
        .collect();
    let message = format!("nobody in this scene is called `{name}`");
    Diagnostic::mistake(context.place.clone(), message).help(suggest::named(name, &names))
}

/// Parses an action such as `agree` or `help node 2`. Returns the index of its rule, and its
/// parameter as written, which may be empty.
pub fn action(
    actor: ActorId,
    text: &str,
    context: &Placed<String>,
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<(usize, String)> {
    let role = &rules.program.roles[rules.cluster.role(actor)];
    let (name, parameter) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));

    let mut actions = role.rules.iter().map(Rule::action);
    let Some(index) = actions.position(|action| action == Some(name)) else {
        let message = format!("{} has no action `{name}`", with_article(&role.name));
        let remedy = suggest::remedy(name, role.rules.iter().filter_map(Rule::action));
        return reader.mistake(&context.place, message, remedy).none();
    };

    if !parameter.is_empty() && role.rules[index].choices().is_none() {
        let message = format!("there is nothing to choose for `{name}`");
        let help = format!("write only `{name}`");
        return reader.mistake(&context.place, message, help).none();
    }

    Some((index, parameter.trim().to_string()))
}

/// Finds the choice of `rule` that has this parameter. Returns `None` if it is not available now.
pub fn choice(
    rules: Rules<'_>,
    world: &World,
    actor: ActorId,
    rule: usize,
    parameter: &str,
) -> Option<Choice> {
    let candidates = world.acting(rules, actor).parameters(rule).ok()?;
    let mut candidates = candidates.iter().map(|locals| locals.first());
    let index = candidates
        .position(|first| first.is_none_or(|value| is_written(rules, value, parameter)))?;
    Some(Choice { rule, nth: index })
}

/// Explains why an action does nothing by quoting its first false guard, as the start of a help
/// text. Returns an empty string if there is another reason.
pub fn why_not(rules: Rules<'_>, world: &World, act: &WrittenAct) -> String {
    let WrittenAct::Do(actor, rule, parameter) = act else {
        return String::new();
    };

    let choice = choice(rules, world, *actor, *rule, parameter);
    let guard = choice.and_then(|choice| {
        let refused_by = world.acting(rules, *actor).refused_by(choice);
        refused_by.ok().flatten()
    });

    let guard_text = guard.map(|guard| &rules.program.source.text[guard.range.clone()]);
    guard_text.map_or(String::new(), |guard| format!("`{guard}` does not hold; "))
}

/// Returns whether `text` is how a scene writes `value`.
pub fn is_written(rules: Rules<'_>, value: &Value, text: &str) -> bool {
    show::parameter(rules.program, rules.cluster, value) == show::minus(text)
}

/// Returns the clicks that are available on an actor, as a scene writes them: `node 1` or, if there
/// is a choice, `node 1: refuse` and `node 1: help node 2`.
pub fn written(rules: Rules<'_>, world: &World, actor: ActorId) -> Vec<String> {
    let next = world.next(rules, actor, |_| true).unwrap_or_default();
    let offers = world.offers(rules, actor, next).unwrap_or_default();
    let name = show::written(rules.program, rules.cluster, actor);
    let role = &rules.program.roles[rules.cluster.role(actor)];

    // The name alone is enough, unless there is a choice or the action picks an initial value.
    let begins = |next: &Next| match next {
        Next::Action(choice) => role.rules[choice.rule].begins().is_some(),
        Next::Handle => false,
    };
    if offers.len() < 2 && !offers.iter().any(begins) {
        return offers.iter().map(|_| format!("`{name}`")).collect();
    }

    let acting = world.acting(rules, actor);
    offers
        .iter()
        .map(|next| {
            let Next::Action(Choice { rule, nth: index }) = next else {
                return format!("`{name}`");
            };

            let parameters = acting.parameters(*rule).unwrap_or_default();
            let parameter = parameters
                .get(*index)
                .and_then(|locals| locals.last())
                .map(|value| show::parameter(rules.program, rules.cluster, value));
            let action = role.rules[*rule].action().unwrap_or_default();
            let text = format!("{name}: {action} {}", parameter.unwrap_or_default());
            format!("`{}`", text.trim_end())
        })
        .collect()
}

/// Returns an error if the protocol rules out this fault.
pub fn impossible(fault: Fault, program: &Program, span: &Place) -> Option<Diagnostic> {
    let (message, cause) = match fault {
        Fault::Duplicate => {
            let (reason, cause) = program.arrives_once()?;
            (format!("no message arrives twice when {reason}"), cause)
        }
        Fault::Hold if program.keeps_order() => {
            let message = "no message can be held back when channels keep order";
            (message.to_string(), "`channels keep order`")
        }
        _ => return None,
    };
    let name = fault.row().name;
    let help = format!("remove `{name}`, or remove {cause} from the protocol");
    Some(Diagnostic::mistake(span.clone(), message).help(help))
}

/// Parses the time after `@` into milliseconds. Reports an error if it is invalid or too late.
fn time(text: &str, click: &Placed<String>, reader: &Reader) -> Option<u32> {
    if let Some(time) = duration(text).filter(|time| *time <= RUN_MS_MAX) {
        return Some(time);
    }

    let last = RUN_MS_MAX / 1000;
    let help = format!("write \"@ 400ms\" or \"@ 2s\", up to {last} s");
    let message = format!("`{text}` is not a time");
    reader.mistake(&click.place, message, help).none()
}

/// Parses `400ms`, `2 s` or `1.5s` into milliseconds.
pub(super) fn duration(text: &str) -> Option<u32> {
    match text.strip_suffix("ms") {
        Some(number) => number.trim().parse().ok(),
        None => text.strip_suffix('s').and_then(seconds),
    }
}

/// Parses seconds with up to three decimals into milliseconds.
fn seconds(text: &str) -> Option<u32> {
    let (whole, fraction) = text.trim().split_once('.').unwrap_or((text.trim(), "0"));
    let is_short = fraction.len() <= 3 && fraction.bytes().all(|byte| byte.is_ascii_digit());
    if !is_short {
        return None;
    }

    let whole: u32 = whole.parse().ok()?;
    let fraction = format!("{fraction:0<3}").parse().ok()?;
    whole.checked_mul(1000)?.checked_add(fraction)
}

#[cfg(test)]
mod tests {
    use super::seconds;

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
            assert_eq!(seconds(text), expected, "{text:?}");
        }
    }
}
